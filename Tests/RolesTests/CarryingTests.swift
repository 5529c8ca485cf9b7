import Records
import Roles
import Testing
import Uplink
import Vault
import Wire

/// A node that delivers, fetches and compares the log of another seat of its territory.
struct CarryingTests {
    private let log = CarryingBench.log(["a", "b", "c", "d"])
    private let owner = Session(2)

    @Test func aNodeDeliversTheLogOfAnAbsentSeat() throws {
        var bench = try CarryingBench(copy: log)
        bench.submit("own")
        bench.connect()
        #expect(bench.frontiers == [5, 2] && bench.centre.seats[0].digest == CarryingBench.end(of: log).digest)
        #expect(bench.role.state.formers.first?.frontier?.index == 5)
    }

    @Test func aCorrectionWaitsUntilTheConnectedPartnerHasDeliveredItsOpening() throws {
        var bench = try CarryingBench(copy: log)
        bench.knowOpening("c", at: 4)
        bench.submit("before")
        bench.submit("correction", of: "c")
        bench.centre.link(owner)
        bench.connect()
        bench.pass(4_000)
        #expect(bench.frontiers == [0, 2])
        var chain = CarryingBench.end(of: [])
        bench.centre.give(.received(owner, .batch(CentreBench.batch(after: &chain, entries: Array(log[..<4])))))
        bench.pass(4_000)
        #expect(bench.frontiers == [4, 3])
    }

    @Test func twoLogsThatCorrectEachOthersRecordsAreDeliveredInTheOrderOfTheOpenings() throws {
        var other = TerritoryBench()
        _ = other.submit(TerritoryBench.draft("a"), TerritoryBench.draft("own"))
        _ = other.submit(TerritoryBench.draft("theirs", act: .correct, of: "own"))
        var bench = try CarryingBench(copy: [other.log[0].bytes, other.log[2].bytes])
        bench.knowOpening("a", at: 1)
        bench.submit("mine", of: "a")
        bench.submit("own")
        bench.connect()
        let ends = bench.sent.compactMap { message -> String? in
            if case .carried(let piece) = message { return "copy \(piece.last)" }
            if case .batch(let batch) = message { return "own \(Int(batch.first) + batch.entries.count - 1)" }
            return nil
        }
        #expect(ends.filter { $0 != "own 1" } == ["copy 1", "own 3", "copy 2"] && bench.frontiers == [2, 3])
    }

    @Test func nothingIsDeliveredForAConnectedSeatUntilItsSessionEnds() throws {
        var bench = try CarryingBench(copy: log)
        bench.centre.link(owner)
        bench.connect()
        bench.submit("own")
        #expect(bench.frontiers == [0, 2] && bench.carried.isEmpty)
        bench.centre.give(.linkDown(owner))
        bench.pass(500)
        #expect(bench.frontiers == [5, 2])
    }

    @Test func aReturningOwnerWaitsForTheBatchUnderWayAndKeepsItsSession() throws {
        var bench = try CarryingBench(copy: log)
        bench.centre.appliesAtOnce = false
        bench.connect()
        #expect(bench.carried.count == 1)
        bench.centre.link(owner, last: 5, digest: CarryingBench.end(of: log).digest)
        bench.centre.appliesAtOnce = true
        bench.centre.give(.applied(bench.centre.applyHeld()))
        bench.pass(1_000)
        let welcome = bench.centre.sent(owner).compactMap { if case .welcome(let one) = $0 { one } else { nil } }
        #expect(welcome.map(\.frontier.index) == [2] && bench.frontiers == [2, 1])

        var chain = CarryingBench.end(of: log.prefix(2))
        let previous = chain.digest
        let rest = CentreBench.batch(after: &chain, entries: Array(log[2...]))
        let late = BundledBatch(author: 2, first: 3, previous: previous, digest: rest.digest, entries: rest.entries)
        bench.centre.give(.received(bench.session, .carried(late)), .received(owner, .batch(rest)))
        #expect(bench.centre.frontiers(owner) == [5])
        #expect(!bench.centre.isClosed(owner) && !bench.centre.isClosed(bench.session))
    }

    @Test func aNodeOfAnotherTerritoryDeliversNothing() throws {
        let end = CarryingBench.end(of: log)
        let whole = UplinkMessage.carried(
            BundledBatch(
                author: 2, first: 1, previous: CarryingBench.end(of: []).digest, digest: end.digest, entries: log))
        var bench = try CentreBench(territories: 2) { $0[0].territory = "KZ-71" }
        bench.give()
        bench.link(owner, place: 1)
        bench.give(.received(owner, whole))
        #expect(
            bench.seats[0].frontier == 0 && !bench.sent(owner).contains { if case .logs = $0 { true } else { false } })
    }

    @Test func entriesThatDoNotMatchTheirDigestAreRefusedAndTheOwnLogContinues() throws {
        var bench = try CarryingBench(copy: log)
        bench.copy[1] = bench.copy[2]
        bench.connect { $0.sent.contains { if case .copies = $0 { true } else { false } } }
        let forged = BundledBatch(
            author: 2, first: 1, previous: CarryingBench.end(of: []).digest, digest: CarryingBench.end(of: log).digest,
            entries: bench.copy)
        bench.centre.give(.received(bench.session, .carried(forged)))
        bench.settle()
        #expect(bench.frontiers == [0, 1] && !bench.centre.isClosed(bench.session))
    }

    @Test func aNewCopyBeginsWithTheKeysAndIsFilledFromTheCentre() throws {
        var bench = try CarryingBench(copy: nil)
        bench.archive(log)
        bench.connect { $0.role.lacksCopiedEntries }
        #expect(bench.role.state.formers.isEmpty, "the first list has no keys")
        bench.settle()
        #expect(bench.copy == log && !bench.role.lacksCopiedEntries && bench.restarts == 0)
        #expect(bench.role.state.formers.map(\.kind) == [.partner] && bench.role.state.formers[0].name == "kz-75-1")
    }

    @Test(arguments: [["x"], ["x", "y"], ["x", "y", "z", "w"]])
    func aCopyOfAnotherBranchIsQuarantinedFromTheFirstDifference(branch: [String]) throws {
        let other = CarryingBench.log(["a", "b"] + branch)
        var bench = try CarryingBench(copy: log)
        bench.archive(other)
        bench.connect()
        #expect(bench.copy == Array(log[..<3]) && bench.aside == Array(log[3...]))
        #expect(bench.restarts == 1 && bench.role.state.mustRebuildIndex && bench.carried.isEmpty)
        #expect(bench.frontiers == [EntryIndex(other.count), 1])
    }

    @Test func theRestOfAnEndedLogIsQuarantined() throws {
        var bench = try CarryingBench(copy: log)
        bench.archive(Array(log[..<2]))
        bench.endOther()
        bench.connect()
        #expect(bench.aside == Array(log[2...]) && bench.restarts == 1)
        #expect(bench.role.state.formers.map(\.kind) == [.ended])
    }

    @Test(arguments: [true, false]) func aLogDoesNotEndBeforeItsLongerCopyIsDelivered(partnerComes: Bool) throws {
        var bench = try CarryingBench(copy: log)
        let request = Reseat(
            cluster: CentreBench.cluster, version: UplinkLimits.version, author: 2, last: 3, cause: .behind,
            treeSeed: try #require(Secret([UInt8](repeating: 3, count: Secret.byteCount))), wallMilliseconds: 1)
        bench.centre.give(.linkUp(owner, CentrePeer(name: "kz-75-1", territory: "KZ-75"), pass: []))
        bench.centre.give(.received(owner, .reseat(request)))
        func isGranted() -> Bool {
            bench.centre.immediateEffects.contains { if case .reseat = $0 { true } else { false } }
        }
        bench.pass(1_000)
        #expect(!isGranted())
        if partnerComes {
            bench.connect { $0.frontiers[0] > 0 }
            bench.centre.now += 5_500
            bench.centre.give(.tick)
            #expect(!isGranted() && bench.centre.centre.deliveries[CarryingBench.other]?.waiting == 3)
        }
        bench.pass(partnerComes ? 1_000 : 6_000)
        #expect(isGranted() && bench.frontiers[0] == (partnerComes ? 5 : 0))
    }

    @Test func aRecoveredCentreAsksTheSurvivorOnlyAfterTheOwnerHadTimeToConnect() throws {
        var recovery = NumberRecovery(generation: 2, downlink: 0, own: 0, told: nil, isWaived: false)
        recovery.isSkipped = true
        var bench = try CarryingBench(copy: log, gathering: recovery)
        bench.connect()
        bench.pass(UplinkLimits.deadMilliseconds - 500)
        #expect(bench.frontiers == [0, 1] && bench.centre.seats[0].awaitsReport)
        bench.pass(1_000)
        #expect(bench.frontiers == [5, 1] && !bench.centre.seats[0].isAwaited)

        bench.centre.link(owner)
        #expect(bench.centre.sent(owner).contains { if case .recovered = $0 { true } else { false } })
    }
}
