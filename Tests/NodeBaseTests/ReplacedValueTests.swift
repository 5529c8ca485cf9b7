import Contract
import Law
import Records
import StoreBase
import TerritoryShard
import Testing

@testable import NodeBase

/// Checks what a record says after two corrections of one field that did not know of each other.
struct ReplacedValueTests {
    private let catalogue: Catalogue
    private let kind: CardKind

    init() throws {
        catalogue = try Catalogue.embedded()
        kind = try #require(catalogue.newest.kind("CR-1"))
    }

    private func document(
        _ act: DocumentAct, by author: UInt32, _ index: EntryIndex, victims: Int64, replaces: [Dot] = []
    ) throws -> ReadDocument {
        let count = Write(
            field: try #require(kind.field(path: "victims_count")).number, place: 0, value: .integer(victims),
            replaces: replaces)
        let official = Write(
            field: try #require(kind.field(role: .official)).number, place: 1, value: .text("officer:\(author)"))
        return ReadDocument(
            at: LogAddress(author: AuthorNumber(author), index: index), stamp: Stamp(milliseconds: UInt64(index)),
            isSuspect: false,
            entry: DocumentEntry(
                act: act, record: RecordID(high: 1, low: 2), kind: kind.code, edition: catalogue.newest.from,
                number: Serial(year: 2026, serial: UInt32(index)), sender: "KZ-39", document: "d\(index)",
                writes: [count], blocks: []),
            opened: [OpenedBlock(slot: 0, writes: [official], content: nil)])
    }

    /// Returns the documents of a record with two such corrections.
    private func disputed() throws -> [ReadDocument] {
        let opening = try document(.register, by: 2, 1, victims: 6)
        let original = [Dot(at: opening.at, place: 0)]
        return [
            opening, try document(.correct, by: 2, 2, victims: 4, replaces: original),
            try document(.correct, by: 3, 3, victims: 7, replaces: original),
        ]
    }

    private func read(_ law: NationLaw) throws -> ReadRecord {
        try #require(
            try ReadRecord(documents: disputed(), confirmed: nil, findings: [], names: [:], law: law))
    }

    @Test func bothCorrectionsNameTheOriginalValueAndTheirOfficer() throws {
        let record = try read(NationLaw(catalogue: catalogue, cluster: [], authorities: []))
        let rendering = Rendering(catalogue: catalogue)
        let replaced = JSONValue.members(["victims_count": .integer(6)])
        #expect(record.history(rendering).map(\.replaced) == [.null, replaced, replaced])
        let discrepancy = try record.discrepancy(path: "victims_count", rendering)
        #expect(discrepancy.former.map(\.value) == [.integer(6)])
        #expect(discrepancy.former.map(\.official) == ["officer:2"])
        #expect(Set(discrepancy.values.map(\.official)) == ["officer:2", "officer:3"])
    }

    /// The values could tell who the person is.
    @Test func noNodeShowsDiscrepanciesOfABlockedPerson() throws {
        var law = NationLaw(catalogue: catalogue, cluster: [], authorities: [])
        let rendering = Rendering(catalogue: catalogue)
        #expect(try read(law).discrepancies(rendering).count == 1)
        let today = SystemClock.today
        let block = PersonalAct(
            .block, number: 1, parts: [.init(record: RecordID(high: 1, low: 2), slot: 1)], ground: "94-V/25/2/8",
            day: today)
        let paper = Decision.Act(number: "1-p", date: today, basis: "claim 1", officer: "officer:a")
        try law.take(Decision(act: paper, matter: .personal(block)), isVerified: true)
        let record = try read(law)
        #expect(record.discrepancies(rendering).isEmpty && record.shownDiscrepancies.isEmpty)
        let refusal = #expect(throws: NodeError.self) { try record.discrepancy(path: "victims_count", rendering) }
        #expect(refusal?.sentence.text.contains("Act 1-p blocks") == true)
    }
}
