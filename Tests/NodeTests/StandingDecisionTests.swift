import Accounts
import Contract
import Law
import Records
import Roles
import Storage
import Testing

@testable import CentreState
@testable import LegalServices
@testable import Node
@testable import NodeBase
@testable import Replication

/// A man's prison term has passed, and no card reports his release.
@Suite(.timeLimit(.minutes(5)))
struct StandingDecisionTests {
    private static let iin = "850707100017"
    private static let officer = Caller(officer: "officer:a", basis: "order 1", purpose: "review")
    private static let reason = "released on time,\nsays the prison"

    private let nodes: JoinedNodes
    private let verdict: String
    private var entry: String { "1/" + verdict }

    init() async throws {
        let nodes = try await JoinedNodes()
        let sentence: [String: JSONValue] = ["sentence_months": .integer(1), "conditional": .bool(false)]
        (self.nodes, verdict) = (nodes, try await Self.add("CT-1", "verdict", sentence, to: nodes))
    }

    @Test func aDecisionLastsUntilACardAboutThePersonChanges() async throws {
        try await aCertificateWaitsForTheDecision()
        try await implausibleDecisionsAreRefused()
        try await cardsEndTheDecision()
        try await aLinkEndsTheDecisionForGood()
        try await aTerritoryCannotForgeADecision()
        try await aDestructionDeletesTheReason()
        try await nodes.close()
    }

    // MARK: Steps

    private func aCertificateWaitsForTheDecision() async throws {
        #expect(try await waiting().isEmpty)
        for _ in 0..<2 { await #expect(throws: NodeError.self) { _ = try await certificate() } }
        #expect(try await waiting().map(\.entry) == [entry])
        #expect(try await shown().standing.missing.map(\.reason) == ["no_release"])
        let desk = try DeskAnswer(json: await ask(.showDesk))
        #expect(desk.lines.first { $0.work == DeskAnswer.Work.standings.rawValue }?.count == 1)

        let today = SystemClock.today
        #expect(try await decide(.atLiberty, today.adding(days: 9).text).standing.status == .atLiberty)
        #expect(try await certificate().contains("Art. 188"))
        #expect(try await waiting().isEmpty)
        let ended = try await decide(.ended, today.text)
        #expect(ended.standing.decision == ended.decision?.number && ended.decision?.reason == Self.reason)
        // The term is three years from the verdict of the example, at the least.
        #expect(ended.earliestUntil == "2029-06-20" && ended.decision?.beforeTerm == (today.text <= "2029-06-20"))
        #expect(try await certificate().contains(ConvictionCertificate.none.en))
        #expect(try await decide(.withdrawn).standing.status == .undecided)
        #expect(try await waiting().map(\.entry) == [entry])
    }

    private func implausibleDecisionsAreRefused() async throws {
        let today = SystemClock.today
        let cases: [(StandingOutcome, String?, field: String)] = [
            (.ended, "2026-01-01", "day"), (.ended, today.adding(days: 9).text, "day"), (.ended, nil, "day"),
            (.atLiberty, today.adding(days: -9).text, "day"), (.serving, today.text, "day"),
            (.noConviction, nil, "outcome"), (.withdrawn, nil, "outcome"),
        ]
        for (outcome, day, field) in cases {
            let refusal = await #expect(throws: NodeError.self) { _ = try await decide(outcome, day) }
            #expect(refusal?.field == field, "\(outcome) \(day ?? "")")
        }
        #expect(try await shown().standing.status == .undecided)
    }

    private func cardsEndTheDecision() async throws {
        try await decide(.inCustody)
        try await Self.add("CN-1", "consent", [:], to: nodes)
        #expect(try await shown().standing.inCustody, "a proceeding asserts nothing about the person")

        let seen = try await shown().seen
        let fine = try await Self.add("AD-1", "fine", [:], to: nodes)
        try await expectLapse(.card, cards: [fine])
        let refusal = await #expect(throws: NodeError.self) { _ = try await decide(.inCustody, seen: seen) }
        #expect(refusal?.field == "seen")
        try await amend(fine) { try await nodes.node.cancel(number: $0, reason: "ERR", caller: Self.officer) }
        try await expectLapse(.card, cards: [fine])

        try await decide(.inCustody, seen: shown().seen)
        try await amend(verdict) { number in
            let changes = Array(#"{"sentence_months":2}"#.utf8)
            return try await nodes.node.correct(
                Correction(number: number, reason: "ERR", changes: changes), caller: Self.officer)
        }
        try await expectLapse(.card, cards: [verdict])
    }

    private func aLinkEndsTheDecisionForGood() async throws {
        let stranger: JSONValue = .members([
            "identity_kind": .string("EST"), "surname": .string("Зимин"), "name": .string("Олег"),
            "birth_date": .string("1970-02-03"), "sex": .string("M"), "citizenship": .string("RU"),
            "no_iin_reason": .string("FOREIGN"), "birth_place": .members(["country": .string("RU")]),
        ])
        let card = try await Self.add("CR-2", "other", ["person": stranger, "case_no": .string("17")], to: nodes)
        let (first, second) = (try subject(of: verdict), try subject(of: card))
        try await decide(.inCustody)
        for decision in ["link", "unlink"] {
            let request = PersonDecisionRequest(first: first, second: second, decision: decision, basis: "order 2")
            try await ask(.decidePersons, request.bytes)
            #expect(try DecisionAnswer(json: await ask(.decidePersons, request.bytes)).isRepeat)
            try await expectLapse(.person, cards: [])
        }
    }

    private func aTerritoryCannotForgeADecision() async throws {
        try await decide(.inCustody)
        let (store, queries) = (nodes.service.store, nodes.service.recordQueries)
        let person = try store.subjects.subject(.init(try subject(of: verdict)))
        var forged = try #require(try StandingDecisions(queries: queries).latest(about: person).first).value.decision
        forged.outcome = .ended
        let notes = AccessNote.writes(basis: "order 3", purpose: "", terms: forged.text)
        let block = try nodes.node.drafters.using { drafter throws(StorageError) in try drafter.seal(notes) }
        let access = AccessEntry(
            officer: Self.officer.officer, action: AccessEntry.standingDecision, subjects: person.members.map(\.number),
            position: 0, block: block)
        let (ticket, reply) = nodes.node.node.recordings.open()
        nodes.node.node.give(.access(Ticket(ticket), access))
        _ = try await reply.value().get()
        try await nodes.centre.until("the centre has the territory's entry") {
            try store.journal.rows(action: AccessEntry.standingDecision, limit: 99).contains { $0.at.author != .centre }
        }
        #expect(try await shown().standing.inCustody)
    }

    private func aDestructionDeletesTheReason() async throws {
        func reasons() throws -> Int {
            try nodes.service.store.journal.rows(action: AccessEntry.standingDecision, limit: 99).count { row in
                row.at.author == .centre && row.opened.texts.contains { $0.contains(Self.reason) }
            }
        }
        #expect(try reasons() > 0)
        let matters = nodes.service.personalData.matters
        let act = ActFields(number: "7-p", date: SystemClock.today.text, basis: "claim 1")
        let block = PersonalChangeRequest(verb: "block", iin: Self.iin, ground: "94-V/24/1/4", act: act)
        let matter = try await matters.begin(.block, block, Self.officer).matter
        let refusal = await #expect(throws: NodeError.self) { _ = try await shown() }
        #expect(refusal?.code == .refused)
        let destroy = PersonalChangeRequest(verb: "destroy", matter: matter, act: act)
        _ = try await matters.go(on: .destroy, destroy, Self.officer)
        #expect(try reasons() == 0)
    }

    // MARK: Requests

    /// Registers the example of a kind with other values. Returns its confirmed number.
    @discardableResult
    private static func add(
        _ kind: String, _ id: String, _ fields: [String: JSONValue], to nodes: JoinedNodes
    ) async throws -> String {
        let fields = fields.merging(["doc_id": .string(id)]) { $1 }
        let example = try JSONReader.read(Array(try #require(nodes.node.catalogue.newest.kind(kind)).example.utf8))
        guard case .object(let members) = example, case .string(let sender)? = example["sender_subject"] else {
            throw BadPeerTests.Centre.Wrong()
        }
        let card = JSONValue.object(members.filter { fields[$0.name] == nil } + fields.map { .init($0, $1) })
        try await nodes.register(cards: [card.line])
        try await nodes.untilAccountsAreDerived()
        let stored = try nodes.service.store.records.find(RecordID(name: sender + "/" + id))
        return ConfirmedNumber(try #require(stored).confirmed).text
    }

    /// - Parameter change: amends the record with a provisional number at the territory.
    private func amend(_ number: String, _ change: (String) async throws -> SubmissionOutcome) async throws {
        let records = nodes.service.store.records
        let line = try await nodes.service.records(RecordFilter(limit: 9)).records.first { $0.number == number }
        let outcome = try await change(try #require(line).provisional)
        try #require("\(outcome)".hasPrefix("registered"), "\(outcome)")
        try await nodes.centre.until("the centre has the amendment") { try records.find(number)?.documents.count == 2 }
        try await nodes.untilAccountsAreDerived()
    }

    private func subject(of number: String) throws -> UInt64 {
        let records = nodes.service.store.records
        let anchor = try #require(try records.find(number)).anchor
        return try #require(try records.subjects(of: anchor).first).number
    }

    @discardableResult
    private func ask(
        _ operation: Contract.Operation, _ body: [UInt8] = [], query: [String: String] = [:]
    ) async throws -> JSONValue {
        try await nodes.service.ask(ServiceCall(operation, query: query, body: body, caller: Self.officer))
    }

    private func waiting() async throws -> [StandingCaseAnswer] {
        try StandingCaseAnswer.list(await ask(.listStandings))
    }

    private func shown() async throws -> StandingCaseAnswer {
        let cases = try StandingCaseAnswer.list(await ask(.listStandings, query: ["entry": entry]))
        return try #require(cases.first)
    }

    @discardableResult
    private func decide(
        _ outcome: StandingOutcome, _ day: String? = nil, seen: String? = nil
    ) async throws -> StandingCaseAnswer {
        let request = StandingDecisionRequest(
            entry: entry, outcome: outcome, day: day, seen: seen, reason: Self.reason, basis: "letter 1")
        // The gate passes the reason on as the purpose.
        let caller = Caller(officer: Self.officer.officer, basis: request.basis, purpose: request.reason)
        let call = ServiceCall(.decideStanding, body: request.bytes, caller: caller)
        return try StandingCaseAnswer(json: await nodes.service.ask(call))
    }

    private func certificate() async throws -> String {
        let request = CertificateRequest(
            iin: Self.iin, surname: "Әбдірахманов", name: "Қайрат", birth: "1985-07-07", basis: "request 1",
            purpose: "answer", language: "en")
        return try DisclosureAnswer(json: await ask(.certifyPerson, request.bytes)).text
    }

    private func expectLapse(
        _ lapse: StandingCaseAnswer.Lapse, cards: [String], sourceLocation: SourceLocation = #_sourceLocation
    ) async throws {
        let found = try await shown()
        #expect(found.standing.status == .undecided, sourceLocation: sourceLocation)
        #expect(found.decision?.lapse == lapse && found.decision?.changedCards == cards, sourceLocation: sourceLocation)
    }
}
