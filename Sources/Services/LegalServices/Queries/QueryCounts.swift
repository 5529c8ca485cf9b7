import Law
import Reports

/// Counts of a query in one period.
struct QueryCounts {
    struct Cell {
        var value: Int64 = 0
        /// Numbers of the cards with and without the summed field.
        var stated: Int64 = 0
        var unstated: Int64 = 0
    }

    private(set) var total = Cell()
    private(set) var cells: [[FactValue]: Cell] = [:]
    /// Territories with cards, by the first day of each time group, and under nil for the whole period. Only counted
    /// if a territory with a node lacks data.
    private(set) var territories: [FactValue?: Set<String>] = [:]

    /// Returns the plans whose answers `init` reads: each measure without groups, and with them.
    static func plans(for plan: CountPlan) -> [CountPlan] {
        var measures = [plan]
        if case .sum(let column) = plan.measure {
            for test in [FactTest.present(column), .not(.present(column))] {
                var cards = plan
                (cards.measure, cards.test) = (.rows, .all([plan.test, test]))
                measures.append(cards)
            }
        }
        return measures.flatMap { grouped in
            var whole = grouped
            whole.groups = []
            return [whole, grouped]
        }
    }

    init(_ answers: [[CountRow]], _ articles: QueryArticles?) {
        for (place, path) in zip(stride(from: 0, to: answers.count, by: 2), [\Cell.value, \.stated, \.unstated]) {
            total[keyPath: path] = answers[place].first?.value ?? 0
            for row in answers[place + 1] {
                cells[articles?.split(row.groups) ?? row.groups, default: Cell()][keyPath: path] = row.value
            }
        }
    }

    /// - Parameter rows: grouped by territory, and then by the time group if there is one.
    mutating func addTerritories(_ rows: [CountRow]) {
        for row in rows {
            guard case .text(let code) = row.groups[0] else { continue }
            for key in [nil, row.groups.dropFirst().first] { territories[key, default: []].insert(code) }
        }
    }
}
