import CentreState
import Contract
import Law
import Records
import StoreBase
import TerritoryShard
import Testing

@testable import Admin
@testable import Node
@testable import NodeBase

/// The end of setup, at real nodes in this process.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct SetupEndingTests {
    private let act = ActFields(number: "17-o", date: "2020-01-01", basis: "Order 17")
    private let root = Caller(officer: "system:root")

    private func check(_ service: CentreService) async throws -> ClusterCheckAnswer {
        try ClusterCheckAnswer(json: await service.ask(ServiceCall(.checkCluster, caller: root)))
    }

    private func certificate(_ service: CentreService) async throws -> DisclosureAnswer {
        let request = CertificateRequest(
            iin: "850707100017", surname: "Әбдірахманов", name: "Қайрат", birth: "1985-07-07", basis: "request 1",
            purpose: "answer")
        return try DisclosureAnswer(
            json: await service.ask(ServiceCall(.certifyPerson, body: request.bytes, caller: root)))
    }

    @Test func theFourthOfficerEndsSetupOnAllNodes() async throws {
        let nodes = try await JoinedNodes()
        let service = nodes.service
        #expect(try service.store.founding()?.software == Release.software)
        let before = try await check(service)
        #expect(before.lenientSettings.contains { $0.contains("is in setup") })
        #expect(!before.warnings.contains { $0.contains("is in setup") })
        let unofficial = try await certificate(service)
        #expect(unofficial.isUnofficial && unofficial.text.contains(SetupWords.unofficial.ru))
        #expect(try await nodes.node.nodeStatus().json["in_setup"] == .bool(true))
        #expect(throws: NodeError.self) {
            try ActRequest(ActFields(number: Decision.Act.endOfSetup, date: act.date, basis: act.basis))
        }

        for number in 1...4 {
            let request = OfficerChangeRequest(
                verb: "add", login: "officer\(number)", name: "A", post: "officer", body: "Centre",
                role: number <= 2 ? "operator" : "supervisor", iin: "8001013000\(number)6", act: act)
            let answer = try await service.ask(ServiceCall(.changeOfficer, body: request.bytes, caller: root))
            #expect(answer["ends_setup"] == (number == 4 ? .bool(true) : nil))
        }
        try await nodes.centre.until("the territory has left setup") { !nodes.node.law.current.isInSetup }
        let after = try await check(service)
        #expect(after.lenientSettings == [])
        #expect(after.warnings.contains { $0.contains("no registrar") && $0.contains("KZ-39") })
        let official = try await certificate(service)
        #expect(!official.isUnofficial && !official.text.contains(SetupWords.unofficial.ru))
        #expect(try service.store.decisions().count { $0.decision.endsSetup } == 1)
        try await nodes.close()
    }

    /// An upgraded cluster has such an order in its log, and no request follows it.
    @Test func theLeaderEndsSetupAfterAStoredOrder() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        try await service.decisions.decide([.setting(.requiresOfficers, isOn: true)], try ActRequest(act), root)
        try await centre.until("setup has ended") { !service.law.current.isInSetup }
        let law = service.law.current
        #expect(law.officers.areRequiredByOrder && law.isOn(.requiresLoadApproval) && !law.answersLooksWithoutBasis)
        try await centre.close()
    }
}
