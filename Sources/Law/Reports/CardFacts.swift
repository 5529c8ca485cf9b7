package import Law

/// Facts of one record, for plans that are evaluated record by record. The centre evaluates them by column.
package protocol CardFacts {
    var kind: String { get }
    var isLate: Bool { get }
    func value(_ column: FactColumn) -> FactValue
}

extension CardFacts {
    /// Returns true if the test holds for this row. `FactTest` describes empty columns.
    package func passes(_ test: FactTest) -> Bool {
        switch test {
        case .always:
            return true
        case .all(let parts):
            for part in parts where !passes(part) { return false }
            return true
        case .any(let parts):
            for part in parts where passes(part) { return true }
            return false
        case .not(let part):
            return !passes(part)
        case .present(let column):
            return value(column) != .absent
        case .isOneOf(let column, let values) where column.storage == .textSet:
            return elements(column).contains { values.contains(.text($0)) }
        case .isOneOf(let column, let values):
            let own = value(column)
            return own != .absent && values.contains(own)
        case .compare(let left, let comparison, let right):
            guard let left = number(left), let right = number(right) else { return false }
            return comparison.holds(left, right)
        case .isLate:
            return isLate
        }
    }

    func number(_ term: FactTerm) -> Int64? {
        switch term {
        case .column(let column): if case .integer(let number) = value(column) { number } else { nil }
        case .constant(let number): number
        case .sum(let parts): parts.reduce(0) { $0 + (number($1) ?? 0) }
        case .count(let column):
            column.storage == .textSet ? Int64(elements(column).count) : value(column) == .absent ? 0 : 1
        case .offset(let inner, let by): number(inner).map { $0 + by }
        }
    }

    /// Returns the rows in which the record counts: one, or one for each element of a set.
    package func keys(in groups: [CountPlan.Group]) -> [[FactValue]] {
        var keys: [[FactValue]] = [[]]
        for group in groups {
            let values: [FactValue] =
                switch group {
                case .territory: [value(.territory)]
                case .sender: [value(.sender)]
                case .kind: [.text(kind)]
                case .column(let column): [value(column)]
                case .elements(let column): Set(elements(column)).map { .text($0) }
                case .buckets(let column, let bucket):
                    [number(.column(column)).map { .integer(bucket.range(holding: $0).lowerBound) } ?? .absent]
                case .pairs(let column, let pairs):
                    Set(elements(column).compactMap(pairs.value)).map { $0.isEmpty ? .absent : .text($0) }
                }
            if values.count == 1 {
                for place in keys.indices { keys[place].append(values[0]) }
            } else {
                keys = keys.flatMap { key in values.map { key + [$0] } }
            }
        }
        return keys
    }

    private func elements(_ column: FactColumn) -> [String] {
        guard case .text(let text) = value(column) else { return [] }
        return text.split(separator: ",").map(String.init)
    }
}

/// Running result of a plan that counts rows or sums a column, and has no joins.
package struct CardTally {
    private let plan: CountPlan
    private let test: FactTest
    private var cells: [[FactValue]: Int128]

    package init(_ plan: CountPlan) {
        self.plan = plan
        test = plan.test.and(plan.accounted.map { .within(.accountingDay, $0) } ?? .always)
        cells = plan.groups.isEmpty ? [[]: 0] : [:]
    }

    package mutating func add(_ card: some CardFacts) {
        guard cells.count <= plan.rowsMost, card.passes(test) else { return }
        let amount: Int64 = if case .sum(let column) = plan.measure { card.number(.column(column)) ?? 0 } else { 1 }
        for key in card.keys(in: plan.resolvedGroups) { cells[key, default: 0] += Int128(amount) }
    }

    /// Nil if a sum exceeds `CountPlan.sumLimit`.
    package var rows: [CountRow]? {
        guard cells.values.allSatisfy({ $0.magnitude <= CountPlan.sumLimit }) else { return nil }
        return cells.map { CountRow(groups: $0, value: Int64($1)) }
    }
}
