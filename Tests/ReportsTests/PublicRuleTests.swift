import HandMade
import Law
import Testing

@testable import Reports

/// Checks the figures that leave the body.
struct PublicRuleTests {
    private static func report(
        _ key: String, _ rows: [FactRow], period: String = "2026-Q1", isPublishedAlone: Bool = false
    ) throws -> FinishedReport {
        let edition = try PeriodTests.edition.get()
        let counting = try FormCounting(
            form: #require(edition.form(key)), edition: edition, period: #require(ReportPeriod(period)))
        let (tables, open) = (FactTables(rows), try PublicCounting(counting, isPublishedAlone: isPublishedAlone))
        return open.report(
            counting.report(territories: ["KZ-10", "KZ-75"]) { tables.answer($0) },
            answers: open.plans.map(tables.answer))
    }

    private static func figure(_ report: FinishedReport, _ names: String?...) -> String? {
        let all = names + [nil, nil, nil]
        return HandMadeMonthTests.figure(report, all[0] ?? "", all[1], all[2], all[3])
    }

    /// Returns cards of different persons and cases.
    private static func cards(
        _ count: Int, _ kind: String, _ territory: String, first: Int = 0, _ texts: [String: String],
        _ numbers: [String: Int64] = [:]
    ) -> [FactRow] {
        (first..<first + count).map { number in
            var values = texts.mapValues(FactValue.text).merging(numbers.mapValues(FactValue.integer)) { $1 }
            values["case_no"] = .text("c\(number)")
            return HandMadeMonth.row(
                kind, "A/\(number)", territory, "2026-03-02", subjects: [1: Int64(number + 1)], values)
        }
    }

    @Test func everyFormHasFiguresForThePublicAndRoundsItsPersons() throws {
        var rounded: [String] = []
        for form in try PeriodTests.edition.get().forms where !form.indicators.isEmpty {
            let report = try Self.report(form.key, HandMadeMonth.rows())
            for figure in report.figures where figure.unit == "PERSON" {
                #expect(figure.unscaled?.isMultiple(of: 5) == true, "\(figure)")
            }
            rounded += report.heads.filter {
                $0.unit != "PERSON" && PublicRule($0, of: form, in: report.edition) == .rounded
            }.map(\.code)
        }
        // Offences by citizenship, age or intoxication of a person.
        #expect(rounded == ["CIS3.01", "CIS3.01.CIS", "CIS3.03", "CIS3.21", "CIS1.01.MINOR", "CIS1.01.ALCO"])
    }

    /// January to March minus January to February would be the fine of one person.
    @Test func aCumulativeSumNeedsEnoughCasesInItsLastMonth() throws {
        func fines(_ count: Int, on day: String) -> [FactRow] {
            (0..<count).map {
                HandMadeMonth.row(
                    "AD-1", "A/\(day)/\($0)", "KZ-75", day, ["outcome": .text("FINE"), "fine_tenge": .integer(100)])
            }
        }
        for (inMarch, sum) in [(1, ""), (5, "11.00")] {
            let rows = fines(6, on: "2027-02-02") + fines(inMarch, on: "2027-03-02")
            #expect(Self.figure(try Self.report("1-AD", rows, period: "2027-Q1"), "1AD.03.SUM", "KZ-75") == sum)
            let published = try Self.report("1-AD", rows, period: "2027-Q1", isPublishedAlone: true)
            #expect(Self.figure(published, "1AD.03.SUM", "KZ-75") == "\(6 + inMarch).00")
        }
    }

    @Test func personsAreRoundedEachFromTheTrueValueAndCasesAreExact() throws {
        let fine = ["outcome": "FINE", "offender": "PERSON"]
        let rows =
            Self.cards(2, "AD-1", "KZ-10", fine.merging(["articles_code": ",AC-73,"]) { $1 }, ["fine_tenge": 100])
            + Self.cards(
                6, "AD-1", "KZ-75", first: 2, fine.merging(["articles_code": ",AC-590,"]) { $1 }, ["fine_tenge": 100])
        let report = try Self.report("1-AD", rows)
        func all(_ indicator: String) -> [String?] {
            [nil, "KZ-10", "KZ-75"].map { Self.figure(report, indicator, $0) }
        }
        #expect(all("1AD.01") == ["8", "2", "6"])
        #expect(all("1AD.02.P") == ["10", "0", "5"])
        #expect(all("1AD.03.SUM") == ["8.00", "", "6.00"])
        #expect(Self.figure(report, "1AD.01", "KZ-10", "articles.code", "AC-73") == "2")
        #expect(Self.figure(report, "1AD.02.P", nil, "articles.code", "AC-73") == nil, "a row would tell of 1 or 2")
    }

    /// A reader subtracts territories, parts, periods and revisions. Other fines of the single case give the same
    /// publications, so no calculation finds the true one.
    @Test func noSuppressedSumFollowsFromThePublishedOnes() throws {
        func published(_ hidden: Int64) throws -> [String] {
            func fine(_ id: Int, _ territory: String, _ day: String, _ amount: Int64) -> FactRow {
                HandMadeMonth.row(
                    "AD-1", "A/\(id)", territory, day, ["outcome": .text("FINE"), "fine_tenge": .integer(amount)])
            }
            let others = (0..<12).map { fine($0, "KZ-75", $0 < 6 ? "2027-01-12" : "2027-02-02", 2_162_500) }
            let revised = others + [fine(12, "KZ-10", "2027-02-03", hidden)]
            return try [(others, "2027-01"), (others, "2027-2M"), (revised, "2027-2M"), (revised, "2027-02")].flatMap {
                rows, period -> [String] in
                let report = try Self.report("1-AD", rows, period: period)
                #expect(Self.figure(report, "1AD.03.SUM") != "" && Self.figure(report, "1AD.03.SUM", "KZ-10") == "")
                return report.figures.map { "\($0.indicator) \($0.territory ?? "") \($0.cut?.code ?? "") \($0.text)" }
            }
        }
        let seen = try published(4_325_000)
        #expect(try [4_000_000, 4_325_001, 4_500_000].allSatisfy { try published($0) == seen })
    }

    @Test func everySumAndMeanIsRoundedByAStepThatHidesACase() {
        #expect(PublicRule.sum.value(123_456_789, cases: 7) == 120_000_000)
        #expect(PublicRule.sum.value(-123_456_789, cases: 2_000) == -123_500_000)
        #expect(PublicRule.sum.value(7, cases: 6) == 5)
        #expect(PublicRule.mean.value(543, cases: 7) == 500)
        #expect(PublicRule.mean.value(543, cases: 4) == nil)
    }

    /// 1 of 27 would be 3.70 %, which few other counts give.
    @Test(arguments: [(1, 24, ""), (1, 27, "0.00"), (2, 26, "0.00"), (3, 27, "20.00"), (7, 25, "20.00")])
    func aShareOfPersonsTellsNoMoreThanItsRoundedCounts(acquitted: Int, all: Int, share: String) throws {
        let rows =
            Self.cards(acquitted, "CT-1", "KZ-75", ["instance": "FIRST", "outcome": "ACQ"])
            + Self.cards(all - acquitted, "CT-1", "KZ-75", first: acquitted, ["instance": "FIRST", "outcome": "CONV"])
        #expect(Self.figure(try Self.report("1", rows), "F1.04", "KZ-75") == share)
    }

    @Test(
        arguments: [
            (["CC-188", "CC-99"], ["1"], "ESPGRAVE", "CC-99"), (["CC-188", "CC-293"], ["1", "2"], "GRAVE", "CC-293"),
            (["CC-188", "CC-293"], ["1", "2"], "MEDIUM", "CC-188"), (["CC-188", "CC-190"], ["2"], "MEDIUM", "CC-188"),
            (["CC-188", "CC-192"], [""], nil, "CC-192"), (["CC-188", "CC-9999"], ["1"], "ESPGRAVE", "CC-9999"),
        ] as [([String], [String], String?, String)])
    func anOffenceCountsOnceUnderItsGravestArticle(
        articles: [String], parts: [String], severity: String?, gravest: String
    ) throws {
        func set(_ elements: [String]) -> String { "," + elements.joined(separator: ",") + "," }
        let pairs = articles.flatMap { article in parts.map { article + "/" + $0 } }
        var texts = ["articles_code": set(articles), "articles_code_part": set(pairs)]
        texts["severity"] = severity
        let report = try Self.report("1-M", Self.cards(1, "CR-1", "KZ-10", texts))
        let own = report.figures.filter { $0.indicator == "1M.01" && $0.cut?.name == "articles.code" }
        #expect(own.map(\.territory) == [nil, "KZ-10"])
        #expect(own.allSatisfy { $0.cut?.code == gravest && $0.unscaled == 1 }, "\(own.map(\.cut?.code))")
    }

    @Test(arguments: [
        (",CC-188/1,CC-190/3,", "GRAVE", "CC-190"), (",CC-188/3,CC-190/1,", "GRAVE", "CC-188"),
        (",CC-188/,CC-190/3,", "GRAVE", "CC-190"), (",CC-188/2,CC-190/2,", "MEDIUM", "CC-188"),
    ])
    func aGravePartCountsOnlyForItsOwnArticle(pairs: String, severity: String, gravest: String) throws {
        let texts = ["articles_code": ",CC-188,CC-190,", "articles_code_part": pairs, "severity": severity]
        let report = try Self.report("1-M", Self.cards(1, "CR-1", "KZ-10", texts))
        let own = report.figures.filter { $0.indicator == "1M.01" && $0.cut?.name == "articles.code" }
        #expect(own.map(\.cut?.code) == [gravest, gravest])
    }

    @Test(arguments: [(1, nil), (12, "10")] as [(Int, String?)])
    func aSettlementHasTheLowestNumberOfItsBand(cases: Int, band: String?) throws {
        let rows = Self.cards(cases, "CR-1", "KZ-10", ["articles_code": ",CC-188,"], ["settlement": 1_519_422])
        let report = try Self.report("1-M", rows)
        #expect(
            report.figures.filter { $0.indicator == "1M.01" && $0.cut?.name == "settlement" }.map(\.text)
                == (band.map { [$0] } ?? []))
    }

    @Test func noSmallCountFollowsFromTheBandsOfTheOthers() {
        for seed in 0..<12 * 12 * 12 {
            let counts = [seed % 12, seed / 12 % 12, seed / 144].map { Int64($0) }
            let total = counts.reduce(0, +)
            let shown = SettlementBands.shown(counts, total: total)
            #expect(shown.allSatisfy { counts[$0] >= 5 })
            let lowest = shown.reduce(0) { $0 + SettlementBands.lowest(of: counts[$1]) }
            let others = total - shown.reduce(0) { $0 + counts[$1] }
            #expect(shown.isEmpty || others == 0 || total - lowest >= 5, "\(counts) shows \(shown)")
        }
    }

    /// Almaty and Shymkent have two settlements each. With 12 cases, of which one has 5 to 9, the other has 3 or 4.
    @Test func theBandOfOneOfTwoSettlementsLeavesTheOtherOpen() {
        var possible: [[Int64]: [[Int64]]] = [:]
        for total in Int64(5)...60 {
            for first in 0...total {
                let counts = [first, total - first]
                let shown = SettlementBands.shown(counts, total: total)
                guard !shown.isEmpty else { continue }
                let bands = counts.indices.map { shown.contains($0) ? SettlementBands.lowest(of: counts[$0]) : 0 }
                possible[[total] + bands, default: []].append(counts)
            }
        }
        #expect(possible.count > 100)
        for (seen, all) in possible {
            for place in 0...1 where all.contains(where: { (1...4).contains($0[place]) }) {
                let values = all.map { $0[place] }
                #expect((values.max() ?? 0) - (values.min() ?? 0) >= 4, "\(seen) leaves \(values)")
            }
        }
    }

    @Test(
        arguments: [
            ("9 месяцев 2026", "2026-9M"), ("за 2025 год", "2025"), ("2026 жылғы III тоқсан", "2026-Q3"),
            ("3-й квартал 2026 г.", "2026-Q3"), ("первое полугодие 2026 года", "2026-H1"), ("03.2026", "2026-03"),
            ("январь–ноябрь 2026", "2026-11M"), ("July to September 2026", "2026-Q3"), ("2026 жылғы 9 ай", "2026-9M"),
            ("2026 жылғы қазан айы", "2026-10"), ("2026-Q3", "2026-Q3"), ("весна 2026", nil), ("2025-2026", nil),
            ("5 квартал 2026", nil), ("март–май 2026", nil), ("9 месяцев", nil), ("", nil),
        ] as [(String, String?)])
    func aPeriodIsReadAsPeopleWriteIt(text: String, period: String?) {
        #expect(ReportPeriod(reading: text)?.text == period)
    }
}
