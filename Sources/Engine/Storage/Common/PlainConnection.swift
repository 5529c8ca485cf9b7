import GRDBSQLite

/// Connection without the settings of `DatabaseFile`, for work on a whole file that no process uses.
struct PlainConnection {
    let handle: OpaquePointer
    private let file: String

    /// - Parameters:
    ///   - name: path or URI of the database.
    ///   - file: path for errors; nil for `name`.
    init(_ name: String, file: String? = nil, flags: Int32) throws(StorageError) {
        self.file = file ?? name
        var opened: OpaquePointer?
        let code = sqlite3_open_v2(name, &opened, flags, nil)
        guard code == SQLITE_OK, let opened else {
            sqlite3_close(opened)
            throw StorageError(sqlite: code, message: "it cannot be opened", file: file ?? name)
        }
        handle = opened
    }

    func close() { sqlite3_close(handle) }

    /// Runs statements without result rows.
    func run(_ text: String) throws(StorageError) {
        let code = sqlite3_exec(handle, text, nil, nil, nil)
        guard code == SQLITE_OK else { throw failure(code) }
    }

    /// Returns the first column of all rows.
    func texts(_ query: String) throws(StorageError) -> [String] {
        let (texts, failure) = rows(query)
        if let failure { throw failure }
        return texts
    }

    /// Returns the first column of the rows before a failure, and the failure.
    func rows(_ query: String) -> (texts: [String], failure: StorageError?) {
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

    private func failure(_ code: Int32) -> StorageError {
        StorageError(sqlite: code, message: String(cString: sqlite3_errmsg(handle)), file: file)
    }
}
