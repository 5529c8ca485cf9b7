package import Law

/// A section of a form prepared for one period: the plans for the fact tables, and the rows that their answers fill.
///
/// A plan groups cards by the codes of two fields together. So hundreds of rows need only a few plans for each column.
package struct SectionCounting: Sendable {
    package let section: FormSection
    /// The plans to answer, all at the same position of the Raft log. `table` takes the answers in the same order.
    package private(set) var plans: [CountPlan] = []
    /// The numbers to which the answer of each plan is added. Columns can share a plan.
    private var uses: [[Use]] = []
    private var positions: [CountPlan: Int] = [:]
    private let rows: SectionRows
    private let planner: FormPlanner
    private let year: Int
    /// Binds the fields that the rows test.
    private let binder: FactBinder
    /// The name of each column's optional field.
    private var optionalFields: [Labels?] = []

    private struct Use: Sendable {
        enum Target: Sendable {
            /// The position in `SectionRows.divisions`. The groups of the answer choose the lines.
            case division(Int)
            /// A nil row stands for the whole column.
            case one(row: Int?, SectionTable.Role)
        }

        var column: Int
        var target: Target
        var sign: Int64
    }

    /// - Parameter today: the day of the count; nil for the period's last day.
    package init(section: FormSection, edition: Edition, period: ReportPeriod, today: Day? = nil) throws(FormDefect) {
        let planner = FormPlanner(edition: edition, period: period, today: today)
        let binder = try planner.binder(section.kind, indicator: "section " + section.code)
        self.section = section
        self.planner = planner
        self.binder = binder
        year = period.year
        rows = SectionRows(section, kind: binder.kind, edition: edition)
        for (place, column) in section.columns.enumerated() {
            for source in column.sources { try add(source, to: place) }
            var field: Labels?
            if let stated = column.stated { field = try add(stated, to: place) }
            optionalFields.append(field)
        }
    }

    // MARK: Plans

    private mutating func add(_ source: FormSection.Source, to column: Int) throws(FormDefect) {
        let whole = try plan(source)
        for (place, division) in rows.divisions.enumerated() {
            guard source.via == nil else {
                // A plan cannot group by the fields of another card, so each line needs its own.
                for line in division.lines {
                    let plan = try narrow(whole, of: source, to: line.test(binder), in: division)
                    add(plan, of: source, to: column, .one(row: line.row, line.role))
                }
                continue
            }
            var plan = try narrow(whole, of: source, to: .always, in: division)
            for path in division.paths { plan.groups.append(.column(try binder.column(path))) }
            add(plan, of: source, to: column, .division(place))
        }
    }

    /// Returns the name of the optional field.
    private mutating func add(_ stated: FormSection.Stated, to column: Int) throws(FormDefect) -> Labels? {
        var field: Labels?
        for source in stated.candidates {
            let own = try ownBinder(of: source)
            var plan = try narrow(self.plan(source), of: source, to: .always, in: nil)
            plan.measure = .rows
            if stated.isEssential { add(plan, of: source, to: column, .one(row: nil, .candidates)) }
            plan.test = plan.test.and(.not(try own.test(stated.condition)))
            for join in stated.joins { plan.joins.append(try planner.bound(join, binder: own)) }
            add(plan, of: source, to: column, .one(row: nil, .unstated))
            field = planner.edition.field(at: stated.field, of: own.kind)?.labels
        }
        return field
    }

    private mutating func add(_ plan: CountPlan, of source: FormSection.Source, to column: Int, _ target: Use.Target) {
        let position = positions[plan] ?? plans.count
        if position == plans.count {
            positions[plan] = position
            plans.append(plan)
            uses.append([])
        }
        uses[position].append(Use(column: column, target: target, sign: source.cards.isSubtracted ? -1 : 1))
    }

    private func ownBinder(of source: FormSection.Source) throws(FormDefect) -> FactBinder {
        var own = try planner.binder(source.cards.kind ?? section.kind, indicator: binder.indicator)
        own.yearOfReceipt = source.cards.span == .period ? year : nil
        return own
    }

    /// Returns the plan for all cards of a source, by territory.
    private func plan(_ source: FormSection.Source) throws(FormDefect) -> CountPlan {
        let own = try ownBinder(of: source)
        var plan = try planner.plan(source.cards, binder: own)
        plan.groups = [.territory]
        guard case .sum(let path) = source.cards.measure else { return plan }
        let column = try own.column(path)
        guard column.storage == .integer else {
            throw .notCountable(indicator: own.indicator, kind: own.kind.code, reason: "a section sums whole numbers")
        }
        plan.measure = .sum(column)
        return plan
    }

    /// Limits a plan to the cards whose card of the section's kind passes a test.
    ///
    /// - Parameter division: nil for the total of a column.
    private func narrow(
        _ plan: CountPlan, of source: FormSection.Source, to choice: FactTest, in division: SectionRows.Division?
    ) throws(FormDefect) -> CountPlan {
        let ofRow = try binder.test(division?.condition ?? .always).and(choice)
        var test = try binder.test(source.named).and(ofRow)
        if let beside = section.beside, division?.countsBeside != true {
            test = test.and(.not(try binder.test(beside)))
        }
        var plan = plan
        guard let via = source.via else {
            plan.test = plan.test.and(test)
            return plan
        }
        let own = try ownBinder(of: source)
        guard case .reference(let kinds)? = own.kind.field(via.field)?.type, kinds.contains(section.kind) else {
            throw .notCountable(
                indicator: own.indicator, kind: own.kind.code, reason: "`via` must name a card \(section.kind)")
        }
        guard test != .always else { return plan }
        // A total also counts a card whose named card has not arrived.
        let isTotal = ofRow == .always
        plan.joins.append(
            FactJoin(
                kind: section.kind, test: isTotal ? .not(test) : test, accounted: nil,
                keys: [.columns(own: try own.column(via), other: .cardName)], exists: !isTotal))
        return plan
    }

    // MARK: Answers

    /// Returns the plans for the cards of one cell; nil if there is no such cell.
    func cards(inRow code: String?, column: Int) throws(FormDefect) -> FigureCards? {
        guard let row = rows.all.firstIndex(where: { code == nil || $0.code == code }) else { return nil }
        var cards = FigureCards(labels: rows.all[row].labels.prefixed(by: section.columns[column].labels), plans: [])
        for division in rows.divisions {
            guard let line = division.lines.first(where: { $0.row == row && $0.role == .figure }) else { continue }
            for source in section.columns[column].sources {
                let plan = try narrow(self.plan(source), of: source, to: line.test(binder), in: division)
                cards.plans.append((plan, source.cards.isSubtracted))
            }
        }
        return cards.plans.isEmpty ? nil : cards
    }

    /// - Parameter answers: one answer for each plan.
    package func table(answers: [[CountRow]]) -> SectionTable {
        precondition(answers.count == plans.count, "\(plans.count) plans have \(answers.count) answers")
        var table = SectionTable(section: section, rows: rows.all, optionalFields: optionalFields)
        // The same codes recur in each territory and column.
        var known: [[ArraySlice<FactValue>: [SectionRows.Line]]] = rows.divisions.map { _ in [:] }
        for (own, answer) in zip(uses, answers) {
            for found in answer {
                guard case .text(let territory)? = found.groups.first else { continue }
                for use in own {
                    let value = found.value * use.sign
                    switch use.target {
                    case .one(let row, let role): table.add(value, as: role, row: row, use.column, in: territory)
                    case .division(let place):
                        let codes = found.groups.dropFirst()
                        if known[place][codes] == nil {
                            known[place][codes] = rows.divisions[place].lines(ofCardWith: codes)
                        }
                        for line in known[place][codes] ?? [] {
                            table.add(value, as: line.role, row: line.row, use.column, in: territory)
                        }
                    }
                }
            }
        }
        return table
    }
}
