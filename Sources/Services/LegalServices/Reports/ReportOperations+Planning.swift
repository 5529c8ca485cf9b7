import Contract
import Law
import NodeBase
import Reports
import StoreBase

/// Plans by which a form and its sections are counted for the periods of a question.
extension ReportOperations {
    /// Returns one counting for each period. For a single period, the year before follows.
    func countings(of question: ReportQuestion, today: Day = SystemClock.today) throws(NodeError) -> (
        ReportSeries, [FormCounting]
    ) {
        guard !ReportSeries.isTooLong(question.period) else {
            throw NodeError(
                .invalid, "\(question.period) has more than \(ReportSeries.most) periods. Nothing was counted.",
                remedy: "Give a shorter span, or count by quarters or years.", field: "period")
        }
        guard let series = ReportSeries(question.period) else {
            throw NodeError(
                .invalid, "\(question.period) is not a period.", remedy: "Give \(Self.periodWords).", field: "period")
        }
        var countings: [FormCounting] = []
        for period in series.periods {
            let hasCuts = question.hasCuts || series.periods.count == 1
            countings.append(try counting(question, period, hasCuts: hasCuts, today: today))
        }
        if series.periods.count == 1 {
            // The same form and edition also count the year before, from the same snapshot.
            let only = countings[0]
            countings.append(try Self.counting(only.form.withTotalsOnly, only.edition, series.periods[0].yearBefore))
        }
        return (series, countings)
    }

    /// Returns the sections to count: all for a placing, otherwise the one that the question names.
    static func sections(
        for question: ReportQuestion, of counting: FormCounting, isSeries: Bool
    ) throws(NodeError) -> [SectionCounting] {
        let form = counting.form
        let wanted = form.sections.filter { question.isToPlace || $0.code == question.section }
        if let code = question.section, wanted.isEmpty {
            throw NodeError(
                .notFound, "Form \(form.key) of \(counting.period.text) has no section \(code).",
                remedy: "Run the form without --section: the answer names its sections.", field: "section")
        }
        guard wanted.isEmpty || !isSeries else {
            throw NodeError(
                .invalid, "A section has the figures of a single period.",
                remedy: "Run the section once for each period.", field: "section")
        }
        do {
            return try wanted.map { section throws(FormDefect) in
                try SectionCounting(
                    section: section, edition: counting.edition, period: counting.period, today: counting.today)
            }
        } catch {
            throw NodeError(.damaged, "Form \(form.key) of the catalogue cannot be counted: \(error).")
        }
    }

    private static let periodWords =
        "2026-03, 2026-Q1, 2026-H1, 2026, 2026-9M, a span 2025-12..2026-11 or two periods 2025-11,2026-11"

    /// Returns the plans of the form as in force at the end of the period.
    func counting(
        _ question: ReportQuestion, _ period: ReportPeriod, hasCuts: Bool, today: Day = SystemClock.today
    ) throws(NodeError) -> FormCounting {
        let edition = law.catalogue.edition(on: period.lastDay)
        guard var form = edition.form(question.form) else {
            throw NodeError(
                .notFound, "There is no form \(question.form).", remedy: "See `esep report list`.", field: "form")
        }
        if let lacks = form.lacks, form.indicators.isEmpty {
            throw NodeError(
                .refused, "Form \(form.key) cannot be counted: \(lacks.en).",
                remedy: "`esep report list` shows the forms that run.", field: "form")
        }
        if let indicator = question.indicator {
            form.indicators.removeAll { $0.code != indicator }
            form.balances = []
            guard !form.indicators.isEmpty else {
                throw NodeError(
                    .notFound, "Form \(form.key) of \(period.text) has no indicator \(indicator).",
                    remedy: "Run the form without --indicator: the first column lists the codes.", field: "indicator")
            }
        }
        return try Self.counting(hasCuts ? form : form.withTotalsOnly, edition, period, today: today)
    }

    static func counting(
        _ form: Form, _ edition: Edition, _ period: ReportPeriod, today: Day = SystemClock.today
    ) throws(NodeError) -> FormCounting {
        do {
            return try FormCounting(form: form, edition: edition, period: period, today: today)
        } catch {
            throw NodeError(.damaged, "Form \(form.key) of the catalogue cannot be counted: \(error).")
        }
    }
}
