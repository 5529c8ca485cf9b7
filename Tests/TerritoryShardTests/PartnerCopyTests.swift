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

/// Tests of the copy of a partner's log in the shard.
struct PartnerCopyTests {
    private static let partner = AuthorNumber(9)
    private let blind = BlindIndexKey(Secret(Array(repeating: 5, count: 32))!)

    private static var emptyCopy: LogCopyProgress {
        var log = LogCopyProgress(
            author: partner, seat: 2, held: 0,
            digest: LogChain.genesis(cluster: Fixture.seat.cluster, author: 9).digest,
            local: 0, goal: 0, told: 0)
        (log.kind, log.name, log.key, log.acknowledged) = (.partner, "kz-75-2", Digest.of([9]), 7)
        log.frontier = Frontier(author: 9, index: 0, digest: log.digest)
        return log
    }

    private func entry(_ index: EntryIndex) -> AppendedEntry {
        let name = RecordName.id(sender: "SUBJ-1", document: "doc-\(index)")
        let identity = RecordID(high: name.high, low: name.low)
        let (at, number) = (LogAddress(author: Self.partner, index: index), Serial(year: 2026, serial: UInt32(index)))
        let document = DocumentEntry(
            act: .register, record: identity, kind: "CR-1", edition: Day(20_000), number: number, sender: "SUBJ-1",
            document: "doc-\(index)", writes: [],
            blocks: [MirrorOpening.seal([], slot: 0, leaf: index, content: Digest.of([UInt8(index)]))])
        let entry = Entry(stamp: Stamp(milliseconds: 1_772_521_200_000), seen: 0, body: .document(document))
        let known = KnownDocument(at: at, content: nil, record: identity, opening: at, number: number, kind: "CR-1")
        return AppendedEntry(
            at: at, entry: entry, bytes: EntryCodec.encode(entry),
            indexed: AppendedEntry.Indexed(identity: identity, document: known, tokens: []))
    }

    /// Commits a turn that copies these entries, at position 1 of the downlink.
    private func copy(_ indices: ClosedRange<EntryIndex>, into store: TerritoryStore) throws {
        var log = store.formers.first ?? Self.emptyCopy
        var turn = TerritoryTurn()
        for entry in indices.map(entry) {
            turn.taken.append(.former(entry, seat: 2))
            (log.held, log.local) = (entry.at.index, entry.at.index)
            log.digest = LogChain.digest(after: log.digest, entry.bytes)
        }
        var state = store.recovered
        (state.formers, state.downlink) = ([log], 1)
        (turn.formers, turn.state, turn.isDurable) = ([log], state, true)
        try store.commit(turn)
    }

    @Test func aCopyIsKnownAtOnceAndAfterAStart() throws {
        let scratch = try Scratch()
        let store = try StoreBench(scratch).store
        try copy(1...3, into: store)
        let logs = store.formers
        #expect(logs.map(\.held) == [3])
        try store.close()
        let again = try StoreBench(scratch).store
        #expect(again.recovered.formers == logs && again.recovered.hasAllFormerLogs)
        let number = ProvisionalNumber(territory: "KZ-75", kind: "CR-1", number: Serial(year: 2026, serial: 2), seat: 2)
        #expect(try again.address(of: number) == entry(2).at)
        #expect(try again.verifyFormerLogs() == 3)
        try again.close()
    }

    @Test func aNewSeatKeepsTheCopyAndForgetsWhatThePartnerHadOfTheOldLog() throws {
        let scratch = try Scratch()
        let store = try StoreBench(scratch).store
        try copy(1...3, into: store)
        try store.close()
        var seat = Fixture.seat
        (seat.author, seat.seat) = (AuthorNumber(10), 3)
        let again = try StoreBench(scratch, seat: seat, formers: [FormerLog(author: 4, seat: 1, last: 0, told: 0)])
            .store
        #expect(again.formers.map(\.kind) == [.continued, .partner])
        #expect(again.formers.map(\.held) == [0, 3] && again.formers.map(\.acknowledged) == [0, 0])
        try again.close()
    }

    @Test func aStartIndexesTheCopiedEntriesThatTheIndexLacksWithTheirContent() throws {
        let scratch = try Scratch()
        for indices in [1...3, 4...5] as [ClosedRange<EntryIndex>] {
            let before = try StoreBench(scratch).store
            try copy(indices, into: before)
            try before.close()
            let store = try StoreBench(scratch).store
            let index = try TerritoryIndexing.open(path: scratch.file("index.sqlite"), owner: Fixture.owner, for: store)
            let read = try TerritoryIndexing(
                store: store, index: index, opener: MirrorOpening(), blind: blind, catalogue: try Catalogue.embedded()
            ).complete()
            #expect(read == indices.count)
            let identity = try #require(entry(indices.upperBound).indexed?.identity)
            let content = blind.token("content", bytes: Digest.of([UInt8(indices.upperBound)]).bytes)
            #expect(try index.known([identity])[identity]?.content == content)
            try index.close()
            try store.close()
        }
    }

    @Test func anEntryThatTheDownlinkHasBroughtFirstBecomesPartOfTheCopy() throws {
        let scratch = try Scratch()
        let store = try StoreBench(scratch).store
        var turn = TerritoryTurn()
        turn.taken = [.entry(entry(2), nonceSalt: 0, keys: [])]
        try store.commit(turn)
        try copy(1...3, into: store)
        #expect(try store.verifyFormerLogs() == 3)
        #expect(try store.record(opening: entry(2).at).count == 1)
        try store.close()
    }

    /// Regression: the partner's log came first, so a short or dated search missed the looks at this node.
    @Test func theJournalHasTheEntriesOfBothNodesInTheOrderOfTime() throws {
        func look(_ author: AuthorNumber, _ index: EntryIndex, second: UInt64) -> AppendedEntry {
            let access = AccessEntry(officer: "clerk", action: "record.show", subjects: [], position: 0, block: nil)
            let entry = Entry(stamp: Stamp(milliseconds: second * 1_000), seen: 0, body: .access(access))
            return AppendedEntry(
                at: LogAddress(author: author, index: index), entry: entry, bytes: EntryCodec.encode(entry),
                indexed: nil)
        }
        let scratch = try Scratch()
        let store = try StoreBench(scratch).store
        var turn = TerritoryTurn()
        turn.appended = zip(1..., [2, 3, 6]).map { look(Fixture.seat.author, $0, second: $1) }
        turn.taken = zip(1..., [1, 4, 5]).map { .former(look(Self.partner, $0, second: $1), seat: 2) }
        turn.formers = [Self.emptyCopy]
        try store.commit(turn)
        var reader = AuditLogReader(store)
        let seconds = try (0..<7).map { _ in try reader.next()?.entry.map { $0.stamp.milliseconds / 1_000 } }
        #expect(seconds == [6, 5, 4, 3, 2, 1, nil])
        try store.close()
    }

    @Test func aReadForThePartnerHasTheDigestInsideATurn() throws {
        let scratch = try Scratch()
        var bench = try StoreBench(scratch)
        _ = try bench.submit((1...4).map { Fixture.draft($0) })
        guard
            case .read(_, let end, let entries) = try bench.store.partnerRead(Session(1), after: 1, maximumBytes: 9_000)
        else {
            Issue.record("the store has answered with another input")
            return
        }
        #expect(entries.count == 3)
        #expect(entries.reduce(end.digest) { LogChain.digest(after: $0, $1) } == bench.role.state.digest)
        try bench.store.close()
    }
}
