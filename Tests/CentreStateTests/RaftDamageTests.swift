@testable import Consensus
import CentreState
import Foundation
import Records
import Roles
import Simulation
import Storage
import Testing
import Vault

/// Tests of what separates lost frames of the Raft log from an interrupted write, and from content that looks like a
/// frame.
struct RaftDamageTests {
    /// Complete frame with a high number and one record, which has the greatest possible index. No text can contain the
    /// frame, because of its zero bytes.
    private static let wholeFrame = Hex.decode(
        "6573524c0d0000000000000000010000000000000000000000000000000100000000000000000000000000000000000000000000"
            + "00000000000000000000000000000000000000000000000000000000de920c8a36d9ca593cc04fd346cc5def0308000000ffffff"
            + "ffffffffff000000")

    /// Writes entries with this content at every place of the segments' files, and reuses the files.
    private func reusedFiles(_ content: [UInt8]) throws -> RaftLogFixture {
        let fixture = try RaftLogFixture(segmentBytes: 4_000)
        for number in 1...120 {
            let payload = [UInt8](repeating: 120, count: number % 8) + content
            try fixture.write([.proposal(payload)], compact: LogIndex(UInt64(max(0, number - 5))))
        }
        return fixture
    }

    @Test func textThatLooksLikeAFrameIsNotTakenForOne() throws {
        let fixture = try reusedFiles(Array(HostileText.raftFrame.utf8))
        try fixture.reopen()
        #expect(try fixture.isAsExpected())
        try fixture.log.close()
        try fixture.reopen()
        #expect(try fixture.isAsExpected())
        // Releases up to 3 wrote no tag. The first start after an upgrade must not fail, either.
        try FileManager.default.removeItem(atPath: fixture.path + "/tag")
        try fixture.reopen()
        #expect(try fixture.isAsExpected())
    }

    @Test func bytesThatAreAWholeFrameAreNotTakenForOne() throws {
        let fixture = try reusedFiles(try #require(Self.wholeFrame))
        try fixture.reopen()
        #expect(try fixture.isAsExpected())
    }

    /// Creates a log of five entries and stops it in order.
    private func stopped() throws -> (RaftLogFixture, end: Int) {
        let fixture = try RaftLogFixture()
        for number in 1...5 as ClosedRange<UInt8> { try fixture.write([.proposal([number])]) }
        try fixture.log.close()
        return (fixture, fixture.log.written.bytes)
    }

    private func change(_ fixture: RaftLogFixture, _ body: (inout Data) -> Void) throws {
        let url = URL(fileURLWithPath: fixture.log.written.file)
        var bytes = try Data(contentsOf: url)
        body(&bytes)
        try bytes.write(to: url)
    }

    /// The last frame has 136 bytes. The last five of them are padding.
    @Test(arguments: [6, 20, 41, 60, 90, 130, 136]) func aByteThatChangesAfterAnOrderlyStopIsDamage(place: Int) throws {
        let (fixture, end) = try stopped()
        try change(fixture) { $0[end - place] ^= 4 }
        #expect {
            try fixture.reopen(applied: 4)
        } throws: { error in
            guard case .damagedLog(_, let what)? = error as? StorageError else { return false }
            return what == "entry 5 of the Raft log is not what was written"
        }
    }

    @Test func framesThatAreMissingAfterAnOrderlyStopAreDamage() throws {
        let (fixture, end) = try stopped()
        try change(fixture) { $0 = $0.prefix(end - 200) }
        #expect {
            try fixture.reopen(applied: 5)
        } throws: { "\($0)".contains("the Raft log from entry 4 to entry 5 is not what was written") }
    }

    /// The files keep entries that the log has dropped, and a start does not need them.
    @Test func damageIsNamedInEverySegment() throws {
        let fixture = try RaftLogFixture(segmentBytes: 400)
        for number in 1...12 as ClosedRange<UInt8> { try fixture.write([.proposal([number])]) }
        try fixture.write([.nothing], compact: 1)
        try fixture.log.close()
        func damagedFiles() throws -> [String] {
            try RaftStore(folder: fixture.path, owner: RaftLogFixture.owner, applied: 13, use: .readOnly).damagedFiles
        }
        #expect(try damagedFiles().isEmpty)
        let segments = try fixture.segments
        #expect(segments.count > 2)
        for name in segments + ["tag"] {
            let url = URL(fileURLWithPath: fixture.path + "/" + name)
            let intact = try Data(contentsOf: url)
            // The header of the first frame, and its records.
            for place in [9, 100] where place < intact.count {
                var bytes = intact
                bytes[place] ^= 1
                try bytes.write(to: url)
                #expect(try damagedFiles() == [name], "byte \(place)")
            }
            try intact.write(to: url)
        }
    }

    /// The header of the frame still holds the vote.
    @Test func aDamagedLastEntryThatIsAppliedIsCutAway() throws {
        let (fixture, end) = try stopped()
        try change(fixture) { $0[end - 20] ^= 4 }
        try fixture.reopen(applied: 5)
        #expect(fixture.log.mended == [5...5])
        #expect(fixture.log.stored(applied: 5).hardState == fixture.image.hardState)
    }

    /// Changes a byte in the records of the last segment's first frame.
    private func damageHead(_ fixture: RaftLogFixture) throws {
        try fixture.log.close()
        try change(fixture) { $0[100] ^= 4 }
    }

    @Test func aLogWithADamagedHeadStillOpensAfterEarlierSegmentsAreFreed() throws {
        let fixture = try RaftLogFixture(segmentBytes: 4_000)
        for _ in 1...2 { try fixture.write([.proposal([UInt8](repeating: 1, count: 2_000))]) }
        try fixture.write([.proposal([3])])
        let segments = try fixture.segments
        try #require(segments.count == 2)
        try damageHead(fixture)
        try fixture.reopen()
        #expect(fixture.log.hasDamagedHead)
        #expect(try fixture.isAsExpected())
        try fixture.write([.proposal([4])], compact: 3)
        try #require(try !fixture.segments.contains(segments[0]))
        try fixture.reopen(applied: 3)
        #expect(try fixture.isAsExpected())
    }

    @Test func aDamagedHeadOfTheOnlySegmentIsRefused() throws {
        let (fixture, _) = try stopped()
        try damageHead(fixture)
        #expect { try fixture.reopen() } throws: { "\($0)".contains("nothing of the Raft log can be read") }
    }

    @Test func aKilledNodeMayLackItsLastWrite() throws {
        let (fixture, end) = try stopped()
        try fixture.reopen()
        try fixture.write([.proposal([6])])
        let last = fixture.log.written.bytes
        #expect(last > end)
        try change(fixture) { $0[last - 20] ^= 4 }
        try fixture.reopen(applied: 5)
        #expect(fixture.log.stored(applied: 5).last == 5)
    }

    /// Without the file, nothing separates the end of the log from an interrupted write, as in earlier releases.
    @Test func aDamagedTagDoesNotStopTheNode() throws {
        let (fixture, _) = try stopped()
        let url = URL(fileURLWithPath: fixture.path + "/tag")
        var bytes = try Data(contentsOf: url)
        bytes[9] ^= 64
        try bytes.write(to: url)
        try fixture.reopen()
        #expect(try fixture.isAsExpected())
    }

    // MARK: Formats

    /// Log of release 3: its head, entries 1 and 2 of term 3, entry 3 of term 4.
    private static let released = """
        6573524c5b0000000100000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000\
        00000000000000000000000000000000000000000000000000440646f0a3ea318e91ac5504c623dd2e0656000000010000001007070707\
        070707070707070707070707060063656e7472650000000000000000000000000000000015000000000000000000000001010000000000\
        0000010000000000000000000000000000000000000000000000006573524c4a000000020000000000000091ac5504c623dd2e01000000\
        00000000000000000000000000000000000000000000000000000000030000000000000001000000000000000200000000000000bb36de\
        5ece778ade7a7de755ce294ec2011300000001000000000000000300000000000000010203022d00000002000000000000000300000000\
        00000000000000000000000501000000000000000100010000000000000005000000000000006573524c2200000003000000000000007a\
        7de755ce294ec2020000000000000000000000000000000000000000000000000000000000000004000000000000000100000000000000\
        030000000000000084a35fe48a0614da921f301d498a877b00100000000300000000000000040000000000000004080000000100000000\
        000000000000000000
        """

    private func folder(_ segment: some Sequence<UInt8>) throws -> String {
        let path = FileManager.default.temporaryDirectory.appendingPathComponent("esep-raft-\(UUID().uuidString)").path
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
        try Data(segment).write(to: URL(fileURLWithPath: path + "/0000000000000001.log"))
        return path
    }

    @Test func aLogOfAnEarlierReleaseOpens() throws {
        let bytes = try #require(Hex.decode(Self.released))
        let path = try folder(bytes)
        defer { try? FileManager.default.removeItem(atPath: path) }
        let log = try RaftStore(folder: path, owner: RaftLogFixture.owner, applied: 1)
        let stored = log.stored(applied: 1)
        #expect(stored.hardState == HardState(term: 4, vote: 1, last: 3))
        #expect(stored.base.mark == LogPosition(index: 1, term: 3) && stored.last == 3)
        #expect(try log.entries(from: 2, through: 3).map(\.term) == [3, 4])
    }

    /// Every later program must be able to read this format.
    @Test func theFileFormatOfTheLogIsUnchanged() throws {
        let path = try folder(try #require(Hex.decode(Self.released)).prefix(192))
        defer { try? FileManager.default.removeItem(atPath: path) }
        let tag = URL(fileURLWithPath: path + "/tag")
        let new = try #require(Hex.decode("efcdab8967452341000000000000000000000000000000008455320d03e269b6"))
        try Data(new).write(to: tag)
        let log = try RaftStore(folder: path, owner: RaftLogFixture.owner, applied: 0)
        func write(_ entries: [RaftEntry], compact: SnapshotHead?, synced: Bool) throws {
            let last = entries[entries.count - 1]
            try log.commit(
                [
                    LogWrite(
                        token: 1, install: nil, truncateFrom: nil, entries: entries,
                        hardState: HardState(term: last.term, vote: 1, last: last.index), compact: compact)
                ], seats: [], synced: synced)
        }
        let membership = Membership(voters: [1], learners: [5])
        try write(
            [
                RaftEntry(index: 1, term: 3, payload: .proposal([1, 2, 3])),
                RaftEntry(index: 2, term: 3, payload: .membership(membership)),
            ], compact: nil, synced: true)
        let head = SnapshotHead(mark: LogPosition(index: 1, term: 3), membership: Membership(voters: [1]))
        try write([RaftEntry(index: 3, term: 4, payload: .nothing)], compact: head, synced: false)
        try log.close()
        let bytes = try Data(contentsOf: URL(fileURLWithPath: path + "/0000000000000001.log"))
        #expect(
            Digest.of(Array(bytes)).hex == "273fbf2b84ef24e8da04886363aa938b5d83de3d70ddfd740ec67e84768aedac",
            "\(Hex.encode(bytes))")
        #expect(
            Hex.encode(try Data(contentsOf: tag)) == "efcdab89674523410300000000000000030000000000000006adc519f230243a")
    }
}

/// Tests of a recovery from a node whose Raft log has lost its end.
struct RaftRecoveryTests {
    private func write(_ index: LogIndex, to fixture: CentreFixture) throws {
        let entry = RaftEntry(index: index, term: 3, payload: .proposal([7, 7]))
        let write = LogWrite(
            token: 1, install: nil, truncateFrom: nil, entries: [entry],
            hardState: HardState(term: 3, vote: 1, last: index), compact: nil)
        try fixture.log.commit([write], seats: [], synced: true)
    }

    private func files(_ fixture: CentreFixture, isReadOnly: Bool) throws -> StoppedCentreFiles {
        try StoppedCentreFiles(
            path: fixture.storePath, log: fixture.logPath, owner: CentreFixture.owner, isReadOnly: isReadOnly)
    }

    /// - Parameter applied: entries that the store has applied. The lost entry can be one of them.
    @Test(arguments: [1, 4] as [UInt64]) func aRecoveryContinuesFromWhatIsWhole(applied: UInt64) throws {
        let fixture = try CentreFixture()
        for index in 1...4 as ClosedRange<UInt64> { try write(LogIndex(index), to: fixture) }
        _ = try fixture.store.apply(
            (1...applied).map { .nothing(LogPosition(index: LogIndex($0), term: 3)) })
        let whole = max(3, LogIndex(applied))
        let own = Membership(voters: [70], highest: 70)
        try fixture.reopen {
            let written = fixture.log.written
            var bytes = try Data(contentsOf: URL(fileURLWithPath: written.file))
            // The header of the last frame is destroyed.
            bytes[written.bytes - 100] ^= 1
            try bytes.write(to: URL(fileURLWithPath: written.file))

            let looking = try files(fixture, isReadOnly: true)
            #expect(looking.damage?.description == "entry 4 of the Raft log is not what was written")
            #expect(try looking.stored().last == whole)
            try looking.close()

            let recovering = try files(fixture, isReadOnly: false)
            #expect(try recovering.stored().last == whole)
            try recovering.append(
                [RaftEntry(index: whole.next, term: 4, payload: .membership(own))],
                hardState: HardState(term: 4, vote: nil, last: whole.next))
            try recovering.close()
        }
        let stored = fixture.log.stored(applied: LogIndex(applied))
        #expect(stored.last == whole.next && stored.membership == own)
        #expect(fixture.log.mended.isEmpty && fixture.log.damage == nil)
        #expect(throws: Never.self) { try Replica(id: 70, limits: ReplicaLimits(), stored: stored) }
    }
}
