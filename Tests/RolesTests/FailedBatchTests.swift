import Consensus
import Records
import Roles
import Testing
import Uplink
import Vault
import Wire

/// Voters whose appliers can fail or hang. Voter 1 leads at first. Sets contain indices in `benches`.
private struct Voters {
    var benches: [CentreBench]
    /// Voters that fail at every batch.
    var buggy: Set<Int>
    var hanging: Set<Int> = []
    var absent: Set<Int> = []
    var closed: [Session] = []
    var refusedLogs: Set<String> = []

    init(count: UInt64 = 3, buggy: Set<Int> = []) throws {
        self.buggy = buggy
        let ids = (1...count).map { ReplicaID($0) }
        benches = try ids.map { try CentreBench(replica: $0, voters: ids) }
        for _ in 0..<50 {
            benches[0].give(.tick)
            deliver()
        }
        benches[0].give(ids.dropFirst().map { CentreInput.greeted($0, .current) })
        for place in benches.indices { benches[place].appliesAtOnce = false }
    }

    var present: [Int] { benches.indices.filter { !absent.contains($0) } }
    var leaders: [Int] { present.filter { benches[$0].centre.isLeader } }
    var frontiers: [EntryIndex] { benches.map { $0.seats[0].frontier } }
    var stopped: [Int] { present.filter { benches[$0].centre.fatalFailure != nil } }
    var rejecting: [Int] { present.filter { benches[$0].centre.rejections.lastCommitted > 0 } }

    mutating func sendBatch(on session: Session = Session(1), to place: Int = 0) {
        benches[place].link(session, pass: benches[place].seats[0].pass, drawn: UInt8(session.number))
        run(ticks: 4)
        var chain = LogChain.genesis(cluster: CentreBench.cluster, author: CentreBench.territory.number)
        benches[place].give(.received(session, .batch(CentreBench.batch(after: &chain, entries: [[1]]))))
        deliver()
    }

    mutating func disconnect(_ lost: Int) {
        absent.insert(lost)
        for place in present { benches[place].give(.unreachable(ReplicaID(UInt64(lost + 1)))) }
    }

    mutating func run(ticks: Int) {
        for _ in 0..<ticks {
            for place in present {
                benches[place].now += 50
                benches[place].give(.tick)
                apply(at: place)
                let centre = benches[place].centre
                for other in present where other != place && benches[other].centre.needsApplierReports {
                    benches[other].give(.applierReported(centre.replica.id, centre.applierReport))
                }
                deliver()
            }
        }
    }

    private mutating func apply(at place: Int) {
        while !hanging.contains(place), let entry = benches[place].toApply.first {
            let centre = benches[place].centre
            let verdict = centre.rejections.verdict(on: entry.index, failed: centre.failedBatch?.batch)
            if verdict == .wait { return }
            if verdict == .apply, buggy.contains(place), case .proposal(let bytes) = entry.payload,
                case .batch(let batch)? = (try? Proposal(decoding: bytes))?.payload
            {
                let failure = BatchRejection(batch: entry.index, author: batch.author, first: 1, last: 1, reason: "bug")
                return benches[place].give(.applyFailed(failure))
            }
            let rest = Array(benches[place].toApply.dropFirst())
            benches[place].toApply = [entry]
            let applied = benches[place].applyHeld()
            benches[place].toApply = rest
            benches[place].give(.applied(applied))
        }
    }

    private mutating func deliver() {
        for _ in 0..<20 {
            for place in present {
                let effects = benches[place].immediateEffects
                refusedLogs.formUnion(benches[place].refusedLogs)
                benches[place].immediateEffects = []
                for case .close(let session, _) in effects { closed.append(session) }
                for case .sendPeer(let message) in effects where !absent.contains(Int(message.to.number) - 1) {
                    benches[Int(message.to.number) - 1].give(.peer(message))
                }
            }
        }
    }
}

@Suite struct FailedBatchTests {
    @Test func aBatchThatFailsEverywhereIsRejectedOnceAndTheNextLeaderRetriesIt() throws {
        var voters = try Voters(buggy: [0, 1, 2])
        voters.sendBatch()
        voters.run(ticks: 15)
        #expect(voters.rejecting == [0, 1, 2] && voters.stopped == [])
        let last = voters.benches[0].centre.replica.lastMark.index
        voters.sendBatch(on: Session(2))
        voters.run(ticks: 15)
        #expect(voters.benches.map(\.centre.applied) == [last, last, last])
        #expect(voters.benches[0].centre.contacts[CentreBench.territory]?.isConnected == true)
        #expect(voters.refusedLogs == ["2/1"])
        let reasons = voters.benches[0].sent(Session(2)).compactMap { message -> String? in
            if case .welcome(let welcome) = message { welcome.logRefusal } else { nil }
        }
        #expect(reasons.count == 1, "the territory learns why its batches are discarded")
        voters.buggy = []
        voters.benches[0].give(.transfer(Ticket(1), to: 2))
        voters.run(ticks: 10)
        voters.sendBatch(on: Session(3), to: 1)
        voters.run(ticks: 10)
        #expect(voters.frontiers == [1, 1, 1])
    }

    @Test func theSameLeaderRetriesEveryHour() throws {
        var voters = try Voters(count: 1, buggy: [0])
        for session in [Session(2), Session(4)] {
            voters.sendBatch(on: Session(session.number - 1))
            voters.run(ticks: 15)
            // The rejection closes the first session. The territory reconnects, and the leader discards its batch.
            voters.sendBatch(on: session)
            #expect(voters.rejecting == [0] && voters.frontiers == [0])
            let ticksPerHour = 3_600 * 20
            for _ in 0..<ticksPerHour - 30 { voters.benches[0].give(.tick) }
            voters.run(ticks: 1)
            #expect(!voters.closed.contains(session))
            voters.run(ticks: 30)
            #expect(voters.closed.contains(session), "the territory resends its log when it reconnects")
        }
        voters.buggy = []
        voters.sendBatch(on: Session(5))
        voters.run(ticks: 10)
        #expect(voters.frontiers == [1])
    }

    @Test(arguments: [0, 2]) func theOnlyVoterThatFailsStops(place: Int) throws {
        var voters = try Voters(buggy: [place])
        voters.sendBatch()
        voters.run(ticks: 80)
        #expect(voters.stopped == [place] && voters.rejecting == [])
    }

    @Test func theOnlyVoterThatAppliesTheBatchLeadsAndKeepsItsQuorum() throws {
        var voters = try Voters(buggy: [0, 1])
        voters.sendBatch()
        voters.run(ticks: 80)
        #expect(voters.leaders == [2] && voters.stopped == [] && voters.rejecting == [])
        #expect(voters.benches[2].centre.openTerm != nil)
    }

    @Test func aBatchThatAnAbsentLeaderMayHaveConfirmedIsNotRejected() throws {
        var voters = try Voters(buggy: [1, 2])
        voters.sendBatch()
        voters.run(ticks: 10)
        voters.disconnect(0)
        voters.run(ticks: 120)
        #expect(voters.leaders.count == 1 && voters.rejecting == [] && voters.frontiers == [1, 0, 0])
    }

    @Test(arguments: [false, true]) func anAbsentOrSlowVoterWithoutTheBugSkipsTheBatchToo(isAbsent: Bool) throws {
        var voters = try Voters(buggy: [0, 1])
        if isAbsent { voters.disconnect(2) } else { voters.hanging = [2] }
        voters.sendBatch()
        voters.run(ticks: isAbsent ? 15 : 80)
        #expect(voters.rejecting.starts(with: [0, 1]))
        (voters.absent, voters.hanging) = ([], [])
        voters.run(ticks: 30)
        #expect(voters.frontiers == [0, 0, 0] && Set(voters.benches.map(\.centre.applied)).count == 1)
    }

    @Test(arguments: [(4, 4), (5, 4), (8, 4), (9, 9)] as [(LogIndex, LogIndex)])
    func aFollowerLearnsTheCommitOfABatchOnlyWithItsRejection(received: LogIndex, commit: LogIndex) {
        let rejection = BatchRejection(batch: 5, author: CentreBench.territory, first: 1, last: 1, reason: "bug")
        let log = RejectionLog([LoggedRejection(index: 9, rejection: rejection)])
        var append = RaftMessage.Append(
            previous: LogPosition(index: received, term: 1), entries: [], commit: 20, acknowledged: 0)
        let sent = log.limitingCommit(of: RaftMessage(from: 1, to: 2, term: 1, body: .append(append)))
        append.commit = commit
        #expect(sent.body == .append(append))
    }

    @Test(arguments: [false, true]) func theVoterThatHasAppliedItsLogSucceedsALostLeader(isShorter: Bool) throws {
        var voters = try Voters()
        voters.hanging = [1]
        voters.sendBatch()
        voters.run(ticks: 40)
        if isShorter {
            voters.absent = [2]
            let access = AccessEntry(officer: "root", action: "person.find", subjects: [7], position: 1, block: nil)
            voters.benches[0].give(.submit(Ticket(1), [.access(access)]))
            voters.run(ticks: 1)
            voters.absent = []
        }
        voters.disconnect(0)
        voters.run(ticks: isShorter ? 9 : 2)
        #expect(voters.leaders == [2] && voters.benches[2].centre.openTerm != nil)
    }
}
