package import Law

extension PersonComparison {
    /// Compares what open cards state about two persons. Unlike the stored hashes, they also tell a mistake in the
    /// birth date from another date, and they have the place of birth and the fingerprints.
    package init(_ cards: [PartyIdentity], _ others: [PartyIdentity]) {
        self = PersonGroup(cards).comparison(with: PersonGroup(others))
        noteDetails(cards, others)
    }

    /// Adds the facts that only open cards have.
    package mutating func noteDetails(_ cards: [PartyIdentity], _ others: [PartyIdentity]) {
        func dates(_ cards: [PartyIdentity]) -> [Day] {
            cards.flatMap { ($0.birthDay.map { [$0] } ?? []) + $0.previousBirthDays }
        }
        func isNear(_ cards: [PartyIdentity], _ days: [Day]) -> Bool {
            dates(cards).contains { $0.mistaken.contains(where: days.contains) }
                || cards.compactMap(\.birthRange).contains { range in days.contains { range.contains($0) } }
        }
        let (own, theirs) = (dates(cards), dates(others))
        func hasRange(_ cards: [PartyIdentity]) -> Bool { cards.contains { $0.birthRange != nil } }
        let isOutside = hasRange(cards) && !theirs.isEmpty || hasRange(others) && !own.isEmpty
        if !same.contains(.birth) {
            note(.birth, isNear(cards, theirs) || isNear(others, own) ? .near : isOutside ? .different : .missing)
        }
        func agreement(_ detail: PersonDetail) -> SoughtPerson.Agreement {
            let (one, other) = (Self.values(of: detail, cards), Self.values(of: detail, others))
            return one.isEmpty || other.isEmpty ? .missing : one.isDisjoint(with: other) ? .different : .same
        }
        note(.birthRegion, agreement(.birthRegion))
        // A village has many descriptions, and each taking of fingerprints has its own reference.
        let settlement = agreement(.birthSettlement)
        note(.birthPlace, settlement == .missing && agreement(.birthText) == .same ? .same : settlement)
        if agreement(.fingerprints) == .same { note(.fingerprints, .same) }
    }

    private static func values(of detail: PersonDetail, _ cards: [PartyIdentity]) -> Set<Value> {
        let values = cards.compactMap { card in
            card.text(detail).map { Value.text(SearchTerm.compact($0.uppercased())) } ?? card.details[detail]
        }
        return Set(values).subtracting([.unknown])
    }

    /// Replaces what the comparison says about a fact, unless one side lacks it.
    mutating func note(_ fact: PersonFact, _ agreement: SoughtPerson.Agreement) {
        guard agreement != .missing else { return }
        func facts(_ known: [PersonFact], _ own: SoughtPerson.Agreement) -> [PersonFact] {
            PersonFact.allCases.filter { $0 == fact ? agreement == own : known.contains($0) }
        }
        (same, similar, different) = (facts(same, .same), facts(similar, .near), facts(different, .different))
    }

    /// True if the facts leave no doubt that a question is about the person: a number or paper without another first
    /// name, or surname, first name and birth date without another IIN or another spelling of the father's name.
    package var isCertain: Bool {
        if different.contains(.number) || different.contains(.name) { return false }
        return same.contains(.number) || same.contains(.paper)
            || [.surname, .name, .birth].allSatisfy(same.contains) && !(different + similar).contains(.patronymic)
    }
}

extension PersonGroup {
    /// Creates a person from open cards, to compare with another such person.
    fileprivate init(_ cards: [PartyIdentity]) {
        // FNV-1a. These hashes are compared with each other and not with stored ones, so they need no key.
        func hash(_ bytes: [UInt8]) -> UInt64 {
            let hash = bytes.reduce(14_695_981_039_346_656_037) { ($0 ^ UInt64($1)) &* 1_099_511_628_211 }
            return hash ^ hash >> 32
        }
        let facts = cards.flatMap { [PersonFacts($0), PersonFacts(asInDocument: $0)] }.compactMap(\.self)
        self.init(facts.map { KnownSubject(number: SubjectNumber(0), said: StatedIdentity($0, hash: hash)) })
    }
}

extension PersonFacts {
    /// Creates the facts of a card under the name as in the identity document. Returns nil unless that name has other
    /// keys than the card's names: ZHANG QIANG beside Чжан Цян.
    package init?(asInDocument party: PartyIdentity) {
        guard let name = party.documentName, let own = PersonFacts(party) else { return nil }
        var other = party
        (other.name, other.previousNames, other.documentNumbers, other.deathDay) = (name, [], [], nil)
        self.init(other)
        isByOwnWords = own.isByOwnWords
        if surnames.allSatisfy(own.surnames.contains), names.allSatisfy(own.names.contains),
            fathers.allSatisfy(own.fathers.contains), exact.surnames.allSatisfy(own.exact.surnames.contains),
            exact.names.allSatisfy(own.exact.names.contains), exact.fathers.allSatisfy(own.exact.fathers.contains),
            exact.marks.allSatisfy(own.exact.marks.contains)
        {
            return nil
        }
    }
}
