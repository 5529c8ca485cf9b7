import Contract
import Law
import NodeBase
import Records
import Reports
import StoreBase
import Synchronization

/// Published reports whose figures differ from the present cards. A comparison counts every publication, so it runs
/// in the background, and only at a node that is asked for the result.
package final class ChangedPublications: Sendable {
    package struct Request: Sendable {
        fileprivate let number: Int
        fileprivate let deadline: ContinuousClock.Instant
    }

    fileprivate struct State {
        var changed: [FiledReport] = []
        /// False until a comparison has covered all publications.
        var isComplete = false
        /// Numbers of the latest request, and of the latest one before the last finished comparison.
        var requested = 0
        var served = 0
        /// True if a comparison takes so long that it runs on a schedule.
        var isSlow = false
    }

    fileprivate let state = Mutex(State())
    fileprivate let requests = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    package init() {}
}

extension ReportOperations {
    /// Returns nil if nothing is published.
    package func requestComparison() -> ChangedPublications.Request? {
        guard law.current.placed != FiledReports() else { return nil }
        let number = publications.state.withLock { state in
            state.requested += 1
            return state.requested
        }
        publications.requests.continuation.yield()
        return ChangedPublications.Request(number: number, deadline: .now + .milliseconds(500))
    }

    /// Waits for a comparison until its deadline, and returns the last result.
    package func changedPublications(_ request: ChangedPublications.Request?) async -> (
        periods: [(form: String, period: String)], isComplete: Bool
    ) {
        guard let request else { return ([], true) }
        while ContinuousClock.now < request.deadline, !Task.isCancelled,
            publications.state.withLock({ $0.served < request.number && !$0.isSlow })
        {
            try? await Task.sleep(for: .milliseconds(10))
        }
        let (state, placed) = (publications.state.withLock { $0 }, law.current.placed)
        let unrevised = state.changed.filter { placed.revisions(form: $0.form, period: $0.period).last?.report == $0 }
        return (unrevised.map { ($0.form, $0.period) }, state.isComplete)
    }

    /// Runs the requested comparisons. Slow ones repeat by themselves, and take a twentieth of the time.
    package func comparePublications() async {
        for await _ in publications.requests.stream {
            let (request, start) = (publications.state.withLock { $0.requested }, ContinuousClock.now)
            let (changed, isComplete) = await differingFilings()
            let duration = ContinuousClock.now - start
            let isSlow = duration > .seconds(10)
            publications.state.withLock {
                ($0.changed, $0.isComplete, $0.served, $0.isSlow) = (changed, isComplete, request, isSlow)
            }
            guard isSlow, (try? await Task.sleep(for: duration * 19)) != nil else { continue }
            publications.requests.continuation.yield()
        }
    }

    private func differingFilings() async -> (changed: [FiledReport], isComplete: Bool) {
        let placed = law.current.placed
        var (changed, isComplete): ([FiledReport], Bool) = ([], true)
        for form in Set(law.catalogue.editions.flatMap(\.forms).map(\.key)).sorted() {
            for period in placed.periods(of: form) where !Task.isCancelled {
                guard let filed = placed.revisions(form: form, period: period).last?.report else { continue }
                let isChanged = try? await hasChangedData(filed)
                isComplete = isComplete && isChanged != nil
                if isChanged == true { changed.append(filed) }
            }
        }
        return (changed, isComplete)
    }

    /// New counting rules alone ask for no revision. A filing under other rules is therefore compared through the
    /// present rules' count at its position.
    func hasChangedData(_ filed: FiledReport) async throws(NodeError) -> Bool {
        let question = ReportQuestion(form: filed.form, period: filed.period, isToPlace: true)
        let present = try await run(question)
        guard present.answer.checks.contains(where: \.isChange) else { return false }
        guard present.answer.hasNewRules, try canCount(filed) else { return true }
        let then = try await run(question, as: PublishedCounts(position: filed.position))
        func values(_ count: (answer: ReportRunAnswer, tables: [SectionTable])) -> Set<FiledReport.Figure> {
            let totals = count.answer.figures.map { FiledReport.Figure($0) }.filter { $0.value ?? 0 != 0 }
            let sections = count.tables.map { FiledReport.Figure($0) }
            return Set(totals + FiledReport.Figure.digests(of: count.answer.parts) + sections)
        }
        return values(then) != values(present)
    }

    /// - Parameter addsOlder: true to add the changed publications that the rows lack.
    func markingChanged(_ rows: [ReportDueAnswer], addsOlder: Bool) async -> [ReportDueAnswer] {
        var rows = rows
        for (key, text) in await changedPublications(requestComparison()).periods {
            if let place = rows.firstIndex(where: { $0.form == key && $0.period == text }) {
                rows[place].isChanged = true
            } else if addsOlder, let period = ReportPeriod(text),
                let first = law.current.placed.revisions(form: key, period: text).first
            {
                let form = law.catalogue.edition(on: period.lastDay).form(key)
                let due = form.flatMap { duties.dueDay(of: $0, period: period) }
                var row = ReportDueAnswer(
                    form: key, period: text, due: (due ?? first.act.date).text, isLate: false, lacks: nil)
                (row.placed, row.isChanged) = (first.act.date.text, true)
                rows.append(row)
            }
        }
        return rows
    }
}
