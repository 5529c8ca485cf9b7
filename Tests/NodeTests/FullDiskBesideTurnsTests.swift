import Consensus
import Foundation
import Law
import Records
import Roles
import Storage
import TestSupport
import Testing
import Vault

@testable import Node
@testable import NodeBase
@testable import Replication

/// Nodes that find the disk full between two turns, for example while the centre applies entries. Inputs that the first
/// turn has left for the second must not be lost.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct FullDiskBesideTurnsTests {
    typealias Centre = BadPeerTests.Centre

    /// Without the input the centre would not know that its last write is stored.
    @Test func anEntryThatTheCentreHasStoredIsCommitted() async throws {
        let centre = try await Centre()
        let node = try #require(centre.node as? CentreService).node
        let last = node.published.last
        let look = AccessEntry(officer: "officer", action: "person.find", subjects: [], position: 0, block: nil)
        node.executor.run {
            _ = node.look([look])
            node.failOutsideTurn(.full(file: "store.sqlite"))
        }
        try await centre.until("the entry is committed") {
            let published = node.published
            return published.last > last && published.committed == published.last
        }
        try await centre.close()
    }

    /// A leader with followers ends, because it may have sent entries that it did not store.
    @Test func aLeaderThatEndsSaysThatItCanBeStartedAgain() async throws {
        let centre = try await Centre()
        let node = try #require(centre.node as? CentreService).node
        _ = node.change { .change($0, [.addLearner(2)]) }
        try await centre.until("the leader has a follower") { !node.published.followers.isEmpty }
        node.failOutsideTurn(.full(file: "raft"))
        let failure = await #expect(throws: StopSignal.Fatal.self) { try await centre.close() }
        #expect(failure?.description.contains("Start it again: that works even while the disk is full") == true)
    }

    /// The winner of an election also gets its followers, and sends them entries, in one turn.
    @Test func aLeaderEndsIfTheTurnThatGaveItFollowersIsNotStored() async throws {
        let centre = try await Centre()
        let node = try #require(centre.node as? CentreService).node
        let folder = NodeDirectory(centre.folder.path("centre-1")).raftLog
        let segment = try FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd").first { name in
            let path = (try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/fd/" + name)) ?? ""
            return path.hasSuffix(".log") && path.contains(folder)
        }
        let descriptor = try #require(segment.flatMap { Int32($0) })
        let full = try #require(FileHandle(forWritingAtPath: "/dev/full"))
        let (ticket, _) = node.changes.open()
        node.executor.run {
            dup2(full.fileDescriptor, descriptor)
            node.give(.change(Ticket(ticket), [.addLearner(2)]))
        }
        try await centre.until("the change is answered") { node.changes.count == 0 }
        let failure = await #expect(throws: StopSignal.Fatal.self) { try await centre.close() }
        #expect(failure?.description.contains("Start it again") == true)
    }

    /// Without the input the sender of the second submission would wait for ever.
    @Test func aSubmissionThatWaitsForTheNextTurnIsAnswered() async throws {
        let centre = try await Centre()
        let territory = try await CertificateTests.Territory(at: centre)
        try await territory.start()
        let node = try #require(territory.node as? TerritoryService).node
        await node.settled.reached()
        try await centre.close()
        let record = RecordID(high: 1, low: 1)
        let draft = Draft(
            act: .register, record: record, identity: record, content: Token(high: 1, low: 0), kind: "CR-1",
            edition: Day(20_000), sender: "SUBJ-1", document: "a", writes: [], blocks: [], tokens: [])
        let (first, second) = (node.submissions.open().ticket, node.submissions.open().ticket)
        node.executor.run {
            node.give(.submit(Ticket(first), Array(repeating: draft, count: TerritoryLimits.turnDrafts)))
            node.give(.submit(Ticket(second), [draft]))
            node.failOutsideTurn(.full(file: "store.sqlite"))
        }
        try await centre.until("both submissions are answered") { node.submissions.count == 0 }
        try await territory.stop()
    }
}
