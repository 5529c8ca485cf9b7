import Consensus
import Records
import Roles
import Testing
import Uplink
import Vault
import Wire

/// Order in which batches and operations enter the log.
@Suite struct CentreQueueTests {
    private let query = OwnAct.access(
        AccessEntry(officer: "root@socket", action: "person.find", subjects: [7], position: 1, block: nil))

    private static func entries(_ count: Int, bytes: Int) -> [[UInt8]] {
        Array(repeating: [UInt8](repeating: 1, count: bytes), count: count)
    }

    /// Returns a leading centre with `lines` sessions, numbered from 1.
    private func bench(lines: Int) throws -> CentreBench {
        var bench = try CentreBench(territories: lines)
        bench.give(.tick)
        for place in 0..<lines { bench.link(Session(UInt64(place + 1)), place: place) }
        return bench
    }

    /// Sends batches on one connection, each with six entries and 900 kB.
    private func send(_ count: Int, of place: Int, _ chains: inout [LogChain], _ bench: inout CentreBench) {
        for _ in 0..<count {
            let batch = CentreBench.batch(
                after: &chains[place], entries: Self.entries(6, bytes: 150_000), by: bench.seats[place].author)
            bench.give(.received(Session(UInt64(place + 1)), .batch(batch)))
        }
    }

    private func authors(toApplyIn bench: CentreBench) -> [UInt32] {
        bench.toApply.compactMap { entry in
            guard case .proposal(let bytes) = entry.payload, let proposal = try? Proposal(decoding: bytes),
                case .batch(let batch) = proposal.payload
            else { return nil }
            return batch.author.number
        }
    }

    @Test func theConnectionWithTheLowestShareGoesFirst() throws {
        var bench = try bench(lines: 3)
        var chains = bench.seats.map { LogChain.genesis(cluster: CentreBench.cluster, author: $0.author.number) }
        bench.appliesAtOnce = false
        // The first connection has the log to itself. Then two more connections follow, and all three wait for room.
        send(4, of: 0, &chains, &bench)
        #expect(authors(toApplyIn: bench) == [2, 2, 2, 2, 2, 2])
        send(3, of: 1, &chains, &bench)
        send(3, of: 2, &chains, &bench)
        bench.give(.applied(bench.applyHeld()))
        #expect(authors(toApplyIn: bench).sorted() == [2, 2, 3, 3, 4, 4], "the three lines share the room")
        for _ in 0..<12 { bench.give(.applied(bench.applyHeld())) }
        #expect(bench.seats.map(\.frontier) == [24, 18, 18])
    }

    @Test func batchesThatFitAreProposedInOrderOfArrival() throws {
        var bench = try bench(lines: 2)
        var chains = bench.seats.map { LogChain.genesis(cluster: CentreBench.cluster, author: $0.author.number) }
        bench.appliesAtOnce = false
        for place in [1, 1, 0] {
            let batch = CentreBench.batch(
                after: &chains[place], entries: Self.entries(2, bytes: 10_000), by: bench.seats[place].author)
            bench.give(.received(Session(UInt64(place + 1)), .batch(batch)))
        }
        #expect(authors(toApplyIn: bench) == [3, 3, 2])
    }

    /// Other callers then wait only for a piece, not for the whole batch.
    @Test func aLargeBatchIsProposedInPiecesOverSeveralTurns() throws {
        var bench = try bench(lines: 1)
        var chain = LogChain.genesis(cluster: CentreBench.cluster, author: CentreBench.territory.number)
        bench.appliesAtOnce = false
        let batch = CentreBench.batch(after: &chain, entries: Self.entries(60, bytes: 10_000))
        let turn = bench.centre.step([.received(Session(1), .batch(batch))], moment: bench.moment)
        let first = turn.persist.flatMap(\.entries)
        func bytes(_ entries: [RaftEntry]) -> Int { entries.reduce(0) { $0 + $1.cost } }
        #expect(
            bytes(first) > 0 && bytes(first) < CentreTurnLimits.pieceBytes + 12_000, "one entry may exceed the limit")
        let second = bench.centre.step([.submit(Ticket(1), [query])], moment: bench.moment)
        let beside = bytes(second.persist.flatMap(\.entries))
        #expect(beside > 10_000, "the backlog continues")
        #expect(
            beside < CentreTurnLimits.pieceBytesBesideActs + 12_000,
            "the act waits only for a small piece of the backlog")
        bench.give((turn.persist + second.persist).map { .stored($0.token) })
        for _ in 0..<30 where bench.seats[0].frontier < 60 { bench.give(.applied(bench.applyHeld())) }
        bench.give(.applied(bench.applyHeld()))
        #expect(bench.seats[0].frontier == 60)
        #expect(bench.frontiers(Session(1)).last == 60)
        #expect(bench.answers(Ticket(1)).count == 1)
    }

    /// An operation is applied after all earlier proposals, so this limits its wait.
    @Test func proposalsUnderWayStayWithinTheLimit() throws {
        var bench = try bench(lines: 1)
        var chain = LogChain.genesis(cluster: CentreBench.cluster, author: CentreBench.territory.number)
        bench.appliesAtOnce = false
        let batch = CentreBench.batch(after: &chain, entries: Self.entries(300, bytes: 10_000))
        bench.give(.received(Session(1), .batch(batch)))
        let underWay = bench.toApply.reduce(0) { $0 + $1.cost }
        #expect(underWay > CentreTurnLimits.proposedBytes - CentreTurnLimits.pieceBytes)
        #expect(underWay <= CentreTurnLimits.proposedBytes + 1_000)
    }

    /// Every entry of the log costs a write on each voter, so waiting operations share one.
    @Test func actsThatWaitForEarlierOnesShareTheNextEntry() throws {
        var bench = try bench(lines: 1)
        func written(_ tickets: ClosedRange<UInt64>) -> [LogWrite] {
            bench.centre.step(tickets.map { .submit(Ticket($0), [query]) }, moment: bench.moment).persist
        }
        #expect(written(1...3).flatMap(\.entries).count == 1, "three acts of one turn share an entry")
        #expect(written(4...5).isEmpty, "two acts wait while three are uncommitted")
        let second = written(6...6)
        #expect(second.flatMap(\.entries).count == 1, "three acts no longer wait")
        #expect(written(7...7).isEmpty, "one act waits while six are uncommitted")
        // Operations wait for the commit of earlier ones, but not until they are applied.
        let stored = second.map { CentreInput.stored($0.token) }
        #expect(bench.centre.step(stored, moment: bench.moment).apply.flatMap(\.entries).count == 2)
        #expect(bench.centre.step([], moment: bench.moment).persist.flatMap(\.entries).count == 1)
    }

    /// A leader waits until its followers have stored entries, but nothing waits until they have applied them.
    @Test func aFollowerCollectsCommittedEntriesUntilATickAtTheLatest() throws {
        var bench = try CentreBench(voters: [1, 2, 3])
        var stored: [CentreInput] = []
        func step(_ inputs: [CentreInput]) -> Int {
            let turn = bench.centre.step(stored + inputs, moment: bench.moment)
            stored = turn.persist.map { .stored($0.token) }
            return turn.apply.flatMap(\.entries).count
        }
        func entry(_ number: UInt64, bytes: Int = 100) -> CentreInput {
            let previous = LogPosition(index: LogIndex(number - 1), term: number == 1 ? 0 : 1)
            let entry = RaftEntry(
                index: LogIndex(number), term: 1, payload: .proposal([UInt8](repeating: 1, count: bytes)))
            let append = RaftMessage.Append(
                previous: previous, entries: [entry], commit: previous.index, acknowledged: previous.index)
            return .peer(RaftMessage(from: 2, to: 1, term: 1, body: .append(append)))
        }
        #expect(step([entry(1)]) == 0)
        #expect(step([entry(2)]) == 0, "few committed bytes wait")
        #expect(step([entry(3)]) == 0)
        #expect(step([.tick]) == 2)
        #expect(step([entry(4, bytes: CentreTurnLimits.gatheredBytes)]) == 0)
        #expect(step([entry(5)]) == 2, "many committed bytes do not wait for a tick")
    }

    /// The data were read before the audit entry, so earlier entries need not be applied.
    @Test func anAuditedReadIsAnsweredAtCommit() throws {
        var bench = try bench(lines: 1)
        bench.appliesAtOnce = false
        let seen = AccessEntry(officer: "root@socket", action: "person.find", subjects: [7], position: 1, block: nil)
        bench.give(.submit(Ticket(8), [query]), .submit(Ticket(9), [.look(seen)]))
        let committed = bench.immediateEffects.compactMap { effect -> Ticket? in
            if case .committed(let ticket) = effect { ticket } else { nil }
        }
        #expect(committed == [Ticket(9)])
        #expect(bench.answers(Ticket(8)).isEmpty)
        bench.give(.applied(bench.applyHeld()))
        #expect(bench.answers(Ticket(8)).count == 1)
    }

    /// A node without a quorum must not release personal data.
    @Test func anAuditedReadIsNotAnsweredWithoutALeader() throws {
        var bench = try CentreBench()
        let seen = AccessEntry(officer: "root@socket", action: "person.find", subjects: [7], position: 1, block: nil)
        let turn = bench.centre.step([.submit(Ticket(9), [.look(seen)])], moment: bench.moment)
        #expect(!turn.immediateEffects.contains { if case .committed = $0 { true } else { false } })
    }

    @Test func manyConnectionsShareTheCentresMemory() throws {
        let bench = try bench(lines: 8)
        let windows = (1...8).flatMap { number in
            bench.sent(Session(UInt64(number))).compactMap { message -> UInt32? in
                if case .welcome(let welcome) = message { welcome.windowBytes } else { nil }
            }
        }
        #expect(windows.count == 8)
        #expect(windows.first == UplinkLimits.windowBytes)
        #expect(windows.last == UInt32(CentreTurnLimits.windowBytes / 8))
    }
}
