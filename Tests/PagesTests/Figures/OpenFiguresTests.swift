import Contract
import Law
import Reports
import Testing

@testable import Pages

/// Checks that public files give no small count away.
struct OpenFiguresTests {
    static let edition = Result { try Catalogue.embedded().newest }

    @Test func noSmallCountFollowsFromTheBandsOfTheOthers() {
        for seed in 0..<12 * 12 * 12 {
            let counts = [seed % 12, seed / 12 % 12, seed / 144].map { Int64($0) }
            let total = counts.reduce(0, +)
            let shown = SettlementBand.shown(counts, total: total)
            #expect(!shown.contains { PublishedCounts.isSmall(counts[$0]) })
            let lowest = shown.reduce(Int64(0)) { sum, place in
                sum + (SettlementBand.limits.last { $0 <= counts[place] } ?? 0)
            }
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
                let shown = SettlementBand.shown(counts, total: total)
                guard !shown.isEmpty else { continue }
                let bands = counts.indices.map { place -> Int64 in
                    shown.contains(place) ? SettlementBand.limits.last { $0 <= counts[place] } ?? 0 : 0
                }
                possible[[total] + bands, default: []].append(counts)
            }
        }
        #expect(possible.count > 100)
        for (seen, all) in possible {
            for place in 0...1 where all.contains(where: { PublishedCounts.isSmall($0[place]) }) {
                let values = all.map { $0[place] }
                #expect((values.max() ?? 0) - (values.min() ?? 0) >= 4, "\(seen) leaves \(values)")
            }
        }
    }

    @Test func thePublicMapHasBandsInPlaceOfTheCountsOfSettlements() async throws {
        let node = CountedNode(edition: try Self.edition.get(), counts: [3, 40, 60])
        let site = try await node.withDue().site()
        let file = try #require(site.files.first { $0.path == "en/1-M/2026-11.geojson" })
        guard case .array(let features) = try JSONReader.read(file.bytes)["features"] else {
            Issue.record("the map is empty")
            return
        }
        let settlements = features.compactMap { $0["properties"] }.filter { $0["settlement"] != nil }
        #expect(!settlements.isEmpty)
        #expect(settlements.allSatisfy { $0["at_least"] == .integer(100) && $0["1M.01"] == nil })
    }

    @Test func thePublicPageHidesSmallCountsAndWhatLeadsToThem() async throws {
        let node = CountedNode(edition: try Self.edition.get(), counts: [3, 40, 60])
        let site = try await node.withDue().site()
        let texts = Dictionary(
            site.files.map { ($0.path, String(decoding: $0.bytes, as: UTF8.self)) },
            uniquingKeysWith: { first, _ in first })
        #expect(texts["esep.css"]?.isEmpty == false && texts["index.html"] != nil)
        // Each of the three figures hides its small count and one more.
        #expect(texts["en/about.html"]?.contains("Hidden: 6 of 68 numbers (8.8\u{A0}%).") == true)
        for language in Language.allCases {
            let page = try #require(texts["\(language.rawValue)/1-M/2026-11.html"])
            #expect(page.contains("<td>·</td>") && !page.contains("<td>3</td>") && !page.contains("<td>40</td>"))
            #expect(!page.contains("<form"))
            let table = try #require(texts["\(language.rawValue)/1-M/2026-11.csv"])
            #expect(table.contains(",KZ-10,,,\r\n") && !table.contains(",KZ-10,,,3\r\n"))
            #expect(texts["\(language.rawValue)/index.html"]?.contains("1-M/2026-11.html") == true)
        }
    }

    /// Form 11 showed five ages of 484 persons, and form 12 the 5 minors. So 2 persons stayed for two hidden ages.
    @Test func aHiddenAgeDoesNotFollowFromAnotherForm() async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [2000])
        let ages: [String: Int64] = [
            "14": 5, "18": 1, "21": 200, "30": 150, "40": 100, "50": 20, "60": 7, "NONE": 1,
        ]
        for indicator in node.edition.form("12")?.indicators ?? [] { node.exact[indicator.code + " KZ-71"] = 0 }
        for (age, count) in ages { node.exact["F11.02.\(age) KZ-71"] = count }
        let others: [String: Int64] = ["F11.01": 484, "F11.01.F": 60, "F12.01": 5, "F12.02.16": 5]
        for (figure, count) in others { node.exact[figure + " KZ-71"] = count }
        node.due = node.withDue("11", "2026-Q3").due + node.withDue("12", "2026-Q3").due
        let site = try await node.site(["11", "12"])
        func shown(_ figure: String, form: String) throws -> Int64? {
            try Self.value(figure, "KZ-71", in: site, "\(form)/2026-Q3")
        }
        var (rest, hidden): (Int64, Int64) = (484, 0)
        for age in ages.keys {
            var known = try shown("F11.02." + age, form: "11")
            if known == nil, age == "14" { known = try shown("F12.01", form: "12") }
            rest -= known ?? 0
            if known == nil { hidden += 1 }
        }
        let (one, many) = (try shown("F11.02.18", form: "11"), try shown("F11.02.21", form: "11"))
        #expect(one == nil && many == 200)
        // Each hidden age can have 1 person, or all but those of the others.
        let total = try shown("F11.01", form: "11")
        #expect(total == nil || rest - hidden >= 4, "\(rest) persons for \(hidden) ages")
    }

    /// Returns a number of the public files; nil if it is hidden.
    static func value(
        _ figure: String, _ territory: String, in site: OpenSite, _ page: String
    ) throws -> Int64? {
        let file = try #require(site.files.first { $0.path == "en/\(page).csv" }, "\(page)")
        let rows = String(decoding: file.bytes, as: UTF8.self).split(whereSeparator: \.isNewline)
        let row = try #require(rows.first { $0.contains(",\(figure),") && $0.contains(",\(territory),") })
        return row.split(separator: ",", omittingEmptySubsequences: false).last.flatMap { Int64($0) }
    }

    /// A monthly and a quarterly form count the same cards, so the quarter and two months give the third month away.
    @Test func aSmallMonthDoesNotFollowFromItsQuarter() async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [2000])
        node.exact = ["1M.01 KZ-10 2026-07": 3, "1M.02 KZ-10 2026-07": 0, "1M.03 KZ-10 2026-07": 0]
        node.due = node.withDue("1-M", "2026-07", "2026-08", "2026-09").due + node.withDue("CIS-1", "2026-Q3").due
        let site = try await node.site(["1-M", "CIS-1"])
        #expect(try Self.value("1M.01", "KZ-10", in: site, "1-M/2026-07") == nil)
        let others = [
            try Self.value("1M.01", "KZ-10", in: site, "1-M/2026-08"),
            try Self.value("1M.01", "KZ-10", in: site, "1-M/2026-09"),
            try Self.value("CIS1.01", "KZ-10", in: site, "CIS-1/2026-Q3"),
        ]
        #expect(others.contains(nil), "\(others)")
    }

    /// The other months and the quarter, which is on the page of another form, would give the month away.
    @Test func aSmallPartOfAMonthDoesNotFollowFromItsQuarter() async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [2000])
        node.exact = [
            "1M.01 ESPGRAVE 2026-07": 400, "1M.01 ESPGRAVE 2026-08": 500, "1M.01 ESPGRAVE 2026-09": 3,
            "CIS1.01 ESPGRAVE 2026-Q3": 903,
        ]
        node.due = node.withDue("1-M", "2026-07", "2026-08", "2026-09").due + node.withDue("CIS-1", "2026-Q3").due
        let site = try await node.site(["1-M", "CIS-1"])
        #expect(try Self.value("1M.01", "ESPGRAVE", in: site, "1-M/2026-09") == nil)
        let others = [
            try Self.value("1M.01", "ESPGRAVE", in: site, "1-M/2026-07"),
            try Self.value("1M.01", "ESPGRAVE", in: site, "1-M/2026-08"),
            try Self.value("CIS1.01", "ESPGRAVE", in: site, "CIS-1/2026-Q3"),
        ]
        #expect(others.contains(nil), "\(others)")
        var shown = 0
        for severity in ["MISD", "MINOR", "MEDIUM", "GRAVE"] {
            if try Self.value("1M.01", severity, in: site, "1-M/2026-09") != nil { shown += 1 }
        }
        #expect(shown > 0, "a small part hides the whole breakdown")
    }

    /// Three equal fines would be known by their sum.
    @Test(arguments: [3, 300]) func aSumOfMoneyIsHiddenBesideASmallCount(cases: Int64) async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [30_000])
        for region in node.edition.regions { node.exact["1N.05.CASES " + region.code] = 0 }
        node.exact["1N.05.CASES KZ-10"] = cases
        let site = try await node.withDue("1-N").site(["1-N"])
        let sum = try Self.value("1N.05.FINES", "KZ", in: site, "1-N/2026-11")
        #expect((sum == nil) == (cases == 3))
    }

    /// The breakdown by outcome hides three fines, which their sum would tell.
    @Test(arguments: [3, 300]) func aSumOfMoneyIsHiddenBesideASmallPart(fines: Int64) async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [2000]).withDue("1-AD", "2026-Q3")
        node.furtherParts = [("outcome", "WARN", 400), ("outcome", "FINE", fines), ("outcome", "ARR", 500)]
        let site = try await node.site(["1-AD"])
        #expect(try Self.value("1AD.01", "KZ", in: site, "1-AD/2026-Q3") != nil)
        let sum = try Self.value("1AD.03.SUM", "KZ", in: site, "1-AD/2026-Q3")
        #expect((sum == nil) == (fines == 3))
    }

    /// The page has no breakdown of these cases by outcome, and so no number of fines.
    @Test(arguments: [3, 300]) func aSumOfMoneyIsHiddenIfFewCasesAreBehindIt(fines: Int64) async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [30_000]).withDue("1-N")
        node.dividedFigure = "1N.05.CASES"
        node.furtherParts = [("outcome", "WARN", 400), ("outcome", "FINE", fines)]
        let site = try await node.site(["1-N"])
        #expect(try Self.value("1N.05.CASES", "KZ", in: site, "1-N/2026-11") != nil)
        let sum = try Self.value("1N.05.FINES", "KZ", in: site, "1-N/2026-11")
        #expect((sum == nil) == (fines == 3))
    }

    /// Some of the 40 cases had no term, so no page has the whole of this share. 97.37 % of at most 40 are all but one.
    @Test(arguments: [40, 4_000]) func aShareIsHiddenIfItLeavesFewCases(cases: Int64) async throws {
        var node = CountedNode(edition: try Self.edition.get()).withDue("2", "2026-Q3")
        for indicator in node.edition.form("2")?.indicators ?? [] {
            for region in node.edition.regions { node.exact["\(indicator.code) \(region.code)"] = 0 }
            node.exact[indicator.code + " KZ-10"] = cases
        }
        node.exact["F2.04.SHARE KZ-10"] = 9_737
        let site = try await node.site(["2"])
        #expect(try Self.value("F2.01", "KZ", in: site, "2/2026-Q3") == cases)
        let share = try Self.value("F2.04.SHARE", "KZ", in: site, "2/2026-Q3")
        #expect((share == nil) == (cases == 40))
    }

    /// The site can know fewer indicators than the node while an edition is enacted.
    @Test(arguments: [false, true])
    func aSmallCountOfALaterIndicatorStaysHidden(isKnown: Bool) async throws {
        let newest = try Catalogue.embedded().newest
        let place = try #require(newest.form("1-N")?.indicators.firstIndex { $0.code == "1N.21" })
        let node = CountedNode(edition: newest, counts: [3 * Int64(place + 1)])
        let known = try isKnown ? Catalogue.embedded() : ReleasedLaw.catalogue(at: 3, of: .first)
        let site = try await OpenSite(
            forms: ["1-N"], node: node.withDue("1-N"), catalogue: known, now: 1_797_750_000_000)
        let table = try #require(site.files.first { $0.path == "en/1-N/2026-11.csv" })
        let rows = String(decoding: table.bytes, as: UTF8.self).split(whereSeparator: \.isNewline)
        let added = rows.filter { $0.contains(",1N.21,") }
        #expect(added.isEmpty != isKnown)
        #expect(!added.contains { $0.hasSuffix(",KZ-10,,,3") })
        #expect(rows.contains { $0.contains(",1N.01,") })
    }

    /// Readers may have kept the withdrawn page of July, whose small count other months protect.
    @Test func aWithdrawnPageChangesNothingOnOtherPages() async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [2000])
        node.exact = ["1M.01 KZ-10 2026-07": 3, "1M.02 KZ-10 2026-07": 0, "1M.03 KZ-10 2026-07": 0]
        node.due = node.withDue("1-M", "2026-07", "2026-08", "2026-09").due + node.withDue("CIS-1", "2026-Q3").due
        func others() async throws -> [Int64?] {
            let site = try await node.site(["1-M", "CIS-1"])
            #expect(site.refusals.map(\.period) == (node.checks.isEmpty ? [] : ["2026-07"]))
            return [
                try Self.value("1M.01", "KZ-10", in: site, "1-M/2026-08"),
                try Self.value("1M.01", "KZ-10", in: site, "1-M/2026-09"),
                try Self.value("CIS1.01", "KZ-10", in: site, "CIS-1/2026-Q3"),
            ]
        }
        let shown = try await others()
        #expect(shown.contains(nil))
        // A late card of another territory.
        node.exact["1M.01 KZ-15 2026-07"] = 2_201
        node.checkedPeriod = "2026-07"
        node.checks = [("KZ", 57_003), ("KZ-15", 2_200)].map { territory, count in
            ReportRunAnswer.Check(
                code: "V906", severity: "E", message: "changed", indicator: "1M.01", territory: territory, cut: "",
                expected: count, found: count + 1)
        }
        #expect(try await others() == shown)
    }

    /// Readers have the quarter, which gives July away together with August and September.
    @Test func aFormThatIsNoLongerWrittenStaysProtected() async throws {
        var node = CountedNode(edition: try Self.edition.get(), counts: [2000])
        node.exact = ["1M.01 KZ-10 2026-07": 3, "1M.02 KZ-10 2026-07": 0, "1M.03 KZ-10 2026-07": 0]
        node.due = node.withDue("1-M", "2026-07", "2026-08", "2026-09").due + node.withDue("CIS-1", "2026-Q3").due
        let (both, one) = (try await node.site(["1-M", "CIS-1"]), try await node.site(former: ["CIS-1"]))
        #expect(one.counts.extent.all == both.counts.extent.all, "the former pages are not judged")
        #expect(one.counts.extent.hidden == both.counts.extent.hidden)
        #expect(!one.files.contains { $0.path.contains("CIS-1") })
        for month in ["2026-07", "2026-08", "2026-09"] {
            let shown = try [one, both].map { try Self.value("1M.01", "KZ-10", in: $0, "1-M/" + month) }
            #expect(shown[0] == shown[1], "\(month)")
        }
    }
}
