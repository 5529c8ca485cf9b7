import Contract
import Law
import NodeBase
import Reports

/// Days that a query is about, whether a period, conditions or a group choose them.
struct QueryDays {
    /// Days of the query's date in the period, and in the compared one.
    let chosen: [RangeSet<Day>]
    /// Date by which coverage is judged, and its days in each period. Coverage is known for accounting days, so a
    /// choice of these takes precedence.
    let column: FactColumn
    let covered: [RangeSet<Day>]
    /// Days of conditions on other dates, if only a group uses `column`.
    let others: [RangeSet<Day>]

    init(periods: [ClosedRange<Day>?], of date: QueryField, _ filter: QueryFilter, groups: [QueryField])
        throws(NodeError)
    {
        let chosen = periods.map { period in
            (filter.days[date.column] ?? .always).intersection(period.map { RangeSet($0.numbers.days) } ?? .always)
        }
        guard !(chosen + filter.days.values).contains(where: \.isEmpty) else {
            throw NodeError(
                .invalid, "No day of a period meets all conditions on dates. Nothing was counted.",
                remedy: "Choose the days only with --period and --compare.", field: "where")
        }
        var dates = periods[0] == nil ? [] : [date.column]
        dates += groups.filter(\.isDate).map(\.column) + filter.days.keys.sorted { $0.name < $1.name }
        let column = dates.contains(.accountingDay) ? .accountingDay : dates.first ?? date.column
        (self.chosen, self.column) = (chosen, column)
        covered = column == date.column ? chosen : periods.map { _ in filter.days[column] ?? .always }
        others = covered[0] == .always ? Array(filter.days.values) + (periods[0] == nil ? [] : chosen) : []
    }
}

extension RangeSet<Day> {
    private static let bounds = Day(-1_000_000)..<Day(4_000_000)
    static let always = RangeSet(bounds)

    /// Nil for days without a beginning, or without an end.
    var firstDay: Day? { ranges.first.flatMap { $0.lowerBound > Self.bounds.lowerBound ? $0.lowerBound : nil } }
    var lastDay: Day? {
        ranges.last.flatMap { $0.upperBound < Self.bounds.upperBound ? $0.upperBound.adding(days: -1) : nil }
    }
}

extension ClosedRange<Int64> {
    var days: Range<Day> { Day(Int32(clamping: lowerBound))..<Day(Int32(clamping: upperBound + 1)) }
}
