import Dispatch
import Foundation
import Glibc
import Storage
import StoreFixtures
import Testing

/// Tests of reading a file while it is written.
struct PinnedDatabaseFileTests {
    private static let schema = Schema(
        kind: "pairs", steps: ["CREATE TABLE pair(number INTEGER PRIMARY KEY, twin INTEGER, filling BLOB)"])

    private func open(_ scratch: Scratch) throws(StorageError) -> DatabaseFile {
        try DatabaseFile(
            path: scratch.file("pairs.sqlite"), schema: Self.schema, owner: Fixture.owner, durability: .durable)
    }

    private func twins(_ path: String) throws -> (check: String?, twins: [Int64], count: Int?) {
        let database = try Connection(path: path)
        defer { try? database.close() }
        return (
            try database.texts("PRAGMA integrity_check").first,
            try database.rows("SELECT DISTINCT twin FROM pair") { $0.integer(0) },
            try database.row("SELECT COUNT(*) FROM pair") { Int($0.integer(0)) }
        )
    }

    @Test func aHeldFileStaysAsItWasWhileTurnsContinue() throws {
        let scratch = try Scratch()
        let file = try open(scratch)
        try file.transaction { connection in
            let insert = try connection.statement("INSERT INTO pair(number, twin, filling) VALUES(?, 0, ?)")
            for number in 0..<200 { try insert.run(Int64(number), [UInt8](repeating: 1, count: 8_000)) }
        }
        let held = try file.hold()
        let part = Int(held.length) / 4
        var bytes: [UInt8] = []
        for turn in 1...4 {
            try file.transaction(synced: false, mark: UInt64(turn)) { connection in
                let update = try connection.statement("UPDATE pair SET twin = ?, filling = zeroblob(9000)")
                try update.run(Int64(turn))
            }
            #expect(try file.checkpoint() > 0, "the new pages wait in the log")
            #expect(file.durableMark == UInt64(turn), "the log alone is synced")
            let rest = Int(held.length) - bytes.count
            bytes += try held.read(at: UInt64(bytes.count), count: turn == 4 ? rest : part)
        }
        #expect(try DatabaseCheck(held).run() == [])
        held.close()
        held.close()
        #expect(throws: StorageError.full(file: file.path)) { try held.read(at: 0, count: part) }
        try file.close()
        try Data(bytes).write(to: URL(fileURLWithPath: scratch.file("copy.sqlite")))
        let copied = try twins(scratch.file("copy.sqlite"))
        #expect(copied.check == "ok" && copied.twins == [0] && copied.count == 200)
        let present = try twins(file.path)
        #expect(present.check == "ok" && present.twins == [4] && present.count == 200)
    }

    /// The Raft log is cut behind the durable mark. A checkpoint from before the hold says nothing about later turns.
    @Test func anEarlierCheckpointMakesNoTurnOfAHoldDurable() throws {
        let scratch = try Scratch()
        let file = try open(scratch)
        try file.transaction(synced: false, mark: 1) { connection in
            let insert = try connection.statement("INSERT INTO pair(number, twin, filling) VALUES(?, 0, ?)")
            for number in 0..<200 { try insert.run(Int64(number), [UInt8](repeating: 1, count: 8_000)) }
        }
        try file.startCheckpoint()
        let deadline = ContinuousClock.now + .seconds(60)
        while !file.needsCheckpoint, ContinuousClock.now < deadline { sched_yield() }
        let held = try file.hold()
        try file.read { connection in
            // While this query runs, the checkpoint after the hold copies nothing.
            let select = try connection.statement("SELECT number FROM pair")
            #expect(try select.next())
            DispatchQueue.concurrentPerform(iterations: 2) { number in
                if number == 0 { return }
                #expect(throws: Never.self) {
                    try file.transaction(synced: false, mark: 2) {
                        try $0.execute("INSERT INTO pair(number) VALUES(900)")
                    }
                    held.close()
                    try file.startCheckpoint()
                }
            }
            #expect(file.durableMark == 1)
            select.reset()
        }
        try file.close()
    }

    @Test func aFileIsNotHeldWhileAQueryReadsOlderPages() throws {
        let scratch = try Scratch()
        let file = try open(scratch)
        try file.transaction { try $0.execute("INSERT INTO pair(number) VALUES(1)") }
        try file.read { connection in
            let select = try connection.statement("SELECT number FROM pair")
            #expect(try select.next())
            DispatchQueue.concurrentPerform(iterations: 2) { number in
                if number == 0 { return }
                #expect(throws: StorageError.locked(file: "the node stops")) {
                    try file.transaction { try $0.execute("INSERT INTO pair(number) VALUES(2)") }
                    _ = try file.hold { () throws(StorageError) in throw .locked(file: "the node stops") }
                }
            }
            select.reset()
        }
        try file.hold().close()
        try file.close()
    }
}
