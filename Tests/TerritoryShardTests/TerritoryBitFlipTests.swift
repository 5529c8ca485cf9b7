import Law
import Records
import Roles
import Storage
import StoreBase
import StoreFixtures
import TerritoryShard
import TestSupport
import Testing
import Uplink
import Vault
import Wire

/// Tests that damage in the pages of a territory's files gives the right answers or an error.
struct TerritoryBitFlipTests {
    private static let blind = BlindIndexKey(Secret(Array(repeating: 5, count: 32))!)

    private let flips: BitFlips
    private let rootOfRuns: Int

    init() throws {
        let (scratch, catalogue) = (try Scratch(), try Catalogue.embedded())
        let drafts = try (0..<40).map { try Self.draft($0, catalogue) }
        var bench = try StoreBench(scratch)
        _ = try bench.run([.started(nonceSalt: 9, software: "test")])
        var tokens: [Token] = []
        for draft in drafts {
            for entry in try bench.run([.submit(Ticket(1), [draft])]).appended {
                let read = TerritoryIndexing.withTerms(
                    entry, salt: 9, opener: MirrorOpening(), blind: Self.blind, catalogue: catalogue)
                tokens += read.indexed?.tokens ?? []
            }
        }
        try #require(tokens.count >= drafts.count)
        try bench.store.close()
        // The index takes the entries that the store had at its opening.
        bench = try StoreBench(scratch)
        try Self.index(of: bench.store, scratch).close()
        try bench.store.close()
        rootOfRuns = try BitFlips.rootPage(of: "runs", in: scratch.file("index.sqlite"))
        flips = try BitFlips(folder: scratch.path) { [tokens] in try Self.ask($0, &$1, drafts, tokens) }
    }

    private static func draft(_ number: Int, _ catalogue: Catalogue) throws -> Draft {
        let field = try #require(catalogue.newest.kind("WN-1")?.field(path: "person.iin"))
        let iin = Write(field: field.number, place: 0, value: .text("8005071000\(10 + number)"))
        let name = RecordName.id(sender: "MVD", document: "W\(number)")
        let (id, content) = (RecordID(high: name.high, low: name.low), Digest.of([UInt8(number)]))
        return Draft(
            act: .register, record: id, identity: id, content: blind.token("content", bytes: content.bytes),
            kind: "WN-1", edition: catalogue.newest.from, sender: "MVD", document: "W\(number)", writes: [],
            blocks: [
                MirrorOpening.seal([], slot: 0, leaf: UInt64(2 * number), content: content),
                MirrorOpening.seal([iin], slot: 1, leaf: UInt64(2 * number + 1), content: nil),
            ], tokens: [])
    }

    /// Opens and completes the index, as a start does.
    private static func index(of store: TerritoryStore, _ scratch: Scratch) throws -> NodeIndex {
        let index = try TerritoryIndexing.open(path: scratch.file("index.sqlite"), owner: Fixture.owner, for: store)
        try TerritoryIndexing(
            store: store, index: index, opener: MirrorOpening(), blind: blind, catalogue: try Catalogue.embedded()
        ).begin()
        return index
    }

    private static func ask(
        _ scratch: Scratch, _ answers: inout BitFlips.Answers, _ drafts: [Draft], _ tokens: [Token]
    ) throws {
        var bench = try StoreBench(scratch)
        let store = bench.store
        defer { try? store.close() }
        let index = try index(of: store, scratch)
        defer { try? index.close() }
        answers.ask("search") { try index.values(of: tokens) }
        answers.ask("unsent") { try UnsentRows(store, store.recovered).count() }
        answers.ask("uplink") { Digest.of(Array(try store.readLog(from: 1, maximumBytes: 1 << 20).joined())).bytes }
        for serial in [UInt32(1), 20, 40] {
            answers.ask("record \(serial)") { () throws -> [[UInt8]] in
                let number = ProvisionalNumber(
                    territory: "KZ-75", kind: "WN-1", number: Serial(year: 2026, serial: serial), seat: 1)
                guard let at = try store.address(of: number) else { return [] }
                return try store.record(opening: at).map { $0.bytes + Array("\($0.nonceSalt ?? 0)".utf8) }
            }
        }
        answers.ask("repeated cards") { () throws -> Int in
            bench.index = try index.known(drafts.map(\.identity))
            _ = try bench.run([.started(nonceSalt: 10, software: "test")])
            return try bench.submit(drafts).count { if case .repeated = $0 { true } else { false } }
        }
    }

    @Test func noFlippedBitGivesAWrongAnswer() throws {
        let tally = try flips.run(seeds: Sweep.of(500..<700, long: 500..<1_000))
        #expect(tally.wrong == [])
        let (refusing, answering) = Sweep.of((0, 0), long: (50, 20))
        #expect(tally.refusing > refusing && tally.answering > answering, "\(tally.refusing), \(tally.answering)")
    }

    /// Without its list of runs, the index would let a repeated card get a second number.
    @Test func anIndexWhoseListOfRunsCountsNoCellsIsRebuilt() throws {
        let right = try flips.answers()
        #expect(right.errors == [] && right.values["repeated cards"] == "40" && right.values["record 40"] != "[]")
        let found = try flips.answers(changing: "index.sqlite") { bytes in
            let cells = (rootOfRuns - 1) * BitFlips.pageBytes(of: bytes) + 4
            #expect(bytes[cells] > 0)
            bytes[cells] = 0
        }
        #expect(found.errors == [] && found.values == right.values)
    }
}
