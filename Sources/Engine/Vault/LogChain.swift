import Crypto

/// The digest chain of one author's log up to the entry `index`.
///
/// The first digest is SHA-256("esep log" ‖ cluster id ‖ author, 4 bytes big-endian). Each entry gives the next digest:
/// SHA-256(previous digest ‖ bytes of the entry as received). The chain covers author, order and every byte, so an
/// entry holds neither its author nor its index (design, "Formats").
package struct LogChain: Hashable, Sendable {
    /// Index of the last entry in the chain; 0 before the first entry.
    package private(set) var index: UInt64
    package private(set) var digest: Digest

    /// Creates a chain at `index` with `digest`, as read from a store that has verified both.
    package init(index: UInt64, digest: Digest) {
        self.index = index
        self.digest = digest
    }

    package static func genesis(cluster: [UInt8], author: UInt32) -> LogChain {
        var hash = SHA256()
        hash.update(data: Array("esep log".utf8))
        hash.update(data: cluster)
        hash.update(data: bigEndianBytes(author))
        return LogChain(index: 0, digest: Digest(hash.finalize()))
    }

    package mutating func extend(_ bytes: [UInt8]) {
        digest = Self.digest(after: digest, bytes)
        index += 1
    }

    /// Returns the digest after an entry, for callers that do not need the index.
    package static func digest(after previous: Digest, _ bytes: [UInt8]) -> Digest {
        var hash = SHA256()
        previous.withBytes { hash.update(bufferPointer: $0) }
        bytes.withUnsafeBytes { hash.update(bufferPointer: $0) }
        return Digest(hash.finalize())
    }
}

package func bigEndianBytes(_ number: some FixedWidthInteger) -> [UInt8] {
    withUnsafeBytes(of: number.bigEndian) { Array($0) }
}
