import CentreState
import Contract
import Law
import NodeBase
import Reports

/// Source of the counts behind published figures. Without changes, it is the present state.
struct PublishedCounts {
    /// Position of a publication; nil for the present.
    var position: UInt64?
    /// Answers that take the place of those at the position.
    var replaced: [CountPlan: [CountRow]] = [:]

    func count(_ plans: [CountPlan], in store: CentreStore) async throws(NodeError) -> (
        position: CountPosition, answers: [[CountRow]]
    ) {
        var found: (position: CountPosition, answers: [[CountRow]])?
        if let position {
            found = try await ReportRecounting.queued { () throws(NodeError) in
                try NodeError.translated(store.count(plans, at: position))
            }
        } else {
            found = try NodeError.translated(store.count(plans))
        }
        guard let found else {
            throw NodeError(
                .busy, "New rules have just changed stored facts. Nothing was counted.",
                remedy: "Try again in a minute.")
        }
        return replaced.isEmpty ? found : (found.position, zip(plans, found.answers).map { replaced[$0] ?? $1 })
    }

    /// Lets each plan of a long period be the sum of its published parts, if it is the sum of its parts at all. Stocks
    /// and numbers of different persons are not.
    ///
    /// - Parameters:
    ///   - whole: answers for the long period at `position`.
    ///   - parts: answers of the same plans for each part, at `position` and as published.
    mutating func add(
        _ parts: [(now: [[CountRow]], published: [[CountRow]])], for plans: [CountPlan], whole: [[CountRow]]
    ) {
        func sum(_ answers: [[CountRow]]) -> [[FactValue]: Int64] {
            Dictionary(answers.joined().map { ($0.groups, $0.value) }, uniquingKeysWith: +)
        }
        for (place, plan) in plans.enumerated() where plan.accounted?.lowerBound != Day(.min) {
            // A cumulative period has further plans for its last part.
            guard parts.allSatisfy({ place < $0.now.count }) else { continue }
            switch plan.measure {
            case .distinctSubjects, .distinctNamed, .distinctValues, .shortfall: continue
            case .rows, .sum: guard sum([whole[place]]) == sum(parts.map { $0.now[place] }) else { continue }
            }
            replaced[plan] = sum(parts.map { $0.published[place] }).map { CountRow(groups: $0, value: $1) }
        }
    }
}
