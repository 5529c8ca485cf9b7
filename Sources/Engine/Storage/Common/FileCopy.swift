import CSQLite

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// Copy of a database by SQLite's backup functions, made from the connection that writes. If a copied page changes, the
/// write also updates the copy. Use it only on the writing connection's thread.
final class FileCopy {
    /// Pages of one step: 1 MiB, or 4 MiB of the index. A turn waits for at most one step.
    private static let pagesPerStep: Int32 = 256
    /// Greatest number of restarts. A transaction that is undone restarts the copy, but so many restarts have another
    /// cause.
    private static let restartLimit = 8

    private let source: Connection
    private let target: OpaquePointer
    private var handle: OpaquePointer?
    private let path: String
    private var left = Int32.max
    private var restarts = 0

    init(of source: Connection, to path: String) throws(StorageError) {
        self.path = path
        self.source = source
        var opened: OpaquePointer?
        let name = FileLayer.uri(ofNew: path, hasChecksums: source.hasChecksums)
        let code = sqlite3_open_v2(name, &opened, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_URI, nil)
        guard code == SQLITE_OK, let opened else {
            sqlite3_close(opened)
            throw StorageError(sqlite: code, message: "the copy cannot be opened", file: path)
        }
        target = opened
        chmod(path, 0o600)
        handle = sqlite3_backup_init(opened, "main", source.handle, "main")
        guard handle != nil else {
            let failure = failure(sqlite3_extended_errcode(opened))
            sqlite3_close(opened)
            throw failure
        }
    }

    /// Copies the next pages. Returns true when the copy is complete and synced.
    func step() throws(StorageError) -> Bool {
        let code = sqlite3_backup_step(handle, Self.pagesPerStep)
        let remaining = sqlite3_backup_remaining(handle)
        if remaining > left { restarts += 1 }
        left = remaining
        switch code {
        case SQLITE_DONE:
            let end = sqlite3_backup_finish(handle)
            handle = nil
            guard end == SQLITE_OK else { throw failure(end) }
            return true
        case SQLITE_OK, SQLITE_BUSY, SQLITE_LOCKED:
            guard restarts <= Self.restartLimit else { throw failure(SQLITE_ABORT) }
            return false
        case FileLayer.mismatch where FileLayer.filter(of: target)?.lastMismatch == nil:
            throw source.failure(code, message: "it cannot be read")
        default: throw failure(code)
        }
    }

    /// Ends the copy. Call it once, also after an error.
    func close() {
        if let handle { sqlite3_backup_finish(handle) }
        handle = nil
        sqlite3_close(target)
    }

    private func failure(_ code: Int32) -> StorageError {
        let text = sqlite3_errmsg(target).map { String(cString: $0) } ?? "unknown error"
        return StorageError(sqlite: code, message: text, file: path)
    }
}
