/// Facts by which a voter decides whether it gives way to a centre that was recovered without it.
///
/// Two events look alike from outside. Either somebody recovered one stopped node although the other voters still had a
/// quorum, or the lost voters of a real recovery run again and have elected a leader. The log tells them apart. A lead
/// never continues after a loss of the quorum, and a new leader writes a start entry before all others. So a lead that
/// began before the recovery and wrote entries after it proves that the centre had its quorum all the time.
package struct QuorumEvidence: Hashable, Sendable {
    /// Entry of the centre's own log.
    package struct Entry: Hashable, Sendable {
        package var milliseconds: UInt64
        /// True for the start entry of a new leader.
        package var isStart: Bool

        package init(milliseconds: UInt64, isStart: Bool) {
            self.milliseconds = milliseconds
            self.isStart = isStart
        }
    }

    package enum Verdict: Hashable, Sendable {
        /// The recovered centre is the centre. This voter stops for good.
        case giveWay
        /// This voter's centre had its quorum at the time of the recovery, which is therefore void.
        case voidRecovery
        /// This voter has a quorum and keeps it, but cannot prove that the recovery is void.
        case keepQuorum
        /// An election or the start entry of a new leader will tell soon.
        case undecided
    }

    /// True if this voter leads or hears a leader.
    package var hasQuorum: Bool
    /// True if this voter had a quorum moments ago, or if another voter hears a leader. An election or a restart does
    /// not end a centre.
    package var mayHaveQuorum = false
    /// True if this voter leads and has applied its start entry.
    package var leads = false
    /// Time of this voter's clock.
    package var time: UInt64
    /// Time of the recovery by the clock of the recovered node. Nil if that node did not tell it.
    package var recovery: UInt64?
    /// Own entries of the centre: the last one up to `clockDifference` after the recovery, and the next one.
    package var before: Entry?
    package var after: Entry?
    /// True if a lead began at most `clockDifference` before or after the recovery.
    package var hasStartNearby = false

    /// Largest expected difference between the clocks of two nodes.
    package static let clockDifference: UInt64 = 5 * 60 * 1_000
    /// Time without an own entry after which the centre had no quorum. It signs the head of its logs every hour, which
    /// is an entry.
    package static let longestSilence: UInt64 = 2 * 60 * 60 * 1_000

    package init(hasQuorum: Bool, now: UInt64, recovery: UInt64?) {
        self.hasQuorum = hasQuorum
        time = now
        self.recovery = recovery
    }

    package var verdict: Verdict {
        if isVoid { return .voidRecovery }
        guard hasQuorum else { return mayHaveQuorum ? .undecided : .giveWay }
        guard recovery != nil, let after else { return leads || recovery == nil ? .keepQuorum : .undecided }
        let silence = after.milliseconds - min(after.milliseconds, before?.milliseconds ?? 0)
        return after.isStart && silence > Self.longestSilence ? .giveWay : .keepQuorum
    }

    /// True if one lead lasted from before the recovery until after it.
    private var isVoid: Bool {
        guard let recovery, !hasStartNearby else { return false }
        if let after { return !after.isStart }
        return leads && time > recovery + Self.clockDifference
    }
}
