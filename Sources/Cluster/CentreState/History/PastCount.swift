import Consensus
import Law
package import Records
package import Reports
package import Storage

/// Plans to count at an earlier position of the log, and the figures whose difference to today needs an explanation.
package struct PastCountQuestion: Sendable {
    package struct Figure: Sendable {
        package var name: String
        /// Some of the question's plans.
        package var plans: [CountPlan]

        package init(name: String, plans: [CountPlan]) {
            self.name = name
            self.plans = plans
        }
    }

    package var position: UInt64
    package var plans: [CountPlan]
    package var figures: [Figure]
    /// Territory whose figures are compared; nil for all.
    package var territory: String?
    /// Greatest number of listed cards.
    package var limit: Int

    package init(position: UInt64, plans: [CountPlan], figures: [Figure], territory: String?, limit: Int) {
        self.position = position
        self.plans = plans
        self.figures = figures
        self.territory = territory
        self.limit = limit
    }
}

/// Answers of plans at an earlier position and today, from one snapshot, with the cards that make the difference.
package struct PastCount: Sendable {
    package enum Cause: Sendable { case arrived, corrected, cancelled, person, related }

    package struct Card: Hashable, Sendable {
        package var number: Serial
        package var kind: String
        package var territory: String
        package var cause: Cause
        /// Names of the figures in which the card counts differently.
        package var figures: [String]
    }

    package enum Refusal: Error, Hashable, Sendable {
        case tooOld(oldest: UInt64)
        case future(newest: UInt64)
    }

    package var position: CountPosition
    package var answers: [[CountRow]]
    package var presentPosition: CountPosition
    package var presentAnswers: [[CountRow]]
    package var cards: [Card]
    /// Number of all cards that count differently, also of those that `cards` leaves out.
    package var totalCards: Int
    /// Number of matters that have destroyed personal data since the position.
    package var destructions: Int
}

extension CentreStore {
    /// Returns the reason why a position cannot be counted; nil if it can.
    package func refusal(of position: UInt64) throws(StorageError) -> PastCount.Refusal? {
        try file.read { try Self.refusal(of: position, $0) }
    }

    /// Counts at an earlier position. Each call loads columns of its own, so callers must not run many at once.
    package func recount(_ question: PastCountQuestion) throws(StorageError) -> Result<PastCount, PastCount.Refusal> {
        try file.readDerived { connection in
            if let refusal = try Self.refusal(of: question.position, connection) { return .failure(refusal) }
            let past = try PastFacts(at: LogIndex(question.position), connection)
            let source = FactSource(rows: past.rows, subjects: PastFacts.subjects, position: past.number)
            return try withCount(from: source, connection) { then in
                try withCount(from: .present, connection) { now in
                    .success(try recount(question, past, then, now, connection))
                }
            }
        }
    }

    /// Counts at an earlier position, without a comparison. Returns nil if `refusal(of:)` has a reason.
    package func count(
        _ plans: [CountPlan], at index: UInt64
    ) throws(StorageError) -> (position: CountPosition, answers: [[CountRow]])? {
        try file.readDerived { connection in
            guard try Self.refusal(of: index, connection) == nil else { return nil }
            let past = try PastFacts(at: LogIndex(index), connection)
            let source = FactSource(rows: past.rows, subjects: PastFacts.subjects, position: past.number)
            return try withCount(from: source, connection) { then in
                var answers = try then.answers(plans)
                try duties.answer(plans, then, connection, &answers, at: past)
                return (try position(connection, at: past), answers)
            }
        }
    }

    private static func refusal(of position: UInt64, _ connection: Connection) throws -> PastCount.Refusal? {
        var counters = CentreCounters(connection: connection)
        let (oldest, newest) = (UInt64(try counters.value(PastRows.oldest)), try applied(connection).number)
        return position < oldest ? .tooOld(oldest: oldest) : position > newest ? .future(newest: newest) : nil
    }

    private func recount(
        _ question: PastCountQuestion, _ past: PastFacts, _ then: FactCount, _ now: FactCount, _ connection: Connection
    ) throws -> PastCount {
        var (answers, present) = (try then.answers(question.plans), try now.answers(question.plans))
        try duties.answer(question.plans, then, connection, &answers, at: past)
        try duties.answer(question.plans, now, connection, &present)
        let changed = Set(
            zip(question.plans, zip(answers, present)).compactMap { plan, rows in
                question.shown(rows.0, of: plan) == question.shown(rows.1, of: plan) ? nil : plan
            })
        var cards = ChangedCards(for: question, since: past, tables: tables, connection)
        for figure in question.figures where figure.plans.contains(where: changed.contains) {
            try cards.add(figure, then: then, now: now)
        }
        let destructions = try connection.row(
            "SELECT COUNT(*) FROM (SELECT 1 FROM erased_key WHERE matter > 0 GROUP BY matter HAVING max(idx) > ?)",
            past.number
        ) { Int($0.integer(0)) }
        return PastCount(
            position: try position(connection, at: past), answers: answers, presentPosition: try position(connection),
            presentAnswers: present, cards: try cards.cards(except: RestrictedCards(store: self, connection)),
            totalCards: cards.total, destructions: destructions ?? 0)
    }
}

extension PastCountQuestion {
    /// Returns the rows of an answer that the figures of the asked territory show.
    fileprivate func shown(_ rows: [CountRow], of plan: CountPlan) -> Set<CountRow> {
        guard let territory else { return Set(rows) }
        return plan.groups.first == .territory ? Set(rows.filter { $0.groups[0] == .text(territory) }) : []
    }
}
