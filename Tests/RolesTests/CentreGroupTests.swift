import Consensus
import Records
import Roles
import Testing
import Uplink
import Vault
import Wire

/// Management of the centre's own group by its role.
struct CentreGroupTests {
    private func outcomes(_ bench: CentreBench) -> [GroupOutcome] {
        bench.effectsAfterCommit.compactMap { if case .changed(_, let outcome) = $0 { outcome } else { nil } }
    }

    private func refusals(_ bench: CentreBench) -> [ReplicaID] {
        bench.immediateEffects.compactMap { if case .refusedPeer(let peer, _) = $0 { peer } else { nil } }
    }

    private func leading(logStep: Int = CentreTurnLimits.logBytes) throws -> CentreBench {
        var bench = try CentreBench(logStep: logStep)
        bench.give(.tick)
        #expect(bench.centre.isLeader)
        return bench
    }

    @Test func aChangeIsAnsweredWhenItIsAppliedAndNotBefore() throws {
        var bench = try leading()
        bench.appliesAtOnce = false
        bench.give(.change(Ticket(5), [.addLearner(2)]))
        #expect(outcomes(bench).isEmpty)
        bench.give(.applied(bench.applyHeld()))
        #expect(outcomes(bench) == [.done(bench.centre.applied)])
        #expect(bench.centre.replica.membership.learners == [2])
    }

    @Test func anInvalidChangeIsRefusedWithTheReason() throws {
        var bench = try leading()
        bench.give(.change(Ticket(5), [.promote(9)]))
        bench.give(.transfer(Ticket(6), to: 9))
        #expect(outcomes(bench) == [.refused(.badChange(.notLearner(9))), .refused(.badTarget)])
    }

    /// Regression: the caller was told at once that the result is unknown.
    @Test func aTransferThatIsRequestedTogetherWithATickHasNoOutcomeYet() throws {
        var bench = try CentreBench(voters: [1, 2, 3])
        bench.lead()
        bench.give(.transfer(Ticket(1), to: 2), .tick)
        #expect(outcomes(bench).isEmpty)
        #expect(bench.centre.replica.transferTarget == 2)
        // The second voter does not become a candidate.
        for _ in 0..<20 {
            bench.answerAsSecond()
            bench.give(.tick)
        }
        #expect(bench.centre.isLeader && outcomes(bench) == [.indefinite])
    }

    @Test func aLeaderStaysWhileALongMessageDelaysResponses() throws {
        var bench = try CentreBench(voters: [1, 2, 3])
        bench.lead()
        let standing = bench.centre.standing
        for _ in 0..<100 { bench.give(.tick, .reachable(2)) }
        #expect(bench.centre.standing == standing)
        for _ in 0..<20 { bench.give(.tick) }
        #expect(!bench.centre.isLeader, "no bytes arrive any more")
    }

    @Test func aRemovedMemberIsIgnoredWhateverItsTerm() throws {
        var bench = try leading()
        bench.give(.change(Ticket(5), [.addLearner(2)]))
        bench.give(.change(Ticket(6), [.remove(2)]))
        let term = bench.centre.standing.term
        let message = RaftMessage(
            from: 2, to: 1, term: Term(term.number + 5), body: .heartbeat(.init(commit: 0, acknowledged: 0, round: 1)))
        bench.give(.peer(message))
        #expect(refusals(bench) == [2] && bench.centre.refusedMessages == 1)
        #expect(bench.centre.isLeader && bench.centre.standing.term == term)
    }

    @Test func messagesOfAnUnknownMemberAreAcceptedOnlyWithoutALeader() throws {
        var bench = try leading()
        let term = bench.centre.standing.term
        // With `transfer`, the request passes the check that protects a leader.
        let last = LogPosition(index: 90, term: 9)
        bench.give(
            .peer(RaftMessage(from: 7, to: 1, term: Term(9), body: .requestVote(last: last, transfer: true))))
        bench.give(
            .peer(
                RaftMessage(
                    from: 7, to: 1, term: Term(9), body: .heartbeat(.init(commit: 0, acknowledged: 0, round: 1)))))
        #expect(refusals(bench) == [7, 7] && bench.centre.refusedMessages == 2)
        #expect(bench.centre.isLeader && bench.centre.standing.term == term)
        // Without a leader, the unknown member may have been added while this node was offline.
        let silent = try CentreBench()
        #expect(!silent.centre.isUnknown(7) && bench.centre.isUnknown(7) && !bench.centre.isUnknown(1))
    }

    @Test func theLogIsCompactedAfterApplyingButKeptWhileASnapshotIsSent() throws {
        var bench = try leading(logStep: 1)
        bench.give(.holdLog(true))
        let held = bench.centre.applied
        for number in 0..<6 {
            bench.give(.change(Ticket(UInt64(10 + number)), [.addLearner(ReplicaID(UInt64(2 + number)))]))
        }
        #expect(bench.centre.replica.baseMark.index <= held)
        bench.give(.holdLog(false))
        for number in 0..<6 {
            bench.give(.change(Ticket(UInt64(20 + number)), [.remove(ReplicaID(UInt64(2 + number)))]))
        }
        #expect(bench.centre.replica.baseMark.index > held)
        #expect(bench.centre.replica.baseMark.index <= bench.centre.applied)
    }

    /// Regression: a voter that was offline for some minutes under load needed a snapshot.
    @Test func theLogIsKeptForAVoterThatIsAwayUpToALimit() throws {
        var bench = try CentreBench(voters: [1, 2, 3], logStep: 1, stepsForAbsent: 100)
        bench.lead()
        let begin = bench.centre.applied
        // The third voter never answers.
        func act(_ numbers: Range<UInt64>) {
            for number in numbers {
                let seen = AccessEntry(officer: "root@socket", action: "look", subjects: [], position: 1, block: nil)
                bench.give(.tick, .submit(Ticket(number), [.access(seen)]))
                bench.answerAsSecond()
            }
        }
        act(1..<80)
        #expect(bench.centre.applied.number > begin.number + 70)
        #expect(bench.centre.replica.baseMark.index <= begin)
        act(80..<200)
        #expect(bench.centre.replica.baseMark.index > begin)
    }

    /// Each million cards has some 1.4 GB in the store.
    @Test(arguments: [(0, 128), (2, 128), (4, 256), (100, 511)])
    func theLogThatIsKeptForAnAbsentVoterGrowsWithTheStore(gigabytes: Int, steps: Int) {
        #expect(CentreStart.Log(store: UInt64(gigabytes) << 30).stepsForAbsent == steps)
    }

    /// Otherwise the member would need a snapshot after the next change of the leader.
    @Test func aFollowerKeepsTheLogForAVoterThatIsAway() throws {
        var bench = try CentreBench(voters: [1, 2, 3], logStep: 1, stepsForAbsent: 100)
        bench.lead()
        bench.loseLead(after: bench.centre.replica.lastMark)
        let begin = bench.centre.applied
        func follow(_ count: Int) {
            for _ in 0..<count {
                let last = bench.centre.replica.lastMark
                let next = RaftEntry(index: last.index.next, term: last.term, payload: .proposal([]))
                let append = RaftMessage.Append(
                    previous: last, entries: [next], commit: next.index, acknowledged: last.index)
                bench.give(.tick, .peer(RaftMessage(from: 2, to: 1, term: last.term, body: .append(append))))
            }
        }
        bench.give(.greeted(2, .current))
        follow(60)
        #expect(bench.centre.applied.number >= begin.number + 50)
        #expect(bench.centre.replica.baseMark.index <= begin)
        bench.give(.greeted(3, .current))
        follow(10)
        #expect(bench.centre.replica.baseMark.index > begin)
    }

    /// Regression: a snapshot of an earlier term, or of another node, was useless when its follower had installed it.
    @Test func theLogIsKeptFromTheOldestSnapshotOn() throws {
        var bench = try leading(logStep: 1)
        func change(_ numbers: Range<UInt64>) {
            for number in numbers { bench.give(.change(Ticket(number), [.addLearner(ReplicaID(number))])) }
            for number in numbers { bench.give(.change(Ticket(100 + number), [.remove(ReplicaID(number))])) }
        }
        bench.give(.holdLog(true))
        let copied = bench.centre.applied
        change(2..<8)
        bench.give(.holdLog(false), .holdLog(true, from: copied))
        change(8..<14)
        #expect(bench.centre.replica.baseMark.index <= copied)
        bench.give(.holdLog(true))
        change(14..<20)
        #expect(bench.centre.replica.baseMark.index <= copied, "a newer copy does not release the log of an older one")
        bench.give(.holdLog(false))
        change(20..<26)
        #expect(bench.centre.replica.baseMark.index > copied)
    }

    /// Regression: a centre that led again had compacted the log behind a snapshot that a follower was still fetching.
    @Test func theLogIsKeptForASnapshotAfterLosingLeadership() throws {
        var bench = try leading(logStep: 1)
        bench.give(.change(Ticket(5), [.addLearner(2)]))
        bench.give(.holdLog(true))
        let held = bench.centre.applied
        let term = Term(bench.centre.standing.term.number + 1)
        let heartbeat = RaftMessage.Body.heartbeat(.init(commit: 0, acknowledged: 0, round: 1))
        bench.give(.peer(RaftMessage(from: 2, to: 1, term: term, body: heartbeat)))
        #expect(!bench.centre.isLeader)
        for _ in 0..<200 where !bench.centre.isLeader { bench.give(.tick) }
        #expect(bench.centre.isLeader)
        // The learner is disconnected. The log is kept for it until two checks of the quorum have missed it.
        for _ in 0..<20 { bench.give(.tick) }
        func change(_ numbers: Range<UInt64>) {
            for number in numbers {
                bench.give(.change(Ticket(number), [.addLearner(ReplicaID(number))]))
                bench.give(.change(Ticket(100 + number), [.remove(ReplicaID(number))]))
            }
        }
        change(3..<23)
        #expect(bench.centre.replica.baseMark.index <= held)
        bench.give(.holdLog(false))
        change(23..<43)
        #expect(bench.centre.replica.baseMark.index > held)
    }

    /// The mark of the first snapshot is so old that it no longer counts.
    @Test(arguments: [false, true]) func theLogIsKeptForTheNewestSnapshot(isInANewLead: Bool) throws {
        var bench = try CentreBench(voters: [1, 2, 3], logStep: 1)
        func act(_ number: Int) {
            let seen = AccessEntry(officer: "root@socket", action: "look", subjects: [], position: 1, block: nil)
            bench.give(.tick, .submit(Ticket(UInt64(number)), [.access(seen)]))
            bench.answerAsSecond()
        }
        bench.lead()
        bench.give(.holdLog(true))
        if isInANewLead {
            bench.loseLead(after: bench.centre.replica.lastMark)
            bench.lead()
        }
        for number in 0..<600 { act(number) }
        let held = bench.centre.applied
        bench.give(.holdLog(true))
        for number in 600..<700 { act(number) }
        #expect(bench.centre.applied.number >= held.number + 100)
        #expect(bench.centre.replica.baseMark.index <= held)
        bench.give(.holdLog(false))
        act(700)
        #expect(bench.centre.replica.baseMark.index > held)
    }
}
