import Contract
import Law
import NodeBase
import Records

/// Facts that everybody may read under the exact number of a proceeding. The catalogue names the fields, and none of
/// them is sealed.
extension ProceedingStore {
    /// Returns nil if nothing about the proceeding is public.
    func publicFacts(of found: FoundProceeding, in language: Language) throws(NodeError) -> ProceedingCheckAnswer? {
        let state = found.state
        guard !state.proceeding.openCards.isEmpty else { return nil }
        var cards: [ProceedingCheckAnswer.Card] = []
        for open in state.proceeding.openCards {
            for record in try records(of: open, in: found) {
                guard let card = ProceedingCard(named(record), senderRegister),
                    !state.idle.contains(where: { $0.reason == .outdated && $0.card.name == card.name })
                else { continue }
                cards.append(
                    ProceedingCheckAnswer.Card(
                        name: record.kind.labels[language], day: card.accepted.text,
                        facts: record.publishedFacts(open.shown, in: language)))
            }
        }
        return ProceedingCheckAnswer(
            number: found.opening.confirmed.map { ConfirmedNumber($0).text } ?? found.number(of: state.opening),
            name: state.proceeding.labels[language], stateName: state.state.labels[language],
            since: state.last.accepted.text, cards: cards)
    }

    private func records(
        of open: Proceeding.OpenCard, in found: FoundProceeding
    ) throws(NodeError) -> [ReadRecord] {
        guard let reference = open.reference else { return [found.opening] }
        guard let path = found.edition.kind(open.kind)?.field(reference)?.path else { return [] }
        let name = found.state.opening.name
        // The index also keeps former values.
        return try records(kind: open.kind, path: path, text: name).filter {
            ProceedingCard(named($0), senderRegister)?.values.text(reference) == name
        }
    }
}

extension ReadRecord {
    /// Returns the fields that have a value, with their names.
    func publishedFacts(_ shown: [FieldPath], in language: Language) -> [PublishedListAnswer.Fact] {
        let values = values
        return shown.compactMap { path -> PublishedListAnswer.Fact? in
            guard let field = kind.field(path.field) else { return nil }
            let member = path.member.flatMap { number in field.members.first { $0.number == number } }
            let words = path.values(in: values).map {
                edition.words(for: $0, of: member ?? field, on: values, in: language)
            }
            guard !words.isEmpty else { return nil }
            return .init(
                path: [field.path, member?.path].compactMap(\.self).joined(separator: "."),
                label: (member ?? field).labels[language], value: words.joined(separator: "; "))
        }
    }
}
