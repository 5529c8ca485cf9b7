import StoreFixtures
import Synchronization
import Testing

@testable import Storage

@Suite(.timeLimit(.minutes(5)))
struct ReaderTests {
    private func withFile(_ body: (DatabaseFile) throws -> Void) throws {
        let scratch = try Scratch()
        let schema = Schema(kind: "test", steps: ["CREATE TABLE rows(id); INSERT INTO rows VALUES(1), (2)"])
        let file = try DatabaseFile(
            path: scratch.file("test.sqlite"), schema: schema, owner: Fixture.owner, durability: .rebuildable)
        try body(file)
        try file.close()
        withExtendedLifetime(scratch) {}
    }

    private static let select = "SELECT id FROM rows"

    private func rows(_ file: DatabaseFile) throws -> [Int64] {
        try file.read { try $0.rows(Self.select) { $0.integer(0) } }
    }

    private func append(to file: DatabaseFile) throws {
        try file.transaction { try $0.execute("INSERT INTO rows VALUES(3)") }
    }

    @Test func aReadDoesNotWaitForTwentyOthers() throws {
        try withFile { file in
            func read(beside others: Int) throws -> [Int64] {
                others == 0 ? try rows(file) : try file.read { _ in try read(beside: others - 1) }
            }
            let found = try read(beside: 20)
            #expect(found == [1, 2])
        }
    }

    @Test func pinnedReadsShareASnapshotButNoCursor() throws {
        try withFile { file in
            func read() throws -> [[Int64]] {
                _ = try file.read { try $0.statement(Self.select).next() }
                try append(to: file)
                let nested = try file.read { try $0.rows(Self.select) { _ in try rows(file).first } }
                return [try rows(file), nested]
            }
            let (pinned, later) = (try file.pinningSnapshot { try? read() }, try rows(file))
            #expect(pinned == [[1, 2], [1, 1]] && later == [1, 2, 3])
        }
    }

    @Test func anInterruptionEndsAnEndlessQueryButNoWrite() throws {
        try withFile { file in
            let tests = Atomic(0)
            let interruption = ReadInterruption { tests.add(1, ordering: .relaxed).newValue > 3 }
            let endless = "WITH n(i) AS (SELECT id FROM rows UNION ALL SELECT i FROM n) SELECT COUNT(*) FROM n"
            let shielded = try ReadInterruption.$current.withValue(interruption) {
                #expect(throws: StorageError.self) { try file.read { try $0.texts(endless) } }
                #expect(throws: StorageError.self) { try rows(file) }
                try append(to: file)
                return try ReadInterruption.suspended { try rows(file) }
            }
            #expect(shielded == [1, 2, 3])
        }
    }
}
