import CSQLite
import Synchronization

/// Check of a whole database file: the checksums of its pages, and SQLite's `PRAGMA integrity_check`. It finds damaged
/// pages, and rows that an index lacks.
package final class DatabaseCheck: Sendable {
    private struct State: @unchecked Sendable {
        /// Connection of the running check. SQLite allows an interruption from any thread.
        var connection: OpaquePointer?
        var isInterrupted = false
    }

    /// SQLite stops after 20 findings.
    static let query = "PRAGMA integrity_check(20)"

    private let path: String
    private let held: PinnedDatabaseFile?
    private let state = Mutex(State())

    /// - Parameter path: path of the database. No process may write to it meanwhile.
    package init(_ path: String) {
        self.path = path
        held = nil
    }

    /// Checks a file that a node uses, as it is held.
    package init(_ held: PinnedDatabaseFile) {
        path = held.path
        self.held = held
    }

    /// Returns the findings. They name tables and pages, but no value. Empty for a sound database.
    /// Changes nothing.
    package func run() throws(StorageError) -> [String] {
        if let held { return try check(held.connection, isWhole: true) }
        // Without a write-ahead log, SQLite needs no other file, and locks none.
        guard try SmallFile.length(path + "-wal") > 0 else {
            let name = FileLayer.uri(path, "immutable=1")
            let connection = try Connection(name, file: path, flags: SQLITE_OPEN_READONLY | SQLITE_OPEN_URI)
            defer { try? connection.close() }
            return try check(connection, isWhole: true)
        }
        do throws(StorageError) {
            try LeftWAL.check(database: path)
        } catch .damaged(_, let what) {
            return [what]
        }
        let file = try ReadOnlyFile(path: path)
        defer { file.close() }
        let connection = try Connection(path: path)
        defer { try? connection.close() }
        return try check(connection, "PRAGMA locking_mode=EXCLUSIVE;", isWhole: false)
    }

    /// Returns the findings in the rows of `query`. One row can have several, below a title such as
    /// `*** in database main ***`.
    static func findings(in rows: [String]) -> [String] {
        rows.flatMap { $0.split(separator: "\n").map(String.init) }.filter { $0 != "ok" && !$0.hasPrefix("***") }
    }

    /// Ends a running check, and every later one, with an error.
    package func interrupt() {
        state.withLock { state in
            state.isInterrupted = true
            if let connection = state.connection { sqlite3_interrupt(connection) }
        }
    }

    /// - Parameter isWhole: true if the file is complete without its write-ahead log. Otherwise only SQLite knows which
    ///   pages of the file are outdated, so free pages are not verified.
    private func check(_ connection: Connection, _ setting: String = "", isWhole: Bool) throws(StorageError) -> [String]
    {
        state.withLock { $0.connection = connection.handle }
        defer { state.withLock { $0.connection = nil } }
        try checkInterruption()
        let pages = try isWhole ? connection.mismatchingPages(limit: 20, goesOn: checkInterruption) : []
        do throws(StorageError) {
            // Rows are looked up in their indexes in random order, so a larger cache saves many reads.
            // The setting comes first: the other statement already reads the file.
            try connection.execute("\(setting) PRAGMA cache_size=-65536")
            let (rows, failure) = connection.textsUntilFailure(Self.query)
            let findings = Self.findings(in: rows)
            // The rows before a failure name the damaged pages, and the failure does not.
            if let failure, findings.isEmpty { throw failure }
            return pages + findings
        } catch .damaged(_, let what) {
            return pages.isEmpty ? [what] : pages
        }
    }

    private func checkInterruption() throws(StorageError) {
        guard state.withLock({ $0.isInterrupted }) else { return }
        throw .failed(file: path, code: SQLITE_INTERRUPT, message: "its check was interrupted")
    }
}
