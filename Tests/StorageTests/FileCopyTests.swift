import Foundation
import Storage
import StoreFixtures
import Synchronization
import Testing

/// Tests of copying a file while it is written.
struct FileCopyTests {
    private static let schema = Schema(
        kind: "pairs", steps: ["CREATE TABLE pair(number INTEGER PRIMARY KEY, twin INTEGER, filling BLOB)"])

    /// Returns a file of 24 MB, so that a copy needs many steps.
    private func filled(_ scratch: Scratch) throws -> DatabaseFile {
        let file = try DatabaseFile(
            path: scratch.file("pairs.sqlite"), schema: Self.schema, owner: Fixture.owner, durability: .rebuildable)
        try file.transaction { connection in
            let insert = try connection.statement("INSERT INTO pair(number, twin, filling) VALUES(?, 0, ?)")
            for number in 0..<3_000 {
                try insert.run(Int64(number), [UInt8](repeating: UInt8(truncatingIfNeeded: number), count: 8_000))
            }
        }
        try file.checkpoint()
        return file
    }

    private struct Undone: Error {}

    @Test(.timeLimit(.minutes(2))) func turnsContinueDuringACopyAndTheLogStaysShort() throws {
        let scratch = try Scratch()
        let file = try filled(scratch)
        let copy = scratch.file("copy.sqlite")
        // The copy has its own thread, because tasks share a few threads with all other tests.
        let ended = Mutex<Result<Void, any Error>?>(nil)
        let turned = DispatchSemaphore(value: 0)
        Thread.detachNewThread {
            // At least five turns come between the steps, however busy the machine is.
            var awaited = 5
            let result = Result {
                try file.copy(to: copy) { () throws(StorageError) in
                    if awaited > 0 { _ = turned.wait(timeout: .now() + 60) }
                    awaited -= 1
                }
            }
            ended.withLock { $0 = result }
        }
        var turns: Int64 = 0
        var left = 0
        while ended.withLock({ $0 == nil }) {
            turns += 1
            // The rows are far apart, so that some pages of a transaction are copied already and others are not.
            try file.transaction { connection in
                let update = try connection.statement("UPDATE pair SET twin = ? WHERE number IN (7, 1500, 2999)")
                try update.run(turns)
            }
            turned.signal()
            // The copy must not contain undone changes, even if some of their pages were copied meanwhile.
            if turns == 2 || turns == 5 {
                #expect(throws: StorageError.self) {
                    try file.transaction { connection in
                        try connection.execute("UPDATE pair SET twin = -1")
                        throw Undone()
                    }
                }
            }
            left += try file.checkpoint()
        }
        try ended.withLock { try $0?.get() }
        #expect(turns > 3, "the copy was made between two turns")
        // If the copy held a snapshot, each checkpoint would leave pages in the log.
        #expect(left == 0)
        try file.close()
        let database = try Connection(path: copy)
        let check = try database.texts("PRAGMA integrity_check").first
        let twins = try database.rows("SELECT DISTINCT twin FROM pair WHERE number IN (7, 1500, 2999)") {
            $0.integer(0)
        }
        let count = try database.row("SELECT COUNT(*) FROM pair") { $0.integer(0) }
        // The copy shows one moment and contains each transaction completely or not at all.
        #expect(check == "ok" && twins.count == 1 && count == 3_000)
        #expect((twins.first ?? 0) > 0)
        try database.close()
    }

    @Test func aFailedCopyThrowsAndLeavesTheFileUsable() throws {
        let scratch = try Scratch()
        let file = try filled(scratch)
        #expect(throws: StorageError.self) { try file.copy(to: scratch.file("no/such/folder.sqlite")) }
        try file.transaction { try $0.execute("UPDATE pair SET twin = 1 WHERE number = 1") }
        try file.close()
    }
}
