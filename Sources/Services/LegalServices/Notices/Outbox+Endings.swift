import CentreState
import Law
import NodeBase
import Records
import StoreBase

extension Outbox {
    /// Beginning of the ids of these warnings.
    static let ending = "ending-"

    /// Returns the cards that let a body ask until a near day, such as its registration as a user.
    func endings() throws(NodeError) -> [CentreProceedings.Ending] {
        let edition = queries.law.current.catalogue.edition(on: today)
        let paths = Set(edition.proceedings.compactMap(\.overseers?.path))
        let days = today.adding(days: -ExpiryWarning.days)...today.adding(days: ExpiryWarning.days)
        let cards = try NodeError.translated(
            queries.store.proceedings.ending(in: days, by: edition, limit: .max))
        return cards.filter { card in paths.contains { edition.kind(card.kind)?.field(path: $0) != nil } }
    }

    /// Returns the warning to the official who answers for the questions of the body.
    func notice(ofEnding card: CentreProceedings.Ending) throws(NodeError) -> Draft? {
        let number = ConfirmedNumber(card.number).text
        guard let text = notices?.code("ENDING")?.labels,
            let record = try NodeError.translated(queries.store.records.find(number)).flatMap(queries.read)
        else { return nil }
        let first = max(
            card.last.adding(days: -ExpiryWarning.days), Day(milliseconds: record.documents[0].stamp.milliseconds))
        var draft = Draft(kind: "ending", day: first, until: card.last, subjects: [])
        for overseers in questions.proceedings.compactMap(\.overseers) {
            guard let field = record.kind.field(path: overseers.path), let user = record.values.text(field.number)
            else { continue }
            let official = try questions.addressee(of: user, overseers)
            draft.conflicts[official] = try queries.valueConflicts.marks(numbers: [card.number])
            write(text, titled: record.kind.labels, to: [official], in: &draft) { _ in
                ["number": number, "last": card.last.words]
            }
        }
        return draft.papers.isEmpty ? nil : draft
    }
}
