import CentreState
import Contract
import Law
import NodeBase
import Records
import Replication
import Reports
import StoreBase
import TerritoryShard

/// Letters of proceedings to a sender, which its program fetches in the order of their numbers.
///
/// The program names the place up to which it has them, so nothing is stored for it. The journal keeps which letters
/// each answer had, and the receipt that the program gives for those before.
struct SenderBox {
    let outbox: Outbox

    /// Number of cards that one answer examines. Most of them are about other senders.
    private static let cardsAtOnce = 500

    func open(_ call: ServiceCall) async throws(NodeError) -> BoxAnswer {
        let after = UInt64(max(0, try call.after()))
        let position = try await outbox.queries.acts.confirmedReadIndex()
        guard let sender = call.caller.sender else {
            return BoxAnswer(letters: [], owed: [], next: String(after), isEnd: true)
        }
        let numbers = try numbers(after: after)
        var letters: [BoxAnswer.Letter] = []
        var examined = 0
        for number in numbers.prefix(Self.cardsAtOnce) where letters.count < Limits.outboxMessages {
            examined += 1
            if let letter = try letter(about: ConfirmedNumber(number).text, to: sender) { letters.append(letter) }
        }
        let receipt = call.query["receipt"] ?? ""
        if !letters.isEmpty || !receipt.isEmpty {
            var caller = call.caller
            (caller.basis, caller.purpose) = (receipt, "letters after \(after)")
            let terms = letters.map(\.number).joined(separator: " ")
            try await outbox.queries.acts.journal("box.opened", [], at: position, terms: terms, caller)
        }
        let next = examined > 0 ? numbers[examined - 1].place : after
        let isEnd = examined == numbers.count
        let owed = try isEnd ? owed(by: sender) : []
        var answer = BoxAnswer(letters: letters, owed: owed, next: String(next), isEnd: isEnd)
        if isEnd { answer.held = try held(of: sender) }
        answer.applicants = try WantedApplicants(queries: outbox.queries).lines(for: sender)
        return answer
    }

    private func held(of sender: String) throws(NodeError) -> [BoxAnswer.Held] {
        let (store, catalogue) = (outbox.queries.store, outbox.queries.law.catalogue)
        let holds = try NodeError.translated(
            store.holds.queue(HoldFilter(sender: sender), after: nil, limit: Limits.listLines))
        return try holds.map { hold throws(NodeError) in
            var problem = catalogue.problem(hold.finding.code, path: hold.finding.path, on: outbox.today)
            problem.holds = hold.holdKind
            let opening = try NodeError.translated(store.records.record(at: hold.anchor))?.documents.first
            return BoxAnswer.Held(
                number: ConfirmedNumber(hold.number).text, kind: hold.kind, docId: opening?.entry.document ?? "",
                problem: problem.answer(in: .en))
        }
    }

    /// Returns the cards that the sender owed for the last month and has not handed in.
    private func owed(by sender: String) throws(NodeError) -> [BoxAnswer.Owed] {
        let today = outbox.today
        let month = ReportPeriod(holding: today.adding(days: -today.civil.day), length: .month)
        let missing = try NodeError.translated(outbox.queries.store.duties.missing(in: month))
        return missing.filter { $0.sender == sender }.map { BoxAnswer.Owed(kind: $0.kind, period: $0.period.text) }
    }

    /// Returns the next numbers of cards that can have a letter, ascending. A surplus number shows that more follow.
    private func numbers(after place: UInt64) throws(NodeError) -> [Serial] {
        let proceedings = outbox.queries.law.catalogue.all(\.proceedings, by: \.code, on: outbox.today).filter {
            $0.box != nil
        }
        let kinds = Set(proceedings.flatMap { $0.letters.map(\.kind) }).sorted()
        let store = outbox.queries.store.outbox
        let day = try NodeError.translated(store.firstDay())
        let found = try NodeError.translated(
            store.senders(of: kinds, since: day, in: (place + 1)...UInt64.max, limit: Self.cardsAtOnce + 1))
        return found.map(\.number).sorted { $0.place < $1.place }
    }

    /// Returns the letter about a card; nil if there is none, or if it is for somebody else.
    private func letter(about number: String, to sender: String) throws(NodeError) -> BoxAnswer.Letter? {
        guard let stored = try NodeError.translated(outbox.queries.store.records.find(number)),
            let record = outbox.queries.read(stored), let found = try outbox.cards.proceeding(of: record),
            recipient(of: found) == sender, let draft = try outbox.letter(about: stored.anchor),
            let paper = draft.papers.first
        else { return nil }
        let opening = found.opening.documents[0]
        let about = BoxAnswer.Opening(
            kind: opening.entry.kind, sender: opening.entry.sender, docId: opening.entry.document,
            number: found.opening.provisional(of: opening))
        return BoxAnswer.Letter(
            number: number, proceeding: draft.kind, about: about, state: draft.state, day: draft.day.text,
            text: paper.text)
    }

    private func recipient(of found: FoundProceeding) -> String? {
        let opening = found.opening
        guard let field = found.state.proceeding.box.flatMap({ opening.kind.field(path: $0) }) else { return nil }
        return field.role == .sender ? opening.documents.first?.entry.sender : opening.values.text(field.number)
    }
}
