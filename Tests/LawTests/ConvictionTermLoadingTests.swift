import Law
import Testing

/// Checks how the terms of convictions are loaded, validated and inherited.
struct ConvictionTermLoadingTests {
    private static let file = "account_types.json"
    private static let medium = #"{"severity":["MINOR","MEDIUM"],"months":36,"#

    private let base: Catalogue
    private let first = EditionValidatorTests.day

    init() throws { base = try Catalogue.embedded() }

    private func source(replacing old: String, with new: String) throws -> EditionSource {
        var source = try #require(EditionSource.embedded().last)
        source.from = first
        let text = String(decoding: try #require(source.files[Self.file]), as: UTF8.self)
        try #require(text.contains(old))
        source.files[Self.file] = Array(text.replacing(old, with: new, maxReplacements: 1).utf8)
        return source
    }

    private func months(_ catalogue: Catalogue, on day: Day) -> Int? {
        catalogue.convictionTerms(on: day)
            .months(severity: "MEDIUM", isMinor: false, isAgainstLife: false, committed: Day(0))
    }

    @Test func everyRowHasASourceAndEveryPresentPenaltyAMeaning() throws {
        let terms = base.convictionTerms(on: first)
        #expect(terms.rows.allSatisfy { !$0.basis.isAssumption })
        let penalties = try #require(base.newest.codeList("sentence_kind")).codes
        #expect(penalties.allSatisfy { $0.to != nil || terms.penalties[$0.code] != nil })
        let articles = try #require(base.newest.codeList("article"))
        #expect(terms.againstLife.union(terms.notAgainstLife).allSatisfy { articles.code($0) != nil })
    }

    @Test func anEditionChangesATermFromItsFirstDay() throws {
        let source = try source(replacing: Self.medium, with: Self.medium.replacing("36", with: "24"))
        #expect(EditionValidator(source: source, base: base).defects().isEmpty)
        let catalogue = base.adding(try source.load())
        #expect([months(catalogue, on: first.adding(days: -1)), months(catalogue, on: first)] == [36, 24])
    }

    @Test func aReleasedEditionHasTheProgramsTerms() throws {
        #expect(try ReleasedLaw.catalogue(at: 7).convictionTerms(on: first) == base.convictionTerms(on: first))
    }

    @Test(arguments: [
        (medium, #"{"severity":["MINOR"],"months":36,"#, "no row of terms fits"),
        (medium, medium + #""from":"2020-01-01","#, "no row of terms fits"),
        (medium, medium.replacing("36", with: "-1"), "a number from 0"),
        (#""SERVED":"served""#, #""SERVED":"done""#, "one of served"),
        (#""PRISON":"prison""#, #""GAOL":"prison""#, "no code GAOL"),
        (#""verdict":"CT-1""#, #""verdict":"XX-1""#, "no card kind XX-1"),
        (#""against_life":["CC-99""#, #""against_life":["CC-188""#, "CC-188 is in both"),
    ])
    func aMistakeIsReportedAndRefusesNoEnactedEdition(old: String, new: String, words: String) throws {
        let wrong = try source(replacing: old, with: new)
        let found = EditionValidator(source: wrong, base: base).defects()
        #expect(found.count == 1 && found.first?.reason.contains(words) == true, "\(found.map(\.sentence))")
        #expect(months(base.adding(try wrong.load()), on: first) == 36)
    }
}
