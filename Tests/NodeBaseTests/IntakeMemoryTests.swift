import Law
import Records
import StoreBase
import TestSupport
import Testing
import Wire

@testable import NodeBase

/// Tests of a territory's intake for a record with many corrections.
struct IntakeMemoryTests {
    @Test(arguments: 0..<UInt64(3)) func aMemoryChangesNoDraft(seed: UInt64) throws {
        var dice = Dice(seed: seed)
        let (one, other, memory) = (try CorrectionFixture("CT-1"), try CorrectionFixture("CT-1"), RecordMemory())
        var (plain, cached) = (try one.register(), other.caching(try other.register(), in: memory))
        for _ in 1...30 {
            let path = ["articles", "marks", "address_text"][dice.below(3)]
            let contents = CorrectionSequenceTests.contents(of: path)
            let changes = [path: contents[dice.below(contents.count)]]
            let way = CorrectionFixture.Way.allCases[dice.below(3)]
            plain = try one.correct(plain, by: way, changes)
            cached = try other.correct(cached, by: way, changes)
            try #require(cached.errors == plain.errors && cached.warnings == plain.warnings)
            let writes = [plain, cached].map { $0.documents.dropFirst().map(\.entry.writes) }
            try #require(writes[0] == writes[1])
            try #require(one.conflicts(in: plain) == other.conflicts(in: cached))
        }
        #expect(memory.work.merged > 0)
    }

    @Test func aCorrectionListsTheRecentOnesAndThoseThatNoOtherLists() throws {
        let node = try CorrectionFixture("CT-1")
        var record = try node.register()
        for number in 1...20 {
            let seen = number == 3 ? Array(record.documents.dropLast()) : record.documents
            let next = try node.correct(.init(documents: seen), by: .officer, ["address_text": "Абай \(number)"])
            try #require(next.errors == [])
            record.documents += next.documents.suffix(1)
        }
        let addresses = record.documents.map(\.at)
        func listed() throws -> [LogAddress] {
            let next = try node.correct(record, by: .officer, ["address_text": "Абай 99"])
            return try #require(next.documents.last).entry.writes.seenEntries
        }
        #expect(try listed() == [addresses[0]] + addresses.suffix(16))
        let hidden = Dot(at: addresses[2], place: Dot.placeOfSeen)
        for place in record.documents.indices {
            for write in record.documents[place].entry.writes.indices {
                record.documents[place].entry.writes[write].replaces.removeAll { $0 == hidden }
            }
        }
        #expect(try listed() == [addresses[0], addresses[2]] + addresses.suffix(16))
    }
}
