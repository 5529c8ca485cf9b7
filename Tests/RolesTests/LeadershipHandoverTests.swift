import Consensus
import Roles
import Testing

/// Voters that exchange their messages and reports without a network.
private struct Voters {
    var benches: [CentreBench] = []
    /// Obstacle of each voter, as it reports it. Voter 1 comes first.
    var obstacles: [LeadershipObstacle?]
    /// True if the voters report no obstacle although they have one.
    var hideObstacles = false
    /// Leaders in the order of their terms.
    private(set) var leaders: [ReplicaID] = []
    private var term: Term = 0

    /// Elects voter 1. Wrong clocks and different stores are found afterwards.
    init(_ obstacles: [LeadershipObstacle?]) throws {
        self.obstacles = obstacles
        let ids = obstacles.indices.map { ReplicaID(UInt64($0 + 1)) }
        for (id, obstacle) in zip(ids, obstacles) {
            var bench = try CentreBench(replica: id, voters: ids, hasIndex: obstacle != .incompleteIndex)
            bench.appliesAtOnce = obstacle != .incompleteIndex
            benches.append(bench)
        }
        for _ in 0..<200 where leaders.isEmpty {
            benches[0].give(.tick)
            deliver()
        }
        let strays = zip(ids, obstacles).filter { $1 == .differentStore }.map(\.0)
        for place in benches.indices {
            benches[place].give(.strays(strays))
            guard obstacles[place] == .wrongClock else { continue }
            let right = benches[place].moment.wallMilliseconds
            benches[place].ahead = 2 * 86_400_000
            report()
            benches[place].give(.clockHeard(9, wallMilliseconds: right))
        }
    }

    mutating func run(seconds: Int) {
        for tick in 0..<20 * seconds {
            if tick.isMultiple(of: 4) { report() }
            for place in benches.indices {
                benches[place].now += 50
                benches[place].give(.tick)
                deliver()
            }
        }
    }

    private mutating func report() {
        for place in benches.indices {
            benches[place].give(
                obstacles.indices.filter { $0 != place }.map { other in
                    let isTold = !hideObstacles && obstacles[other] != .differentStore
                    return .reported(ReplicaID(UInt64(other + 1)), isTold ? obstacles[other] : nil)
                })
        }
    }

    private mutating func deliver() {
        for _ in 0..<100 {
            for centre in benches.map(\.centre) where centre.isLeader && centre.standing.term > term {
                term = centre.standing.term
                leaders.append(centre.replica.id)
            }
            guard CentreBench.exchange(&benches) else { return }
        }
    }
}

@Suite struct LeadershipHandoverTests {
    private static let states: [(obstacles: [LeadershipObstacle?], leaders: [ReplicaID])] = [
        ([.incompleteIndex, .incompleteIndex, .incompleteIndex], [1]),
        ([.incompleteIndex, .incompleteIndex, nil], [1, 3]),
        ([.incompleteIndex, .differentStore, nil], [1, 3]),
        ([.incompleteIndex, .wrongClock, .differentStore], [1, 3]),
        ([.incompleteIndex, .wrongClock, .wrongClock], [1]),
        ([.differentStore, .incompleteIndex, .incompleteIndex], [1]),
        ([.differentStore, .incompleteIndex, nil], [1, 3]),
        ([.wrongClock, .incompleteIndex, .incompleteIndex], [1, 2]),
        ([nil, .incompleteIndex, .differentStore], [1]),
        ([.incompleteIndex], [1]),
    ]

    @Test(arguments: states)
    func leadershipGoesOnlyToAVoterThatIsHealthier(obstacles: [LeadershipObstacle?], leaders: [ReplicaID]) throws {
        var voters = try Voters(obstacles)
        voters.run(seconds: 8)
        #expect(voters.leaders == leaders)
        #expect(voters.benches.filter(\.centre.isLeader).map(\.centre.replica.id) == leaders.suffix(1))
    }

    @Test func theFirstVoterThatCompletesItsIndexGetsLeadership() throws {
        var voters = try Voters([.incompleteIndex, .incompleteIndex, .incompleteIndex])
        voters.run(seconds: 2)
        voters.obstacles[2] = nil
        voters.benches[2].appliesAtOnce = true
        voters.benches[2].give(.indexed)
        voters.run(seconds: 1)
        #expect(voters.leaders == [1, 3])
        #expect(voters.benches[2].centre.openTerm != nil)
    }

    /// Each voter believes that the others are healthier.
    @Test func wrongReportsGiveEachVoterOneElectionAMinute() throws {
        var voters = try Voters([.incompleteIndex, .incompleteIndex, .incompleteIndex])
        voters.hideObstacles = true
        voters.run(seconds: 59)
        #expect((2...4).contains(voters.leaders.count), "\(voters.leaders)")
        let before = voters.leaders.count
        voters.run(seconds: 3)
        #expect((1...3).contains(voters.leaders.count - before), "\(voters.leaders)")
    }

    /// The voter can have restarted without its index.
    @Test func aReportEndsWithItsConnection() throws {
        var bench = try CentreBench(voters: [1, 2, 3])
        bench.lead()
        func tick() {
            for _ in 0..<3 {
                bench.give(.tick)
                bench.answerAsSecond()
            }
        }
        bench.give(.reported(2, nil), .unreachable(2), .strays([1]))
        tick()
        #expect(bench.centre.isCaughtUp(2) && bench.centre.replica.transferTarget == nil)
        bench.give(.reported(2, nil))
        #expect(bench.centre.replica.transferTarget == 2)
    }

    @Test func aLeaderWithAWrongClockChoosesTheVoterWithAnIndex() throws {
        var voters = try Voters([nil, .incompleteIndex, nil])
        voters.run(seconds: 1)
        let right = voters.benches[0].moment.wallMilliseconds
        voters.benches[0].ahead = 2 * 86_400_000
        voters.benches[0].give(.clockHeard(9, wallMilliseconds: right))
        voters.run(seconds: 1)
        #expect(voters.leaders == [1, 3])
    }
}
