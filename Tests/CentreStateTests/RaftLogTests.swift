@testable import Consensus
import CentreState
import Foundation
import Records
import Roles
import Simulation
import Storage
import TestSupport
import Testing
import Uplink
import Vault
import Wire

/// Tests of the Raft log's files. After any crash, acknowledged entries can be read, and damage by the disk is found
/// and named.
struct RaftLogTests {
    /// Returns forty bytes that no other entry has.
    private static func payload(_ number: Int) -> [UInt8] { [UInt8](repeating: UInt8(number), count: 40) }

    /// Creates a log of ten entries, each written in its own turn.
    private func fixture(membershipAt: Int? = nil, segmentBytes: Int = RaftSegment.bytes) throws -> RaftLogFixture {
        let fixture = try RaftLogFixture(segmentBytes: segmentBytes)
        for number in 1...10 {
            try fixture.write(
                [
                    number == membershipAt
                        ? .membership(Membership(voters: [1], learners: [5])) : .proposal(Self.payload(number))
                ], term: number < 6 ? 1 : 2)
        }
        return fixture
    }

    /// Random turns with restarts, kills and power losses between them. The log is compared with an array of entries.
    @Test(arguments: 0..<60) func syncedEntriesSurviveEveryCrash(seed: UInt64) throws {
        var dice = SplitMix(seed: seed)
        let fixture = try RaftLogFixture(segmentBytes: dice.magnitude(from: 500, to: 20_000))
        var term: Term = 1
        for _ in 0..<150 {
            let image = fixture.image
            if dice.chance(perMille: 100) { term = term.next }
            var payloads: [RaftEntry.Payload] = (0..<dice.spread(from: 0, to: 12)).map { _ in
                .proposal([UInt8](repeating: UInt8(dice.next(below: 256)), count: dice.spread(from: 0, to: 900)))
            }
            if dice.chance(perMille: 100) {
                payloads.append(.membership(Membership(voters: [1], learners: [ReplicaID(dice.next() >> 1 | 2)])))
            }
            let truncates = !image.entries.isEmpty && dice.chance(perMille: 100)
            let from = truncates ? dice.pick(image.entries).index : nil
            if truncates { term = term.next }
            let last = (from?.previous ?? image.last).advanced(by: payloads.count)
            let cuts = last > image.base.mark.index && dice.chance(perMille: 150)
            let gap = image.base.mark.index.distance(to: last)
            try fixture.write(
                truncateFrom: from, payloads, term: term,
                compact: cuts ? image.base.mark.index.advanced(by: dice.next(in: 1...max(1, gap))) : nil,
                synced: dice.chance(perMille: 700))
            guard dice.chance(perMille: 150) else { continue }
            if dice.chance(perMille: 500) {
                let old = [UInt8](repeating: UInt8(dice.next(below: 2)), count: dice.next(below: 3_000))
                try fixture.losePower(keeping: dice.spread(from: 0, to: 3_000), then: old)
            }
            try fixture.reopen()
            #expect(fixture.log.mended.isEmpty)
            #expect(try fixture.isAsExpected(), "seed \(seed)")
        }
    }

    /// A reused file contains old frames after its end. They must never be read as new ones.
    @Test func filesOfOldSegmentsAreReused() throws {
        let fixture = try RaftLogFixture(segmentBytes: 4_000)
        for number in 1...200 {
            try fixture.write([.proposal(Self.payload(number))], compact: LogIndex(UInt64(max(0, number - 20))))
            if number == 150 { try fixture.reopen() }
        }
        #expect(try fixture.segments.count <= 3)
        try fixture.reopen()
        #expect(try fixture.isAsExpected())
    }

    @Test func compactedEntriesAreNoLongerReturned() throws {
        let fixture = try fixture(segmentBytes: 300)
        let entries = try fixture.log.entries(from: 2, through: 9)
        #expect(entries.map(\.index) == (2...9).map { LogIndex(UInt64($0)) })
        try fixture.write([], compact: 9)
        #expect(try fixture.log.entries(from: 2, through: 9).isEmpty)
        #expect(try fixture.log.entries(from: 2, through: 10).map(\.index) == [10])
    }

    @Test func readingStopsAtItsLimitButReturnsAtLeastOneEntry() throws {
        let fixture = try fixture()
        #expect(try fixture.log.entries(from: 3, through: 10, costLimit: 1).map(\.index) == [3])
        #expect(try fixture.log.entries(from: 3, through: 10, costLimit: 400).map(\.index) == [3, 4, 5])
        #expect(try fixture.log.entries(from: 11, through: 12).isEmpty)
    }

    @Test func aDamagedEntryIsNamedWhenReadAndAtTheStart() throws {
        let fixture = try fixture()
        try fixture.damage(Self.payload(7))
        #expect { try fixture.log.entries(from: 5, through: 10) } throws: { "\($0)".contains("entry 7") }
        // The entry is not applied, so the node must not vote as if it held the entry.
        #expect { try fixture.reopen(applied: 4) } throws: { error in
            "\(error)".contains("entry 7 of the Raft log is not what was written")
                && (error as? StorageError)?.isFatal == true
        }
    }

    @Test func damagedAppliedEntriesAreCutAwayAndLaterOnesStay() throws {
        let fixture = try fixture(membershipAt: 2)
        try fixture.damage(Self.payload(4))
        try fixture.damage(Self.payload(8))
        try fixture.reopen(applied: 8)
        #expect(fixture.log.mended == [4...4, 8...8])
        let stored = fixture.log.stored(applied: 8)
        #expect(
            stored.base
                == SnapshotHead(
                    mark: LogPosition(index: 8, term: 2), membership: Membership(voters: [1], learners: [5])))
        #expect(stored.last == 10 && stored.hardState == fixture.image.hardState)
        #expect(try fixture.log.entries(from: 1, through: 10).map(\.index) == [9, 10])
        try fixture.reopen(applied: 8)
        #expect(fixture.log.mended.isEmpty)
    }

    @Test func aDamagedChangeOfMembershipIsNeverCutAway() throws {
        let fixture = try fixture(membershipAt: 4)
        try fixture.damage(Membership(voters: [1], learners: [5]).bytes)
        #expect { try fixture.reopen(applied: 8) } throws: { ($0 as? StorageError)?.isFatal == true }
    }

    /// The head of the segment is lost, too. The next segment's head repeats all of it except the entries.
    @Test func aMissingSegmentCostsOnlyItsEntries() throws {
        let fixture = try fixture(membershipAt: 2, segmentBytes: 500)
        let segments = try fixture.segments
        #expect(segments.count > 3)
        try FileManager.default.removeItem(atPath: fixture.path + "/" + segments[1])
        let stored = fixture.log.stored(applied: 0)
        #expect { try fixture.reopen(applied: 1) } throws: {
            "\($0)".contains("is not what was written")
        }
        try fixture.reopen(applied: 10)
        let missing = try #require(fixture.log.mended.last)
        #expect(fixture.log.stored(applied: 0).hardState == stored.hardState)
        #expect(fixture.log.stored(applied: 0).base.mark.index == missing.upperBound)
        #expect(fixture.log.stored(applied: 0).base.membership == Membership(voters: [1], learners: [5]))
    }

    /// A later frame proves that the damaged one had been synced.
    @Test func aLostSyncedTurnIsNotTakenForTheEndOfTheLog() throws {
        let fixture = try fixture()
        let url = URL(fileURLWithPath: fixture.log.written.file)
        var bytes = try Data(contentsOf: url)
        let place = try #require(bytes.range(of: Data(Self.payload(8)))).lowerBound
        // This also destroys the header, which gives the position of the next frame.
        bytes.replaceSubrange(place - 60..<place, with: Data(count: 60))
        try bytes.write(to: url)
        #expect { try fixture.reopen(applied: 10) } throws: { ($0 as? StorageError)?.isFatal == true }
    }

    @Test func theLogOfAnotherNodeIsRefused() throws {
        let fixture = try fixture()
        let other = FileOwner(cluster: RaftLogFixture.owner.cluster, node: "territory KZ-75")
        #expect { try RaftStore(folder: fixture.path, owner: other, applied: 0) } throws: { error in
            if case .foreign? = error as? StorageError { true } else { false }
        }
    }
}

/// Tests of the log together with the centre's store.
struct RaftStoreTests {
    private static let entry = RaftEntry(index: 1, term: 3, payload: .proposal([7, 7]))
    private static let seat = CentreSeat(
        author: AuthorNumber(2), name: "kz-75-1", territory: "KZ-75", seat: 1, frontier: 0,
        digest: LogChain.genesis(cluster: CentreFixture.cluster, author: 2).digest, pass: [1, 2], previousPass: [3],
        passUsed: false, downlinkTaken: 9)

    private func write(to fixture: CentreFixture) throws {
        let write = LogWrite(
            token: 1, install: nil, truncateFrom: nil, entries: [Self.entry],
            hardState: HardState(term: 3, vote: 1, last: 1), compact: nil)
        try fixture.log.commit([write], seats: [Self.seat], synced: true)
    }

    private func start(_ fixture: CentreFixture) throws -> CentreStart {
        try fixture.store.load(
            fixture.log, replica: 1, limits: ReplicaLimits(), opening: .started(nonceSalt: 1, software: "test"))
    }

    @Test func aMissingLogStopsTheNode() throws {
        let fixture = try CentreFixture()
        try write(to: fixture)
        #expect {
            try fixture.reopen { try FileManager.default.removeItem(atPath: fixture.logPath) }
        } throws: { "\($0)".contains("the Raft log is missing") && ($0 as? StorageError)?.isFatal == true }
    }

    @Test func theDownlinkPositionOfASeatNeverGoesBack() throws {
        let fixture = try CentreFixture()
        _ = try fixture.seat("KZ-75")
        try write(to: fixture)
        var older = Self.seat
        (older.downlinkTaken, older.pass) = (4, [5])
        try fixture.log.commit([], seats: [older], synced: false)
        let seats = try start(fixture).seats
        #expect(seats.map(\.downlinkTaken) == [9] && seats.map(\.pass) == [[5]])
    }

    /// A node cuts its log by length. It must know the length after a restart, too.
    @Test func aRestartKnowsTheLengthOfTheLog() throws {
        let fixture = try CentreFixture()
        let entries = (1...40).map {
            RaftEntry(index: LogIndex($0), term: 1, payload: .proposal([UInt8](repeating: 1, count: 1_000)))
        }
        for entry in entries {
            try fixture.log.commit(
                [
                    LogWrite(
                        token: 1, install: nil, truncateFrom: nil, entries: [entry],
                        hardState: HardState(term: 1, vote: 1, last: entry.index), compact: nil)
                ], seats: [], synced: false)
        }
        _ = try fixture.store.apply(entries.prefix(30).map { .nothing($0.mark) })
        try fixture.reopen()
        let start = try fixture.store.load(
            fixture.log, replica: 1, limits: ReplicaLimits(), opening: .started(nonceSalt: 1, software: "test"),
            logStep: 10_000)
        #expect(start.log.steps == [9, 18, 27])
    }
}

/// Tests of the store after a recovery of the centre from one node.
struct RecoveryEntryTests {
    @Test func aRecoveredNodeIsSeatedAndLaterNumbersAreGreater() throws {
        let fixture = try CentreFixture()
        _ = try fixture.seat("KZ-75")
        #expect(try fixture.store.generation() == 0)
        try fixture.own(
            .control(
                .recovered(
                    Recovery(
                        generation: 1, number: 70, name: "centre-3", address: "10.0.0.3:7510", kept: 12,
                        officer: "operator"))))
        #expect(try fixture.store.generation() == 1)
        let member = try #require(try fixture.store.members().first { $0.replica == 70 })
        #expect(member.name == "centre-3" && member.address == "10.0.0.3:7510")
        #expect(try fixture.seat("KZ-10").author.number > 70)
    }
}
