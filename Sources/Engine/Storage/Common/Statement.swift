import CSQLite

/// Open SQLite database, for one thread at a time. The connection of `DatabaseFile.transaction` or `read` must not
/// leave the closure that receives it.
package final class Connection {
    /// SQLite's handle. Tests also use it to intercept SQLite's access to files.
    package let handle: OpaquePointer
    package let file: String
    /// Prepared statements by their text.
    private var statements: [String: OpaquePointer] = [:]
    private var isOpen = true
    /// First damaged page that this connection has met since its last transaction began.
    var metDamage: StorageError?

    /// - Parameters:
    ///   - name: path or URI of the database.
    ///   - file: path for errors; nil for `name`.
    init(_ name: String, file: String? = nil, flags: Int32) throws(StorageError) {
        FileLayer.register()
        var opened: OpaquePointer?
        let code = sqlite3_open_v2(name, &opened, flags, nil)
        guard code == SQLITE_OK, let opened else {
            sqlite3_close(opened)
            throw StorageError(sqlite: code, message: String(cString: sqlite3_errstr(code)), file: file ?? name)
        }
        handle = opened
        self.file = file ?? name
        if flags & SQLITE_OPEN_CREATE != 0 { reserveChecksumBytes() }
    }

    /// Opens an existing database for reading and writing, without the settings of `DatabaseFile`.
    package convenience init(path: String) throws(StorageError) {
        try self.init(path, flags: SQLITE_OPEN_READWRITE)
    }

    /// Limits the cache of statements, because counts build a text for each set of columns. Call this only while no
    /// statement is in use.
    func trimStatements() { if statements.count > 1_000 { finalizeStatements() } }

    deinit {
        finalizeStatements()
        if isOpen { sqlite3_close_v2(handle) }
    }

    /// Closes the connection, and undoes its open transaction. Later calls do nothing. Throws only while a `FileCopy`
    /// or a query uses the connection, which then stays open.
    package func close() throws(StorageError) {
        guard isOpen else { return }
        finalizeStatements()
        let code = sqlite3_close(handle)
        guard code == SQLITE_OK else { throw failure(code) }
        isOpen = false
    }

    var isInTransaction: Bool { isOpen && sqlite3_get_autocommit(handle) == 0 }

    /// Deletes the prepared statements. SQLite closes no connection that has any.
    private func finalizeStatements() {
        for statement in statements.values { sqlite3_finalize(statement) }
        statements = [:]
    }

    /// Returns the statement for this text, prepared once per connection. Call this once for all rows of a transaction.
    package func statement(_ text: String) throws(StorageError) -> Statement {
        if let known = statements[text] { return Statement(raw: known, connection: self) }
        var prepared: OpaquePointer?
        let code = sqlite3_prepare_v3(handle, text, -1, UInt32(SQLITE_PREPARE_PERSISTENT), &prepared, nil)
        guard code == SQLITE_OK, let prepared else { throw failure(code) }
        statements[text] = prepared
        return Statement(raw: prepared, connection: self)
    }

    /// Binds values from the first parameter on, and returns what `read` makes of each row. It leaves out a row with
    /// nil.
    package func rows<Row, each Value: Bindable>(
        _ text: String, _ values: repeat each Value, read: (Statement) throws -> Row?
    ) throws -> [Row] {
        let select = try statement(text)
        select.bind(repeat each values)
        defer { select.reset() }
        var rows: [Row] = []
        while try select.next() {
            if let row = try read(select) { rows.append(row) }
        }
        return rows
    }

    /// Binds values from the first parameter on, and returns what `read` makes of the first row; nil if there is none.
    package func row<Row, each Value: Bindable>(
        _ text: String, _ values: repeat each Value, read: (Statement) throws -> Row?
    ) throws -> Row? {
        let select = try statement(text)
        select.bind(repeat each values)
        defer { select.reset() }
        return try select.next() ? try read(select) : nil
    }

    /// Binds values from the first parameter on, and returns true if there is a row.
    package func holds<each Value: Bindable>(_ text: String, _ values: repeat each Value) throws -> Bool {
        try row(text, repeat each values) { _ in true } ?? false
    }

    /// Runs statements without result rows, such as those of a schema.
    package func execute(_ text: String) throws(StorageError) {
        let code = sqlite3_exec(handle, text, nil, nil, nil)
        guard code == SQLITE_OK else { throw failure(code) }
    }

    /// Returns the first column of all rows. The statement is not kept.
    package func texts(_ query: String) throws(StorageError) -> [String] {
        let (texts, failure) = textsUntilFailure(query)
        if let failure { throw failure }
        return texts
    }

    /// Returns the first column of the rows before a failure, and the failure.
    func textsUntilFailure(_ query: String) -> (texts: [String], failure: StorageError?) {
        var statement: OpaquePointer?
        var code = sqlite3_prepare_v2(handle, query, -1, &statement, nil)
        defer { sqlite3_finalize(statement) }
        var texts: [String] = []
        if code == SQLITE_OK { code = sqlite3_step(statement) }
        while code == SQLITE_ROW {
            texts.append(sqlite3_column_text(statement, 0).map { String(cString: $0) } ?? "")
            code = sqlite3_step(statement)
        }
        return (texts, code == SQLITE_DONE ? nil : failure(code))
    }

    /// Resets all statements. SQLite deletes and renames no table while a statement of the connection reads.
    package func endReads() {
        var statement = sqlite3_next_stmt(handle, nil)
        while let open = statement {
            sqlite3_reset(open)
            statement = sqlite3_next_stmt(handle, open)
        }
    }

    /// Ends queries that were left open after a transaction. They would keep its snapshot, so that later queries see
    /// old rows and the write-ahead log cannot restart.
    func endLeftReads() {
        if sqlite3_txn_state(handle, nil) != SQLITE_TXN_NONE { endReads() }
    }

    /// Number of rows that the last statement changed.
    package var changes: Int {
        Int(sqlite3_changes(handle))
    }

    /// Returns the error of the last call on this connection.
    func failure(_ code: Int32) -> StorageError {
        let extended = sqlite3_extended_errcode(handle)
        let text = sqlite3_errmsg(handle).map { String(cString: $0) } ?? "unknown error"
        return failure(extended & 0xFF == code & 0xFF ? extended : code, message: text)
    }
}

/// Prepared statement of a `Connection`. It must not leave the closure that receives the connection.
///
/// Parameters count from 1, columns from 0, as in SQLite. Bound bytes are copied.
package struct Statement {
    private let raw: OpaquePointer
    /// The connection outlives the closure, so copies of a statement need not count their references to it.
    private unowned(unsafe) let connection: Connection

    init(raw: OpaquePointer, connection: Connection) {
        self.raw = raw
        self.connection = connection
    }

    /// Binds values to the parameters in their order, from the first one on.
    package func bind<each Value: Bindable>(_ values: repeat each Value) {
        var parameter: Int32 = 0
        for value in repeat each values {
            parameter += 1
            bind(at: parameter, value)
        }
    }

    package func bind(at parameter: Int32, _ value: some Bindable) {
        let code = value.bind(to: raw, at: parameter)
        precondition(code == SQLITE_OK, "parameter \(parameter) cannot be bound: code \(code)")
    }

    /// Binds NULL to all parameters.
    package func clear() {
        sqlite3_clear_bindings(raw)
    }

    /// Binds the value in a column of another statement's row, whatever its type.
    package func bind(at parameter: Int32, valueOf row: Statement, _ column: Int32) {
        let code = sqlite3_bind_value(raw, parameter, sqlite3_column_value(row.raw, column))
        precondition(code == SQLITE_OK, "parameter \(parameter) cannot be bound: code \(code)")
    }

    /// Binds values from the first parameter on, and runs the statement.
    package func run<each Value: Bindable>(_ values: repeat each Value) throws(StorageError) {
        bind(repeat each values)
        try run()
    }

    /// Runs a statement without result rows, and resets it for the next row.
    package func run() throws(StorageError) {
        let code = sqlite3_step(raw)
        guard code == SQLITE_DONE || code == SQLITE_ROW else {
            let failure = connection.failure(code)
            sqlite3_reset(raw)
            throw failure
        }
        sqlite3_reset(raw)
    }

    /// Moves to the next row. Returns false after the last one; the statement can then be bound again.
    package func next() throws(StorageError) -> Bool {
        switch sqlite3_step(raw) {
        case SQLITE_ROW:
            return true
        case SQLITE_DONE:
            sqlite3_reset(raw)
            return false
        case let code:
            let failure = connection.failure(code)
            sqlite3_reset(raw)
            throw failure
        }
    }

    /// Resets the statement before its last row, so that it can be bound again.
    package func reset() {
        sqlite3_reset(raw)
    }

    package func integer(_ column: Int32) -> Int64 {
        sqlite3_column_int64(raw, column)
    }

    package func optionalInteger(_ column: Int32) -> Int64? {
        isNull(column) ? nil : sqlite3_column_int64(raw, column)
    }

    package func isNull(_ column: Int32) -> Bool {
        sqlite3_column_type(raw, column) == SQLITE_NULL
    }

    package func bytes(_ column: Int32) -> [UInt8] {
        let count = Int(sqlite3_column_bytes(raw, column))
        guard count > 0, let start = sqlite3_column_blob(raw, column) else { return [] }
        return Array(UnsafeRawBufferPointer(start: start, count: count))
    }

    /// Passes the column's bytes in SQLite's memory to `body` without a copy. They are valid until the statement moves.
    package func withBytes<Result>(
        _ column: Int32, _ body: (UnsafeRawBufferPointer) throws -> Result
    ) rethrows -> Result {
        let count = Int(sqlite3_column_bytes(raw, column))
        return try body(UnsafeRawBufferPointer(start: sqlite3_column_blob(raw, column), count: count))
    }

    /// Returns the number of bytes in the column without copying them.
    package func byteCount(_ column: Int32) -> Int {
        Int(sqlite3_column_bytes(raw, column))
    }

    package func text(_ column: Int32) -> String {
        guard let start = sqlite3_column_text(raw, column) else { return "" }
        return String(cString: start)
    }

    /// Text of each column of the row; empty for NULL.
    package var texts: [String] { (0..<sqlite3_column_count(raw)).map(text) }
}

/// Value that SQLite stores. Nil is stored as NULL.
package protocol Bindable {
    /// Binds the value, and returns SQLite's result code.
    func bind(to statement: OpaquePointer, at parameter: Int32) -> Int32
}

extension Int64: Bindable {
    package func bind(to statement: OpaquePointer, at parameter: Int32) -> Int32 {
        sqlite3_bind_int64(statement, parameter, self)
    }
}

extension Int: Bindable {
    package func bind(to statement: OpaquePointer, at parameter: Int32) -> Int32 {
        sqlite3_bind_int64(statement, parameter, Int64(self))
    }
}

/// SQLite has no type for truth values: true is stored as 1, false as 0.
extension Bool: Bindable {
    package func bind(to statement: OpaquePointer, at parameter: Int32) -> Int32 {
        sqlite3_bind_int64(statement, parameter, self ? 1 : 0)
    }
}

extension String: Bindable {
    package func bind(to statement: OpaquePointer, at parameter: Int32) -> Int32 {
        if isEmpty { return sqlite3_bind_text(statement, parameter, "", 0, transient) }
        // A string that is passed itself is first copied into an array.
        var text = self
        return text.withUTF8 { bytes in
            bytes.withMemoryRebound(to: CChar.self) {
                sqlite3_bind_text(statement, parameter, $0.baseAddress, Int32($0.count), transient)
            }
        }
    }
}

extension [UInt8]: Bindable {
    package func bind(to statement: OpaquePointer, at parameter: Int32) -> Int32 {
        withUnsafeBytes { buffer in
            // The base address of an empty array can be null, and SQLite would then bind NULL.
            buffer.isEmpty
                ? sqlite3_bind_zeroblob(statement, parameter, 0)
                : sqlite3_bind_blob64(statement, parameter, buffer.baseAddress, UInt64(buffer.count), transient)
        }
    }
}

extension Optional: Bindable where Wrapped: Bindable {
    package func bind(to statement: OpaquePointer, at parameter: Int32) -> Int32 {
        self?.bind(to: statement, at: parameter) ?? sqlite3_bind_null(statement, parameter)
    }
}

/// Tells SQLite to copy bound bytes.
private nonisolated(unsafe) let transient = unsafeBitCast(-1, to: sqlite3_destructor_type.self)

extension StorageError {
    init(_ error: any Error, file: String) {
        switch error {
        case let known as StorageError:
            self = known
        default:
            self = .failed(file: file, code: 0, message: String(describing: error))
        }
    }

    package init(sqlite code: Int32, message: String, file: String) {
        // Swift cannot import the macros of the extended codes, which have the primary code in the first byte and a
        // number in the second.
        let ioErrorFsync: Int32 = SQLITE_IOERR | 4 << 8
        let ioErrorDirectoryFsync: Int32 = SQLITE_IOERR | 5 << 8
        // The file that connections share as memory could not grow.
        let ioErrorSharedMemorySize: Int32 = SQLITE_IOERR | 19 << 8
        switch (code, code & 0xFF) {
        case (ioErrorFsync, _), (ioErrorDirectoryFsync, _):
            self = .failedSync(file: file)
        case (_, SQLITE_FULL), (ioErrorSharedMemorySize, _):
            self = .full(file: file)
        case (FileLayer.mismatch, _), (_, SQLITE_CORRUPT), (_, SQLITE_NOTADB):
            self = PageDamage.error(message, in: file)
        case (_, SQLITE_BUSY), (_, SQLITE_LOCKED):
            self = .locked(file: file)
        default:
            self = .failed(file: file, code: code, message: message, cause: FailureCause(sqlite: code))
        }
    }
}
