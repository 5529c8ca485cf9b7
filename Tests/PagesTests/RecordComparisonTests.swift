import Contract
import Law
import Testing

@testable import Pages

struct RecordComparisonTests {
    private static func record(_ kind: String, _ number: String, _ fields: JSONValue) -> RecordAnswer {
        RecordAnswer(
            number: number, provisional: "KZ-39/2026/\(kind)/000001-P", kind: kind, territory: "KZ-39",
            state: "accounted", fields: fields, discrepancies: [], findings: [])
    }

    @Test func allValuesOfTwoRecordsToJoinAreShownAndDifferencesAreMarked() throws {
        let records = [("2026/00000123", "17-1"), ("2026/00000456", "17-2")].map { number, text in
            Self.record("CR-1", number, .members(["registration_no": .string(text), "region": .string("KZ-39")]))
        }
        let table = RecordComparison(records: records, visit: try CardDesk().visit("records/join")).values.text
        for cell in ["17-1", "17-2", "әртүрлі"] { #expect(table.contains(">\(cell)</")) }
        #expect(table.split(separator: "<tr class=\"lit\">").count - 1 == 1, "the region is the same")
    }

    @Test(arguments: Language.allCases)
    func featuresOfTwoKindsStandSideBySideAndEqualOnesAreMarked(language: Language) throws {
        var desk = try CardDesk()
        desk.language = language
        let missing = Self.record(
            "MS-1", "2026/00000123",
            .members([
                "person.sex": .string("F"), "age": .integer(40), "region": .string("KZ-39"),
                "description.scars": .string("Сол қолында тыртық"),
            ]))
        let found = Self.record(
            "UC-1", "2026/00000456",
            .members([
                "sex": .string("F"), "age.min": .integer(45), "age.max": .integer(55), "region": .string("KZ-39"),
                "description.scars": .string("тыртық, қол"),
            ]))
        let comparison = RecordComparison(records: [missing, found], visit: desk.visit("conflicts/compare"))
        let table = comparison.features.text
        #expect(table.contains(">2026/00000123<") && table.contains(">2026/00000456<"))
        #expect(table.contains(">40</td>") && table.contains(">45 – 55</td>"), "the ages differ")
        #expect(table.split(separator: "<tr class=\"lit\">").count - 1 == 3, "sex, region and scars agree")
    }
}
