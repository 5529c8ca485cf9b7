import Law

/// Writes the sources that mainly cards about missing and unidentified people need.
extension CardWriter {
    mutating func writeRemaining(_ leaf: CardShape.Leaf, from source: CardSource) {
        let subject = People.person(card.person)
        switch source {
        case .told(let texts): line.text(leaf.key, texts[life.number % texts.count])
        case .lifeNumber(let ending): line.text(leaf.key, life.caseNumber + ending)
        case .dayOf(let kinds): if let day = life.reference(to: kinds, before: card.number)?.day { write(leaf, day) }
        case .workingDays(let count, let kinds):
            guard let start = kinds.isEmpty ? card.day : life.reference(to: kinds, before: card.number)?.day else {
                return
            }
            write(leaf, world.edition.calendar.adding(workingDays: count, to: start))
        case .year: line.integer(leaf.key, card.day.civil.year)
        case .dayBefore(let month, let day):
            write(leaf, Day(year: card.day.civil.year - 1, month: month, day: day))
        case .periodStart(let months): write(leaf, Self.lastPeriod(before: card.day, months: months).first)
        case .periodEnd(let months): write(leaf, Self.lastPeriod(before: card.day, months: months).last)
        case .fine: line.amount(leaf.key, hundredths: world.fine(in: life))
        case .sexOfPerson: code(leaf, subject.isWoman ? "F" : "M")
        case .ageOfPerson(let more): line.integer(leaf.key, max(0, subject.born.wholeYears(to: life.occurred) + more))
        case .heightOfPerson(let more):
            let isChild = subject.born.wholeYears(to: life.occurred) < 18
            line.integer(leaf.key, (isChild ? 130 : subject.isWoman ? 155 : 165) + subject.number % 23 + more)
        case .markOfPerson(let words):
            let drawn = SeededRandom.mixed(UInt64(subject.number) ^ UInt64(leaf.field.number) << 40)
            let word = words[Int(drawn % UInt64(words.count))]
            if leaf.codes.isEmpty { line.text(leaf.key, word) } else { code(leaf, word) }
        case .urgentUnder(let years, let urgent, let other):
            code(leaf, subject.born.wholeYears(to: life.occurred) < years ? urgent : other)
        case .relative: writeRelative(leaf)
        default: break
        }
    }

    /// Returns the last month, or the last period of several months, that ended before `day`.
    private static func lastPeriod(before day: Day, months: Int) -> (first: Day, last: Day) {
        let civil = day.civil
        let own = Day(year: civil.year, month: (civil.month - 1) / months * months + 1, day: 1)
        return (own.adding(months: -months), own.adding(days: -1))
    }
}
