import Contract
import Law
import Records
import Reports

/// Compares the schedule of the forms with their filings.
///
/// Acts without a counting method are from a time when single months and quarters were due, on the former days. They
/// meet their duty as they did then.
struct FilingDuties {
    private let placed: FiledReports
    private let catalogue: Catalogue
    /// First day after the newest period that such an act filed.
    let changeover: Day?

    init(_ placed: FiledReports, _ catalogue: Catalogue) {
        (self.placed, self.catalogue) = (placed, catalogue)
        let former = placed.firstReports.filter { $0.method == nil }
        changeover = former.compactMap { ReportPeriod($0.period)?.lastDay }.max()?.adding(days: 1)
    }

    /// Returns the official periods that are due in these days. A single period stands in the place of the official one
    /// if it alone has met the duty.
    func rows(due days: ClosedRange<Day>, asOf today: Day) -> [ReportDueAnswer] {
        ReportSchedule.rows(catalogue: catalogue, due: days, asOf: today, changeover: changeover).map { row in
            let filings = catalogue.edition(on: row.period.lastDay).form(row.form).map {
                firstFilings(of: $0, ending: row.period.lastDay)
            }
            let day = filings?.map(\.act.date).min()
            var answer = ReportDueAnswer(
                form: row.form, period: filings?.first?.report.period ?? row.period.text, due: row.due.text,
                isLate: row.isLate && day == nil, lacks: row.lacks?.en)
            answer.placed = day?.text
            return answer
        }
    }

    func dueDay(of form: Form, period: ReportPeriod) -> Day? {
        let calendar = catalogue.edition(on: period.lastDay.adding(days: form.dueDay ?? 0)).calendar
        return ReportSchedule.dueDay(of: form, period: period, calendar: calendar, changeover: changeover)
    }

    /// Returns true if the report that was due at the end of a period was filed by its due day.
    func isMetInTime(by form: Form, period: ReportPeriod) -> Bool {
        guard let due = dueDay(of: form, period: period) else { return false }
        return firstFilings(of: form, ending: period.lastDay).contains { $0.act.date <= due }
    }

    /// Returns true if an act without a counting method published a period, or completed it as a year.
    func isPublishedAlone(_ period: ReportPeriod, of form: Form) -> Bool {
        let isYear = period == ReportPeriod(holding: period.lastDay, length: .year)
        let lasts: [ReportPeriod.Length] = isYear ? [.month, .quarter] : []
        return ([period] + lasts.map { ReportPeriod(holding: period.lastDay, length: $0) }).contains { own in
            placed.revisions(form: form.key, period: own.text).prefix(1).contains { $0.report.method == nil }
        }
    }

    /// Returns the acts that meet the duty: first that of the official period, then that of the single one.
    private func firstFilings(of form: Form, ending day: Day) -> [FiledReports.Revision] {
        let official = ReportSchedule.period(of: form, holding: day, changeover: changeover)
        guard official.lastDay == day else { return [] }
        let length = ReportSchedule.length(of: form, on: day, changeover: changeover)
        let single = placed.revisions(form: form.key, period: ReportPeriod(holding: day, length: length).text)
        return Array(placed.revisions(form: form.key, period: official.text).prefix(1))
            + single.prefix(1).filter { $0.report.method == nil }
    }
}
