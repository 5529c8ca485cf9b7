package import Consensus

/// Creates the Raft log of a new store.
///
/// A store's schema starts with the tables in which early versions kept their log. These tables remain until the log is
/// created. If both the tables and the log's directory are missing, the log is known to be lost.
package enum RaftLogBootstrap {
    /// Creates the log unless it has begun. A start after a crash repeats this.
    package static func begin(
        at path: String, owner: FileOwner, founding: StoredState, store: DatabaseFile
    ) throws(StorageError) {
        guard try store.read({ try $0.holds("SELECT 1 FROM sqlite_schema WHERE name = 'raft_log'") }) else { return }
        if try RaftSegment.numbers(in: path).isEmpty { try RaftStore.make(path, owner: owner, stored: founding) }
        try store.transaction { connection in
            for table in ["raft_log", "raft_state", "seat"] { try connection.execute("DROP TABLE \(table)") }
        }
    }
}
