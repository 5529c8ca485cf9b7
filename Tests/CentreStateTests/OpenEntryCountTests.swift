import Law
import Records
import Storage
import Testing

@testable import CentreState

extension CentreFixture {
    /// Records an issue if the counts in memory differ from the rows. Skips a store that a test has made unreadable.
    func compareOpenCounts() {
        let select = """
            SELECT type, count(*) FROM account NOT INDEXED WHERE NOT is_ended AND coalesce(until >= ?, 1) GROUP BY type
            """
        _ = try? store.file.read { connection in
            let rows: [(String, UInt64)] = try connection.rows(select, Int64(CentreStore.day(connection).number)) {
                ($0.text(0), UInt64($0.integer(1)))
            }
            let counts = try store.openEntries.read(connection)
            #expect(counts == Dictionary(uniqueKeysWithValues: rows))
        }
    }

    func forgetOpenCounts() { _ = try? store.file.read(store.openEntries.reset) }
}

/// Tests of the sizes of registers, which the centre keeps in memory.
struct OpenEntryCountTests {
    private let fixture: CentreFixture
    private let almaty: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
    }

    private func search(_ document: String) throws {
        let wanted = person("Ким", "Олег\(document.dropFirst())")
        almaty.register("WN-1", document, [("wanted_ground", .text("INQ")), ("started", .day(Day(20_480)))] + wanted)
        try fixture.send(almaty)
    }

    /// Only a new scan would miss the deleted rows.
    @Test func afterTheFirstCountNoEntryIsReadAgain() throws {
        for name in ["W1", "W2"] { try search(name) }
        let database = try Connection(path: fixture.storePath)
        try database.execute("DELETE FROM account")
        try database.close()
        #expect(try fixture.store.accounts.openCounts() == ["3": 2])
    }

    @Test func entriesFromBeforeARestartAndAfterItAreCounted() throws {
        try search("W1")
        try fixture.reopen()
        for name in ["W2", "W3"] { try search(name) }
        #expect(try fixture.store.accounts.openCounts() == ["3": 3])
    }

    @Test func anEntryThatExpiredByAWrongClockCountsAgain() throws {
        try search("W1")
        let (today, accounts) = (Int64(try fixture.store.day().number), fixture.store.accounts)
        let database = try Connection(path: fixture.storePath)
        try fixture.damage("UPDATE account SET until = \(today); UPDATE applied SET leader = leader + 86400000")
        #expect(try accounts.openCounts().isEmpty)
        try database.execute("UPDATE applied SET leader = leader - 86400000")
        try database.close()
        #expect(try accounts.openCounts() == ["3": 1])
    }
}
