import Contract
import Terminal
import Testing

@testable import ClientCommands

/// Tests of the figures of a form as a table and as CSV.
struct ReportFiguresTests {
    private func report(_ period: String, _ figures: [(String?, JSONValue)]) -> ReportRunAnswer {
        ReportRunAnswer(
            form: "1-M", name: "Offences", period: period, edition: "2024-01-01", position: 7, moment: "",
            freshness: [],
            figures: figures.map { period, value in
                ReportRunAnswer.Figure(
                    indicator: "1M.01", label: "=Registered", unit: "offence", territory: "KZ", value: value,
                    period: period)
            }, parts: [], checks: [], placed: [])
    }

    @Test func anUnknownCellOfASectionIsNoZeroInAnyFormat() throws {
        var report = report("2026-11", [(nil, .integer(12))])
        #expect(ReportSectionGrid(report) == nil)
        report.section = ReportSection(
            code: "1", name: "By article", unit: "OFFENCE", territory: "KZ",
            columns: [.init(number: 2, label: "All", lacks: nil), .init(number: 8, label: "Some", lacks: "no field")],
            rows: [.init(code: "CC-188", label: "theft", depth: 1, values: [0, nil])])
        let grid = try #require(ReportSectionGrid(report))
        #expect(grid.text.contains("  CC-188  0  –  theft") && grid.text.contains("8  Some [unknown: no field]"))
        #expect(
            report.csv().split(separator: "\r\n").dropFirst() == [
                "1-M,2026-11,2024-01-01,1.2,All,OFFENCE,KZ,row,CC-188,0",
                "1-M,2026-11,2024-01-01,1.8,Some,OFFENCE,KZ,row,CC-188,",
            ])
        #expect(try ReportRunAnswer(json: report.json) == report && report.json.line.contains("[0,null]"))
    }

    @Test func aComparisonNamesTheUnofficialPeriodAndUnequalLengths() {
        var compared = report("2025-02,2026-2M", [("2025-02", .integer(1)), ("2026-2M", .integer(12))])
        compared.periodNote = "Not official."
        let text = ReportRun.table(compared, cuts: false)
        #expect(text.contains("2025-02: Not official.") && text.contains("1 in 2025-02, 2 in 2026-2M"))
        #expect(!ReportRun.table(report("2025-2M,2026-2M", []), cuts: false).contains("length"))
    }

    @Test func aChangedBreakdownHasNoNumbers() {
        var changed = report("2026-2M", [])
        changed.checks = [
            .init(
                code: "V906", severity: "W", message: "", indicator: "1M.01", territory: "KZ", cut: "severity",
                expected: 555, found: 555)
        ]
        let text = ReportRun.table(changed, cuts: false)
        #expect(text.contains("the breakdown differs") && !text.contains("555"))
    }

    @Test func aComparisonShowsTheChangeFromTheEarlierPeriod() {
        let compared = ReportFigures(report("2025-11,2026-11", [("2025-11", .integer(9)), ("2026-11", .integer(12))]))
        #expect(compared.columns.map(\.title).suffix(3) == ["2025-11", "2026-11", "change"])
        #expect(compared.rows == [["1M.01", "=Registered", "offence", "KZ", "9", "12", "+3"]])
        let unknown = ReportFigures(report("2025-11,2026-11", [("2025-11", .null), ("2026-11", .number("1.5"))]))
        #expect(unknown.rows.first?.suffix(3) == ["–", "1.5", "–"])
        // A series of months has no column for the change.
        let series = ReportFigures(report("2026-10..2026-11", [("2026-10", .integer(9)), ("2026-11", .integer(12))]))
        #expect(series.columns.map(\.title).suffix(2) == ["2026-10", "2026-11"])
    }

    /// A territory without a line may have had cases.
    @Test func aZeroIsUnknownWhereDataOfAnEndedPeriodAreMissing() {
        var report = report(
            "2026-11", [(nil, .integer(0)), (nil, .integer(0)), (nil, .integer(0)), (nil, .integer(7))])
        for (place, territory) in ["KZ", "KZ-10", "KZ-39", "KZ-10"].enumerated() {
            report.figures[place].territory = territory
        }
        #expect(report.withoutZerosOfMissingData == report, "nothing is missing")
        report.missing = [.init(code: "KZ-10", name: "Abai Region", territory: "KZ-10")]
        let values = report.withoutZerosOfMissingData.figures.map(\.value)
        #expect(values == [.null, .null, .integer(0), .integer(7)])
        report.unfinished = ["2026-11"]
        #expect(report.withoutZerosOfMissingData == report, "these are the figures so far")
    }

    @Test func aComparisonWithAMissingPeriodHasNoChange() {
        var report = report("2025-12,2026-12", [("2025-12", .integer(0)), ("2026-12", .integer(12))])
        report.unfinished = ["2026-12"]
        report.missingEarlier = [.init(period: "2025-12", territories: ["KZ-39"])]
        #expect(ReportFigures(report.withoutZerosOfMissingData).rows.first?.suffix(3) == ["–", "12", "–"])
        #expect(report.csv().contains("1-M,2025-12,2024-01-01,,,,KZ-39,missing,KZ-39,"))
    }

    @Test func everyFileNamesWhatIsMissing() throws {
        var report = report("2026-11", [(nil, .integer(12))])
        let complete = report.csv()
        report.missing = [
            .init(code: "KZ-10", name: "Abai Region", territory: "KZ-10"),
            .init(code: "COURT-75", name: "City court", territory: "KZ-75"),
        ]
        report.unfinished = ["2026-11"]
        report.unreadRecords = 3
        let lines = [
            "1-M,2026-11,2024-01-01,,Abai Region,,KZ-10,missing,KZ-10,",
            "1-M,2026-11,2024-01-01,,City court,,KZ-75,missing,COURT-75,",
            "1-M,2026-11,2024-01-01,,,,,unfinished,2026-11,",
            "1-M,2026-11,2024-01-01,,INCOMPLETE: some records could not be read when these figures were counted,,,"
                + "unread,3,",
        ]
        #expect(report.csv() == complete + lines.map { $0 + "\r\n" }.joined())
        #expect(try ReportRunAnswer(json: report.json) == report)
    }
}
