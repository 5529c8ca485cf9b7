import CentreState
import Contract
import Foundation
import Law
import Records
import Testing

@testable import LegalServices
@testable import Node
@testable import NodeBase

/// A man has two fines. One of them lacks his patronymic, and is cancelled.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct CancelledCardTests {
    private static let iin = "850707100017"
    private static let officer = Caller(officer: "officer:a")

    private let nodes: JoinedNodes
    private let cancelled: String

    init() async throws {
        let nodes = try await JoinedNodes()
        let fine = try #require(nodes.node.catalogue.newest.kind("AD-1")).example
        let other = fine.replacing("0777", with: "0778").replacing(#""patronymic":"Нұрланұлы","#, with: "")
        try #require(!other.contains("Нұрланұлы"))
        try await nodes.register(cards: [fine, other])
        let cancellation = #"""
            {"form_code":"AD-1","kind":"CAN","doc_id":"c1","doc_date":"2026-03-12","sender_subject":"POL-KZ-39",\#
            "sender_unit":"1","official":"Lim","supersedes":"ad1-000778","correction_reason":"CLAIM"}
            """#
        _ = try await nodes.node.submit(Array(cancellation.utf8), kind: nil, caller: Self.officer)
        let number = try #require(
            try await nodes.service.records(RecordFilter(limit: 9)).records.compactMap(\.number).max())
        try await nodes.centre.until("the centre has the cancellation") {
            try nodes.service.recordQueries.card(named: number)?.record.merged.isCancelled == true
        }
        try await nodes.untilAccountsAreDerived()
        (self.nodes, cancelled) = (nodes, number)
    }

    private static func order(_ verb: String, matter: UInt64? = nil) -> PersonalChangeRequest {
        PersonalChangeRequest(
            verb: verb, matter: matter, iin: matter == nil ? iin : nil, ground: matter == nil ? "94-V/24/1/4" : nil,
            act: ActFields(number: "7-p", date: SystemClock.today.text, basis: "claim 1"))
    }

    private func destroy(_ matter: UInt64) async throws {
        let data = nodes.service.personalData
        try data.checks.requireDestructible(data.scope.matter(matter, field: "matter"))
        _ = try await data.matters.go(on: .destroy, Self.order("destroy", matter: matter), Self.officer)
        try await nodes.centre.until("the data are destroyed everywhere") {
            try data.answers.status(of: matter).isDestroyedEverywhere
        }
    }

    private func foundPersons() async throws -> [SubjectAnswer] {
        let search = PersonFindRequest(iin: Self.iin, basis: "post 1", purpose: "check")
        let call = ServiceCall(.findPersons, body: search.bytes, caller: Self.officer)
        return try PersonFindAnswer(json: await nodes.service.ask(call)).subjects
    }

    @Test func theManGetsACertificateAndAnAnswerSheet() async throws {
        let certificate = CertificateRequest(
            iin: Self.iin, subject: nil, surname: "Әбдірахманов", name: "Қайрат", birth: "1985-07-07",
            basis: "request 1", purpose: "answer", language: "kk")
        let paper = try DisclosureAnswer(
            json: await nodes.service.ask(ServiceCall(.certifyPerson, body: certificate.bytes, caller: Self.officer)))
        #expect(paper.text.contains(ConvictionCertificate.none.kk))
        let request = DisclosureRequest(iin: Self.iin, basis: "request 1", purpose: "answer")
        let sheet = try DisclosureAnswer(
            json: await nodes.service.ask(ServiceCall(.disclosePerson, body: request.bytes, caller: Self.officer)))
        #expect(sheet.text.contains("Нұрланұлы") && sheet.text.contains(cancelled) && sheet.perhaps.isEmpty)
        #expect(try await foundPersons().map(\.perhaps.count) == [0])
        try await nodes.close()
    }

    @Test func anOrderWithHisNumberBlocksAndDestroysBothCards() async throws {
        let data = nodes.service.personalData
        let plan = try await data.plans.plan(
            PersonalPlanRequest(iin: Self.iin, basis: "claim 1", purpose: "test"), Self.officer)
        #expect(plan.records.count == 2 && plan.persons.map(\.records.count) == [2])
        let matter = try await data.matters.begin(.block, Self.order("block"), Self.officer).matter
        #expect(try await foundPersons().map(\.blocks.count) == [1])
        try await destroy(matter)
        #expect(try data.answers.status(of: matter).destroyedRecords == 2)
        #expect(try await foundPersons().isEmpty)
        try await nodes.close()
    }

    @Test func aDestructionOfTheCancelledCardAloneNeedsNoDecisionAboutHim() async throws {
        let matters = nodes.service.personalData.matters
        var block = Self.order("block")
        block.records = [cancelled]
        let matter = try await matters.begin(.block, block, Self.officer).matter
        try await destroy(matter)
        #expect(try await foundPersons().map { $0.accounts.map(\.state) } == [["PENALTY"]])
        try await nodes.close()
    }
}
