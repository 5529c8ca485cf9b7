import Law

extension Day {
    /// The dates that a small mistake makes of this one: one wrong digit, two neighbouring digits exchanged, or day and
    /// month exchanged. 1 January stands for any day of its year.
    var mistaken: [Day] {
        let (year, month, day) = civil
        if isFirstOfYear { return Self.days(of: year).dropFirst() + Self.years(near: year).map { Self.first(of: $0) } }
        let dates =
            Self.years(near: year).map { ($0, month, day) }
            + Self.numbers(near: month, digits: 2).map { (year, $0, day) }
            + Self.numbers(near: day, digits: 2).map { (year, month, $0) } + [(year, day, month), (year, 1, 1)]
        return dates.compactMap { year, month, day in
            guard (1...12).contains(month), (1...31).contains(day) else { return nil }
            let date = Day(year: year, month: month, day: day)
            return date.civil.day == day && date != self ? date : nil
        }
    }

    static func days(of year: Int) -> [Day] { (first(of: year).number..<first(of: year + 1).number).map { Day($0) } }

    private static func first(of year: Int) -> Day { Day(year: year, month: 1, day: 1) }

    private static func years(near year: Int) -> [Int] { numbers(near: year, digits: 4).filter(birthYears.contains) }

    private static func numbers(near number: Int, digits count: Int) -> [Int] {
        var near: [Int] = []
        near.reserveCapacity(10 * count)
        for (place, weight) in [1, 10, 100, 1_000].prefix(count).enumerated() {
            let digit = number / weight % 10
            for other in 0...9 where other != digit { near.append(number + (other - digit) * weight) }
            guard place + 1 < count else { continue }
            let next = number / weight / 10 % 10
            if next != digit { near.append(number + (next - digit) * weight + (digit - next) * weight * 10) }
        }
        return near
    }
}

extension StatedIdentity.Birth {
    /// Returns the date of this hash. The holder of the key tries the years and then the days, so no card is opened.
    func date(hash: ([UInt8]) -> UInt64) -> Day? {
        for year in Day.birthYears.reversed() where Self.hash(ofYear: year, hash) == self.year {
            if let found = Day.days(of: year).first(where: { Self.hash(of: $0, hash) == day }) { return found }
        }
        return nil
    }
}
