import Testing

@testable import Node
@testable import NodeBase
@testable import Replication

/// Questions that a territory forwards to the centre.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct ForwardedQuestionTests {
    @Test func aClosedLineEndsTheQuestionsThatWereSentOnIt() async throws {
        let centre = try await BadPeerTests.Centre()
        let territory = try await CertificateTests.Territory(at: centre)
        try await territory.start()
        let service = try #require(centre.node as? CentreService)
        let node = try #require(territory.node as? TerritoryService)
        let (asked, question) = AsyncStream.makeStream(of: Void.self)
        service.onForwarded { _, _ in
            question.yield()
            // Ends early when the centre stops.
            try? await Task.sleep(for: .seconds(60))
            return []
        }
        await node.settled()
        try await centre.until("the territory has a line") { node.node.lines.newest != nil }

        let begun = ContinuousClock.now
        let answer = Task { try await node.forward(Array("a query".utf8)) }
        for await _ in asked { break }
        service.node.lines.closeAll(reason: "test")
        let error = await #expect(throws: NodeError.self) { try await answer.value }
        #expect(error?.code == .noLine)
        #expect(ContinuousClock.now - begun < .seconds(15), "the territory gives up after 30 seconds")
        try await territory.stop()
        try await centre.close()
    }
}
