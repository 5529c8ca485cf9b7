import Law
import Records
import Roles
import Storage
import StoreBase
import StoreFixtures
import TerritoryShard
import Testing

struct EntryTermTests {
    private let scratch: Scratch
    private var bench: StoreBench
    private let log = LogAddress(author: Fixture.seat.author, index: 0)

    init() throws {
        scratch = try Scratch()
        bench = try StoreBench(scratch)
        let drafts = (1...710).map { number in
            var draft = Fixture.draft(number)
            if [63, 64, 300].contains(number) { draft.sender = "COURT" }
            return draft
        }
        _ = try bench.submit(drafts)
    }

    /// Returns the candidates before the last two words, where a search reads the pending entries.
    private func candidates(_ term: RecordTerm = .sender("COURT"), isNewestFirst: Bool = false) throws -> [EntryIndex] {
        var found: [LogAddress] = []
        while true {
            let next = try bench.store.candidates(
                with: [term], kind: nil, in: log.author, after: found.last, isNewestFirst: isNewestFirst, limit: 99)
            if next.isEmpty { return found.map(\.index).filter { $0 < 640 } }
            found += next
        }
    }

    /// Changes the file without the code of the index, as an earlier release does.
    private func execute(_ sql: String) throws {
        let connection = try Connection(path: scratch.file("store.sqlite"))
        try connection.execute(sql)
        try connection.close()
    }

    @Test func aCountSkipsTheEntriesOfOtherDays() throws {
        func scanned(_ terms: [RecordTerm]?) throws -> [EntryIndex] {
            var scan = try KindScan(of: "CR-1", withAnyOf: terms, in: bench.store)
            var found: [EntryIndex] = []
            while let rows = try scan.next() { found += try scan.read(rows).map(\.at.index) }
            return found
        }
        let all = (1...710).filter { Fixture.draft($0).kind == "CR-1" }.map { EntryIndex($0) }
        #expect(try scanned(nil) == all && scanned([.day(Day(milliseconds: 1_772_348_400_000))]) == all)
        #expect(try scanned([.day(Day(1))]) == all.filter { $0 >= 704 })
    }

    @Test mutating func aSearchReadsOnlyRecordsWithADocumentOfTheSender() throws {
        #expect(try candidates(isNewestFirst: true) == [300, 64, 63])
        #expect(try candidates(.day(Day(1))).isEmpty)
        #expect(try candidates(.day(Day(milliseconds: 1_772_348_400_000))).count == 639)
        var correction = Fixture.draft(711, act: .correct, of: 201)
        correction.sender = "COURT"
        _ = try bench.submit([correction])
        #expect(try candidates() == [63, 64, 201, 300])
        try bench.store.close()
    }

    @Test mutating func aRepairedShardKeepsItsIndexUpToDate() throws {
        try bench.store.close()
        try DatabaseRebuild.run(scratch.file("store.sqlite"))
        let index = bench.index
        bench = try StoreBench(scratch)
        bench.index = index
        #expect(try candidates() == [63, 64, 300])
        var correction = Fixture.draft(711, act: .correct, of: 201)
        correction.sender = "COURT"
        _ = try bench.submit([correction])
        #expect(try candidates() == [63, 64, 201, 300])
        try bench.store.close()
    }

    @Test(arguments: ["DROP TABLE entry_term", "DELETE FROM entry_term"])
    mutating func anOlderShardIsIndexedInStepsAndHidesNothingMeanwhile(change: String) throws {
        try bench.store.close()
        try execute("DROP TRIGGER entry_added; DROP TRIGGER entry_linked; " + change)
        bench = try StoreBench(scratch)
        for number in 711...712 {
            let found = Set(try candidates())
            #expect(found.count > 64 && found.isSuperset(of: [63, 64, 300]))
            _ = try bench.submit([Fixture.draft(number)])
        }
        #expect(try candidates() == [63, 64, 300])
        try bench.store.close()
    }

    @Test mutating func writesOfAnEarlierReleaseAndCorruptEntriesAreFound() throws {
        try execute(
            """
            DELETE FROM entries WHERE at - \(log.packed) IN (400, 500);
            INSERT INTO entries SELECT at + 100, bytes FROM entries WHERE at = \(log.packed + 300);
            INSERT INTO entries VALUES(\(log.packed + 500), x'ff');
            INSERT INTO amendments VALUES(\(log.packed + 200), \(log.packed + 400), 1)
            """)
        #expect(Set(try candidates()).isSuperset(of: [200, 400, 500]))
        _ = try bench.submit([Fixture.draft(711)])
        #expect(try candidates() == [63, 64, 200, 300, 400, 500])
        try bench.store.close()
    }
}
