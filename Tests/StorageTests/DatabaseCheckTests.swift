import Foundation
import Storage
import StoreFixtures
import Testing

/// SQLite's own check of a file, and the rebuild of its indexes.
struct DatabaseCheckTests {
    private let scratch: Scratch
    private let path: String

    /// Makes a file with a table and an index, each on a page of its own.
    init() throws {
        scratch = try Scratch()
        // SQLite takes such signs for parts of a URI, or for the end of a string. Some have a combining mark.
        path = scratch.file("a?\u{301}b #1%41'\u{301}.sqlite")
        let file = try Self.open(path)
        try file.transaction { connection in
            for number in 1...40 {
                try connection.execute("INSERT INTO rows(name, size) VALUES('row \(number)', \(number % 7))")
            }
        }
        try file.close()
        #expect(try DatabaseCheck(path).run() == [])
    }

    private static func open(_ path: String) throws(StorageError) -> DatabaseFile {
        let schema = Schema(
            kind: "test",
            steps: [
                """
                CREATE TABLE rows(id INTEGER PRIMARY KEY, name TEXT NOT NULL UNIQUE, size INTEGER NOT NULL);
                CREATE INDEX rows_size ON rows(size);
                """
            ])
        return try DatabaseFile(path: path, schema: schema, owner: Fixture.owner, durability: .durable)
    }

    private func sizes() throws -> [Int64] {
        let file = try Self.open(path)
        defer { try? file.close() }
        return try file.read { connection in
            let select = try connection.statement("SELECT id FROM rows WHERE size = 3 ORDER BY id")
            var found: [Int64] = []
            while try select.next() { found.append(select.integer(0)) }
            return found
        }
    }

    /// Overwrites the page on which a table or an index begins.
    private func damage(_ name: String) throws {
        let file = try Self.open(path)
        let page = try file.read { connection in
            let select = try connection.statement("SELECT rootpage FROM sqlite_schema WHERE name = '\(name)'")
            defer { select.reset() }
            #expect(try select.next())
            return select.integer(0)
        }
        #expect(try file.emptyLog())
        try file.close()
        let handle = try FileHandle(forWritingTo: URL(fileURLWithPath: path))
        try handle.seek(toOffset: UInt64(page - 1) * 4096)
        try handle.write(contentsOf: Data(repeating: 0xA5, count: 4096))
        try handle.close()
    }

    @Test(arguments: ["rows_size", "sqlite_autoindex_rows_1"])
    func aDamagedIndexIsFoundAndMadeAgain(index: String) throws {
        let before = try sizes()
        try damage(index)
        #expect(try DatabaseCheck(path).run() != [])
        try DatabaseRebuild.run(path)
        #expect(try DatabaseCheck(path).run() == [])
        #expect(try sizes() == before && before.count == 6)
        let names = try FileManager.default.contentsOfDirectory(atPath: scratch.path)
        #expect(names.allSatisfy { !$0.contains("rebuilt") }, "\(names)")
    }

    @Test func aDamagedTableIsNotRebuilt() throws {
        try damage("rows")
        let before = try Data(contentsOf: URL(fileURLWithPath: path))
        #expect(try DatabaseCheck(path).run() != [])
        #expect(throws: StorageError.self) { try DatabaseRebuild.run(path) }
        #expect(try Data(contentsOf: URL(fileURLWithPath: path)) == before)
    }

    @Test func theCheckIncludesTheLogAndChangesNothing() throws {
        let file = try Self.open(path)
        try file.transaction { try $0.execute("INSERT INTO rows(name, size) VALUES('last', 3)") }
        let other = try Scratch()
        // This is the state after a crash: only the log has the last row.
        for end in ["", "-wal"] {
            try FileManager.default.copyItem(atPath: path + end, toPath: other.file("left.sqlite" + end))
        }
        try file.close()
        let before = try other.bytes()
        #expect(try DatabaseCheck(other.file("left.sqlite")).run() == [])
        #expect(try other.bytes() == before)
    }

    @Test func anInterruptedCheckGivesNoVerdict() throws {
        let check = DatabaseCheck(path)
        check.interrupt()
        #expect(throws: StorageError.self) { try check.run() }
    }

    /// On btrfs a node could not start on a full disk, and its error named no cause.
    @Test func memoryThatCannotGrowIsAFullDisk() {
        let ioErrorSharedMemorySize: Int32 = 4874
        let error = StorageError(sqlite: ioErrorSharedMemorySize, message: "disk I/O error", file: "keyring.sqlite")
        #expect(error == .full(file: "keyring.sqlite"))
    }
}
