import CSQLite
import Synchronization

/// Point-in-time content of a database, read directly from its file while transactions continue.
///
/// SQLite never overwrites a page that a reader may still need: the new page stays in the write-ahead log. This reader
/// starts once the log is fully checkpointed. The file therefore does not change until `close`, and the log grows.
package final class PinnedDatabaseFile: Sendable {
    /// Connection that holds the file, and its open file. One thread at a time uses them: `isClosed` is locked for each
    /// read, and a check of the file ends before `close`. Only `sqlite3_interrupt` comes from other threads, and SQLite
    /// allows that.
    private struct Reader: @unchecked Sendable {
        let connection: Connection
        let file: UnsafeMutablePointer<sqlite3_file>
    }

    package let path: String
    /// Length of the file in bytes.
    package let length: UInt64
    private let reader: Reader
    private let release: @Sendable () -> Void
    private let isClosed = Mutex(false)

    /// Call this while no turn runs, after the whole write-ahead log was copied into the file.
    ///
    /// - Parameter release: called once, when the file may change again.
    init(path: String, release: @escaping @Sendable () -> Void) throws(StorageError) {
        let connection = try Connection(path: path)
        do throws(StorageError) {
            // The transaction begins with its first read.
            try connection.execute("BEGIN; SELECT count(*) FROM sqlite_schema")
            let size = try connection.texts("SELECT page_count * page_size FROM pragma_page_count, pragma_page_size")
            var file: UnsafeMutablePointer<sqlite3_file>?
            let code = sqlite3_file_control(connection.handle, "main", SQLITE_FCNTL_FILE_POINTER, &file)
            guard code == SQLITE_OK, let file, let length = size.first.flatMap({ UInt64($0) }) else {
                throw StorageError(sqlite: code, message: "SQLite does not name its open file", file: path)
            }
            self.path = path
            self.length = length
            self.release = release
            reader = Reader(connection: connection, file: file)
        } catch {
            try? connection.close()
            throw error
        }
    }

    /// Lets the file change again. Later calls do nothing. Another thread can end a backup with it, so that the log
    /// does not fill the disk.
    package func close() {
        let isFirst = isClosed.withLock { isClosed in
            guard !isClosed else { return false }
            isClosed = true
            try? reader.connection.close()
            return true
        }
        if isFirst { release() }
    }

    /// Returns exactly `count` bytes, and verifies them if they are whole pages. Throws `.full` after `close`.
    package func read(at offset: UInt64, count: Int) throws(StorageError) -> [UInt8] {
        try isClosed.withLock { isClosed throws(StorageError) -> [UInt8] in
            guard !isClosed else { throw StorageError.full(file: path) }
            return try readOpen(at: offset, count: count)
        }
    }

    /// Reads through SQLite's open file: if this process closed another one, it would lose its locks on the database.
    private func readOpen(at offset: UInt64, count: Int) throws(StorageError) -> [UInt8] {
        let file = reader.file
        var code = SQLITE_MISUSE
        let bytes = [UInt8](unsafeUninitializedCapacity: count) { buffer, filled in
            if let methods = file.pointee.pMethods {
                code = methods.pointee.xRead(
                    file, UnsafeMutableRawPointer(buffer.baseAddress), Int32(count), sqlite3_int64(offset))
            }
            filled = code == SQLITE_OK ? count : 0
        }
        guard code == SQLITE_OK else { throw reader.connection.failure(code, message: "it cannot be read") }
        return bytes
    }

    /// Returns the number that a query finds; 0 without a row.
    package func number(_ query: String) throws(StorageError) -> UInt64 {
        try reader.connection.texts(query).first.flatMap { UInt64($0) } ?? 0
    }

    /// Connection for a check of the whole file.
    var connection: Connection { reader.connection }
}
