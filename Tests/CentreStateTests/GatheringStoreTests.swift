import CentreState
import Consensus
import Law
import Records
import Roles
import Storage
import StoreBase
import StoreFixtures
import TerritoryShard
import Testing
import Uplink
import Vault
import Wire

/// Tests of confirmed numbers that a lost centre had sent. The recovered centre must assign the same ones.
@Suite struct GatheringStoreTests {
    /// Centre that confirmed two documents and then five more. The part of the log with the five is lost.
    private final class Loss {
        let lost: CentreFixture
        let almaty: TestTerritory
        let shymkent: TestTerritory
        let after: CentreFixture
        /// Last batch of each territory. Only the territory still has it.
        let almatysBatch: Proposal.Payload
        let shymkentsBatch: Proposal.Payload

        init(skipping skipped: UInt32 = 0) throws {
            lost = try CentreFixture()
            almaty = try lost.seat("KZ-75")
            shymkent = try lost.seat("KZ-79")
            for (territory, name) in [(almaty, "a0"), (shymkent, "s0")] {
                Self.register(territory, name)
                try lost.send(territory)
            }
            let kept = lost.history
            for name in ["s1", "s2", "s3"] { Self.register(shymkent, name) }
            shymkentsBatch = shymkent.batch()
            try lost.apply([shymkentsBatch])
            for name in ["a1", "a2"] { Self.register(almaty, name) }
            almatysBatch = almaty.batch()
            try lost.apply([almatysBatch])
            after = try Self.recovered(from: kept, skipping: skipped)
        }

        /// Returns a centre that has only this part of its log left.
        static func recovered(from kept: [[UInt8]], skipping skipped: UInt32 = 0) throws -> CentreFixture {
            let fixture = try CentreFixture(isStarted: false)
            try fixture.replay(kept, inGroupsOf: 3, reopening: false)
            try recover(fixture, generation: 1, skipping: skipped)
            return fixture
        }

        static func recover(_ fixture: CentreFixture, generation: UInt32, skipping skipped: UInt32) throws {
            let recovery = Recovery(
                generation: generation, number: 68 * generation, name: "centre-3", address: "h:1", kept: 9,
                officer: "operator")
            try fixture.own(.control(.recovered(recovery)))
            if skipped > 0 { try fixture.own(.control(SkippedNumbers.entry(UInt64(skipped), after: recovery))) }
        }

        static func register(_ territory: TestTerritory, _ name: String) {
            territory.register(
                "WN-1", name,
                [("wanted_ground", .text("INQ")), ("started", .day(Day(20_515))), ("case_no", .text(name))]
                    + person(iin: nil, "Әбенова", "Әсел"))
        }

        /// Returns the confirmed serials by the entries that received them.
        static func numbers(_ fixture: CentreFixture) throws -> [LogAddress: UInt32] {
            var numbers: [LogAddress: UInt32] = [:]
            for territory in ["KZ-75", "KZ-79"] {
                for receipts in try receipts(fixture, territory) {
                    for (offset, serial) in receipts.confirmed.enumerated() where serial > 0 {
                        numbers[LogAddress(author: receipts.author, index: receipts.first + UInt64(offset))] = serial
                    }
                }
            }
            return numbers
        }

        static func receipts(_ fixture: CentreFixture, _ territory: String) throws -> [Receipts] {
            try fixture.store.downlink(of: territory, from: 1, maximumBytes: 1 << 20).compactMap { bytes in
                guard case .receipts(let receipts) = try DownlinkItem(decoding: bytes) else { return nil }
                return receipts
            }
        }

        func told(_ territory: TestTerritory) throws -> Proposal.Payload { try Self.told(territory, by: lost) }

        /// Returns the report of a territory about the numbers that a lost centre had sent to it.
        static func told(_ territory: TestTerritory, by lost: CentreFixture) throws -> Proposal.Payload {
            let items = try receipts(lost, territory.territory).map { DownlinkItem.receipts($0).encoded() }
            return .told(
                ReceivedNumbers(
                    author: territory.author.number, through: territory.last.index, items: items, isLast: true))
        }

        var awaited: [String] { get throws { try after.store.seats().filter(\.isAwaited).map(\.territory) } }
    }

    @Test func sentNumbersAreRestoredInAnyOrderOfTerritories() throws {
        let loss = try Loss()
        #expect(try loss.awaited == ["KZ-75", "KZ-79"])
        try loss.after.apply([try loss.told(loss.almaty), try loss.told(loss.shymkent)])
        try loss.after.apply([loss.almatysBatch])
        #expect(try loss.awaited == ["KZ-79"])
        try loss.after.apply([loss.shymkentsBatch])
        #expect(try loss.awaited == [])
        #expect(try Loss.numbers(loss.after) == (try Loss.numbers(loss.lost)))
        Loss.register(loss.almaty, "new")
        try loss.after.send(loss.almaty)
        #expect(try Loss.numbers(loss.after)[loss.almaty.last] == 8, "the next number after all sent ones")
    }

    @Test func aTerritoryThatReturnsAfterTwoRecoveriesKeepsItsNumbersAndDelaysNoOther() throws {
        let loss = try Loss(skipping: 1_000)
        let absent = { try loss.after.store.seats().first { $0.territory == "KZ-79" } }
        let first = try #require(try absent())
        #expect(first.isAwaited && !first.holdsNumbersBack)
        try loss.after.apply([try loss.told(loss.almaty), loss.almatysBatch])
        Loss.register(loss.almaty, "new")
        try loss.after.send(loss.almaty)
        #expect(try Loss.numbers(loss.after)[loss.almaty.last] == 1_003)

        try Loss.recover(loss.after, generation: 2, skipping: 1_000)
        let second = try #require(try absent()?.gathering)
        #expect(second.generation == 2 && second.isSkipped && second.own == first.gathering?.own)
        try loss.after.apply([try loss.told(loss.shymkent), loss.shymkentsBatch])
        Loss.register(loss.shymkent, "newer")
        try loss.after.send(loss.shymkent)
        let numbers = try Loss.numbers(loss.after)
        #expect(numbers[loss.shymkent.last] == 2_004)
        for (at, serial) in try Loss.numbers(loss.lost) { #expect(numbers[at] == serial) }
    }

    @Test func twoRecoveriesFromOneBackupSkipDifferentRanges() {
        let (hour, day): (UInt64, UInt64) = (3_600_000, 86_400_000)
        let (first, second) = (
            SkippedNumbers.count(ageMilliseconds: day), SkippedNumbers.count(ageMilliseconds: day + hour)
        )
        #expect(first == 2_728_000 && second - first == 72_000)
        #expect(SkippedNumbers.count(ageMilliseconds: .max) < Int32.max)
    }

    @Test func lateDocumentsAreFoundByTheirNumbersAndLateCorrectionsReachTheOutbox() throws {
        let lost = try CentreFixture()
        let (almaty, shymkent) = (try lost.seat("KZ-75"), try lost.seat("KZ-79"))
        let kept = lost.history
        Loss.register(almaty, "r")
        let started = try #require(almaty.kind("WN-1").field(path: "started")).number
        almaty.amend(
            .correct, "WN-1", record: ("MVD", "r"), "r-c", [Write(field: started, place: 0, value: .day(Day(20_516)))])
        let batch = almaty.batch()
        try lost.apply([batch])

        // The sender submits the document again at the other territory, while the first one is away.
        let after = try Loss.recovered(from: kept, skipping: 1_000)
        try after.apply([try Loss.told(shymkent, by: lost)])
        Loss.register(shymkent, "r")
        try after.send(shymkent)
        let examined = try after.store.outbox.lastNumber()
        try after.apply([try Loss.told(almaty, by: lost), batch])
        #expect(try after.store.records.find("2026/00000001")?.confirmed.serial == 1_001)
        #expect(try after.store.records.lostDocument(with: "2026/00000001") == nil)
        #expect(try after.store.outbox.amendments(after: examined).map { $0 & 0xFFFF_FFFF } == [2])
    }

    @Test func unsentNumbersAreAssignedAgainWithoutGaps() throws {
        let loss = try Loss()
        let nothing = ReceivedNumbers(author: loss.shymkent.author.number, through: 2, items: [], isLast: true)
        try loss.after.apply([try loss.told(loss.almaty), .told(nothing)])
        try loss.after.apply([loss.almatysBatch, loss.shymkentsBatch])
        Loss.register(loss.shymkent, "new")
        try loss.after.send(loss.shymkent)
        let numbers = try Loss.numbers(loss.after)
        #expect(Set(numbers.values) == Set(1...8))
        let before = try Loss.numbers(loss.lost)
        for (at, serial) in before where at.author == loss.almaty.author { #expect(numbers[at] == serial) }
    }

    @Test func aTerritoryThatReportsTooLateIsRenumberedAndNotified() throws {
        let loss = try Loss()
        let waiver = ControlEntry.member(
            action: MemberAction.goesOn, number: 68, name: "centre-3", address: "", officer: "operator")
        try loss.after.own(.control(waiver))
        #expect(try loss.awaited == [])
        try loss.after.apply([try loss.told(loss.almaty), loss.almatysBatch])
        Loss.register(loss.almaty, "new")
        try loss.after.send(loss.almaty)
        #expect(try Loss.numbers(loss.after)[loss.almaty.last] == 3, "no territory had reported this number")
        try loss.after.apply([try loss.told(loss.shymkent), loss.shymkentsBatch])
        let numbers = try Loss.numbers(loss.after)
        #expect(Set(numbers.values).count == numbers.count, "a number was assigned twice: \(numbers)")
        let notices = try loss.after.store.downlink(of: "KZ-79", from: 1, maximumBytes: 1 << 20).compactMap { bytes in
            if case .notice(let notice) = try DownlinkItem(decoding: bytes) { notice } else { nil as Notice? }
        }
        #expect(notices.map(\.code) == ["renumbered"], "\(notices)")
    }

    @Test func aRecordHasTheNumberOfItsOpeningEvenIfACorrectionReturnsFirst() throws {
        let lost = try CentreFixture()
        let (almaty, aktobe, shymkent) = (try lost.seat("KZ-75"), try lost.seat("KZ-10"), try lost.seat("KZ-79"))
        let kept = lost.history
        // KZ-75 and KZ-79 register the same document, and KZ-10 corrects it.
        for territory in [almaty, shymkent] { Loss.register(territory, "r") }
        let started = try #require(aktobe.kind("WN-1").field(path: "started")).number
        aktobe.amend(
            .correct, "WN-1", record: ("MVD", "r"), "r-c",
            [Write(field: started, place: 0, value: .day(Day(20_516)))])
        let (opening, correction, repeated) = (almaty.batch(), aktobe.batch(), shymkent.batch())
        try lost.apply([opening, correction, repeated])
        #expect(try Loss.numbers(lost) == [almaty.last: 1, shymkent.last: 1])

        let after = try Loss.recovered(from: kept)
        try after.apply(try [almaty, aktobe, shymkent].map { try Loss.told($0, by: lost) })
        func numbers() throws -> [UInt32] {
            try after.store.records.list(territory: nil, kind: nil, after: nil, scanned: 9, isNewestFirst: true)
                .lines.map(\.confirmed.serial)
        }
        try after.apply([correction])
        #expect(try numbers() == [2])
        try after.apply([opening])
        #expect(try numbers() == [1])
        try after.apply([repeated])
        #expect(try Loss.numbers(after) == (try Loss.numbers(lost)))
        let record = try #require(try after.store.records.find("2026/00000002"))
        #expect(record.confirmed.serial == 1)
        #expect(record.documents.map(\.confirmed.serial) == [2, 1, 1], "each entry keeps its own number")
    }

    @Test func newReceiptsReplaceOlderOnes() throws {
        let scratch = try Scratch()
        var bench = try StoreBench(scratch)
        _ = try bench.submit((0..<6).map { Fixture.draft($0) })
        func tell(_ first: EntryIndex, _ serials: [UInt32]) throws {
            var turn = TerritoryTurn()
            turn.taken = [
                .receipts(
                    first: LogAddress(author: Fixture.seat.author, index: first), year: 2026, serials: serials,
                    findings: [])
            ]
            try bench.store.commit(turn)
        }
        func known(_ index: EntryIndex) throws -> UInt32? {
            try bench.store.entry(LogAddress(author: Fixture.seat.author, index: index))?.confirmed?.serial
        }
        try tell(1, [11, 12, 13, 14])
        try tell(2, [22, 23])
        #expect(try (1...5).map { try known($0) } == [11, 22, 23, 14, nil])
        try tell(2, [32, 33, 34, 35])
        #expect(try (1...6).map { try known($0) } == [11, 32, 33, 34, 35, nil])
        let told = try bench.store.told(after: 2)
        #expect(told.count == 1 && told[0].isLast && told[0].through == 5)
        let items = try told[0].items.map { try DownlinkItem(decoding: $0) }
        guard case .receipts(let receipts)? = items.first else {
            Issue.record("\(items)")
            return
        }
        #expect(receipts.first == 3 && receipts.confirmed == [33, 34, 35])
        #expect(try bench.store.told(after: 5)[0].items.isEmpty)
    }
}
