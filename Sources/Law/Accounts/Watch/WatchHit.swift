/// A watched person whom a question finds.
package struct WatchHit: Sendable {
    package var person: WatchedPerson
    /// Fit of the best statement; `.loose` if the question only finds somebody who is perhaps the same.
    package var fit: PersonFit
    /// The question compared with the person's own cards.
    package var facts: PersonComparison
    package var points: Int
    /// True if the question identifies this person and no other. Any other hit is a possible match.
    package var isMeant = false
    /// True if the question fits only what a correction has removed from the notice.
    package var isByRemovedValue = false
    /// True if the question fits a card before its correction better than any present card.
    package var isByFormerValue = false
    /// Persons whom the question describes, and who are perhaps this person, ascending.
    package var through: [SubjectNumber] = []
}

/// Decides whom a question finds among watched persons.
struct WatchQuestion {
    /// A person whom the question identifies.
    private struct Identified {
        var key: WatchedPerson.Key
        var facts: PersonComparison
    }

    let question: PlainPerson

    /// Returns the hits, the likeliest first.
    ///
    /// - Parameter isNumberDoubted: as in `WatchList.hits`.
    func hits<Failure>(
        among persons: some Sequence<WatchedPerson>, isNumberDoubted: () throws(Failure) -> Bool
    ) throws(Failure) -> [WatchHit] {
        var (hits, excluded): ([WatchHit], [WatchHit]) = ([], [])
        var identified: [Identified] = []
        for person in persons {
            let fitting = person.statements.compactMap { statement in
                let fit = question.fit(statement.plain)
                return fit > .none ? (statement, fit) : nil
            }
            guard let hit = hit(person, fitting, &identified) else { continue }
            if isExcludedByNumber(hit) { excluded.append(hit) } else { hits.append(hit) }
        }
        if !excluded.isEmpty, try isNumberDoubted() { hits += excluded }
        let meant = Self.onlyOne(of: identified)
        for place in hits.indices { hits[place].isMeant = hits[place].person.key == meant }
        return hits.sorted { one, other in
            if one.isMeant != other.isMeant { return one.isMeant }
            if one.fit != other.fit { return one.fit > other.fit }
            if one.points != other.points { return one.points > other.points }
            return one.person.notices.first?.number.text ?? "" < other.person.notices.first?.number.text ?? ""
        }
    }

    /// - Parameter identified: receives the person and the namesakes, if the question identifies them.
    private func hit(
        _ person: WatchedPerson, _ fitting: [(statement: WatchedPerson.Statement, fit: PersonFit)],
        _ identified: inout [Identified]
    ) -> WatchHit? {
        var (present, former, removed) = (PersonFit.none, PersonFit.none, PersonFit.none)
        var through: Set<SubjectNumber> = []
        var isParted = false
        for (statement, fit) in fitting {
            switch statement.source {
            case .notice, .linked: present = max(present, fit)
            case .former: former = max(former, fit)
            case .removed: removed = max(removed, fit)
            case .possible(let other), .parted(let other):
                let facts = question.comparison(with: cards(of: person) { $0 == statement.source })
                if facts.isCertain { identified.append(Identified(key: .person(other), facts: facts)) }
                if statement.source == .parted(other) {
                    isParted = isParted || facts.isCertain && facts.same.contains(.number)
                } else if !facts.different.contains(.number),
                    fit == .close || facts.similar.isEmpty && facts.different.isEmpty
                {
                    through.insert(other)
                }
            }
        }
        if isParted, let number = question.number, !person.numbers.contains(number) {
            // The ruling says nothing about a second holder of the number.
            (present, former, removed) = (.none, .none, .none)
            through = through.filter { other in
                cards(of: person) { $0 == .possible(other) }.contains { $0.number == number }
            }
        }
        let own = max(present, former)
        guard max(own, removed) > .none || !through.isEmpty else { return nil }
        let isByRemovedValue = removed > own
        let compared = cards(of: person) { $0.isPresent || isByRemovedValue && $0 == .removed }
        let facts = question.comparison(with: compared)
        if max(own, removed) > .none, facts.isCertain { identified.append(Identified(key: person.key, facts: facts)) }
        return WatchHit(
            person: person, fit: max(own, removed, .loose), facts: facts,
            points: fitting.map { question.points(for: $0.statement.plain) }.max() ?? 0,
            isByRemovedValue: isByRemovedValue,
            isByFormerValue: former > present && !isByRemovedValue && !facts.isCertain, through: through.sorted())
    }

    private func cards(of person: WatchedPerson, from isWanted: (WatchedPerson.Source) -> Bool) -> [PlainPerson] {
        person.statements.filter { isWanted($0.source) }.map(\.plain)
    }

    /// True if the person only resembles the question, and every notice states another number.
    private func isExcludedByNumber(_ hit: WatchHit) -> Bool {
        guard let number = question.number, hit.fit < .close, !hit.person.hasNoticeWithoutNumber else { return false }
        return !hit.person.statements.contains { statement in
            guard case .parted = statement.source else { return statement.plain.number == number }
            return false
        }
    }

    /// Returns nil for two holders of one number, or namesakes of one birthday: the question does not say which of them
    /// is meant. A number outweighs an identity document, and that outweighs a name.
    private static func onlyOne(of identified: [Identified]) -> WatchedPerson.Key? {
        let holders = [PersonFact.number, .paper].lazy.map { fact in identified.filter { $0.facts.same.contains(fact) }
        }
        let keys = Set((holders.first { !$0.isEmpty } ?? identified).map(\.key))
        return keys.count == 1 ? keys.first : nil
    }
}
