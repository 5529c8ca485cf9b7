/// Bugs in the code around a replica. Each breaks a rule that `Replica.Effect` sets for the disk, the lines or the
/// callers. They are switched on one at a time, like `PlantedBug`.
package enum PlantedShellBug: String, CaseIterable, Sendable {
    /// The applied index is stored in another transaction than its rows.
    case appliedIndexApart
    /// The hard state is stored in another transaction than the entries of the same write.
    case hardStateApart
    /// A write is reported as stored before it is synced.
    case storedBeforeSync
    /// The node continues after a failed sync and syncs again. The system has dropped the pages and reports success.
    case failedSyncRetried
    /// A turn that met a full disk is not undone: the role continues as if the turn were stored.
    case fullTurnNotUndone
    /// A row with a flipped bit is read as if it were whole.
    case damagedRowServed
    /// A node that lost its disk returns under its old number.
    case lostDiskReturns
    /// A voter votes although its directory was restored from a backup.
    case putBackVotes
    /// The other nodes accept messages from two processes with one number.
    case livesNotCompared
    /// Callers get no answer if their leader steps down.
    case callersForgotten
    /// A copy for a follower begins although the disk has no room for it.
    case copyWithoutRoom
    /// A copy that fails is not deleted.
    case failedCopyStays
}
