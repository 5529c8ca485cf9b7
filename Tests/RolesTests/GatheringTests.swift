import Basics
import Records
import Roles
import Testing
import Uplink
import Vault
import Wire

/// Recovery of confirmed numbers by a centre that has lost data.
@Suite struct GatheringTests {
    private static let entries = (1...3).map {
        EntryCodec.encode(
            Entry(
                stamp: Stamp(bits: $0), seen: 0,
                body: .control(.started(nonceSalt: $0, software: "test"))))
    }

    private func recovering() throws -> CentreBench {
        var bench = try CentreBench(
            gathering: NumberRecovery(generation: 1, downlink: 4, own: 9, told: nil, isWaived: false))
        bench.give(.tick)
        return bench
    }

    private func tell(_ through: UInt64) -> UplinkMessage {
        .told(ReceivedNumbers(author: CentreBench.territory.number, through: through, items: [], isLast: true))
    }

    @Test func batchesWaitUntilTheNodeHasReportedItsReceivedNumbers() throws {
        var bench = try recovering()
        bench.seats[0].downlinkLast = 4
        bench.link(Session(1))
        let asked = RecoveryNotice(
            generation: 1, author: CentreBench.territory.number, frontier: 0, downlink: 4, own: 9)
        #expect(bench.sent(Session(1)).contains(.recovered(asked)))
        var chain = LogChain.genesis(cluster: CentreBench.cluster, author: CentreBench.territory.number)
        bench.give(.received(Session(1), .batch(CentreBench.batch(after: &chain, entries: Self.entries))))
        #expect(bench.frontiers(Session(1)) == [], "the batch waits for the report")
        bench.give(.received(Session(1), tell(2)))
        #expect(
            bench.frontiers(Session(1)).contains(2),
            "entries with a received number come first: \(bench.frontiers(Session(1)))")
        #expect(bench.frontiers(Session(1)).max() == 3, "the other entries follow, because no other report is missing")
        #expect(bench.centre.seats.awaited.isEmpty)
    }

    @Test func entriesWithoutANumberWaitForTheReportsOfAllNodes() throws {
        var bench = try recovering()
        let other = CentreSeat(
            author: AuthorNumber(3), name: "kz-10-1", territory: "KZ-10", seat: 1, frontier: 0,
            digest: LogChain.genesis(cluster: CentreBench.cluster, author: 3).digest)
        bench.seats.append(other)
        bench.seats[1].gathering = bench.seats[0].gathering
        bench.give(.submit(Ticket(9), [.control(.started(nonceSalt: 1, software: "test"))]))
        bench.link(Session(1))
        var chain = LogChain.genesis(cluster: CentreBench.cluster, author: CentreBench.territory.number)
        bench.give(.received(Session(1), .batch(CentreBench.batch(after: &chain, entries: Self.entries))))
        bench.give(.received(Session(1), tell(2)))
        #expect(bench.frontiers(Session(1)).max() == 2, "\(bench.frontiers(Session(1)))")
        #expect(bench.centre.seats.awaited == [AuthorNumber(3)])
        let reads = bench.immediateEffects.contains { if case .readDownlink = $0 { true } else { false } }
        #expect(!reads, "the downlink waits")
        // An operator decides not to wait for the other node.
        bench.seats[1].gathering?.isWaived = true
        bench.give(.submit(Ticket(10), [.control(.started(nonceSalt: 2, software: "test"))]))
        #expect(bench.frontiers(Session(1)).max() == 3)
        let read = bench.immediateEffects.contains {
            if case .readDownlink(Session(1), _, _, _) = $0 { true } else { false }
        }
        #expect(read, "the downlink continues")
    }

    @Test func afterSkippedNumbersANodeWaitsForItsOwnReportAlone() throws {
        var gathering = NumberRecovery(generation: 1, downlink: 4, own: 9, told: nil, isWaived: false)
        gathering.isSkipped = true
        var bench = try CentreBench(gathering: gathering)
        bench.give(.tick)
        var other = CentreSeat(
            author: AuthorNumber(3), name: "kz-10-1", territory: "KZ-10", seat: 1, frontier: 0,
            digest: LogChain.genesis(cluster: CentreBench.cluster, author: 3).digest)
        other.gathering = gathering
        bench.seats.append(other)
        bench.give(.submit(Ticket(9), [.control(.started(nonceSalt: 1, software: "test"))]))
        bench.link(Session(1))
        var chain = LogChain.genesis(cluster: CentreBench.cluster, author: CentreBench.territory.number)
        bench.give(.received(Session(1), .batch(CentreBench.batch(after: &chain, entries: Self.entries))))
        #expect(bench.frontiers(Session(1)) == [])
        bench.give(.received(Session(1), tell(2)))
        #expect(bench.frontiers(Session(1)).max() == 3 && bench.centre.seats.awaited == [AuthorNumber(3)])
    }

    @Test func aNodeDiscardsLostDownlinkItemsAndRestarts() {
        var bench = TerritoryBench(state: state(downlink: 9))
        _ = bench.run(.linkUp(Session(1)))
        let recovered = RecoveryNotice(generation: 1, author: 4, frontier: 0, downlink: 3, own: 7)
        let turn = bench.run(.received(Session(1), .recovered(recovered)))
        #expect(turn.state?.downlink == 3 && turn.state?.mustRebuildIndex == true && turn.isDurable)
        let given = turn.taken.contains {
            if case .givenUp(LogAddress(author: .centre, index: 7)) = $0 { true } else { false }
        }
        #expect(given, "entries that only the lost centre had are discarded")
        #expect(turn.effectsAfterCommit.contains { if case .restartProcess = $0 { true } else { false } })
    }

    @Test func aNodeReportsItsReceivedNumbers() {
        var bench = TerritoryBench(state: state(downlink: 3))
        _ = bench.run(.linkUp(Session(1)))
        let recovered = RecoveryNotice(generation: 1, author: 4, frontier: 5, downlink: 3, own: 7)
        let turn = bench.run(.received(Session(1), .recovered(recovered)))
        #expect(
            turn.effectsAfterCommit.contains {
                if case .readReceivedNumbers(Session(1), after: 5) = $0 { true } else { false }
            })
        let told = ReceivedNumbers(author: 4, through: 8, items: [[1]], isLast: true)
        let sent = bench.run(.receivedNumbersRead(Session(1), [told]))
        #expect(
            sent.effectsAfterCommit.contains { if case .send(Session(1), .told(told)) = $0 { true } else { false } })
    }

    private func state(downlink: DownlinkPosition) -> TerritoryState {
        var state = Territory.genesis(of: TerritoryBench.seat)
        state.downlink = downlink
        return state
    }
}
