package import Law

/// A subject that cards describe, as far as it must be known to tell who is who.
package struct KnownSubject: Hashable, Sendable {
    package var number: SubjectNumber
    package var said: StatedIdentity
    /// The latest day of an event on the subject's cards. It matters only beside a death.
    package var lastEvent: Day?
    /// Subjects that officials have declared to be the same person.
    package var same: [SubjectNumber]
    /// Subjects that officials have declared to be other persons.
    package var others: [SubjectNumber]

    package init(
        number: SubjectNumber, said: StatedIdentity, lastEvent: Day? = nil, same: [SubjectNumber] = [],
        others: [SubjectNumber] = []
    ) {
        self.number = number
        self.said = said
        self.lastEvent = lastEvent
        self.same = same
        self.others = others
    }
}

/// A person: subjects that belong together, with everything that their cards say.
package struct PersonGroup: Sendable {
    /// The subjects, ascending. The first one is the number of the person.
    package private(set) var subjects: [SubjectNumber] = []
    private(set) var numbers: [UInt64] = []
    private(set) var papers: [UInt64] = []
    private(set) var paperDigits: [UInt64] = []
    private(set) var surnames: [StatedIdentity.Word] = []
    private(set) var names: [StatedIdentity.Word] = []
    private(set) var nameParts: [StatedIdentity.Word] = []
    private(set) var fathers: [StatedIdentity.Word] = []
    private(set) var exact = ExactNames<UInt32>()
    private(set) var births: [StatedIdentity.Birth] = []
    private(set) var sexes: [UInt32] = []
    private(set) var citizenships: [UInt32] = []
    private(set) var birthCountries: [UInt32] = []
    /// The first month that a card states as that of the death.
    private(set) var death: UInt16?
    /// The last month of an event on a card that states no death.
    private(set) var lastEvent: UInt16?
    private(set) var isByOwnWords = false
    /// Subjects that officials have declared to be other persons.
    private(set) var others: [SubjectNumber] = []

    package init(_ members: [KnownSubject]) {
        let telling = members.lazy.map(\.said).filter { !$0.isOfAnother }
        isByOwnWords = !telling.isEmpty && telling.allSatisfy(\.isByOwnWords)
        for member in members {
            subjects.append(member.number)
            others += member.others
            let said = member.said
            guard !said.isOfAnother else { continue }
            Self.add(said.number, to: &numbers)
            said.papers.forEach { Self.add($0, to: &papers) }
            said.paperDigits.forEach { Self.add($0, to: &paperDigits) }
            exact.add(said.exact)
            said.surnames.forEach { Self.add($0, to: &surnames) }
            said.names.forEach { Self.add($0, to: &names) }
            said.nameParts.forEach { Self.add($0, to: &nameParts) }
            said.fathers.forEach { Self.add($0, to: &fathers) }
            said.births.forEach { Self.add($0, to: &births) }
            Self.add(said.sex, to: &sexes)
            Self.add(said.citizenship, to: &citizenships)
            Self.add(said.birthCountry, to: &birthCountries)
            if let month = said.death {
                death = min(death ?? month, month)
            } else if let month = member.lastEvent?.month {
                lastEvent = max(lastEvent ?? month, month)
            }
        }
        subjects.sort()
    }

    /// True if a card states the death of the person.
    package var hasDied: Bool { death != nil }

    private static func add<Value: Equatable>(_ value: Value?, to values: inout [Value]) {
        if let value, !values.contains(value) { values.append(value) }
    }
}

// MARK: Comparing

extension PersonGroup {
    private static func share<Value: Equatable>(_ one: [Value], _ other: [Value]) -> Bool {
        one.contains(where: other.contains)
    }

    /// True if both persons state the fact, and no value is common.
    private static func differ<Value: Equatable>(_ one: [Value], _ other: [Value]) -> Bool {
        !one.isEmpty && !other.isEmpty && !share(one, other)
    }

    private static func areNear(_ one: [StatedIdentity.Word], _ other: [StatedIdentity.Word]) -> Bool {
        one.contains { word in other.contains { word.isNearly($0) } }
    }

    func sharesNumber(with other: PersonGroup) -> Bool { Self.share(numbers, other.numbers) }
    func sharesDigits(with other: PersonGroup) -> Bool { Self.share(paperDigits, other.paperDigits) }
    func sharesSurname(with other: PersonGroup) -> Bool { Self.share(surnames, other.surnames) }
    func sharesFather(with other: PersonGroup) -> Bool { Self.share(fathers, other.fathers) }
    func sharesBirth(with other: PersonGroup) -> Bool { Self.share(births, other.births) }
    func sharesSex(with other: PersonGroup) -> Bool { Self.share(sexes, other.sexes) }
    func sharesCitizenship(with other: PersonGroup) -> Bool { Self.share(citizenships, other.citizenships) }
    func sharesBirthCountry(with other: PersonGroup) -> Bool { Self.share(birthCountries, other.birthCountries) }
    func hasOtherNumber(than other: PersonGroup) -> Bool { Self.differ(numbers, other.numbers) }
    func hasOtherFather(than other: PersonGroup) -> Bool { Self.differ(fathers, other.fathers) }
    func hasOtherSex(than other: PersonGroup) -> Bool { Self.differ(sexes, other.sexes) }
    func hasOtherCitizenship(than other: PersonGroup) -> Bool { Self.differ(citizenships, other.citizenships) }
    func hasOtherBirthCountry(than other: PersonGroup) -> Bool { Self.differ(birthCountries, other.birthCountries) }
    func hasOtherBirth(than other: PersonGroup) -> Bool { Self.differ(births, other.births) }

    /// True if series and digits of a paper are equal. Two states can issue one number, so persons of different
    /// citizenship must also share name and birth date.
    func sharesPaper(with other: PersonGroup) -> Bool {
        guard Self.share(papers, other.papers) else { return false }
        return !hasOtherCitizenship(than: other)
            || sharesBirth(with: other) && sharesSurname(with: other) && sharesName(with: other)
                && exact.allowsOneName(with: other.exact)
    }

    /// Equal digits can be one paper with and without its series.
    func hasOtherPaper(than other: PersonGroup) -> Bool {
        Self.differ(papers, other.papers) && !sharesDigits(with: other)
    }

    func hasNearSurname(to other: PersonGroup) -> Bool {
        sharesSurname(with: other) || Self.areNear(surnames, other.surnames)
    }

    func hasNearFather(to other: PersonGroup) -> Bool {
        sharesFather(with: other) || Self.areNear(fathers, other.fathers)
    }

    func sharesName(with other: PersonGroup) -> Bool { Self.share(names, other.names) }

    /// True if the first name is the same, if surname and first name are exchanged, or if the only name of a person
    /// stands in either place.
    func hasSameName(as other: PersonGroup) -> Bool {
        let (own, theirs) = (names.isEmpty ? surnames : names, other.names.isEmpty ? other.surnames : other.names)
        return Self.share(own, theirs) || Self.share(names, other.surnames) && Self.share(surnames, other.names)
    }

    /// True if the first name is the same or nearly the same, is one word of the other first name, or stands in another
    /// place of the other person's name.
    func hasNearName(to other: PersonGroup) -> Bool {
        hasSameName(as: other) || Self.share(names, other.surnames) || Self.share(surnames, other.names)
            || Self.areNear(names, other.names) || Self.share(names, other.nameParts)
            || Self.share(nameParts, other.names)
    }

    /// True if a second fact beside the first name agrees.
    func sharesOneMore(with other: PersonGroup) -> Bool {
        sharesBirth(with: other) || sharesSurname(with: other) || sharesFather(with: other)
    }

    /// True if the number is the same, or a paper and a further fact.
    func sharesHolder(with other: PersonGroup) -> Bool {
        sharesNumber(with: other) || sharesPaper(with: other) && sharesOneMore(with: other)
    }

    /// True if an event on a card of one person is of a later month than the death of the other.
    func outlives(_ other: PersonGroup) -> Bool {
        func isLater(_ event: UInt16?, _ death: UInt16?) -> Bool { event.map { $0 > death ?? .max } ?? false }
        return isLater(lastEvent, other.death) || isLater(other.lastEvent, death)
    }

    /// True if an official has declared that the two are different persons.
    func isParted(from other: PersonGroup) -> Bool {
        others.contains(where: other.subjects.contains) || other.others.contains(where: subjects.contains)
    }

    /// True if a surname, father's name or birth date is that of `one` and not that of `other`, and none is that of
    /// `other` alone.
    func resembles(_ one: PersonGroup, moreThan other: PersonGroup) -> Bool {
        func isOnly(of one: PersonGroup, notOf other: PersonGroup) -> Bool {
            sharesSurname(with: one) && Self.differ(surnames, other.surnames)
                || sharesFather(with: one) && hasOtherFather(than: other)
                || sharesBirth(with: one) && hasOtherBirth(than: other)
        }
        return isOnly(of: one, notOf: other) && !isOnly(of: other, notOf: one)
    }

    /// True if sex, citizenship, country of birth or a death speaks against one person.
    func differs(from other: PersonGroup) -> Bool {
        hasOtherSex(than: other) || hasOtherCitizenship(than: other) || hasOtherBirthCountry(than: other)
            || outlives(other)
    }

    /// True if the names are equal up to their alphabet, as far as both persons state a father's name.
    func hasExactName(of other: PersonGroup) -> Bool {
        exact.allowsOneName(with: other.exact) && !exact.differs(from: other.exact, in: \.fathers)
    }

    /// True if the birth date is the same, and surname, first name and father's name have the same wide keys. If the
    /// birthday is known, one of surname and father's name can have a wrong letter, and surname and first name can be
    /// exchanged. The father's name can be missing, but not if the papers differ.
    func hasSimilarFullName(to other: PersonGroup) -> Bool {
        let common = births.filter(other.births.contains)
        guard !common.isEmpty else { return false }
        let isKnown = common.contains { !$0.isFirstOfYear }
        let (surname, father) = (sharesSurname(with: other), sharesFather(with: other))
        guard sharesName(with: other) else { return isKnown && father && hasSameName(as: other) }
        if surname && father { return true }
        guard isKnown else { return false }
        if surname {
            return fathers.isEmpty || other.fathers.isEmpty ? !hasOtherPaper(than: other) : hasNearFather(to: other)
        }
        return father && hasNearSurname(to: other)
    }

    /// True if the two cannot be one person, or if only an official can say that they are.
    func contradicts(_ other: PersonGroup) -> Bool {
        if hasOtherNumber(than: other) || isParted(from: other) { return true }
        if !names.isEmpty && !other.names.isEmpty && !hasNearName(to: other) { return true }
        if sharesNumber(with: other) || sharesPaper(with: other) { return false }
        return differs(from: other) || hasOtherPaper(than: other) && !sharesFather(with: other)
    }
}
