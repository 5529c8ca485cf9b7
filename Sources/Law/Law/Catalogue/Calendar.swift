/// The calendar of working days. Saturdays, Sundays and public holidays are days off, except for working days that the
/// government moved there.
package struct Calendar: Hashable, Sendable {
    /// Days off besides weekends, ascending.
    package var daysOff: [Day]
    /// Saturdays and Sundays that are working days, ascending.
    package var workingWeekendDays: [Day]

    package init(daysOff: [Day], workingWeekendDays: [Day]) {
        self.daysOff = daysOff.sorted()
        self.workingWeekendDays = workingWeekendDays.sorted()
    }

    /// Returns a calendar that has the days of a later one from a day on.
    func followed(by later: Calendar, from day: Day) -> Calendar {
        Calendar(
            daysOff: daysOff.filter { $0 < day } + later.daysOff.filter { $0 >= day },
            workingWeekendDays: workingWeekendDays.filter { $0 < day } + later.workingWeekendDays.filter { $0 >= day })
    }

    /// The end of the last year whose public holidays the calendar has. Nil for a calendar without days off.
    package var lastKnownDay: Day? {
        daysOff.last.map { Day(year: $0.civil.year, month: 12, day: 31) }
    }

    package func isWorking(_ day: Day) -> Bool {
        if day.weekday >= 6 { return Self.contains(workingWeekendDays, day) }
        return !Self.contains(daysOff, day)
    }

    /// Returns the day itself if it is a working day, otherwise the next working day.
    package func rolledOver(_ day: Day) -> Day {
        var day = day
        while !isWorking(day), day < .last { day = day.adding(days: 1) }
        return day
    }

    /// The longest term that is counted day by day. Terms of the law are far shorter.
    private static let longestCountedTerm = 1_000

    /// Returns the day that is a number of working days after another day. The other day does not count.
    package func adding(workingDays: Int, to day: Day) -> Day {
        guard workingDays <= Self.longestCountedTerm else { return searched(workingDays, after: day) }
        var day = day
        var left = workingDays
        while left > 0, day < .last {
            day = day.adding(days: 1)
            if isWorking(day) { left -= 1 }
        }
        return day
    }

    /// Returns the same by binary search, which is fast for any number of working days.
    private func searched(_ workingDays: Int, after start: Day) -> Day {
        var (low, high) = (Int(start.number), Int(Day.last.number))
        while low < high {
            let middle = (low + high) / 2
            if self.workingDays(after: start, through: Day(Int32(middle))) < workingDays {
                low = middle + 1
            } else {
                high = middle
            }
        }
        return Day(Int32(low))
    }

    /// Returns the number of working days after one day, up to and including another; 0 if that is not later. The days
    /// come from senders and can be thousands of years apart, so the function does not visit each day.
    package func workingDays(after start: Day, through end: Day) -> Int {
        guard start < end else { return 0 }
        let first = start.adding(days: 1)
        let weeks = (Int(end.number) - Int(start.number)) / 7
        var count = weeks * 5
        var day = first.adding(days: weeks * 7)
        while day <= end {
            if day.weekday < 6 { count += 1 }
            if day == .last { break }
            day = day.adding(days: 1)
        }
        let lost = daysOff.count { first <= $0 && $0 <= end && $0.weekday < 6 }
        let gained = workingWeekendDays.count { first <= $0 && $0 <= end && $0.weekday >= 6 }
        return count - lost + gained
    }

    private static func contains(_ days: [Day], _ day: Day) -> Bool {
        var low = 0
        var high = days.count
        while low < high {
            let middle = (low + high) / 2
            if days[middle] < day { low = middle + 1 } else { high = middle }
        }
        return low < days.count && days[low] == day
    }
}
