import Accounts
import Contract
import Law

/// The person of a question, as far as the question and the cards that it has found describe them.
struct AskedIdentity {
    /// A description with its form for the matcher.
    struct Card {
        let identity: PartyIdentity
        let plain: PlainPerson

        init(_ identity: PartyIdentity, _ plain: PlainPerson) { (self.identity, self.plain) = (identity, plain) }
        init(stating identity: PartyIdentity) { self.init(identity, PlainPerson(identity)) }
        init(_ statement: WatchedPerson.Statement) { self.init(statement.identity, statement.plain) }
    }

    let question: Card
    /// Descriptions of the found person on all cards.
    let known: [Card]

    /// Returns the facts by which the cards of an entry belong to this person; nil if they describe no person.
    func tie(of cards: [Card]) -> CardTie? {
        let (asked, stated) = (question.identity, cards.map(\.identity))
        guard stated.contains(where: { !$0.isEntity }) else { return nil }
        var direct = question.plain.comparison(with: cards.map(\.plain))
        direct.noteDetails([asked], stated)
        if stated.allSatisfy({ $0.isUnproven && $0.ownNumber == nil && $0.papers.isEmpty }) {
            direct.different.append(.ownWords)
        }
        var tie = CardTie(stated, direct)
        let isAskedByName = asked.iin == nil && asked.papers.isEmpty
        if tie.isByNumberOrPaper || isAskedByName && direct.isCertain { return tie }
        // Only cards that the question identifies speak for the person. Two cards of one namesake agree, too.
        let others = known.filter {
            !stated.contains($0.identity) && question.plain.comparison(with: [$0.plain]).isCertain
        }
        guard !others.isEmpty else { return tie }
        var facts = PersonComparison([asked] + others.map(\.identity), stated)
        facts.adoptNames(from: [direct] + others.map { $0.plain.comparison(with: cards.map(\.plain)) })
        tie.facts = ComparedFacts(facts)
        tie.byOtherCards = true
        return tie
    }
}

extension PersonComparison {
    /// Replaces what hashes say about the names by the best result of the matcher, which measures distance.
    fileprivate mutating func adoptNames(from results: [PersonComparison]) {
        let lists: [WritableKeyPath<PersonComparison, [PersonFact]>] = [\.same, \.similar, \.different]
        for fact in [PersonFact.surname, .name, .patronymic] {
            guard let best = lists.first(where: { list in results.contains { $0[keyPath: list].contains(fact) } })
            else { continue }
            for list in lists {
                let present = self[keyPath: list]
                self[keyPath: list] = PersonFact.allCases.filter { $0 == fact ? list == best : present.contains($0) }
            }
        }
    }
}

extension CardTie {
    init(_ cards: [PartyIdentity], _ facts: PersonComparison) {
        self.init(
            statesNumber: cards.contains { $0.ownNumber != nil || $0.bin != nil },
            statesPaper: cards.contains { !$0.papers.isEmpty }, facts: ComparedFacts(facts))
    }
}

extension PartyIdentity {
    /// Present name of a person or an organisation; nil if the card has none.
    package var fullName: String? { [name?.text ?? ""].first { !$0.isEmpty } ?? entityNames.first }
}

extension PartyIdentity.Name {
    var text: String { [surname, name, patronymic].filter { !$0.isEmpty }.joined(separator: " ") }
}

extension [PartyIdentity] {
    /// The first name and the first IIN or BIN that these descriptions state.
    var nameAndNumber: String {
        [lazy.compactMap(\.fullName).first, lazy.compactMap { $0.iin ?? $0.bin }.first].compactMap(\.self)
            .joined(separator: ", ")
    }
}
