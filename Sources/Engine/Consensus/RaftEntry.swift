/// Entry of the Raft log. The content of a proposal is opaque to this module.
package struct RaftEntry: Hashable, Sendable {
    package enum Payload: Hashable, Sendable {
        /// First entry of each term. With its commit, the leader commits the entries of earlier terms (thesis §6.4,
        /// §3.6.2).
        case nothing
        case proposal([UInt8])
        /// `proposal` is committed and applied if, and only if, the membership is. It is empty if there is none.
        case membership(Membership, proposal: [UInt8] = [])

        /// Bytes for the state machine; nil if the entry has none.
        package var proposedBytes: [UInt8]? {
            switch self {
            case .nothing: nil
            case .proposal(let bytes): bytes
            case .membership(_, let proposal): proposal.isEmpty ? nil : proposal
            }
        }
    }

    package var index: LogIndex
    package var term: Term
    package var payload: Payload

    package init(index: LogIndex, term: Term, payload: Payload) {
        self.index = index
        self.term = term
        self.payload = payload
    }

    package var mark: LogPosition { LogPosition(index: index, term: term) }

    /// Bytes that count against limits. A no-op costs nothing, so that a new leader can always append its first entry.
    package var cost: Int {
        switch payload {
        case .nothing: 0
        case .proposal(let bytes): bytes.count + RaftEntry.overhead
        case .membership(let membership, let proposal):
            membership.members.count * 9 + proposal.count + RaftEntry.overhead
        }
    }

    /// Cost of an entry in addition to its payload: index, term, kind and length.
    package static let overhead = 24
}

// MARK: - Row form

/// Stored form of a payload: `kind` and `bytes`, beside the index and the term.
///
///     kind 0  nothing      bytes empty
///     kind 1  proposal     bytes as proposed
///     kind 2  membership   u8 form of the lists, u64 highest number ever seated,
///                          then four lists (voters, outgoing, learners, demoted): u8 count, count × u64,
///                          in form 1 a fifth list (retired), then the bytes of the proposal
///
/// Integers are big-endian. Lists are sorted and have no duplicates; other bytes are refused.
extension RaftEntry.Payload {
    package var kind: UInt8 {
        switch self {
        case .nothing: 0
        case .proposal: 1
        case .membership: 2
        }
    }

    package var bytes: [UInt8] {
        switch self {
        case .nothing: []
        case .proposal(let bytes): bytes
        case .membership(let membership, let proposal): membership.bytes + proposal
        }
    }

    /// Returns nil for bytes that no payload of this kind has.
    package init?(kind: UInt8, bytes: [UInt8]) {
        switch kind {
        case 0 where bytes.isEmpty: self = .nothing
        case 1: self = .proposal(bytes)
        case 2:
            var rest = bytes[...]
            guard let membership = Membership(reading: &rest) else { return nil }
            self = .membership(membership, proposal: Array(rest))
        default: return nil
        }
    }
}
