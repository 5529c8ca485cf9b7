import Law
import Testing

@testable import Reports

/// Checks how forms and queries get the derived fields of offences.
struct DerivedFieldTests {
    private static let later = Day(year: 2027, month: 1, day: 1)

    /// Returns the built-in edition for a later day, with the first occurrence of a text replaced.
    private func source(_ file: String, _ text: String, to other: String) throws -> EditionSource {
        var source = try #require(EditionSource.embedded().last)
        let old = String(decoding: try #require(source.files[file]), as: UTF8.self)
        try #require(old.contains(text))
        source.files[file] = Array(old.replacing(text, with: other, maxReplacements: 1).utf8)
        source.from = Self.later
        return source
    }

    private func counting(_ edition: Edition, today: Day? = nil) throws -> FormCounting {
        try FormCounting(
            form: #require(edition.form("1-M")), edition: edition, period: #require(ReportPeriod("2026-Q1")),
            today: today)
    }

    @Test func cardsHaveNoDerivedFieldsAndEachComputedCodeHasAName() throws {
        let edition = try PeriodTests.edition.get()
        let rules = try #require(edition.offences)
        let kind = try #require(edition.kind(rules.kind))
        #expect(rules.fields.count == OffenceFact.allCases.count)
        #expect(rules.fields.allSatisfy { kind.field(path: $0.path) == nil && kind.field($0.number) == nil })
        func codes(_ fact: OffenceFact) -> [String] {
            rules.field(fact)?.codeList.flatMap(edition.codeList)?.codes.map(\.code) ?? []
        }
        #expect(codes(.state) == OffenceRules.State.allCases.map(\.code))
        #expect(codes(.removal) == OffenceRules.Removal.allCases.map(\.code))
        #expect(codes(.term) == OffenceRules.Term.allCases.map(\.code))
        #expect(Array(codes(.article).drop { $0 != "CC-99" }.prefix(2)) == ["CC-99", "CC-99-ATTEMPT"])
        #expect(edition.codeList(DerivedFields.articleList)?.number(of: "CC-99-ATTEMPT") == "99")
        #expect(edition.codeList(DerivedFields.articleList)?.number(of: "CC-188-1") == "188-1")
        let queried = QueryField.all(of: kind) + QueryField.derived(of: kind, in: edition, on: Self.later)
        #expect(Set(queried.map(\.name)).count == queried.count)
    }

    @Test func aFigureReadsTheDecisionsOfItsPeriodAndOneArticle() throws {
        let edition = try PeriodTests.edition.get()
        let today = Day(year: 2026, month: 2, day: 10)
        let counting = try counting(edition, today: today)
        #expect(counting.heads[0].articleCut(in: edition)?.overlaps == false)
        let plans = try #require(FigureCards.of("1M.01", cut: "", code: "", in: counting)).plans.map { $0.plan }
        #expect(plans.flatMap(\.offenceColumns).map(\.fact) == [.state, .firstOffice])
        #expect(plans.flatMap(\.offenceColumns).allSatisfy { $0.today == today })
        let total = try #require(FigureCards.of("1.13", cut: "row", code: "ALL", in: counting))
        #expect(FigureCards.of("1.13", cut: "", code: "", in: counting)?.labels == total.labels)
        let inputs = PlanInputs(of: plans, on: counting.period.days, in: edition)
        for kind in ["CR-3", "CT-1"] {
            #expect(inputs.areAffected(by: kind, countedOn: today, held: nil))
            #expect(!inputs.areAffected(by: kind, countedOn: Self.later, held: nil))
        }
    }

    @Test(arguments: [
        (#""RESUME":"resumption""#, #""RESUME":"resumed""#, "no such effect"),
        (#""abroad":["0070"]"#, #""abroad":["0071"]"#, "the list decision_code has no code 0071"),
        (#""date":"decision_date""#, #""date":"registered_on""#, "the field is no fact, or has another type"),
    ])
    func aDefectIsReportedAndTheEarlierRulesCount(text: String, wrong: String, reason: String) throws {
        let (base, source) = (try Catalogue.embedded(), try source("forms.json", text, to: wrong))
        #expect(EditionValidator(source: source, base: base).defects().first?.reason == reason)
        let loaded = try source.load()
        #expect(throws: FormDefect.self) { try counting(loaded) }
        let edition = base.adding(loaded).newest
        #expect(edition.offences != nil && edition.offences == base.newest.offences)
        #expect(try counting(edition).readsOffenceState)
    }

    @Test func aCardCannotHaveAFieldWithTheNameOfADerivedOne() throws {
        let source = try source("CR-1.json", #""path":"discovered_by""#, to: #""path":"office""#)
        #expect(throws: CatalogueDefect.self) { try source.load() }
    }
}
