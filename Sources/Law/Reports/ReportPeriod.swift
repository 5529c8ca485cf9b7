package import Law

/// The months that a report covers: a month, quarter, half-year or year, or the first months of a year.
///
/// It is written as `2026-03`, `2026-Q1`, `2026-H1` or `2026`. `2026-9M` is January to September.
package struct ReportPeriod: Hashable, Sendable, Comparable {
    package enum Length: Int, Hashable, Sendable, CaseIterable {
        case month = 1
        case quarter = 3
        case half = 6
        case year = 12

        /// The number of periods of this length in a year.
        package var perYear: Int { 12 / rawValue }
    }

    package let year: Int
    /// The first month, from 1, and the number of months. Different spellings of the same months give equal values.
    private let first: Int
    private let months: Int

    /// - Parameter ordinal: the position in the year, counted from 1. 3 is March, or the third quarter.
    /// - Returns: nil if the year is not 1900–2199 or has no such period.
    package init?(year: Int, length: Length, ordinal: Int) {
        guard (1900...2199).contains(year), (1...length.perYear).contains(ordinal) else { return nil }
        self.init(year: year, first: (ordinal - 1) * length.rawValue + 1, months: length.rawValue)
    }

    /// Makes the period of the first months of a year.
    package init?(year: Int, months: Int) {
        guard (1900...2199).contains(year), (1...12).contains(months) else { return nil }
        self.init(year: year, first: 1, months: months)
    }

    /// Makes the period of the given length that contains a day.
    package init(holding day: Day, length: Length) {
        let civil = day.civil
        let first = (civil.month - 1) / length.rawValue * length.rawValue + 1
        self.init(year: civil.year, first: first, months: length.rawValue)
    }

    private init(year: Int, first: Int, months: Int) {
        self.year = year
        self.first = first
        self.months = months
    }

    /// Reads any of the five spellings. Returns nil for any other text.
    package init?(_ text: String) {
        let parts = text.split(separator: "-", omittingEmptySubsequences: false)
        if parts.count == 2, parts[1].utf8.last == UInt8(ascii: "M"), parts[0].utf8.count == 4,
            let year = Self.digits(parts[0]), let months = Self.digits(parts[1].dropLast()),
            String(months) == parts[1].dropLast()
        {
            self.init(year: year, months: months)
        } else {
            self.init(ofZeroReport: text)
        }
    }

    /// Reads the period of a zero report, which cannot be the first months of a year.
    package init?(ofZeroReport text: String) {
        guard let period = ZeroPeriod(text) else { return nil }
        self.init(of: period)
    }

    package init(of period: ZeroPeriod) { self.init(year: period.year, first: period.first, months: period.months) }

    package var text: String {
        switch months {
        case 1: "\(year)-\(first < 10 ? "0" : "")\(first)"
        case 3: "\(year)-Q\(first / 3 + 1)"
        case 6: "\(year)-H\(first / 6 + 1)"
        case 12: "\(year)"
        default: "\(year)-\(months)M"
        }
    }

    package var firstDay: Day { Day(year: year, month: first, day: 1) }

    package var lastDay: Day { Self.firstOfMonth(year: year, month: first + months).adding(days: -1) }

    package var days: ClosedRange<Day> { firstDay...lastDay }

    /// The next period of the same length. For the first months of a year it is the same months of the next year.
    package var next: ReportPeriod {
        let isLast = first + 2 * months > 13 || Length(rawValue: months) == nil
        return ReportPeriod(
            year: isLast ? year + 1 : year, first: isLast ? 1 : first + months, months: months)
    }

    /// True if the period begins in January.
    package var isCumulative: Bool { first == 1 }

    /// The months from January to the end of this period.
    package var cumulative: ReportPeriod { ReportPeriod(year: year, first: 1, months: first + months - 1) }

    /// The same months of the year before.
    package var yearBefore: ReportPeriod { ReportPeriod(year: year - 1, first: first, months: months) }

    package static func < (left: ReportPeriod, right: ReportPeriod) -> Bool {
        (left.firstDay, left.months) < (right.firstDay, right.months)
    }

    /// Returns the first day of a month. Month 13 is the next January.
    private static func firstOfMonth(year: Int, month: Int) -> Day {
        month > 12
            ? Day(year: year + 1, month: month - 12, day: 1) : Day(year: year, month: month, day: 1)
    }

    /// Accepts only ASCII digits, because `Int(_:)` would accept a sign.
    private static func digits(_ text: Substring) -> Int? {
        text.utf8.allSatisfy { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) } ? Int(text) : nil
    }
}

/// The periods of one request: a single one, consecutive periods of one length (`2025-12..2026-11`), cumulative
/// periods of one year (`2026-2M..2026-6M`), or a list (`2025-11M,2026-11M`).
package struct ReportSeries: Hashable, Sendable {
    /// The largest number of periods: twenty years of months.
    package static let most = 240

    /// The periods in ascending order; never empty.
    package let periods: [ReportPeriod]

    private let isList: Bool

    /// The text of the request, with each period in its standard spelling.
    package var text: String {
        guard !isList, periods.count > 1 else { return periods.map(\.text).joined(separator: ",") }
        return [periods.first, periods.last].compactMap { $0?.text }.joined(separator: "..")
    }

    /// Returns true for a span that has more than `most` periods.
    package static func isTooLong(_ text: String) -> Bool {
        guard let dots = text.firstRange(of: ".."), let first = ReportPeriod(String(text[..<dots.lowerBound])),
            let last = ReportPeriod(String(text[dots.upperBound...]))
        else { return false }
        return (1..<most).reduce(first) { period, _ in period.next } < last
    }

    /// - Returns: nil if the text is no period, and no list or span of at most `most` different periods.
    package init?(_ text: String) {
        isList = text.contains(",")
        if isList {
            let texts = text.split(separator: ",", omittingEmptySubsequences: false)
            let listed = Set(texts.prefix(Self.most).compactMap { ReportPeriod(String($0)) })
            guard listed.count == texts.count else { return nil }
            periods = listed.sorted()
            return
        }
        guard let dots = text.firstRange(of: "..") else {
            guard let period = ReportPeriod(text) else { return nil }
            periods = [period]
            return
        }
        guard let first = ReportPeriod(String(text[..<dots.lowerBound])),
            let last = ReportPeriod(String(text[dots.upperBound...])), first <= last
        else { return nil }
        if first.isCumulative, last.isCumulative, first.year == last.year {
            periods = (1...12).compactMap { ReportPeriod(year: first.year, months: $0) }
                .filter { first <= $0 && $0 <= last }
            return
        }
        var periods = [first]
        while let latest = periods.last, latest < last, periods.count < Self.most { periods.append(latest.next) }
        // If the last period has another length, the steps never reach it.
        guard periods.last == last else { return nil }
        self.periods = periods
    }
}
