import Consensus
import Reports
import Synchronization

/// Answers of the last readings. A reader gets an answer again unless a transaction has changed what it depends on.
///
/// A transaction notes its changes before it commits, so a reader knows all changes in its snapshot. An undone
/// transaction leaves its notes, which only costs a count.
final class CountMemory: Sendable {
    private let history = Mutex(FactHistory())
    private let kept = Mutex(KeptCounts())

    /// Notes the changes of a transaction that ends at this index of the log.
    func note(_ changed: ChangedFacts, at index: LogIndex) { history.withLock { $0.add(changed, at: index) } }

    /// Returns the kept answers to plans, nil for those that must be counted. Call this after the snapshot is taken.
    ///
    /// - Parameters:
    ///   - index: applied index of the reader's snapshot.
    ///   - law: the law with whose tables the reader counts.
    func answers(to plans: [CountPlan], at index: LogIndex, by law: CentreLaw) -> [[CountRow]?] {
        // The applier must not wait for the search below.
        let changes = history.withLock { $0 }
        return kept.withLock { $0.answers(to: plans, at: index, editions: law.editions, changes) }
    }

    func keep(_ answers: [[CountRow]], to plans: [CountPlan], at index: LogIndex, by law: CentreLaw) {
        let sources = plans.map { $0.sources(in: law.tables) }
        kept.withLock { kept in
            for (place, plan) in plans.enumerated() {
                kept.insert(answers[place], to: plan, from: sources[place], at: index, editions: law.editions)
            }
        }
    }
}

/// Answers by plan, up to a limit of memory. The least recently used ones leave first.
struct KeptCounts {
    private struct Answer {
        var rows: [CountRow]
        var sources: Set<CountSource>
        /// Applied index of the snapshot from which the rows were counted.
        var index: LogIndex
        var editions: Int
        var bytes: Int
        /// Number of the last reading that has used the answer.
        var lastUse: Int
    }

    private let limit: Int
    private var byPlan: [CountPlan: Answer] = [:]
    private var bytes = 0
    private var readings = 0

    /// - Parameter limit: estimated bytes of all answers.
    init(limit: Int = 64 << 20) { self.limit = limit }

    mutating func answers(
        to plans: [CountPlan], at index: LogIndex, editions: Int, _ history: FactHistory
    ) -> [[CountRow]?] {
        readings += 1
        // Most plans of a form share their sources.
        var changes: [CountSource: LogIndex] = [:]
        var found: [[CountRow]?] = []
        for plan in plans {
            guard let place = byPlan.index(forKey: plan) else {
                found.append(nil)
                continue
            }
            byPlan.values[place].lastUse = readings
            let answer = byPlan.values[place]
            var isCurrent = answer.editions == editions && answer.index <= index
            for source in answer.sources where isCurrent {
                let last = changes[source] ?? history.lastChange(of: source)
                changes[source] = last
                isCurrent = last <= answer.index
            }
            found.append(isCurrent ? answer.rows : nil)
        }
        return found
    }

    mutating func insert(
        _ rows: [CountRow], to plan: CountPlan, from sources: Set<CountSource>, at index: LogIndex, editions: Int
    ) {
        // Duties also depend on the time.
        guard plan.kind != CountPlan.duties else { return }
        if let former = byPlan[plan] {
            // A reader with an older snapshot can end later.
            guard former.index <= index else { return }
            bytes -= former.bytes
        }
        let size = rows.reduce(2_000) { $0 + 64 + 32 * $1.groups.count }
        byPlan[plan] = Answer(
            rows: rows, sources: sources, index: index, editions: editions, bytes: size, lastUse: readings)
        bytes += size
        if bytes > limit { shrink() }
    }

    /// Removes answers until half of the memory is free, so that this sorting is rare.
    private mutating func shrink() {
        for (plan, answer) in byPlan.sorted(by: { $0.value.lastUse < $1.value.lastUse }) where bytes > limit / 2 {
            byPlan[plan] = nil
            bytes -= answer.bytes
        }
    }
}
