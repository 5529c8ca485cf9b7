import CSQLite
import Dispatch
import Synchronization

/// Connection that can write, shared by threads that use it one after the other.
final class SerialConnection: Sendable {
    private let idle: IdleConnection
    /// Serves as a lock that admits callers in their order, so that the steps of a copy cannot starve a turn.
    private let queue = DispatchQueue(label: "esep.store.connection")
    /// Callers that have the connection or wait for it.
    private let callers = Atomic(0)

    /// True if a thread waits while another has the connection.
    var isAwaited: Bool { callers.load(ordering: .relaxed) > 1 }

    /// Opens or creates the file. Throws if it is no database.
    ///
    /// - Parameter settings: statements that run before the first read.
    init(path: String, settings: String) throws(StorageError) {
        let connection = try Connection(
            path, flags: SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_EXRESCODE)
        sqlite3_busy_timeout(connection.handle, 1_000)
        let code = esep_refuse_double_quoted_strings(connection.handle)
        guard code == SQLITE_OK else { throw connection.failure(code) }
        // SQLite checks the file and opens its write-ahead log only with the first read.
        try connection.execute("PRAGMA foreign_keys=ON; \(settings); SELECT 1 FROM sqlite_schema LIMIT 1")
        idle = IdleConnection(connection: connection)
    }

    /// Runs `body` on the caller's thread. `body` must end its transactions, and must not call `use`.
    func use<Result>(_ body: (Connection) throws -> Result) rethrows -> Result {
        callers.add(1, ordering: .relaxed)
        defer { callers.subtract(1, ordering: .relaxed) }
        return try queue.sync {
            defer { precondition(!idle.connection.isInTransaction, "\(idle.connection.file): a transaction is left") }
            return try body(idle.connection)
        }
    }
}
