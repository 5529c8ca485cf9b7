package import Consensus

/// First part of a Raft log that the disk has lost after the node may have acknowledged it. Everything before it is
/// whole.
package struct RaftDamage: Hashable, Sendable {
    /// First entry that is missing or damaged.
    package var first: LogIndex
    /// Last entry of that part. Smaller than `first` if no entry is known to be missing. The lost frames can then hold
    /// a vote.
    package var last: LogIndex

    /// - Parameters:
    ///   - missing: missing entries, ascending.
    ///   - applied: last index that the node's store has applied. Earlier entries are not needed.
    ///   - end: last entry that can be read.
    ///   - lostEnd: last entry of the frames that are missing at the end of the log; nil if the end is intact.
    init?(missing: [ClosedRange<LogIndex>], applied: LogIndex?, end: LogIndex, lostEnd: LogIndex?) {
        let needed = applied.flatMap { applied in missing.first { $0.upperBound > applied } }
        guard needed != nil || lostEnd != nil else { return nil }
        first = needed.map { max($0.lowerBound, applied?.next ?? 0) } ?? end.next
        last = max(needed?.upperBound ?? 0, lostEnd ?? 0)
    }
}

extension RaftStore {
    /// Ranges of `mended` for a message, such as `33 to 36`.
    package var mendedText: String { mended.map { "\($0.lowerBound) to \($0.upperBound)" }.joined(separator: ", ") }
}

extension RaftDamage: CustomStringConvertible {
    package var description: String {
        guard first <= last else { return "the Raft log after entry \(first.previous) is not what was written" }
        return first == last
            ? "entry \(first) of the Raft log is not what was written"
            : "the Raft log from entry \(first) to entry \(last) is not what was written"
    }
}
