package import Law

/// A section of a form prepared for one period: the plans for the fact tables, and the rows that their answers fill.
///
/// A plan groups cards by all codes of a field together. So hundreds of rows need only one plan for each column.
package struct SectionCounting: Sendable {
    package let section: FormSection
    /// The plans to answer, all at the same position of the Raft log. `table` takes the answers in the same order.
    package let plans: [CountPlan]
    private let uses: [Use]
    private let rows: SectionRows

    /// The cells to which the answer of one plan is added.
    private struct Use {
        var column: Int
        /// The position in `SectionRows.divisions`.
        var division: Int
        var sign: Int64
    }

    package init(section: FormSection, edition: Edition, period: ReportPeriod) throws(FormDefect) {
        let planner = FormPlanner(edition: edition, period: period)
        var binder = try FactBinder(edition: edition, kind: section.kind, indicator: "section " + section.code)
        let rows = SectionRows(section, kind: binder.kind, edition: edition)
        let inTotals = try section.beside.map { beside throws(FormDefect) in FactTest.not(try binder.test(beside)) }
        var plans: [CountPlan] = []
        var uses: [Use] = []
        for (column, sources) in section.columns.map(\.sources).enumerated() {
            for source in sources {
                binder.yearOfReceipt = source.span == .period ? period.year : nil
                let whole = try planner.plan(source, binder: binder)
                for (place, division) in rows.divisions.enumerated() {
                    var plan = whole
                    plan.groups = [.territory]
                    if let path = division.path { plan.groups.append(.column(try binder.column(path))) }
                    if let inTotals, !division.countsBeside { plan.test = plan.test.and(inTotals) }
                    plans.append(plan)
                    uses.append(Use(column: column, division: place, sign: source.isSubtracted ? -1 : 1))
                }
            }
        }
        self.section = section
        self.plans = plans
        self.uses = uses
        self.rows = rows
    }

    /// Returns the plans for the cards of one cell; nil if there is no such cell.
    func cards(inRow code: String, column: Int) -> FigureCards? {
        guard let row = rows.all.firstIndex(where: { $0.code == code }) else { return nil }
        var cards = FigureCards(labels: rows.all[row].labels.prefixed(by: section.columns[column].labels), plans: [])
        for (var plan, use) in zip(plans, uses) where use.column == column {
            let field: FactColumn? = if case .column(let field)? = plan.groups.last { field } else { nil }
            guard let test = rows.divisions[use.division].test(ofRow: row, in: field) else { continue }
            plan.test = plan.test.and(test)
            cards.plans.append((plan, use.sign < 0))
        }
        return cards.plans.isEmpty ? nil : cards
    }

    /// - Parameter answers: one answer for each plan.
    package func table(answers: [[CountRow]]) -> SectionTable {
        precondition(answers.count == plans.count, "\(plans.count) plans have \(answers.count) answers")
        var counts: [SectionTable.Place: Int64] = [:]
        for (use, answer) in zip(uses, answers) {
            let division = rows.divisions[use.division]
            for found in answer {
                guard case .text(let territory) = found.groups[0] else { continue }
                var codes: [String] = []
                // The value of a set is written as `,A,B,`.
                if case .text(let text)? = found.groups.dropFirst().first {
                    codes = text.split(separator: ",").map(String.init)
                }
                for row in division.rows(ofCardWith: codes) {
                    counts[.init(territory: territory, row: row, column: use.column), default: 0] +=
                        found.value * use.sign
                }
            }
        }
        return SectionTable(section: section, rows: rows.all, counts: counts)
    }
}

/// A counted section.
package struct SectionTable: Sendable {
    package struct Row: Hashable, Sendable {
        package var code: String
        package var labels: Labels
        /// The number of rows above this one that contain it.
        package var depth: Int
    }

    struct Place: Hashable, Sendable {
        var territory: String
        var row: Int
        var column: Int
    }

    package let section: FormSection
    package let rows: [Row]
    let counts: [Place: Int64]

    /// Returns the figures by row and column; nil in a column that the cards cannot give.
    ///
    /// - Parameter territory: nil for the nation.
    package func values(in territory: String?) -> [[Int64?]] {
        let empty: [Int64?] = section.columns.map { $0.sources.isEmpty ? nil : 0 }
        var values = Array(repeating: empty, count: rows.count)
        for (place, count) in counts where territory == nil || place.territory == territory {
            values[place.row][place.column]? += count
        }
        return values
    }

    /// A line for each figure that is not zero, in ascending order. Equal lines mean equal figures in all territories.
    package var lines: [String] {
        counts.filter { $0.value != 0 }.map { place, count in
            "\(place.territory) \(rows[place.row].code) \(section.columns[place.column].number) \(count)\n"
        }.sorted()
    }
}
