import Law
import Reports

/// Days between which a date of a card must lie to count. The index of the date then finds the rows, however many other
/// cards there are.
struct CountRange {
    /// Column of the date, quoted for SQL.
    var column: String
    var days: ClosedRange<Day>

    /// Returns nil if cards of all earlier days count.
    ///
    /// - Parameter accounted: accounting days that count; nil if another date decides, which `test` compares.
    init?(_ accounted: ClosedRange<Day>?, _ test: FactTest) {
        if let accounted {
            guard accounted.lowerBound > Day(.min) else { return nil }
            (column, days) = ("day", accounted)
        } else {
            guard case .all(let parts) = test, let found = Self.dates(comparedIn: parts).first else { return nil }
            (column, days) = found
        }
    }

    /// Returns the columns that a test limits at both ends.
    private static func dates(comparedIn parts: [FactTest]) -> [(String, ClosedRange<Day>)] {
        func limits(_ comparison: Comparison) -> [(column: FactColumn, day: Day)] {
            parts.compactMap { part in
                guard case .compare(.column(let column), comparison, .constant(let day)) = part, column.storage == .day,
                    let number = Int32(exactly: day)
                else { return nil }
                return (column, Day(number))
            }
        }
        let last = limits(.lessOrEqual)
        return limits(.greaterOrEqual).compactMap { first in
            last.first { $0.column == first.column && $0.day >= first.day }
                .map { (first.column.quotedName, first.day...$0.day) }
        }
    }

    /// Returns ranges that cover the same days without an overlap.
    static func united(_ ranges: [CountRange]) -> [CountRange] {
        var united: [CountRange] = []
        for range in ranges.sorted(by: { $0.days.lowerBound < $1.days.lowerBound }) {
            if let last = united.last, range.days.lowerBound <= last.days.upperBound.adding(days: 1) {
                united[united.count - 1].days =
                    last.days.lowerBound...max(last.days.upperBound, range.days.upperBound)
            } else {
                united.append(range)
            }
        }
        return united
    }
}
