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
    /// Path of the log's copy, by the path of the database.
    private static let files = Mutex<[String: String]>([:])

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
        Self.files.withLock { $0[database] = log }
    }

    deinit { close() }

    /// Ends the read-only use of the database. Later connections open it as usual.
    func close() {
        Self.files.withLock { files in
            if files[database] == log { files[database] = nil }
        }
    }

    /// Returns the path of the copy, if `name` is the write-ahead log of a database that is open read-only.
    static func logCopy(_ name: String) -> String? {
        name.hasSuffix("-wal") ? files.withLock { $0[String(name.dropLast(4))] } : nil
    }

    /// Calls a function with the path of the log's copy, if there is one, or else with the given name.
    static func withLogCopy(_ name: UnsafePointer<CChar>?, _ call: (UnsafePointer<CChar>?) -> Int32) -> Int32 {
        guard let name, let log = logCopy(String(cString: name)) else { return call(name) }
        return log.withCString { call($0) }
    }
}
