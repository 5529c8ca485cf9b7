import CentreState
import Law
@testable import LegalServices
import Records
import Reports
@testable import Roles
import Testing

/// Territories whose data are still missing in a report.
struct ReportCompletenessTests {
    private let march = ReportPeriod("2026-03")!
    private static let inMarch: UInt64 = 1_772_521_200_000
    private static let inApril: UInt64 = inMarch + 40 * 86_400_000

    private func frontier(_ territory: String, _ author: UInt32, _ accepted: UInt64?) -> CountPosition.Frontier {
        CountPosition.Frontier(
            territory: territory, author: AuthorNumber(author), last: accepted == nil ? 0 : 1,
            acceptedMilliseconds: accepted)
    }

    private func behind(
        _ frontiers: [CountPosition.Frontier], contacts: [AuthorNumber: CentreContact] = [:]
    ) -> [String] {
        ReportCompleteness.behind(march, frontiers: frontiers, contacts: contacts).map(\.territory)
    }

    private func missing(
        in report: FinishedReport, _ frontiers: [CountPosition.Frontier], note: String? = nil, infers: Bool = false
    ) -> [String] {
        let coverage = StatedCoverage(frontiers: frontiers, loads: [], today: .last, infersFromCards: infers)
        return ReportCompleteness.missing(in: report, frontiers: frontiers, coverage: coverage, note: note)
    }

    /// The territory began in April 2026. Its loads cover 2020 to 2025.
    @Test(arguments: [
        ("2019-12", false), ("2020", true), ("2023", true), ("2025-12", true), ("2026-01", false), ("2026-H1", false),
        ("2026-04", true), ("2026-05", true),
    ])
    func onlyClosedLoadsCoverPeriodsBeforeTheStart(period: String, isCovered: Bool) throws {
        var began = frontier("KZ-39", 2, Self.inApril)
        began.beganMilliseconds = Self.inApril
        let days = [
            Day(year: 2020, month: 1, day: 1), Day(year: 2023, month: 7, day: 1), Day(year: 2026, month: 1, day: 1),
        ]
        let spans: [(Day?, Day, String)] = [
            (days[1], days[2], "KZ-39"), (days[0], days[1], "KZ-39"), (nil, .last, "KZ-39"), (Day(0), .last, "KZ-10"),
        ]
        let loads = spans.map {
            ClosedLoad(sender: "OLD", until: $1, territories: [$2], cards: 1, completeFrom: $0, closedOn: $1)
        }
        let coverage = StatedCoverage(frontiers: [began], loads: loads, today: .last)
        #expect(coverage.uncovered(in: try #require(ReportPeriod(period)).days).isEmpty == isCovered)
    }

    @Test func aTerritoryIsMissingUntilItHasSentAnEntryAfterThePeriod() {
        let frontiers = [
            frontier("KZ-10", 2, Self.inMarch), frontier("KZ-39", 3, Self.inApril), frontier("KZ-75", 4, nil),
        ]
        #expect(behind(frontiers) == ["KZ-10", "KZ-75"])
    }

    @Test func aTerritoryIsCompleteWhenItReportsAnEmptyBacklogAfterThePeriod() {
        let frontiers = [frontier("KZ-10", 2, Self.inMarch)]
        var contact = CentreContact(isConnected: true, heardMilliseconds: Self.inApril, refusal: nil)
        func report(_ backlog: UInt64?, at milliseconds: UInt64) -> [String] {
            contact.report(
                backlog: backlog, after: 1, Moment(wallMilliseconds: milliseconds, steadyMilliseconds: milliseconds))
            return behind(frontiers, contacts: [AuthorNumber(2): contact])
        }
        #expect(report(0, at: Self.inMarch) == ["KZ-10"])
        // A hello contains no backlog, and the line can close before the first report.
        #expect(report(nil, at: Self.inApril) == ["KZ-10"])
        #expect(report(7, at: Self.inApril) == ["KZ-10"])
        #expect(report(0, at: Self.inApril) == [])
        #expect(report(nil, at: Self.inApril + 1) == [])
    }

    /// The restored node starts in April. Then it adds documents of March with their old dates.
    @Test func aRestoredTerritoryIsMissingUntilItHasMovedItsEarlierEntries() {
        var restored = frontier("KZ-10", 2, Self.inApril)
        restored.isRestoring = true
        #expect(behind([restored]) == ["KZ-10"])
        var contact = CentreContact(isConnected: true, heardMilliseconds: Self.inApril, refusal: nil)
        func report(isRestoring: Bool) -> [String] {
            contact.report(
                backlog: 0, isRestoring: isRestoring, after: 1,
                Moment(wallMilliseconds: Self.inApril, steadyMilliseconds: Self.inApril))
            return behind([restored], contacts: [AuthorNumber(2): contact])
        }
        #expect(report(isRestoring: true) == ["KZ-10"])
        // A new document of April comes before the earlier ones.
        restored.isRestoring = false
        #expect(report(isRestoring: true) == ["KZ-10"])
        restored.isRestoring = true
        #expect(report(isRestoring: false) == [])
    }

    @Test func anOldReportOfARestoreDoesNotCountIfLaterEntriesHaveArrived() {
        var restored = frontier("KZ-10", 2, Self.inApril)
        var contact = CentreContact(isConnected: true, heardMilliseconds: Self.inApril, refusal: nil)
        contact.report(
            backlog: 3, isRestoring: true, after: restored.last,
            Moment(wallMilliseconds: Self.inApril, steadyMilliseconds: Self.inApril))
        contact.isConnected = false
        restored.last += 3
        #expect(behind([restored], contacts: [AuthorNumber(2): contact]) == ["KZ-10"])
        restored.last += 1
        #expect(behind([restored], contacts: [AuthorNumber(2): contact]) == [])
    }

    @Test func aClosedBodyIsNeverMissing() {
        var closed = frontier("KZ-10", 2, Self.inMarch)
        closed.isClosed = true
        #expect(behind([closed]) == [])
    }

    @Test func aTerritoryWithoutANodeIsMissingInEveryReport() throws {
        let edition = try Catalogue.embedded().newest
        let counting = try FormCounting(form: try #require(edition.form("1-M")), edition: edition, period: march)
        let frontiers = [frontier("KZ-10", 2, Self.inMarch), frontier("KZ-39", 3, Self.inApril)]
        let report = counting.report(
            territories: frontiers.map(\.territory), answers: counting.plans.map { _ in [] })
        func missing(_ note: String?) -> [String] {
            self.missing(in: report, frontiers, note: note)
        }
        let others = edition.regions.map(\.code).filter { $0 != "KZ-39" }.sorted()
        #expect(missing(nil) == others)
        #expect(missing("without KZ-10") == others)
        // The line of KZ-10 proved to the act that nothing was left to send.
        #expect(missing("late cards") == others.filter { $0 != "KZ-10" })
    }

    /// KZ-10 and KZ-39 joined in April. KZ-39 has also registered a card of March.
    @Test func cardsCoverAPeriodBeforeTheStartOnlyWhileARegisterIsUnconfirmed() throws {
        let edition = try Catalogue.embedded().newest
        let counting = try FormCounting(form: try #require(edition.form("1-M")), edition: edition, period: march)
        var frontiers = [
            frontier("KZ-10", 2, Self.inApril), frontier("KZ-39", 3, Self.inApril), frontier("KZ-75", 4, Self.inApril),
        ]
        for (place, began) in [Self.inApril, Self.inApril, Self.inMarch].enumerated() {
            frontiers[place].beganMilliseconds = began
        }
        let card = CountRow(groups: [.text("KZ-39")], value: 1)
        let report = counting.report(
            territories: frontiers.map(\.territory), answers: counting.plans.map { _ in [card] })
        #expect(self.missing(in: report, frontiers).contains("KZ-39"))
        let missing = self.missing(in: report, frontiers, infers: true)
        #expect(missing.contains("KZ-10") && !missing.contains("KZ-39") && !missing.contains("KZ-75"))
        frontiers[0].isClosed = true
        #expect(!self.missing(in: report, frontiers).contains("KZ-10"))
    }

    /// The act had no figures of KZ-39 and KZ-75. Later a card of March came from KZ-75.
    @Test func aTerritoryThatJoinedAfterTheActIsUnknownUntilItHasRecords() throws {
        let edition = try Catalogue.embedded().newest
        let counting = try FormCounting(form: try #require(edition.form("1-M")), edition: edition, period: march)
        let card = CountRow(groups: [.text("KZ-75")], value: 1)
        let report = counting.report(
            territories: ["KZ-10", "KZ-39", "KZ-75"], answers: counting.plans.map { _ in [card] })
        let act = FiledReport(
            form: "1-M", period: "2026-03", note: "", position: 1,
            figures: [.init(indicator: "1M.01", territory: "KZ-10", value: 0)])
        #expect(ReportCompleteness.joined(after: act, in: report) == ["KZ-39"])
        #expect(ReportCompleteness.joined(after: nil, in: report).isEmpty, "no act has judged the period")
    }

    @Test(arguments: [
        ("without KZ-10: no line", true), ("(kz-10)", true), ("late cards", false), ("without KZ-100", false),
        ("", false),
    ])
    func aNoteNamesAMissingTerritoryByItsCode(note: String, isNamed: Bool) throws {
        let silent = try #require(
            ReportCompleteness.behind(march, frontiers: [frontier("KZ-10", 2, nil)], contacts: [:]).first)
        #expect(silent.isNamed(in: note) == isNamed && silent.through == "nothing yet")
    }
}
