import Law

/// The facts of a statement about a birth.
struct PlainBirth: Sendable {
    /// The result of comparing two births, from worst to best.
    enum Agreement: Comparable {
        case different, missing
        /// The dates differ by a small mistake.
        case mistaken
        /// A side gives only a year, 1 January or a few years, and the other lies within them.
        case year
        /// Both sides give the same 1 January, which stands for an unknown birthday.
        case firstOfYear
        case birthday
    }

    /// A longer range of birth dates tells too little to count.
    private static let maxYears = 5

    /// The stated dates, then those that only the IIN suggests.
    private(set) var days: [Day]
    private let statedCount: Int16
    /// The year that a question gives instead of a date.
    let year: Int16?
    /// The years of a short range that a card gives instead of a date.
    private let range: ClosedRange<Int16>?

    init(_ party: PartyIdentity, year: Int?) {
        days = ((party.birthDay.map { [$0] } ?? []) + party.previousBirthDays).prefix(2 * PersonFacts.maxValues).map(
            \.self)
        statedCount = Int16(days.count)
        self.year = days.isEmpty ? year.map(Int16.init(clamping:)) : nil
        let limits = party.birthRange.flatMap { $0.lowerBound.number > .min && $0.upperBound.number < .max ? $0 : nil }
        let years = limits.map { Int16(clamping: $0.lowerBound.civil.year)...Int16(clamping: $0.upperBound.civil.year) }
        range = years.flatMap { $0.count <= Self.maxYears ? $0 : nil }
        if let iin = party.ownNumber, !days.contains(where: { Identification.agrees(iin, withBirthDay: $0) }) {
            days += Self.days(ofIIN: iin)
        }
    }

    /// Returns the date in each century that is possible. Only the digits 3 to 6 tell the century reliably.
    private static func days(ofIIN iin: String) -> [Day] {
        guard let digits = Int(iin.prefix(7)), iin.utf8.count == 12, digits >= 0 else { return [] }
        let (year, month, day) = (digits / 100_000, digits / 1_000 % 100, digits / 10 % 100)
        guard (1...12).contains(month), (1...31).contains(day) else { return [] }
        let centuries = [3: [1900], 4: [1900], 5: [2000], 6: [2000]][digits % 10] ?? [1800, 1900, 2000]
        return centuries.map { Day(year: $0 + year, month: month, day: day) }.filter { $0.civil.day == day }
    }

    /// True if the statement gives a date or a year. An IIN never contradicts, so it does not count.
    var isStated: Bool { statedCount > 0 || year != nil }

    /// The birth without the dates of the IIN.
    var stated: PlainBirth {
        var birth = self
        if days.count > statedCount { birth.days.removeLast(days.count - Int(statedCount)) }
        return birth
    }

    /// The dates under which an index has a card. 1 January stands for each year of a range.
    var indexedDays: [Day] { days + (range?.map { Day(year: Int($0), month: 1, day: 1) } ?? []) }

    /// The `indexedDays` of all cards whose agreement with this question is better than `.missing`.
    var soughtDays: [Day] { days + days.flatMap(\.mistaken) + (year.map { Day.days(of: Int($0)) } ?? []) }

    /// Compares a question with a card.
    func agreement(with card: PlainBirth) -> Agreement {
        var best = isStated && card.isStated ? Agreement.different : .missing
        for day in days where card.days.contains(day) {
            if !day.isFirstOfYear { return .birthday }
            best = .firstOfYear
        }
        if best == .firstOfYear { return best }
        if let year, card.hasDay(in: Int(year)) || card.range?.contains(year) == true { return .year }
        for day in days {
            let own = day.civil
            if card.range?.contains(Int16(clamping: own.year)) == true { return .year }
            for other in card.days {
                let theirs = other.civil
                if own.year == theirs.year, day.isFirstOfYear || other.isFirstOfYear { return .year }
                // A small mistake leaves the year or the birthday. Listing all mistakes takes longer than this test.
                let isPossible = own.year == theirs.year || own.month == theirs.month && own.day == theirs.day
                if isPossible, best < .mistaken, day.mistaken.contains(other) { best = .mistaken }
            }
        }
        return best
    }

    private func hasDay(in year: Int) -> Bool { days.contains { $0.civil.year == year } }
}
