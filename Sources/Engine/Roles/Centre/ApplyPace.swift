package import Consensus

/// Reports that the applier has processed a territory's batch. The transaction is still open and can roll back, so the
/// report only frees queue space. No caller is answered yet.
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

/// Measures the applier's speed, and limits the bytes of proposals that queue for it.
///
/// An operation is applied after all earlier proposals, so their apply time is its latency. A fixed byte limit would
/// not bound that time, which depends on the machine, the cards and the size of the store.
package struct ApplyPace: Sendable {
    /// Target apply time of the committed entries that queue for the applier.
    package static let waitingMilliseconds = 50
    /// Least value of `waitingBytes`. Smaller proposals would cost more than their cards.
    package static let leastBytes = 48 << 10
    /// Upper bound for `commitMilliseconds`. Without it, a slow link between voters would raise `waitingBytes`, which
    /// would slow commits further.
    private static let longestCommit = 200
    /// Age, in microseconds, at which a measurement has half its weight.
    private static let memory = 250_000

    /// Pace before the first report: the lowest limit, so that the first backlog after a start delays no operation.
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

    /// Greatest size of all proposals that the applier has not processed.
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

    /// Lowers the estimate at once but raises it slowly, because one slow fsync does not predict the next.
    package mutating func learn(commitMilliseconds time: UInt64) {
        commitMilliseconds = min(Int(clamping: time), commitMilliseconds + 1, Self.longestCommit)
    }
}
