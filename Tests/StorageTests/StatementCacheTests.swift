import CSQLite
import StoreFixtures
import Testing

@testable import Storage

struct StatementCacheTests {
    @Test func aReaderKeepsALimitedNumberOfPreparedStatements() throws {
        let scratch = try Scratch()
        let schema = Schema(kind: "test", steps: ["CREATE TABLE rows(id INTEGER PRIMARY KEY)"])
        let file = try DatabaseFile(
            path: scratch.file("test.sqlite"), schema: schema, owner: Fixture.owner, durability: .durable)
        for number in 0..<2_500 { try file.read { _ = try $0.statement("SELECT \(number)") } }
        let kept = try file.read { connection in
            var statement = sqlite3_next_stmt(connection.handle, nil)
            var count = 0
            while statement != nil {
                statement = sqlite3_next_stmt(connection.handle, statement)
                count += 1
            }
            return count
        }
        #expect((1...1_000).contains(kept))
        try file.close()
    }
}
