package import Contract
package import Law
package import NodeBase
import Records
import Reports
import StoreBase
import TerritoryShard

/// Lists of the forms and of the days on which they are due.
extension ReportOperations {
    func reportForms() async throws(NodeError) -> [ReportFormAnswer] {
        let today = SystemClock.today
        // A form runs if the edition of today counts the form, even if a later edition lacks it.
        let editions = [law.catalogue.edition(on: today)] + law.catalogue.editions.filter { $0.from > today }
        let running = Set(editions.flatMap(\.forms).filter { !$0.indicators.isEmpty }.map(\.key))
        return law.catalogue.all(\.forms, by: \.key, on: today).map { form in
            var answer = ReportFormAnswer(
                form: form.key, name: form.labels.en,
                frequency: ReportSchedule.length(of: form) == .month ? "month" : "quarter",
                dueDay: form.dueDay.map { UInt64($0) },
                lacks: running.contains(form.key) ? nil : form.lacks?.en)
            answer.isCumulative = form.isCumulative
            answer.placed = law.current.placed.periods(of: form.key)
            answer.officialCode = form.code(in: .ru)
            answer.declaration = ReportDeclaration(FormDeclaration(form), in: .en)
            return answer
        }
    }

    package func reportsDue(from: Day?, to: Day?) async throws(NodeError) -> [ReportDueAnswer] {
        let today = SystemClock.today
        let first = from ?? today.adding(days: -31)
        let last = to ?? today.adding(days: 31)
        guard first <= last, last.number - first.number <= 3_660 else {
            throw NodeError(
                .invalid, "\(first.text) to \(last.text) is not a span of at most ten years.",
                remedy: "Give days at most ten years apart, --from before --to.", field: "from")
        }
        return duties.rows(due: first...last, asOf: today)
    }
}
