import Contract
import Replication
import Testing

@testable import Node
@testable import NodeBase

/// Drains a running centre whose learner is not connected.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct DrainTests {
    private func drain(_ centre: BadPeerTests.Centre, isDryRun: Bool = false) async throws -> DrainAnswer {
        try DrainAnswer(json: try await centre.ask(.drainCentre, DrainRequest(isDryRun: isDryRun)))
    }

    @Test func aDrainedCentreCommitsNothingAndStillShowsItsState() async throws {
        let centre = try await BadPeerTests.Centre()
        _ = try await centre.learner()
        let answer = try await drain(centre)
        #expect(answer.isDone && answer.stopOrder == ["centre-1"] && answer.absent == ["centre-2"])

        let refusal = await #expect(throws: NodeError.self) { try await centre.token() }
        #expect(refusal?.sentence == NodeError.draining.sentence)
        #expect(try await drain(centre) == answer, "a repetition appends nothing")
        let status = try await centre.standing()
        #expect(status.isDraining && status.members.first?.applied == answer.index)
        let check = try ClusterCheckAnswer(json: try await centre.ask(.checkCluster))
        #expect(check.warnings.contains { $0.contains("The centre is drained") }, "\(check.warnings)")
        try await centre.close()
    }

    @Test func aDrainIsAuditedOnceAndADryRunChangesNothing() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        #expect(try await !drain(centre, isDryRun: true).isDone)
        _ = try await centre.token()
        #expect(try await !centre.standing().isDraining)
        for _ in 0..<2 { _ = try await drain(centre) }
        let filter = AuditLogFilter(action: "member.drain", limit: 9)
        let lines = try await service.journal(filter, caller: BadPeerTests.Centre.operatorsOwn)
        #expect(lines.map(\.officer) == ["operator"])
        try await centre.close()
    }

    @Test func aNewCentreIsCurrentInEveryStatus() async throws {
        let centre = try await BadPeerTests.Centre()
        _ = try await centre.learner()
        let (node, cluster) = (try await centre.node.nodeStatus(), try await centre.standing())
        #expect(node.upgrade == .current && node.level == UInt64(Release.level) && node.highestLevel == node.level)
        #expect(cluster.members.map(\.upgrade) == [.current, nil] && cluster.awaitedVoters.isEmpty)
        let check = try ClusterCheckAnswer(json: try await centre.ask(.checkCluster))
        #expect(check.verdicts.map(\.upgrade) == [.current, nil] && check.level == node.level)
        try await centre.close()
    }
}
