import Contract
import Law
import NodeBase
import Reports

/// Turns the counts of a query into rows: pairs the periods, tells zeros from missing data, derives rates, and sorts.
struct QueryTable {
    private let plan: QueryPlan
    private let coverage: QueryCoverage
    /// Positions of the groups by the query's date and by territory.
    private let time: Int?
    private let place: Int?
    /// Ranges into which the time group divides each period. Ranges at the same position are compared.
    private var steps: [[ClosedRange<Int64>]] = []
    private var known: [ClosedRange<Day>?: (lacking: Set<String>, absent: Set<String>)] = [:]

    private static let tooManyCells = NodeError(
        .refused, "The result would have more than \(QueryRequest.cellsMost) cells. Nothing was shown.",
        remedy: "Use fewer or coarser groups, a shorter period, or another condition.", field: "by")

    init(_ plan: QueryPlan, _ coverage: QueryCoverage) {
        (self.plan, self.coverage) = (plan, coverage)
        time = plan.groups.firstIndex { $0.column == plan.date.column }
        place = plan.groups.firstIndex { $0.column == .territory }
    }

    /// - Parameter counts: rows of each period, with the query's groups.
    mutating func rows(_ counts: [[CountRow]]) throws(NodeError) -> [QueryAnswer.Row] {
        try divide(counts[0])
        var cells: [[FactValue]: [Int64]] = [:]
        let zeros = counts.map { _ in Int64(0) }
        for key in try grid() { cells[key] = zeros }
        for (period, rows) in counts.enumerated() {
            let starts = steps.isEmpty ? [] : steps[period].map { FactValue.integer($0.lowerBound) }
            let positions = Dictionary(zip(starts, Int64(0)...)) { first, _ in first }
            for row in rows {
                var key = row.groups
                if let time { key[time] = positions[key[time]].map(FactValue.integer) ?? .absent }
                cells[key, default: zeros][period] = row.value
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

    private mutating func divide(_ rows: [CountRow]) throws(NodeError) {
        guard let time, let bucket = plan.groups[time].bucket else { return }
        let found = rows.compactMap { if case .integer(let day) = $0.groups[time] { day } else { nil } }
        let all = found.min().flatMap { first in found.max().map { first...$0 } }
        let spans = plan.periods.compactMap { $0?.numbers ?? all }
        var next = spans.map(\.lowerBound)
        steps = spans.map { _ in [] }
        while zip(next, spans).contains(where: { $0 <= $1.upperBound }) {
            guard steps[0].count < QueryRequest.cellsMost else { throw Self.tooManyCells }
            for period in spans.indices {
                let range = bucket.range(holding: next[period])
                steps[period].append(range)
                next[period] = range.upperBound + 1
            }
        }
    }

    /// Returns the cells that are shown even without cards: all of them if the groups are only time and territory.
    private func grid() throws(NodeError) -> [[FactValue]] {
        guard plan.groups.indices.allSatisfy({ $0 == time || $0 == place }) else { return [] }
        var keys: [[FactValue]] = [[]]
        for group in plan.groups.indices {
            let values =
                group == place
                ? coverage.territories.map(FactValue.text) : (steps.first ?? []).indices.map { .integer(Int64($0)) }
            guard keys.count * values.count <= QueryRequest.cellsMost else { throw Self.tooManyCells }
            keys = keys.flatMap { key in values.map { key + [$0] } }
        }
        return keys
    }

    /// - Parameter key: value of each group; empty for the total.
    mutating func row(_ key: [FactValue], _ counts: [Int64]) -> QueryAnswer.Row {
        var row = QueryAnswer.Row()
        var values: [Int64?] = []
        let scale = plan.summed?.scale ?? 0
        for (period, count) in counts.enumerated() {
            var (key, days, isInPeriod) = (key, plan.periods[period], true)
            if let time, !key.isEmpty, case .integer(let position) = key[time] {
                let step = steps[period][Int(position)]
                let range = Day(Int32(clamping: step.lowerBound))...Day(Int32(clamping: step.upperBound))
                key[time] = .integer(step.lowerBound)
                (days, isInPeriod) = (range.clamped(to: days ?? range), days?.overlaps(range) ?? true)
            }
            let codes = zip(plan.groups, key).map { $0.code(of: $1) }
            let gaps = known[days] ?? (coverage.lacking(in: days), coverage.absent(in: days))
            known[days] = gaps
            let territories = place.flatMap { key.isEmpty ? nil : [codes[$0]] } ?? coverage.territories
            let isUnknown = count == 0 && (!isInPeriod || territories.allSatisfy(gaps.lacking.contains))
            values.append(isUnknown ? nil : count)
            if period == 0 { row.codes = codes } else if codes != row.codes { row.comparedCodes = codes }
            if period == 0, plan.request.rate, !isUnknown {
                let people = inhabitants(of: territories.filter { !gaps.absent.contains($0) }, codes)
                row.rate = Self.quotient(count, times: 10_000_000, by: people, scale: scale + 2)
            }
        }
        row.value = .figure(unscaled: values[0], scale: scale)
        guard values.count > 1, let earlier = values[1] else { return row }
        row.compared = .figure(unscaled: earlier, scale: scale)
        guard let value = values[0] else { return row }
        row.change = .figure(unscaled: value - earlier, scale: scale)
        row.percent = Self.quotient(value - earlier, times: 1_000, by: earlier, scale: 1)
        return row
    }

    /// Returns 0 if the number is unknown. A group or condition on the region of the event narrows the territories.
    private func inhabitants(of territories: [String], _ codes: [String]) -> Int64 {
        let name = plan.fields.kind.field(role: .region)?.path ?? ""
        let grouped = zip(plan.groups, codes).first { $0.0.name == name }?.1
        let counts = territories.filter { $0 == grouped ?? $0 && plan.filter.admits($0, in: name) }
            .compactMap(coverage.edition.region).map(\.population?.count)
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
