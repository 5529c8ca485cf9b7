import Contract
import Law
import NodeBase
import Reports

/// Cards that a query lacks in each period: those that other cards show to be missing, and held ones.
struct QueryGaps {
    private struct Missing {
        var period: Int
        var followUp: ExpectedCards
        var gap: FollowUpCounting.Gap
    }

    private let plan: QueryPlan
    private var missing: [Missing] = []
    /// Missing cards of the counted kind whose number other cards state, by territory. Only these mark rows, so that
    /// a local query has the rows of a national one.
    private var counted: [String: [Missing]] = [:]
    private(set) var held: [CardCount] = []

    init(_ plan: QueryPlan, held: [HeldCount], on today: Day, _ store: some PlanCounter) throws(NodeError) {
        self.plan = plan
        let own = held.filter { plan.includes(territory: $0.territory) }
        for (period, count) in plan.plans.enumerated() where !own.isEmpty {
            let (inputs, days) = (
                PlanInputs(of: [count], on: Day(.min)...Day(.max), in: plan.fields.edition), days(of: period)
            )
            let cards = own.filter { card in
                // A decision can change the state of an offence after the offence's own days.
                let isLater =
                    card.kind != count.kind && count.countedKinds.count > 1
                    && (days.firstDay ?? Day(.min)) <= card.day
                return (days.contains(card.day) || isLater) && card.affects(inputs)
                    && (card.kind != count.kind || plan.filter.admits(card.sender, in: "sender"))
            }
            self.held += counts(cards.map { ($0.kind, $0.cards) }, in: period)
        }
        try findMissing(on: today, store)
        let stated = missing.filter {
            $0.followUp.kind == plan.fields.kind.code && $0.followUp.proofs.allSatisfy { !$0.stated.isEmpty }
        }
        counted = Dictionary(grouping: stated, by: \.gap.territory)
    }

    /// Returns the accounting days of a period; all days if another date chooses the cards.
    private func days(of period: Int) -> RangeSet<Day> {
        plan.days.column == .accountingDay ? plan.days.covered[period] : .always
    }

    private mutating func findMissing(on today: Day, _ store: some PlanCounter) throws(NodeError) {
        let edition = plan.fields.edition
        var countings: [(period: Int, counting: FollowUpCounting)] = []
        for followUp in Set(edition.forms.flatMap(\.followUps)) where concerns(followUp) {
            for period in plan.plans.indices {
                let ranges = days(of: period).ranges
                guard let first = ranges.first?.lowerBound, let end = ranges.last?.upperBound else { continue }
                let days = first...end.adding(days: -1)
                countings.append(
                    (period, try FollowUpCounting(counting: followUp, in: edition, days: days, byDay: true)))
            }
        }
        guard !countings.isEmpty else { return }
        var rest = try store.proofs(countings.flatMap(\.counting.plans))[...]
        for (period, counting) in countings {
            let days = days(of: period)
            for gap in counting.gaps(rest.prefix(counting.plans.count), today: today)
            where plan.includes(territory: gap.territory) && gap.day.map(days.contains) != false {
                missing.append(Missing(period: period, followUp: counting.followUp, gap: gap))
            }
            rest = rest.dropFirst(counting.plans.count)
        }
    }

    private func concerns(_ followUp: ExpectedCards) -> Bool {
        guard let queries = followUp.queries else { return false }
        guard followUp.kind == plan.fields.kind.code else {
            return queries == .all && plan.links.contains { $0.kind.code == followUp.kind }
        }
        guard let (field, codes) = codes(of: followUp) else { return queries == .all }
        let isSelected = plan.request.by.contains(field) || !plan.filter.required(in: field).isEmpty
        return (queries == .all || isSelected) && codes.contains { plan.filter.admits($0, in: field) }
    }

    /// Returns a field of the counted kind, and the codes of which each missing card would have one.
    private func codes(of followUp: ExpectedCards) -> (field: String, codes: [String])? {
        guard case .isOneOf(let path, let values) = followUp.condition, let field = plan.fields.kind.field(path.field)
        else { return nil }
        return (field.path, values.compactMap { if case .text(let code) = $0 { code } else { nil } })
    }

    /// Returns true if a missing card could count in a row.
    ///
    /// - Parameter codes: the row's code in each group; empty for the total.
    func lacksCards(in period: Int, on days: RangeSet<Day>, codes: [String]) -> Bool {
        guard !counted.isEmpty else { return false }
        let row = Dictionary(zip(plan.groups.map(\.name), codes)) { first, _ in first }
        let candidates = row[QueryField.territory.name].map { [counted[$0] ?? []] } ?? Array(counted.values)
        return candidates.joined().contains { one in
            guard one.period == period, plan.days.column != .accountingDay || one.gap.day.map(days.contains) != false
            else { return false }
            guard let (field, possible) = self.codes(of: one.followUp), let code = row[field] else { return true }
            return possible.contains(code)
        }
    }

    var missingCards: [CardCount] {
        plan.plans.indices.flatMap { period in
            counts(missing.filter { $0.period == period }.map { ($0.followUp.kind, $0.gap.cards) }, in: period)
        }
    }

    func sentences(in language: Language) -> [String] {
        let figures = missingCards.map { (name: $0.period ?? "", cards: [$0], counted: "") }
        return [CardCount.mark(ofMissing: figures), CardCount.mark(ofHeld: held)].compactMap {
            $0.map { $0[language] + "." }
        }
    }

    private func counts(_ cards: [(kind: String, cards: Int64)], in period: Int) -> [CardCount] {
        Dictionary(cards, uniquingKeysWith: +).sorted { $0.key < $1.key }.map { kind, number in
            var count = CardCount(number, of: kind, publicIn: plan.publicRule == nil ? nil : plan.fields.edition)
            if plan.plans.count > 1 { count.period = [plan.request.period, plan.request.compare][period] }
            return count
        }
    }
}
