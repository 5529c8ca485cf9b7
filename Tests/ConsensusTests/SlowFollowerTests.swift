import Consensus
import Testing

/// Followers with slow disks or a large backlog. They must keep their leader, and the leader must keep the log that
/// they need.
struct SlowFollowerTests {
    /// Replica of three voters with a fast disk. The test sends the messages of the other two.
    private struct Bench {
        var replica: Replica

        init() throws {
            replica = try Replica(id: 1, limits: ReplicaLimits(), stored: .founding(voters: [1, 2, 3]))
        }

        mutating func take(_ event: Replica.Event) {
            var events = [event]
            while !events.isEmpty {
                events = replica.step(events).compactMap { effect in
                    if case .persist(let write) = effect { .stored(write.token) } else { nil }
                }
            }
        }

        mutating func hear(_ body: RaftMessage.Body, from peer: ReplicaID, in term: Term? = nil) {
            take(.received(RaftMessage(from: peer, to: 1, term: term ?? replica.standing.term, body: body)))
        }

        mutating func lead() {
            take(.campaign)
            hear(.preVote(granted: true), from: 2, in: replica.standing.term.next)
            hear(.vote(granted: true), from: 2)
            #expect(replica.standing.role == .leader)
        }
    }

    /// Right after a quorum check, twice a second, no follower has answered yet.
    @Test func theLogIsKeptForAFollowerThatRespondedBeforeTheLastQuorumCheck() throws {
        var bench = try Bench()
        bench.lead()
        bench.take(.propose(context: 1, payloads: Array(repeating: [7], count: 99)))
        bench.hear(.appended(match: 100), from: 2)
        bench.hear(.appended(match: 5), from: 3)
        #expect(bench.replica.releasedForApplyIndex == 100)
        for _ in 0..<bench.replica.limits.electionTicks {
            #expect(bench.replica.compactionPoint(entriesMax: 1_000) == 5)
            for peer in [2, 3] as [ReplicaID] { bench.hear(.heartbeatResponse(round: 0), from: peer) }
            bench.take(.tick)
        }
        #expect(bench.replica.standing.role == .leader)
        #expect(
            bench.replica.compactionPoint(entriesMax: 1_000) == 5,
            "the check of the quorum does not drop a follower at once")
        #expect(bench.replica.compactionPoint(entriesMax: 50) == 50, "the number of kept entries is limited")
        for _ in 0..<2 * bench.replica.limits.electionTicks {
            bench.hear(.heartbeatResponse(round: 0), from: 2)
            bench.take(.tick)
        }
        #expect(bench.replica.compactionPoint(entriesMax: 1_000) == 100, "the log is not kept for a silent follower")
    }

    /// The followers' syncs take 600 ms, longer than a leader waits for its quorum.
    @Test func followersWithSlowDisksKeepTheirLeader() throws {
        let ticksOfASync = 12
        var world = ScriptWorld()
        world.found([1, 2, 3])
        world.step(1, [.campaign])
        world.stabilize()
        for tick in 1...2_000 {
            for id in world.ids { world.step(id, [.tick]) }
            world.step(1, [.propose(context: UInt64(tick), payloads: [[7]])])
            world.store(1, count: nil)
            if tick % ticksOfASync == 0 { for id in [2, 3] as [ReplicaID] { world.store(id, count: nil) } }
            world.deliver(from: nil, to: nil)
            _ = world.takeLines()
        }
        let leader = try #require(world.nodes[1]?.replica)
        #expect(leader.standing == Replica.RoleStatus(role: .leader, term: 1, leader: 1))
        #expect(leader.commitIndex > 1_900)
    }

    /// Regression: one voter was down, and heartbeats to the other waited for a second behind an append. So the leader
    /// stepped down again and again.
    @Test func aLeaderStaysWhileALongMessageDelaysTheAnswers() throws {
        var bench = try Bench()
        bench.lead()
        let (limits, term) = (bench.replica.limits, bench.replica.standing.term)
        bench.take(.propose(context: 1, payloads: [[7]]))
        let commit = bench.replica.commitIndex
        func pass(_ ticks: Int) {
            for tick in 0..<ticks {
                if tick % 4 == 0 { bench.take(.reachable(2)) }
                bench.take(.tick)
            }
        }
        for _ in 0..<5 {
            pass(limits.messageTicks / 2)
            bench.hear(.heartbeatResponse(round: 0), from: 2)
        }
        #expect(bench.replica.standing == Replica.RoleStatus(role: .leader, term: term, leader: 1))
        #expect(bench.replica.commitIndex == commit, "bytes acknowledge no entry")
        pass(limits.messageTicks + 3 * limits.electionTicks)
        #expect(bench.replica.standing.role != .leader, "the follower sends bytes, but has not answered for too long")
    }

    @Test func aFollowerWaitsForTheEndOfALongMessageOfItsLeader() throws {
        func role(bytesOf peer: ReplicaID, for ticks: Int) throws -> Replica.RoleStatus.Role {
            var bench = try Bench()
            bench.hear(.heartbeat(.init(commit: 0, acknowledged: 0, round: 0)), from: 2, in: 3)
            for tick in 0..<ticks {
                if tick % 4 == 0 { bench.take(.reachable(peer)) }
                bench.take(.tick)
            }
            return bench.replica.standing.role
        }
        let limits = ReplicaLimits()
        #expect(try role(bytesOf: 2, for: limits.messageTicks) == .follower)
        #expect(try role(bytesOf: 3, for: 2 * limits.electionTicks) == .preCandidate, "3 is not the leader")
        #expect(try role(bytesOf: 2, for: limits.messageTicks + 3 * limits.electionTicks) == .preCandidate)
    }

    /// A response in a new term needs that term on the disk first.
    @Test func anAnswerToAHeartbeatWaitsForTheTermButNotForEntries() throws {
        var replica = try Replica(id: 1, limits: ReplicaLimits(), stored: .founding(voters: [1, 2, 3]))
        func answers(_ events: Replica.Event...) -> (heard: Int, token: WriteToken?) {
            let effects = replica.step(events)
            var token: WriteToken?
            for case .persist(let write) in effects { token = write.token }
            let heard = effects.count { effect in
                guard case .send(let message) = effect, case .heartbeatResponse = message.body else { return false }
                return true
            }
            return (heard, token)
        }
        func heard(_ body: RaftMessage.Body) -> Replica.Event {
            .received(RaftMessage(from: 2, to: 1, term: 3, body: body))
        }
        let heartbeat = heard(.heartbeat(.init(commit: 0, acknowledged: 0, round: 1)))
        let first = answers(heartbeat)
        #expect(first.heard == 0, "the term is not on the disk yet")
        let token = try #require(first.token)
        #expect(answers(.stored(token)).heard == 1)
        let entry = RaftEntry(index: 1, term: 3, payload: .proposal([7]))
        let append = RaftMessage.Append(previous: .zero, entries: [entry], commit: 0, acknowledged: 0)
        let written = answers(heard(.append(append)))
        #expect(written.token != nil && written.heard == 0)
        #expect(answers(heartbeat).heard == 1, "unstored entries do not delay the answer")
    }

    /// The host uses `HeartbeatResponder` to answer heartbeats while the replica waits for the disk.
    @Test func theHeartbeatResponderAnswersOnlyTheCurrentLeader() throws {
        func heartbeat(from leader: ReplicaID = 2, in term: Term = 3, acknowledged: LogIndex = 0) -> RaftMessage {
            RaftMessage(
                from: leader, to: 1, term: term,
                body: .heartbeat(.init(commit: 0, acknowledged: acknowledged, round: 7)))
        }
        var replica = try Replica(id: 1, limits: ReplicaLimits(), stored: .founding(voters: [1, 2, 3]))
        #expect(replica.heartbeatResponder == nil, "the replica has no leader")
        let effects = replica.step([.received(heartbeat())])
        #expect(replica.heartbeatResponder == nil, "the term is not stored yet")
        for case .persist(let write) in effects { _ = replica.step([.stored(write.token)]) }
        let heartbeatResponder = try #require(replica.heartbeatResponder)
        #expect(heartbeatResponder.answer(to: heartbeat())?.body == .heartbeatResponse(round: 7))
        for other in [heartbeat(from: 3), heartbeat(in: 2), heartbeat(in: 4), heartbeat(acknowledged: 1)] {
            #expect(heartbeatResponder.answer(to: other) == nil, "\(other)")
        }
        _ = replica.step([.campaign])
        #expect(replica.heartbeatResponder == nil, "the replica is a candidate")
    }

    /// On a restored disk, another entry can be at an index that the follower once acknowledged.
    @Test func aHeartbeatCommitsOnlyEntriesThatAnAppendHasMatched() throws {
        var bench = try Bench()
        let entry = RaftEntry(index: 1, term: 2, payload: .proposal([7]))
        bench.hear(.append(.init(previous: .zero, entries: [entry], commit: 0, acknowledged: 0)), from: 2, in: 2)
        let heartbeat = RaftMessage.Body.heartbeat(.init(commit: 1, acknowledged: 1, round: 0))
        bench.hear(heartbeat, from: 3, in: 3)
        #expect(bench.replica.commitIndex == 0)
        bench.hear(.append(.init(previous: entry.mark, entries: [], commit: 0, acknowledged: 1)), from: 3, in: 3)
        bench.hear(heartbeat, from: 3, in: 3)
        #expect(bench.replica.commitIndex == 1)
    }

    @Test func appendsStartSmallAfterALostConnectionAndGrowAgain() throws {
        var bench = try Bench()
        bench.lead()
        bench.hear(.appended(match: 1), from: 2)
        bench.take(.propose(context: 1, payloads: Array(repeating: [UInt8](repeating: 7, count: 10_000), count: 90)))
        func largestAppend(after event: Replica.Event) -> Int? {
            bench.replica.step([event]).compactMap { effect -> Int? in
                guard case .send(let message) = effect, case .append(let append) = message.body else { return nil }
                return append.entries.count
            }.max()
        }
        let stored = RaftMessage(from: 2, to: 1, term: bench.replica.standing.term, body: .appended(match: 4))
        let counts = [largestAppend(after: .unreachable(2)), largestAppend(after: .received(stored))]
        #expect(counts == [3, 6])
    }
}
