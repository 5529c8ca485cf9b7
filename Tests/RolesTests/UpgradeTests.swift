import Consensus
import Uplink
import Vault
import Records
import Roles
import Testing
import Wire

/// Leadership after an upgrade, and the drain before it.
struct UpgradeTests {
    private let access = AccessEntry(officer: "root", action: "person.link", subjects: [], position: 1, block: nil)

    /// Returns true if the member asks for votes within several election timeouts.
    private func campaigns(_ bench: inout CentreBench) -> Bool {
        bench.immediateEffects = []
        for _ in 0..<60 { bench.give(.tick) }
        return bench.immediateEffects.contains { if case .sendPeer = $0 { true } else { false } }
    }

    @Test func aPendingMemberCampaignsOnlyIfNoVoterCanHaveALaterStore() throws {
        var bench = try CentreBench(voters: [1, 2, 3], upgrade: .pending(after: 5))
        bench.give(.greeted(2, .pending(after: 5)))
        #expect(!campaigns(&bench) && bench.centre.awaitedVoters == [3])
        bench.give(.greeted(3, .pending(after: 6)))
        #expect(!campaigns(&bench) && bench.centre.awaitedVoters == [3])
        bench.give(.greeted(3, .pending(after: 4)))
        #expect(campaigns(&bench) && bench.centre.awaitedVoters.isEmpty)
    }

    @Test func anOperatorCanGoOnWithoutAbsentVotersButNotPastALaterStore() throws {
        var bench = try CentreBench(voters: [1, 2, 3], upgrade: .pending(after: 5), waitsForAbsentVoters: false)
        #expect(!campaigns(&bench) && bench.centre.awaitedVoters == [2, 3])
        bench.give(.greeted(2, .pending(after: 6)))
        #expect(!campaigns(&bench) && bench.centre.awaitedVoters == [2])
        bench.give(.greeted(2, .pending(after: 5)))
        #expect(campaigns(&bench))
    }

    @Test func noVoterIsAwaitedOnceAnUpgradeEntryIsCommitted() throws {
        var bench = try CentreBench(voters: [1, 2, 3], upgrade: .pending(after: 5))
        bench.give(.greeted(2, .behind))
        #expect(campaigns(&bench))
    }

    @Test func aMemberThatCannotCampaignForgetsASilentLeader() throws {
        var bench = try CentreBench(voters: [1, 2, 3], upgrade: .pending(after: 5))
        let heartbeat = RaftMessage.Heartbeat(commit: 0, acknowledged: 0, round: 0)
        bench.give(.peer(RaftMessage(from: 2, to: 1, term: 2, body: .heartbeat(heartbeat))))
        #expect(bench.centre.standing.leader == 2)
        #expect(!campaigns(&bench) && bench.centre.standing.leader == nil)
    }

    @Test func aMemberThatIsBehindCampaignsOnlyIfNoOtherCanWin() throws {
        var bench = try CentreBench(voters: [1, 2, 3], upgrade: .behind)
        bench.give(.greeted(2, .current), .greeted(3, .current))
        #expect(!campaigns(&bench) && bench.centre.leadObstacles[1] == .behind)
        let entry = RaftEntry(index: 1, term: 1, payload: .nothing)
        let append = RaftMessage.Append(previous: .zero, entries: [entry], commit: 0, acknowledged: 0)
        bench.give(.peer(RaftMessage(from: 2, to: 1, term: 1, body: .append(append))))
        #expect(!campaigns(&bench))
        bench.give(.peer(RaftMessage(from: 3, to: 1, term: 1, body: .requestPreVote(last: .zero))))
        #expect(campaigns(&bench))
    }

    @Test func aPendingLeaderAnswersOnlyAfterItsUpgradeEntry() throws {
        var bench = try CentreBench(upgrade: .pending(after: 0))
        bench.appliesAtOnce = false
        bench.give(.read(Ticket(1), .cards))
        for _ in 0..<5 where bench.upgrade != .current {
            #expect(bench.readable(Ticket(1)).isEmpty)
            bench.give(.applied(bench.applyHeld()))
        }
        #expect(bench.centre.upgrade == .current && bench.readable(Ticket(1)).compactMap(\.self).count == 1)
    }

    @Test func aDrainRefusesOperationsAndKeepsBatchesForTwoMinutes() throws {
        var bench = try CentreBench()
        bench.give(.tick)
        bench.link(Session(1))
        bench.give(.drain)
        let last = bench.centre.replica.lastMark.index
        var chain = LogChain.genesis(cluster: CentreBench.cluster, author: CentreBench.territory.number)
        bench.give(.received(Session(1), .batch(CentreBench.batch(after: &chain, entries: [[1]]))))
        bench.give(.submit(Ticket(1), [.access(access)]), .read(Ticket(2), .cards), .tick)
        #expect(bench.answers(Ticket(1)) == [.refused(code: OwnOutcome.draining, reason: "the centre drains")])
        #expect(bench.readable(Ticket(2)) == [last] && bench.centre.drainedIndex == last)
        bench.now += 119_999
        bench.give(.submit(Ticket(3), [.access(access)]))
        #expect(bench.centre.replica.lastMark.index == last && bench.seats[0].frontier == 0)
        bench.now += 1
        bench.give(.tick, .submit(Ticket(4), [.access(access)]))
        #expect(!bench.centre.isDraining && bench.centre.replica.lastMark.index > last)
    }
}
