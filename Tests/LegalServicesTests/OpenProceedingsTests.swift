import Law
import Records
import Roles
import Synchronization
import TestSupport
import Testing
import Vault
import Wire

@testable import LegalServices
@testable import NodeBase

/// Tests of a territory's list of open proceedings, with cards that count how often they are read.
struct OpenProceedingsTests {
    /// Cards of one proceeding by their index. The value is the last day; nil for a closed proceeding.
    private final class FakeCards: OpenProceedings.Cards {
        let days: Mutex<[EntryIndex: Int32?]>
        let readCount = Mutex(0)
        let proceedingCodes = ["REQUEST"]
        let proceedingRules: String
        private let kept: (lines: [OpenProceedings.Line], changed: [LogAddress])?

        /// - Parameter kept: list that the node saved before its start, and the cards that have changed since.
        init(
            _ days: [EntryIndex: Int32?], kept: (lines: [OpenProceedings.Line], changed: [LogAddress])? = nil,
            rules: String = "2 esep 3"
        ) {
            self.days = Mutex(days)
            proceedingRules = rules
            self.kept = kept
        }

        func saved() throws(NodeError) -> (lines: [OpenProceedings.Line], changed: [LogAddress])? { kept }

        static func address(_ index: EntryIndex) -> LogAddress { LogAddress(author: AuthorNumber(2), index: index) }

        func openings(of code: String, from place: UInt64, limit: Int) throws(NodeError) -> [LogAddress] {
            let all = days.withLock { $0.keys.sorted() }.map(Self.address)
            return Array(all.filter { UInt64($0.packed) >= place }.prefix(limit))
        }

        func standing(of record: LogAddress) throws(NodeError) -> OpenProceedings.Standing? {
            readCount.withLock { $0 += 1 }
            guard let day = days.withLock({ $0[record.index] }) else { return nil }
            guard let day else { return .init(opening: record, line: nil) }
            let place = ProceedingCursor(until: Day(day), opening: record)
            return .init(opening: record, line: .init(place: place, code: "REQUEST"))
        }

        /// Returns the number of cards that were read since the last call.
        func reads() -> Int {
            readCount.withLock { count in
                defer { count = 0 }
                return count
            }
        }
    }

    /// Returns an entry that changed the record of a card, as a turn appends it.
    private func change(_ index: EntryIndex, _ catalogue: Catalogue) -> AppendedEntry {
        let at = FakeCards.address(index)
        let identity = RecordID(high: 1, low: UInt64(index))
        let number = Serial(year: 2026, serial: UInt32(index))
        let document = DocumentEntry(
            act: .cancel, record: identity, kind: "RQ-1", edition: catalogue.newest.from, number: number,
            sender: "KZ-39", document: "a", writes: [], blocks: [])
        let entry = Entry(stamp: Stamp(milliseconds: 1), seen: 0, body: .document(document))
        let known = KnownDocument(
            at: at, content: nil, record: identity, opening: at, number: number, kind: "RQ-1")
        return AppendedEntry(
            at: at, entry: entry, bytes: [], indexed: .init(identity: identity, document: known, tokens: []))
    }

    /// Reads all cards, as the node does between turns.
    private func finish(_ list: OpenProceedings, _ cards: FakeCards) throws {
        for _ in 1...1_000 {
            if try !list.work(cards) { return }
        }
        Issue.record("the list is never complete")
    }

    private func indices(_ lines: [OpenProceedings.Line]) -> [EntryIndex] {
        lines.map { LogAddress(packed: $0.place.opening).index }
    }

    @Test(arguments: [1, 2, 3, 9]) func everyOpenProceedingIsOnOnePageAndTheMostUrgentIsFirst(limit: Int) async throws {
        let cards = FakeCards([1: 30, 2: 20, 3: 10, 4: 20, 5: nil, 6: 40])
        let list = OpenProceedings()
        var shown: [EntryIndex] = []
        var place: ProceedingCursor?
        repeat {
            let page = try await list.lines(after: place, codes: nil, lateOn: nil, limit: limit, cards)
            #expect(page.count <= limit)
            shown += indices(page)
            place = page.count < limit ? nil : page.last?.place
        } while place != nil && shown.count < 10
        #expect(shown == [3, 2, 4, 1, 6])
        #expect(try await indices(list.lines(after: nil, codes: nil, lateOn: Day(20), limit: 9, cards)) == [3])
        #expect(try await list.lines(after: nil, codes: ["EXCHANGE"], lateOn: nil, limit: 9, cards).isEmpty)
        // The desk counts what is due on the next days.
        let first = ProceedingCursor(until: Day(20), opening: LogAddress(packed: 0))
        let due = try await list.lines(after: first, codes: ["CLAIM", "REQUEST"], lateOn: Day(31), limit: 9, cards)
        #expect(indices(due) == [2, 4, 1])
    }

    /// A territory can have 20,000 open proceedings, and many more that are closed.
    @Test func aPageReadsOnlyCardsThatHaveChanged() async throws {
        let catalogue = try Catalogue.embedded()
        let cards = FakeCards(Dictionary(uniqueKeysWithValues: (1...20_000).map { (EntryIndex($0), Int32($0)) }))
        let list = OpenProceedings()
        try finish(list, cards)
        #expect(cards.reads() == 20_000)
        func first() async throws -> [EntryIndex] {
            try await indices(list.lines(after: nil, codes: nil, lateOn: nil, limit: 2, cards))
        }
        #expect(try await first() == [1, 2])
        #expect(cards.reads() == 0)
        cards.days.withLock { $0[1] = .some(nil) }
        list.note([change(1, catalogue)], catalogue)
        #expect(try await first() == [2, 3])
        #expect(cards.reads() == 1)
        cards.days.withLock { $0[2] = nil }
        list.note([change(2, catalogue)], catalogue)
        #expect(try await first() == [3, 4])
        #expect(cards.reads() == 1)
    }

    /// A node with 20,000 open proceedings must answer at once after a start.
    @Test func afterAStartOnlyCardsAreReadThatHaveChangedSinceTheListWasSaved() async throws {
        let catalogue = try Catalogue.embedded()
        let before = FakeCards(Dictionary(uniqueKeysWithValues: (1...20_000).map { (EntryIndex($0), Int32($0)) }))
        let list = OpenProceedings()
        list.note([change(7, catalogue)], catalogue)
        #expect(list.complete() == nil, "no turn has ended")
        list.reach(.init(last: 20_000, downlink: 3))
        #expect(list.complete() == nil, "cards are still to be read")
        try finish(list, before)
        let (lines, rules, position) = try #require(list.complete())
        #expect(lines.count == 20_000 && position == .init(last: 20_000, downlink: 3))

        let folder = try TemporaryFolder()
        let file = SavedProceedings(path: folder.path("proceedings"), rules: rules)
        #expect(file.read() == nil)
        try file.write(lines, position)
        let read = try #require(file.read())
        #expect(Set(read.lines) == Set(lines) && read.position == position)
        #expect(SavedProceedings(path: file.path, rules: "2 esep 4").read() == nil, "another program has other rules")

        var days = before.days.withLock { $0 }
        (days[1], days[20_001]) = (.some(nil), 0)
        let after = FakeCards(days, kept: (read.lines, [1, 20_001].map(FakeCards.address)))
        let next = OpenProceedings()
        #expect(try await indices(next.lines(after: nil, codes: nil, lateOn: nil, limit: 2, after)) == [20_001, 2])
        #expect(after.reads() == 2)

        // The node was upgraded meanwhile.
        let raised = FakeCards([1: 5], rules: "2 esep 4")
        #expect(try await indices(next.lines(after: nil, codes: nil, lateOn: nil, limit: 2, raised)) == [1])

        var bytes = try TestFile.bytes(file.path)
        bytes[bytes.count / 2] ^= 1
        try TestFile.write(bytes, to: file.path)
        #expect(file.read() == nil, "a damaged file only costs time")
    }

    /// After a start, 20,000 cards take many seconds on a slow machine.
    @Test func aCallerDoesNotWaitForAllCardsAndGetsNoIncompleteList() async throws {
        let cards = FakeCards(Dictionary(uniqueKeysWithValues: (1...1_000).map { (EntryIndex($0), Int32($0)) }))
        let list = OpenProceedings()
        func first(_ patience: Duration) async throws -> [EntryIndex] {
            try await indices(list.lines(after: nil, codes: nil, lateOn: nil, limit: 1, cards, patience: patience))
        }
        let error = await #expect(throws: NodeError.self) { try await first(.zero) }
        #expect(error?.code == .busy && cards.reads() == 200)
        #expect(try await first(.seconds(60)) == [1])
        #expect(cards.reads() == 800, "no card is read twice")
    }
}
