extension Proceeding {
    /// Answer to the question how a matter stands. Later cards can cancel or end it without being steps.
    package struct Heading: Hashable, Sendable {
        package enum Test: Hashable, Sendable {
            case state(String)
            /// A card of this kind fulfils the condition, and no later one fulfils `unless`. The field `on` has the day
            /// of each card.
            case card(String, Condition, unless: Condition, on: FieldNumber)
            /// The last day of validity is over (`OpenCard.until`).
            case past
        }

        package var code: String
        package var labels: Labels
        /// True if the paper with the number of the proceeding is in force.
        package var isValid: Bool
        package var test: Test
        /// Limits the heading to migrated opening cards, or to the others. Nil for both.
        package var isMigrated: Bool?
    }
}

extension ProceedingState {
    /// Returns the first heading that holds, with the day from which it holds. Nil if none does.
    ///
    /// - Parameters:
    ///   - cards: the proceeding's `openCards`, in any order.
    ///   - isMigrated: true if the opening card is an uncorrected card of a closed load.
    package func heading(
        among cards: [ProceedingCard], on today: Day, in edition: Edition, isMigrated: Bool = false
    ) -> (heading: Proceeding.Heading, since: Day)? {
        for heading in proceeding.headings where heading.isMigrated != !isMigrated {
            if let since = firstDay(of: heading.test, cards, today, edition) { return (heading, since) }
        }
        return nil
    }

    private func firstDay(
        of test: Proceeding.Heading.Test, _ cards: [ProceedingCard], _ today: Day, _ edition: Edition
    ) -> Day? {
        switch test {
        case .state(let code): return code == state.code ? (decision ?? opening).accepted : nil
        case .past:
            let last = validity.map(\.lastDay) ?? cards.compactMap(proceeding.lastDay).max()
            return last.flatMap { $0 < today ? $0.adding(days: 1) : nil }
        case .card(let kind, let condition, let undoing, let field):
            func holds(_ condition: Condition, _ card: ProceedingCard) -> Bool {
                condition.holds(over: card.values, in: ConditionContext(edition: edition, received: card.accepted))
            }
            func day(_ card: ProceedingCard) -> Day { card.values.day(field) ?? card.accepted }
            // A change that is announced for a later day has no effect yet.
            let latest = cards.filter {
                $0.kind == kind && (holds(condition, $0) || holds(undoing, $0)) && day($0) <= today
            }
            .max { (day($0), $0.order) < (day($1), $1.order) }
            return latest.flatMap { holds(condition, $0) ? day($0) : nil }
        }
    }
}
