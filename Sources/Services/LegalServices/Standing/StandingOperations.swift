import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase

/// Lists entries whose standing the cards leave open, and stores the decisions about them.
struct StandingOperations {
    let cards: CentreCards

    private var queries: RecordQueries { cards.queries }
    private var store: CentreStore { cards.store }
    private var acts: CentreActs { queries.acts }

    func add(to handlers: inout Handlers) {
        handlers[.listStandings] = list
        handlers[.decideStanding] = { call throws(NodeError) in
            try call.caller.requireNation()
            let request: StandingDecisionRequest = try call.request()
            // Otherwise two officers could both decide on one version.
            let answer = try await cards.steps.runAlone { () async throws(NodeError) in
                try await decide(request, call.caller)
            }
            return .value(answer)
        }
    }

    // MARK: Reading

    private func list(_ call: ServiceCall) async throws(NodeError) -> Answer {
        try call.caller.requireNation()
        let position = try await acts.confirmedReadIndex(.cards)
        if let number = call.query["entry"] {
            let answer = try await shown(number, at: position, call.caller).answer
            return .page([answer], next: nil)
        }
        let page = try WaitingStandings(queries: queries).page(
            after: call.cursor(numbers: 2, texts: 1), limit: call.limit())
        var answers: [StandingCaseAnswer] = []
        for waiting in page.entries {
            guard var answer = try StandingCase(waiting.entry, about: waiting.person, queries)?.answer else { continue }
            answer.asked = waiting.asked.text
            answers.append(answer)
        }
        let subjects = Set(page.entries.map(\.person.number)).sorted()
        try await acts.journal("account.list", subjects, at: position, terms: "undecided", call.caller)
        return .page(answers, next: page.next)
    }

    /// Returns an entry after the audit log has the read. A refusal of a decision tells of the standing, too.
    private func shown(_ number: String, at position: UInt64, _ caller: Caller) async throws(NodeError) -> StandingCase
    {
        let found = try find(number)
        try await acts.journal("account.show", [found.person.number], at: position, terms: found.answer.entry, caller)
        return found
    }

    /// Returns the entry whose cards give the standing of the entry with this number.
    private func find(_ number: String) throws(NodeError) -> StandingCase {
        let type = String(number.prefix { $0 != "/" })
        let stored = try NodeError.translated(store.accounts.entry(type: type, number: number))
        var named = stored.map { (number: $0.number, subject: $0.subject) }
        if named == nil { named = try standIn(number) }
        guard let entry = named else {
            throw NodeError(
                .notFound, "Register \(type) has no entry \(number).",
                remedy: "Give the number as an answer about the person shows it, such as 3/2026/00000052.",
                field: "entry")
        }
        guard let subject = entry.subject else { throw .withoutStanding(number) }
        let person = try NodeError.translated(store.subjects.subject(subject))
        if let block = try queries.blocks(of: person.members).first { throw .blocked(by: block.act.number, number) }
        let standings = try standings(of: person.number)
        guard let source = standings[entry.number.text].flatMap({ standings[$0.source.text] }),
            let found = try StandingCase(source, about: person, queries)
        else { throw .withoutStanding(number) }
        return found
    }

    private func standings(of person: SubjectNumber) throws(NodeError) -> PersonStandings {
        try Standings(queries: queries, includesUnmatched: true, completedFor: [.corruptionCertificate])
            .of(person, on: SystemClock.today)
    }

    /// A stand-in has the number of its verdict, or of the first card about its sentence.
    private func standIn(_ text: String) throws(NodeError) -> (number: AccountNumber, subject: SubjectNumber?)? {
        guard let number = AccountNumber(text),
            let card = try NodeError.translated(store.records.find(ConfirmedNumber(number.serial).text))
        else { return nil }
        for subject in try NodeError.translated(store.records.subjects(of: card.anchor)) {
            let person = try NodeError.translated(store.subjects.subject(subject))
            if try standings(of: person.number)[number.text] != nil { return (number, subject) }
        }
        return nil
    }

    // MARK: Deciding

    private func decide(
        _ request: StandingDecisionRequest, _ caller: Caller
    ) async throws(NodeError) -> StandingCaseAnswer {
        var caller = caller
        caller.basis = request.basis
        // The gate takes the reason as the purpose. A purpose would outlive a destruction of the person's data.
        caller.purpose = "decision about a standing"
        let day = try Self.day(in: request)
        let position = try await acts.confirmedReadIndex(.cards)
        let found = try find(request.entry)
        let members = found.person.members
        // The basis outlives a destruction of the person's data.
        try AuditLogWords.requireNameless([request.basis], about: found.person.identities)
        do throws(NodeError) {
            try check(request, day: day, found)
        } catch {
            try await acts.journal("account.show", members, at: position, terms: found.answer.entry, caller)
            throw error
        }
        try acts.requireLostActsRestored()
        // A card that arrives before the commit has another version, so the decision then lapses at once.
        let decision = StandingDecision(
            entry: found.entry.account.number, outcome: request.outcome, day: day ?? SystemClock.today,
            versions: found.versions.summary, reason: request.reason)
        let entries = try AuditEntrySplit.divide(members).map { subjects throws(NodeError) -> OwnAct in
            .access(try acts.access(AccessEntry.standingDecision, subjects, at: position, terms: decision.text, caller))
        }
        switch try await acts.commit(entries)[0] {
        case .recorded: return try find(found.answer.entry).answer
        case .refused(_, let reason):
            throw NodeError(.conflict, "Refused: \(reason).", remedy: "Try again in a moment.")
        default:
            throw NodeError(
                .noLeader, "It is not known whether the act was committed.",
                remedy: "Check the entry with `esep account undecided \(found.answer.entry)`.", isDefinite: false)
        }
    }

    /// Validates what depends on no card. Returns the day if the outcome has one.
    private static func day(in request: StandingDecisionRequest) throws(NodeError) -> Day? {
        for (field, text) in [("reason", request.reason), ("basis", request.basis)] where !text.isReason {
            throw NodeError(
                .invalid, "A decision needs a reason and a legal basis. Nothing was changed.",
                remedy: "State the established facts, and the document that proves them.", field: field)
        }
        try AuditLogWords.check(request.reason, "The reason", field: "reason", most: StandingDecision.reasonBytes)
        guard request.outcome.needsDay == (request.day != nil) else {
            throw NodeError(
                .invalid, "The day does not fit the decision. Nothing was changed.",
                remedy: "Give a day if the entry has ended or counts through a day, and otherwise none.", field: "day")
        }
        return try request.day.map { text throws(NodeError) in try Day(text, of: "day") }
    }

    private func check(_ request: StandingDecisionRequest, day: Day?, _ found: StandingCase) throws(NodeError) {
        let number = found.answer.entry
        guard request.seen ?? found.answer.seen == found.answer.seen else {
            throw NodeError(
                .conflict, "A card or a decision about \(number) has changed since you saw it. Nothing was changed.",
                remedy: "Check the entry with `esep account undecided \(number)`.", field: "seen")
        }
        guard found.answer.outcomes.contains(request.outcome) else { throw .impossible(request.outcome, found) }
        guard let day else { return }
        let entry = found.entry.entry
        let convicted = store.accounts.type(of: entry)?.convicted ?? []
        let start = entry.history.first { $0.moved && convicted.contains($0.state) }?.day ?? entry.opened
        let (first, last) = StandingDecision.days(for: request.outcome, start: start, today: SystemClock.today)
        guard day < first || last < day else { return }
        throw NodeError(
            .invalid, "This decision needs a day from \(first.text) to \(last.text). Nothing was changed.",
            remedy: "An entry ends after its verdict or penalty. If its last day has passed, decide that it has ended.",
            field: "day")
    }
}

extension NodeError {
    fileprivate static func withoutStanding(_ number: String) -> NodeError {
        NodeError(
            .conflict, "Entry \(number) has no standing to decide. Nothing was changed.",
            remedy: "Name a conviction, a penalty, or a case that has had no decision for years.", field: "entry")
    }

    fileprivate static func impossible(_ outcome: StandingOutcome, _ found: StandingCase) -> NodeError {
        let (number, outcomes) = (found.answer.entry, found.answer.outcomes.filter { $0 != .withdrawn })
        if outcome == .withdrawn {
            return NodeError(
                .conflict, "No decision about \(number) is in force. Nothing was changed.",
                remedy: "Check the entry with `esep account undecided \(number)`.", field: "outcome")
        }
        guard outcomes.isEmpty else {
            return NodeError(
                .conflict, "This decision does not fit entry \(number). Nothing was changed.",
                remedy: "Choose one of these: \(outcomes.map(\.rawValue).joined(separator: ", ")).", field: "outcome")
        }
        guard !found.answer.standing.missing.isEmpty else {
            return NodeError(
                .conflict, "The cards settle the standing of \(number). Nothing was changed.",
                remedy: "If the standing is wrong, ask the sender to correct the card.", field: "entry")
        }
        return NodeError(
            .conflict, "No decision can overrule impossible dates or a held verdict in \(number). Nothing was changed.",
            remedy: "Ask the sender to correct the card, or confirm a held card that is right.", field: "entry")
    }
}
