import CSQLite

/// Memory in which the connections of a database share the index of its write-ahead log.
package enum LogIndexMemory {
    /// Keeps this index in the memory of the process instead of a mapped file (`-shm`), for all databases that are
    /// opened from now on. Other processes are then refused, and none may open the files of a running node anyway.
    package static func leaveFiles() { _ = once }

    private static let once: Void = {
        guard let exclusive = sqlite3_vfs_find("unix-excl") else {
            preconditionFailure("SQLite was built without its functions for exclusive files")
        }
        let code = sqlite3_vfs_register(exclusive, 1)
        precondition(code == SQLITE_OK, "SQLite refuses the functions for exclusive files: \(code)")
    }()
}
