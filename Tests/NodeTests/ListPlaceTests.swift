import CentreState
import Contract
import Foundation
import Law
import Records
import Storage
import TestSupport
import Testing
import Wire

@testable import Admin
@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Acts and sheets about one of three persons in a list, at real nodes in this process. A place in the list is not an
/// identity.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct ListPlaceTests {
    private static let persons = [
        (iin: "900101300017", surname: "Смағұлов", birth: "1990-01-01"),
        (iin: "780512300014", surname: "Омаров", birth: "1978-05-12"),
        (iin: "850707100017", surname: "Әбдірахманов", birth: "1985-07-07"),
    ]
    private static let officer = Caller(officer: "officer:a")

    /// Returns a decision about all three. Its text names them, and its sender permits to disclose it.
    private static func card(_ catalogue: Catalogue) throws -> String {
        let example = try #require(catalogue.newest.kind("CR-3")).example
        let others = persons.dropLast().map {
            #"{"iin":"\#($0.iin)","surname":"\#($0.surname)","name":"Ерлан","birth_date":"\#($0.birth)","#
                + #""decision":"SUSP-WANT"},"#
        }
        let text = persons.map(\.surname).joined(separator: "; ")
        let more = #""address_text":"\#(text)","disclosure_permission":{"by":"INV","ref":"all"},"confidentiality""#
        return example.replacing(#""per_person":["#, with: #""per_person":["# + others.joined())
            .replacing(#""confidentiality""#, with: more)
    }

    private func ask<Answer: ContractValue>(
        _ node: any RunningNode, _ operation: Contract.Operation, _ request: some ContractValue
    ) async throws -> Answer {
        try Answer(json: try await node.ask(ServiceCall(operation, body: request.bytes, caller: Self.officer)))
    }

    private static func request(_ verb: String, iin: String? = nil, matter: UInt64? = nil, _ texts: [String] = [])
        -> PersonalChangeRequest
    {
        PersonalChangeRequest(
            verb: verb, matter: matter, iin: iin, ground: "94-V/24/1/4", keptTexts: texts,
            act: ActFields(number: "1-p", date: SystemClock.today.text, basis: "claim 1"))
    }

    /// - Parameter isHidden: true if the text lacks the name of the person whom the act is about.
    private func expectOthersWhole(besides one: Int, isHidden: Bool, at service: CentreService) async throws {
        for (place, person) in Self.persons.enumerated() where place != one {
            let sheet: DisclosureAnswer = try await ask(
                service, .disclosePerson,
                DisclosureRequest(iin: person.iin, basis: "request 1", purpose: "answer", language: "ru"))
            #expect(sheet.text.contains(person.iin) && sheet.text.contains(person.surname), "\(sheet.text)")
            for other in Self.persons where other.iin != person.iin {
                #expect(!sheet.text.contains(other.iin) && !sheet.text.contains(other.surname), "\(sheet.text)")
            }
            let plan: PersonalPlanAnswer = try await ask(
                service, .planPersonal, PersonalPlanRequest(iin: person.iin, basis: "claim 2", purpose: "check"))
            let hidden = isHidden ? [one, place] : [place]
            let cleaned = Self.persons.enumerated().map { hidden.contains($0) ? "***" : $1.surname }
            #expect(
                plan.records.first?.texts.map(\.cleaned).contains(cleaned.joined(separator: "; ")) == true,
                "\(plan.records)")
        }
    }

    /// The letter on the claim says that the data of the claimant were corrected.
    @Test func aClaimIsNotAnsweredByTheCorrectionOfANeighbour() async throws {
        let nodes = try await JoinedNodes()
        let (service, catalogue) = (nodes.service, nodes.node.catalogue)
        try await nodes.register(cards: [
            Self.card(catalogue), try #require(catalogue.newest.kind("PD-1")).example,
        ])
        let records = try await service.records(RecordFilter(limit: 9)).records
        let card = try #require(records.first { $0.kind == "CR-3" }?.number)
        let opening = try #require(records.first { $0.kind == "PD-1" }?.number)
        let claim = ClaimActs(
            queries: service.recordQueries,
            claim: try await service.proceedingQueries.openProceeding(opening, Self.officer))
        for (person, name) in [(Self.persons[0], "Ерлан"), (Self.persons[2], "Қайрат")] {
            let element =
                #"{"iin":"\#(person.iin)","surname":"\#(person.surname)","name":"\#(name)","#
                + #""birth_date":"\#(person.birth)","decision":"SUSP-WANT""#
            let changes =
                #"{"per_person":{"remove":[\#(element)}],"add":[\#(element),"ground_article":"46"}]}}"#
            let outcome = try await service.correct(
                Correction(number: card, reason: "ERR", changes: Array(changes.utf8)), caller: Self.officer)
            guard case .registered(let number, _) = outcome else {
                Issue.record("refused: \(outcome)")
                break
            }
            try await nodes.centre.until("the card shows the correction") {
                try service.persons.store.records.address(of: number) != nil
            }
            let isOwn = person.iin == Self.persons[2].iin
            #expect(try claim.find(.corrected, .init())?.number == (isOwn ? number : nil))
            #expect(try claim.find(.corrected, .init(number: number))?.number == (isOwn ? number : nil))
        }
        try await nodes.close()
    }

    @Test(arguments: 0..<3) func anActOnOnePersonLeavesTheOthersInTheListWhole(place: Int) async throws {
        let nodes = try await JoinedNodes()
        let service = nodes.service
        try await nodes.register(cards: [Self.card(nodes.node.catalogue)])
        let number = try #require(try await service.records(RecordFilter(limit: 9)).records.first?.number)

        let block = Self.request("block", iin: Self.persons[place].iin, [number])
        let first: PersonalMatterAnswer = try await ask(service, .changePersonal, block)
        try await expectOthersWhole(besides: place, isHidden: true, at: service)
        let again: PersonalMatterAnswer = try await ask(service, .changePersonal, block)
        #expect(again.isRepeat && again.matter == first.matter)
        let unblock = Self.request("unblock", matter: first.matter)
        let ended: PersonalMatterAnswer = try await ask(service, .changePersonal, unblock)
        #expect(ended.state == "unblocked")
        try await expectOthersWhole(besides: place, isHidden: false, at: service)

        let second: PersonalMatterAnswer = try await ask(service, .changePersonal, block)
        let today = SystemClock.today
        try await service.decisions.decide(
            [.personal(PersonalAct(.destroy, number: UInt32(second.matter), ground: "94-V/24/1/4", day: today))],
            ActRequest(number: "2-p", date: today, basis: "claim 1"), Self.officer)
        try await expectOthersWhole(besides: place, isHidden: true, at: service)
        try await nodes.close()
    }

    @Test(arguments: [false, true]) func aSenderThatRepeatsItsListBringsNoDestroyedPersonBack(isLate: Bool) async throws
    {
        let nodes = try await JoinedNodes()
        let (service, card) = (nodes.service, try Self.card(nodes.node.catalogue))
        try await nodes.register(cards: [card])
        let line = try #require(try await service.records(RecordFilter(limit: 9)).records.first)
        let block = Self.request("block", iin: Self.persons[0].iin)
        let matter: PersonalMatterAnswer = try await ask(service, .changePersonal, block)
        let today = SystemClock.today
        try await service.decisions.decide(
            [.personal(PersonalAct(.destroy, number: UInt32(matter.matter), ground: "94-V/24/1/4", day: today))],
            ActRequest(number: "2-p", date: today, basis: "claim 1"), Self.officer)
        func record() throws -> ReadRecord { try #require(try nodes.node.record(numbered: line.provisional)) }
        let list = try #require(try record().kind.field(path: "per_person")).number
        try await nodes.centre.until("the office has the order") {
            try record().listsWithDestroyed == [list]
                && (!isLate || record().unrestricted.merged.elements(of: list).count == 2)
        }
        let remaining = try record().merged.elements(of: list)
        var whole = try #require(try JSONSerialization.jsonObject(with: Data(card.utf8)) as? [String: Any])
        whole.merge(["kind": "COR", "doc_id": "c1", "supersedes": line.provisional, "correction_reason": "ERR"]) { $1 }
        let bytes = Array(try JSONSerialization.data(withJSONObject: whole))
        guard case .registered(_, let warnings) = try await nodes.node.submit(bytes, kind: nil, caller: Self.officer)
        else { throw BadPeerTests.Centre.Wrong() }
        #expect(warnings.contains { $0.code == "V011" && $0.path == "per_person" })
        #expect(try record().merged.elements(of: list) == remaining && remaining.count == 2)
        try await nodes.close()
    }
}
