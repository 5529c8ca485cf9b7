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

/// Search for a person in the texts of records about others, at real nodes in this process.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct PersonalSearchTests {
    private static let iin = "850707100017"
    /// Number of somebody whose card names the person in its address.
    private static let other = "850707100027"
    private static let officer = Caller(officer: "officer:a")

    /// Returns the example of a wanted person, and a card about somebody else at the person's address.
    private static func cards(_ catalogue: Catalogue) throws -> [String] {
        let example = try #require(catalogue.newest.kind("WN-1")).example
        let edits = [
            ("wn1-000004", "wn1-2"), (iin, other), ("Әбдірахманов", "Омаров"), ("Абдрахманов", "Умаров"),
            ("Қайрат", "Ерлан"), ("Кайрат", "Ермек"), ("039911225", "039911226"),
            ("\"confidentiality\"", "\"address_text\":\"Әбдірахманов Қ. пәтері\",\"confidentiality\""),
        ]
        return [example, edits.reduce(example) { $0.replacingOccurrences(of: $1.0, with: $1.1) }]
    }

    private static func block(
        _ iin: String, _ records: [String], keeping texts: [String] = [], basis: String = "claim 1"
    ) -> PersonalChangeRequest {
        PersonalChangeRequest(
            verb: "block", iin: iin, records: records, ground: "94-V/24/1/4", keptTexts: texts,
            act: ActFields(number: "1-p", date: SystemClock.today.text, basis: basis))
    }

    /// Starts a centre and a territory, and registers two cards.
    private static func open(
        _ cards: (Catalogue) throws -> [String]
    ) async throws -> (BadPeerTests.Centre, CertificateTests.Territory, CentreService) {
        let nodes = try await JoinedNodes()
        try await nodes.register(cards: cards(nodes.node.catalogue))
        return (nodes.centre, nodes.territory, nodes.service)
    }

    /// Returns everything that a record and its history show.
    private static func shown(_ number: String, at service: CentreService) async throws -> String {
        let record = String(decoding: try await service.record(number, caller: officer).bytes, as: UTF8.self)
        let history = try await service.history(number, caller: officer)
        return history.reduce(record) { $0 + String(decoding: $1.bytes, as: UTF8.self) }
    }

    @Test func aTextAboutOthersIsFoundAndBlockedWithThePerson() async throws {
        let (centre, territory, service) = try await Self.open(Self.cards)
        let data = service.personalData
        var request = PersonalPlanRequest(iin: Self.iin, basis: "claim 1", purpose: "test")
        let own = try await data.plans.plan(request, Self.officer)
        #expect(own.records.map(\.isTextOnly) == [false] && own.searched == 0)
        request.searchesAll = true
        let all = try await data.plans.plan(request, Self.officer)
        #expect(all.records.map(\.isTextOnly) == [false, true] && all.searched == 2 && all.next == nil)
        let text = try #require(all.records.last)
        #expect(text.texts.map(\.cleaned) == ["***. пәтері"])
        request.records = [text.number]
        await #expect(throws: NodeError.self, "a search of all texts names no records") {
            try await data.plans.plan(request, Self.officer)
        }

        let numbers = all.records.map(\.number)
        await #expect(throws: NodeError.self, "no text in the first record names the other person") {
            try await data.matters.begin(.block, Self.block(Self.other, numbers), Self.officer)
        }
        await #expect(throws: NodeError.self, "acts stay readable for ever") {
            try await data.matters.begin(
                .block, Self.block(Self.iin, [text.number], basis: "claim of Әбдірахманов"), Self.officer)
        }
        let matter = try await data.matters.begin(
            .block, Self.block(Self.iin, numbers, keeping: [text.number]), Self.officer)
        #expect(matter.records == numbers)
        let shown = String(decoding: try await service.record(text.number, caller: Self.officer).bytes, as: UTF8.self)
        #expect(shown.contains("***. пәтері") && shown.contains(Self.other), "\(shown)")
        let history = try await service.history(text.number, caller: Self.officer).map {
            String(decoding: $0.bytes, as: UTF8.self)
        }
        #expect(history.count == 2 && !history.joined().contains("Әбдірахманов"), "\(history)")

        let end = PersonalChangeRequest(
            verb: "unblock", matter: matter.matter,
            act: ActFields(number: "2-p", date: SystemClock.today.text, basis: "claim 1"))
        _ = try await data.matters.go(on: .unblock, end, Self.officer)
        let restored = try await service.record(text.number, caller: Self.officer).bytes
        #expect(String(decoding: restored, as: UTF8.self).contains("Әбдірахманов Қ. пәтері"))
        try await territory.stop()
        try await centre.close()
    }

    /// Only the sealed data of a missing person name the person of the first card.
    @Test(arguments: [false, true])
    func aTextInTheDataOfAnotherPersonIsFoundAndStaysWithoutThePerson(isCancelled: Bool) async throws {
        let (centre, territory, service) = try await Self.open { catalogue in
            let missing = try #require(catalogue.newest.kind("MS-1")).example
            let edited = missing.replacingOccurrences(of: "анасы, Ыбыраева Сәуле", with: "көршісі, Әбдірахманов Қ.")
            return [try Self.cards(catalogue)[0], edited]
        }
        let data = service.personalData
        let plan = try await data.plans.plan(
            PersonalPlanRequest(iin: Self.iin, searchesAll: true, basis: "claim 1", purpose: "test"), Self.officer)
        let found = try #require(plan.records.last { $0.isTextOnly })
        #expect(found.texts.map(\.field) == ["declared_by"] && found.texts.allSatisfy(\.isOfOthers))
        #expect(found.hasOthersInText)
        if isCancelled {
            let outcome = try await service.cancel(number: found.number, reason: "DUP", caller: Self.officer)
            guard case .registered = outcome else {
                Issue.record("refused: \(outcome)")
                return
            }
        }

        let numbers = plan.records.map(\.number)
        let refused = await #expect(throws: NodeError.self, "the block would leave the name") {
            try await data.matters.begin(.block, Self.block(Self.iin, numbers), Self.officer)
        }
        #expect(refused?.field == "keep_texts" && refused?.sentence.text.contains(found.number) == true)
        let matter = try await data.matters.begin(
            .block, Self.block(Self.iin, numbers, keeping: [found.number]), Self.officer)
        #expect(matter.records == numbers)
        let shown = try await Self.shown(found.number, at: service)
        #expect(shown.contains("көршісі, ***") && shown.contains("Гүлнар"), "\(shown)")
        #expect(!shown.contains("Әбдірахманов"), "\(shown)")

        let end = PersonalChangeRequest(
            verb: "unblock", matter: matter.matter,
            act: ActFields(number: "2-p", date: SystemClock.today.text, basis: "claim 1"))
        _ = try await data.matters.go(on: .unblock, end, Self.officer)
        let restored = String(
            decoding: try await service.record(found.number, caller: Self.officer).bytes, as: UTF8.self)
        #expect(restored.contains("көршісі, Әбдірахманов Қ.") && restored.contains("Гүлнар"), "\(restored)")
        try await territory.stop()
        try await centre.close()
    }
}
