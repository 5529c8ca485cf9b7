import Consensus
import Contract
import Foundation
@testable import Node
@testable import NodeBase
import TestSupport
import Testing
import Transport
import Wire

/// Nodes of the centre outside its group: removed ones, and those of a recovery that was made beside it.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct OutsidePeerTests {
    /// Returns the refusal that the centre sends on a new connection, or nil if it closes the connection without one.
    private func refusal(
        of identity: Identity, telling state: PeerState? = nil, by centre: BadPeerTests.Centre
    ) async throws -> PeerRefusal? {
        let line = try await centre.dial(identity)
        defer { line.close("the answer is read") }
        if let state { line.post(.peer(.state(state)), .control) }
        var messages = line.messages.makeAsyncIterator()
        while let message = try? await messages.next() {
            if case .peer(.refused(let refusal)) = message { return refusal }
        }
        return nil
    }

    private func recovered(at milliseconds: UInt64) -> PeerState {
        PeerState(
            replica: 70, name: "centre-3", address: "127.0.0.1:1", applied: 9, term: 9, leader: 70, generation: 1,
            recoveredMilliseconds: milliseconds)
    }

    @Test func aRemovedNodeIsToldTheTimeOfTheAct() async throws {
        let centre = try await BadPeerTests.Centre()
        let number = try await centre.learner()
        let request = MemberChangeRequest(verb: .remove, nodes: ["centre-2"], isDryRun: false, force: "")
        _ = try await centre.node.ask(
            ServiceCall(.changeMembers, body: request.bytes, caller: BadPeerTests.Centre.operatorsOwn))
        let identity = try centre.identity(number: number, name: "centre-2")
        let told = try #require(try await refusal(of: identity, by: centre))
        #expect(told.code == .removed)
        #expect(told.milliseconds / 1_000 >= BadPeerTests.Centre.now - 60)
        try await centre.close()
    }

    @Test func aCentreWithItsQuorumRefusesARecoveryBesideIt() async throws {
        let centre = try await BadPeerTests.Centre()
        let identity = try centre.identity(number: 70, name: "centre-3")
        let now = BadPeerTests.Centre.now * 1_000
        #expect(try await refusal(of: identity, telling: recovered(at: now), by: centre)?.code == .rivalQuorum)
        let status = try await centre.node.nodeStatus()
        #expect(status.warnings.contains { $0.contains("centre-3 runs as a recovered centre of its own") })
        #expect(try await centre.standing().leader == "centre-1")
        try await centre.close()
    }

    /// The recovery is ten hours old, and this voter leads since a minute ago at most.
    @Test func aVoterThatWasLostWhenTheCentreWasRecoveredGivesWay() async throws {
        let centre = try await BadPeerTests.Centre()
        let identity = try centre.identity(number: 70, name: "centre-3")
        let then = (BadPeerTests.Centre.now - 10 * 3_600) * 1_000
        #expect(try await refusal(of: identity, telling: recovered(at: then), by: centre) == nil)
        let end = await #expect(throws: (any Error).self) { try await centre.close() }
        #expect(end.map { "\($0)" }?.contains("was recovered from centre-3, number 70") == true)
        let directory = NodeDirectory(centre.folder.path("centre-1"))
        #expect(FileManager.default.fileExists(atPath: directory.givenUp), "it never starts again")
    }
}
