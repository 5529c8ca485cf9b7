package import Consensus

/// A drain lets all members reach the end of the log before an upgrade, so that none needs a snapshot afterwards.
///
/// The leader proposes nothing new meanwhile: batches wait, and operations are refused. Safety does not depend on it.
extension Centre {
    /// Time after which a drain ends, so that a forgotten one does not stop the centre for good.
    static let drainMilliseconds: UInt64 = 120_000

    package var isDraining: Bool { drainEnd != nil }

    /// Last index of the log; nil unless this leader drains and has appended its start entry.
    package var drainedIndex: LogIndex? { isDraining && lead.isReady ? replica.lastMark.index : nil }

    mutating func beginDrain(_ turn: inout CentreTurn, _ moment: Moment) {
        guard isLeader else { return }
        if !isDraining { turn.remarks.append("the centre drains: batches wait, and operations are refused") }
        drainEnd = moment.steadyMilliseconds + Self.drainMilliseconds
    }

    mutating func endDrainIfDue(_ turn: inout CentreTurn, _ moment: Moment) {
        guard let drainEnd, moment.steadyMilliseconds >= drainEnd else { return }
        self.drainEnd = nil
        turn.remarks.append("the drain has ended after two minutes: the centre accepts batches and operations again")
    }
}

extension OwnOutcome {
    /// Code of a refusal during a drain.
    package static let draining = "draining"
}
