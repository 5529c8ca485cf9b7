import Contract
import Law
import Records
import Testing

@testable import LegalServices

/// Checks what an act knows about the breakdowns of a placed form.
struct FiledFiguresTests {
    /// Returns the parts of one figure by severity.
    private static func figures(_ parts: [(code: String, value: Int64)], label: String = "") -> [ReportRunAnswer.Part] {
        parts.map { code, value in
            ReportRunAnswer.Part(
                figure: figure(.integer(value), label: label), cut: "severity", code: code, codeLabel: label)
        }
    }

    private static func figure(_ value: JSONValue, label: String = "") -> ReportRunAnswer.Figure {
        ReportRunAnswer.Figure(indicator: "1M.01", label: label, unit: "OFFENCE", territory: "KZ", value: value)
    }

    private static func placed(_ parts: [ReportRunAnswer.Part], hasDigests: Bool = true) -> FiledReport {
        let total = parts.compactMap { FiledReport.Figure($0.figure).value }.reduce(0, +)
        return FiledReport(
            form: "1-M", period: "2026-03", note: "", position: 1,
            figures: [FiledReport.Figure(figure(.integer(total)))]
                + (hasDigests ? FiledReport.Figure.digests(of: parts) : []))
    }

    private static let before = figures([("MINOR", 7), ("GRAVE", 5)])
    private static let after = figures([("MINOR", 6), ("GRAVE", 6)])

    @Test func aCaseThatMovesToAnotherPartChangesAPlacedForm() {
        let act = Self.placed(Self.before)
        #expect(act.changedParts(in: Self.before).isEmpty)
        let changed = act.changedParts(in: Self.after)
        #expect(changed.map(\.indicator) == ["1M.01"] && changed.map(\.cut) == ["severity"])
        var reports = FiledReports()
        let grounds = Decision.Act(number: "1", date: .init(20_500), basis: "Order 25", officer: "o")
        reports.apply(Decision(act: grounds, matter: .reportPlaced(act)))
        #expect(!reports.lacksNote(act) && reports.lacksNote(Self.placed(Self.after)))
    }

    @Test func aRevisionNamesTheOldAndTheNewFigures() {
        var reports = FiledReports()
        let grounds = Decision.Act(number: "1", date: .init(20_500), basis: "Order 25", officer: "o")
        for figures in [Self.before, Self.after, Self.figures([("MINOR", 9), ("GRAVE", 6)])] {
            reports.apply(Decision(act: grounds, matter: .reportPlaced(Self.placed(figures))))
        }
        let revisions = reports.revisions(form: "1-M", period: "2026-03")
        let placings = ReportRunAnswer.Placing.all(revisions, scales: ["1M.01": 0], territory: nil)
        let change = ReportRunAnswer.Placing.Change(
            indicator: "1M.01", territory: "KZ", before: .integer(12), after: .integer(15))
        #expect(placings.map(\.revision) == [1, 2, 3])
        #expect(placings.map(\.changes) == [[], [], [change]], "a moved case changes no figure")
        let elsewhere = ReportRunAnswer.Placing.all(revisions, scales: ["1M.01": 0], territory: "KZ-39")
        #expect(elsewhere.allSatisfy { $0.changes.isEmpty })
    }

    @Test(arguments: [nil, 0, 5, -5, 120_000, Int64.max, Int64.min], [UInt8(0), 1, 2, 6])
    func anActStoresEveryDigitOfAFigure(unscaled: Int64?, scale: UInt8) {
        #expect(FiledReport.Figure(Self.figure(.figure(unscaled: unscaled, scale: scale))).value == unscaled)
    }

    @Test func labelsOrderAndEmptyPartsChangeNothing() {
        let same = Self.figures([("GRAVE", 5), ("MEDIUM", 0), ("MINOR", 7)], label: "Offences")
        #expect(Self.placed(Self.before).changedParts(in: same).isEmpty)
    }

    @Test func anActWithoutDigestsIsComparedByItsTotalsOnly() {
        let early = Self.placed(Self.before, hasDigests: false)
        #expect(early.figures.count == 1 && early.changedParts(in: Self.after).isEmpty)
    }
}
