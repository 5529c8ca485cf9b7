import Consensus
import Testing
import Vault
import Wire

struct PeerMessageTests {
    static let digest = Digest.of([7])

    static var copy: KeyringCopy {
        var copy = KeyringCopy()
        copy.nodes = [
            .init(author: 1, depth: 0, place: 0, key: MessageTests.secret!),
            .init(author: 5, depth: 40, place: 1 << 39, key: MessageTests.secret!),
        ]
        copy.punctured = [.init(author: 5, leaf: 0), .init(author: 5, leaf: 1 << 39)]
        copy.secrets = [.init(name: "authority", bytes: Array("pem".utf8)), .init(name: "empty", bytes: [])]
        return copy
    }

    @Test func theSumsAndEndsOfANodeReadBack() throws {
        var state = PeerState(replica: 2, name: "centre-2", address: "h:1", applied: 40, term: 2, leader: 1)
        state.sums = [StateSum(index: 16, sum: .max), StateSum(index: 32, sum: 0)]
        state.wantsCopy = true
        state.webEndMilliseconds = 1_791_000_000_000
        let message = Message.peer(.state(state))
        #expect(try Message(decoding: message.encoded()) == message)
        var unfit = state
        (unfit.lacksIndex, unfit.hasWrongClock) = (true, true)
        (unfit.isStalled, unfit.isLagging, unfit.hasDamagedStore) = (true, true, true)
        #expect(try Message(decoding: Message.peer(.state(unfit)).encoded()) == .peer(.state(unfit)))
        var failed = unfit
        (failed.isSlow, failed.failedBatch, failed.lastRejection) = (true, 41, 30)
        #expect(try Message(decoding: Message.peer(.state(failed)).encoded()) == .peer(.state(failed)))
    }

    @Test func theConditionOfAMemberAndTheRewriteTurnReadBack() throws {
        var state = PeerState(replica: 2, name: "centre-2", address: "h:1", applied: 40, term: 2, leader: 2)
        state.report = NodeReport(freeBytes: 1 << 33, certificateEnd: 1_791_000_000, backup: .init(milliseconds: 7))
        state.report?.lacksChecksums = true
        state.awaitsRewrite = true
        state.rewriteTurn = 3
        #expect(try Message(decoding: Message.peer(.state(state)).encoded()) == .peer(.state(state)))
    }

    @Test(arguments: [UpgradeState.current, .pending(after: 0), .pending(after: 879), .behind])
    func theUpgradeStateOfANodeReadsBack(upgrade: UpgradeState) throws {
        var state = PeerState(replica: 2, name: "centre-2", address: "h:1", applied: 900, term: 2, leader: 1)
        state.upgrade = upgrade
        #expect(try Message(decoding: Message.peer(.state(state)).encoded()) == .peer(.state(state)))
    }

    static let all: [Message] = [
        .peer(
            .state(
                PeerState(
                    replica: 4, name: "centre-2", address: "10.0.0.2:7510", applied: 900, term: 3, leader: 1))),
        .peer(.state(PeerState(replica: 1, name: "", address: "", applied: 0, term: 0, leader: nil))),
        .peer(.keys(number: 9, copy)), .peer(.keys(number: 0, KeyringCopy())), .peer(.keysKept(number: 0)),
        .peer(.keysWanted),
        .peer(
            .copyOffered(
                StoreSnapshot(
                    head: SnapshotHead(
                        mark: LogPosition(index: 77, term: 2), membership: Membership(voters: [1, 2], learners: [9])),
                    bytes: 1 << 33, digest: digest))),
        .peer(.copyWanted(digest: digest, offset: 0)),
        .peer(.copyPart(digest: digest, offset: 1 << 20, bytes: [UInt8](repeating: 3, count: 1 << 20))),
        .peer(.copyStaged(digest: digest)), .peer(.copyGone(digest: digest)),
        .centre(CentreMap(addresses: ["127.0.0.1:1", "[::1]:2"], isLeader: true)),
        .centre(CentreMap(addresses: [], isLeader: false)),
        .centre(CentreMap(addresses: ["127.0.0.1:1"], isLeader: true, generation: 2)),
        .peer(
            .state(
                PeerState(
                    replica: 70, name: "centre-3", address: "10.0.0.3:7510", applied: 900, term: 9, leader: 70,
                    generation: 1))),
        .peer(
            .state(
                PeerState(
                    replica: 1, name: "centre-1", address: "10.0.0.1:7510", applied: 900, term: 9, leader: 70,
                    nextAddress: "10.0.0.9:7510"))),
        .peer(
            .state(
                PeerState(
                    replica: 70, name: "centre-3", address: "10.0.0.3:7510", applied: 900, term: 9, leader: 70,
                    generation: 1, recoveredMilliseconds: 1_790_000_000_000))),
        .peer(.refused(PeerRefusal(.removed, milliseconds: 1_790_000_000_000))),
        .peer(.refused(PeerRefusal(.voidRecovery))), .peer(.refused(PeerRefusal(.rivalQuorum))),
        .peer(
            .copyOffered(
                StoreSnapshot(
                    head: SnapshotHead(mark: LogPosition(index: 78, term: 2), membership: Membership(voters: [1])),
                    bytes: 1 << 33, indexBytes: 1 << 30, digest: digest))),
        .certificate([UInt8](repeating: 0x30, count: 600)), .nodeReport(report),
        .nodeReport(NodeReport(freeBytes: 0, certificateEnd: 0)),
        .nodeReport(NodeReport(freeBytes: 0, certificateEnd: 0, webCertificateEnd: 1_791_000_000)),
        .nodeReport(
            NodeReport(
                freeBytes: 0, certificateEnd: 0,
                refused: [
                    .init(sender: "POLICE-75", month: "2026-11", count: 12),
                    .init(sender: "COURT-75", month: "2026-12", count: 1),
                ])),
    ]

    static let report = NodeReport(
        freeBytes: 71 << 30, certificateEnd: 1_800_000_000, backup: .init(milliseconds: 1_790_000_000_000),
        rehearsal: .init(hasFailedSince: true),
        error: .init(milliseconds: 1_790_000_100_000, text: "the disk is full"))

    // Swift Testing describes every argument and operand, which takes seconds for a megabyte. So it gets no message.
    @Test(arguments: all.indices) func everyMessageReadsBack(index: Int) throws {
        let isEqual = try Message(decoding: Self.all[index].encoded()) == Self.all[index]
        #expect(isEqual)
    }

    @Test(arguments: all.indices) func aTruncatedMessageIsRefused(index: Int) {
        let bytes = Self.all[index].encoded()
        for length in stride(from: 2, to: min(bytes.count, 400), by: 1) {
            #expect(throws: WireError.self) { try Message(decoding: Array(bytes.prefix(length))) }
        }
    }

    @Test func aReportOfALaterReleaseIsReadWithoutItsNewFields() throws {
        // Field 32 with 3 free bytes, and the unknown fields 13 (a number), 14 (a text) and 15 (eight bytes).
        let fields: [UInt8] = [1 << 3, 3, 13 << 3, 7, 14 << 3 | 2, 2, 1, 2, 15 << 3 | 1, 0, 0, 0, 0, 0, 0, 0, 0]
        let read = try Message(decoding: [0x82, 2, UInt8(fields.count)] + fields)
        #expect(read == .nodeReport(NodeReport(freeBytes: 3, certificateEnd: 0)))
    }

    @Test func aReportWithATimeThatIsNoDateIsRefused() {
        let report = NodeReport(freeBytes: 0, certificateEnd: .max)
        #expect(throws: WireError.self) { try Message(decoding: Message.nodeReport(report).encoded()) }
    }

    @Test func onlyANoticeableChangeOfFreeSpaceIsReported() {
        var later = Self.report
        later.freeBytes -= 1 << 30
        #expect(!later.differsNoticeably(from: Self.report))
        later.freeBytes = 60 << 30
        #expect(later.differsNoticeably(from: Self.report))
        later = Self.report
        later.backup.hasFailedSince = true
        #expect(later.differsNoticeably(from: Self.report))
    }

    @Test func bytesAfterTheMessageAreRefused() {
        let bytes = Message.peer(.keysWanted).encoded()
        #expect(throws: WireError.self) { try Message(decoding: bytes + bytes) }
        #expect(throws: WireError.self) { try Message(decoding: bytes + [0]) }
    }

    @Test func aCopyWithOnlyAnIndexIsRefused() {
        let copy = StoreSnapshot(
            head: SnapshotHead(mark: LogPosition(index: 78, term: 2), membership: Membership(voters: [1])),
            bytes: 1 << 20,
            indexBytes: 1 << 20, digest: Self.digest)
        #expect(throws: WireError.self) { try Message(decoding: Message.peer(.copyOffered(copy)).encoded()) }
    }

    @Test func impossiblyHighTermsAndIndicesAreRefused() {
        let state = PeerState(
            replica: 1, name: "a", address: "b", applied: LogIndex(1 << 60), term: 1, leader: nil)
        #expect(throws: WireError.self) { try Message(decoding: Message.peer(.state(state)).encoded()) }
    }
}
