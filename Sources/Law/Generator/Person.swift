package import Law

/// A synthetic person. All data follow from the number and never from a run's seed. So territories that generate
/// separately meet the same people.
package struct Person: Equatable, Sendable {
    /// Number of the person among all synthetic people.
    package let number: Int
    package let isWoman: Bool
    package let surname: String
    package let name: String
    package let patronymic: String
    /// Surname before `changedOn`, for women who changed theirs; nil for all others.
    package let previousSurname: String?
    package let changedOn: Day
    package let born: Day
    package let iin: Int
}

/// The synthetic people of the nation. They are computed from their numbers, so none is held in memory.
///
/// Runs often draw people of a small circle, such as repeat offenders, and rarely people of the wide population. The
/// digits of an IIN give birth date and sex. The century digit is 1 or 2 ("born in the 1800s"), so no living person can
/// have such a number. Since 2013 the law attaches no meaning to the digits.
package enum People {
    /// Number of people whom every territory meets often.
    package static let circle = 2_500
    /// Number of such circles. A run has one of them.
    package static let circles = 400
    package static let adults = 1_000_000
    package static let children = 60_000
    /// Number of young people in each circle whom the courts meet again and again.
    package static let youths = 240
    /// Adults are born in 1945–1999, youths in 2000–2009, children in 2010–2017. Each group has its first day (as a
    /// `Day` number) and its number of days.
    private static let firstAdultDay = -9_131
    private static let adultDays = 20_088
    private static let firstChildDay = 14_610
    private static let childDays = 2_922
    private static let firstYouthDay = 10_957
    private static let youthDays = 3_653
    /// Prime, so it shares no divisor with a number of days. Steps of this size reach every day before one repeats.
    private static let step = 7_919

    /// Draws an adult: one time in five from the circle.
    package static func drawAdult(in circle: Int, _ random: inout SeededRandom) -> Int {
        random.happens(200) ? circle * Self.circle + random.below(Self.circle) : random.below(adults)
    }

    package static func drawChild(_ random: inout SeededRandom) -> Int {
        adults + random.below(children)
    }

    /// Draws a child or youth of one of these ages on `day`. After a hundred draws without a match, returns an adult.
    package static func draw(
        aged ages: ClosedRange<Int>, on day: Day, in circle: Int, _ random: inout SeededRandom
    ) -> Int {
        let firstYouth = adults + children + circle * youths
        for attempt in 0..<100 {
            let number = attempt % 2 == 0 ? firstYouth + random.below(youths) : drawChild(&random)
            if ages.contains(person(number).born.wholeYears(to: day)) { return number }
        }
        return drawAdult(in: circle, &random)
    }

    /// Returns the person, or an older adult in place of an unborn child or of an adult who is under 18 on `day`. From
    /// 2018 on, every person fits.
    static func fitting(_ number: Int, on day: Day) -> Int {
        func fits(_ number: Int) -> Bool {
            let born = person(number).born
            return born <= day && (number >= adults || born.wholeYears(to: day) >= 18)
        }
        if Int(day.number) >= firstChildDay + childDays || fits(number) { return number }
        return (1...100).map { (number + $0) % adults }.first(where: fits) ?? number
    }

    /// Returns the age group of a person, as days of birth, and the rank of the person in the group.
    private static func birth(of number: Int) -> (rank: Int, first: Int, days: Int) {
        if number < adults { return (number, firstAdultDay, adultDays) }
        if number < adults + children { return (number - adults, firstChildDay, childDays) }
        return (number - adults - children, firstYouthDay, youthDays)
    }

    /// Returns the person with this number, `0 ..< adults + children + circles * youths`.
    package static func person(_ number: Int) -> Person {
        precondition(
            (0..<adults + children + circles * youths).contains(number),
            "there is no synthetic person with the number \(number)")
        var random = SeededRandom(seed: 0x4553_4550, stream: UInt64(number))
        let (rank, first, days) = birth(of: number)
        let born = Day(Int32(first + rank % days * step % days))
        let isWoman = random.happens(420)
        let stock = random.happens(720) ? NameStock.kazakh : NameStock.russian
        let surnames = isWoman ? stock.surnamesOfWomen : stock.surnamesOfMen
        let names = isWoman ? stock.namesOfWomen : stock.namesOfMen
        let patronymics = isWoman ? stock.patronymicsOfWomen : stock.patronymicsOfMen
        let surname = random.below(surnames.count)
        let previous = (surname + 1 + random.below(surnames.count - 1)) % surnames.count
        let changed = isWoman && number < adults && random.happens(450)
        return Person(
            number: number, isWoman: isWoman, surname: surnames[surname], name: names[random.below(names.count)],
            patronymic: patronymics[random.below(patronymics.count)],
            previousSurname: changed ? surnames[previous] : nil,
            // Between 20 and 25 years of age, so always before any card about the person.
            changedOn: Day(born.number + 7_305 + Int32(random.below(1_826))), born: born,
            iin: iin(born: born, isWoman: isWoman, rank: rank / days))
    }

    /// Returns an IIN: six digits of the birth date, one for century and sex, four of a serial number, and a check
    /// digit.
    ///
    /// Each rank of a birthday has eight serial numbers and uses the first that has a check digit. So no IIN occurs
    /// twice.
    private static func iin(born: Day, isWoman: Bool, rank: Int) -> Int {
        let date = born.civil
        let digits = (date.year % 100 * 10_000 + date.month * 100 + date.day) * 10 + (isWoman ? 2 : 1)
        for serial in rank * 8..<rank * 8 + 8 {
            let eleven = digits * 10_000 + serial
            if let check = checkDigit(eleven) { return eleven * 10 + check }
        }
        preconditionFailure("eight serials without a check digit for \(digits), rank \(rank)")
    }

    /// Returns the check digit for eleven digits of an IIN or BIN. Returns nil if such a number is never issued.
    package static func checkDigit(_ eleven: Int) -> Int? {
        var first = 0
        var second = 0
        var rest = eleven
        for position in stride(from: 11, through: 1, by: -1) {
            first += rest % 10 * position
            second += rest % 10 * (position <= 9 ? position + 2 : position - 9)
            rest /= 10
        }
        if first % 11 < 10 { return first % 11 }
        return second % 11 < 10 ? second % 11 : nil
    }
}
