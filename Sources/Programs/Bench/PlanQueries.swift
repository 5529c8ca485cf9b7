import Law
import Reports

/// Translates the plans of forms into SQL that DuckDB and PostgreSQL both understand.
///
/// Plans that differ only in their groups share one query, so a store reads the rows once for all breakdowns.
struct PlanQueries {
    /// Column of a fact table, under its name in the centre's store.
    struct Column: Hashable {
        var name: String
        var isNumber: Bool
    }

    /// Columns that the queries read, by card kind.
    private(set) var columns: [String: Set<Column>] = [:]
    /// Columns by which a query finds the rows of a join, by card kind.
    private(set) var keys: [String: Set<String>] = [:]
    /// Derivation for the current form; nil until a query reads the state of an offence.
    private var offences: OffenceQuery?
    /// Accounting days of the current query, and its aliases with derived columns.
    private var current: (days: ClosedRange<Day>?, aliases: Set<String>) = (nil, [])

    /// Rows of one kind under a name in the query.
    private struct Rows {
        var kind: String
        var depth: Int

        var alias: String { "t\(depth)" }
        var source: String { "\(PlanQueries.table(of: kind)) AS \(alias)" }

        func joined(_ kind: String) -> Rows { Rows(kind: kind, depth: depth + 1) }
    }

    static func table(of kind: String) -> String {
        "fact_" + String(kind.lowercased().map { $0.isLetter || $0.isNumber ? $0 : "_" })
    }

    /// Returns the queries of a form. Each row of an answer has the place of the first equal plan, the value, and the
    /// groups of all plans of the query, beginning with the territory. Duties are no facts, and are left out.
    /// Statements around the queries derive the states of offences, if the plans need them.
    mutating func queries(of plans: [CountPlan]) -> [String] {
        var shared: [CountPlan: [Int]] = [:]
        for (place, plan) in plans.enumerated() where plan.kind != CountPlan.duties {
            var source = plan
            source.groups = plan.groups.filter { if case .elements = $0 { true } else { false } }
            shared[source, default: []].append(place)
        }
        let earlier = columns
        (columns, offences) = ([:], nil)
        defer { columns.merge(earlier) { $0.union($1) } }
        var queries: [String] = []
        for (plan, places) in shared.sorted(by: { $0.value[0] < $1.value[0] }) {
            current = (plan.accounted, [])
            var text = query(plan, places.map { ($0, plans[$0].groups) })
            for alias in current.aliases {
                let stored = Self.table(of: offences?.kind ?? plan.kind)
                text = text.replacing("\(stored) AS \(alias)", with: "\(OffenceQuery.table) AS \(alias)")
            }
            queries.append(text)
        }
        guard var derivation = offences else { return queries }
        let creation = derivation.statement(copying: columns[derivation.kind, default: []].map(\.name).sorted())
        columns.merge(derivation.columns) { $0.union($1) }
        return [creation] + queries + ["DROP TABLE \(OffenceQuery.table);"]
    }

    private mutating func query(_ plan: CountPlan, _ uses: [(place: Int, groups: [CountPlan.Group])]) -> String {
        let rows = Rows(kind: plan.kind, depth: 0)
        var source = rows.source
        var conditions = condition(plan.test, plan.accounted, plan.joins, rows)
        for case .elements(let set) in plan.groups {
            source += ", unnest(string_to_array(\(cell(set, rows)), ',')) AS element(code)"
            conditions += " AND element.code <> ''"
        }
        let value = measure(plan.measure, rows, source: &source)
        let territory = cell(plan.territory, rows)
        var sets: [(place: Int, cells: [String])] = []
        for use in uses {
            let cells = use.groups.map { $0 == .territory ? territory : group($0, rows) }
            if !sets.contains(where: { $0.cells == cells }) { sets.append((use.place, cells)) }
        }
        let all = Set(sets.flatMap(\.cells)).sorted { ($0 == territory ? 0 : 1, $0) < ($1 == territory ? 0 : 1, $1) }
        guard !all.isEmpty else { return "SELECT \(sets[0].place), \(value) FROM \(source) WHERE \(conditions);" }
        let places = sets.map { set in
            // GROUPING has a bit for each cell that the set lacks.
            "WHEN \(all.reduce(0) { 2 * $0 + (set.cells.contains($1) ? 0 : 1) }) THEN \(set.place)"
        }
        return """
            SELECT CASE GROUPING(\(all.joined(separator: ", "))) \(places.joined(separator: " ")) END, \(value), \
            \(all.joined(separator: ", ")) FROM \(source) WHERE \(conditions) \
            GROUP BY GROUPING SETS (\(sets.map { "(\($0.cells.joined(separator: ", ")))" }.joined(separator: ", ")));
            """
    }

    private mutating func group(_ group: CountPlan.Group, _ rows: Rows) -> String {
        switch group {
        case .territory: cell("territory", isNumber: false, rows)
        case .sender: cell("sender", isNumber: false, rows)
        case .kind: preconditionFailure("a plan of records counts one kind")
        case .column(let column): cell(column, rows)
        case .buckets, .pairs: preconditionFailure("no form groups by ranges")
        case .elements: "element.code"
        }
    }

    private mutating func measure(_ measure: CountPlan.Measure, _ rows: Rows, source: inout String) -> String {
        switch measure {
        case .rows: return "count(*)"
        case .shortfall: preconditionFailure("no indicator counts missing cards")
        case .sum(let column): return "coalesce(sum(\(cell(column, rows))), 0)"
        case .distinctSubjects(let slot): return "count(DISTINCT \(cell("subject_\(slot)", rows)))"
        case .distinctValues(let column): return "count(DISTINCT \(cell(column, rows)))"
        case .distinctNamed(let column, let kind, let slot):
            let named = Rows(kind: kind, depth: 99)
            keys[kind, default: []].insert("name")
            let join = " LEFT JOIN \(named.source) ON \(cell("name", isNumber: false, named)) = \(cell(column, rows))"
            source = rows.source + join + source.dropFirst(rows.source.count)
            return "count(DISTINCT \(cell("subject_\(slot)", named)))"
        }
    }

    // MARK: Conditions

    private mutating func condition(
        _ test: FactTest, _ accounted: ClosedRange<Day>?, _ joins: [FactJoin], _ rows: Rows
    ) -> String {
        let day = cell("day", rows)
        let days = accounted.map { ["\(day) BETWEEN \($0.lowerBound.number) AND \($0.upperBound.number)"] } ?? []
        return (days + [condition(test, rows)] + joins.map { condition($0, rows) }).joined(separator: " AND ")
    }

    private mutating func condition(_ join: FactJoin, _ rows: Rows) -> String {
        let other = rows.joined(join.kind)
        var found = "SELECT 1 FROM \(partners(join, of: rows))"
        if let later = join.later {
            var day = later.other.map { cell($0, other) } ?? "NULL"
            if later.other == nil, let beside = join.joins.first, let column = beside.later?.other {
                day = "(SELECT max(\(cell(column, other.joined(beside.kind)))) FROM \(partners(beside, of: other)))"
            }
            found += " AND \(day) " + (later.own.map { "> \(cell($0, rows)) + (\(later.shift))" } ?? "IS NOT NULL")
        }
        let own = (join.exists ? "" : "NOT ") + "EXISTS (\(found))"
        return "(" + ([own] + join.alternatives.map { condition($0, rows) }).joined(separator: " OR ") + ")"
    }

    /// Returns the table of a join, and the conditions under which a row of it belongs to one of `rows`.
    private mutating func partners(_ join: FactJoin, of rows: Rows) -> String {
        let other = rows.joined(join.kind)
        let pairs = join.keys.map { key in
            switch key {
            case .columns(let own, .cardName): (cell(own, rows), cell("name", isNumber: false, other))
            case .columns(let own, let joined): (cell(own, rows), cell(joined, other))
            case .reference(let joined): (cell("name", isNumber: false, rows), cell(joined, other))
            case .subject(let own, let joined): (cell("subject_\(own)", rows), cell("subject_\(joined)", other))
            }
        }
        keys[join.kind, default: []].insert(String(pairs[0].1.dropFirst(other.alias.count + 1)))
        let conditions = pairs.map { "\($0) = \($1)" } + [condition(join.test, join.accounted, join.joins, other)]
        return "\(other.source) WHERE \(conditions.joined(separator: " AND "))"
    }

    private mutating func condition(_ test: FactTest, _ rows: Rows) -> String {
        switch test {
        case .always: "TRUE"
        case .all(let parts): Self.list(parts.map { condition($0, rows) }, " AND ", or: "TRUE")
        case .any(let parts): Self.list(parts.map { condition($0, rows) }, " OR ", or: "FALSE")
        // The test of an empty column is false, so its negation is true.
        case .not(let part): "((\(condition(part, rows))) IS NOT TRUE)"
        case .present(let column): "\(cell(column, rows)) IS NOT NULL"
        case .isOneOf(_, []): "FALSE"
        case .isOneOf(let column, let values) where column.storage == .textSet:
            "string_to_array(\(cell(column, rows)), ',') && ARRAY[\(values.map(Self.literal).joined(separator: ", "))]"
        case .isOneOf(let column, let values):
            "\(cell(column, rows)) IN (\(values.map(Self.literal).joined(separator: ", ")))"
        case .compare(let left, let comparison, let right):
            "\(number(left, rows)) \(Self.sign(comparison)) \(number(right, rows))"
        case .isLate: "\(cell("is_late", rows)) = 1"
        }
    }

    private mutating func number(_ term: FactTerm, _ rows: Rows) -> String {
        switch term {
        case .column(let column): return cell(column, rows)
        case .constant(let number): return "(\(number))"
        case .sum(let parts): return Self.list(parts.map { "coalesce(\(number($0, rows)), 0)" }, " + ", or: "0")
        case .offset(let inner, let by): return "(\(number(inner, rows)) + (\(by)))"
        case .count(let column):
            let cell = cell(column, rows)
            return column.storage == .textSet
                ? "coalesce(length(\(cell)) - length(replace(\(cell), ',', '')) - 1, 0)"
                : "(CASE WHEN \(cell) IS NULL THEN 0 ELSE 1 END)"
        }
    }

    // MARK: Words

    private mutating func cell(_ column: FactColumn, _ rows: Rows) -> String {
        if let derived = column.offence {
            let since = rows.depth == 0 ? current.days?.lowerBound : nil
            var derivation = offences ?? OffenceQuery(for: derived, since: since)
            derivation.since = since.flatMap { own in derivation.since.map { min($0, own) } }
            let name = derivation.use(derived)
            offences = derivation
            current.aliases.insert(rows.alias)
            return "\(rows.alias).\(name)"
        }
        let name = column == .territory ? "territory" : column == .accountingDay ? "day" : "f_" + column.name
        return cell(name, isNumber: ![.text, .textSet].contains(column.storage), rows)
    }

    private mutating func cell(_ name: String, isNumber: Bool = true, _ rows: Rows) -> String {
        columns[rows.kind, default: []].insert(Column(name: name, isNumber: isNumber))
        return "\(rows.alias).\(name)"
    }

    private static func list(_ parts: [String], _ separator: String, or empty: String) -> String {
        parts.isEmpty ? empty : "(\(parts.joined(separator: separator)))"
    }

    private static func literal(_ value: FactValue) -> String {
        switch value {
        case .absent: "NULL"
        case .integer(let number): "\(number)"
        case .text(let text): "'\(text.replacing("'", with: "''"))'"
        }
    }

    private static func sign(_ comparison: Comparison) -> String {
        switch (comparison.holds(0, 1), comparison.holds(0, 0), comparison.holds(1, 0)) {
        case (true, let isEqual, false): isEqual ? "<=" : "<"
        case (false, let isEqual, true): isEqual ? ">=" : ">"
        case (_, let isEqual, _): isEqual ? "=" : "<>"
        }
    }
}
