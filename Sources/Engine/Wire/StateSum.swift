package import Consensus
package import Vault

/// Sum over the derived tables of a centre's node after an entry of the Raft log. Equal voters have equal sums.
package struct StateSum: Hashable, Sendable {
    package var index: LogIndex
    /// First 8 bytes of a SHA-256 digest.
    package var sum: UInt64

    package init(index: LogIndex, sum: UInt64) {
        self.index = index
        self.sum = sum
    }

    package init(at index: LogIndex, _ digest: Digest) {
        self.index = index
        sum = digest.withBytes { UInt64(littleEndian: $0.loadUnaligned(as: UInt64.self)) }
    }
}
