import HandMade
import Law
import Reports
import Testing

/// Counts sections 1 and 1-1 of form 1-M for March 2026 from cards that are written by hand.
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

    private static func decision(
        _ code: String, in name: String, on day: String, by territory: String = "KZ-75",
        _ more: [String: FactValue] = [:]
    ) -> FactRow {
        let usual: [String: FactValue] = [
            "decision": .text(code), "case_no": .text(name), "decision_date": number(day),
        ]
        return HandMadeMonth.row("CR-3", "S/\(name)-\(day)", territory, day, usual.merging(more) { $1 })
    }

    private static func table(_ rows: [FactRow], section code: String = "1") throws -> SectionTable {
        let edition = try PeriodTests.edition.get()
        let section = try #require(edition.form("1-M")?.sections.first { $0.code == code })
        let counting = try SectionCounting(
            section: section, edition: edition, period: try #require(ReportPeriod("2026-03")))
        return counting.table(answers: counting.plans.map(FactTables(rows).answer))
    }

    /// Returns the figures of a column that are not zero, by row.
    private static func column(_ number: Int, _ rows: [FactRow], in territory: String? = nil) throws -> [String: Int64]
    {
        let table = try table(rows)
        let place = try #require(table.section.columns.firstIndex { $0.number == number })
        let figures = zip(table.rows, table.values(in: territory)).map { ($0.code, $1[place] ?? 0) }
        return Dictionary(uniqueKeysWithValues: figures.filter { $0.1 != 0 })
    }

    @Test func everyArticleIsARowUnderItsChapterInTheOrderOfTheCode() throws {
        let table = try Self.table([])
        let codes = table.rows.map(\.code)
        let articles = try #require(try PeriodTests.edition.get().codeList("article")).codes.map(\.code)
        let expected = articles.filter { !$0.hasPrefix("CC97-") } + ["CC-99-ATTEMPT"]
        #expect(codes.filter { $0.hasPrefix("CC-") }.sorted() == expected.sorted())
        #expect(
            codes.prefix(14) == [
                "ALL", "MISD", "CRIME", "MINOR", "MEDIUM", "GRAVE", "ESPGRAVE", "UNRATED", "INVESTIGATION", "INQUIRY",
                "PROTOCOL", "chapter 1", "CC-99", "CC-99-ATTEMPT",
            ])
        #expect(codes.drop { $0 != "chapter 6" }.prefix(4) == ["chapter 6", "CC-187", "CC-188", "subkind FLAT"])
        #expect(codes.count { $0.hasPrefix("subkind") } == 14)
        #expect(codes.suffix(3) == ["OTHER", "CC-000", "CC-001"])
        let chapters = table.rows.filter { $0.code.hasPrefix("chapter") }
        #expect(chapters.count == 18 && chapters.allSatisfy { $0.labels.en.hasPrefix("Chapter") })
    }

    @Test func aColumnOrRowIsUnknownWhereNoCardStatesItsField() throws {
        let stated: [String: FactValue] = [
            "domestic": .integer(1), "subkind": .text("PHONE"), "procedure": .text("INQUIRY"),
        ]
        let table = try Self.table([Self.offence("a"), Self.offence("b", ",CC-188,", in: "KZ-10", stated)])
        #expect(table.section.columns.map(\.number) == Array(1...31))
        let rows = try ["subkind PHONE", "subkind FLAT", "INQUIRY"].map { code in
            try #require(table.rows.firstIndex { $0.code == code })
        }
        func cells(_ territory: String?) -> [Int64?] {
            let values = table.values(in: territory)
            return [values[0][27]] + rows.map { values[$0][1] }
        }
        #expect(cells("KZ-75") == [nil, nil, nil, nil] && cells("KZ-39") == [0, 0, 0, 0])
        #expect(cells(nil) == [1, 1, 0, 1] && cells("KZ-10") == [1, 1, 0, 1])
        let (nation, own) = (table.unstated(in: nil), table.unstated(in: "KZ-10"))
        #expect(nation.columns[27] == 1 && nation.rows[rows[0]][1] == 1 && nation.rows[rows[2]][1] == 1)
        #expect(own.columns[27] == 0 && own.rows[rows[0]][1] == 0)
    }

    @Test func anOffenceCountsOnceUnderItsGravestArticleAndAnAttemptIsNoMurder() throws {
        let gravest: [String: FactValue] = ["severity": .text("ESPGRAVE")]
        let rows = [
            Self.offence("a", ",CC-187,CC-99,", gravest), Self.offence("e", ",CC-24,CC-99,", gravest),
            Self.offence("b", ",CC-187,", in: "KZ-10", ["severity": .text("MISD")]),
            Self.offence("c", ",CC-999,"), Self.offence("d", on: "2026-04-01"),
        ]
        #expect(
            try Self.column(2, rows) == [
                "ALL": 4, "MISD": 1, "CRIME": 3, "MEDIUM": 1, "ESPGRAVE": 2, "chapter 1": 2, "CC-99": 1,
                "CC-99-ATTEMPT": 1, "chapter 6": 1, "CC-187": 1, "OTHER": 1,
            ])
        #expect(try Self.column(2, rows, in: "KZ-10") == ["ALL": 1, "MISD": 1, "chapter 6": 1, "CC-187": 1])
    }

    /// Returns the numbers of the columns whose total is not zero.
    private static func filled(_ table: SectionTable, in territory: String? = nil) -> [Int] {
        zip(table.section.columns, table.values(in: territory)[0]).filter { $1 ?? 0 != 0 }.map(\.0.number)
    }

    @Test func aTransferredOffenceStaysRegisteredWithItsFirstOffice() throws {
        let plea: [String: FactValue] = ["decision_code": .text("6050"), "procedure": .text("INQUIRY")]
        let table = try Self.table([
            Self.offence("a"), Self.decision("TRANS", in: "a", on: "2026-03-11"),
            Self.decision("COURT", in: "a", on: "2026-03-20", by: "KZ-10", plea),
        ])
        #expect(Self.filled(table, in: "KZ-75") == [2] && Self.filled(table, in: "KZ-10") == [1, 6, 7, 9, 11])
    }

    @Test func aDecisionOnSomePersonsAnAcceptanceAndAnExtensionEndNoCase() throws {
        let rows = [
            Self.offence("a"), Self.decision("ACCEPT", in: "a", on: "2026-03-11"),
            Self.decision("EXTEND", in: "a", on: "2026-03-12"),
            Self.decision("TERM-R", in: "a", on: "2026-03-13", ["persons_only": .integer(1)]), Self.offence("b"),
            Self.decision("SUSP", in: "b", on: "2026-03-14", ["decision_code": .text("3020")]),
        ]
        #expect(Self.filled(try Self.table(rows)) == [1, 2, 14, 16])
        let work = try HandMadeMonthTests.report("1-E", rows: rows)
        let figures = ["1E.01.END", "1E.02.TERM-R", "1E.02.SUSP"].map { HandMadeMonthTests.figure(work, $0) }
        #expect(figures == ["2", "0", "1"])
    }

    @Test func theSecondSectionLeavesOutEarlierOffences() throws {
        let rows = [
            Self.offence("a", on: "2026-01-15"), Self.decision("COURT", in: "a", on: "2026-03-11"), Self.offence("b"),
        ]
        let (all, new) = (try Self.table(rows), try Self.table(rows, section: "1-1"))
        #expect(Self.filled(all) == [1, 2, 6, 7] && Self.filled(new) == [1, 2])
        #expect(all.values(in: nil)[0][0] == 2 && new.values(in: nil)[0][0] == 1)
    }

    @Test func publicPlacesLeaveOutRoadsTheInternetEarlierYearsAndSomeArticles() throws {
        func inStreet(_ name: String, _ article: String, _ more: [String: FactValue] = [:]) -> FactRow {
            let place: [String: FactValue] = ["public_place": .text("PUBLIC"), "street": .integer(1)]
            return Self.offence(name, ",\(article),", place.merging(more) { $1 })
        }
        let rows = [
            inStreet("a", "CC-188"), inStreet("b", "CC-188", ["street": .integer(0)]), inStreet("c", "CC-189"),
            inStreet("d", "CC-345", ["marks": .text(",ROAD,")]), inStreet("e", "CC-190", ["means": .text("INTERNET")]),
            inStreet("f", "CC-188", ["public_place": .text("CLOSED")]),
            inStreet("g", "CC-188", ["event_date": Self.number("2025-12-31")]),
            inStreet("h", "CC-188", ["split_from_case_no": .text("a")]),
        ]
        let totals = try Self.table(rows).values(in: nil)[0]
        #expect([1, 25, 26, 29].map { totals[$0] } == [7, 2, 1, 1])
    }

    @Test func anOffenceWithoutASeverityIsNeitherCrimeNorMisdemeanour() throws {
        let rows = [Self.offence("a", ",CC-188,", ["severity": .absent])]
        #expect(try Self.column(2, rows) == ["ALL": 1, "UNRATED": 1, "chapter 6": 1, "CC-188": 1])
        #expect(HandMadeMonthTests.figure(try HandMadeMonthTests.report("1-M", rows: rows), "1M.02") == "0")
    }

    @Test func aDisappearanceIsACaseButCountsBesideTheOffencesOfEveryForm() throws {
        let rows = [
            Self.offence("a", ",CC-000,", ["severity": .absent]),
            Self.offence("b", ",CC-001,CC-99,", ["severity": .text("ESPGRAVE")]),
        ]
        #expect(
            try Self.column(2, rows) == [
                "ALL": 1, "CRIME": 1, "ESPGRAVE": 1, "chapter 1": 1, "CC-99": 1, "CC-000": 1,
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
        // Only the third offence has no victim's card, so alone it leaves the women unknown.
        #expect(try Self.table(rows).unstated(in: nil).columns[3] == 1)
        #expect(try Self.table([rows[4]]).values(in: nil)[0][3] == nil)
    }

    /// Each case was registered in January. The numbers are the columns in which its offence counts in March.
    @Test(
        arguments: [
            ([], [1]), ([("COURT", "02-10")], []), ([("SUSP-UNK", "02-10")], []), ([("COURT", "04-01")], [1]),
            ([("COURT", "03-31")], [1, 6, 7]), ([("TERM-N", "03-02")], [1, 6, 12]), ([("TERM-R", "03-02")], [13]),
            ([("SUSP-UNK", "03-02")], [1, 14, 15]), ([("SUSP-WANT", "03-02")], [1, 14, 17]),
            ([("TRANS", "03-02")], [1]), ([("SUSP-UNK", "03-02"), ("RESUME", "03-03")], [1]),
            ([("TERM-R", "02-10"), ("RESUME", "02-20")], [1]),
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
        (#""sum":[7,12]"#, #""sum":[7,32]"#, "the section has no column 32 with sources"),
        (#""sum":[7,12]"#, #""sum":[]"#, "a column has either"),
        (#"{"n":31,"#, #"{"n":30,"#, "the column 30 occurs twice"),
        (#""in":["ESPGRAVE"]"#, #""in":["GRAVER"]"#, "the field has no code GRAVER"),
        (#""below":"CC-188""#, #""below":"CC-9999""#, "the row must follow an outline"),
        (#""each":"article""#, #""each":"case_no""#, "the field has no code list"),
    ])
    func aWrongSectionIsReportedAndTheIndicatorsAreStillCounted(text: String, wrong: String, reason: String) throws {
        var source = try #require(EditionSource.embedded().last)
        let forms = String(decoding: try #require(source.files["forms.json"]), as: UTF8.self)
        source.files["forms.json"] = Array(forms.replacing(text, with: wrong, maxReplacements: 1).utf8)
        let form = try #require(try source.load().form("1-M"))
        #expect(form.paperDefect?.reason.hasPrefix(reason) == true && form.sections.isEmpty && form.defect == nil)
    }
}
