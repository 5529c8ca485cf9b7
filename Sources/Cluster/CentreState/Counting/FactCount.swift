import Law
import Records
package import Reports
package import Storage

extension CentreStore {
    /// Returns the figures of one plan, in no particular order.
    package func count(_ plan: CountPlan) throws(StorageError) -> [CountRow] {
        try count([plan]).answers[0]
    }

    /// Answers several plans from one snapshot and returns its position. The figures of one report are therefore
    /// consistent. A count waits for the one before it.
    package func count(
        _ plans: [CountPlan]
    ) throws(StorageError) -> (position: CountPosition, answers: [[CountRow]]) {
        try columns.read(self) { count, connection in
            guard try PersonLinkingState.areInForce(connection) else { throw StorageError.derivingPersons }
            var answers = try count.answers(plans)
            try duties.answer(plans, count, connection, &answers)
            return (try position(connection), answers)
        }
    }

    /// Runs the plans of a query on one snapshot.
    ///
    /// - Returns: the rows of each counted plan, and the ascending anchors of each listed one. `listable` says which of
    ///   these may be shown.
    package func query(
        counting counted: [CountPlan], listing listed: [CountPlan] = []
    ) throws(StorageError) -> (position: CountPosition, rows: [[CountRow]], records: [[Int64]]) {
        try columns.read(self) { count, connection in
            guard try PersonLinkingState.areInForce(connection) else { throw StorageError.derivingPersons }
            return (try position(connection), try count.answers(counted), try count.records(listed))
        }
    }

    /// Runs `body` with a count that has columns of its own, so that it does not delay the counts of the present.
    func withCount<Result>(
        from source: FactSource, _ connection: Connection, _ body: (FactCount) throws -> Result
    ) throws -> Result {
        try body(FactCount(FactColumns(budget: FactColumns.defaultBudget / 4), of: tables, from: source, connection))
    }
}

/// Answers plans from the columns of one snapshot. It must not leave the closure that receives it.
struct FactCount {
    let columns: FactColumns
    let tables: [String: FactTable]
    private let source: FactSource
    private let connection: Connection

    init(_ columns: FactColumns, of tables: [String: FactTable], from source: FactSource, _ connection: Connection) {
        self.columns = columns
        self.tables = tables
        self.source = source
        self.connection = connection
    }

    /// Filters of one shape that run side by side, and the plans that count their rows.
    private struct Batch {
        var filters: [RowFilter] = []
        var uses: [(plan: Int, lane: Int)] = []
    }

    /// Groups of a plan, and the limit for their combinations.
    private struct Layout: Hashable {
        var groups: [CountPlan.Group]
        var rowsMost: Int
    }

    /// Returns the figures of each plan. A plan of a kind without a fact table gets none.
    func answers(_ plans: [CountPlan]) throws -> [[CountRow]] {
        var answers = [[CountRow]](repeating: [], count: plans.count)
        try select(for: plans) { batch, selection, selector in
            let kind = batch.filters[0].kind
            for (measure, uses) in Dictionary(grouping: batch.uses, by: { plans[$0.plan].measure }) {
                let layouts = Dictionary(grouping: uses) {
                    Layout(groups: plans[$0.plan].resolvedGroups, rowsMost: plans[$0.plan].rowsMost)
                }
                let requests = layouts.map { layout, uses in
                    GroupTally.Request(
                        lanes: uses.reduce(0) { $0 | 1 << Lanes($1.lane) },
                        groups: layout.groups.map { .init($0, selector.column($0.cell, of: kind)) },
                        limit: layout.rowsMost * uses.count)
                }
                let results = selector.memory.scope {
                    GroupTally.rows(
                        for: requests, in: selection, measure: Self.measure(measure, of: kind, in: selection, selector),
                        selector.memory)
                }
                for (uses, rows) in zip(layouts.values, results) {
                    guard let rows else {
                        guard case .sum(let column) = measure else {
                            throw StorageError.sumTooLarge(kind: kind, field: "", largest: nil)
                        }
                        let largest = try record(withLargest: column, of: kind, in: selection, selector)
                        throw StorageError.sumTooLarge(kind: kind, field: column.name, largest: largest)
                    }
                    for use in uses { answers[use.plan] = rows[use.lane] }
                }
            }
        }
        return answers
    }

    /// Returns the number of the selected record whose value is farthest from zero.
    private func record(
        withLargest field: FactColumn, of kind: String, in selection: Selection, _ selector: RowSelector
    ) throws -> String? {
        let column = selector.column(field.cell, of: kind)
        let (codes, amounts) = (column.codes, column.values.numbers)
        let rows = (0..<selection.count).map { Int(selection.rows[$0]) }
        guard let row = rows.max(by: { amounts[codes[$0]].magnitude < amounts[codes[$1]].magnitude }),
            let number = try DocumentNumbers(connection: connection).confirmedNumber(
                of: selector.records(of: kind)[row])
        else { return nil }
        return ConfirmedNumber(number).text
    }

    /// Returns the anchors of the records that each plan counts, ascending.
    func records(_ plans: [CountPlan]) throws -> [[Int64]] {
        var anchors = [[Int64]](repeating: [], count: plans.count)
        try select(for: plans) { batch, selection, selector in
            let records = selector.records(of: batch.filters[0].kind)
            for use in batch.uses {
                let places = (0..<selection.count).lazy.filter { selection.lanes[$0] >> Lanes(use.lane) & 1 != 0 }
                anchors[use.plan] = places.map { records[Int(selection.rows[$0])] }.sorted()
            }
        }
        return anchors
    }

    /// Loads the columns of the plans, and calls `body` with the rows of each batch.
    private func select(for plans: [CountPlan], _ body: (Batch, Selection, RowSelector) throws -> Void) throws {
        let batches = batches(of: plans)
        try load(cells(of: batches, plans))
        let selector = RowSelector(columns, tables)
        defer { columns.memory.shrink(to: min(columns.budget / 8, 128 << 20)) }
        for batch in batches {
            try selector.memory.scope { try body(batch, selector.select(batch.filters), selector) }
        }
    }

    /// Returns the stored columns that plans read, by kind.
    func cells(of plans: [CountPlan]) -> [String: Set<FactCell>] { stored(cells(of: batches(of: plans), plans)) }

    private func cells(of batches: [Batch], _ plans: [CountPlan]) -> [String: Set<FactCell>] {
        var cells: [String: Set<FactCell>] = [:]
        for batch in batches {
            batch.filters[0].addCells(to: &cells)
            for use in batch.uses { plans[use.plan].addCells(to: &cells) }
        }
        return cells
    }

    func load(_ cells: [String: Set<FactCell>]) throws {
        do {
            try columns.prepare(
                stored(cells).compactMap { kind, cells in tables[kind].map { ($0, cells) } }, source, connection)
        } catch {
            // Some columns of a table can have rows that others lack.
            columns.dropAll()
            throw error
        }
        columns.derive(cells.values.joined().compactMap(\.offence), tables: tables)
    }

    /// Reads the changed rows of all loaded tables.
    @discardableResult
    func refresh() throws -> FactColumns.Progress {
        try load(tables.filter { loaded($0.value)?.stale.isEmpty == false }.mapValues { _ in [] })
        return columns.progress
    }

    func loaded(_ table: FactTable) -> TableColumns? { columns.tables[table.name] }

    var isHalfFull: Bool { columns.bytes > columns.budget / 2 }

    private func batches(of plans: [CountPlan]) -> [Batch] {
        var batches: [Batch] = []
        var lastOfShape: [RowFilter: Int] = [:]
        var known: [RowFilter: (batch: Int, lane: Int)] = [:]
        func add(_ filter: RowFilter) -> (batch: Int, lane: Int) {
            let shape = filter.shape
            let open = lastOfShape[shape].flatMap { batches[$0].filters.count < Lanes.bitWidth ? $0 : nil }
            let batch = open ?? batches.count
            if open == nil { batches.append(Batch()) }
            lastOfShape[shape] = batch
            batches[batch].filters.append(filter)
            known[filter] = (batch, batches[batch].filters.count - 1)
            return (batch, batches[batch].filters.count - 1)
        }
        for (place, plan) in plans.enumerated() where tables[plan.kind] != nil {
            let filter = RowFilter(plan)
            let (batch, lane) = known[filter] ?? add(filter)
            batches[batch].uses.append((place, lane))
        }
        return batches
    }

    private static func measure(
        _ measure: CountPlan.Measure, of kind: String, in selection: Selection, _ selector: RowSelector
    ) -> GroupTally.Measure {
        switch measure {
        case .rows: .rows
        case .sum(let column): .sum(selector.column(column.cell, of: kind))
        case .distinctValues(let column): .distinct(selector.column(column.key, of: kind))
        case .distinctSubjects(let slot): .distinct(selector.column(FactCell(.subject(slot)), of: kind))
        case .distinctNamed(let column, let other, let slot):
            .distinct(persons(namedBy: column, of: kind, in: slot, of: other, selector))
        case .shortfall(let quotas): .sum(shortfall(by: quotas, of: kind, in: selection, selector))
        }
    }

    /// Returns a column with the number of cards that each selected row lacks.
    private static func shortfall(
        by quotas: [CountPlan.Quota], of kind: String, in selection: Selection, _ selector: RowSelector
    ) -> CodeColumn {
        let open = quotas.map { quota in
            let (join, stated) = (quota.cards, selector.column(quota.stated.cell, of: kind))
            let (own, other) = (
                selector.column(join.keys[0].own, of: kind), selector.column(join.keys[0].other, of: join.kind)
            )
            let cards = selector.memory.zeros(own.values.count, of: UInt32.self)
            let (ownKeys, otherKeys, codes, numbers) = (own.codes, other.codes, stated.codes, stated.values.numbers)
            if own.values === other.values {
                let found = selector.select([RowFilter(join)])
                for place in 0..<found.count { cards[otherKeys[Int(found.rows[place])]] &+= 1 }
                cards[0] = 0
            }
            return (0..<selection.count).map { place in
                let row = Int(selection.rows[place])
                return numbers[codes[row]] &- Int64(cards[ownKeys[row]])
            }
        }
        let result = CodeColumn(ValueCodes(.integer))
        result.reserve(selector.records(of: kind).count)
        for place in 0..<selection.count where open[0][place] > 0 {
            let cards = CountPlan.Quota.shortfall(of: open.map { $0[place] })
            result.set(result.values.insert(cards), at: Int(selection.rows[place]))
        }
        return result
    }

    /// Returns a column with the person in a slot of the card that each row names.
    private static func persons(
        namedBy reference: FactColumn, of kind: String, in slot: UInt16, of other: String, _ selector: RowSelector
    ) -> CodeColumn {
        let (references, names) = (
            selector.column(reference.key, of: kind), selector.column(FactCell(.name, isKey: true), of: other)
        )
        let persons = selector.column(FactCell(.subject(slot)), of: other)
        let found = selector.memory.zeros(references.values.count, of: Int.self)
        let (named, nameCodes, personCodes) = (references.codes, names.codes, persons.codes)
        let numbers = persons.values.integers
        for row in selector.records(of: other).indices where references.values === names.values {
            // Records can share a name. The greater number of a person decides, which is the same at every voter.
            let (name, person) = (nameCodes[row], personCodes[row])
            if name != 0, person != 0, found[name] == 0 || numbers[person] > numbers[found[name]] {
                found[name] = person
            }
        }
        return CodeColumn(persons.values, rows: selector.records(of: kind).count) { found[named[$0]] }
    }
}

extension CountPlan {
    /// Adds the columns that the measure and the groups read, by kind.
    fileprivate func addCells(to cells: inout [String: Set<FactCell>]) {
        cells[kind, default: []].formUnion(resolvedGroups.map(\.cell))
        switch measure {
        case .rows: break
        case .sum(let column): cells[kind, default: []].insert(column.cell)
        case .distinctValues(let column): cells[kind, default: []].insert(column.key)
        case .distinctSubjects(let slot): cells[kind, default: []].insert(FactCell(.subject(slot)))
        case .distinctNamed(let column, let other, let slot):
            cells[kind, default: []].insert(column.key)
            cells[other, default: []].formUnion([FactCell(.name, isKey: true), FactCell(.subject(slot))])
        case .shortfall(let quotas):
            cells[kind, default: []].formUnion(quotas.map(\.stated.cell))
            var filter = RowFilter(self)
            filter.joins = quotas.map(\.cards)
            filter.addCells(to: &cells)
        }
    }
}

extension CountPlan.Group {
    fileprivate var cell: FactCell {
        switch self {
        case .territory: FactCell(.territory)
        case .sender: FactCell(.sender)
        case .kind: preconditionFailure("a plan of records counts one kind")
        case .column(let column), .elements(let column), .buckets(let column, _), .pairs(let column, _): column.cell
        }
    }
}
