import CentreState
import Contract
import Foundation
import Law
import Records
import TestSupport
import Testing
import Wire

@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Blocks and destructions at real nodes in this process: of whom, where, and what follows for later cards.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct PersonalActTests {
    private static let iin = "850707100017"
    private static let officer = Caller(officer: "officer:a")

    private static func request(
        _ verb: String, matter: UInt64? = nil, iin: String? = nil, subject: UInt64? = nil, _ records: [String] = []
    ) -> PersonalChangeRequest {
        PersonalChangeRequest(
            verb: verb, matter: matter, iin: iin, subject: subject, records: records,
            ground: matter == nil ? "94-V/24/1/4" : nil,
            act: ActFields(number: "1-p", date: SystemClock.today.text, basis: "claim 1"))
    }

    /// The node of KZ-75 has joined and never had a line to this leader, as after a restart of the centre.
    @Test func aTerritoryCountsUntilItHasConfirmedAndALaterCardIsShown() async throws {
        let office = try await JoinedNodes()
        let (centre, data) = (office.centre, office.service.personalData)
        let silent = try await CertificateTests.Territory(at: centre, name: "kz-75-1", territory: "KZ-75")
        try await office.register()
        let blocked = try await data.matters.begin(.block, Self.request("block", iin: Self.iin), Self.officer)
        #expect(blocked.persons == 1 && blocked.kinds == ["WN-1: 1"] && blocked.accounts == ["3 WANTED: 1"])
        let shown = JSONValue.object(try data.answers.concerned(by: Self.request("destroy", matter: 1)))
        #expect(shown["person_count"] == .integer(1) && shown["records"] == JSONValue.texts(blocked.records))
        #expect(shown["accounts"] == JSONValue.texts(blocked.accounts ?? []), "the second officer sees what goes")
        try await centre.until("one territory hides the data") {
            try office.holders(1) == ["KZ-39 done", "KZ-75 offline"]
        }
        _ = try await data.matters.go(on: .destroy, Self.request("destroy", matter: 1), Self.officer)
        try await centre.until("all that can have deleted the keys") {
            try office.holders(1) == ["centre-1 done", "KZ-39 done", "KZ-75 offline"]
        }
        let status = try data.answers.status(of: 1)
        #expect(status.isDestroyedAtCentre && !status.isDestroyedEverywhere)
        try await silent.start()
        try await centre.until("the data are destroyed everywhere") {
            try data.answers.status(of: 1).isDestroyedEverywhere
        }

        try await office.register([("wn1-000004", "wn1-2")])
        #expect(try office.service.store.personalData.lateCards().isEmpty && data.answers.status(of: 1).later.isEmpty)
        try await silent.stop()
        try await office.close()
    }

    @Test func aBlockReachesALaterCardAndAnOpenSearchBarsTheDestruction() async throws {
        let office = try await JoinedNodes()
        let (centre, data) = (office.centre, office.service.personalData)
        try await office.register()
        _ = try await data.matters.begin(.block, Self.request("block", iin: Self.iin), Self.officer)
        try await office.register([("wn1-000004", "wn1-2")])
        try await centre.until("the later card is blocked") { try data.answers.status(of: 1).later == [2] }
        let later = try data.answers.status(of: 2)
        #expect(later.state == "blocked" && later.follows == 1 && later.due != nil && later.records.count == 1)
        for number: UInt64 in [1, 2] {
            let refusal = #expect(throws: NodeError.self) {
                try data.checks.requireDestructible(try data.scope.matter(number, field: "matter"))
            }
            #expect("\(try #require(refusal))".contains("prevents the destruction"))
        }
        try await office.close()
    }

    @Test func anActConcernsOneOfSeveralPersonsWithOneNumber() async throws {
        let office = try await JoinedNodes()
        let data = office.service.personalData
        try await office.register()
        try await office.register([
            ("wn1-000004", "wn1-2"), ("Әбдірахманов", "Омаров"), ("Абдрахманов", "Умаров"), ("Қайрат", "Ерлан"),
            ("Кайрат", "Ермек"), ("039911225", "039911226"), ("1985-07-07", "1990-01-01"),
            ("Нұрланұлы", "Болатұлы"),
        ])
        let plan = try await data.plans.plan(
            PersonalPlanRequest(iin: Self.iin, basis: "claim 1", purpose: "test"), Self.officer)
        #expect(plan.persons.map(\.records.count) == [1, 1] && plan.persons.allSatisfy { $0.number == Self.iin })
        #expect(plan.persons.flatMap(\.searches).count == 2 && Set(plan.persons.flatMap(\.names)).count >= 2)
        await #expect(throws: NodeError.self, "the number alone names nobody") {
            try await data.matters.begin(.block, Self.request("block", iin: Self.iin), Self.officer)
        }
        let (first, second) = (try #require(plan.persons.first), try #require(plan.persons.last))
        let matter = try await data.matters.begin(
            .block, Self.request("block", iin: Self.iin, subject: UInt64(first.subject)), Self.officer)
        #expect(matter.records == first.records)
        let other = try await data.matters.begin(
            .block, Self.request("block", iin: Self.iin, second.records), Self.officer)
        #expect(other.records == second.records)
        let whose = try await data.plans.plan(
            PersonalPlanRequest(matter: 1, basis: "request 1", purpose: "test"), Self.officer)
        #expect(whose.persons.map(\.names) == [first.names], "blocked data are shown to the officer who must decide")
        try await office.close()
    }

    /// A clerk has written the number of somebody without a card on the card of another man.
    @Test func aBlockByAMistypedNumberAsksWhoIsMeant() async throws {
        let office = try await JoinedNodes()
        let (data, iin) = (office.service.personalData, "900101300017")
        try await office.register([(Self.iin, iin)])
        let refusal = await #expect(throws: NodeError.self) {
            try await data.matters.begin(.block, Self.request("block", iin: iin), Self.officer)
        }
        #expect(refusal?.field == "subject")
        let plan = try await data.plans.plan(
            PersonalPlanRequest(iin: iin, basis: "claim 1", purpose: "test"), Self.officer)
        let subject = UInt64(try #require(plan.persons.first).subject)
        let blocked = try await data.matters.begin(
            .block, Self.request("block", iin: iin, subject: subject), Self.officer)
        #expect(blocked.persons == 1)
        try await office.close()
    }

    /// The second card is about a thief who had the papers of the first man.
    @Test func thePlanNamesCardsAboutOthersThatStateThePersonsData() async throws {
        let office = try await JoinedNodes()
        let data = office.service.personalData
        try await office.register()
        try await office.register([("wn1-000004", "wn1-2")])
        func owner() async throws -> PersonalPlanAnswer.Person {
            let request = PersonalPlanRequest(iin: Self.iin, basis: "claim 1", purpose: "test")
            return try #require(try await data.plans.plan(request, Self.officer).persons.first)
        }
        let before = try await owner()
        #expect(before.records.count == 2 && before.misused.isEmpty)
        let (own, stolen) = (Array(before.records.prefix(1)), Array(before.records.suffix(1)))
        let decision = CardPartRequest(records: stolen, subject: UInt64(before.subject), about: nil, basis: "expert 1")
        _ = try await office.service.ask(
            ServiceCall(.partCards, body: decision.bytes, caller: Self.officer))
        let again = try await office.service.ask(ServiceCall(.partCards, body: decision.bytes, caller: Self.officer))
        #expect(try DecisionAnswer(json: again).isRepeat)
        let after = try await owner()
        #expect(after.records == own && after.misused == stolen)
        try await office.close()
    }

    @Test(arguments: [OfficerRole.supervisor, .dpo])
    func onlyOfficersWhoDecideAboutBlockedDataSeeWhoseTheyAre(role: OfficerRole) async throws {
        let office = try await JoinedNodes()
        let data = office.service.personalData
        try await office.register([
            ("\"confidentiality\"", "\"address_text\":\"Әбдірахманов Қ. пәтері\",\"confidentiality\"")
        ])
        let card = try #require(try await office.service.records(RecordFilter(limit: 1)).records.first).provisional
        _ = try await office.node.record(card, caller: Self.officer)
        let blocked = try await data.matters.begin(.block, Self.request("block", iin: Self.iin), Self.officer)
        let caller = Caller(officer: "officer:b", role: role)
        let isShown = role == .dpo
        for request in [
            PersonalPlanRequest(iin: Self.iin, basis: "request 1", purpose: "test"),
            PersonalPlanRequest(matter: blocked.matter, basis: "request 1", purpose: "test"),
        ] {
            let plan = try await data.plans.plan(request, caller)
            #expect(plan.records.map(\.number) == (isShown ? blocked.records : []))
            #expect((isShown ? plan.records.first?.restrictions : plan.blocks)?.count == 1)
            #expect(plan.records.map(\.kind) == (isShown ? ["WN-1"] : []))
            #expect(plan.persons.count == (isShown ? 1 : 0) && plan.records.flatMap(\.texts).isEmpty != isShown)
        }
        let call = ServiceCall(.showPersonal, names: ["matter": String(blocked.matter)], caller: caller)
        let status = try PersonalMatterAnswer(json: await office.service.ask(call))
        #expect(status.kinds == (isShown ? ["WN-1: 1"] : nil) && status.accounts == (isShown ? ["3 WANTED: 1"] : nil))
        let search = AuditLogFilter(iin: Self.iin, limit: 100)
        func isCardNamed(to caller: Caller) async throws -> Bool {
            try await office.service.journal(search, caller: caller).contains { $0.records == [card] }
        }
        try await office.centre.until("the journal has the look at the territory") {
            try await isCardNamed(to: Self.officer)
        }
        #expect(try await isCardNamed(to: caller) == isShown, "the number of a card has its kind")
        try await office.close()
    }
}

extension JoinedNodes {
    /// Registers the example of a wanted person with changes.
    fileprivate func register(_ edits: [(String, String)] = []) async throws {
        let example = try #require(node.catalogue.newest.kind("WN-1")).example
        try await register(cards: [edits.reduce(example) { $0.replacingOccurrences(of: $1.0, with: $1.1) }])
    }

    fileprivate func holders(_ matter: UInt64) throws -> [String] {
        try service.personalData.answers.status(of: matter).holders.map { "\($0.name) \($0.state)" }
    }
}
