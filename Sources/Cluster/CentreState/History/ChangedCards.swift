import Law
import Records
import Reports
import Storage

/// Finds the cards that count differently today than at an earlier position.
///
/// Memory holds the cards of one plan at a time, and one number for each card that was found.
struct ChangedCards {
    private let past: PastFacts
    private let tables: [String: FactTable]
    private let connection: Connection
    private let question: PastCountQuestion
    /// Anchors of all found cards by kind, ascending.
    private var found: [String: [Int64]] = [:]
    /// Found cards with the least anchors, and the names of their figures.
    private var listed: [Int64: (table: FactTable, figures: [String])] = [:]
    /// Anchors of the cards that count for the asked territory then or today, by kind and by the column of the
    /// territory.
    private var ofTerritory: [String: [FactColumn: [Int64]]] = [:]

    init(for question: PastCountQuestion, since past: PastFacts, tables: [String: FactTable], _ connection: Connection)
    {
        self.question = question
        self.past = past
        self.tables = tables
        self.connection = connection
    }

    var total: Int { found.values.reduce(0) { $0 + $1.count } }

    /// Adds the cards of a figure.
    mutating func add(_ figure: PastCountQuestion.Figure, then earlier: FactCount, now present: FactCount) throws {
        // The plans of all breakdowns count the same cards.
        let selections = Dictionary(grouping: figure.plans) { plan in
            var plan = plan
            plan.groups = []
            return plan
        }
        for (plan, plans) in selections {
            guard let table = tables[plan.kind] else { continue }
            let (then, now) = (try earlier.records([plan])[0], try present.records([plan])[0])
            let groups = Set(plans.flatMap(\.resolvedGroups))
            var derived = groups.compactMap(\.factColumn)
            if case .distinctValues(let column) = plan.measure { derived.append(column) }
            derived.removeAll { $0.offence == nil }
            let altered = Self.merge(
                try altered(in: table, groups: groups, measure: plan.measure),
                try present.records(of: plan.kind, differingIn: derived, from: earlier)
            ) { $0 || $1 }
            var cards = Self.merge(Self.merge(then, now, !=), Self.merge(now, altered) { $0 && $1 }) { $0 || $1 }
            if let own = try cardsOfTerritory(by: plan.territory, in: table, earlier, present) {
                cards = Self.merge(cards, own) { $0 && $1 }
            }
            found[table.kind] = Self.merge(found[table.kind] ?? [], cards) { $0 || $1 }
            for anchor in cards.prefix(question.limit) where listed[anchor]?.figures.last != figure.name {
                listed[anchor, default: (table, [])].figures.append(figure.name)
            }
            for anchor in listed.keys.sorted().dropFirst(question.limit) { listed[anchor] = nil }
        }
    }

    /// Merges two ascending lists. `keeps` learns whether the first and the second list have a number.
    private static func merge(_ first: [Int64], _ second: [Int64], _ keeps: (Bool, Bool) -> Bool) -> [Int64] {
        var (merged, left, right): ([Int64], Int, Int) = ([], 0, 0)
        while left < first.count || right < second.count {
            let isInFirst = left < first.count && (right == second.count || first[left] <= second[right])
            let isInSecond = right < second.count && (left == first.count || second[right] <= first[left])
            if keeps(isInFirst, isInSecond) { merged.append(isInFirst ? first[left] : second[right]) }
            if isInFirst { left += 1 }
            if isInSecond { right += 1 }
        }
        return merged
    }

    private func anchors(_ selects: [String]) throws -> [Int64] {
        guard !selects.isEmpty else { return [] }
        let all = "SELECT DISTINCT record FROM (\(selects.joined(separator: " UNION ALL "))) ORDER BY record"
        return try connection.rows(all, past.number) { $0.integer(0) }
    }

    private mutating func cardsOfTerritory(
        by column: FactColumn, in table: FactTable, _ then: FactCount, _ now: FactCount
    ) throws -> [Int64]? {
        guard let territory = question.territory else { return nil }
        if let known = ofTerritory[table.kind]?[column] { return known }
        let plan = CountPlan(
            kind: table.kind, test: .isOneOf(column, [.text(territory)]), accounted: nil, joins: [], measure: .rows,
            groups: [])
        let cards = Self.merge(try then.records([plan])[0], try now.records([plan])[0]) { $0 || $1 }
        ofTerritory[table.kind, default: [:]][column] = cards
        return cards
    }

    /// Returns the cards that have another value in a stored column by which plans group or measure them.
    private func altered(
        in table: FactTable, groups: Set<CountPlan.Group>, measure: CountPlan.Measure
    ) throws -> [Int64] {
        var columns = groups.compactMap(\.columnName)
        var (selects, tests): ([String], [String]) = ([], [])
        switch measure {
        case .rows, .shortfall: break
        case .sum(let column), .distinctValues(let column):
            if column.offence == nil { columns.append(column.quotedName) }
        case .distinctSubjects(let slot):
            guard table.slots.contains(slot) else { break }
            tests.append(Self.hasOtherPerson(in: slot, then: "own"))
            selects.append(
                """
                SELECT now.record AS record FROM past_person CROSS JOIN link ON link.subject = past_person.subject
                CROSS JOIN \(table.name) AS now ON now.record = link.record
                WHERE past_person.until > ?1 AND \(Self.hasOtherPerson(in: slot, then: "now"))
                """)
        case .distinctNamed(let column, let kind, let slot):
            columns.append(column.quotedName)
            guard let named = tables[kind], named.slots.contains(slot) else { break }
            let then = "SELECT name, \(PastFacts.person(of: "subject_\(slot)")) FROM \(past.rows(of: named))"
            let now = "SELECT name, \(PastFacts.presentPerson(of: "subject_\(slot)")) FROM \(named.name)"
            selects += ["\(then) EXCEPT \(now)", "\(now) EXCEPT \(then)"].map { others in
                "SELECT record FROM \(table.name) WHERE \(column.quotedName) IN (SELECT name FROM (\(others)))"
            }
        }
        tests += columns.sorted().map { "own.\($0) IS NOT now.\($0)" }
        if past.hasChanges(of: table), !tests.isEmpty {
            selects.append(
                """
                SELECT now.record AS record FROM \(table.pastName) AS own
                CROSS JOIN \(table.name) AS now ON now.record = own.record
                WHERE own.until > ?1 AND own.until = \(PastFacts.firstChange(in: table))
                    AND (\(tests.joined(separator: " OR ")))
                """)
        }
        return try anchors(selects)
    }

    /// Returns the condition that the row `now` has another person in a slot than the row `then` had at the position.
    private static func hasOtherPerson(in slot: UInt16, then: String) -> String {
        PastFacts.person(of: "\(then).subject_\(slot)") + " IS NOT "
            + PastFacts.presentPerson(of: "now.subject_\(slot)")
    }

    // MARK: The list

    /// Returns the first cards in the order of their numbers, without those that `closed` hides.
    func cards(except closed: RestrictedCards) throws -> [PastCount.Card] {
        try listed.compactMap { anchor, own in try card(anchor, own.table, own.figures, closed) }
            .sorted { $0.number.packed < $1.number.packed }
    }

    private func card(
        _ anchor: Int64, _ table: FactTable, _ figures: [String], _ closed: RestrictedCards
    ) throws -> PastCount.Card? {
        let now = try row(of: table, "\(table.name) AS own WHERE record = ?2", anchor, PastFacts.presentPerson)
        var then = try row(of: table, "\(table.name) AS own WHERE record = ?2", anchor, PastFacts.person)
        var number = try connection.row("SELECT year << 32 | serial FROM record WHERE at = ?", anchor) { $0.integer(0) }
        if past.hasChanges(of: table) {
            let kept = "\(table.pastName) AS own WHERE record = ?2 AND until = \(PastFacts.firstChange(in: table))"
            if let former = try connection.row(
                "SELECT number FROM \(kept)", past.number, anchor, read: { $0.integer(0) })
            {
                then = try row(of: table, kept + " AND day IS NOT NULL", anchor, PastFacts.person)
                // A record that was joined to another one has no row any more.
                number = number ?? former
            }
        }
        if !past.includes(LogAddress(packed: anchor)) { then = nil }
        guard let number, let territory = (now ?? then)?.territory,
            try !isHidden(anchor, number: number, of: table, closed)
        else { return nil }
        let cause: PastCount.Cause =
            switch (then, now) {
            case (nil, _): .arrived
            case (_, nil): .cancelled
            case (let then?, let now?):
                then.facts != now.facts ? .corrected : then.persons != now.persons ? .person : .related
            }
        return PastCount.Card(
            number: Serial(packed: number), kind: table.kind, territory: territory, cause: cause, figures: figures)
    }

    private func row(
        of table: FactTable, _ from: String, _ anchor: Int64, _ person: (String) -> String
    ) throws -> (territory: String, facts: [String], persons: [Int64?])? {
        let persons = table.slots.map { person("own.subject_\($0)") }
        // Lateness and the pairs of articles follow from other facts, and a derivation can change them alone.
        let derived = ["is_late"] + table.columns.filter { $0.name.hasSuffix("_code_part") }.map(\.quotedName)
        let facts = table.valueColumns.filter { !$0.hasPrefix("subject_") && !derived.contains($0) }.map {
            "quote(\($0))"
        }
        let select = "SELECT territory, \((persons + facts).joined(separator: ", ")) FROM \(from)"
        return try connection.row(select, past.number, anchor) { row in
            (
                row.text(0), facts.indices.map { row.text(Int32(1 + persons.count + $0)) },
                persons.indices.map { row.optionalInteger(Int32(1 + $0)) }
            )
        }
    }

    /// True if the card is about a person whose data are blocked or destroyed, also if no act hides it yet.
    private func isHidden(_ anchor: Int64, number: Int64, of table: FactTable, _ closed: RestrictedCards) throws -> Bool
    {
        try connection.rows(
            """
            SELECT high, low, EXISTS(SELECT 1 FROM late_card WHERE late_card.record = record.at AND block IS NULL)
            FROM record WHERE at IN (?1, (SELECT confirmed.record FROM confirmed WHERE number = ?2))
            """, anchor, number
        ) { $0.integer(2) != 0 || closed.contains($0.recordID(0), of: table.kind) }.contains(true)
    }
}

extension CountPlan.Group {
    /// Column of the fact table whose values make the groups.
    fileprivate var columnName: String? {
        switch self {
        case .territory: "territory"
        case .sender: "sender"
        default: factColumn.flatMap { $0.offence == nil ? $0.quotedName : nil }
        }
    }

    fileprivate var factColumn: FactColumn? {
        switch self {
        case .territory, .sender, .kind: nil
        case .column(let column), .elements(let column), .buckets(let column, _), .pairs(let column, _): column
        }
    }
}
