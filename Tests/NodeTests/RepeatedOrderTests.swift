import CentreState
import Contract
import Law
import Records
import StoreBase
import TestSupport
import Testing

@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Orders about personal data that need two commits, repeated after the first and after the second.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct RepeatedOrderTests {
    private static let officer = Caller(officer: "officer:a")
    private static var act: ActFields { ActFields(number: "1-p", date: SystemClock.today.text, basis: "claim 1") }

    @Test(arguments: [false, true])
    func aCorrectionOfAListedPersonBlocksTheFormerDataOnce(isInterrupted: Bool) async throws {
        let nodes = try await JoinedNodes()
        let (service, matters) = (nodes.service, nodes.service.personalData.matters)
        try await nodes.register(cards: [try #require(nodes.node.catalogue.newest.kind("CR-3")).example])
        let number = try #require(try await service.records(RecordFilter(limit: 9)).records.first?.number)
        func request(replacing old: String, with new: String) throws -> PersonalChangeRequest {
            let persons = [old, new].map {
                #"{"iin":"850707100017","surname":"\#($0)","name":"Қайрат","birth_date":"1985-07-07","#
                    + #""decision":"SUSP-WANT"}"#
            }
            let fields = #"{"per_person":{"remove":[\#(persons[0])],"add":[\#(persons[1])]}}"#
            return PersonalChangeRequest(
                verb: "correct", records: [number], ground: "94-V/25/2/8",
                correction: CorrectionRequest(reason: "CLAIM", fields: try JSONReader.read(Array(fields.utf8))),
                act: Self.act)
        }
        func documentCount() throws -> Int? { try service.store.records.find(number)?.documents.count }
        let correction = try request(replacing: "Әбдірахманов", with: "Түзетілген")
        if isInterrupted {
            try await matters.corrections.store([try await matters.corrections.draft(correction, Self.officer)])
            try await nodes.centre.until("the correction is applied") { try documentCount() == 2 }
        }
        let first = try await matters.correct(correction, Self.officer)
        #expect(!first.isRepeat && first.state == "blocked")
        let record = try await service.record(number, caller: Self.officer).bytes
        let history = try await service.history(number, caller: Self.officer).flatMap(\.bytes)
        let shown = String(decoding: record + history, as: UTF8.self)
        #expect(shown.contains("Түзетілген") && !shown.contains("Әбдірахманов"))

        let count = try documentCount()
        let again = try await matters.correct(correction, Self.officer)
        #expect(try again.isRepeat && again.matter == first.matter && documentCount() == count)
        await #expect(throws: NodeError.self, "the list has never had this element") {
            try await matters.correct(request(replacing: "Омаров", with: "Түзетілген"), Self.officer)
        }
        let next = try await matters.correct(request(replacing: "Түзетілген", with: "Серіков"), Self.officer)
        #expect(!next.isRepeat && next.matter == first.matter + 1)
        try await nodes.close()
    }

    @Test func aDestructionByTermContinuesAfterItsBlock() async throws {
        let nodes = try await JoinedNodes()
        let (service, data) = (nodes.service, nodes.service.personalData)
        func ask(_ operation: Contract.Operation, _ body: [UInt8] = []) async throws -> JSONValue {
            try await service.ask(ServiceCall(operation, body: body, caller: Self.officer))
        }
        try await nodes.register(cards: [try #require(nodes.node.catalogue.newest.kind("CR-2")).example])
        let today = SystemClock.today.text
        let shown = try await service.ask(ServiceCall(.showEdition, query: ["at": today], caller: Self.officer))
        let terms = EditionFile(
            name: "storage_terms.json",
            text: #"{"terms":[{"kind":"CR-2","law":"Order 7","after":"event_date","years":0}]}"#)
        let files = try EditionFilesAnswer(json: shown).files.filter { $0.name != terms.name } + [terms]
        _ = try await ask(.enactEdition, EditionEnactRequest(from: today, files: files, act: Self.act).bytes)
        func ready() async throws -> [String] {
            var batch = ExpiredBatch()
            batch.add(try PersonalExpiredAnswer(json: await ask(.listExpired)).records)
            return batch.records
        }
        let records = try await ready()
        try #require(records.count == 1)
        let request = PersonalChangeRequest(verb: "destroy", records: records, isExpired: true, act: Self.act)
        var block = request
        block.ground = CentreExpiredData.ground
        _ = try await data.matters.begin(.block, block, Self.officer)

        #expect(try await ready() == records)
        #expect(try data.expiry.repeatedDestruction(request) == nil)
        let done = try await data.expiry.destroyExpired(request, Self.officer)
        #expect(done.matter == 1 && done.state == "destroyed" && !service.law.current.personal.hasBlocked)
        let again = try PersonalMatterAnswer(json: await ask(.changePersonal, request.bytes))
        #expect(again.isRepeat && again.matter == 1)
        try await nodes.close()
    }
}
