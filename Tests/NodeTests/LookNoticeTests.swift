import CentreState
import Contract
import Law
import Records
import Storage
import Testing

@testable import Admin
@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Notices of searches. A wanted person must not learn of the search from them.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct LookNoticeTests {
    private static let officer = Caller(officer: "officer:a", basis: "letter 7", purpose: "check of the data")

    private static func change(
        _ verb: String, _ messages: [String] = [], basis: String = "94-V/8-1", at service: CentreService
    ) async throws -> [String] {
        try await answer(verb, messages, basis: basis, at: service).messages.map(\.id)
    }

    private static func answer(
        _ verb: String, _ messages: [String] = [], basis: String = "94-V/8-1", at service: CentreService
    ) async throws -> OutboxAnswer {
        let request = OutboxRequest(verb: verb, messages: messages, basis: basis, purpose: "notices")
        return try OutboxAnswer(
            json: await service.ask(ServiceCall(.changeOutbox, body: request.bytes, caller: officer)))
    }

    /// Returns the cards of a convicted man and of a wanted namesake.
    private static func convictedAndWanted(_ nodes: JoinedNodes) throws -> [String] {
        let catalogue = nodes.node.catalogue.newest
        let wanted = try #require(catalogue.kind("WN-1")).example
            .replacing("850707100017", with: "850707100027").replacing("039911225", with: "039911226")
        return [try #require(catalogue.kind("CT-1")).example, wanted]
    }

    /// Searches for a person after the first `take`, with which the notices of searches begin.
    private static func search(
        _ iin: String, for purpose: String = "check of the data", in nodes: JoinedNodes
    ) async throws {
        let service = nodes.service
        try await nodes.untilAccountsAreDerived()
        #expect(try await change("take", at: service).isEmpty)
        let search = PersonFindRequest(iin: iin, basis: "letter 7", purpose: purpose)
        let caller = Caller(officer: officer.officer, basis: "letter 7", purpose: purpose)
        _ = try await service.persons.findPersons(SubjectQuery(search), caller: caller)
    }

    /// Only some cards of a case have an account entry.
    @Test func aPersonLearnsOfAllCardsOfTheOwnCaseAfterTheVerdict() async throws {
        let nodes = try await JoinedNodes()
        let (iin, disclosure) = ("850707100017", nodes.service.disclosure)
        let catalogue = nodes.node.catalogue.newest
        let decision = try #require(catalogue.kind("CR-3")).example.replacing("SUSP-WANT", with: "COURT")
        try await nodes.register(cards: [decision, try #require(catalogue.kind("CT-1")).example])
        try await Self.search(iin, in: nodes)
        let taken = try await Self.change("take", at: nodes.service)
        #expect(taken.count == 1 && taken.allSatisfy { $0.hasPrefix("look-") }, "\(taken)")
        let sheet = try disclosure.sheet(for: disclosure.subject(iin), iin: iin, in: .en)
        #expect(sheet.records.count == 2)
        try await nodes.close()
    }

    /// Both cards of the suspect belong to one case, which a second body has taken over under a number of its own.
    @Test func aPersonLearnsOfTheFormerNumberOfACaseAfterItsEndUnderThePresentOne() async throws {
        let nodes = try await JoinedNodes()
        let (iin, disclosure) = ("850707100017", nodes.service.disclosure)
        let (former, present) = (#""case_no":"263900031000017""#, #""case_no":"263900031000018""#)
        let catalogue = nodes.node.catalogue.newest
        let suspect = try #require(catalogue.kind("CR-2")).example
        let moved = suspect.replacing("cr2-000031", with: "cr2-000032")
            .replacing(#""doc_date":"2026-03-05""#, with: #""doc_date":"2026-03-20""#)
            .replacing(former, with: present + #","former_case_no":"263900031000017""#)
        func sheet() throws -> AnswerSheet { try disclosure.sheet(for: disclosure.subject(iin), iin: iin, in: .en) }
        try await nodes.register(cards: [suspect, moved])
        try await nodes.untilAccountsAreDerived()
        #expect(try sheet().entries.isEmpty && sheet().records.isEmpty, "the investigation is open")
        let verdict = try #require(catalogue.kind("CT-1")).example.replacing(former, with: present)
        try await nodes.register(cards: [verdict])
        #expect(try sheet().entries.count == 2 && sheet().records.count == 3)
        try await nodes.close()
    }

    /// The typed purpose can name others, so no notice has it. A suspect with the same name was on the officer's page.
    @Test func aReleasedNoticeOfASearchReachesThePersonWithoutWarningASuspect() async throws {
        let nodes = try await JoinedNodes()
        let service = nodes.service
        try await nodes.register(cards: Self.convictedAndWanted(nodes))
        try await Self.search("850707100017", for: "complaint of Omarov", in: nodes)
        #expect(try await Self.change("take", at: service).isEmpty)
        let index = try #require(try service.persons.store.outbox.looks(after: 0).last)
        let look = "look-\(index)"
        _ = try await Self.change("release", [look], at: service)
        let papers = try await Self.answer("take", at: service).messages.flatMap(\.papers)
        #expect(papers.count == 1 && papers.allSatisfy { $0.to.hasSuffix("850707100017") }, "\(papers)")
        let notice = try #require(papers.first).text
        #expect(notice.contains(Outbox.unlisted.kk) && notice.contains(Outbox.unlisted.ru), "\(notice)")
        #expect(!notice.contains("Omarov"))
        try await nodes.close()
    }

    /// The newest card has the IIN of the man's wife. She must not get the notice.
    @Test func aNoticeIsNotAddressedByAMistypedNumber() {
        let identities = ["900101400013", "850707100017"].map { iin in
            var identity = PartyIdentity(slot: 1, isEntity: false)
            identity.name = .init(surname: "Ахметов", name: "Ержан", patronymic: "")
            (identity.iin, identity.birthDay) = (iin, Day(year: 1985, month: 7, day: 7))
            return identity
        }
        #expect(Addressees.name(identities) == "Ахметов Ержан, 850707100017")
    }

    @Test func theAddresseeOfADestructionIsStoredUntilTheDelivery() async throws {
        let nodes = try await JoinedNodes()
        let (service, data) = (nodes.service, nodes.service.personalData)
        try await nodes.register(cards: [try #require(nodes.node.catalogue.newest.kind("CT-1")).example])
        try await nodes.untilAccountsAreDerived()
        let act = ActFields(number: "1-p", date: SystemClock.today.text, basis: "claim 1")
        let block = PersonalChangeRequest(verb: "block", iin: "850707100017", ground: "94-V/24/1/4", act: act)
        _ = try await data.matters.begin(.block, block, Self.officer)
        _ = try await data.matters.go(
            on: .destroy, PersonalChangeRequest(verb: "destroy", matter: 1, act: act), Self.officer)
        let notice = ["matter-1-destroyed"]
        for (proof, field) in [("расписка Әбдірахманова", "basis"), ("receipt 4-77", "messages")] {
            let refusal = await #expect(throws: NodeError.self) {
                _ = try await Self.change("confirm", notice, basis: proof, at: service)
            }
            #expect(refusal?.field == field, "the journal keeps the proof after the destruction")
        }
        // A new history is all that a restart or another leader has.
        let history = OutboxHistory()
        _ = try history.noted(in: service.store)
        let (kept, stored) = (history.addressees(of: 1), DestroyedAddressees(queries: service.recordQueries))
        #expect(try stored.addressees(in: kept).all.map { $0.hasSuffix("850707100017") } == [true])
        let erased = try service.store.erasures.last()
        _ = try await Self.change("release", notice, at: service)
        _ = try await Self.change("take", notice, at: service)
        _ = try await Self.change("confirm", notice, at: service)
        #expect(try await Self.answer("confirm", notice, at: service).isRepeat)
        #expect(try stored.addressees(in: kept).all == [] && service.store.erasures.last() == erased + 1)
        let left = try OutboxAnswer(json: await service.ask(ServiceCall(.listOutbox, caller: Self.officer)))
        #expect(left.messages.isEmpty, "\(left)")
        try await nodes.close()
    }

    /// Only a court takes a conviction back, and the person knows of it.
    @Test func aSheetDoesNotKeepAConvictionThatACourtHasSetAside() async throws {
        let nodes = try await JoinedNodes()
        let (iin, disclosure) = ("850707100017", nodes.service.disclosure)
        let verdict = try #require(nodes.node.catalogue.newest.kind("CT-1")).example
        let returned = verdict.replacing("ct1-000102", with: "ct1-000103").replacing("FIRST", with: "CASSATION")
            .replacing(#""outcome":"CONV""#, with: #""outcome":"RETURN""#).replacing("2026-06-", with: "2026-07-")
            .replacing(/"sentence_kind".*"confiscation":false,/, with: "")
        try await nodes.register(cards: [verdict, returned])
        try await nodes.untilAccountsAreDerived()
        let sheet = try disclosure.sheet(for: disclosure.subject(iin), iin: iin, in: .en)
        #expect(sheet.entries.map(\.state) == ["accused"] && sheet.records.count == 2)
        try await nodes.close()
    }
}
