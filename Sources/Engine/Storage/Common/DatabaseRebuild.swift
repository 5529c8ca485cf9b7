import CSQLite

/// Rebuild of a database whose indexes are damaged, from its tables. `REINDEX` is no way: it fails on a damaged page.
package enum DatabaseRebuild {
    /// Copies all tables to a new file, makes the indexes there, and replaces the old file. Nothing is changed if a
    /// table cannot be read, or if the new file is not sound. No process may use the database meanwhile.
    package static func run(_ path: String) throws(StorageError) {
        try LeftWAL.check(database: path)
        let new = path + ".rebuilt"
        let remains = [new, new + "-journal", new + "-wal", new + "-shm"]
        try SmallFile.remove(remains)
        do throws(StorageError) {
            try copyTables(of: path, to: new)
            let findings = try DatabaseCheck(new).run()
            guard findings.isEmpty else { throw .damaged(file: path, what: findings[0]) }
            try replace(path, by: new)
        } catch {
            try? SmallFile.remove(remains)
            throw error
        }
    }

    /// Puts a complete, closed database in the place of another one.
    static func replace(_ path: String, by new: String) throws(StorageError) {
        try SmallFile.takeOwner(of: path, for: new)
        try SmallFile.sync(new)
        // A log of the old file would be applied to the new one.
        guard try SmallFile.length(path + "-wal") == 0 else { throw .locked(file: path) }
        try SmallFile.remove([path + "-wal", path + "-shm"])
        try SmallFile.move(new, to: path)
    }

    private static func copyTables(of path: String, to new: String) throws(StorageError) {
        let file = try Connection(
            FileLayer.uri(ofNew: new, hasChecksums: true), file: new,
            flags: SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_URI)
        defer { try? file.close() }
        try file.execute("ATTACH \(SQLText.string(path)) AS old")
        // The old file must be complete without its log before it is replaced.
        try file.execute("PRAGMA old.wal_checkpoint(TRUNCATE)")
        let page = try file.texts("PRAGMA old.page_size").first ?? "4096"
        // With `secure_delete`, SQLite also writes free pages, so each one has a checksum.
        try file.execute("PRAGMA main.secure_delete=ON")
        try file.execute("PRAGMA main.page_size=\(page); PRAGMA main.journal_mode=OFF; BEGIN")
        let schema = "FROM old.sqlite_schema WHERE name NOT LIKE 'sqlite_%' AND type"
        for table in try file.texts("SELECT sql \(schema) = 'table'") { try file.execute(table) }
        for name in try file.texts("SELECT name \(schema) = 'table'") {
            // With a condition, SQLite reads the rows of the table. Otherwise it could copy the pages of its indexes.
            try file.execute("INSERT INTO main.\"\(name)\" SELECT * FROM old.\"\(name)\" NOT INDEXED WHERE true")
        }
        for index in try file.texts("SELECT sql \(schema) = 'index' AND sql IS NOT NULL") { try file.execute(index) }
        for trigger in try file.texts("SELECT sql \(schema) = 'trigger'") { try file.execute(trigger) }
        let version = try file.texts("PRAGMA old.user_version").first ?? "0"
        try file.execute("PRAGMA main.user_version=\(version); COMMIT; DETACH old; PRAGMA journal_mode=WAL")
    }
}
