import CSQLite
import Synchronization

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// SQLite file with one connection that writes and checkpoints, and several that read.
///
/// Calls block the caller until they are done. `transaction` and `checkpoint` exclude each other. `read` never waits
/// and sees the last committed transaction.
package final class DatabaseFile: Sendable {
    /// Durability of a commit.
    package enum Durability: Sendable {
        /// A commit survives a power loss. It costs one sync.
        case durable
        /// A commit survives the end of the process. A power loss can undo the last commits, which is acceptable
        /// because the file can be rebuilt from others.
        case rebuildable
    }

    package let path: String
    /// False for a file that `DatabaseRewrite` has yet to convert. Its pages are not verified.
    package let hasChecksums: Bool
    /// Set if the file is opened read-only and stays unchanged.
    private let readOnlyFile: ReadOnlyFile?
    private let writing: SerialConnection
    /// Nil in a file that is opened read-only. SQLite then allows only one connection, which also reads.
    private let reading: ReadingConnections?
    private let durability: Durability
    private let gate = UseGate()
    private let growth = LogGrowth()
    private let checkpointer: WALCheckpointer
    private let marks = Mutex(DurableMarks())
    private let pageSize: Int
    /// True if SQLite's sync level is that of unsynced turns. Most turns need the same level as the one before.
    private let isRelaxed = Atomic<Bool>(false)
    /// True while a `PinnedDatabaseFile` reads this file. Checkpoints have no effect then.
    private let isHeld = Atomic<Bool>(false)
    private let isPaced: Bool
    /// Length of the write-ahead log, in bytes, from which on it must restart.
    private let restartLength = Atomic(DatabaseFile.logLength)

    /// Opens or creates the file, runs missing schema steps, and checks that SQLite accepted the sync settings.
    ///
    /// - Parameter cacheKilobytes: size of each connection's page cache. The cache of the system serves the rest.
    /// - Parameter erasing: true to overwrite deleted content with zeros (`secure_delete`), from the first page on.
    ///   False to leave it, which halves the writes of a file that deletes as much as it inserts. Nil for SQLite's own
    ///   choice, which depends on its build.
    /// - Parameter paced: true to run checkpoints more slowly, so that syncs of other files on the same disk do not
    ///   wait long. The write-ahead log of such a file grows with the file (`logLength(ofPaced:)`).
    /// - Parameter isReadOnly: true to leave the file unchanged. Changes are lost at the end. No other connection may
    ///   have the file open.
    /// - Parameter admits: throws if this node must not use an existing file. Called before the first schema step.
    package init(
        path: String, schema: Schema, owner: FileOwner, durability: Durability, pageSize: Int = 4096,
        cacheKilobytes: Int = 2_000, erasing: Bool? = nil, paced: Bool = false, isReadOnly: Bool = false,
        admits: (Connection) throws -> Void = { _ in }
    ) throws(StorageError) {
        self.path = path
        readOnlyFile = try isReadOnly ? ReadOnlyFile(path: path) : nil
        // Commands that only read get the transactions before the damage.
        if !isReadOnly { try LeftWAL.check(database: path) }
        self.durability = durability
        isPaced = paced
        var pragmas = isReadOnly ? ["locking_mode=EXCLUSIVE"] : []
        pragmas += ["page_size=\(pageSize)", "wal_autocheckpoint=0"]
        // A log that grew behind a long reader becomes short again when it restarts.
        pragmas += ["journal_size_limit=\(4 * DatabaseFile.logLength)", "cache_size=-\(cacheKilobytes)"]
        if let erasing { pragmas.append("secure_delete=\(erasing ? "ON" : "OFF")") }
        let settings = pragmas.map { "PRAGMA \($0)" }.joined(separator: "; ")
        checkpointer = WALCheckpointer(path: path, settings: settings, paced: paced, growth: growth)
        writing = try SerialConnection(path: path, settings: settings)
        do {
            if !isReadOnly { try writing.use(Self.startLog) }
            // The page size of a file never changes after its creation.
            let found = try writing.use { try $0.texts("PRAGMA page_size") }
            self.pageSize = found.first.flatMap { Int($0) } ?? pageSize
        } catch {
            throw StorageError(error, file: path)
        }
        hasChecksums = writing.use { $0.hasChecksums }
        reading = isReadOnly ? nil : ReadingConnections(path: path, cacheKilobytes: cacheKilobytes)
        try setSyncLevel()
        try migrate(schema, owner: owner, admits)
        writing.use { growth.watch($0.handle) }
        if !isReadOnly { try fitLog() }
    }

    /// Runs one transaction on the writing connection. Any error undoes all of it.
    ///
    /// - Parameters:
    ///   - synced: false if another log can repeat this transaction, so that the commit needs no sync.
    ///   - mark: position in that other log after this transaction, evaluated after `body`. `durableMark` tells which
    ///     positions are on the disk.
    package func transaction<Result>(
        synced: Bool = true, mark: @autoclosure () -> UInt64? = nil, _ body: (Connection) throws -> Result
    ) throws(StorageError) -> Result {
        let relaxed = !synced && durability == .durable
        let (result, hasWritten) = try whileOpen {
            try writing.use { connection in
                let before = growth.commits
                if relaxed != isRelaxed.load(ordering: .relaxed) {
                    try connection.execute("PRAGMA synchronous=\(relaxed ? "NORMAL" : "FULL")")
                    isRelaxed.store(relaxed, ordering: .relaxed)
                }
                return (try inTransaction(connection, body), growth.commits > before)
            }
        }
        marks.withLock { $0.committed(mark(), synced: !relaxed && hasWritten) }
        return result
    }

    /// True if another thread waits for the end of the present turn.
    package var isTurnAwaited: Bool { writing.isAwaited }

    /// Greatest mark whose transaction is known to survive a power loss. 0 if there is none.
    package var durableMark: UInt64 { marks.withLock { $0.durable } }

    /// Runs queries in one snapshot.
    package func read<Result>(_ body: (Connection) throws -> Result) throws(StorageError) -> Result {
        try whileOpen {
            if let reading { return try reading.read(body) }
            return try writing.use { connection in
                try connection.execute("PRAGMA query_only=ON")
                defer { try? connection.execute("PRAGMA query_only=OFF") }
                return try inSnapshot(connection, body)
            }
        }
    }

    /// Runs `body`, whose successive calls of `read` share one snapshot.
    package func pinningSnapshot<Result>(_ body: () -> Result) throws(StorageError) -> Result {
        guard let reading else { return body() }
        return try whileOpen { try reading.pinningSnapshot(body) }
    }

    /// Growth of the write-ahead log, in bytes, that starts a checkpoint even under load. The step is small, because
    /// syncs of other files wait until the disk has written it.
    package static let logStep = 1 << 20

    /// Length of the write-ahead log, in bytes, from which on the thread of the turns copies a small rest itself, so
    /// that the log restarts. Turns wait for this, so it does not follow every checkpoint. Up to this length, the log
    /// occupies disk space and must be read at a start.
    package static let logLength = 16 << 20

    /// Returns that length for a paced file of this size. In a large file, most rows change a page of their own. Only
    /// long turns share these pages, and the log restarts only after short ones, so it must restart rarely.
    package static func logLength(ofPaced bytes: UInt64) -> Int {
        min(16 * logLength, max(logLength, Int(clamping: bytes / 8)))
    }

    private func fitLog() throws(StorageError) {
        guard isPaced else { return }
        let length = Self.logLength(ofPaced: try SmallFile.length(path))
        guard restartLength.exchange(length, ordering: .relaxed) != length else { return }
        try whileOpen { try writing.use { try $0.execute("PRAGMA journal_size_limit=\(2 * length + (32 << 20))") } }
    }

    /// True if the log must restart. Turns should be short until then, so that the checkpoint catches up with them.
    package var isRestartDue: Bool { !isHeld.load(ordering: .acquiring) && isLog(longerThanPercent: 100) }

    /// Waits up to 20 ms for a running checkpoint that does not catch up. Without such waits between turns, one turn
    /// would have to wait until the whole rest is copied.
    package func waitForLateCheckpoint() {
        if isLog(longerThanPercent: 150), checkpointer.isRunning { checkpointer.waitForEnd(milliseconds: 20) }
    }

    private func isLog(longerThanPercent percent: Int) -> Bool {
        growth.length * pageSize >= restartLength.load(ordering: .relaxed) * percent / 100
    }

    /// Growth of the write-ahead log since the last checkpoint, in bytes.
    package var logGrowth: Int { growth.pages * pageSize }

    /// True if `startCheckpoint` has work: the log has grown, or a checkpoint on the other thread has ended.
    package var needsCheckpoint: Bool {
        checkpointer.hasEnded || (growth.uncopied * pageSize >= Self.logStep && !checkpointer.isRunning)
    }

    /// True if the log is so long that the next turn must wait until it is copied. The log only becomes longer while a
    /// reader holds it.
    private var isTooLong: Bool { isLog(longerThanPercent: 200) }

    /// True if the log has pages to copy and no checkpoint is running.
    package var canCheckpoint: Bool { logGrowth > 0 && !checkpointer.isRunning }

    /// Starts a checkpoint of a grown log on another thread. Call it between turns, if `needsCheckpoint` is true.
    /// Throws errors of the last checkpoint, too; commits are not affected.
    package func startCheckpoint() throws(StorageError) {
        guard readOnlyFile == nil else { return }
        guard !isHeld.load(ordering: .acquiring) else {
            _ = try checkpointer.acknowledge()
            if growth.uncopied * pageSize >= Self.logStep { try syncLog() }
            return
        }
        if let copied = try checkpointer.acknowledge() {
            growth.checkpointEnded(copied: copied)
            marks.withLock { $0.checkpointEnded(copied: copied) }
            // The log restarts only after all of it is copied. If turns constantly write more than a small rest, this
            // cannot wait for ever, so the turns' thread then copies the rest, about as much as was written since.
            if isRestartDue, growth.length - copied <= WALCheckpointer.smallRest || isTooLong {
                try checkpoint()
                return try fitLog()
            }
        }
        guard growth.uncopied * pageSize >= Self.logStep else { return }
        copyLogBesideTurns()
    }

    private func copyLogBesideTurns() {
        marks.withLock { $0.checkpointBegan(length: growth.length) }
        growth.noteCheckpoint()
        checkpointer.begin(through: gate, isRestarting: isLog(longerThanPercent: 100))
    }

    /// Copies the write-ahead log into the file as far as readers allow. Does not wait for readers. Call it between
    /// turns.
    ///
    /// - Returns: pages left in the log. At least one if another checkpoint is running or the file is opened read-only.
    @discardableResult
    package func checkpoint() throws(StorageError) -> Int {
        guard readOnlyFile == nil else { return max(1, growth.length) }
        guard !isHeld.load(ordering: .acquiring) else {
            try syncLog()
            return max(1, growth.length)
        }
        return try whileOpen {
            try writing.use { connection in
                guard let pass = try WALCheckpointer.pass(connection) else { return max(1, growth.length) }
                growth.noteCheckpoint()
                let left = pass.length - pass.copied
                if left == 0 { marks.withLock { $0.checkpointCompleted() } }
                return left
            }
        }
    }

    /// Copies the whole write-ahead log into the file and truncates the log. With `erasing`, deleted content is then in
    /// neither. Each try waits a second for readers.
    ///
    /// - Returns: false if readers held the log each time, so that it still has old content.
    package func emptyLog(tries: Int = 3) throws(StorageError) -> Bool {
        guard readOnlyFile == nil else { return true }
        return try whileOpen {
            for _ in 0..<tries {
                let isEmpty = try writing.use { connection in
                    let code = sqlite3_wal_checkpoint_v2(
                        connection.handle, "main", SQLITE_CHECKPOINT_TRUNCATE, nil, nil)
                    guard code == SQLITE_OK || code & 0xFF == SQLITE_BUSY else {
                        throw connection.failure(code)
                    }
                    guard code == SQLITE_OK else { return false }
                    growth.noteCheckpoint()
                    marks.withLock { $0.checkpointCompleted() }
                    return true
                }
                if isEmpty { return true }
            }
            return false
        }
    }

    /// Copies the file to `other` in steps between turns. Changes of a turn also go into the copy, which therefore
    /// shows the state at its end. No snapshot stays open between the steps, so the write-ahead log does not grow with
    /// the size of the file.
    ///
    /// - Parameter goesOn: called between two steps; an error that it throws ends the copy.
    package func copy(
        to other: String, goesOn: () throws(StorageError) -> Void = {}
    ) throws(StorageError) {
        try whileOpen {
            let copy = try writing.use { try FileCopy(of: $0, to: other) }
            // The handle belongs to the writing connection, so it is closed there.
            defer { writing.use { _ in copy.close() } }
            while try !writing.use({ _ in try copy.step() }) {
                // `close` need not wait for the end of a long copy.
                if gate.isClosed { throw closed }
                try goesOn()
            }
        }
    }

    /// Holds the file as it is now, so that its content can be read without a copy while turns continue.
    ///
    /// - Parameter goesOn: called between two attempts; an error that it throws ends them.
    /// - Returns: the held file. The caller closes it, and this file cannot be closed before.
    package func hold(goesOn: () throws(StorageError) -> Void = {}) throws(StorageError) -> PinnedDatabaseFile {
        guard readOnlyFile == nil, gate.enter() else { throw closed }
        do throws(StorageError) {
            // Long queries and a running checkpoint end within this time.
            for _ in 0..<600 {
                if let held = try heldNow() { return held }
                if gate.isClosed { throw closed }
                try goesOn()
                poll(nil, 0, 100)
            }
            throw .failed(file: path, code: SQLITE_BUSY, message: "a query has read older pages of it for a minute")
        } catch {
            gate.leave()
            throw error
        }
    }

    /// Copies the write-ahead log into the file, and holds the file. Returns nil if a reader of older pages or another
    /// checkpoint prevents that.
    private func heldNow() throws(StorageError) -> PinnedDatabaseFile? {
        do {
            return try writing.use { connection -> PinnedDatabaseFile? in
                // No reader of older pages begins meanwhile, and most of the present ones end at once.
                for _ in 0..<20 {
                    if try copyWholeLog(connection) {
                        let commits = growth.commits
                        let held = try PinnedDatabaseFile(path: path) { [self] in
                            release(hasGrown: growth.commits > commits)
                        }
                        isHeld.store(true, ordering: .releasing)
                        return held
                    }
                    poll(nil, 0, 5)
                }
                return nil
            }
        } catch {
            throw StorageError(error, file: path)
        }
    }

    /// Runs a checkpoint on the writing connection. Returns true if the file is then complete without its log.
    private func copyWholeLog(_ connection: Connection) throws -> Bool {
        guard !checkpointer.isRunning, let pass = try WALCheckpointer.pass(connection), pass.copied == pass.length
        else { return false }
        growth.noteCheckpoint()
        marks.withLock { $0.checkpointCompleted() }
        return true
    }

    /// First damaged page that a connection to this file has met.
    package var damage: StorageError? { PageDamage.finding(in: path) }

    /// Verifies pages of the file beside the turns, also free ones. Pages count from 1.
    ///
    /// - Returns: the next page to verify. Nil after the last one, and for a file without checksums.
    package func checkPages(from first: Int, count: Int) throws(StorageError) -> Int? {
        switch try read({ try $0.filter?.scan(from: first, count: count) }) {
        case nil: return nil
        case .sound(let next)?: return next
        case .mismatch(let page)?:
            // A checkpoint may be writing this page, or the log may have a newer version of it.
            return try whileOpen {
                try writing.use { connection in
                    let isWhole =
                        try readOnlyFile == nil ? copyWholeLog(connection) : SmallFile.length(path + "-wal") == 0
                    guard isWhole else { return readOnlyFile == nil ? page : page + 1 }
                    guard case .mismatch? = try connection.filter?.scan(from: page, count: 1) else { return page + 1 }
                    throw connection.failure(SQLITE_CORRUPT, message: PageDamage.mismatch(ofPage: page))
                }
            }
        }
    }

    /// Copies the log that has grown behind a `PinnedDatabaseFile` into the file, beside the turns.
    private func release(hasGrown: Bool) {
        if hasGrown { copyLogBesideTurns() }
        isHeld.store(false, ordering: .releasing)
        gate.leave()
    }

    /// Makes all commits durable in the log alone. Called between turns.
    private func syncLog() throws(StorageError) {
        try SmallFile.sync(path + "-wal")
        growth.noteCheckpoint()
        marks.withLock { $0.checkpointCompleted() }
    }

    /// Runs `body` unless the file is closed, and converts its errors.
    private func whileOpen<Result>(_ body: () throws -> Result) throws(StorageError) -> Result {
        guard gate.enter() else { throw closed }
        defer { gate.leave() }
        do {
            return try body()
        } catch {
            throw StorageError(error, file: path)
        }
    }

    private var closed: StorageError {
        .failed(
            file: path, code: SQLITE_MISUSE,
            message: "it is closed, because the node stops or reopens its files. Try again in a moment")
    }

    /// Closes a file without readers after emptying its log, so that the file alone is complete.
    package func closeWhole() throws(StorageError) {
        guard try emptyLog() else { throw .locked(file: path) }
        try close()
    }

    /// Waits for running uses and closes all connections. Later calls are refused.
    package func close() throws(StorageError) {
        gate.close()
        defer { readOnlyFile?.close() }
        do {
            try checkpointer.close()
            // Only the last connection copies the log into the file, and it must be one that can write.
            reading?.close()
            try writing.use { try $0.close() }
        } catch {
            throw StorageError(error, file: path)
        }
    }

    /// Puts the file into WAL mode, and starts an empty log with a commit that changes no value. SQLite silently opens
    /// a protected file read-only, so this commit reports missing rights or a full disk before the first turn.
    private static func startLog(_ connection: Connection) throws {
        try connection.execute("PRAGMA journal_mode=WAL; PRAGMA synchronous=NORMAL")
        guard try SmallFile.length(connection.file + "-wal") == 0 else { return }
        try inTransaction(connection) { connection in
            let version = try connection.texts("PRAGMA user_version")[0]
            try connection.execute("PRAGMA user_version=\(version)")
        }
    }

    /// Sets how commits are synced, and checks the settings.
    private func setSyncLevel() throws(StorageError) {
        let level = durability == .durable ? 2 : 1
        do {
            try writing.use { connection in
                try connection.execute("PRAGMA synchronous=\(level)")
                let synchronous = try connection.texts("PRAGMA synchronous").first.flatMap { Int($0) }
                guard synchronous == level else {
                    throw StorageError.unsafeSettings(
                        file: path, what: "synchronous is \(synchronous ?? -1) instead of \(level)")
                }
                let journal = try connection.texts("PRAGMA journal_mode").first
                guard journal == "wal" else {
                    throw StorageError.unsafeSettings(file: path, what: "the journal is \(journal ?? "none"), not WAL")
                }
            }
        } catch {
            throw StorageError(error, file: path)
        }
    }

    private func migrate(
        _ schema: Schema, owner: FileOwner, _ admits: (Connection) throws -> Void
    ) throws(StorageError) {
        do {
            try writing.use { try schema.migrate($0, owner: owner, admits) }
        } catch {
            throw StorageError(error, file: path)
        }
    }
}

/// Runs `body` in one transaction. Any error undoes all of it. So does a damaged page whose error `body` has handled,
/// because its changes can then rest on missing rows.
func inTransaction<Result>(_ connection: Connection, _ body: (Connection) throws -> Result) throws -> Result {
    try connection.statement("BEGIN IMMEDIATE").run()
    defer { connection.endLeftReads() }
    connection.metDamage = nil
    // SQLite ends the transaction at a damaged page, and would then commit each later statement by itself.
    sqlite3_commit_hook(
        connection.handle,
        { $0.flatMap { Unmanaged<Connection>.fromOpaque($0).takeUnretainedValue().metDamage } == nil ? 0 : 1 },
        Unmanaged.passUnretained(connection).toOpaque())
    defer { sqlite3_commit_hook(connection.handle, nil, nil) }
    do {
        let result = try body(connection)
        if let damage = connection.metDamage { throw damage }
        try connection.statement("COMMIT").run()
        return result
    } catch {
        // Some errors, such as a full disk, have already undone the transaction.
        if connection.isInTransaction {
            try? connection.execute("ROLLBACK")
        }
        if let damage = connection.metDamage, (error as? StorageError)?.isIndefinite != true { throw damage }
        throw error
    }
}
