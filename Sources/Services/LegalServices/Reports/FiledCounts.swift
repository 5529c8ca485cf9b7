import Contract
import Law
import NodeBase
import Records
import Reports

/// Figures of a placed period that the public site always has. The site shows them, and a letter refers to no others.
///
/// They come from the act, so no later card changes them, and a territory knows them without a line. Breakdowns, sums
/// and shares of persons are left out: the act has neither their parts nor the number of their cases.
struct FiledCounts {
    private let edition: Edition
    private let form: Form
    private let revisions: [FiledReports.Revision]
    private let filed: FiledReport
    private let heads: [String: (head: IndicatorHead, rule: PublicRule)]

    /// Returns nil unless the period is placed, and the form is public and in the official schedule.
    init?(form key: String, period text: String, in placed: FiledReports, _ catalogue: Catalogue) {
        revisions = placed.revisions(form: key, period: text)
        guard let filed = revisions.last?.report, let period = ReportPeriod(text) else { return nil }
        let edition = catalogue.edition(on: period.lastDay)
        guard let form = edition.form(key), form.dueDay != nil,
            let counting = try? FormCounting(form: form, edition: edition, period: period)
        else { return nil }
        // An edition that restricts a form withdraws its earlier periods, too.
        let lists = [edition, catalogue.edition(on: SystemClock.today)].compactMap { $0.codeList("indicator") }
        var heads: [String: (head: IndicatorHead, rule: PublicRule)] = [:]
        for head in counting.heads {
            let codes = lists.compactMap { $0.code(head.code) }
            let isPublic = !codes.isEmpty && codes.allSatisfy { $0.attribute("audience").contains("PUBLIC") }
            let rule = PublicRule(head, of: form, in: edition)
            if isPublic, rule == .exact || rule == .rounded { heads[head.code] = (head, rule) }
        }
        guard !heads.isEmpty else { return nil }
        (self.edition, self.form, self.filed, self.heads) = (edition, form, filed, heads)
    }

    /// Returns true if the site shows a number for the whole country. In place of a zero, it can show that data are
    /// missing.
    func has(_ indicator: String) -> Bool {
        guard !CardGaps(of: filed).incomplete.contains([indicator, ReportOperations.nation]) else { return false }
        return filed.figures.contains { figure in
            figure.indicator == indicator && figure.territory == ReportOperations.nation
                && heads[indicator]?.rule.value(figure.value) ?? 0 != 0
        }
    }

    /// - Parameter territory: the only territory to show; nil for all.
    func answer(of territory: String?, in language: Language) -> ReportRunAnswer {
        let figures = filed.figures.compactMap { figure -> ReportRunAnswer.Figure? in
            guard figure.cut == nil, territory == nil || figure.territory == territory,
                let (head, rule) = heads[figure.indicator]
            else { return nil }
            return ReportRunAnswer.Figure(
                indicator: head.code, label: head.labels[language], unit: head.unit, territory: figure.territory,
                value: .figure(unscaled: rule.value(figure.value), scale: head.scale))
        }
        let placings = revisions.map {
            ReportRunAnswer.Placing(
                revision: UInt64($0.number), act: $0.act.number, date: $0.act.date.text, note: $0.report.note)
        }
        var answer = ReportRunAnswer(
            form: form.key, name: form.labels[language], period: filed.period, edition: edition.from.text, position: 0,
            moment: "", freshness: [], figures: figures, parts: [], checks: [], placed: placings)
        answer.hasNewRules = filed.hasOtherRules(than: form)
        CardGaps(of: filed).mark(&answer, period: nil, territory: territory, publicIn: edition)
        return answer
    }
}
