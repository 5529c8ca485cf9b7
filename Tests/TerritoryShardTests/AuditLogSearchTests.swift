import Law
import Records
import Roles
import Storage
import StoreFixtures
import TerritoryShard
import Testing
import Wire

struct AuditLogSearchTests {
    private let scratch: Scratch
    private let store: TerritoryStore
    private static let day = Day(20_515)

    init() throws {
        scratch = try Scratch()
        store = try StoreBench(scratch).store
        try append(1...2, by: "officer:aliya")
        try append(3...600, by: "officer:marat", on: Self.day.adding(days: 1))
        try append(601...601, "letter.show", by: "officer:aliya", on: Self.day.adding(days: 2))
    }

    private func address(_ index: EntryIndex) -> LogAddress { LogAddress(author: Fixture.seat.author, index: index) }

    private func append(
        _ indexes: ClosedRange<EntryIndex>, _ action: String = "record.show", by officer: String, on day: Day = day
    ) throws {
        let access = AccessEntry(officer: officer, action: action, subjects: [], position: 0, block: nil)
        var turn = TerritoryTurn()
        turn.appended = indexes.map { index in
            let entry = Entry(stamp: Stamp(milliseconds: day.firstMillisecond + index), seen: 0, body: .access(access))
            return AppendedEntry(at: address(index), entry: entry, bytes: EntryCodec.encode(entry), indexed: nil)
        }
        try store.commit(turn)
    }

    private func indexes(_ search: AuditLogSearch?) throws -> [EntryIndex] {
        var search = try #require(search)
        var indexes: [EntryIndex] = []
        while let line = try search.next() { indexes.append(line.at.index) }
        return indexes
    }

    private func execute(_ sql: String) throws {
        let connection = try Connection(path: scratch.file("store.sqlite"))
        try connection.execute(sql)
        try connection.close()
    }

    @Test func aSearchReadsOnlyTheMatchingEntries() throws {
        #expect(try indexes(AuditLogSearch(store, officer: "aliya")) == [601, 2, 1])
        #expect(try indexes(AuditLogSearch(store, officer: "officer:aliya", action: "record.show")) == [2, 1])
        #expect(try indexes(AuditLogSearch(store, action: "letter.show")) == [601])
        #expect(try indexes(AuditLogSearch(store, to: Self.day)) == [2, 1])
        #expect(try indexes(AuditLogSearch(store, from: Self.day.adding(days: 2))) == [601])
        var page = try AuditLogSearch(store)
        let known = [try page?.skip(through: address(999).packed), try page?.skip(through: address(4).packed)]
        #expect(known == [false, true])
        #expect(try indexes(page) == [3, 2, 1])
        try store.close()
    }

    @Test(arguments: ["DROP TABLE journal_line; DROP TABLE journal_count", "DROP TRIGGER journal_line_added"])
    func theLogOfAnEarlierReleaseIsIndexedInSteps(change: String) throws {
        try execute("DROP TRIGGER journal_deleted; " + change)
        for index in 602...603 as ClosedRange<EntryIndex> {
            #expect(try AuditLogSearch(store) == nil)
            try append(index...index, by: "officer:aliya", on: Self.day.adding(days: 2))
        }
        #expect(try indexes(AuditLogSearch(store, officer: "aliya")) == [603, 602, 601, 2, 1])
        try store.close()
    }

    @Test func quarantinedEntriesLeaveTheIndexAndTheCounts() throws {
        try execute("DELETE FROM journal WHERE at > \(address(4).packed)")
        let (marat, next) = (AuditedOfficer("officer:marat"), Self.day.adding(days: 1))
        var expected = AuditedReadCounts()
        expected.add(2, by: marat, on: next)
        #expect(try AuditLogSearch(store)?.lookCounts(of: [marat], on: Self.day...next) == expected)
        #expect(try indexes(AuditLogSearch(store)) == [4, 3, 2, 1])
        try store.close()
    }
}
