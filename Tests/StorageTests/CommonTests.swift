import Dispatch
import Foundation
import Glibc
import Storage
import StoreFixtures
import Synchronization
import Testing

@Suite struct CommonTests {
    static let schema = Schema(kind: "test", steps: ["CREATE TABLE rows(id INTEGER PRIMARY KEY, bytes BLOB)"])

    @Test func commitsAreSyncedOnceUnlessTheyAreRelaxed() throws {
        let scratch = try Scratch()
        let file = try open(scratch)
        try insert(1, file)
        let gauge = try file.transaction { SyncGauge($0.handle) }
        for number in 2..<12 { try insert(number, file) }
        #expect(gauge.count == 10)
        try file.transaction(synced: false) { try $0.execute("INSERT INTO rows(id) VALUES(100)") }
        #expect(gauge.count == 10)
        try insert(101, file)
        #expect(gauge.count == 11, "the sync level is restored after an unsynced transaction")
    }

    @Test func aFailedSyncIsFatalAndIndefinite() throws {
        let scratch = try Scratch()
        let file = try open(scratch)
        try insert(1, file)
        let gauge = try file.transaction { SyncGauge($0.handle) }
        gauge.fail()
        do throws(StorageError) {
            try insert(2, file)
            Issue.record("the commit must fail")
        } catch {
            #expect(error == .failedSync(file: scratch.file("test.sqlite")))
            #expect(error.isFatal && error.isIndefinite)
        }
    }

    @Test func aFullDiskStoresNothingAndWritingResumesWithSpace() throws {
        let scratch = try Scratch()
        let file = try open(scratch)
        try file.transaction { try $0.execute("INSERT INTO rows(id) VALUES(1)") }
        let pages = try file.read { connection in
            let select = try connection.statement("PRAGMA page_count")
            _ = try select.next()
            defer { select.reset() }
            return select.integer(0)
        }
        try file.transaction { try $0.execute("PRAGMA max_page_count=\(pages + 2)") }
        do throws(StorageError) {
            try file.transaction { try $0.execute("INSERT INTO rows(id, bytes) VALUES(2, zeroblob(100000))") }
            Issue.record("the turn must fail")
        } catch {
            #expect(error == .full(file: scratch.file("test.sqlite")))
            #expect(!error.isFatal && !error.isIndefinite)
        }
        #expect(try file.countRows() == 1)
        try file.transaction { try $0.execute("PRAGMA max_page_count=1000000") }
        try insert(2, file)
        #expect(try file.countRows() == 2)
    }

    @Test(arguments: ["", "Ә", "MVD", String(repeating: "Қазақстан ", count: 100)])
    func aTextIsBoundWithAllItsBytes(_ text: String) throws {
        let scratch = try Scratch()
        let file = try open(scratch)
        let bytes = try file.read { connection in
            try connection.row("SELECT CAST(?1 AS BLOB) WHERE ?1 IS NOT NULL", text) { $0.bytes(0) }
        }
        #expect(bytes == Array(text.utf8))
    }

    @Test func theQueriesOfAReadingSeeOneSnapshot() throws {
        let scratch = try Scratch()
        let file = try open(scratch)
        try insert(1, file)
        try file.read { connection in
            #expect(try connection.holds("SELECT 1 FROM rows WHERE id = 1"))
            try insert(2, file)
            #expect(try !connection.holds("SELECT 1 FROM rows WHERE id = 2"))
            #expect(try file.countRows() == 2, "a reading that begins later sees the new row")
        }
        #expect(try file.countRows() == 2)
    }

    /// The log can have commits that were not synced, and a copy of the file alone would lack them.
    @Test func aClosedFileIsCompleteWithoutItsLog() throws {
        let scratch = try Scratch()
        let file = try open(scratch)
        try insert(1, file)
        #expect(try file.countRows() == 1)
        try file.close()
        #expect(!FileManager.default.fileExists(atPath: scratch.file("test.sqlite-wal")))
    }

    @Test func aReadingCannotWrite() throws {
        let scratch = try Scratch()
        let file = try open(scratch)
        try insert(1, file)
        #expect(throws: StorageError.self) { try file.read { try $0.execute("DELETE FROM rows") } }
        #expect(try file.countRows() == 1)
    }

    /// An old snapshot would answer later queries, and the log could not restart.
    @Test func aQueryThatIsLeftOpenKeepsNoSnapshot() throws {
        struct Stop: Error {}
        let scratch = try Scratch()
        let file = try open(scratch)
        for number in 1...3 { try insert(number, file) }
        try file.read { connection in
            let select = try connection.statement("SELECT id FROM rows")
            #expect(try select.next())
        }
        #expect(throws: StorageError.self) {
            try file.transaction { connection in
                let select = try connection.statement("SELECT id FROM rows")
                #expect(try select.next())
                throw Stop()
            }
        }
        try insert(4, file)
        #expect(try file.countRows() == 4)
        #expect(try file.checkpoint() == 0)
    }

    @Test func anErrorUndoesTheTransaction() throws {
        struct Stop: Error {}
        let scratch = try Scratch()
        let file = try open(scratch)
        #expect(throws: StorageError.self) {
            try file.transaction { connection in
                try connection.execute("INSERT INTO rows(id) VALUES(1)")
                throw Stop()
            }
        }
        #expect(try file.countRows() == 0)
        try insert(1, file)
    }

    @Test func aFileOfAnotherClusterIsRefused() throws {
        let scratch = try Scratch()
        try open(scratch).close()
        var other = Fixture.owner
        other.cluster[0] ^= 1
        let error = try #require(throws: StorageError.self) {
            try DatabaseFile(path: scratch.file("test.sqlite"), schema: Self.schema, owner: other, durability: .durable)
        }
        guard case .foreign = error else {
            Issue.record("the file is foreign, not \(error)")
            return
        }
    }

    @Test func aFileOfANewerVersionIsRefused() throws {
        let scratch = try Scratch()
        let file = try open(scratch)
        try file.transaction { try $0.execute("PRAGMA user_version=9") }
        try file.close()
        let error = try #require(throws: StorageError.self) { try open(scratch) }
        #expect(error == .newer(file: scratch.file("test.sqlite"), known: 2, found: 9))
    }

    @Test func anOlderFileRunsTheNewSchemaSteps() throws {
        let scratch = try Scratch()
        let file = try open(scratch)
        try insert(1, file)
        try file.close()
        var longer = Self.schema
        longer.steps.append("ALTER TABLE rows ADD COLUMN more INTEGER NOT NULL DEFAULT 7")
        let again = try DatabaseFile(
            path: scratch.file("test.sqlite"), schema: longer, owner: Fixture.owner, durability: .durable)
        try again.read { connection in
            let select = try connection.statement("SELECT more FROM rows")
            #expect(try select.next())
            #expect(select.integer(0) == 7)
            select.reset()
        }
    }

    @Test func aFileThatIsNoDatabaseIsDamaged() throws {
        let scratch = try Scratch()
        try Data(repeating: 0x5A, count: 8_192).write(to: URL(fileURLWithPath: scratch.file("test.sqlite")))
        let error = try #require(throws: StorageError.self) { try open(scratch) }
        guard case .damaged = error else {
            Issue.record("noise is damage, not \(error)")
            return
        }
    }

    @Test func onlyOneHolderLocksADirectory() throws {
        let scratch = try Scratch()
        var lock: DirectoryLock? = try DirectoryLock(directory: scratch.path)
        #expect(throws: StorageError.locked(file: scratch.path)) { try DirectoryLock(directory: scratch.path) }
        #expect(lock != nil)
        lock = nil
        _ = try DirectoryLock(directory: scratch.path)
    }

    /// The root of an ext4 file system has such a folder: `lost+found`.
    @Test func aDirectoryIsLockedAlthoughItContainsFilesOfAnotherUser() throws {
        // Root may open every folder, so this thread accesses files as `nobody`. Other users stay themselves.
        // The C library's `setresuid` would change all threads.
        #if arch(x86_64)
        let setresuid = 117
        #else
        let setresuid = 147
        #endif
        let symbol = try #require(dlsym(dlopen(nil, RTLD_NOW), "syscall"))
        let syscall = unsafeBitCast(symbol, to: (@convention(c) (Int, Int, Int, Int) -> Int).self)
        let user = Int(getuid())
        _ = syscall(setresuid, 65534, 65534, -1)
        defer { _ = syscall(setresuid, user, user, -1) }
        let scratch = try Scratch()
        let (folder, file) = (scratch.file("lost+found"), scratch.file("foreign"))
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: false)
        try Data([1]).write(to: URL(fileURLWithPath: file))
        for path in [folder, file] { #expect(chmod(path, 0) == 0) }
        defer { chmod(folder, 0o700) }
        #expect(FileManager.default.contents(atPath: file) == nil)
        _ = try DirectoryLock(directory: scratch.path)
    }

    @Test func aPassiveCheckpointEmptiesTheLogBetweenTurns() throws {
        let scratch = try Scratch()
        let file = try open(scratch)
        for number in 0..<50 { try insert(number, file) }
        #expect(try file.checkpoint() == 0)
    }

    /// Debian's SQLite writes each deleted page again, full of zeros.
    @Test(arguments: [true, false]) func deletedPagesAreOnlyWrittenAgainToEraseThem(isErasing: Bool) throws {
        let scratch = try Scratch()
        let file = try DatabaseFile(
            path: scratch.file("test.sqlite"), schema: Self.schema, owner: Fixture.owner, durability: .durable,
            erasing: isErasing)
        for number in 0..<8 { try insert(number, file, bytes: Self.large) }
        #expect(try file.checkpoint() == 0)
        try file.transaction { try $0.execute("DELETE FROM rows WHERE id < 6") }
        #expect((file.logGrowth > 5 * Self.large) == isErasing)
    }

    /// Growth counts from the last checkpoint, also when the log becomes longer than before.
    @Test func growthIsCountedFromTheLastCheckpoint() throws {
        let scratch = try Scratch()
        let file = try open(scratch)
        for number in 0..<50 { try insert(number, file) }
        let before = file.logGrowth
        #expect(before > 0)
        #expect(try file.checkpoint() == 0)
        #expect(file.logGrowth == 0)
        var length = 0
        for number in 50..<150 {
            try insert(number, file)
            #expect(file.logGrowth > length)
            length = file.logGrowth
        }
        #expect(length > before)
    }

    /// Turns continue during checkpoints, and the log restarts from its beginning, so its size stays limited.
    @Test func checkpointsBesideTurnsKeepTheLogShort() throws {
        let scratch = try Scratch()
        let file = try open(scratch)
        #expect(!file.needsCheckpoint)
        let written = 6 * DatabaseFile.logLength / Self.large
        for number in 0..<written {
            try insert(number, file, bytes: Self.large)
            // On a busy machine, the other thread may not run for a while. This test measures no speed, so it waits.
            let deadline = ContinuousClock.now + .seconds(60)
            while !file.needsCheckpoint, file.logGrowth >= DatabaseFile.logLength / 2, ContinuousClock.now < deadline {
                sched_yield()
            }
            if file.needsCheckpoint { try file.startCheckpoint() }
        }
        let size = try FileManager.default.attributesOfItem(atPath: file.path + "-wal")[.size] as? Int ?? 0
        #expect(size < 3 * DatabaseFile.logLength, "\(size) bytes of log after \(written * Self.large) written")
        try file.close()
        #expect(try open(scratch).countRows() == written)
    }

    /// The Raft log is cut behind this mark. If the mark rose too early, a power loss would delete entries from both
    /// files.
    @Test func aMarkIsDurableOnceItsPagesAreSynced() throws {
        let scratch = try Scratch()
        let file = try open(scratch)
        try insert(1, file, mark: 1)
        #expect(file.durableMark == 0, "nothing was synced")
        try file.transaction(mark: 2) { try $0.execute("INSERT INTO rows(id) VALUES(2)") }
        #expect(file.durableMark == 2)
        // A reader with an older snapshot keeps the new pages in the log, so the checkpoint is incomplete.
        try file.read { connection in
            let select = try connection.statement("SELECT id FROM rows")
            #expect(try select.next())
            let left = Mutex(0)
            DispatchQueue.concurrentPerform(iterations: 2) { number in
                if number == 0 { return }
                #expect(throws: Never.self) {
                    try insert(3, file, mark: 3)
                    let pages = try file.checkpoint()
                    left.withLock { $0 = pages }
                }
            }
            #expect(left.withLock { $0 } > 0)
            #expect(file.durableMark == 2)
            select.reset()
        }
        #expect(try file.checkpoint() == 0)
        #expect(file.durableMark == 3)
    }

    /// SQLite ends such a transaction without a sync, so the transactions before it can still be lost.
    @Test func aTransactionThatChangesNoByteMakesNothingDurable() throws {
        let scratch = try Scratch()
        let file = try open(scratch)
        try insert(1, file, mark: 1)
        try file.transaction(mark: 1) { try $0.execute("UPDATE rows SET bytes = bytes") }
        #expect(file.durableMark == 0)
        try file.transaction(mark: 1) { try $0.execute("INSERT INTO rows(id) VALUES(2)") }
        #expect(file.durableMark == 1)
    }

    /// Transactions during a checkpoint may or may not reach the disk.
    @Test func aCheckpointProvesTheMarkFromItsBeginning() throws {
        let scratch = try Scratch()
        let file = try open(scratch)
        let first = UInt64(DatabaseFile.logStep / Self.large + 1)
        for number in 1...first { try insert(Int(number), file, bytes: Self.large, mark: number) }
        try file.startCheckpoint()
        try insert(Int(first) + 1, file, mark: first + 1)
        #expect(file.durableMark == 0, "the result of the checkpoint has not been read")
        let deadline = ContinuousClock.now + .seconds(60)
        while !file.needsCheckpoint, ContinuousClock.now < deadline { sched_yield() }
        try file.startCheckpoint()
        #expect(file.durableMark == first)
    }

    private static let large = 256 << 10

    /// A long transaction of the applier ends when it sees this.
    @Test func aTurnLearnsThatAnotherThreadWaits() throws {
        let scratch = try Scratch()
        let file = try open(scratch)
        let done = DispatchSemaphore(value: 0)
        try file.transaction { _ in
            #expect(!file.isTurnAwaited)
            Thread.detachNewThread {
                #expect(throws: Never.self) { try file.transaction { _ in } }
                done.signal()
            }
            let deadline = ContinuousClock.now + .seconds(60)
            while !file.isTurnAwaited, ContinuousClock.now < deadline { sched_yield() }
            #expect(file.isTurnAwaited)
        }
        #expect(done.wait(timeout: .now() + 60) == .success)
    }

    @Test func theLogOfAPacedFileGrowsWithTheFileUpToALimit() {
        let sizes: [UInt64] = [0, 128 << 20, 1 << 30, 170 << 30]
        #expect(sizes.map { DatabaseFile.logLength(ofPaced: $0) >> 20 } == [16, 16, 128, 256])
    }

    /// A sync of another file would otherwise wait for all pages of the checkpoint.
    @Test func aPacedFileIsSyncedAfterFewPages() throws {
        let scratch = try Scratch()
        let file = try open(scratch)
        let gauge = try file.transaction { connection in
            let gauge = SyncGauge(connection.handle, ofDatabase: true)
            PacedFile.pace(connection.handle)
            return gauge
        }
        for number in 0..<8 { try insert(number, file, bytes: Self.large) }
        #expect(try file.checkpoint() == 0)
        #expect(gauge.count > 8 * Self.large / 4096 / PacedFile.portion)
        try file.close()
        #expect(try open(scratch).countRows() == 8)
    }

    /// `close` waits for the running checkpoint.
    @Test func closingWaitsForTheCheckpoint() throws {
        for _ in 0..<10 {
            let scratch = try Scratch()
            let file = try open(scratch)
            for number in 0..<(DatabaseFile.logStep / Self.large + 2) {
                try insert(number, file, bytes: Self.large)
            }
            try file.startCheckpoint()
            try file.close()
            #expect(throws: StorageError.self) { try insert(1, file) }
        }
    }

    /// Regression: a read that waited while the file closed received a closed connection and ended the process.
    @Test func readsDuringTheClosingAreRefused() throws {
        let scratch = try Scratch()
        let refused = Mutex(0)
        for round in 0..<25 {
            let file = try open(scratch)
            try insert(round, file)
            DispatchQueue.concurrentPerform(iterations: 6) { number in
                if number == 0 {
                    #expect(throws: Never.self) { try file.close() }
                    return
                }
                while (try? file.countRows()) != nil {}
                refused.withLock { $0 += 1 }
            }
            #expect(throws: StorageError.self) { try insert(1000, file) }
        }
        #expect(refused.withLock { $0 } == 125)
    }

    private func open(_ scratch: Scratch) throws(StorageError) -> DatabaseFile {
        try DatabaseFile(
            path: scratch.file("test.sqlite"), schema: Self.schema, owner: Fixture.owner, durability: .durable)
    }

    /// - Parameter mark: mark of an unsynced transaction. Nil for a synced one.
    private func insert(
        _ id: Int, _ file: DatabaseFile, bytes: Int = 3, mark: UInt64? = nil
    ) throws(StorageError) {
        try file.transaction(synced: mark == nil, mark: mark) { connection in
            let insert = try connection.statement("INSERT INTO rows(id, bytes) VALUES(?, ?)")
            try insert.run(Int64(id), [UInt8](repeating: 7, count: bytes))
        }
    }
}
