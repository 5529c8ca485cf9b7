import Foundation
import Storage
import StoreFixtures
import Testing

/// Settings in which the writing connection differs from SQLite's defaults.
struct ConnectionSettingTests {
    private static let schema = Schema(
        kind: "test", steps: ["CREATE TABLE rows(id INTEGER PRIMARY KEY, parent INTEGER REFERENCES rows(id))"])

    private func open(_ path: String, isReadOnly: Bool = false) throws(StorageError) -> DatabaseFile {
        try DatabaseFile(
            path: path, schema: Self.schema, owner: Fixture.owner, durability: .durable, isReadOnly: isReadOnly)
    }

    /// 787 is `SQLITE_CONSTRAINT_FOREIGNKEY`.
    @Test(arguments: [
        ("INSERT INTO rows VALUES(1, 2)", "(code 787)"), ("SELECT \"misspelt\" FROM rows", "no such column"),
        ("CREATE INDEX wrong ON rows(id) WHERE \"misspelt\" = 1", "no such column"),
    ])
    func aTurnRefusesAMissingParentAndAMisspeltName(statement: String, reason: String) throws {
        let scratch = try Scratch()
        let file = try open(scratch.file("test.sqlite"))
        let error = #expect(throws: StorageError.self) { try file.transaction { try $0.execute(statement) } }
        #expect(error?.description.contains(reason) == true)
        try file.close()
    }

    @Test func aFileThatIsNoDatabaseIsRefusedAtOpening() throws {
        let scratch = try Scratch()
        let path = scratch.file("test.sqlite")
        try Data(repeating: 0xA5, count: 8192).write(to: URL(fileURLWithPath: path))
        let error = #expect(throws: StorageError.self) { try open(path) }
        #expect(error?.isPageDamage == true && error?.description.hasPrefix(path) == true)
    }

    @Test func openingCommitsOnceAndChangesNoValue() throws {
        let scratch = try Scratch()
        let path = scratch.file("test.sqlite")
        try open(path).close()
        let file = try open(path)
        #expect(try SmallFile.length(path + "-wal") > 0)
        #expect(try file.read { try $0.texts("PRAGMA user_version") } == ["2"])
        try file.close()
        try file.close()
        #expect(try SmallFile.length(path + "-wal") == 0)
    }

    @Test func aReadOnTheOnlyConnectionCannotWriteButTheNextTurnCan() throws {
        let scratch = try Scratch()
        let path = scratch.file("test.sqlite")
        try open(path).close()
        let file = try open(path, isReadOnly: true)
        #expect(throws: StorageError.self) { try file.read { try $0.execute("INSERT INTO rows(id) VALUES(1)") } }
        try file.transaction { try $0.execute("INSERT INTO rows(id) VALUES(2)") }
        #expect(try file.read { try $0.texts("SELECT id FROM rows") } == ["2"])
        try file.close()
    }
}
