import Contract
import Law
import NodeBase
import Reports

/// Turns the counts of a query into rows: pairs the periods, tells zeros from missing data, derives rates, and sorts.
struct QueryTable {
    /// Part of a row in one period.
    private struct Figure {
        var codes: [String]
        var value: Int64?
        var unstated: Int64
        /// Territories of the row that have no dash, and those of them with cards.
        var known: Set<String>
        var withCards: Set<String>
        /// Territories that have a dash, or no coverage for some days.
        var lacking: Set<String>
        /// True if other cards show that cards are missing.
        var lacksCards: Bool
    }

    private let plan: QueryPlan
    private let coverage: QueryCoverage
    private let counts: [QueryCounts]
    private let cardGaps: QueryGaps
    /// Positions of the groups by the query's date, by the date of the coverage, and by territory.
    private let time: Int?
    private let covered: Int?
    private let place: Int?
    /// Positions of the groups by territory, by the region of the event and by the office of an offence.
    private let regions: [Int]
    private var steps: [[Int64: ClosedRange<Int64>]] = []
    private var gaps: [RangeSet<Day>: (lacking: Set<String>, uncovered: Set<String>)] = [:]
    /// Territories because of which a change is not shown.
    private(set) var incomparable: Set<String> = []

    private static let tooManyCells = NodeError(
        .refused, "The result would have more than \(QueryRequest.cellsMost) cells. Nothing was shown.",
        remedy: "Use fewer or coarser groups, a shorter period, or another condition.", field: "by")

    /// - Parameter counts: one for each period.
    init(_ plan: QueryPlan, _ coverage: QueryCoverage, _ counts: [QueryCounts], _ cardGaps: QueryGaps) {
        (self.plan, self.coverage, self.counts, self.cardGaps) = (plan, coverage, counts, cardGaps)
        time = plan.groups.firstIndex { $0.column == plan.date.column }
        covered = plan.groups.firstIndex { $0.column == plan.days.column }
        place = plan.groups.firstIndex { $0.column == .territory }
        let region = plan.groups.firstIndex { $0.name == plan.fields.kind.field(role: .region)?.path }
        regions = [place, region].compactMap(\.self) + plan.groups.indices.filter { plan.groups[$0].isOffice }
    }

    mutating func total() -> QueryAnswer.Row { row([], counts.map(\.total)) }

    mutating func rows() throws(NodeError) -> [QueryAnswer.Row] {
        guard !plan.groups.isEmpty else { return [] }
        try divide()
        var cells: [[FactValue]: [QueryCounts.Cell]] = [:]
        let zeros = counts.map { _ in QueryCounts.Cell() }
        for key in try grid() { cells[key] = zeros }
        for (period, own) in counts.enumerated() {
            let starts = steps.isEmpty ? [] : steps[period].map { (FactValue.integer($1.lowerBound), $0) }
            let keys = Dictionary(starts) { first, _ in first }
            for (groups, cell) in own.cells {
                var key = groups
                if let time { key[time] = keys[key[time]].map(FactValue.integer) ?? .absent }
                cells[key, default: zeros][period] = cell
            }
        }
        guard cells.count <= QueryRequest.cellsMost else { throw Self.tooManyCells }
        let keyed = cells.map { (rank: $0.key.map(Rank.init), key: $0.key, values: $0.value) }
        let rows = keyed.sorted { $0.rank.lexicographicallyPrecedes($1.rank) }.map { row($0.key, $0.values) }
        let request = plan.request
        let order = request.sort ?? (request.top != nil || request.ascending ? "value" : "group")
        guard order != "group" else { return rows }
        let ranked = rows.map { row in
            (row, Double(row[order].digits).map { request.ascending ? $0 : -$0 } ?? .infinity)
        }
        return ranked.sorted { $0.1 < $1.1 }.map(\.0)
    }

    private mutating func divide() throws(NodeError) {
        guard let time, let bucket = plan.groups[time].bucket else { return }
        var ends = counts[0].cells.keys.compactMap { if case .integer(let day) = $0[time] { day } else { nil } }
        if let first = plan.days.chosen[0].firstDay, let last = plan.days.chosen[0].lastDay {
            ends = [Int64(first.number), Int64(last.number)]
        }
        let all = ends.min().flatMap { first in ends.max().map { first...$0 } }
        guard let divided = QuerySteps(plan.periods.compactMap { $0?.numbers ?? all }, by: bucket) else {
            throw Self.tooManyCells
        }
        steps = zip(divided.ranges, plan.days.chosen).map { ranges, days in
            ranges.filter { !days.isDisjoint(RangeSet($0.value.days)) }
        }
    }

    /// Returns the cells that are shown even without cards: all of them if the groups are only time and territory.
    private func grid() throws(NodeError) -> [[FactValue]] {
        guard plan.groups.indices.allSatisfy({ $0 == time || $0 == place }) else { return [] }
        var keys: [[FactValue]] = [[]]
        for group in plan.groups.indices {
            let values =
                group == place
                ? coverage.territories.map(FactValue.text) : Set(steps.flatMap(\.keys)).map(FactValue.integer)
            guard keys.count * values.count <= QueryRequest.cellsMost else { throw Self.tooManyCells }
            keys = keys.flatMap { key in values.map { key + [$0] } }
        }
        return keys
    }

    /// - Parameter key: value of each group; empty for the total.
    private mutating func row(_ key: [FactValue], _ cells: [QueryCounts.Cell]) -> QueryAnswer.Row {
        var row = QueryAnswer.Row()
        let scale = plan.summed?.scale ?? 0
        let figures = cells.enumerated().map { figure(key, $1, period: $0) }
        let (main, compared) = (figures[0], figures.count > 1 ? figures[1] : nil)
        row.codes = (main ?? compared)?.codes ?? []
        // The period itself can have a week of the same name.
        if main == nil, compared != nil, let time { row.codes[time] = "(\(row.codes[time]))" }
        if let compared, compared.codes != main?.codes { row.comparedCodes = compared.codes }
        row.value = .figure(unscaled: main?.value, scale: scale)
        row.compared = .figure(unscaled: compared?.value, scale: scale)
        for (period, name) in zip(figures.indices, ["value", "compared"]) where covered != nil && !key.isEmpty {
            guard let own = figures[period], let counted = counts[period].territories[nil] else { continue }
            if !own.lacking.subtracting(own.known).isDisjoint(with: counted) { row.partial.append(name) }
        }
        if let main, plan.summed != nil, plan.publicRule == nil, main.value != nil || main.unstated > 0 {
            row.unstated = .integer(main.unstated)
        }
        row.atLeast = zip(figures, ["value", "compared"]).filter { $0.0?.lacksCards == true }.map(\.1)
        guard let main, let value = main.value, !main.lacksCards else { return row }
        if plan.request.rate {
            row.rate = Self.quotient(value, times: 10_000_000, by: inhabitants(of: main.known), scale: scale + 2)
        }
        if plan.request.share, !cardGaps.lacksCards(in: 0, on: plan.days.covered[0], codes: []) {
            row.share = percentage(value, of: shown(counts[0].total) ?? 0)
        }
        guard let compared, let earlier = compared.value, !compared.lacksCards else { return row }
        let uneven = main.lacking.intersection(compared.withCards).union(compared.lacking.intersection(main.withCards))
        incomparable.formUnion(uneven)
        guard uneven.isEmpty else { return row }
        row.change = .figure(unscaled: value - earlier, scale: scale)
        row.percent = percentage(value - earlier, of: earlier)
        return row
    }

    /// Returns nil if the period has no such day or week.
    private mutating func figure(_ key: [FactValue], _ cell: QueryCounts.Cell, period: Int) -> Figure? {
        var (key, days, start): ([FactValue], RangeSet<Day>, FactValue?) = (key, plan.days.covered[period], nil)
        if let time, !key.isEmpty, case .integer(let step) = key[time] {
            guard let range = steps[period][step] else { return nil }
            key[time] = .integer(range.lowerBound)
        }
        if let covered, !key.isEmpty, case .integer(let day) = key[covered], let bucket = plan.groups[covered].bucket {
            (days, start) = (days.intersection(RangeSet(bucket.range(holding: day).days)), key[covered])
        }
        let codes = zip(plan.groups, key).map { $0.code(of: $1) }
        let gap = gaps[days] ?? (coverage.lacking(in: days), coverage.uncovered(in: days))
        gaps[days] = gap
        let named = key.isEmpty ? [] : regions.map { codes[$0] }
        let territories = Set(named.isEmpty ? coverage.territories : [named[0]])
        let withCards = territories.intersection(counts[period].territories[start] ?? [])
        let dashed = territories.intersection(gap.lacking).subtracting(withCards)
        let lacksCards = cardGaps.lacksCards(in: period, on: days, codes: codes)
        let isUnknown =
            cell.value == 0 && cell.stated == 0
            && (cell.unstated > 0 || lacksCards || territories.isSubset(of: gap.lacking))
        return Figure(
            codes: codes, value: isUnknown ? nil : shown(cell), unstated: cell.unstated,
            known: Set(named).count > 1 ? [] : territories.subtracting(dashed), withCards: withCards,
            lacking: dashed.union(territories.intersection(gap.uncovered)).filter { coverage.exists($0, in: days) },
            lacksCards: lacksCards)
    }

    private func shown(_ cell: QueryCounts.Cell) -> Int64? {
        (plan.publicRule ?? .exact).value(cell.value, cases: cell.stated)
    }

    private func percentage(_ part: Int64, of whole: Int64) -> JSONValue {
        let isTooFew = plan.publicRule == .rounded && whole < PublicRule.leastPersonsOfShare
        return isTooFew ? .null : Self.quotient(part, times: 1_000, by: whole, scale: 1)
    }

    /// Returns 0 if the number is unknown.
    private func inhabitants(of territories: Set<String>) -> Int64 {
        let counts = territories.filter(plan.includes(region:)).compactMap(coverage.edition.region).map(
            \.population?.count)
        return counts.contains(nil) ? 0 : counts.reduce(0) { $0 + ($1 ?? 0) }
    }

    /// Rounds half away from zero.
    private static func quotient(_ value: Int64, times factor: Int128, by divisor: Int64, scale: UInt8) -> JSONValue {
        guard divisor > 0 else { return .null }
        let rounded = (2 * Int128(value.magnitude) * factor + Int128(divisor)) / (2 * Int128(divisor))
        return .figure(unscaled: Int64(exactly: value < 0 ? -rounded : rounded), scale: scale)
    }

    /// Natural order of groups: article 99 precedes 188, and cards without the field come last.
    private struct Rank: Comparable {
        var prefix = ""
        var numbers: [Int] = []
        var text = ""

        init(_ value: FactValue) {
            switch value {
            case .absent: prefix = "\u{10FFFF}"
            case .integer(let number): numbers = [Int(number)]
            case .text(let code):
                (prefix, numbers, text) = (String(code.prefix { !$0.isNumber }), QueryFilter.numbers(code), code)
            }
        }

        static func < (left: Rank, right: Rank) -> Bool {
            guard left.prefix == right.prefix, left.numbers != right.numbers else {
                return (left.prefix, left.text) < (right.prefix, right.text)
            }
            return left.numbers.lexicographicallyPrecedes(right.numbers)
        }
    }
}
