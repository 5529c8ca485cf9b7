import CSQLite

/// Syncs a database file after every few pages that a connection writes to it.
///
/// During a checkpoint, SQLite writes each page separately and syncs once at the end. A disk writes about 25 pages at
/// random places in a millisecond. A sync of another file waits for all earlier writes, so they must stay few.
package enum PacedFile {
    /// Pages between two syncs. A disk writes them in 5 ms. With a quarter of them, the syncs take half of the time,
    /// and the checkpoints of a large store fall behind its transactions.
    package static let portion = 128

    /// Function table that SQLite uses for the file. The copy of SQLite's table comes first, so a pointer to it is also
    /// a pointer to this value.
    private struct Methods {
        var paced: sqlite3_io_methods
        let own: UnsafePointer<sqlite3_io_methods>
        /// Pages written since the last sync.
        var written = 0

        /// - Precondition: `pace` was called for the file.
        static func of(_ file: UnsafeMutablePointer<sqlite3_file>?) -> UnsafeMutablePointer<Methods> {
            guard let methods = file?.pointee.pMethods else { preconditionFailure("a closed file is called") }
            return UnsafeMutableRawPointer(mutating: methods).assumingMemoryBound(to: Methods.self)
        }
    }

    /// Starts pacing for a connection until it is closed. Call this once per connection, while it is idle.
    package static func pace(_ connection: OpaquePointer?) {
        var file: UnsafeMutablePointer<sqlite3_file>?
        let code = sqlite3_file_control(connection, "main", SQLITE_FCNTL_FILE_POINTER, &file)
        guard code == SQLITE_OK, let file, let own = file.pointee.pMethods else {
            preconditionFailure("SQLite does not name the file of a connection: \(code)")
        }
        let methods = UnsafeMutablePointer<Methods>.allocate(capacity: 1)
        methods.initialize(to: Methods(paced: own.pointee, own: own))
        methods.pointee.paced.xWrite = { file, bytes, count, offset in
            let methods = Methods.of(file)
            let code = methods.pointee.own.pointee.xWrite(file, bytes, count, offset)
            guard code == SQLITE_OK else { return code }
            methods.pointee.written += 1
            guard methods.pointee.written >= PacedFile.portion else { return code }
            methods.pointee.written = 0
            return methods.pointee.own.pointee.xSync(file, SQLITE_SYNC_NORMAL)
        }
        methods.pointee.paced.xClose = { file in
            let methods = Methods.of(file)
            defer { methods.deallocate() }
            return methods.pointee.own.pointee.xClose(file)
        }
        file.pointee.pMethods = UnsafeRawPointer(methods).assumingMemoryBound(to: sqlite3_io_methods.self)
    }
}
