package import Law

/// Search for a name in single cards. The keys and the birth date select the candidates, and `PlainPerson` decides
/// whether one fits. Cards that share only a surname or the beginning of a name are listed, too.
package struct NameSearch: Sendable {
    package enum Match: Comparable, Sendable {
        case none
        /// Two facts agree and another differs. Such a card is listed only if no other card matches.
        case distant
        case approximate
        /// Nothing differs, but the card lacks a fact, or has a word in another part of the name.
        case compatible
        case exact
    }

    /// Keys of the index, of which a candidate has at least `least`.
    package private(set) var keySets: [(keys: [PersonTie], least: Int)] = []
    /// Readings of the name. The surname's field can hold a whole name, in either order.
    private var readings: [(name: PartyIdentity.Name, sought: SoughtPerson)] = []
    private var listedKeys: Set<PersonTie> = []
    /// Nil for a query that the centre would refuse, such as a surname alone.
    private let question: PlainPerson?

    /// - Parameter year: year of birth, if the query has no date.
    package init(_ query: PartyIdentity, year: Int? = nil) {
        var named = PartyIdentity(slot: 0, isEntity: false)
        (named.name, named.birthDay) = (query.name, query.birthDay)
        let plain = PlainPerson(named, year: year)
        question = plain.isSearchable ? plain : nil
        if question != nil, let said = Self.statements(of: named).first, said.hasBirth {
            keySets.append((said.birthKeys, 1))
        }
        for name in query.name.map(Self.readings) ?? [] {
            named.name = name
            guard let sought = SoughtPerson(named, year: year, hash: Self.hash), sought.said.wordCount > 0 else {
                continue
            }
            let said = sought.said
            let hasTwoFacts = said.words.count > 1 || said.hasBirth || sought.hasYear || sought.hasInitial
            guard hasTwoFacts || !said.surnames.isEmpty else { continue }
            readings.append((name, sought))
            keySets.append((said.surnameKeys + said.correctionKeys, 1))
            guard hasTwoFacts else { continue }
            // As at the centre, two words find a person with another birth date.
            let sets = sought.keys + (said.wordCount == 2 ? [SearchKeySet(said.wordKeys)] : [])
            listedKeys.formUnion(said.wordKeys)
            keySets += sets.map { ($0.keys, $0.least) }
            for set in sets where set.isListed && set.least == 1 { listedKeys.formUnion(set.keys) }
        }
    }

    private static func readings(of name: PartyIdentity.Name) -> [PartyIdentity.Name] {
        let words = name.surname.split { $0.isWhitespace || $0 == "." || $0 == "," }.map(String.init)
        guard name.name.isEmpty, (2...3).contains(words.count), words.allSatisfy({ $0.count > 1 }) else {
            return [name]
        }
        let hasThree = words.count == 3
        return [
            name, .init(surname: words[0], name: words[1], patronymic: hasThree ? words[2] : name.patronymic),
            .init(surname: words[words.count - 1], name: words[0], patronymic: hasThree ? words[1] : name.patronymic),
            .init(surname: words[0], name: words.dropFirst().joined(separator: " "), patronymic: name.patronymic),
        ]
    }

    /// Returns the keys under which an index must have a party. They are not secret, so a file stores only tokens.
    package static func keys(of party: PartyIdentity, isCorrection: Bool = false) -> [PersonTie] {
        statements(of: party).flatMap { isCorrection ? $0.correctionKeys : $0.searchKeys + $0.surnameKeys }
    }

    package func match(_ party: PartyIdentity) -> Match {
        let firstNames = party.allNames.map { Names.fold($0.name) }
        var best = Match.none
        for said in Self.statements(of: party) {
            for (name, sought) in readings {
                let start = Names.fold(name.name)
                let isShortened = start.count > 1 && firstNames.contains { $0.hasPrefix(start) }
                best = max(best, match(said, sought, isShortened: isShortened))
            }
        }
        guard best < .approximate, let question, !party.isEntity else { return best }
        return question.fit(PlainPerson(party)) > .none ? .approximate : best
    }

    /// - Parameter isShortened: true if the query has the beginning of the card's first name.
    private func match(_ said: StatedIdentity, _ sought: SoughtPerson, isShortened: Bool) -> Match {
        let (points, birth) = (sought.wordPoints(for: said), sought.birthAgreement(with: said.births))
        let isBirth = birth == .same || birth == .near && sought.hasYear
        let hasSurname = said.surnameKeys.contains(where: sought.said.surnameKeys.contains)
        let hasOtherInitial = sought.hasOtherInitial(than: said)
        if hasSurname || points.count(where: { $0 > 0 }) + (isBirth ? 1 : 0) >= 2, isBirth || birth == .missing,
            !hasOtherInitial
        {
            let hasAll = isBirth || !sought.said.hasBirth && !sought.hasYear
            if hasAll, points.allSatisfy({ $0 == SoughtPerson.agreeing }) { return .exact }
            if points.allSatisfy({ $0 == 0 || $0 > 3 }) { return .compatible }
            if points.count(where: { $0 < 0 }) <= (isShortened && hasSurname ? 1 : 0) { return .approximate }
        }
        if said.datedKeys.contains(where: sought.said.datedKeys.contains) {
            return .approximate
        }
        let isListed = said.searchKeys.contains(where: listedKeys.contains)
        return isListed && (sought.said.wordCount > 1 || !hasOtherInitial) ? .distant : .none
    }

    private static func statements(of party: PartyIdentity) -> [StatedIdentity] {
        [PersonFacts(party), PersonFacts(asInDocument: party)].compactMap { $0.map { StatedIdentity($0, hash: hash) } }
    }

    /// FNV-1a, with the high bits folded into the low ones that keys use. An office's index depends on it.
    private static func hash(_ bytes: [UInt8]) -> UInt64 {
        var hash: UInt64 = 0xCBF2_9CE4_8422_2325
        for byte in bytes { hash = (hash ^ UInt64(byte)) &* 0x100_0000_01B3 }
        return hash ^ hash >> 32
    }
}
