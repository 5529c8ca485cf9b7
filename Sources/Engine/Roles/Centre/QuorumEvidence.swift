/// Evidence from which a voter decides whether to yield to a centre that was recovered without it.
///
/// Two cases look alike from outside. Either an operator recovered one stopped node although the other voters still had
/// a quorum, or the voters that were really lost have returned and elected a leader. The log distinguishes the cases. A
/// leader never stays in office without a quorum, and a new leader first writes a start entry. So if a leader was
/// elected before the recovery and wrote entries after it, the centre never lost its quorum.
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
        /// The recovered centre is authoritative. This voter stops permanently.
        case giveWay
        /// This voter's centre had its quorum at the time of the recovery, which is therefore void.
        case voidRecovery
        /// This voter has a quorum and keeps it, but cannot prove that the recovery is void.
        case keepQuorum
        /// An election or the start entry of a new leader will decide soon.
        case undecided
    }

    /// True if this voter leads or is in contact with a leader.
    package var hasQuorum: Bool
    /// True if this voter had a quorum moments ago, or if another voter is in contact with a leader. An election or a
    /// restart does not end a centre.
    package var mayHaveQuorum = false
    /// True if this voter leads and has applied its start entry.
    package var leads = false
    /// Time of this voter's clock.
    package var time: UInt64
    /// Time of the recovery by the clock of the recovered node. Nil if that node did not report it.
    package var recovery: UInt64?
    /// Own entries of the centre: the last one up to `clockDifference` after the recovery, and the next one.
    package var before: Entry?
    package var after: Entry?
    /// True if a term began at most `clockDifference` before or after the recovery.
    package var hasStartNearby = false

    /// Largest expected difference between the clocks of two nodes.
    package static let clockDifference: UInt64 = 5 * 60 * 1_000
    /// A longer gap between the centre's own entries means that it had no quorum. With a quorum, it appends a signature
    /// of the head of its logs every hour.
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

    /// True if the same leader was in office from before the recovery until after it.
    private var isVoid: Bool {
        guard let recovery, !hasStartNearby else { return false }
        if let after { return !after.isStart }
        return leads && time > recovery + Self.clockDifference
    }
}
