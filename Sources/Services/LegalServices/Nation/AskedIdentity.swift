import Accounts
import Contract
import Law

/// The person of a question, as far as the question and the cards that it has found describe them.
struct AskedIdentity {
    let question: PartyIdentity
    /// Descriptions of the found person on all cards.
    let known: [PartyIdentity]

    /// Returns the facts by which the cards of an entry belong to this person; nil if they describe no person.
    func tie(of cards: [PartyIdentity]) -> CardTie? {
        guard cards.contains(where: { !$0.isEntity }) else { return nil }
        let direct = PersonComparison([question], cards)
        var tie = CardTie(cards, direct)
        let isAskedByName = question.iin == nil && question.papers.isEmpty
        if tie.isByNumberOrPaper || isAskedByName && direct.isCertain { return tie }
        // Only cards that the question identifies speak for the person. Two cards of one namesake agree, too.
        let others = known.filter { !cards.contains($0) && PersonComparison([question], [$0]).isCertain }
        guard !others.isEmpty else { return tie }
        tie.facts = ComparedFacts(PersonComparison([question] + others, cards))
        tie.byOtherCards = true
        return tie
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
