package import Consensus

/// Decides when a node cuts its log behind destructions. Until then, a new member without the destroyed keys waits: it
/// can use neither the log nor an older copy of the store.
package struct ErasureCut: Sendable {
    /// Time that a member gets to apply a destruction, before it needs a copy of the store.
    package static let patience = Duration.seconds(600)
    /// Time that a copy in use gets to arrive. The transfer of a large store can take hours.
    package static let copyPatience = Duration.seconds(86_400)

    /// Last act behind which the log was cut.
    package private(set) var cut: LogIndex = 0
    /// Time since which the log is kept for an act after `cut`.
    private var since: ContinuousClock.Instant?
    /// Last time at which a copy needed the log.
    private var copyUsedAt: ContinuousClock.Instant?
    private let patience: Duration

    /// - Parameter patience: a shorter time for a simulated node, whose whole run takes less than a minute.
    package init(patience: Duration = ErasureCut.patience) { self.patience = patience }

    /// Returns true, once for each act, if the log must be cut through this act now.
    ///
    /// - Parameters:
    ///   - isCopyInUse: true if a member is receiving a copy from before the act.
    ///   - isApplied: true if no other member needs the act from the log.
    package mutating func isDue(
        through act: LogIndex, isCopyInUse: Bool, isApplied: Bool, now: ContinuousClock.Instant
    ) -> Bool {
        guard act > cut else { return false }
        let begun = since ?? now
        since = begun
        if isCopyInUse, now - begun < Self.copyPatience {
            copyUsedAt = now
            return false
        }
        guard isApplied || now - (copyUsedAt ?? begun) >= patience else { return false }
        (cut, since, copyUsedAt) = (act, nil, nil)
        return true
    }
}
