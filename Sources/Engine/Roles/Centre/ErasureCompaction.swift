package import Consensus

/// Decides when a node compacts its log past an erasure of personal data. Until then, a new member must wait: without
/// the destroyed keys, it can use neither the log nor an older snapshot.
package struct ErasureCompaction: Sendable {
    /// Time that a member gets to apply an erasure, before it needs a snapshot.
    package static let patience = Duration.seconds(600)
    /// Time that a snapshot in use gets to arrive. The transfer of a large store can take hours.
    package static let snapshotTimeout = Duration.seconds(86_400)

    /// Index of the last erasure through which the log was compacted.
    package private(set) var cut: LogIndex = 0
    /// Time since which the log is retained for an erasure after `cut`.
    private var since: ContinuousClock.Instant?
    /// Last time at which a snapshot needed the log.
    private var snapshotUsedAt: ContinuousClock.Instant?
    private let patience: Duration

    /// - Parameter patience: a shorter time for a simulated node, whose whole run takes less than a minute.
    package init(patience: Duration = ErasureCompaction.patience) { self.patience = patience }

    /// Returns true, once for each operation, if the log must be compacted through this operation now.
    ///
    /// - Parameters:
    ///   - isSnapshotInUse: true if a member is receiving a snapshot from before the operation.
    ///   - isApplied: true if no other member needs the operation from the log.
    package mutating func isDue(
        through act: LogIndex, isSnapshotInUse: Bool, isApplied: Bool, now: ContinuousClock.Instant
    ) -> Bool {
        guard act > cut else { return false }
        let begun = since ?? now
        since = begun
        if isSnapshotInUse, now - begun < Self.snapshotTimeout {
            snapshotUsedAt = now
            return false
        }
        guard isApplied || now - (snapshotUsedAt ?? begun) >= patience else { return false }
        (cut, since, snapshotUsedAt) = (act, nil, nil)
        return true
    }
}
