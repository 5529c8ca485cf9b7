import Law
import Testing

/// Storage terms in an edition. The program's own editions have none.
@Suite struct StorageTermTests {
    private static let term =
        #"{"kind":"CR-2","law":"Order 7","after":"event_date","years":5,"if":["in","status","SUSP","ACCU"]}"#
    private static let file = "storage_terms.json"

    private let base: Catalogue
    private var source: EditionSource

    init() throws {
        base = try Catalogue.embedded()
        source = try #require(EditionSource.embedded().last)
        source.from = EditionValidatorTests.day
    }

    private func edition(with terms: [String]) -> EditionSource {
        var edition = source
        edition.files[Self.file] = Array("{\"terms\":[\n\(terms.joined(separator: ",\n"))]}".utf8)
        return edition
    }

    private func values(_ fields: [(String, Value)]) throws -> Values {
        let kind = try #require(base.newest.kind("CR-2"))
        return Values(try fields.map { FieldValue(field: try #require(kind.field(path: $0)).number, value: $1) })
    }

    @Test func nothingExpiresByTheProgramsOwnEditions() throws {
        for edition in try Catalogue.embedded().editions {
            #expect(edition.storage.terms.isEmpty && edition.storage.defect == nil)
        }
    }

    @Test func theLongestTermThatAppliesCounts() throws {
        let longer = Self.term.replacing("\"years\":5", with: "\"years\":10").replacing(",\"ACCU\"", with: "")
        let source = edition(with: [Self.term, longer])
        #expect(EditionValidator(source: source, base: base).defects() == [])
        let catalogue = base.adding(try source.load())
        let event = ("event_date", Value.day(Day(year: 2020, month: 2, day: 29)))
        func end(_ fields: [(String, Value)], of kind: String = "CR-2") throws -> String? {
            catalogue.newest.storageEnd(of: kind, try values(fields), received: EditionValidatorTests.day)?.text
        }
        #expect(try end([("status", .text("ACCU")), event]) == "2025-02-28")
        #expect(try end([("status", .text("SUSP")), event]) == "2030-02-28")
        #expect(try end([("status", .text("ACQ")), event]) == nil, "no term applies")
        #expect(try end([("status", .text("SUSP")), event], of: "CR-3") == nil, "no term applies")
        #expect(try end([("status", .text("SUSP")), ("event_date", .unknown)]) == nil, "the term has not begun")
        #expect(try end([("status", .text("SUSP"))]) == nil, "the term has not begun")
    }

    /// Mistakes in the second term, with words of their defects.
    private static let mistakes: [(text: String, other: String, words: String)] = [
        ("\"CR-2\"", "\"CR-9\"", "no card kind CR-9"),
        ("\"event_date\"", "\"event_day\"", "CR-2 has no field event_day"),
        ("\"event_date\"", "\"person.birth_date\"", "person.birth_date is none"),
        ("\"event_date\"", "\"status\"", "status is none"),
        ("\"years\":5", "\"years\":-1", "a number from 0 to 200"),
        ("\"years\":5", "\"year\":5", "years is missing"),
        ("\"law\":\"Order 7\"", "\"law\":\" \"", "the act that sets the term is missing"),
        ("\"in\",\"status\",\"SUSP\",\"ACCU\"", "\"present\",\"person.iin\"", "person.iin, which is encrypted"),
    ]

    /// Older voters ignore the file. So all others must accept the edition, too.
    @Test(arguments: mistakes.indices)
    func aMistakeIsReportedWithItsLineAndEndsAllTerms(place: Int) throws {
        let mistake = Self.mistakes[place]
        let wrong = Self.term.replacing(mistake.text, with: mistake.other)
        #expect(wrong != Self.term)
        let source = edition(with: [Self.term, wrong])
        let found = EditionValidator(source: source, base: base).defects()
        #expect(found.count == 1, "\(found.map(\.sentence))")
        #expect(found.first?.file == Self.file && found.first?.place == "line 3", "\(found.map(\.sentence))")
        #expect(found.first?.reason.contains(mistake.words) == true, "\(found.map(\.sentence))")
        #expect(throws: Never.self) { try EditionValidator(source: source, base: base).requireSound() }
        #expect(try source.load().storage.terms.isEmpty)
    }

    @Test func anUnknownMemberIsReported() throws {
        let source = edition(with: [Self.term.replacing("\"if\"", with: "\"iff\"")])
        let found = EditionValidator(source: source, base: base).defects()
        #expect(found.map(\.file) == [Self.file] && found.first?.reason == "there is no member iff here")
    }
}
