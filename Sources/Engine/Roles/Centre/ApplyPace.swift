package import Consensus

/// Report that the applier has worked through a territory's batch. The transaction is still open and can be undone, so
/// the report makes room for further batches and answers no caller.
package struct ApplyProgress: Hashable, Sendable {
    package var through: LogIndex
    /// Size of the batch.
    package var bytes: Int
    /// Time since the applier's last report, or since it began to work after a pause.
    package var microseconds: Int

    package init(through: LogIndex, bytes: Int, microseconds: Int) {
        self.through = through
        self.bytes = bytes
        self.microseconds = microseconds
    }
}

/// Measured speed of the applier, and the bytes of proposals that may wait for it.
///
/// An act is applied after all earlier proposals, so their work is its delay. Bytes alone do not tell that work: it
/// depends on the machine, the cards and the size of the store.
package struct ApplyPace: Sendable {
    /// Work that may wait for the applier after its commit.
    package static let waitingMilliseconds = 50
    /// Least value of `waitingBytes`. Smaller proposals would cost more than their cards.
    package static let leastBytes = 48 << 10
    /// Longest commit that the limit allows for. A slow line between voters would otherwise raise the limit, and the
    /// limit the time of a commit.
    private static let longestCommit = 200
    /// Age of work, in microseconds, at which it counts half.
    private static let memory = 250_000

    /// Pace before the first report: the least limit, so that the first backlog after a start delays no act.
    package static let unknown = ApplyPace(bytes: 0, microseconds: 1)
    /// Pace of an applier that reports no progress. Only `CentreTurnLimits.proposedBytes` limits its proposals.
    package static let unlimited = ApplyPace(bytes: CentreTurnLimits.proposedBytes, microseconds: 1)

    private var bytes: Int
    private var microseconds: Int
    /// Usual time from a proposal to its commit. The applier must have work meanwhile.
    private var commitMilliseconds = 0

    private init(bytes: Int, microseconds: Int) {
        self.bytes = bytes
        self.microseconds = microseconds
    }

    /// Greatest size of all proposals that the applier has not worked through.
    package var waitingBytes: Int {
        let fitting = bytes * (Self.waitingMilliseconds + commitMilliseconds) * 1_000 / microseconds
        return min(CentreTurnLimits.proposedBytes, max(Self.leastBytes, fitting))
    }

    /// Greatest size of one proposal. While one is applied, the next is prepared and a third is committed.
    package var pieceBytes: Int { waitingBytes * 3 / 10 }

    package mutating func learn(_ progress: ApplyProgress) {
        let time = min(max(1, progress.microseconds), 60_000_000)
        bytes = bytes * Self.memory / (Self.memory + time) + min(progress.bytes, CentreTurnLimits.waitingBytes)
        microseconds = microseconds * Self.memory / (Self.memory + time) + time
    }

    /// Follows a shorter time at once and a longer one slowly, because a single slow sync says nothing about the next.
    package mutating func learn(commitMilliseconds time: UInt64) {
        commitMilliseconds = min(Int(clamping: time), commitMilliseconds + 1, Self.longestCommit)
    }
}
