import CSQLite
import StoreFixtures
import Synchronization
import Testing

@testable import Storage

/// SQLite's WAL-reset bug: a commit restarts the log just after a checkpoint has read the log's header.
struct WALResetTests {
    private static let schema = Schema(kind: "test", steps: ["CREATE TABLE rows(id INTEGER PRIMARY KEY, bytes BLOB)"])
    private static let interrupting = Mutex<DatabaseFile?>(nil)

    private static func insert(_ count: Int, into file: DatabaseFile) throws {
        for _ in 0..<count {
            try file.transaction(synced: false) { try $0.execute("INSERT INTO rows(bytes) VALUES(zeroblob(3000))") }
        }
    }

    @Test func aCommitDuringACheckpointWithNothingToCopyIsKept() throws {
        let scratch = try Scratch()
        let file = try DatabaseFile(
            path: scratch.file("test.sqlite"), schema: Self.schema, owner: Fixture.owner, durability: .durable)
        let checkpointer = WALCheckpointer(
            path: file.path, settings: "PRAGMA wal_autocheckpoint=0", paced: false, growth: LogGrowth())
        var opened: UnsafeMutablePointer<sqlite3_file>?
        _ = try checkpointer.opened().use {
            sqlite3_file_control($0.handle, "main", SQLITE_FCNTL_FILE_POINTER, &opened)
        }
        let methods = UnsafeMutablePointer<sqlite3_io_methods>.allocate(capacity: 1)
        let original = try #require(opened?.pointee.pMethods)
        methods.initialize(to: original.pointee)
        // A checkpoint calls this right after it has read a changed header.
        methods.pointee.xUnfetch = { _, _, _ in
            if let file = WALResetTests.interrupting.withLock({ $0.take() }) {
                try? WALResetTests.insert(1, into: file)
            }
            return SQLITE_OK
        }
        opened?.pointee.pMethods = UnsafePointer(methods)

        try Self.insert(300, into: file)
        #expect(try file.checkpoint() == 0)
        Self.interrupting.withLock { $0 = file }
        checkpointer.begin(through: UseGate(), isRestarting: false)
        checkpointer.waitForEnd(milliseconds: 3_600_000)
        #expect(try checkpointer.acknowledge() != nil)
        try Self.insert(30, into: file)
        try checkpointer.close()
        try file.close()

        let reopened = try Connection(path: file.path)
        #expect(try reopened.texts("SELECT count(*) FROM rows") == ["331"])
        #expect(try reopened.texts("PRAGMA integrity_check") == ["ok"])
        try reopened.close()
    }
}
