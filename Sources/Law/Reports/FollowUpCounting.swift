package import Law

/// The plans that find the missing cards of a `ExpectedCards` for some days.
package struct FollowUpCounting: Sendable {
    package struct Gap: Hashable, Sendable {
        package var territory: String
        /// The day that decides the period of the proving records; nil unless the days were asked for.
        package var day: Day?
        package var cards: Int64
    }

    package let followUp: ExpectedCards
    /// Plans, one for each proof.
    package let plans: [CountPlan]
    private let isByDay: Bool
    private let calendar: Calendar

    package init(_ followUp: ExpectedCards, edition: Edition, days: ClosedRange<Day>, byDay: Bool = false)
        throws(FormDefect)
    {
        let planner = FormPlanner(edition: edition, days: days)
        plans = try followUp.proofs.map { proof throws(FormDefect) in
            let source = proof.source
            let binder = try planner.binder(source.kind ?? "", indicator: "follow_ups")
            var plan = try planner.plan(source, binder: binder)
            if case .distinctValues(let path) = source.measure {
                plan.measure = .distinctValues(try binder.column(path))
            }
            let quotas = try proof.stated.map { stated throws(FormDefect) in
                CountPlan.Quota(
                    stated: try binder.column(stated.number), cards: try planner.bound(stated.cards, binder: binder))
            }
            if !quotas.isEmpty { plan.measure = .shortfall(quotas) }
            if let reference = proof.reference {
                let key = FactJoin.Key.columns(own: try binder.column(reference), other: .cardName)
                plan.joins.append(
                    FactJoin(kind: followUp.kind, test: .always, accounted: nil, keys: [key], exists: false))
            }
            plan.groups = [.territory]
            if byDay, case .field(let number) = source.span {
                plan.groups.append(.column(try binder.column(FieldPath(field: number))))
            } else if byDay {
                plan.groups.append(.column(.accountingDay))
            }
            // The day of the count is known only with its answer, so the plan cannot compare with it.
            if let due = proof.due { plan.groups.append(.column(try binder.column(due))) }
            return plan
        }
        (self.followUp, isByDay, calendar) = (followUp, byDay, edition.calendar)
    }

    /// - Parameters:
    ///   - answers: one answer for each plan.
    ///   - today: the day of the position at which they were counted.
    package func gaps(_ answers: some Sequence<[CountRow]>, today: Day) -> [Gap] {
        func day(_ value: FactValue?) -> Day? {
            if case .integer(let number)? = value { Day(Int32(clamping: number)) } else { nil }
        }
        return zip(followUp.proofs, answers).flatMap { proof, rows in
            rows.compactMap { row -> Gap? in
                guard row.value > 0, case .text(let territory) = row.groups[0] else { return nil }
                if proof.due != nil {
                    guard let due = day(row.groups.last), calendar.adding(workingDays: proof.graceDays, to: due) < today
                    else { return nil }
                }
                return Gap(territory: territory, day: isByDay ? day(row.groups[1]) : nil, cards: row.value)
            }
        }
    }
}
