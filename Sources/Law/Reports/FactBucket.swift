package import Law

/// Division of days or ages into ranges. The first value of a range stands for the whole range.
package enum FactBucket: String, Hashable, Sendable {
    case day, week, month, quarter, year
    case age = "age_group"

    package static let calendar: [FactBucket] = [.day, .week, .month, .quarter, .year]
    /// First ages of the groups of the report forms, with those below 16 for victims.
    private static let ages: [Int64] = [0, 14, 16, 18, 21, 30, 40, 50, 60]
    private static let oldest: Int64 = 999
    package static var ageGroups: [String] { ages.map(age.code) }

    package func range(holding value: Int64) -> ClosedRange<Int64> {
        let day = Day(Int32(clamping: value))
        switch self {
        case .day: return value...value
        case .week: return (day.adding(days: 1 - day.weekday)...day.adding(days: 7 - day.weekday)).numbers
        case .month, .quarter, .year: return period(holding: day).days.numbers
        case .age:
            let next = Self.ages.dropFirst().first { $0 > value } ?? Self.oldest + 1
            return (Self.ages.last { $0 <= value } ?? 0)...(next - 1)
        }
    }

    private func period(holding day: Day) -> ReportPeriod {
        ReportPeriod(holding: day, length: self == .month ? .month : self == .quarter ? .quarter : .year)
    }

    /// Returns the name of the range with this value, such as `2026-03`, `2026-W09` (ISO 8601) or `16-17`.
    package func code(holding value: Int64) -> String {
        let day = Day(Int32(clamping: value))
        switch self {
        case .day: return day.text
        case .month, .quarter, .year: return period(holding: day).text
        case .week:
            let (year, week) = Self.isoWeek(of: day)
            return "\(year)-W\(week < 10 ? "0" : "")\(week)"
        case .age:
            let range = range(holding: value)
            return "\(range.lowerBound)" + (range.upperBound == Self.oldest ? "+" : "-\(range.upperBound)")
        }
    }

    package static func isoWeek(of day: Day) -> (year: Int, number: Int) {
        let thursday = day.adding(days: 4 - day.weekday)
        let year = thursday.civil.year
        return (year, Int(thursday.number - Day(year: year, month: 1, day: 1).number) / 7 + 1)
    }

    package static func ages(named text: String) -> ClosedRange<Int64>? {
        ages.first { age.code(holding: $0) == text }.map(age.range)
    }

    /// Reads a day, a week, a report period, or a range between two of them, such as `2025-12-20..2026-01`.
    package static func days(named text: String) -> ClosedRange<Day>? {
        let ends = text.split(separator: "..", omittingEmptySubsequences: false).map { single(String($0)) }
        guard ends.count <= 2, let first = ends.first??.lowerBound, let last = ends.last??.upperBound, first <= last
        else { return nil }
        return first...last
    }

    private static func single(_ text: String) -> ClosedRange<Day>? {
        if let period = ReportPeriod(text) { return period.days }
        let parts = text.split(separator: "-W").map { Int16($0).map(Int.init) }
        if parts.count == 2, let year = parts[0], let number = parts[1] {
            let fourth = Day(year: year, month: 1, day: 4)
            let monday = fourth.adding(days: 7 * number - 6 - fourth.weekday)
            return week.code(holding: Int64(monday.number)) == text ? monday...monday.adding(days: 6) : nil
        }
        return Day(written: text).map { $0...$0 } ?? ReportPeriod(reading: text)?.days
    }
}

extension ClosedRange<Day> {
    package var numbers: ClosedRange<Int64> { Int64(lowerBound.number)...Int64(upperBound.number) }
}
