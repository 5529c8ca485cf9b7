/// Period of a zero report: `2026-03`, `2026-Q1`, `2026-H1` or `2026`.
package struct ZeroPeriod: Sendable {
    package let year: Int
    /// First month, from 1, and the number of months.
    package let first: Int
    package let months: Int

    /// Returns the months between a sender's reports, for the month that ends on a day; nil if none are owed.
    package typealias Duty = (Day) -> Int?

    static let path = "period"

    /// Reads a period as it is stored. Other spellings are not accepted.
    package init?(_ text: String) {
        func number(_ digits: Substring) -> Int? {
            digits.utf8.allSatisfy { (48...57).contains($0) } ? Int(digits) : nil
        }
        let parts = text.split(separator: "-", omittingEmptySubsequences: false)
        guard [[4], [4, 2]].contains(parts.map(\.utf8.count)), let year = number(parts[0]), (1900...2199).contains(year)
        else { return nil }
        let tail = parts.dropFirst().first
        let months = tail == nil ? 12 : tail?.first == "Q" ? 3 : tail?.first == "H" ? 6 : 1
        guard let ordinal = number(tail?.dropFirst(months == 1 ? 0 : 1) ?? "1"), (1...12 / months).contains(ordinal)
        else { return nil }
        (self.year, first, self.months) = (year, (ordinal - 1) * months + 1, months)
    }

    package init?(in values: Values, of kind: CardKind) {
        self.init(kind.field(path: Self.path).flatMap { values.text($0.number) } ?? "")
    }

    /// First day of the last month.
    var lastMonth: Day { Day(year: year, month: first + months - 1, day: 1) }

    /// A report for a quarter must not extend the deadline of a monthly duty.
    func firstEnd(under duty: Duty) -> Day {
        let ends = (1...months).map { Day(year: year, month: first, day: 1).adding(months: $0).adding(days: -1) }
        return ends.first { duty($0).map($0.civil.month.isMultiple) ?? false } ?? ends[months - 1]
    }
}
