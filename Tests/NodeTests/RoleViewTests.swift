import Contract
import Law
import TestSupport
import Testing

@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Answers to roles that see few persons or none, at real nodes in this process.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct RoleViewTests {
    private typealias Accused = (iin: String, surname: String, birth: String)

    private static let first: Accused = ("900101300017", "Смағұлов", "1990-01-01")
    private static let second: Accused = ("780512300014", "Омаров", "1978-05-12")
    /// Person of the catalogue's examples.
    private static let third: Accused = ("850707100017", "Әбдірахманов", "1985-07-07")
    private static let caseNumber = "263900031000017"

    private let nodes: JoinedNodes

    /// Registers a decision about three accused, whose text names them, and a search for the third.
    init() async throws {
        nodes = try await JoinedNodes()
        let edition = nodes.node.catalogue.newest
        let others = [Self.first, Self.second].map { Self.element($0) + "}," }.joined()
        let text = #""address_text":"Смағұлов, Омаров, Әбдірахманов","confidentiality""#
        let card = try #require(edition.kind("CR-3")).example
            .replacing(#""per_person":["#, with: #""per_person":["# + others)
            .replacing(#""confidentiality""#, with: text)
        try await nodes.register(cards: [card, try #require(edition.kind("WN-1")).example])
        try await nodes.untilAccountsAreDerived()
    }

    /// Returns an element of the list without its last brace.
    private static func element(_ one: Accused) -> String {
        #"{"iin":"\#(one.iin)","surname":"\#(one.surname)","name":"Ерлан","birth_date":"\#(one.birth)","#
            + #""decision":"SUSP-WANT""#
    }

    /// Returns the confirmed number of the only record of a kind. The year of a number is that of the clock.
    private func number(_ kind: String) async throws -> String {
        try #require(try await nodes.service.records(RecordFilter(kind: kind, limit: 9)).records.first?.number)
    }

    private static func caller(_ role: OfficerRole, purpose: String = "") -> Caller {
        Caller(
            officer: "officer:\(role.rawValue)", basis: purpose, purpose: purpose,
            reach: role == .requester ? .found : .nation, role: role)
    }

    @discardableResult
    private func ask(
        _ role: OfficerRole, _ operation: Contract.Operation, _ request: (any ContractValue)? = nil,
        of names: [String: String] = [:], query: [String: String] = [:]
    ) async throws -> JSONValue {
        var caller = Self.caller(role)
        if operation == .findPersons { caller.reach = .nation }
        return try await nodes.service.ask(
            ServiceCall(operation, names: names, query: query, body: request?.bytes ?? [], caller: caller))
    }

    @discardableResult
    private func find(_ one: Accused, as role: OfficerRole) async throws -> JSONValue {
        try await ask(role, .findPersons, PersonFindRequest(iin: one.iin, basis: "post 1", purpose: "check"))
    }

    private func correct(_ number: String, _ changes: String) async throws {
        let correction = Correction(number: number, reason: "ERR", changes: Array(changes.utf8))
        let outcome = try await nodes.service.correct(correction, caller: Caller(officer: "officer:a"))
        if case .registered = outcome { return }
        Issue.record("refused: \(outcome)")
    }

    /// Returns the persons whose surname or IIN is in the record or its history.
    private func named(in number: String, to role: OfficerRole) async throws -> [String] {
        var text = ""
        for operation in [Contract.Operation.showRecord, .showHistory] {
            text += String(decoding: try await ask(role, operation, of: ["number": number]).bytes(), as: UTF8.self)
        }
        return [Self.first, Self.second, Self.third].filter { text.contains($0.iin) || text.contains($0.surname) }
            .map(\.surname)
    }

    @Test func aRequesterReadsOnlyThePersonsOfHisSearchesInACardAndItsHistory() async throws {
        let (decision, search) = (try await number("CR-3"), try await number("WN-1"))
        try await find(Self.second, as: .requester)
        #expect(try await named(in: decision, to: .requester) == [Self.second.surname])
        #expect(try await ask(.requester, .showRecord, of: ["number": decision])["persons_left_out"] == .integer(2))
        // The correction moves the first person to the end of the list, and the second one into the first place.
        let element = Self.element(Self.first)
        try await correct(
            decision, #"{"per_person":{"remove":[\#(element)}],"add":[\#(element),"ground_article":"46"}]}}"#)
        // The search was about the wrong man.
        try await correct(
            search, #"{"person":{"iin":"\#(Self.second.iin)","surname":"Омаров","birth_date":"1978-05-12"}}"#)
        try await nodes.centre.until("the search is about the second person") {
            try PersonFindAnswer(json: await find(Self.second, as: .requester)).subjects
                .flatMap(\.records).contains { $0.number == search }
        }
        for number in [decision, search] {
            #expect(try await named(in: number, to: .requester) == [Self.second.surname], "\(number)")
        }
        #expect(try await named(in: search, to: .supervisor).count == 2)
        #expect(try await named(in: decision, to: .supervisor).count == 3)
        let looks = try JournalAnswer.list(
            await ask(.dpo, .showJournal, query: ["officer": "requester", "action": "record.show"]))
        #expect(!looks.isEmpty && looks.allSatisfy { $0.subjects.count == 1 }, "\(looks)")
        try await find(Self.first, as: .requester)
        #expect(try await named(in: decision, to: .requester) == [Self.first.surname, Self.second.surname])
        try await nodes.close()
    }

    @Test func anAuditorReadsNoTypedReasonAndNoCaseNumberAtEitherNode() async throws {
        let listed = AuditedReadGround.ownRequest.labels.kk
        let provisional = try #require(try await nodes.node.records(RecordFilter(limit: 9)).records.first?.provisional)
        for node in [nodes.node, nodes.service] as [any RunningNode] {
            func ask(
                _ operation: Contract.Operation, _ query: [String: String] = [:], as role: OfficerRole = .auditor
            ) async throws -> String {
                let answer = try await node.ask(ServiceCall(operation, query: query, caller: Self.caller(role)))
                return String(decoding: answer.bytes(), as: UTF8.self)
            }
            for purpose in ["жалоба на омарова", listed] {
                _ = try await node.record(provisional, caller: Self.caller(.supervisor, purpose: purpose))
            }
            let journal = try await ask(.showJournal)
            #expect(!journal.contains("омаров") && journal.contains(JournalAnswer.hidden) && journal.contains(listed))
            #expect(try await ask(.showJournal, ["basis_text": "омаров"]) == "[]")
            #expect(try await ask(.showJournal, ["basis_text": "омаров"], as: .dpo).contains("омаров"))
            let records = try await ask(.listRecords)
            #expect(records.contains(provisional) && !records.contains(Self.caseNumber), "\(records)")
            #expect(try await ask(.listRecords, as: .supervisor).contains(Self.caseNumber))
            let refused = await #expect(throws: NodeError.self) { try await ask(.listRecords, ["case": "1"]) }
            #expect(refused?.code == .forbidden)
        }
        try await nodes.close()
    }

    @Test func answersAboutABlockedPersonNameTheActAndNoNumberThatLeadsToACard() async throws {
        let decision = try await number("CR-3")
        try await ask(.supervisor, .showRecord, of: ["number": decision])
        let act = ActFields(number: "1-p", date: SystemClock.today.text, basis: "claim 1")
        try await ask(
            .dpo, .changePersonal,
            PersonalChangeRequest(verb: "block", iin: Self.first.iin, ground: "94-V/24/1/4", act: act))
        let subject = try #require(try JSONFields(await find(Self.first, as: .supervisor)).list("subjects").first)
        #expect(subject["records"] == .array([]) && subject["blocks"] != nil, "\(subject)")
        let entries = try AccountAnswer.list(await ask(.supervisor, .listAccounts))
        #expect(!entries.isEmpty && entries.allSatisfy { !$0.number.isEmpty })
        let list = try AccountListAnswer(json: await ask(.supervisor, .listAccounts, query: ["blocks": "true"]))
        #expect(list.entries == entries && list.blocks.map(\.act) == ["1-p"])

        let plan = PersonalPlanRequest(iin: Self.first.iin, basis: "claim 1", purpose: "hold")
        let hold = PersonalChangeRequest(
            verb: "hold", iin: Self.first.iin, ground: "510/9/3", until: SystemClock.today.adding(days: 9).text,
            act: act)
        for role in [OfficerRole.supervisor, .dpo] {
            let answers = [
                try await ask(role, .planPersonal, plan), try await ask(role, .showPersonal, of: ["matter": "1"]),
                try await ask(role, .planPersonal, PersonalPlanRequest(matter: 1, basis: "b", purpose: "p")),
                try await ask(role, .holdPersonal, hold), try await ask(role, .listPersonal),
                try await ask(role, .showJournal),
            ]
            for text in answers.map({ String(decoding: $0.bytes(), as: UTF8.self) }) {
                #expect(text.contains("1-p") && text.contains(decision) == (role == .dpo), "\(role): \(text)")
            }
        }
        try await nodes.close()
    }
}
