import CSQLite
import Synchronization

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// Connection between two uses.
///
/// SQLite allows a connection on any thread, but on one at a time. `SerialConnection` uses its connection only
/// on its queue. `ReadingConnections` gives each of its connections to one caller.
struct IdleConnection: @unchecked Sendable {
    let connection: Connection
}

/// Connections that can only read a database file. Each reading has one for itself, on the caller's thread.
///
/// A reading never waits for a connection. The number of reading threads bounds the number of connections.
final class ReadingConnections: Sendable {
    private let path: String
    private let cacheKilobytes: Int
    private let idle = Mutex<[IdleConnection]>([])
    /// Connections of `pinningSnapshot` between two readings, by thread.
    private let pinned = Mutex<[pthread_t: IdleConnection]>([:])

    init(path: String, cacheKilobytes: Int) {
        self.path = path
        self.cacheKilobytes = cacheKilobytes
    }

    deinit { close() }

    /// Runs `body`, whose readings on this thread share one transaction.
    func pinningSnapshot<Result>(_ body: () -> Result) throws -> Result {
        try read { connection in
            pin(IdleConnection(connection: connection))
            defer { pin(nil) }
            return body()
        }
    }

    private func pin(_ connection: IdleConnection?) { pinned.withLock { $0[pthread_self()] = connection } }

    /// Runs queries in one snapshot, which SQLite takes with the first of them.
    func read<Result>(_ body: (Connection) throws -> Result) throws -> Result {
        // The removal gives a nested reading another connection, because both can use the same prepared statement.
        if let shared = pinned.withLock({ $0.removeValue(forKey: pthread_self()) }) {
            defer {
                shared.connection.endReads()
                pin(shared)
            }
            return try body(shared.connection)
        }
        let taken = try idle.withLock { $0.popLast() } ?? opened()
        defer {
            taken.connection.trimStatements()
            idle.withLock { $0.append(taken) }
        }
        return try inSnapshot(taken.connection) { try ReadInterruption.watching($0, body) }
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
