import HandMade
import Law
import Reports
import Testing

/// Counts section 1 of form 1-M for March 2026 from cards that are written by hand.
struct SectionTests {
    private static func number(_ day: String) -> FactValue { .integer(Int64(Day(text: day)?.number ?? 0)) }

    /// Returns the card of an offence. The number of its case is its name.
    private static func offence(
        _ name: String, _ articles: String = ",CC-188,", on day: String = "2026-03-10", in territory: String = "KZ-75",
        _ more: [String: FactValue] = [:]
    ) -> FactRow {
        let usual: [String: FactValue] = [
            "articles_code": .text(articles), "case_no": .text(name), "severity": .text("MEDIUM"),
            "event_date": number(day),
        ]
        return HandMadeMonth.row("CR-1", "S/" + name, territory, day, usual.merging(more) { $1 })
    }

    private static func decision(_ code: String, in name: String, on day: String) -> FactRow {
        HandMadeMonth.row(
            "CR-3", "S/\(name)-\(day)", "KZ-75", day,
            ["decision": .text(code), "case_no": .text(name), "decision_date": number(day)])
    }

    private static func table(_ rows: [FactRow]) throws -> SectionTable {
        let edition = try PeriodTests.edition.get()
        let section = try #require(edition.form("1-M")?.sections.first)
        let counting = try SectionCounting(
            section: section, edition: edition, period: try #require(ReportPeriod("2026-03")))
        return counting.table(answers: counting.plans.map(FactTables(rows).answer))
    }

    /// Returns the figures of a column that are not zero, by row.
    private static func column(_ number: Int, _ rows: [FactRow], in territory: String? = nil) throws -> [String: Int64]
    {
        let table = try table(rows)
        let place = try #require(table.section.columns.firstIndex { $0.number == number })
        let figures = zip(table.rows, table.values(in: territory)).map { ($0.code, $1[place] ?? -1) }
        return Dictionary(uniqueKeysWithValues: figures.filter { $0.1 != 0 })
    }

    @Test func everyArticleIsARowUnderItsChapterInTheOrderOfTheCode() throws {
        let table = try Self.table([])
        let codes = table.rows.map(\.code)
        let articles = try #require(try PeriodTests.edition.get().codeList("article")).codes.map(\.code)
        #expect(codes.filter { $0.hasPrefix("CC-") }.sorted() == articles.filter { !$0.hasPrefix("CC97-") }.sorted())
        #expect(
            codes.prefix(10) == [
                "ALL", "MISD", "CRIME", "MINOR", "MEDIUM", "GRAVE", "ESPGRAVE", "UNRATED", "chapter 1", "CC-99",
            ])
        #expect(codes.drop { $0 != "chapter 6" }.prefix(5) == ["chapter 6", "CC-187", "CC-188", "CC-188-1", "CC-189"])
        #expect(codes.suffix(3) == ["OTHER", "CC-000", "CC-001"])
        let chapters = table.rows.filter { $0.code.hasPrefix("chapter") }
        #expect(chapters.count == 18 && chapters.allSatisfy { $0.labels.en.hasPrefix("Chapter") })
    }

    @Test func aColumnThatTheCardsCannotGiveIsUnknownAndNeverZero() throws {
        let table = try Self.table([Self.offence("a")])
        let columns = table.section.columns
        #expect(columns.map(\.number) == Array(1...31))
        #expect(columns.filter { $0.lacks == nil }.map(\.number) == [1, 2, 3, 4, 5, 6, 7, 12, 13, 14, 15, 16, 25])
        for territory in [nil, "KZ-10"] {
            #expect(table.values(in: territory).allSatisfy { $0.map { $0 == nil } == columns.map { $0.lacks != nil } })
        }
    }

    @Test func aCardCountsUnderEachOfItsArticlesAndOnceInAChapter() throws {
        let rows = [
            Self.offence("a", ",CC-106,CC-188,CC-190,", ["severity": .text("GRAVE")]),
            Self.offence("b", ",CC-187,", in: "KZ-10", ["severity": .text("MISD")]),
            Self.offence("c", ",CC-999,"), Self.offence("d", on: "2026-04-01"),
        ]
        #expect(
            try Self.column(2, rows) == [
                "ALL": 3, "MISD": 1, "CRIME": 2, "MEDIUM": 1, "GRAVE": 1, "chapter 1": 1, "CC-106": 1, "chapter 6": 2,
                "CC-187": 1, "CC-188": 1, "CC-190": 1, "OTHER": 1,
            ])
        #expect(try Self.column(2, rows, in: "KZ-10") == ["ALL": 1, "MISD": 1, "chapter 6": 1, "CC-187": 1])
    }

    @Test func anOffenceWithoutASeverityIsNeitherCrimeNorMisdemeanour() throws {
        let rows = [Self.offence("a", ",CC-188,", ["severity": .absent])]
        #expect(try Self.column(2, rows) == ["ALL": 1, "UNRATED": 1, "chapter 6": 1, "CC-188": 1])
        #expect(HandMadeMonthTests.figure(try HandMadeMonthTests.report("1-M", rows: rows), "1M.02") == "0")
    }

    @Test func aDisappearanceIsACaseButCountsBesideTheOffencesOfEveryForm() throws {
        let rows = [Self.offence("a", ",CC-000,", ["severity": .absent]), Self.offence("b", ",CC-001,CC-99,")]
        #expect(
            try Self.column(2, rows) == [
                "ALL": 1, "CRIME": 1, "MEDIUM": 1, "chapter 1": 1, "CC-99": 1, "CC-000": 1, "CC-001": 1,
            ])
        let figures = try [("1-M", "1M.01"), ("1-M", "1M.02"), ("CIS-1", "CIS1.01"), ("1-E", "1E.01.END")].map {
            HandMadeMonthTests.figure(try HandMadeMonthTests.report($0, rows: rows), $1)
        }
        #expect(figures == ["1", "1", "1", "2"])
    }

    @Test func earlierYearsWomenAndMinorsArePartsOfTheRegisteredOffences() throws {
        func victim(_ name: String, _ sex: String, _ more: [String: FactValue] = [:]) -> FactRow {
            let values: [String: FactValue] = [
                "status": .text("VICT"), "person_sex": .text(sex), "case_no": .text(name),
            ]
            return HandMadeMonth.row("CR-2", "S/v" + name, "KZ-75", "2026-03-20", values.merging(more) { $1 })
        }
        let rows = [
            Self.offence("a", ",CC-99,", ["event_date": Self.number("2025-12-31")]), victim("a", "M"),
            Self.offence("b", ",CC-106,", ["event_date": Self.number("2026-01-01")]), victim("b", "F"),
            // Two offences of one case. The card of the victim names the second one.
            Self.offence("c", ",CC-188,", ["victim_minor": .integer(1)]),
            Self.offence("d", ",CC-190,", ["case_no": .text("c")]), victim("c", "F", ["offence": .text("S/d")]),
        ]
        func articles(_ column: Int) throws -> [String] {
            try Self.column(column, rows).keys.filter { $0.hasPrefix("CC-") }.sorted()
        }
        #expect(try [3, 4, 5].map(articles) == [["CC-99"], ["CC-106", "CC-190"], ["CC-188"]])
    }

    /// Each case was registered in January. The numbers are the columns in which its offence counts in March.
    @Test(
        arguments: [
            ([], [1]), ([("COURT", "02-10")], []), ([("SUSP-UNK", "02-10")], []), ([("COURT", "04-01")], [1]),
            ([("COURT", "03-31")], [1, 6, 7]), ([("TERM-N", "03-02")], [1, 6, 12]), ([("TERM-R", "03-02")], [1, 13]),
            ([("SUSP-UNK", "03-02")], [1, 14, 15]), ([("SUSP-WANT", "03-02")], [1, 14, 16]),
            ([("TRANS", "03-02")], [1, 25]), ([("TERM-R", "02-10"), ("RESUME", "02-20")], [1]),
            ([("TERM-R", "02-10"), ("RESUME", "04-01")], []),
            ([("SUSP-UNK", "02-10"), ("COURT", "03-05")], [1, 6, 7]),
            ([("TERM-R", "02-10"), ("RESUME", "02-12"), ("TERM-R", "02-20")], []),
        ] as [([(String, String)], [Int])])
    func anOffenceFollowsTheDecisionsInItsCaseAndInTheCaseThatItJoined(
        decisions: [(String, String)], columns: [Int]
    ) throws {
        let decided = decisions.map { Self.decision($0, in: "a", on: "2026-" + $1) }
        let own = [Self.offence("a", on: "2026-01-15")]
        let joined = [
            Self.offence("b", on: "2026-01-15", ["joined_case_no": .text("a")]),
            Self.decision("JOIN", in: "b", on: "2026-01-20"),
        ]
        for cards in [own, joined] {
            let table = try Self.table(cards + decided)
            let counted = zip(table.section.columns, table.values(in: nil)[0]).filter { $1 ?? 0 != 0 }
            #expect(counted.map(\.0.number) == columns && counted.allSatisfy { $1 == 1 })
        }
    }

    @Test(arguments: [
        (#""sum":[7,12]"#, #""sum":[7,8]"#, "the section has no column 8 with sources"),
        (#""sum":[7,12]"#, #""sum":[]"#, "a column has either"),
        (#"{"n":31,"#, #"{"n":30,"#, "the column 30 occurs twice"),
        (#""in":["ESPGRAVE"]"#, #""in":["GRAVER"]"#, "the field has no code GRAVER"),
        (#""each":"articles.code""#, #""each":"case_no""#, "the field has no code list"),
    ])
    func aWrongSectionIsReportedAndTheIndicatorsAreStillCounted(text: String, wrong: String, reason: String) throws {
        var source = try #require(EditionSource.embedded().last)
        let forms = String(decoding: try #require(source.files["forms.json"]), as: UTF8.self)
        source.files["forms.json"] = Array(forms.replacing(text, with: wrong, maxReplacements: 1).utf8)
        let form = try #require(try source.load().form("1-M"))
        #expect(form.paperDefect?.reason.hasPrefix(reason) == true && form.sections.isEmpty && form.defect == nil)
    }
}
