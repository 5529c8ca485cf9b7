import Contract
import Records
import Testing
import Transport
import Vault

@testable import Admin
@testable import Node
@testable import NodeBase
@testable import Replication

/// Nodes that a replacement of the authority leaves behind.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct AuthorityReplacementTests {
    typealias Centre = BadPeerTests.Centre

    /// The centre of this test never gets the private key of the new authority. So it keeps the earlier one, as every
    /// node of the centre does until its restart.
    @Test func aStolenTerritorysNodeIsRefusedBeforeTheCentreRestarts() async throws {
        let centre = try await Centre()
        let territory = try await CertificateTests.Territory(at: centre)
        try await territory.start()
        func isConnected() async throws -> Bool {
            try await centre.standing().territories.contains { $0.state == "connected" }
        }
        try await centre.until("the node is connected") { try await isConnected() }
        let service = try #require(centre.node as? CentreService)
        let key = try #require(service.node.lines.all.first?.connection.certificate?.keyDigest)
        let next = try Authority(cluster: centre.cluster, nowSeconds: Centre.now)
        let change = AuthorityChange(number: 1, key: try X509File(der: next.certificate).key, refused: [key.hex])
        let before = try await centre.refused()
        try await service.decisions.decide(
            [.authorityReplaced(change)], ActRequest(number: "1", date: SystemClock.today, basis: "theft"),
            Centre.operatorsOwn)
        try await centre.until("its line is closed, and the next one, too") {
            try await centre.refused() >= before + 2
        }
        try await centre.until("the node counts as away") { try await !isConnected() }
        try await territory.stop()
        try await centre.close()
    }

    /// Only members get the keys of a new authority.
    @Test func aJoinedNodeThatWasNeverAddedIsListedBeforeTheReplacement() async throws {
        let centre = try await Centre()
        try await centre.joinSecond()
        func plan(naming nodes: [String]) async throws {
            let request = MemberChangeRequest(verb: .rekey, nodes: nodes, isDryRun: true, force: "")
            let call = ServiceCall(.changeMembers, body: request.bytes, caller: Centre.operatorsOwn)
            _ = try await centre.node.ask(call)
        }
        let refusal = await #expect(throws: NodeError.self) { try await plan(naming: []) }
        #expect(refusal?.sentence.contains("centre-2") == true)
        let members = try GroupMemberAnswer.list(
            try await centre.node.ask(ServiceCall(.listMembers, caller: Centre.operatorsOwn)))
        let number = try #require(members.first { $0.name == "centre-2" }).number
        for name in ["centre-2", "\(number)"] { try await plan(naming: [name]) }
        let unknown = await #expect(throws: NodeError.self) { try await plan(naming: ["kz-75-9"]) }
        #expect(unknown?.remedy.contains("esep territory list") == true, "a stolen node can be a territory's")
        try await centre.close()
    }
}
