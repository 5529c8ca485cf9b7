package import Law

/// The facts by which somebody looks for a person: those of a question, or of one card of a known person.
package struct SoughtPerson: Sendable {
    private enum Place { case surname, name, father }

    private struct Part: Sendable {
        var place: Place
        /// The word as a surname or first name, and as a father's name.
        var word: StatedIdentity.Word
        var father: StatedIdentity.Word
    }

    let said: StatedIdentity
    /// Hashes of the birth dates that differ by a small mistake, or of all days of the year that a question gives.
    let nearBirths: Set<UInt32>
    /// Hashes of the initials that a question gives instead of names.
    private(set) var nameInitial: UInt8?
    private(set) var fatherInitial: UInt8?
    /// True if a question gives the year of birth instead of the date.
    private(set) var hasYear = false
    /// True for a question without a birth date or with only two facts. It cannot spare a fact for a mistake.
    private(set) var isVague = false
    private var parts: [Part] = []

    var hasInitial: Bool { nameInitial != nil || fatherInitial != nil }

    /// Points of a fact that agrees.
    static let agreeing = 5
    /// Points of a paper. A paper finds alone, so its bearer is shown beside namesakes without it.
    private static let ofPaper = 15

    /// Creates a question. Returns nil for an organisation.
    ///
    /// - Parameters:
    ///   - year: the year of birth, if the question has no date.
    ///   - hash: the function with which the stored subjects were made.
    package init?(_ party: PartyIdentity, year: Int? = nil, hash: ([UInt8]) -> UInt64) {
        var party = party
        let initials = party.name?.removeInitials() ?? (name: nil, father: nil)
        guard let facts = PersonFacts(party) else { return nil }
        said = StatedIdentity(facts, hash: hash)
        let near = party.birthDay?.mistaken ?? year.map(Day.days) ?? []
        nearBirths = Set(near.map { StatedIdentity.Birth.hash(of: $0, hash) })
        hasYear = year != nil && party.birthDay == nil
        nameInitial = initials.name.map { StatedIdentity.Word(Names.spell($0), hash: hash).initial }
        fatherInitial = initials.father.map { StatedIdentity.Word(Names.spell($0), hash: hash).initial }
        let name = party.name ?? PartyIdentity.Name(surname: "", name: "", patronymic: "")
        for (place, text) in [(Place.surname, name.surname), (.name, name.name), (.father, name.patronymic)] {
            for word in Names.words(text) {
                parts.append(
                    Part(
                        place: place, word: StatedIdentity.Word(Names.spell(word), hash: hash),
                        father: StatedIdentity.Word(Names.father(word), hash: hash)))
            }
        }
        isVague = party.birthDay == nil || parts.count < 2
    }

    init(card said: StatedIdentity, hash: ([UInt8]) -> UInt64) {
        self.said = said
        let near = said.births.flatMap { $0.date(hash: hash)?.mistaken ?? [] }
        nearBirths = Set(near.map { StatedIdentity.Birth.hash(of: $0, hash) })
    }

    /// The keys under which the index has the subjects that fit (`PersonFit`).
    var keys: [SearchKeySet] {
        keysOfDifferentSounds + said.keysOfRepeatedSounds(nearBirths: nearBirths, hasYear: hasYear)
            + [SearchKeySet(said.paperDigitKeys)]
    }

    /// A pair of usual words has thousands of bearers. So with a birth date, a subject is only read if it also has that
    /// date, a near one, none, or a third word.
    private var keysOfDifferentSounds: [SearchKeySet] {
        let numbers = SearchKeySet(said.numberKeys)
        let words = said.wordCount
        guard said.hasBirth || hasYear else {
            let hasOnlyInitial = words == 1 && hasInitial
            return [numbers, hasOnlyInitial ? SearchKeySet(said.keysBesideAnyWord) : SearchKeySet(said.wordKeys)]
        }
        let near = hasYear || words > 1 ? said.datedKeys(on: nearBirths.sorted()) : []
        return [
            numbers, SearchKeySet(said.datedKeys + said.undatedKeys),
            SearchKeySet(near, least: min(2, max(1, words)), isListed: hasYear),
            SearchKeySet(words > 2 ? said.wordKeys : [], least: 2, isListed: false),
        ]
    }

    /// Returns the facts of the question that a person has, too, and those in which the person differs.
    package func comparison(with other: PersonGroup) -> PersonComparison {
        var comparison = PersonGroup([KnownSubject(number: SubjectNumber(0), said: said)]).comparison(with: other)
        let birth = birthAgreement(with: other.births)
        if hasYear {
            comparison.note(.birthYear, birth == .near ? .same : birth)
        } else {
            comparison.note(.birth, birth)
        }
        let initials = initials(other.names, other.fathers)
        comparison.note(
            .initials, initials.contains(.different) ? .different : initials.contains(.near) ? .same : .missing)
        return comparison
    }

    /// True if a card states another first letter of the first name or the father's name.
    func hasOtherInitial(than said: StatedIdentity) -> Bool { initials(said.names, said.fathers).contains(.different) }

    private func initials(_ names: [StatedIdentity.Word], _ fathers: [StatedIdentity.Word]) -> [Agreement] {
        [Self.agreement(initial: nameInitial, names), Self.agreement(initial: fatherInitial, fathers)]
    }

    /// Returns a measure of how well a subject fits: 5 points for each word that is the same, 4 if it stands in another
    /// place of the name, 3 if it is nearly the same, 5 for the birth date. Facts that differ cost 3 points.
    package func points(for said: StatedIdentity) -> Int {
        let initials = initials(said.names, said.fathers)
        var points = initials.count { $0 == .near } - initials.count { $0 == .different }
        points += wordPoints(for: said).reduce(0, +)
        points += sharesPaper(with: said) ? Self.ofPaper : sharesDigits(with: said) ? Self.ofPaper - 2 : 0
        guard !said.births.isEmpty else { return points }
        if hasYear { return points + (birthAgreement(with: said.births) == .near ? Self.agreeing : -3) }
        guard let birth = self.said.births.first else { return points }
        if said.births.contains(birth) { return points + Self.agreeing }
        let isNear = said.births.contains { $0.year == birth.year || nearBirths.contains($0.day) }
        return points + (isNear ? 1 : -3)
    }

    /// Returns the points of each word of the question; 0 if the card lacks that part of the name.
    func wordPoints(for said: StatedIdentity) -> [Int] {
        parts.map { part in
            let own = part.place == .surname ? said.surnames : part.place == .name ? said.names : said.fathers
            let names = said.surnames + said.names + said.nameParts
            let isSame =
                (part.place == .father ? own : []).contains { $0.key == part.father.key }
                || (part.place == .father ? [] : own).contains { $0.key == part.word.key }
            let isElsewhere =
                names.contains { $0.key == part.word.key }
                || said.fathers.contains { $0.key == part.father.key }
            func isSimilar(_ one: StatedIdentity.Word, _ word: StatedIdentity.Word) -> Bool {
                one.sound == word.sound || one.isNearly(word)
            }
            if isSame { return Self.agreeing }
            if isElsewhere { return 4 }
            let isNear =
                names.contains { isSimilar($0, part.word) } || said.fathers.contains { isSimilar($0, part.father) }
            return isNear ? 3 : own.isEmpty ? 0 : -3
        }
    }

    /// True if a found person stays in the answer whatever cards follow. Others are listed while nobody fits better.
    package func isMet(by person: FoundPerson) -> Bool {
        person.fit == .close || person.fit == .loose && said.number == nil && isFound(with: person.points)
    }

    /// True if somebody with these points agrees in almost everything. Then persons who only share two words of the
    /// name are not worth listing.
    package func isFound(with points: Int) -> Bool {
        let facts = parts.count + (said.hasBirth || hasYear ? 1 : 0)
        return points >= Self.agreeing * facts + (said.papers.isEmpty ? 0 : Self.ofPaper) - 2
    }
}

extension StatedIdentity {
    /// Keys of the number and the papers. Each finds a person alone.
    package var numberKeys: [PersonTie] { (number.map { [PersonTie.number($0)] } ?? []) + papers.map(PersonTie.paper) }
}

extension PersonComparison {
    /// True if both sides state the fact.
    package func states(_ fact: PersonFact) -> Bool { (same + similar + different).contains(fact) }
}
