import CSQLite
import Synchronization

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// Lets SQLite open a database without changing its files, even on a read-only disk.
///
/// In WAL mode, SQLite changes the database file only at a checkpoint. The file is therefore opened read-only, and a
/// copy of its write-ahead log in a temporary folder receives all writes, such as schema steps. The connection must be
/// the only one and must set `locking_mode=EXCLUSIVE` before it reads, so that SQLite needs no third file for shared
/// memory.
final class ReadOnlyFile: Sendable {
    private let database: String
    private let folder: ScratchFolder
    private let log: String

    /// - Parameter path: path of the database. No process may write to it meanwhile.
    init(path: String) throws(StorageError) {
        guard let resolved = realpath(path, nil) else { throw SmallFile.failure(path) }
        defer { free(resolved) }
        database = String(cString: resolved)
        let folder = try ScratchFolder()
        self.folder = folder
        // SQLite takes the part before a dash as the database's name, unless a point follows the dash.
        log = folder.path + "/database.log"
        try SmallFile.copy(database + "-wal", to: log)
        ReadOnlyFiles.files.withLock { $0[database] = log }
        ReadOnlyFiles.register()
    }

    deinit { close() }

    /// Ends the read-only use of the database. Later connections open it as usual.
    func close() {
        ReadOnlyFiles.files.withLock { files in
            if files[database] == log { files[database] = nil }
        }
    }
}

/// Replacement of the functions by which SQLite opens files. Once a database is opened read-only, all calls pass
/// through here, but only those for such databases are changed.
private enum ReadOnlyFiles {
    /// Path of the log's copy, by the path of the database.
    static let files = Mutex<[String: String]>([:])

    static func register() { _ = own }

    /// Two function tables of SQLite, which never change and live as long as the process.
    private struct Calls: @unchecked Sendable {
        let standard: UnsafeMutablePointer<sqlite3_vfs>
        /// Functions that do not lock files. SQLite's usual locks need a file that is open for writing.
        let unlocked: UnsafeMutablePointer<sqlite3_vfs>
    }

    private static let own: Calls = {
        guard let standard = sqlite3_vfs_find(nil), let unlocked = sqlite3_vfs_find("unix-none") else {
            preconditionFailure("SQLite was built without its functions for Unix files")
        }
        let calls = UnsafeMutablePointer<sqlite3_vfs>.allocate(capacity: 1)
        calls.initialize(to: standard.pointee)
        calls.pointee.pNext = nil
        calls.pointee.zName = UnsafePointer(strdup("esep-look"))
        calls.pointee.xOpen = { _, name, file, flags, given in ReadOnlyFiles.open(name, file, flags, given) }
        calls.pointee.xAccess = { _, name, flags, result in
            let standard = ReadOnlyFiles.own.standard
            return ReadOnlyFiles.withLogCopy(name) { standard.pointee.xAccess(standard, $0, flags, result) }
        }
        calls.pointee.xDelete = { _, name, syncs in
            let standard = ReadOnlyFiles.own.standard
            return ReadOnlyFiles.withLogCopy(name) { standard.pointee.xDelete(standard, $0, syncs) }
        }
        let code = sqlite3_vfs_register(calls, 1)
        precondition(code == SQLITE_OK, "SQLite refuses the functions for opening files: \(code)")
        return Calls(standard: standard, unlocked: unlocked)
    }()

    private static func open(
        _ name: UnsafePointer<CChar>?, _ file: UnsafeMutablePointer<sqlite3_file>?, _ flags: Int32,
        _ given: UnsafeMutablePointer<Int32>?
    ) -> Int32 {
        let (standard, unlocked) = (own.standard, own.unlocked)
        if flags & SQLITE_OPEN_WAL != 0, let name, let log = log(String(cString: name)) {
            // SQLite uses the name as long as the file is open, so it is never freed.
            return standard.pointee.xOpen(standard, strdup(log), file, flags, given)
        }
        guard flags & SQLITE_OPEN_MAIN_DB != 0, let name, files.withLock({ $0[String(cString: name)] }) != nil else {
            return standard.pointee.xOpen(standard, name, file, flags, given)
        }
        let reading = flags & ~(SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE) | SQLITE_OPEN_READONLY
        let code = unlocked.pointee.xOpen(unlocked, name, file, reading, given)
        // SQLite may write: all changes go to the log's copy.
        given?.pointee = flags
        return code
    }

    /// Calls a function with the path of the log's copy, if there is one, or else with the given name.
    private static func withLogCopy(_ name: UnsafePointer<CChar>?, _ call: (UnsafePointer<CChar>?) -> Int32) -> Int32 {
        guard let name, let log = log(String(cString: name)) else { return call(name) }
        return log.withCString { call($0) }
    }

    private static func log(_ name: String) -> String? {
        name.hasSuffix("-wal") ? files.withLock { $0[String(name.dropLast(4))] } : nil
    }
}
