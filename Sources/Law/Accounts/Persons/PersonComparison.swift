/// A fact that two persons share, or in which they differ. Shells write a sentence for each.
package enum PersonFact: String, Hashable, Sendable, CaseIterable {
    case number, paper, surname, name, patronymic, birth, sex, citizenship
    case birthCountry = "birth_country"
    /// The year of birth and the initials, which a question can give instead of a date and of names.
    case birthYear = "birth_year"
    case initials
    /// Facts that only open cards have.
    case birthRegion = "birth_region"
    case birthPlace = "birth_place"
    case fingerprints
    /// An event of one person after the death of the other. It only differs.
    case death
    /// Identity by the person's own words alone, which is true of one of the two. It only differs.
    case ownWords = "own_words"
}

/// The facts that two persons have in common, and those in which they differ. Facts that only one states are missing.
package struct PersonComparison: Hashable, Sendable {
    package var same: [PersonFact] = []
    /// Names in another spelling, with one wrong letter or in exchanged places, birth dates with a small mistake, and
    /// papers that share only their digits.
    package var similar: [PersonFact] = []
    package var different: [PersonFact] = []

    package init(same: [PersonFact] = [], similar: [PersonFact] = [], different: [PersonFact] = []) {
        self.same = same
        self.similar = similar
        self.different = different
    }
}

/// A contradiction between two persons that somebody must correct, or an official must decide.
package enum PersonQuestion: String, Hashable, Sendable, CaseIterable {
    /// The same IIN with two names: usually the number of the row above, of a twin or of a relative.
    case numberOfTwo = "number_of_two"
    /// The same identity document with two names.
    case paperOfTwo = "paper_of_two"
    /// The same identity document and name with two IINs.
    case paperWithTwoNumbers = "paper_with_two_numbers"
    /// The same full name and birth date with two IINs: a mistyped digit, or two numbers were issued.
    case twoNumbers = "two_numbers"
    /// A card fits several persons, or has only a similar name of a person with its birth date.
    case severalFit = "several_fit"
    /// An event after the death: a false death record, or a dead man's papers.
    case aliveAfterDeath = "alive_after_death"

    /// The code of the finding that the sender of one of the cards gets.
    package var code: String {
        switch self {
        case .numberOfTwo, .paperOfTwo, .paperWithTwoNumbers: "V109"
        case .twoNumbers, .severalFit, .aliveAfterDeath: "V110"
        }
    }
}

extension PersonGroup {
    /// Returns the reason to ask an official about two persons; nil if nobody must be asked, or if he has answered.
    package func question(about other: PersonGroup) -> PersonQuestion? {
        if isParted(from: other) { return nil }
        if sharesNumber(with: other) { return .numberOfTwo }
        if sharesPaper(with: other), sharesOneMore(with: other) {
            if !names.isEmpty && !other.names.isEmpty && !hasNearName(to: other) { return .paperOfTwo }
            return hasOtherNumber(than: other) ? .paperWithTwoNumbers : .severalFit
        }
        guard hasSimilarFullName(to: other), !hasOtherFather(than: other) || hasNearFather(to: other),
            sharesFather(with: other) || !hasOtherNumber(than: other)
        else { return nil }
        if outlives(other) { return .aliveAfterDeath }
        if differs(from: other) || isByOwnWords != other.isByOwnWords { return nil }
        if hasOtherNumber(than: other) { return .twoNumbers }
        return numbers.isEmpty && other.numbers.isEmpty && hasExactName(of: other) ? nil : .severalFit
    }

    /// True if a card can have been about the same person before and after a correction. Voters store what follows from
    /// this rule. Answers do not use it: `PersonLookup` decides whom they show.
    package func mayBe(_ other: PersonGroup) -> Bool {
        if isParted(from: other) { return false }
        if sharesNumber(with: other) || sharesPaper(with: other) { return true }
        guard hasNearName(to: other), !hasOtherSex(than: other) else { return false }
        let (surname, father) = (hasNearSurname(to: other), sharesFather(with: other))
        return surname && father || (surname || father) && sharesBirth(with: other)
    }

    /// True if a card that named this person, and now names the other one, was about somebody else before. One wrong
    /// number, name or date is a typing error.
    package func isReplaced(by other: PersonGroup) -> Bool {
        if sharesHolder(with: other) { return false }
        let facts: Set<PersonFact> = [.number, .surname, .name, .birth]
        return facts.intersection(comparison(with: other).different).count > 1
    }

    package func comparison(with other: PersonGroup) -> PersonComparison {
        var comparison = PersonComparison()
        func note(_ fact: PersonFact, same: Bool, similar: Bool = false, different: Bool) {
            if same {
                comparison.same.append(fact)
            } else if similar {
                comparison.similar.append(fact)
            } else if different {
                comparison.different.append(fact)
            }
        }
        note(.number, same: sharesNumber(with: other), different: hasOtherNumber(than: other))
        note(
            .paper, same: sharesPaper(with: other), similar: sharesDigits(with: other),
            different: hasOtherPaper(than: other))
        let hasSurnames = !surnames.isEmpty && !other.surnames.isEmpty
        let hasNames = !names.isEmpty && !other.names.isEmpty
        let hasOtherSurname = exact.differs(from: other.exact, in: \.surnames)
        let hasOtherName = exact.differs(from: other.exact, in: \.names)
        // The marks do not tell which of the two names differs.
        let hasOtherMarks = !hasOtherSurname && !hasOtherName && exact.differs(from: other.exact, in: \.marks)
        note(
            .surname, same: sharesSurname(with: other) && !hasOtherSurname && !hasOtherMarks,
            similar: hasNearSurname(to: other) || hasSurnames && hasSameName(as: other) && !sharesName(with: other),
            different: hasSurnames)
        note(
            .name, same: sharesName(with: other) && !hasOtherName && !hasOtherMarks,
            similar: hasNearName(to: other), different: hasNames)
        note(
            .patronymic, same: sharesFather(with: other) && !exact.differs(from: other.exact, in: \.fathers),
            similar: hasNearFather(to: other),
            different: hasOtherFather(than: other))
        note(.birth, same: sharesBirth(with: other), different: hasOtherBirth(than: other))
        note(.sex, same: sharesSex(with: other), different: hasOtherSex(than: other))
        note(.citizenship, same: sharesCitizenship(with: other), different: hasOtherCitizenship(than: other))
        note(.birthCountry, same: sharesBirthCountry(with: other), different: hasOtherBirthCountry(than: other))
        note(.death, same: false, different: outlives(other))
        note(.ownWords, same: false, different: isByOwnWords != other.isByOwnWords)
        return comparison
    }
}
