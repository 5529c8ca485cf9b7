import CentreState
import Contract
import Foundation
import Law
import Records
import TestSupport
import Testing

@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Follows every number of every answer, as each role, at real nodes in this process.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct DestroyedChainTests {
    private static let iin = "850707100017"
    private static let officer = Caller(officer: "officer:a")
    /// Case, court act, place of the arrest, home and paper, as the destroyed cards state them.
    private static let values = ["263900031000017", "3910-26-00-1/204", "Райымбек", "Абай даңғылы", "ҚАУ-39"]
    /// Article of the conviction. It stays in the record, for the figures.
    private static let article = "CC-188"

    private let nodes: JoinedNodes

    init() async throws { nodes = try await JoinedNodes() }

    /// Returns the example of a card, moved to the region of the node.
    private func example(_ kind: String) throws -> String {
        try #require(nodes.node.catalogue.newest.kind(kind)).example
            .replacing("KZ-75", with: "KZ-39").replacing("1526384", with: "1519928")
    }

    private static func request(_ verb: String, matter: UInt64? = nil) -> PersonalChangeRequest {
        PersonalChangeRequest(
            verb: verb, matter: matter, iin: matter == nil ? iin : nil, ground: matter == nil ? "94-V/24/1/4" : nil,
            until: verb == "hold" ? "2999-12-31" : nil,
            act: ActFields(number: "7-p", date: SystemClock.today.text, basis: "claim 1"))
    }

    private func numbers() async throws -> [String: String] {
        let records = try await nodes.service.records(RecordFilter(limit: 20)).records
        return Dictionary(records.map { ($0.kind, $0.number ?? "") }) { first, _ in first }
    }

    /// Returns true if the step is registered.
    private func take(_ outcome: String, on claim: String) async throws -> Bool {
        let step = StepRequest(fields: .members(["outcome": .string(outcome)]))
        let taken = try await nodes.service.takeStep(
            ServiceCall(.takeStep, names: ["number": claim], body: step.bytes, caller: Self.officer))
        return if case .registered = taken { true } else { false }
    }

    /// Blocks and destroys the person's data. Returns when no node has keys or fingerprints.
    private func destroy(after blocked: () async throws -> Void = {}) async throws -> UInt64 {
        let data = nodes.service.personalData
        let matter = try await data.matters.begin(.block, Self.request("block"), Self.officer).matter
        try await blocked()
        _ = try await data.matters.go(on: .destroy, Self.request("destroy", matter: matter), Self.officer)
        try await nodes.centre.until("the data are destroyed everywhere") {
            let status = try data.answers.status(of: matter)
            return status.isDestroyedEverywhere && !status.areFingerprintsKept
        }
        return matter
    }

    /// The man was convicted, wanted and arrested. A hold has ended, his claim and his consent stay, and he gets a fine
    /// after the destruction.
    @Test func noChainOfAnswersReachesAValueOfADestroyedPerson() async throws {
        let (data, kinds) = (nodes.service.personalData, ["CT-1", "WN-1", "WN-2"])
        try await nodes.register(cards: (kinds + ["PD-1", "CN-1"]).map(example))
        try await nodes.untilAccountsAreDerived()
        let numbers = try await numbers()
        let claim = try #require(numbers["PD-1"])
        let before = try await Chain(nodes, roles: [.supervisor]).answers(from: [Self.iin])
        for value in Self.values + [Self.article] { #expect(before.contains(value), "the chain finds \(value)") }

        _ = try await data.matters.begin(.hold, Self.request("hold"), Self.officer)
        _ = try await data.matters.go(on: .release, Self.request("release", matter: 1), Self.officer)
        let matter = try await destroy { () async throws in #expect(try await take("BLOCKED", on: claim)) }
        #expect(try await take("DESTROYED", on: claim))
        #expect(try data.answers.status(of: matter).destroyedRecords == 3)
        let search = PersonFindRequest(iin: Self.iin, basis: "post 1", purpose: "check")
        let found = try await nodes.service.ask(ServiceCall(.findPersons, body: search.bytes, caller: Self.officer))
        #expect(found["subjects"] == .array([]), "claim and consent lead no search to the man")
        let fine = try example("AD-1").replacing("Абай даңғылы", with: "Бейбітшілік көшесі")
        _ = try await nodes.node.submit(Array(fine.utf8), kind: nil, caller: Self.officer)
        try await nodes.centre.until("the centre has the fine") { try await self.numbers()["AD-1"] != nil }

        // Start from the numbers that the court has published, too.
        let chain = Chain(nodes, roles: OfficerRole.allCases)
        let answers = try await chain.answers(from: [Self.iin] + Self.values.prefix(2))
        #expect(answers.contains("Тәуелсіздік") && answers.contains("AC-592") && answers.contains("\"destroyed\""))
        for value in Self.values + [Self.article] + kinds.compactMap({ numbers[$0] }) {
            #expect(
                !answers.contains(value),
                "\(value) in \(answers.split(separator: "\n").first { $0.contains(value) } ?? "")")
        }
        let all = try await Chain(nodes, roles: [.supervisor]).answers(from: [], lists: [.listRecords, .listAccounts])
        #expect(all.contains(Self.article), "lists still have the records")
        for value in Self.values { #expect(!all.contains(value), "\(value)") }
        let verdict = try await nodes.service.record(try #require(numbers["CT-1"]), caller: Self.officer)
        #expect(verdict.restrictions == [RestrictionAnswer(matter: 0, state: "destroyed", act: "", date: "")])
        try await nodes.close()
    }

    /// The fine is the man's only card, so nothing ties his claim to it after the cancellation.
    @Test func aClaimStatesTheBlockAndTheDestructionOfACancelledCard() async throws {
        let cancellation = #"""
            {"form_code":"AD-1","kind":"CAN","doc_id":"c1","doc_date":"2026-03-12","sender_subject":"POL-KZ-39",\#
            "sender_unit":"1","official":"Lim","supersedes":"ad1-000777","correction_reason":"CLAIM"}
            """#
        let other = try example("PD-1").replacing(Self.iin, with: "900101300017")
            .replacing("1985-07-07", with: "1990-01-01").replacing(#""doc_id":""#, with: #""doc_id":"other-"#)
        try await nodes.register(cards: [example("AD-1"), example("PD-1"), other])
        _ = try await nodes.node.submit(Array(cancellation.utf8), kind: nil, caller: Self.officer)
        let fine = try #require(try await numbers()["AD-1"])
        try await nodes.centre.until("the centre has the cancellation") {
            try nodes.service.recordQueries.card(named: fine)?.record.merged.isCancelled == true
        }
        try await nodes.untilAccountsAreDerived()
        let claims = try await nodes.service.records(RecordFilter(limit: 9)).records.filter { $0.kind == "PD-1" }
            .compactMap(\.number).sorted()
        try #require(claims.count == 2)

        var block = Self.request("block")
        block.records = [fine]
        let matters = nodes.service.personalData.matters
        let matter = try await matters.begin(.block, block, Self.officer).matter
        #expect(try await !take("BLOCKED", on: claims[1]), "the namesake's claim")
        #expect(try await take("BLOCKED", on: claims[0]))
        _ = try await matters.go(on: .destroy, Self.request("destroy", matter: matter), Self.officer)
        #expect(try await take("DESTROYED", on: claims[0]))
        try await nodes.close()
    }

    @Test func aCardKeepsItsNumbersUntilItsLastPersonIsDestroyed() async throws {
        let (data, other) = (nodes.service.personalData, "900101300017")
        let second =
            #"{"iin":"\#(other)","surname":"Омаров","name":"Ерлан","birth_date":"1990-01-01","decision":"SUSP-WANT"},"#
        try await nodes.register(cards: [
            example("CR-3").replacing(#""per_person":["#, with: #""per_person":["# + second)
        ])
        func listed() async throws -> [Int] {
            let filter = RecordFilter(limit: 9, first: FirstDocument(caseNumber: Self.values[0]))
            return [
                try await nodes.service.records(filter).records.count,
                try await nodes.node.records(filter).records.count,
            ]
        }
        _ = try await destroy()
        #expect(try await listed() == [1, 1])
        var block = Self.request("block")
        block.iin = other
        _ = try await data.matters.begin(.block, block, Self.officer)
        #expect(try await listed() == [1, 1], "a block can end")
        _ = try await data.matters.go(on: .destroy, Self.request("destroy", matter: 2), Self.officer)
        try await nodes.centre.until("no list has the case") { try await listed() == [0, 0] }
        let number = try #require(try await nodes.node.records(RecordFilter(limit: 9)).records.first).provisional
        let correction = Correction(number: number, reason: "ERR", changes: Array(#"{"case_no":"17"}"#.utf8))
        var refused: [String] = []
        if case .refused(let problems) = try await nodes.node.correct(correction, caller: Self.officer) {
            refused = problems.map { $0.code + " " + $0.path }
        }
        #expect(refused == ["V011 case_no"], "a new number would not be shown either")
        try await nodes.close()
    }
}

/// Asks every question that takes a number, with every number that an answer has shown to any of the roles.
private struct Chain {
    let nodes: JoinedNodes
    let roles: [OfficerRole]

    private typealias Question = (
        operation: Contract.Operation, names: [String: String], query: [String: String], body: [UInt8]
    )

    init(_ nodes: JoinedNodes, roles: [OfficerRole]) { (self.nodes, self.roles) = (nodes, roles) }

    /// Returns all answers and errors, one on each line.
    func answers(from known: [String], lists: [Contract.Operation] = []) async throws -> String {
        var waiting = known.flatMap(Self.questions) + lists.map { ($0, [:], [:], []) }
        var (seen, lines) = (Set(known), [String]())
        while let question = waiting.popLast() {
            try #require(lines.count < 5_000)
            for answer in await ask(question) {
                lines.append("\(question.operation.id): \(answer)")
                for number in Self.numbers(in: answer) where seen.insert(number).inserted {
                    waiting += Self.questions(about: number)
                }
            }
        }
        return lines.joined(separator: "\n")
    }

    /// Returns the numbers of records, account entries, cases and acts, and all that can be a matter or a subject.
    private static func numbers(in answer: String) -> [String] {
        answer.split { !($0.isASCII && ($0.isLetter || $0.isNumber) || "/-".contains($0)) }.map(String.init).filter {
            Int($0).map { (1...12).contains($0) || $0 > 99_999_999_999_999 }
                ?? ($0.contains("/20") || $0.contains("/000"))
        }
    }

    private static func questions(about number: String) -> [Question] {
        func plan(_ change: (inout PersonalPlanRequest) -> Void) -> Question {
            var request = PersonalPlanRequest(basis: "claim 1", purpose: "check")
            change(&request)
            return (.planPersonal, [:], [:], request.bytes)
        }
        if let small = UInt64(number), small <= 12 {
            return [
                (.showPersonal, ["matter": number], [:], []), plan { $0.matter = small }, plan { $0.subject = small },
            ]
        }
        if number.count == 12, UInt64(number) != nil {
            return [
                (.findPersons, [:], [:], PersonFindRequest(iin: number, basis: "post 1", purpose: "check").bytes),
                (.checkWanted, [:], [:], PersonFindRequest(iin: number, basis: "post 1", purpose: "check").bytes),
                (.disclosePerson, [:], [:], DisclosureRequest(iin: number, basis: "claim 1", purpose: "check").bytes),
                (.showJournal, [:], ["person": number], []), (.listPersonal, [:], [:], []),
                plan { $0.iin = number }, plan { ($0.iin, $0.searchesAll) = (number, true) },
            ]
        }
        let parts = number.split(separator: "/").map(String.init)
        if parts.count == 3, parts[2].count == 8 {
            return [(.showAccount, ["type": parts[0], "number": number], [:], [])]
        }
        guard parts.last?.hasPrefix("0000") == true else {
            return ["case", "number"].map { (.listRecords, [:], [$0: number], []) }
        }
        return [.showRecord, .showHistory, .showProceeding, .showLetter].map { ($0, ["number": number], [:], []) }
            + [plan { $0.records = [number] }]
    }

    private func ask(_ question: Question) async -> [String] {
        var answers: [String] = []
        for role in roles {
            guard let grant = AccessTable.grant(of: question.operation, for: role) else { continue }
            let reach: Caller.Reach =
                switch grant.reach {
                case .territory: .territory("KZ-39")
                case .found: .found
                case .decided: .decided
                case .nation, .cluster, .own: .nation
                }
            let caller = Caller(
                officer: "officer:\(role.rawValue)", basis: "claim 1", purpose: "check", reach: reach, role: role)
            let call = ServiceCall(
                question.operation, names: question.names, query: question.query, body: question.body, caller: caller)
            let isLocal = grant.reach == .territory && [.here, .operatorHere].contains(question.operation.row.scope)
            do {
                answers.append(try await (isLocal ? nodes.node.ask(call) : nodes.service.ask(call)).line)
            } catch {
                answers.append("\(error)")
            }
        }
        return answers
    }
}
