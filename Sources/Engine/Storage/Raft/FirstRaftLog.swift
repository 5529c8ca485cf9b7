package import Consensus

/// Beginning of a Raft log beside a new store.
///
/// The schema of a store begins with tables in which the first programs kept their log. They are still there until the
/// log has begun. If they are gone and the log's folder is missing, the log is known to be lost.
package enum FirstRaftLog {
    /// Creates the log unless it has begun. A start after a crash repeats this.
    package static func begin(
        at path: String, owner: FileOwner, founding: StoredState, store: DatabaseFile
    ) throws(StorageError) {
        guard try store.read({ try $0.holds("SELECT 1 FROM sqlite_schema WHERE name = 'raft_log'") }) else { return }
        if try RaftSegment.numbers(in: path).isEmpty { try RaftStore.make(path, owner: owner, stored: founding) }
        try store.turn { connection in
            for table in ["raft_log", "raft_state", "seat"] { try connection.execute("DROP TABLE \(table)") }
        }
    }
}
