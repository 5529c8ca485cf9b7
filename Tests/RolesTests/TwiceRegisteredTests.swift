import Records
import Roles
import Testing
import Uplink
import Vault
import Wire

/// The same document, registered on two copies of a node's directory. The centre has the log of one copy. The other
/// copy gets a new seat, receives that log, and moves its own entries.
@Suite struct TwiceRegisteredTests {
    private static let old = AuthorNumber(4)
    private static let new = TerritorySeat(
        cluster: TerritoryBench.seat.cluster, territory: "KZ-75", author: AuthorNumber(9), seat: 2)

    /// Logs of the two copies after the common entry. The continuing copy wrote `twice`, the other one wrote `other`
    /// and `twice`.
    private let mine: [AppendedEntry]
    private let centre: [AppendedEntry]
    private let known: KnownDocument

    init() throws {
        var bench = TerritoryBench()
        _ = bench.submit(TerritoryBench.draft("common"))
        var other = bench
        _ = bench.submit(TerritoryBench.draft("twice"))
        _ = other.submit(TerritoryBench.draft("other"))
        _ = other.submit(TerritoryBench.draft("twice"))
        (mine, centre) = (bench.log, other.log)
        known = try #require(bench.index[TerritoryBench.id("twice")])
    }

    private static func digest(_ log: some Sequence<AppendedEntry>) -> Digest {
        log.reduce(LogChain.genesis(cluster: new.cluster, author: old.number).digest) {
            LogChain.digest(after: $0, $1.bytes)
        }
    }

    /// Returns the continuing copy under its new author. It has requested the entries after the common one.
    private func asking() -> Territory {
        asking(for: [
            LogCopyProgress(
                author: Self.old, seat: 1, held: 1, digest: Self.digest(mine.prefix(1)),
                local: EntryIndex(mine.count), goal: EntryIndex(centre.count), told: EntryIndex(centre.count))
        ]).role
    }

    /// Returns the welcomed node and its request for a former log.
    private func asking(for formers: [LogCopyProgress]) -> (role: Territory, ask: FormerLogRequest?) {
        var state = Territory.genesis(of: Self.new)
        state.formers = formers
        state.awaitsDownlink = true
        var role = Territory(seat: Self.new, state: state)
        let frontier = Frontier(author: 9, index: 0, digest: Territory.genesis(of: Self.new).digest)
        let welcome = Welcome(
            frontier: frontier, pass: [UInt8](repeating: 9, count: UplinkLimits.sessionTokenBytes), wallMilliseconds: 5,
            windowBytes: UplinkLimits.windowBytes, downlinkLast: 0)
        var ask: FormerLogRequest?
        for input in [
            .linkUp(Session(1)), .received(Session(1), .welcome(welcome)), .digestRead(Session(1), frontier),
        ] as [TerritoryInput] {
            ask = Self.ask(in: role.step([input], rows: TerritoryRows(), at: moment)) ?? ask
        }
        return (role, ask)
    }

    private static func ask(in turn: TerritoryTurn) -> FormerLogRequest? {
        turn.effectsAfterCommit.lazy.compactMap { if case .send(_, .formerAsked(let ask)) = $0 { ask } else { nil } }
            .first
    }

    private let moment = Moment(wallMilliseconds: 1_772_348_500_000, steadyMilliseconds: 1_000)

    @Test func aRepeatGetsTheNumberOfTheRemainingEntryNotOfTheOneSetAside() throws {
        // The index contains the node's own entry, which the centre does not have.
        let identity = TerritoryBench.id("twice")
        let rows = TerritoryRows(
            documents: [identity: known], local: mine.dropFirst().map(\.bytes), setAside: [identity])
        let batch = Batch(
            author: Self.old.number, first: 2, entries: centre.dropFirst().map(\.bytes), digest: Self.digest(centre))
        var role = asking()
        let turn = role.step([.received(Session(1), .former(batch))], rows: rows, at: moment)
        let taken = turn.taken.compactMap { item -> AppendedEntry? in
            if case .former(let entry, _) = item { entry } else { nil }
        }
        #expect(taken.map(\.bytes) == centre.dropFirst().map(\.bytes))
        let stands = try #require(taken.last?.indexed?.document)
        #expect(stands.at == LogAddress(author: Self.old, index: 3))
        #expect(stands.opening == stands.at, "no entry that was set aside opens its record")
        guard case .document(let document)? = centre.last?.entry.body else {
            Issue.record("the last entry is not a document")
            return
        }
        #expect(stands.number == document.number)
    }

    /// A node with an empty disk registered the document again, got a new seat, and now receives the first seat's log.
    /// Without the comparison, both entries would open a record.
    @Test func storedFormerLogsAreComparedBeforeAnotherOneIsReceived() throws {
        let genesis = LogChain.genesis(cluster: Self.new.cluster, author: Self.old.number).digest
        let later = LogChain.genesis(cluster: Self.new.cluster, author: 6).digest
        let bytes = try #require(mine.last?.bytes)
        let own = LogAddress(author: AuthorNumber(6), index: 1)
        var (role, ask) = asking(for: [
            LogCopyProgress(author: Self.old, seat: 1, held: 0, digest: genesis, local: 0, goal: 1, told: 1),
            LogCopyProgress(author: own.author, seat: 2, held: 0, digest: later, local: 1, goal: 1, told: 1),
        ])
        #expect(ask?.author == 6)
        let compared = Batch(
            author: 6, first: 1, entries: [bytes], digest: LogChain.digest(after: later, bytes))
        let next = role.step(
            [.received(Session(1), .former(compared))], rows: TerritoryRows(local: [bytes]), at: moment)
        #expect(next.taken.isEmpty && Self.ask(in: next)?.author == Self.old.number)
        let back = Batch(
            author: Self.old.number, first: 1, entries: [bytes], digest: LogChain.digest(after: genesis, bytes))
        var known = known
        (known.at, known.opening) = (own, own)
        let rows = TerritoryRows(documents: [TerritoryBench.id("twice"): known])
        let turn = role.step([.received(Session(1), .former(back))], rows: rows, at: moment)
        guard case .former(let entry, _)? = turn.taken.first else {
            Issue.record("the former entry was not stored: \(turn.taken)")
            return
        }
        #expect(entry.indexed?.document.opening == own, "the entry joins the existing record")
    }

    @Test func aMovedEntryDoesNotReplaceTheExistingOneInTheIndex() throws {
        var state = Territory.genesis(of: Self.new)
        state.formers = [
            LogCopyProgress(
                author: Self.old, seat: 1, held: 3, digest: Self.digest(centre), local: 3, goal: 3, told: 3)
        ]
        state.aside = 1
        var role = Territory(seat: Self.new, state: state)
        let identity = TerritoryBench.id("twice")
        var stands = known
        (stands.at, stands.opening) = (
            LogAddress(author: Self.old, index: 3), LogAddress(author: Self.old, index: 3)
        )
        let own = try #require(mine.last)
        let moved = MovedEntry(
            row: 1, origin: Origin(at: own.at, digest: Self.digest(mine).bytes), entry: own.entry, identity: identity,
            content: known.content, tokens: [Token(high: 7, low: 7)], keepsNumber: false)
        let rows = TerritoryRows(documents: [identity: stands])
        let turn = role.step([.moved(first: 1, [moved])], rows: rows, at: moment)
        #expect(turn.appended.count == 1 && turn.appended[0].indexed?.document == stands)
        #expect(turn.appended[0].indexed?.tokens == moved.tokens, "a different card with this id must be searchable")
        let draft = TerritoryBench.draft("twice")
        let again = role.step([.submit(Ticket(1), [draft])], rows: rows, at: moment)
        guard case .answer(_, let outcomes)? = again.effectsAfterCommit.first else {
            Issue.record("there was no answer: \(again.effectsAfterCommit)")
            return
        }
        #expect(outcomes == [.repeated(at: stands.at, number: stands.number)])
    }

    /// The record was transferred to this territory, and the sender submits the document here, too.
    @Test func aDocumentOfAnotherTerritoryGetsANumberHereAndJoinsItsRecord() throws {
        let identity = TerritoryBench.id("theirs")
        let their = LogAddress(author: AuthorNumber(7), index: 5)
        let held = KnownDocument(
            at: their, content: nil, record: identity, opening: their,
            number: Serial(year: 2026, serial: 3), kind: "CR-1")
        var bench = TerritoryBench()
        bench.index[identity] = held
        let first = bench.submit(TerritoryBench.draft("theirs"))
        guard case .registered(let at, let number)? = first.first else {
            Issue.record("the document was not registered: \(first)")
            return
        }
        #expect(at.author == TerritoryBench.seat.author && number.serial == 1)
        let known = try #require(bench.index[identity])
        #expect(known.at == at && known.opening == their && known.number == number)
        #expect(bench.submit(TerritoryBench.draft("theirs")) == [.repeated(at: at, number: number)])
        #expect(bench.submit(TerritoryBench.draft("theirs", content: 2)) == [.otherContent])
    }
}
