import CentreState
import Consensus
import Contract
import NodeBase
import Roles
import Storage

extension CentreNode {
    /// Age up to which the store of a member counts as current. Elections and backlogs take less time.
    private nonisolated static let currentMilliseconds: UInt64 = 10 * 60_000

    /// Holds the store for a backup, and returns it with the head of the Raft log at its applied index. A restored log
    /// begins there.
    nonisolated func holdForBackup(
        goesOn: @escaping @Sendable () throws(StorageError) -> Void
    ) async throws -> Backups.Held {
        // A single node compacts its log up to the durable index, so compaction is paused until the head is known.
        // Larger groups always retain enough of the log, and there only `SnapshotSender` pauses compaction.
        let isAlone = (published.membership?.members.count ?? 0) < 2
        if isAlone { give(.holdLog(true)) }
        defer { if isAlone { give(.holdLog(false)) } }
        let before = published
        let last = try store.lastEntryMilliseconds()
        let (file, applied) = try await Backups.inBackground { [self] in try store.hold(goesOn: goesOn) }
        guard let head = await head(at: applied) else {
            file.close()
            throw NodeError(
                .busy, "The Raft log no longer reaches back to the state of the store.", remedy: "Repeat the command.")
        }
        var held = Backups.Held(file: file, position: applied.number, log: head)
        // A member without a leader cannot know what the others have committed since.
        held.isCutOff = !isAlone && (before.standing?.leader == nil || published.standing?.leader == nil)
        let isBehind = held.isCutOff || applied < before.committed
        if isBehind, last + Self.currentMilliseconds < held.moment { held.behindSince = last }
        return held
    }
}
