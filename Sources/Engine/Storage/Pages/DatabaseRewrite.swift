import CSQLite

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// Rewrite of a database without checksums into one that has them. The new file replaces the old one by a rename, so a
/// kill at any moment leaves one of them whole.
package enum DatabaseRewrite {
    /// Rewrites a database that no process uses. After an error, the old file is still in place.
    ///
    /// - Parameter isSecret: true to overwrite the old file afterwards, because a later deletion cannot reach it.
    package static func run(_ path: String, isSecret: Bool) throws(StorageError) {
        try removeRemains(path)
        guard try !PageFormat.hasChecksums(path) else { return }
        do throws(StorageError) {
            try copy(path, to: path + newSuffix)
            // A second name keeps the old bytes reachable. A file system without links cannot offer that.
            if isSecret { link(path, path + oldSuffix) }
            try DatabaseRebuild.replace(path, by: path + newSuffix)
        } catch {
            try? removeRemains(path)
            throw error
        }
        try removeRemains(path)
    }

    /// Deletes the files of an interrupted rewrite.
    package static func removeRemains(_ path: String) throws(StorageError) {
        let (new, old) = (path + newSuffix, path + oldSuffix)
        try SmallFile.remove([new + "-journal", new + "-wal", new + "-shm"])
        if SmallFile.exists(new) { try SmallFile.erase(new) }
        guard SmallFile.exists(old) else { return }
        // Before the rename, the second name still denotes the database itself.
        guard let present = PageDamage.File(path), let former = PageDamage.File(old) else { return }
        if present == former { try SmallFile.remove([old]) } else { try SmallFile.erase(old) }
    }

    private static let newSuffix = ".rewritten"
    private static let oldSuffix = ".replaced"

    private static func copy(_ path: String, to new: String) throws(StorageError) {
        try LeftWAL.check(database: path)
        let old = try Connection(path, flags: SQLITE_OPEN_READWRITE | SQLITE_OPEN_URI)
        defer { try? old.close() }
        // With `secure_delete`, SQLite also writes free pages, so each one has a checksum.
        try old.execute("PRAGMA wal_checkpoint(TRUNCATE); PRAGMA secure_delete=ON; PRAGMA cache_size=-65536")
        // The copy would hide a page that has lost its rows.
        if let finding = DatabaseCheck.findings(in: try old.texts("PRAGMA quick_check(1)")).first {
            throw PageDamage.error(finding, in: path)
        }
        // The copy has personal data from its first page on.
        try SmallFile.replace(new, with: [])
        try SmallFile.takeOwner(of: path, for: new)
        old.reserveChecksumBytes()
        try old.execute("VACUUM INTO \(SQLText.string(FileLayer.uri(ofNew: new, hasChecksums: true)))")
        let written = try Connection(path: new)
        defer { try? written.close() }
        try written.execute("PRAGMA journal_mode=WAL")
        if let finding = try written.mismatchingPages(limit: 1).first { throw PageDamage.error(finding, in: new) }
    }
}
