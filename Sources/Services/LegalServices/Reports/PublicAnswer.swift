import CentreState
import Contract
import Law
import NodeBase
import Reports

/// Part of a report's count that `PublicRule` needs. It changes nothing in a report for the body itself.
struct PublicAnswer {
    /// Counting for each period; none for the true figures.
    private let countings: [PublicCounting]

    init(_ question: ReportQuestion, _ periods: some Sequence<FormCounting>, _ duties: FilingDuties) throws(NodeError) {
        guard !question.isPublic || question.section == nil else {
            throw NodeError(
                .invalid, "Sections have no figures for the public.", remedy: "Leave out section or public.",
                field: "section")
        }
        var countings: [PublicCounting] = []
        for counting in periods where question.isPublic {
            do {
                let isAlone = duties.isPublishedAlone(counting.period, of: counting.form)
                countings.append(try PublicCounting(counting, isPublishedAlone: isAlone))
            } catch {
                throw NodeError(.damaged, "Form \(question.form) of the catalogue cannot be counted: \(error).")
            }
        }
        self.countings = countings
    }

    var plans: [CountPlan] { countings.flatMap(\.plans) }

    /// Returns the reports to show, in the order of the periods.
    ///
    /// - Parameter answers: one answer for each plan.
    func shown(_ reports: [FinishedReport], answers: ArraySlice<[CountRow]>) -> [FinishedReport] {
        guard !countings.isEmpty else { return reports }
        var rest = answers
        return zip(countings, reports).map { counting, report in
            defer { rest = rest.dropFirst(counting.plans.count) }
            return counting.report(report, answers: Array(rest.prefix(counting.plans.count)))
        }
    }

    /// Removes the true numbers that an answer has beside its figures.
    func finish(_ answer: inout ReportRunAnswer) {
        guard let counting = countings.last else { return }
        answer.openQuestions = nil
        answer.checks.removeAll { $0.severity != "E" && !$0.isChange }
        for place in answer.checks.indices { (answer.checks[place].expected, answer.checks[place].found) = (0, 0) }
        for place in answer.placed.indices {
            answer.placed[place].position = nil
            answer.placed[place].changes = answer.placed[place].changes.compactMap { change in
                // The number of cases behind a former sum or share is not known, so both stay empty.
                let rule = counting.rules[change.indicator]
                func shown(_ value: JSONValue) -> JSONValue {
                    guard rule != .exact else { return value }
                    guard case .integer(let count) = value else { return .null }
                    return rule?.value(count).map { .integer($0) } ?? .null
                }
                var open = change
                (open.before, open.after) = (shown(change.before), shown(change.after))
                // A line with equal values would tell of a change by one or two persons.
                return open.before == open.after ? nil : open
            }
        }
    }
}
