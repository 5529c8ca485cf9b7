import Accounts
import Records
import StoreBase
import TerritoryShard
import TestSupport
import Testing

@testable import Law
@testable import NodeBase

/// Tests which persons of a list a node hides when it has no keys of the documents before a correction.
struct RecordRestrictionTests {
    private static let record = RecordID(high: 1, low: 2)
    private static let day = Day(year: 2026, month: 9, day: 21)

    private static func document(
        _ index: EntryIndex, _ act: DocumentAct, blocks: [UInt16], opened: [OpenedBlock]
    ) -> ReadDocument {
        let sealed = blocks.map { SealedBlock(leaf: index * 10 + UInt64($0), slot: $0, rawLength: 1, sealed: [1]) }
        return ReadDocument(
            at: LogAddress(author: AuthorNumber(2), index: index), stamp: Stamp(bits: index), isSuspect: false,
            entry: DocumentEntry(
                act: act, record: record, kind: "CR-3", edition: day, number: Serial(year: 2026, serial: 1),
                sender: "KZ-39", document: "d\(index)", writes: [], blocks: sealed), opened: opened)
    }

    /// The opening document describes persons at the places 7 and 8. Each has a later correction.
    @Test(
        arguments: [
            ([7, nil], [3]), ([nil, 8], [2]), ([7, 8], []), ([nil, nil], [2, 3]),
        ] as [([UInt16?], [EntryIndex])])
    func onlyAnActOnThePersonHidesCorrections(former: [UInt16?], hidden: [EntryIndex]) throws {
        let kind = try #require(try Catalogue.embedded().newest.kind("CR-3"))
        let list = try #require(kind.fields.first { kind.isListOfPersons($0.number) }).number
        let opening = Self.document(1, .register, blocks: [0, 1, 2], opened: [])
        let corrections = [7, 8].enumerated().map { offset, place in
            let person = Write(
                field: list, place: 1, value: .group([]), replaces: [Dot(at: opening.at, place: UInt16(place))])
            return Self.document(
                EntryIndex(offset + 2), .correct, blocks: [1],
                opened: [OpenedBlock(slot: 1, writes: [person], content: nil)])
        }
        var register = PersonalRegister()
        for (offset, place) in former.enumerated() {
            let part = PersonalAct.Part(
                record: Self.record, slot: UInt16(offset + 1), scope: .openings, former: place)
            let act = PersonalAct(
                .block, number: register.next, parts: [part], ground: "94-V/25/2/8", day: Self.day)
            let paper = Decision.Act(number: "1-p", date: Self.day, basis: "claim 1", officer: "officer:a")
            register.apply(Decision(act: paper, matter: .personal(act)))
        }
        let found = ReadRecord.rewritten(
            in: [opening] + corrections, register.closures(of: Self.record), kind)
        #expect(found.map(\.at.index).sorted() == hidden)
    }
}
