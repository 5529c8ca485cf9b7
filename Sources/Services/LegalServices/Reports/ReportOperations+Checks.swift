import CentreState
import Contract
import Law
import Records
import Reports

/// Rules on reports, and the comparison with filed figures.
extension ReportOperations {
    /// Applies the rules on reports (V901–V904, V906).
    func checks(
        of report: FinishedReport, _ tables: [SectionTable], _ filed: FiledReport?, since earlier: FinishedReport,
        at position: CountPosition, _ language: Language
    ) -> [ReportRunAnswer.Check] {
        let coverage = StatedCoverage(at: position)
        let uncovered = coverage.uncovered(in: earlier.period.days)
        // A rise from a missing value is not a change.
        let jumps = report.changes(since: earlier).filter { jump in
            jump.expected != 0 || !(jump.territory.map(uncovered.contains) ?? !uncovered.isEmpty)
        }
        let own = report.defects() + jumps + changes(of: report, tables, since: filed)
        return own.map { Self.check($0, in: report.edition, language) }
    }

    /// Checks each report of a series alone. Each message names the period.
    func checks(ofSeries reports: [FinishedReport], _ language: Language) -> [ReportRunAnswer.Check] {
        reports.flatMap { report in
            report.defects().map { defect in
                var check = Self.check(defect, in: report.edition, language)
                check.message = "\(report.period.text): \(check.message)"
                return check
            }
        }
    }

    private static func check(
        _ defect: ReportDefect, in edition: Edition, _ language: Language
    ) -> ReportRunAnswer.Check {
        let rule = edition.rule(defect.code)
        return ReportRunAnswer.Check(
            code: defect.code, severity: rule?.severity == .warning || defect.code == "V906" ? "W" : "E",
            message: rule?.message[language] ?? defect.code,
            indicator: defect.indicator, territory: defect.territory ?? nation, cut: defect.cut,
            expected: defect.expected, found: defect.found)
    }

    /// Applies rule V906: figures of a placed period must equal the filed ones.
    func changes(of report: FinishedReport, _ tables: [SectionTable], since filed: FiledReport?)
        -> [ReportDefect]
    {
        guard let filed else { return [] }
        let placed = Dictionary(
            filed.figures.map { ([$0.indicator, $0.territory], $0.value) }, uniquingKeysWith: { $1 })
        let changes = report.changes(sincePlaced: { indicator, territory in
            placed[[indicator, territory ?? Self.nation]] ?? nil
        })
        let question = ReportQuestion(form: report.form.key, period: report.period.text)
        let parts = filed.changedParts(in: Self.figures(of: report, [:], question, period: nil).parts)
        // An indicator that the act lacks has no filed value from which it could differ.
        let covered = filed.indicators
        return changes.filter { covered.contains($0.indicator) }
            + parts.compactMap { report.change(ofCut: $0.cut ?? "", of: $0.indicator) }
            + filed.changedSections(in: tables).map { report.change(ofSection: $0.indicator) }
    }
}
