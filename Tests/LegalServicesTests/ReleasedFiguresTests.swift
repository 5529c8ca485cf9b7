import Contract
import Law
import Records
import Reports
import Testing

@testable import LegalServices

/// Tests of the words of a request for figures, and of the figures in its letter.
struct ReleasedFiguresTests {
    private static func asked(
        _ indicator: String = "1M.01", period: String = "2026", cut: String? = nil, _ language: Language = .en
    ) throws -> AskedFigures {
        try AskedFigures(indicator: indicator, period: period, cut: cut, in: Catalogue.embedded(), language: language)
    }

    private static func figure(
        _ territory: String, _ value: JSONValue, period: String? = nil
    ) -> ReportRunAnswer.Figure {
        .init(indicator: "1M.01", label: "", unit: "OFFENCE", territory: territory, value: value, period: period)
    }

    private static func report(
        _ figures: [ReportRunAnswer.Figure], _ parts: [ReportRunAnswer.Part] = [], period: String = "2026"
    ) -> ReportRunAnswer {
        ReportRunAnswer(
            form: "1-M", name: "", period: period, edition: "2026-01-01", position: 1, moment: "", freshness: [],
            figures: figures, parts: parts, checks: [])
    }

    @Test(
        arguments: [
            ("по статьям", "articles.code"), ("баптар бойынша", "articles.code"), ("by article", "articles.code"),
            ("в разрезе статей и областей", "articles.code"), ("articles.code", "articles.code"),
            ("по тяжести", "severity"), ("по населённым пунктам", "settlement"), ("по областям", nil),
            ("territory", nil),
        ] as [(String, String?)])
    func aBreakdownIsFoundByItsWords(text: String, name: String?) throws {
        #expect(try Self.asked(cut: text).cut?.name == name)
    }

    @Test(arguments: ["по статусу", "eye_colour", "по статьям и тяжести"])
    func anUnknownBreakdownIsRefusedWithTheNamesOfTheKnownOnes(text: String) throws {
        let gap = try #require(#expect(throws: AskedFigures.Gap.self) { try Self.asked(cut: text) })
        #expect(gap.reason.ru.contains("тяжесть") && !gap.reason.ru.contains("articles.code"), "\(gap)")
    }

    /// Returns the counts of a filed quarter in which the whole country has this value for each figure.
    private static func filed(_ key: String, _ value: Int64?) throws -> FiledCounts? {
        let catalogue = try Catalogue.embedded()
        let figures = try #require(catalogue.newest.form(key)).indicators.flatMap { indicator in
            ["KZ", "parts by severity"].map {
                FiledReport.Figure(indicator: indicator.code, territory: $0, value: value)
            }
        }
        let report = FiledReport(form: key, period: "2026-Q3", note: "", position: 9, figures: figures)
        let act = Decision.Act(number: "41", date: Day(year: 2026, month: 10, day: 5), basis: "Order 25", officer: "a")
        var placed = FiledReports()
        placed.apply(Decision(act: act, matter: .reportPlaced(report)))
        #expect(FiledCounts(form: key, period: "2026-Q2", in: placed, catalogue) == nil)
        return FiledCounts(form: key, period: "2026-Q3", in: placed, catalogue)
    }

    @Test func aLetterRefersOnlyToCountsThatTheSiteGets() throws {
        let edition = try Catalogue.embedded().newest
        for key in ["1-M", "1-AD", "10"] {
            let counts = try #require(try Self.filed(key, 7))
            let shown = counts.answer(of: nil, in: .en).figures
            let referred = try #require(edition.form(key)).indicators.map(\.code).filter(counts.has)
            #expect(!shown.isEmpty && shown.map(\.indicator) == referred, "\(key)")
            #expect(!shown.contains { $0.unit == "MONEY" }, "the sum can be that of one case")
            #expect(shown.allSatisfy { $0.unit != "PERSON" || $0.value == .integer(5) }, "\(key)")
        }
        #expect(try Self.filed("1-M", 0)?.has("1M.01") == false && Self.filed("1-M", nil)?.has("1M.01") == false)
        #expect(try Self.filed("DISCIPLINE", 7) == nil, "the form is not in the official schedule")
    }

    @Test func eachLineNamesItsTerritoryAndItsParts() throws {
        let parts = [("KZ", "theft", Int64(7)), ("KZ", "fraud", 5), ("KZ-75", "theft", 1)].map {
            ReportRunAnswer.Part(figure: Self.figure($0, .integer($2)), cut: "articles.code", code: "", codeLabel: $1)
        }
        let report = Self.report([Self.figure("KZ", .integer(12)), Self.figure("KZ-75", .integer(1))], parts)
        #expect(
            ReleasedFigures(report: report, asked: try Self.asked(cut: "by article")).text == """
                Registered criminal offences (offence), 01.01.2026–31.12.2026. An offence with several articles counts \
                once, under the gravest one.
                The whole country: 12
                – theft: 7
                – fraud: 5
                Almaty: 1
                – theft: 1
                """)
        #expect(ReleasedFigures(report: report, asked: try Self.asked()).text.hasSuffix(": 12\nAlmaty: 1"))
    }

    @Test func aSettlementHasItsBandInTheTextAndNoNumberForPrograms() throws {
        let band = ReportRunAnswer.Part(
            figure: Self.figure("KZ", .integer(10)), cut: "settlement", code: "1519422", codeLabel: "Semey")
        let report = Self.report([Self.figure("KZ", .integer(30)), Self.figure("KZ-10", .integer(30))], [band])
        let released = ReleasedFigures(report: report, asked: try Self.asked(cut: "settlement"))
        #expect(released.text.hasSuffix("country: 30\nAbai Region: 30\n– Semey: 10–19"))
        #expect(released.content.parts.isEmpty)
    }

    @Test func eachNumberOfSeveralPeriodsNamesItsPeriod() throws {
        let figures = [Self.figure("KZ", .number("1.5"), period: "2025"), Self.figure("KZ", .null, period: "2026")]
        let released = ReleasedFigures(
            report: Self.report(figures, period: "2025,2026"), asked: try Self.asked(period: "2025,2026", .ru))
        #expect(released.text.hasSuffix("01.01.2025–31.12.2025: 1,5\nВся страна, 01.01.2026–31.12.2026: –"))
    }

    @Test func aLetterSaysWhatTheFiguresLackAndThatPersonsAreRounded() throws {
        var report = Self.report([Self.figure("KZ", .integer(10))])
        func text(_ indicator: String) throws -> String {
            ReleasedFigures(report: report, asked: try Self.asked(indicator, .ru)).text
        }
        #expect(try text("F11.01").contains("округлены") && !text("1M.01").contains("округлены"))
        report.missing = [
            .init(code: "KZ-10", name: "область Абай", territory: "KZ-10"),
            .init(code: "COURT-75", name: "суд", territory: "KZ-75"),
        ]
        report.unfinished = ["2026"]
        #expect(try text("1M.01").contains("предварительные") && text("1M.01").contains(": область Абай."))
    }
}

extension ReleasedFigures {
    fileprivate var text: String { OfficialPaper.text(of: lines) }
}
