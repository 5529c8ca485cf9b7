/// Days by the clocks of Kazakhstan's regions. The whole country has been at UTC+5 since 1 March 2024. Until then, only
/// the western regions were, and from 21 December 2018 also Kyzylorda Region (tz database). The others were at UTC+6.
package enum RegionTime {
    package static let west: Set = ["KZ-15", "KZ-23", "KZ-27", "KZ-47"]
    package static let kyzylorda = "KZ-43"
    private static let hour: Int64 = 3_600_000
    // At midnight, clocks went back by an hour.
    package static let changeOfKyzylorda = firstMoment(Day(year: 2018, month: 12, day: 21)) - hour
    package static let changeOfCountry = firstMoment(Day(year: 2024, month: 3, day: 1)) - hour

    private static func firstMoment(_ day: Day) -> Int64 { Int64(day.firstMillisecond) }

    /// Returns how many hours the clocks of a region were ahead of UTC.
    ///
    /// - Parameter region: code of the region; nil for the present time of the country.
    package static func hours(at milliseconds: Int64, in region: String?) -> Int64 {
        let change = region == kyzylorda ? changeOfKyzylorda : changeOfCountry
        let isAhead = region.map { !west.contains($0) && milliseconds < change } ?? false
        return isAhead ? 6 : 5
    }

    package static func day(of milliseconds: Int64, in region: String?) -> Day {
        Day(milliseconds: UInt64(max(0, milliseconds + (hours(at: milliseconds, in: region) - 5) * hour)))
    }

    /// Returns the moment at which the clocks of a region showed a time. Returns nil if they showed it twice, or if
    /// their offset from UTC is not known.
    ///
    /// - Parameter time: milliseconds since midnight.
    static func moment(on day: Day, at time: Int64, in region: String?) -> Int64? {
        guard day >= Spelling.oneOffsetSince || (region != nil && day >= knownSince) else { return nil }
        let shown = Int64(day.number) * 24 * hour + time
        let moments = ([5, 6] as [Int64]).filter { hours(at: shown - $0 * hour, in: region) == $0 }
        return moments.count == 1 ? shown - moments[0] * hour : nil
    }

    /// Returns the least and the greatest offset, in hours, at which a program in the country can have written a day.
    /// Programs with old time zone data still use UTC+6.
    static func possibleHours(on day: Day) -> ClosedRange<Int> { day >= knownSince ? 5...6 : 4...7 }

    /// From this day on, `hours(at:in:)` agrees with the tz database. Before, clocks changed twice a year.
    private static let knownSince = Day(year: 2004, month: 11, day: 1)
}

extension Edition {
    /// Returns the day of a moment by the clocks where the event of a card was.
    func day(of milliseconds: Int64, on card: Values) -> Day {
        RegionTime.day(of: milliseconds, in: clockRegion.flatMap(card.text))
    }
}
