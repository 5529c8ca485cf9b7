import CSQLite

/// Content of the keyring for a backup. Only the keyring's own connection reads the file, because another one could
/// damage it (`SQLiteRelease`).
extension Keyring {
    /// Returns the bytes of the file after the last transaction. They contain no deleted key, and their rows are
    /// encrypted under the epoch key.
    package func image() throws(StorageError) -> [UInt8] {
        try file.read { connection in
            var count: sqlite3_int64 = 0
            guard let bytes = sqlite3_serialize(connection.handle, "main", &count, 0) else {
                throw connection.failure(SQLITE_NOMEM)
            }
            defer { sqlite3_free(bytes) }
            // SQLite returns zeros for a page that it cannot read.
            if let damage = file.damage { throw damage }
            let pages = UnsafeMutableRawBufferPointer(start: bytes, count: Int(count))
            // Pages from the write-ahead log have no checksum yet.
            if let format = connection.filter?.format, format.hasChecksums {
                for start in stride(from: 0, to: pages.count, by: format.size) {
                    format.seal(.init(rebasing: pages[start..<start + format.size]), at: Int64(start))
                }
            }
            return Array(pages)
        }
    }

    /// Returns the findings of SQLite's own check (`DatabaseCheck`). Empty for a sound keyring.
    package func findings() throws(StorageError) -> [String] {
        do throws(StorageError) {
            return try file.read { connection -> [String] in
                DatabaseCheck.findings(in: try connection.rows(DatabaseCheck.query) { $0.text(0) })
            }
        } catch .damaged(_, let what) {
            return [what]
        }
    }

    /// Returns the authors whose key trees were ever stored here, ascending.
    package func plantedAuthors() throws(StorageError) -> [UInt32] {
        try file.read { connection in
            return try connection.rows("SELECT author FROM planted ORDER BY author") { UInt32($0.integer(0)) }
        }
    }
}
