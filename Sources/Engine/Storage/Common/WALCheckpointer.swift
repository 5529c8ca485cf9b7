import CSQLite
import Dispatch
import Synchronization

/// Copies a write-ahead log into its database file, on its own connection and thread, while transactions continue.
///
/// SQLite allows one connection to run a checkpoint while another appends to the log. One pass is enough for a short
/// log: transactions soon change the newest pages again, and each page is then copied once for several changes.
///
/// A long log must restart from its beginning. Each pass copies what was appended during the previous one, so the
/// passes become shorter. The small rest is copied between two transactions on their own thread.
///
/// If the log restarts during a pass, SQLite 3.7.0 to 3.51.2 can lose pages (`SQLiteRelease`). `guardedPass` prevents
/// that, so a caller can begin a checkpoint at any moment.
final class WALCheckpointer: Sendable {
    /// Greatest number of passes before a restart. If much is left after them, another checkpoint follows.
    private static let passes = 4
    /// Number of remaining pages at which a checkpoint stops.
    private static let leftover = 64
    /// Greatest rest, in pages, that is copied between two transactions. The shortest transaction of a backlog at a
    /// large centre writes half as many.
    static let smallRest = 1_024

    private struct State {
        var isRunning = false
        /// Pages that the last checkpoint has copied, until `acknowledge` reads the result.
        var ended: Result<Int, StorageError>?
        var connection: SerialConnection?
    }

    private let path: String
    private let settings: String
    private let paced: Bool
    /// Length of the log, which grows during a pass.
    private let growth: LogGrowth
    private let guardReader: ReadingConnections
    private let queue = DispatchQueue(label: "esep.store.log", qos: .userInitiated)
    private let state = Mutex(State())

    init(path: String, settings: String, paced: Bool, growth: LogGrowth) {
        self.path = path
        self.growth = growth
        self.paced = paced
        self.settings = settings
        guardReader = ReadingConnections(path: path, cacheKilobytes: 16)
    }

    var isRunning: Bool { state.withLock { $0.isRunning } }

    /// True if a checkpoint has ended and `acknowledge` has not read its result.
    var hasEnded: Bool { state.withLock { $0.ended != nil } }

    /// Returns and clears the result of the last checkpoint.
    ///
    /// - Returns: pages of the log that the file contains. Nil if no checkpoint has ended.
    func acknowledge() throws(StorageError) -> Int? {
        let ended = state.withLock { state in
            defer { state.ended = nil }
            return state.ended
        }
        return try ended?.get()
    }

    /// Starts a checkpoint unless one is running. The file cannot be closed until it has ended.
    ///
    /// - Parameter isRestarting: true if the log is so long that it must restart.
    func begin(through gate: UseGate, isRestarting: Bool) {
        let isFirst = state.withLock { state in
            defer { state.isRunning = true }
            // The log can have restarted since an earlier result, which then proves nothing about its present pages.
            if !state.isRunning, case .success? = state.ended { state.ended = nil }
            return !state.isRunning
        }
        guard isFirst else { return }
        queue.async { [self] in
            guard gate.enter() else { return end(.success(0)) }
            defer { gate.leave() }
            end(checkpoint(passes: isRestarting ? Self.passes : 1))
        }
    }

    /// Waits until the running checkpoint has ended, or the time is over.
    func waitForEnd(milliseconds: Int) {
        let ended = DispatchSemaphore(value: 0)
        queue.async { ended.signal() }
        _ = ended.wait(timeout: .now() + .milliseconds(milliseconds))
    }

    private func end(_ result: Result<Int, StorageError>) {
        state.withLock { state in
            state.isRunning = false
            state.ended = result
        }
    }

    private func checkpoint(passes: Int) -> Result<Int, StorageError> {
        do {
            let connection = try opened()
            var copied = 0
            for _ in 0..<passes {
                // Without progress, a reader holds older pages, or another program runs a checkpoint.
                guard let pass = try guardedPass(connection), pass.copied > copied else { break }
                copied = pass.copied
                guard growth.length - copied > Self.leftover else { break }
            }
            return .success(copied)
        } catch {
            return .failure(StorageError(error, file: path))
        }
    }

    /// Runs a pass while a read transaction is open. If the log has pages to copy, the reader's lock keeps the log from
    /// restarting. If it has none, the reader uses the file alone, and its lock keeps the pass from copying anything.
    private func guardedPass(_ connection: SerialConnection) throws -> (length: Int, copied: Int)? {
        try guardReader.read { reader in
            // The transaction takes its lock with the first read.
            try reader.execute("PRAGMA schema_version")
            return try connection.use(Self.pass)
        }
    }

    func opened() throws -> SerialConnection {
        if let connection = state.withLock({ $0.connection }) { return connection }
        let connection = try SerialConnection(path: path, settings: settings)
        if paced { connection.use { PacedFile.pace($0.handle) } }
        state.withLock { $0.connection = connection }
        return connection
    }

    /// Copies all pages that no reader holds back. Never waits. Outside this type, pass only the writing connection.
    ///
    /// - Returns: length of the log when the pass began, and the pages that the file now contains. Nil if another
    ///   checkpoint is running.
    static func pass(_ connection: Connection) throws -> (length: Int, copied: Int)? {
        var length: Int32 = -1
        var copied: Int32 = -1
        // SQLite sets both numbers only if the database is named.
        let code = sqlite3_wal_checkpoint_v2(connection.handle, "main", SQLITE_CHECKPOINT_PASSIVE, &length, &copied)
        guard code == SQLITE_OK || code & 0xFF == SQLITE_BUSY else { throw connection.failure(code) }
        return code == SQLITE_OK && length >= 0 && copied >= 0 ? (Int(length), Int(copied)) : nil
    }

    /// Closes the connections. Call it after the gate is closed, so that no checkpoint is running.
    func close() throws {
        guardReader.close()
        let connection = state.withLock { state in
            defer { state.connection = nil }
            return state.connection
        }
        try connection?.use { try $0.close() }
    }
}
