package import Consensus
package import Storage

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// Copies the store for followers that need entries the log no longer has, and replaces a follower's store by such a
/// copy.
extension CentreStore {
    /// Returns the leader's time in the last applied proposal, in milliseconds since 1970.
    package func lastEntryMilliseconds() throws(StorageError) -> UInt64 {
        try file.read { connection in
            try connection.row("SELECT leader FROM applied") { UInt64(bitPattern: $0.integer(0)) } ?? 0
        }
    }

    /// Copies the index to a new file, which is sent with a copy of the store. A follower that had to index 200,000
    /// documents itself would lag for a minute. Call this before `copy`: the index then holds no document that the
    /// store lacks, and the follower adds the missing ones.
    ///
    /// - Parameter goesOn: called between two steps; an error that it throws ends the copy.
    package func copyIndex(
        to path: String, goesOn: () throws(StorageError) -> Void = {}
    ) throws(StorageError) {
        try index.copy(to: path, goesOn: goesOn)
    }

    /// Copies the store to a new file in small steps between transactions. The file is then sent to the follower.
    ///
    /// - Parameter goesOn: as for `copyIndex`.
    /// - Returns: applied index of the copy.
    package func copy(
        to path: String, goesOn: () throws(StorageError) -> Void = {}
    ) throws(StorageError) -> LogIndex {
        try SmallFile.remove([path, path + "-wal", path + "-shm", path + "-journal"])
        try file.copy(to: path, goesOn: goesOn)
        let copy = try DatabaseFile(path: path, schema: CentreSchema.schema, owner: owner, durability: .rebuildable)
        let applied = try copy.read { try Self.applied($0) }
        try copy.closeWhole()
        return applied
    }

    /// Holds the store as it is now, so that a backup can read it without a copy.
    ///
    /// - Parameter goesOn: as for `DatabaseFile.hold`.
    /// - Returns: the held file, which the caller closes, and its applied index.
    package func hold(
        goesOn: () throws(StorageError) -> Void = {}
    ) throws(StorageError) -> (file: PinnedDatabaseFile, applied: LogIndex) {
        let held = try file.hold(goesOn: goesOn)
        do throws(StorageError) {
            return (held, LogIndex(try held.number("SELECT idx FROM applied WHERE id = 1")))
        } catch {
            held.close()
            throw error
        }
    }
}

/// Complete copy of a leader's store that lies beside the old store until it replaces it.
///
/// The replacement survives a crash at any moment. First, the copy and an empty Raft log that begins after it are
/// prepared and synced under their own names. Then a plan file orders the replacement. Only then are old files removed.
/// A start that finds a plan file carries the plan out first.
package struct StagedStore: Sendable {
    private let store: String
    private let log: String
    private let index: String

    /// - Parameters:
    ///   - store: path of the node's store.
    ///   - log: path of its Raft log.
    ///   - index: path of its index.
    package init(store: String, log: String, index: String) {
        self.store = store
        self.log = log
        self.index = index
    }

    package var path: String { store + ".staged" }
    /// Path of the leader's index, if one was received.
    package var indexPath: String { index + ".staged" }
    /// Received files, and the files that SQLite adds when the copy is opened.
    package var files: [String] { [path, indexPath] + sqliteLogs }
    private var sqliteLogs: [String] { [path + "-wal", path + "-shm"] }
    private var logPath: String { log + ".staged" }
    private var plan: String { store + ".plan" }

    /// Turns the copy into a store of this replica, with the replica's own term and vote and an empty log after the
    /// copy's last entry. Then writes the plan file.
    package func prepare(_ write: LogWrite, owner: FileOwner) throws(StorageError) {
        guard let head = write.install else { preconditionFailure("only an installed snapshot replaces a store") }
        // Entries of the same write are not kept. This replica has not acknowledged them, so the leader sends them
        // again.
        var hardState = write.hardState
        hardState.last = head.mark.index
        try prepare(head, hardState: hardState, owner: owner)
    }

    package func prepare(_ head: SnapshotHead, hardState: HardState, owner: FileOwner) throws(StorageError) {
        try check(head, owner: owner)
        try RaftStore.make(
            logPath, owner: owner,
            stored: StoredState(
                hardState: hardState, base: head, last: head.mark.index, terms: [], memberships: [], applied: 0))
        try RaftDirectoryMark(log: log).copy(to: RaftDirectoryMark(log: logPath))
        try SmallFile.sync(path)
        try SmallFile.replace(plan, with: Array("replace\n".utf8))
    }

    /// Plans to replace only the store and the index, because they are damaged or differ from those of others. The
    /// replica keeps its Raft log, which holds what it has acknowledged, and applies the entries after the copy again.
    package func prepareKeepingLog(_ head: SnapshotHead, owner: FileOwner) throws(StorageError) {
        try check(head, owner: owner)
        try SmallFile.removeFolder(logPath)
        try NodeIndex.remove(path: index)
        try SmallFile.sync(path)
        try SmallFile.replace(plan, with: Array("replace\n".utf8))
    }

    /// Throws unless the copy contains exactly the entries up to its head.
    private func check(_ head: SnapshotHead, owner: FileOwner) throws(StorageError) {
        // The copy arrived as one file. A write-ahead log beside it is from an interrupted call, perhaps for another
        // copy, and SQLite would read it into this one.
        try SmallFile.remove(sqliteLogs)
        let file = try DatabaseFile(path: path, schema: CentreSchema.schema, owner: owner, durability: .durable)
        let applied = try file.read { try CentreStore.applied($0) }
        guard applied == head.mark.index else {
            throw StorageError.damaged(
                file: path, what: "its applied index is \(applied) instead of \(head.mark.index)")
        }
        try file.closeWhole()
    }

    /// Replaces the store by the staged copy if a plan file exists. The store must be closed.
    ///
    /// - Returns: true if a plan file existed.
    @discardableResult
    package func carryOutPlan() throws(StorageError) -> Bool {
        guard SmallFile.exists(plan) else { return false }
        if SmallFile.exists(indexPath) {
            try NodeIndex.remove(path: index)
            guard rename(indexPath, index) == 0 else { throw SmallFile.failure(index) }
        }
        if SmallFile.exists(logPath) {
            try SmallFile.removeFolder(log)
            try SmallFile.move(logPath, to: log)
        }
        if SmallFile.exists(path) {
            // SQLite would read the old file's write-ahead log into the new file.
            try SmallFile.remove([store + "-wal", store + "-shm"] + sqliteLogs)
            // Columns and matches can come from rows that differed from those of the other voters.
            try SmallFile.removeFolder(ColumnFiles.folder(ofStore: store))
            try SmallFile.removeFolder(SavedMatches.folder(ofStore: store))
            try SmallFile.move(path, to: store)
        }
        try SmallFile.remove([plan])
        return true
    }
}
