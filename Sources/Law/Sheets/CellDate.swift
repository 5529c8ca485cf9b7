import Law

/// The parts of a date that a cell shows. A spreadsheet invents the parts that a person has not typed, and hides them.
struct DateParts: OptionSet, Hashable, Sendable {
    let rawValue: UInt8

    static let day = DateParts(rawValue: 1)
    static let month = DateParts(rawValue: 2)
    static let year = DateParts(rawValue: 4)
    static let clock = DateParts(rawValue: 8)
    static let date: DateParts = [.day, .month, .year]
}

extension SheetCell {
    /// The last day that is the number of a year, 2100, in the count of spreadsheets.
    private static let lastSmallDay = Day(year: 1905, month: 9, day: 30)
    private static let dayZero = Day(year: 1899, month: 12, day: 30)

    /// Reads a date that is stored as a count of days.
    ///
    /// - Parameter countsFrom1904: true for old workbooks of Macs.
    init(serial raw: String, showing parts: DateParts, countsFrom1904: Bool) {
        guard let number = Double(raw), (0..<2_958_466).contains(number) else {
            self.init(raw, .unreadable)
            return
        }
        let all = Int((number * 86_400).rounded())
        let (days, seconds) = all.quotientAndRemainder(dividingBy: 86_400)
        // Spreadsheets treat 1900 as a leap year, so days before March 1900 differ by one.
        let offset = countsFrom1904 ? 1462 : days < 60 ? 1 : 0
        let clock = seconds > 0 || parts.contains(.clock) ? Moments.clock(seconds: Int64(seconds)) : nil
        self.init(Self.dayZero.adding(days: days + offset), clock: clock, showing: parts)
        if days <= 2100, content == .day || content == .moment { content = .numberAsDate }
    }

    /// Reads a date that is stored in ISO 8601: `2026-12-02`, `2026-12-02T18:40:00.000Z`.
    init(iso raw: String, showing parts: DateParts) {
        guard let day = Day(text: String(raw.prefix(10))) else {
            self.init(raw, raw.contains(":") && !raw.contains("-") ? .clock : .unreadable)
            return
        }
        let time = raw.dropFirst(11)
        // Some programs write midnight for a day without time.
        let isMidnight = time.allSatisfy { "0:.Z".contains($0) }
        let hasZone = time.contains { "Z+-".contains($0) }
        let clock = time.isEmpty ? "00:00:00" : String(hasZone ? time : time.prefix(8))
        self.init(day, clock: isMidnight && !parts.contains(.clock) ? nil : clock, showing: parts)
        if (Self.dayZero...Self.lastSmallDay).contains(day), content == .day || content == .moment {
            content = .numberAsDate
        }
    }

    private init(_ day: Day, clock: String?, showing parts: DateParts) {
        if parts.isSuperset(of: .date) {
            self.init(clock.map { day.text + " " + $0 } ?? day.text, clock == nil ? .day : .moment)
        } else if parts.isDisjoint(with: .date) {
            self.init(clock ?? "00:00:00", .clock)
        } else {
            let numbers = zip([DateParts.day, .month, .year], day.text.split(separator: "-").reversed())
            self.init(numbers.filter { parts.contains($0.0) }.map(\.1).joined(separator: "."), .partOfDate)
        }
    }
}
