import CSQLite
import Foundation
import StoreFixtures
import Testing

@testable import Storage

/// Checksums of the pages of a database file and of its write-ahead log.
struct PageChecksumTests {
    private static let schema = Schema(
        kind: "test", steps: ["CREATE TABLE rows(name TEXT NOT NULL, body BLOB); CREATE INDEX names ON rows(name)"])
    private static let everything = "SELECT rowid || name || hex(body) FROM rows ORDER BY rowid"
    private static let frameLength = 4096 + 24

    private let scratch: Scratch
    private let path: String

    init() throws {
        scratch = try Scratch()
        path = scratch.file("a?b #1%41'.sqlite")
    }

    private func open(_ other: String? = nil, isReadOnly: Bool = false) throws -> DatabaseFile {
        try DatabaseFile(
            path: other ?? path, schema: Self.schema, owner: Fixture.owner, durability: .rebuildable,
            cacheKilobytes: 40, erasing: false, isReadOnly: isReadOnly)
    }

    private func insert(_ count: Int, into connection: Connection) throws {
        try connection.execute(
            """
            WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < \(count))
            INSERT INTO rows SELECT 'row ' || (i * 7919 % 1009), zeroblob(i * 131 % 6000) || i FROM n
            """)
    }

    /// Fills the file with tables, indexes, overflow pages, free pages and gaps in the rowids, and returns its rows.
    private func fill(_ count: Int = 30) throws -> [String] {
        let file = try open()
        try file.transaction { try insert(count, into: $0) }
        try file.transaction { try $0.execute("DELETE FROM rows WHERE rowid % 3 = 0") }
        try file.close()
        return try rows()
    }

    private func rows(_ other: String? = nil, isReadOnly: Bool = false) throws -> [String] {
        let file = try open(other, isReadOnly: isReadOnly)
        defer { try? file.close() }
        return try file.read(Self.readAll)
    }

    private static func readAll(_ connection: Connection) throws -> [String] {
        try connection.texts(everything) + connection.texts("SELECT name FROM rows ORDER BY name")
    }

    private func bytes(_ path: String) throws -> Data { try Data(contentsOf: URL(fileURLWithPath: path)) }

    /// Changes a file in place, as a disk does.
    private func change(_ path: String, _ edit: (inout Data) -> Void) throws {
        var content = try bytes(path)
        edit(&content)
        try content.write(to: URL(fileURLWithPath: path))
    }

    private func scan(_ file: DatabaseFile) throws {
        var next: Int? = 1
        while let first = next { next = try file.checkPages(from: first, count: 7) }
    }

    private func expectPageDamage(_ body: () throws -> Void) {
        let error = #expect(throws: StorageError.self, performing: body)
        #expect(error?.isPageDamage == true, "\(String(describing: error))")
    }

    /// Creates an empty file as SQLite does by itself, without room for checksums.
    private func createWithoutChecksums() throws {
        try Data().write(to: URL(fileURLWithPath: path))
        let connection = try Connection(path: path)
        try connection.execute("PRAGMA journal_mode=WAL")
        try connection.close()
    }

    @Test func everyBitOfTheHeaderIsCovered() throws {
        _ = try fill(3)
        let sound = try bytes(path)
        for bit in 0..<800 {
            try change(path) { content in
                content = sound
                content[bit / 8] ^= 1 << (bit % 8)
            }
            expectPageDamage { _ = try rows() }
        }
    }

    @Test(arguments: ["flipped", "zeroed", "misplaced"])
    func eachDamagedPageIsFoundAndChangesNoAnswer(how: String) throws {
        let expected = try fill()
        let sound = try bytes(path)
        var unread = 0
        for page in 1..<sound.count / 4096 {
            let range = page * 4096..<(page + 1) * 4096
            try change(path) { content in
                content = sound
                switch how {
                case "flipped": content[range.lowerBound + page * 613 % 4096] ^= 1 << (page % 8)
                case "zeroed": content.resetBytes(in: range)
                default: content[range] = sound[range.lowerBound - 4096..<range.lowerBound]
                }
            }
            #expect(try DatabaseCheck(path).run().first == "page \(page + 1) does not match its checksum")
            do {
                #expect(try rows() == expected)
                unread += 1
                let file = try open()
                #expect(file.damage == nil)
                expectPageDamage { try scan(file) }
                #expect(file.damage?.isPageDamage == true)
                expectPageDamage { try file.copy(to: scratch.file("copy \(page)")) }
                try file.close()
                #expect(PageDamage.finding(in: path) == nil)
            } catch let error as StorageError {
                #expect(error.isPageDamage, "\(error)")
            }
        }
        #expect(unread > 0, "only the scan finds damage in a free page")
    }

    @Test func aMappingDoesNotBypassTheChecksums() throws {
        _ = try fill()
        try change(path) { $0[2 * 4096 + 4] ^= 2 }
        let connection = try Connection(path: path)
        try connection.execute("PRAGMA mmap_size=100000000")
        expectPageDamage { _ = try connection.texts(Self.everything) }
    }

    /// The small cache makes SQLite write pages early and overwrite their frames, whose checksums then wait.
    @Test func largeAndUndoneTransactionsAreNoDamage() throws {
        let file = try open()
        for round in 0..<12 {
            try file.transaction { connection in
                try connection.execute("SAVEPOINT trial")
                try insert(150, into: connection)
                try connection.execute("UPDATE rows SET name = name || 'x'; DELETE FROM rows WHERE rowid % 2 = 0")
                if round % 3 == 1 { try connection.execute("ROLLBACK TO trial") }
                try insert(round, into: connection)
            }
            _ = try? file.transaction { connection in
                try connection.execute("UPDATE rows SET name = 'b'; UPDATE rows SET name = 'c'")
                throw CancellationError()
            }
            #expect(try file.read { try $0.texts("PRAGMA integrity_check") } == ["ok"])
            if round % 4 == 3 { try file.checkpoint() }
            try scan(file)
        }
        try file.copy(to: scratch.file("copy"))
        #expect(file.damage == nil)
        try file.close()
        #expect(try DatabaseCheck(path).run() == [] && DatabaseCheck(scratch.file("copy")).run() == [])
    }

    @Test func aDamagedFrameIsNeitherReadNorCopiedIntoTheFile() throws {
        let expected = try fill()
        let file = try open()
        try file.transaction { try $0.execute("UPDATE rows SET name = 'new' WHERE rowid = 1") }
        let log = try FileHandle(forUpdating: URL(fileURLWithPath: path + "-wal"))
        try log.seek(toOffset: UInt64(32 + Self.frameLength + 24 + 3))
        try log.write(contentsOf: Data([0x55]))
        try log.close()
        expectPageDamage { _ = try file.read(Self.readAll) }
        expectPageDamage { try file.checkpoint() }
        #expect(file.damage != nil)
        try file.close()
        #expect(try rows(isReadOnly: true) == expected)
    }

    /// Leaves the files as a crash does, after three transactions. Returns the path of the database.
    private func crash() throws -> String {
        let file = try open()
        try file.transaction { try insert(1, into: $0) }
        #expect(try file.emptyLog())
        for _ in 0..<3 { try file.transaction { try insert(1, into: $0) } }
        let left = scratch.file("left")
        for end in ["", "-wal"] { try FileManager.default.copyItem(atPath: path + end, toPath: left + end) }
        try file.close()
        return left
    }

    @Test func aFlippedBitInALeftLogDoesNotDropLaterTransactions() throws {
        let left = try crash()
        let sound = try bytes(left + "-wal")
        for bit in Array(0..<(32 + 24) * 8) + Array(stride(from: 500, to: Self.frameLength * 8, by: 97)) {
            try change(left + "-wal") { content in
                content = sound
                content[bit / 8] ^= 1 << (bit % 8)
            }
            expectPageDamage { _ = try rows(left) }
        }
        #expect(try DatabaseCheck(left).run().count == 1)
        #expect(try rows(left, isReadOnly: true).count == 2)
    }

    @Test func aTornLogOpens() throws {
        let left = try crash()
        try change(left + "-wal") { $0.resetBytes(in: 3 * 4096..<4 * 4096) }
        #expect(try rows(left).count == 4)
    }

    @Test(arguments: [false, true])
    func anOldFileWorksAndIsRewrittenWhole(isSecret: Bool) throws {
        try createWithoutChecksums()
        let expected = try fill(2_000)
        #expect(try !PageFormat.hasChecksums(path))
        let file = try open()
        #expect(try !file.hasChecksums && file.checkPages(from: 1, count: 1) == nil)
        try file.copy(to: scratch.file("copy"))
        try file.close()
        #expect(try rows(scratch.file("copy")) == expected)
        try FileManager.default.linkItem(atPath: path, toPath: scratch.file("former"))
        try DatabaseRewrite.run(path, isSecret: isSecret)
        #expect(try PageFormat.hasChecksums(path) && DatabaseCheck(path).run() == [])
        #expect(try rows(isReadOnly: true) == expected && rows() == expected)
        #expect(try bytes(scratch.file("former")).allSatisfy { $0 == 0 } == isSecret)
        #expect(try FileManager.default.contentsOfDirectory(atPath: scratch.path).count == 3)
    }

    @Test func aRewriteThatWasKilledBeforeItsRenameLosesNothing() throws {
        try createWithoutChecksums()
        let expected = try fill()
        try FileManager.default.linkItem(atPath: path, toPath: path + ".replaced")
        try Data(repeating: 1, count: 5_000).write(to: URL(fileURLWithPath: path + ".rewritten"))
        try DatabaseRewrite.removeRemains(path)
        #expect(try rows() == expected)
        #expect(try FileManager.default.contentsOfDirectory(atPath: scratch.path).count == 1)
    }

    @Test func aRewriteDoesNotHideLostRows() throws {
        try createWithoutChecksums()
        _ = try fill(2)
        // The table's only page now counts no cell.
        try change(path) { $0[2 * 4096 + 4] ^= 2 }
        expectPageDamage { try DatabaseRewrite.run(path, isSecret: false) }
        #expect(try !PageFormat.hasChecksums(path))
    }
}
