extension PlainPerson {
    private typealias Agreement = SoughtPerson.Agreement

    /// Points of an identity document. It finds alone, so its bearer is shown before namesakes without it.
    private static let pointsOfPaper = 15

    /// Returns the facts of this question that any card of a person has too, and those that no card has.
    package func comparison(with cards: [PlainPerson]) -> PersonComparison {
        var facts: [PersonFact: Agreement] = [:]
        for card in cards {
            for (fact, agreement) in agreements(with: card) where agreement != .missing {
                let known = facts[fact] ?? .different
                facts[fact] = known == .same || agreement == .different ? known : agreement
            }
        }
        func all(_ agreement: Agreement) -> [PersonFact] { PersonFact.allCases.filter { facts[$0] == agreement } }
        return PersonComparison(same: all(.same), similar: all(.near), different: all(.different))
    }

    /// Returns a measure by which cards that fit are ordered: `NameAgreement.points`, and 5 for the birth date.
    package func points(for card: PlainPerson) -> Int {
        let (paper, born) = (paperAgreement(with: card), birthAgreement(with: card))
        let ofBirth = born == .same ? 5 : born == .near ? 1 : born == .different ? -3 : 0
        let ofPaper = paper == .same ? Self.pointsOfPaper : paper == .near ? 5 : 0
        return (bestAgreement(with: card)?.points ?? 0) + ofBirth + ofPaper
    }

    private func agreements(with card: PlainPerson) -> [(PersonFact, Agreement)] {
        func equality(_ one: String?, _ other: String?) -> Agreement {
            one == nil || other == nil ? .missing : one == other ? .same : .different
        }
        var facts: [(PersonFact, Agreement)] = [
            (.number, equality(number, card.number)), (.paper, paperAgreement(with: card)),
            (birth.year == nil ? .birth : .birthYear, birthAgreement(with: card)), (.sex, equality(sex, card.sex)),
            (.citizenship, equality(citizenship, card.citizenship)),
        ]
        if card.isEntity, !entityNames.isEmpty, !card.entityNames.isEmpty {
            // The key omits the legal form, so two organisations can share it.
            facts.append((.name, entityNames.contains(where: card.entityNames.contains) ? .near : .different))
        }
        guard let best = bestAgreement(with: card) else { return facts }
        let words = [(PersonFact.surname, best.surname), (.name, best.name), (.patronymic, best.patronymic)]
        for case (let fact, let word?) in words where !word.isInitial {
            let isSame = word.isExact && (!best.isCrossed || fact == .patronymic)
            facts.append((fact, isSame ? .same : word.isSimilar ? .near : .different))
        }
        let initials = self.initials.isEmpty ? [] : words.compactMap(\.1).filter(\.isInitial)
        if !initials.isEmpty { facts.append((.initials, initials.allSatisfy { $0.percent > 0 } ? .same : .different)) }
        return facts
    }

    private func birthAgreement(with card: PlainPerson) -> Agreement {
        switch birth.stated.agreement(with: card.birth.stated) {
        case .birthday, .firstOfYear: .same
        case .year: birth.year == nil ? .near : .same
        case .mistaken: .near
        case .missing: .missing
        case .different: .different
        }
    }

    /// Returns the agreement with the most points. Exchanged places count only if no word then differs.
    func bestAgreement(with card: PlainPerson) -> NameAgreement? {
        var best: NameAgreement?
        forEachAgreement(with: card) { agreement in
            let words = [agreement.surname, agreement.name].compactMap { $0?.percent }
            if agreement.isCrossed, words.contains(where: { $0 < WordLikeness.near }) { return }
            if agreement.points > best?.points ?? .min { best = agreement }
        }
        return best
    }
}
