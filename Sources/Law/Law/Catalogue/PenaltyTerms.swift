/// The time for which an administrative penalty counts after its execution (Administrative Code, Art. 61 and 72).
package struct PenaltyTerms: Hashable, Sendable {
    struct Term: Hashable, Sendable {
        var condition: Condition
        /// First and last day of the offences to which the term applies.
        var from: Day?
        var to: Day?
        var months: Int
        var doubt: PenaltyExecution.Doubt?
    }

    /// A penalty that a decision can impose. The execution ends with the last one.
    struct Part: Hashable, Sendable {
        var condition: Condition
        /// Fields with the day of its end. The first one with a value counts.
        var ends: [FieldNumber]
        /// True if a later card reports its end.
        var isReported: Bool
    }

    /// A later card about a part with `isReported`.
    package struct Report: Hashable, Sendable {
        package var card: AccountRule.FollowUp
        /// False if the card reports that the penalty is not executed yet.
        package var isExecution: Bool
        /// The card that the report names in place of the decision, such as an enforcement.
        var through: Link?
    }

    /// A card between a decision and a report.
    struct Link: Hashable, Sendable {
        var kind: String
        /// Field that names the decision.
        var reference: FieldNumber
        var condition: Condition
        var day: FieldNumber
    }

    /// Kind of the card with the decision, and the state that it gives to an entry.
    package var kind: String
    var state: String
    var offence: FieldNumber
    var inForce: FieldNumber
    /// Field with the day on which the execution of all parts ended.
    package var executed: FieldNumber
    /// The first term that fits applies.
    var terms: [Term]
    var parts: [Part]
    package var reports: [Report]

    /// The fields of the decision on which its last day depends.
    package var fields: Set<FieldNumber> {
        Set([offence, inForce, executed] + terms.flatMap(\.condition.fields))
            .union(parts.flatMap { $0.condition.fields + $0.ends })
    }

    /// Returns what a decision says about its execution; nil if it is not in force, or if no term fits.
    package func execution(of values: Values, in context: ConditionContext) -> PenaltyExecution? {
        guard let first = values.day(inForce) else { return nil }
        let day = values.day(offence) ?? first
        let term = terms.first {
            $0.from ?? day <= day && day <= $0.to ?? day && $0.condition.holds(over: values, in: context)
        }
        guard let term else { return nil }
        let stated = values.day(executed)
        var execution = PenaltyExecution(earliest: max(first, stated ?? first), months: term.months, doubt: term.doubt)
        for part in parts where part.condition.holds(over: values, in: context) {
            if let end = part.ends.lazy.compactMap(values.day).first {
                execution.earliest = max(execution.earliest, end)
            } else if stated == nil {
                if part.isReported { execution.awaitsReport = true } else { execution.lacksEnd = true }
            }
        }
        return execution
    }

    /// Returns a register whose penalties end by time. Each report becomes a rule, so that a late, corrected or
    /// cancelled one derives the entry again. Only decisions with a reported part look for such cards.
    func applied(to type: AccountType) -> AccountType {
        let openings = type.rules.indices.filter {
            type.rules[$0].kind == kind && type.rules[$0].effect == .open(.constant(state))
        }
        guard type.termState != nil, let first = openings.first else { return type }
        var type = type
        for place in openings { type.rules[place].penalty = self }
        let opening = type.rules[first]
        let condition = Condition.all([opening.condition, .any(parts.filter(\.isReported).map(\.condition))])
        for report in reports {
            var rule = AccountRule(
                kind: kind, effect: .release(.constant(state)), condition: condition, scope: opening.scope,
                subject: .everyoneInScope, day: opening.day)
            rule.followUps = [report.card]
            let terms = report.isExecution ? self : nil
            if let link = report.through {
                (rule.kind, rule.condition, rule.day) = (link.kind, link.condition, link.day)
                rule.scope = .reference(link.reference)
                rule.named = .init(reference: link.reference, kind: kind, condition: condition, isOptional: false)
                rule.named?.penalty = terms
            } else {
                rule.penalty = terms
            }
            type.rules.append(rule)
        }
        return type
    }
}

/// The execution of one penalty, as far as the card with the decision tells it.
package struct PenaltyExecution: Hashable, Sendable {
    /// A shorter term that can apply, because the card lacks a value.
    package struct Doubt: Hashable, Sendable {
        package var field: FieldNumber
        package var months: Int
    }

    /// The first day on which the execution can have ended.
    package var earliest: Day
    package var months: Int
    package var doubt: Doubt?
    /// True if a later card must report the end of a part, such as a fine.
    package var awaitsReport = false
    /// True if the card lacks the end of a part that no later card reports, such as an arrest.
    package var lacksEnd = false

    /// The last day on which the penalty counts; nil while the end of its execution is unknown.
    package var lastDay: Day? { awaitsReport || lacksEnd ? nil : earliest.adding(months: months) }

    /// Returns the execution after a card has reported it for this day.
    package func reported(on day: Day) -> PenaltyExecution {
        var execution = self
        (execution.earliest, execution.awaitsReport) = (max(earliest, day), false)
        return execution
    }
}

extension Edition {
    /// Nil for an edition of an earlier release that could not be renewed.
    package var penaltyTerms: PenaltyTerms? {
        for type in accountTypes where type.termState != nil {
            if let terms = type.rules.first(where: { $0.penalty != nil })?.penalty { return terms }
        }
        return nil
    }
}
