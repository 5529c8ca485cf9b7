package import Law
package import Reports
import Synchronization

/// The facts of one merged record that is not cancelled.
package struct FactRow: CardFacts, Hashable, Sendable {
    package var kind: String
    /// `SENDER/DOCUMENT` of the document that opened the record.
    package var name: String
    package var territory: String
    /// The accounting day.
    package var day: Day
    package var isLate: Bool
    /// The number of the subject in each slot.
    package var subjects: [UInt16: Int64]
    /// Values by the name of their column. A set is written as `,A,B,`.
    package var values: [String: FactValue]
    /// The rows of its `FactTables`, and its position among those of its kind.
    fileprivate var derived: DerivedFacts?
    fileprivate var place = 0

    package init(
        kind: String, name: String, territory: String, day: Day, isLate: Bool = false,
        subjects: [UInt16: Int64] = [:], values: [String: FactValue] = [:]
    ) {
        self.kind = kind
        self.name = name
        self.territory = territory
        self.day = day
        self.isLate = isLate
        self.subjects = subjects
        self.values = values
    }

    package func value(_ column: FactColumn) -> FactValue {
        if let offence = column.offence { return derived?.values(of: offence)[place] ?? .absent }
        return switch column {
        case .accountingDay: .integer(Int64(day.number))
        case .territory: .text(territory)
        case .cardName: .text(name)
        case .sender: .text(String(name.prefix { $0 != "/" }))
        default: values[column.name] ?? .absent
        }
    }
}

/// The derived facts of some rows. The rules are those of the program, which `OffenceHistoryTests` checks.
package final class DerivedFacts: Hashable, Sendable {
    private let rows: [FactRow]
    private let offences = Mutex<[OffenceRules: OffenceRows]>([:])
    private let columns = Mutex<[OffenceColumn: [FactValue]]>([:])

    /// - Parameter rows: rows in the order of their anchors.
    package init(_ rows: [FactRow]) { self.rows = rows }

    /// Returns a value for each offence among the rows.
    package func values(of column: OffenceColumn) -> [FactValue] {
        if let known = columns.withLock({ $0[column] }) { return known }
        let all = offences.withLock { $0[column.rules] } ?? OffenceRows(cards: rows, rules: column.rules)
        offences.withLock { $0[column.rules] = all }
        let values = all.values(of: column)
        columns.withLock { $0[column] = values }
        return values
    }

    package static func == (left: DerivedFacts, right: DerivedFacts) -> Bool { left === right }

    package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }
}

/// Answers plans from rows in memory, in the simplest way. Tests compare the store's figures with its answers.
package struct FactTables: Sendable {
    private let rows: [String: [FactRow]]
    private let duties: [DutyRow]

    package init(_ rows: [FactRow], duties: [DutyRow] = []) {
        self.duties = duties
        let derived = DerivedFacts(rows)
        self.rows = Dictionary(grouping: rows, by: \.kind).mapValues { own in
            own.indices.map { place in
                var row = own[place]
                (row.derived, row.place) = (derived, place)
                return row
            }
        }
    }

    /// Returns the answer to one plan, in ascending order of groups.
    package func answer(_ plan: CountPlan) -> [CountRow] {
        if plan.kind == CountPlan.duties { return DutyRow.answer(plan, from: duties) }
        var members: [[FactValue]: [FactRow]] = [:]
        for row in matching(plan.kind, plan.test, plan.accounted, plan.joins) {
            for key in row.keys(in: plan.resolvedGroups) { members[key, default: []].append(row) }
        }
        // Without groups there is always one row, even if nothing was counted, as in SQL.
        if plan.groups.isEmpty && members.isEmpty { members[[]] = [] }
        return members.map { CountRow(groups: $0, value: measure($1, plan.measure)) }
            .sorted { Self.order($0.groups) < Self.order($1.groups) }
    }

    /// Returns the rows of a kind that pass a test, have an accounting day in the range, and meet the joins.
    private func matching(
        _ kind: String, _ test: FactTest, _ accounted: ClosedRange<Day>?, _ joins: [FactJoin]
    ) -> [FactRow] {
        let conditions = joins.map(condition)
        return (rows[kind] ?? []).filter { row in
            guard accounted?.contains(row.day) ?? true, row.passes(test) else { return false }
            return conditions.allSatisfy { $0(row) }
        }
    }

    /// Returns a function that is true for the rows that meet a join or one of its alternatives.
    private func condition(_ join: FactJoin) -> (FactRow) -> Bool {
        let found = matching(join.kind, join.test, join.accounted, join.joins)
        let days = days(of: found, in: join)
        let others = Dictionary(grouping: zip(found, days)) { join.keys[0].other(of: $0.0) }
        let alternatives = join.alternatives.map(condition)
        return { row in
            let own = join.keys[0].own(of: row)
            let candidates = own == .absent ? [] : others[own] ?? []
            return candidates.contains { join.isMet(by: $0.0, on: $0.1, beside: row) } == join.exists
                || alternatives.contains { $0(row) }
        }
    }

    /// Returns the day of each row that a join compares: its own, or the latest one on the rows beside it.
    private func days(of rows: [FactRow], in join: FactJoin) -> [Int64?] {
        if let column = join.later?.other { return rows.map { Self.number($0.value(column)) } }
        guard join.later != nil, let beside = join.joins.first, let column = beside.later?.other else {
            return rows.map { _ in nil }
        }
        let found = matching(beside.kind, beside.test, beside.accounted, beside.joins)
        return rows.map { row in
            found.filter { beside.hasKeys(of: $0, beside: row) }.compactMap { Self.number($0.value(column)) }.max()
        }
    }

    private func measure(_ rows: [FactRow], _ measure: CountPlan.Measure) -> Int64 {
        switch measure {
        case .rows: Int64(rows.count)
        case .sum(let column): rows.reduce(0) { $0 + (Self.number($1.value(column)) ?? 0) }
        case .distinctSubjects(let slot): Int64(Set(rows.compactMap { $0.subjects[slot] }).count)
        case .distinctNamed(let column, let kind, let slot):
            Int64(Set(rows.flatMap { subjects(slot, of: kind, named: $0.value(column)) }).count)
        case .distinctValues(let column): Int64(Set(rows.map { $0.value(column) }).subtracting([.absent]).count)
        case .shortfall(let quotas):
            rows.reduce(0) { sum, row in sum + CountPlan.Quota.shortfall(of: quotas.map { open($0, of: row) }) }
        }
    }

    private func open(_ quota: CountPlan.Quota, of row: FactRow) -> Int64 {
        let join = quota.cards
        let cards = matching(join.kind, join.test, join.accounted, join.joins).count {
            join.hasKeys(of: $0, beside: row)
        }
        return (Self.number(row.value(quota.stated)) ?? 0) - Int64(cards)
    }

    private func subjects(_ slot: UInt16, of kind: String, named name: FactValue) -> [Int64] {
        (rows[kind] ?? []).filter { .text($0.name) == name }.compactMap { $0.subjects[slot] }
    }

    static func number(_ value: FactValue) -> Int64? {
        if case .integer(let number) = value { number } else { nil }
    }

    private static func order(_ groups: [FactValue]) -> String {
        groups.map { value in
            switch value {
            case .absent: "\u{1}"
            case .integer(let number): "\u{2}\(number)"
            case .text(let text): "\u{3}\(text)"
            }
        }.joined()
    }
}

extension FactJoin {
    fileprivate func isMet(by other: FactRow, on day: Int64?, beside row: FactRow) -> Bool {
        guard hasKeys(of: other, beside: row) else { return false }
        guard let later else { return true }
        guard let day else { return false }
        guard let column = later.own else { return true }
        return FactTables.number(row.value(column)).map { day > $0 + later.shift } ?? false
    }

    fileprivate func hasKeys(of other: FactRow, beside row: FactRow) -> Bool {
        keys.allSatisfy { $0.own(of: row) != .absent && $0.own(of: row) == $0.other(of: other) }
    }
}

extension FactJoin.Key {
    /// Returns the value by which the counted row finds others; `.absent` finds none.
    fileprivate func own(of row: FactRow) -> FactValue {
        switch self {
        case .columns(let own, _): row.value(own)
        case .reference: .text(row.name)
        case .subject(let own, _): row.subjects[own].map { .integer($0) } ?? .absent
        }
    }

    fileprivate func other(of row: FactRow) -> FactValue {
        switch self {
        case .columns(_, let other), .reference(let other): row.value(other)
        case .subject(_, let other): row.subjects[other].map { .integer($0) } ?? .absent
        }
    }
}
