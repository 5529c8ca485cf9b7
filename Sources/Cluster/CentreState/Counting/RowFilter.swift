import Law
import Reports

/// Set of up to 64 filters, one bit for each. Filters that differ only in constants run side by side, each in a lane.
/// So the months of a trend cost one pass over the rows, not one for each month.
typealias Lanes = UInt64

/// Conditions that select rows of one kind.
struct RowFilter: Hashable {
    var kind: String
    var test: FactTest
    var accounted: ClosedRange<Day>?
    var joins: [FactJoin]

    init(_ plan: CountPlan) { (kind, test, accounted, joins) = (plan.kind, plan.test, plan.accounted, plan.joins) }

    /// Selects the rows that a join searches.
    init(_ join: FactJoin) { (kind, test, accounted, joins) = (join.kind, join.test, join.accounted, join.joins) }

    init(_ bridge: FactJoin.Bridge) { (kind, test, accounted, joins) = (bridge.kind, bridge.test, nil, []) }

    /// The filter without its constants. Filters with equal shapes can run side by side.
    var shape: RowFilter {
        var shape = self
        (shape.test, shape.accounted, shape.joins) = (test.shape, nil, joins.map(\.shape))
        return shape
    }

    /// Adds the columns that the filter reads, by kind.
    func addCells(to cells: inout [String: Set<FactCell>]) {
        cells[kind, default: []].formUnion([FactCell(.day)] + test.cells)
        for join in joins.flatMap(\.all) {
            let days = (own: join.later?.own, other: join.later?.other)
            cells[kind, default: []].formUnion(join.keys.map(\.own) + [days.own].compactMap { $0?.cell })
            cells[join.kind, default: []].formUnion(join.keys.map(\.other) + [days.other].compactMap { $0?.cell })
            RowFilter(join).addCells(to: &cells)
            cells[kind, default: []].formUnion(join.ownTest.cells)
            guard let bridge = join.bridge else { continue }
            cells[bridge.kind, default: []].formUnion([bridge.from.key, bridge.to.key])
            RowFilter(bridge).addCells(to: &cells)
        }
    }
}

extension Array {
    /// Returns the different values in a list with one element for each lane, and the lanes that have each.
    func lanes<Value: Hashable>(by value: (Element) -> Value) -> [Value: Lanes] {
        var lanes: [Value: Lanes] = [:]
        for (lane, element) in enumerated() { lanes[value(element), default: 0] |= 1 << Lanes(lane) }
        return lanes
    }

    /// Lanes of a list with one element for each lane.
    var allLanes: Lanes { .max >> Lanes(Lanes.bitWidth - count) }
}

extension FactColumn {
    var cell: FactCell { FactCell(source) }

    var key: FactCell { FactCell(source, isKey: true) }

    private var source: FactCell.Source {
        switch self {
        case .accountingDay: .day
        case .territory: .territory
        case .sender: .sender
        case .isLate: .isLate
        case .cardName: .name
        default: .column(self)
        }
    }
}

extension FactJoin {
    fileprivate var shape: FactJoin {
        var shape = self
        (shape.test, shape.accounted, shape.exists) = (test.shape, nil, true)
        (shape.joins, shape.alternatives) = (joins.map(\.shape), alternatives.map(\.shape))
        return shape
    }
}

extension FactJoin.Key {
    var own: FactCell {
        switch self {
        case .columns(let own, _): own.key
        case .reference: FactCell(.name, isKey: true)
        case .subject(let own, _): FactCell(.subject(own))
        }
    }

    var other: FactCell {
        switch self {
        case .columns(_, let other), .reference(let other): other.key
        case .subject(_, let other): FactCell(.subject(other))
        }
    }
}

extension FactTest {
    fileprivate var shape: FactTest {
        switch self {
        case .always, .present, .isLate: self
        case .all(let parts): .all(parts.map(\.shape))
        case .any(let parts): .any(parts.map(\.shape))
        case .not(let part): .not(part.shape)
        case .isOneOf(let column, _): .isOneOf(column, [])
        case .compare(.column(let column), let comparison, .constant):
            .compare(.column(column), comparison, .constant(0))
        case .compare: self
        }
    }

    fileprivate var cells: [FactCell] {
        switch self {
        case .always: []
        case .all(let parts), .any(let parts): parts.flatMap(\.cells)
        case .not(let part): part.cells
        case .present(let column), .isOneOf(let column, _): [column.cell]
        case .compare(let left, _, let right): left.cells + right.cells
        case .isLate: [FactCell(.isLate)]
        }
    }

    /// Values that `isOneOf` looks for.
    var values: [FactValue] { if case .isOneOf(_, let values) = self { values } else { [] } }

    /// Constant with which `compare` compares.
    var limit: Int64 { if case .compare(_, _, .constant(let limit)) = self { limit } else { 0 } }

    /// Operands of `all`, `any` and `not`.
    var parts: [FactTest] {
        switch self {
        case .all(let parts), .any(let parts): parts
        case .not(let part): [part]
        case .always, .present, .isOneOf, .compare, .isLate: []
        }
    }
}

extension FactTerm {
    fileprivate var cells: [FactCell] {
        switch self {
        case .column(let column), .count(let column): [column.cell]
        case .constant: []
        case .sum(let parts): parts.flatMap(\.cells)
        case .offset(let inner, _): inner.cells
        }
    }
}
