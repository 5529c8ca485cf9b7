import Contract
import Law
import Records
import Testing
import Vault

@testable import Admin
@testable import CentreState
@testable import LegalServices
@testable import Node
@testable import NodeBase

@Suite(.serialized, .timeLimit(.minutes(5)))
struct TwoOfficeTests {
    private let act = ActFields(number: "1-p", date: SystemClock.today.text, basis: "order 1")
    private let officer = Caller(officer: "officer:a")

    @Test(arguments: [false, true])
    func aRestrictedRecordWithASharedIDCannotBeAmended(isJoinedLater: Bool) async throws {
        let nodes = try await JoinedNodes()
        let other = try await CertificateTests.Territory(at: nodes.centre, name: "kz-75-1", territory: "KZ-75")
        try await other.start()
        let card = try #require(nodes.node.catalogue.newest.kind("CT-1")).example
        try await nodes.register(cards: [card])
        let twin = card.replacing(#""region":"KZ-39""#, with: #""region":"KZ-75""#).replacing(
            "1519928", with: "1526384")
        let office = try #require(other.node as? TerritoryService)
        _ = try await office.submit(Array(twin.utf8), kind: nil, caller: officer)
        try await nodes.centre.until("the centre has both cards") {
            try await nodes.service.records(RecordFilter(limit: 9)).records.count == 2
        }
        let numbers = try await nodes.service.records(RecordFilter(limit: 9)).records.compactMap(\.number)
        let block = PersonalChangeRequest(
            verb: "block", matter: nil, iin: isJoinedLater ? nil : "850707100017", subject: nil,
            records: isJoinedLater ? [numbers[0]] : [], ground: "94-V/24/1/4", act: act)
        _ = try await nodes.service.personalData.matters.begin(.block, block, officer)
        if isJoinedLater {
            let join = RecordJoinRequest(number: numbers[0], other: numbers[1], basis: "order 1")
            _ = try await nodes.service.handlers.answerSkippingDamage(
                ServiceCall(.joinRecords, body: join.bytes, caller: officer))
            let again = try await nodes.service.ask(ServiceCall(.joinRecords, body: join.bytes, caller: officer))
            #expect(try DecisionAnswer(json: again).isRepeat)
        }
        for line in try await nodes.service.records(RecordFilter(limit: 9)).records {
            let stored = try #require(try nodes.service.store.records.find(line.provisional))
            let record = try #require(nodes.service.recordQueries.read(stored))
            #expect(record.problemOfBlock?.code == "V011" && (isJoinedLater || record.restrictionsOfPersons.count == 1))
        }
        try await other.stop()
        try await nodes.close()
    }

    @Test func theHolderOfAProceedingIsNotReleasedFromItsCards() async throws {
        let nodes = try await JoinedNodes()
        let edition = nodes.node.catalogue.newest
        try await nodes.register(cards: ["IN-1", "IN-5", "IN-2"].map { try #require(edition.kind($0)).example })
        let lines = try await nodes.service.records(RecordFilter(limit: 9)).records
        let opening = BodyChangeRequest(verb: .add, territory: "KZ-75", isDryRun: false, act: act)
        _ = try await nodes.service.bodies.changeBody(opening, caller: officer)
        func holders(afterMoving cards: [RecordListAnswer.Line]) async throws -> Set<[String]> {
            let request = RecordTransferRequest(
                numbers: cards.map(\.provisional), to: "KZ-75", isReleasing: true, isDryRun: true, act: act)
            return Set(try await nodes.service.bodies.transfer(request, caller: officer).map(\.after))
        }
        #expect(try await holders(afterMoving: lines.filter { $0.kind != "IN-1" }) == [["KZ-39", "KZ-75"]])
        #expect(try await holders(afterMoving: lines) == [["KZ-75"]])
        try await nodes.close()
    }
}
