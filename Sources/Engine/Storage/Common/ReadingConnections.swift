import CSQLite
import Dispatch
import Synchronization

/// Connection between two uses.
///
/// SQLite allows a connection on any thread, but on one at a time. `SerialConnection` uses its connection only
/// on its queue. `ReadingConnections` gives each of its connections to one caller.
struct IdleConnection: @unchecked Sendable {
    let connection: Connection
}

/// Connections that can only read a database file. Each reading has one for itself, on the caller's thread.
final class ReadingConnections: Sendable {
    private let path: String
    private let cacheKilobytes: Int
    /// Number of connections that may be opened or taken. Each has a page cache, so there are few.
    private let free: DispatchSemaphore
    private let idle = Mutex<[IdleConnection]>([])

    init(path: String, count: Int, cacheKilobytes: Int) {
        self.path = path
        self.cacheKilobytes = cacheKilobytes
        free = DispatchSemaphore(value: count)
    }

    deinit { close() }

    /// Runs queries in one snapshot, which SQLite takes with the first of them. Waits while all connections are in use.
    func read<Result>(_ body: (Connection) throws -> Result) throws -> Result {
        free.wait()
        defer { free.signal() }
        let taken = try idle.withLock { $0.popLast() } ?? opened()
        defer {
            taken.connection.trimStatements()
            idle.withLock { $0.append(taken) }
        }
        return try inSnapshot(taken.connection, body)
    }

    private func opened() throws(StorageError) -> IdleConnection {
        let connection = try Connection(path, flags: SQLITE_OPEN_READONLY | SQLITE_OPEN_NOMUTEX)
        // SQLite locks the file for a moment when another program closes it.
        sqlite3_busy_timeout(connection.handle, 10_000)
        try connection.execute("PRAGMA cache_size=-\(cacheKilobytes)")
        return IdleConnection(connection: connection)
    }

    /// Closes the connections. Call it when no reading runs and none can begin.
    func close() {
        let closing = idle.withLock { idle in
            defer { idle = [] }
            return idle
        }
        for closed in closing { try? closed.connection.close() }
    }
}

/// Runs the queries of `body` in one transaction.
func inSnapshot<Result>(_ connection: Connection, _ body: (Connection) throws -> Result) throws -> Result {
    try connection.statement("BEGIN").run()
    defer {
        // This fails only if SQLite has ended the transaction itself, because of an error that `body` throws.
        try? connection.statement("COMMIT").run()
        connection.endLeftReads()
    }
    return try body(connection)
}
