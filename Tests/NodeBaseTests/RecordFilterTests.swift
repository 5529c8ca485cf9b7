import Contract
import Law
@testable import NodeBase
import Records
import Testing

/// End of a list of records with a first day.
struct RecordFilterTests {
    /// Regression: the list ended at the first card of an earlier day. Territories can send such cards late.
    @Test func aListOfOneDayContinuesAfterLateCardsOfTheSameYear() {
        var filter = RecordFilter(limit: 9)
        filter.isNewestFirst = true
        #expect(!filter.endsBefore(Serial(year: 2025, serial: 7)))
        filter.first.day = Day(year: 2026, month: 12, day: 19)
        #expect(!filter.endsBefore(Serial(year: 2026, serial: 1)))
        #expect(filter.endsBefore(Serial(year: 2025, serial: 7)))
    }

    /// Territories of the first releases can have a code in small letters, so a whole number stays as it is.
    @Test(arguments: [
        ("№ кz–39 / 2026 / cr–1 / 000417–р", "KZ-39/2026/CR-1/000417-P"), ("2026 / 00000123", "2026/00000123"),
        ("kz-39/2026/CR-1/000417-P", "kz-39/2026/CR-1/000417-P"), ("card 7", "card 7"),
    ])
    func aRequestNamesARecordAsPeopleTypeItsNumber(typed: String, number: String) {
        let call = ServiceCall(.showRecord, names: ["number": typed], caller: Caller(officer: "officer:a"))
        #expect(call.name("number") == number)
    }

    /// The list was empty, as if there were no such cards.
    @Test func aListIsLimitedToAKindInSmallLetters() {
        let call = ServiceCall(.listRecords, query: ["kind": "cr-1"], caller: Caller(officer: "officer:a"))
        #expect(call.kind == "CR-1")
    }

    @Test func aRecordIsFoundByItsRegistrationNumberInAnySpelling() throws {
        let catalogue = try Catalogue.embedded()
        let kind = try #require(catalogue.newest.kind("CR-1"))
        let writes = try ["case_no": "17", "registration_no": "17-1"].map { path, text in
            Write(field: try #require(kind.field(path: path)).number, place: 0, value: .text(text))
        }
        let entry = DocumentEntry(
            act: .register, record: RecordID(high: 1, low: 2), kind: kind.code, edition: catalogue.newest.from,
            number: Serial(year: 2026, serial: 1), sender: "KZ-39", document: "a", writes: writes, blocks: [])
        let document = FirstDocument(entry, opened: [], at: Stamp(milliseconds: 1), catalogue)
        #expect(document.caseNumber == "17")
        #expect(FirstDocument(numbers: ["17 1"]).admits([document]))
        #expect(!FirstDocument(numbers: ["17"]).admits([document]), "this is the number of the case")
    }
}
