import Contract
import Law
import Records
import Reports
import Testing

@testable import LegalServices

/// Checks that cumulative periods and shorter terms make no earlier filing late.
struct FilingDutiesTests {
    private let catalogue: Catalogue
    private var placed = FiledReports()

    init() throws { catalogue = try Catalogue.embedded() }

    private mutating func file(_ key: String, _ period: String, on day: String, isFormer: Bool) throws {
        let form = try #require(catalogue.newest.form(key))
        let report = FiledReport(
            form: key, period: period, note: "", position: 1, figures: isFormer ? [] : [.init(methodOf: form)])
        let act = Decision.Act(number: "1", date: try #require(Day(text: day)), basis: "Order 25", officer: "o")
        placed.apply(Decision(act: act, matter: .reportPlaced(report)))
    }

    /// Returns the period, due day and lateness of each filing that is due in these days.
    private func rows(_ key: String, _ from: String, _ to: String) throws -> [String] {
        let (first, last) = (try #require(Day(text: from)), try #require(Day(text: to)))
        return FilingDuties(placed, catalogue).rows(due: first...last, asOf: last).filter { $0.form == key }.map {
            "\($0.period) \($0.due)" + ($0.isLate || $0.isPlacedLate ? " late" : "")
        }
    }

    @Test func theMonthsOfAFormerQuarterAreNotDue() throws {
        #expect(
            try rows("1-AD", "2026-10-01", "2027-02-28") == [
                "2026-9M 2026-10-20 late", "2026 2027-01-20 late", "2027-01 2027-02-12 late",
            ])
    }

    @Test mutating func aFormerFilingMeetsItsDutyOnItsFormerDay() throws {
        try file("1-M", "2027-02", on: "2027-03-05", isFormer: true)
        #expect(
            try rows("1-M", "2027-03-01", "2027-05-31") == [
                "2027-02 2027-03-05", "2027-Q1 2027-04-05 late", "2027-4M 2027-05-04 late",
            ])
        #expect(try rows("1-AD", "2027-02-01", "2027-05-31") == ["2027-Q1 2027-04-20 late", "2027-4M 2027-05-12 late"])
        try file("1-M", "2027-2M", on: "2027-06-01", isFormer: false)
        #expect(try rows("1-M", "2027-03-01", "2027-03-31") == ["2027-2M 2027-03-05"])
    }

    @Test mutating func aFormerFilingKeepsTheSumsOfItsPeriodAndYear() throws {
        for period in ["2026-Q1", "2026-Q3", "2026-Q4"] { try file("1-AD", period, on: "2027-01-20", isFormer: true) }
        try file("1-AD", "2027-Q1", on: "2027-04-12", isFormer: false)
        let (form, duties) = (try #require(catalogue.newest.form("1-AD")), FilingDuties(placed, catalogue))
        let periods = ["2026-Q1", "2026-9M", "2026", "2027-Q1"].compactMap { ReportPeriod($0) }
        #expect(periods.map { duties.isPublishedAlone($0, of: form) } == [true, false, true, false])
    }

    @Test mutating func aSingleMonthNoLongerMeetsTheDuty() throws {
        try file("1-M", "2027-02", on: "2027-03-02", isFormer: false)
        #expect(try rows("1-M", "2027-03-01", "2027-03-31") == ["2027-2M 2027-03-04 late"])
    }
}
