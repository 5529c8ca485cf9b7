import Accounts
import Records
import StoreBase
import TerritoryShard
import TestSupport
import Testing

@testable import Law
@testable import LegalServices
@testable import NodeBase

/// Corrections that write sealed parts of a record as a whole.
struct PartRewritingTests {
    private static func record(_ kind: String) throws -> ReadRecord {
        var cards = ProceedingCards(try Catalogue.embedded())
        _ = try cards.addExample(kind, on: Day(year: 2026, month: 9, day: 21), [])
        return try #require(cards.cards.first)
    }

    private static func rewriting(_ record: ReadRecord, _ slots: Set<UInt16>? = nil) -> PartRewriting {
        PartRewriting(record: record, slots: slots) { value, field in
            if case .text(let text) = value, case .text = field.type { .text(text.uppercased()) } else { value }
        }
    }

    @Test(arguments: ["CR-2", "CT-1", "MS-1", "IN-3"])
    func theWholePartIsWrittenWithItsOtherValues(kind: String) throws {
        let record = try Self.record(kind)
        let surname = try #require(record.kind.fields.first { $0.placement == .person(slot: 1) && !$0.isSet })
        let change = FieldChange.set(surname.number, .text("Серікова"))
        let (changes, slots) = try Self.rewriting(record).complete([change])
        #expect(slots == [0, 1] && changes.first == change)
        for state in record.merged.fields {
            let field = try #require(record.kind.field(state.field))
            let isOwn = !field.isOfAct && [.text, .person(slot: 1)].contains(field.placement)
            let written = changes.count { $0.field == state.field && $0.written != nil }
            #expect(written == (isOwn ? state.distinctValues.count : 0), "\(state.field)")
        }
    }

    @Test func aTextIsWrittenWithoutThePerson() throws {
        let record = try Self.record("IN-3")
        let field = try #require(record.kind.field(path: "results_ru"))
        let text = try #require(record.values.text(field.number))
        let (changes, _) = try Self.rewriting(record, [0]).complete([])
        #expect(changes.contains(.set(field.number, .text(text.uppercased()))))
        #expect(changes.allSatisfy { record.kind.field($0.field)?.placement == .text })
    }

    @Test func aCorrectionWithoutPersonalDataDestroysNothing() throws {
        let record = try Self.record("CR-2")
        let clear = try #require(record.kind.fields.first { $0.placement == .clear && !$0.isSet })
        #expect(throws: NodeError.self) {
            _ = try Self.rewriting(record).complete([.set(clear.number, .text("A"))])
        }
    }

    @Test func onlyTheRemovedPersonOfAListIsReplaced() throws {
        var record = try Self.record("CR-3")
        let list = try #require(record.kind.fields.first { record.kind.isListOfPersons($0.number) })
        let surname = try #require(list.members.first { $0.path == "surname" }).number
        func person(_ name: String) -> Value { .group([.init(field: surname, value: .text(name))]) }
        let (own, other) = (person("Абенова"), person("Омарова"))
        record.documents[0].opened = [own, other].enumerated().map { place, value in
            let write = Write(field: list.number, place: UInt16(place + 7), value: value)
            return OpenedBlock(slot: UInt16(place + 1), writes: [write], content: nil)
        }
        let rewriting = Self.rewriting(record)
        let (changes, slots) = try rewriting.complete([
            .remove(list.number, own), .add(list.number, person("Серікова")),
        ])
        #expect(slots == [0] && !changes.contains(.remove(list.number, other)))
        let document = record.documents[0].entry.record
        #expect(
            rewriting.replaced(slots, by: changes) == [.init(record: document, slot: 1, scope: .openings, former: 7)])
        #expect(throws: NodeError.self, "nothing is replaced") {
            _ = try rewriting.complete([.add(list.number, other)])
        }
    }

    /// A correction has taken a name out of the data of one of two persons, and another one has written them again.
    @Test func anUnblockedNameComesBackWhereItWas() throws {
        var record = try Self.record("CR-3")
        let list = try #require(record.kind.fields.first { record.kind.isListOfPersons($0.number) })
        let members = try ["surname", "name"].map { path in
            try #require(list.members.first { $0.path == path }).number
        }.sorted()
        func person(_ surname: String, _ text: String) -> Value {
            .group(zip(members, [surname, text]).map { .init(field: $0, value: .text($1)) })
        }
        let (own, cleaned) = (person("Абенова", "by Akhmetov"), person("Абенова", "by ***"))
        let other = person("Омарова", "at ***")
        let opening = record.documents[0]
        record.documents[0].opened = [own, other].enumerated().map { place, value in
            let write = Write(field: list.number, place: UInt16(place + 700), value: value)
            return OpenedBlock(slot: UInt16(place + 1), writes: [write], content: nil)
        }
        func correction(of former: Dot, _ index: EntryIndex) -> ReadDocument {
            var document = opening
            document.at = LogAddress(author: .centre, index: index)
            document.entry.act = .correct
            document.entry.writes = [Write(field: list.number, place: 1, value: nil, replaces: [former])]
            let write = Write(field: list.number, place: 2, value: cleaned, replaces: [former])
            document.opened = [OpenedBlock(slot: 1, writes: [write], content: nil)]
            return document
        }
        record.documents.append(correction(of: Dot(at: opening.at, place: 700), 1))
        record.documents.append(correction(of: Dot(at: LogAddress(author: .centre, index: 1), place: 2), 2))
        let (changes, _) = record.changesRestoringTexts(in: record.merged)
        #expect(changes == [.remove(list.number, cleaned), .add(list.number, own)])
        // Another matter still hides the former text.
        record.documents[0].opened.removeFirst()
        #expect(record.changesRestoringTexts(in: record.merged).changes.isEmpty)
    }

    /// A territory has corrected one of two texts before it knew of the block.
    @Test func aTextWithSeveralValuesKeepsNoOtherTextFromComingBack() throws {
        var record = try Self.record("IN-3")
        let texts = try ["results_kk", "results_ru"].map { try #require(record.kind.field(path: $0)).number }
        let opening = record.documents[0]
        func document(_ index: EntryIndex, _ values: [String]) -> ReadDocument {
            var document = opening
            document.at = LogAddress(author: .centre, index: index)
            document.entry.act = index == 1 ? .register : .correct
            document.entry.writes = []
            let writes = zip(texts, values).enumerated().map { place, write in
                Write(
                    field: write.0, place: UInt16(place), value: .text(write.1),
                    replaces: index == 1 ? [] : [Dot(at: LogAddress(author: .centre, index: 1), place: UInt16(place))])
            }
            document.opened = [OpenedBlock(slot: 0, writes: writes, content: nil)]
            return document
        }
        record.documents = [
            document(1, ["by Akhmetov", "at Akhmetov"]), document(2, ["by ***", "at ***"]), document(3, ["by others"]),
        ]
        let (changes, disputed) = record.changesRestoringTexts(in: record.merged)
        #expect(changes == [.set(texts[1], .text("at Akhmetov"))])
        #expect(disputed == ["results_kk"])
    }
}
