import Accounts
import CSQLite
import Consensus
import Law
import Records
import Reports
import Roles
import Storage
import StoreBase
import Testing
import Wire

@testable import CentreState

/// Counts the SQLite steps of periodic work in a small store, and in one of ten times the size.
struct JobCostTests {
    private let centre: StoryCentre
    private var store: CentreStore { centre.fixture.store }

    init() throws { centre = try StoryCentre(.asWritten, []) }

    private static let read = AccessEntry(officer: "a", action: "person.find", subjects: [], position: 1, block: nil)

    private static func stranger(_ place: Int) -> StatedPerson {
        StatedPerson("", birth: nil, paper: "N\(1_234_500 + place)")
    }

    private func send(_ cards: [StoryCard]) throws {
        for card in cards { centre.almaty.register(card.kind, card.name, card.fields) }
        try centre.fixture.send(centre.almaty)
    }

    /// Returns the steps of a connection since the last call.
    private static func takeSteps(_ connection: Connection) -> Int {
        var (steps, statement) = (0, sqlite3_next_stmt(connection.handle, nil))
        while statement != nil {
            steps += Int(sqlite3_stmt_status(statement, SQLITE_STMTSTATUS_VM_STEP, 1))
            statement = sqlite3_next_stmt(connection.handle, statement)
        }
        return steps
    }

    private func steps(_ work: () throws -> Any?) throws -> Int {
        func take() throws -> Int {
            let read = try store.file.read { try Self.takeSteps($0) + store.file.read(Self.takeSteps) }
            return try read + store.file.transaction(synced: false) { Self.takeSteps($0) }
        }
        _ = try take()
        _ = try work()
        return try take()
    }

    @Test func theQueriesOfARoundDoNotGrowWithCardsOrAuditEntries() throws {
        let (store, day) = (store, Day(20_515))
        var upkeep = ColumnUpkeep(of: store, .init(records: 0, unsavedRows: .max))
        func maintainColumns() throws -> Bool {
            try upkeep.step(on: day) { try ColumnPreload(for: [], queriesOf: [], in: store) }
        }
        let jobs: [String: () throws -> Any?] = [
            "column cache": maintainColumns,
            "offices": { try (store.bodies(), store.seats()) },
            "bundles": { try store.bundleEpochs() },
            "returned decisions": { try store.returnedActCount() },
            "late cards": { try store.personalData.lateCards() },
            "key erasure": { try store.erasures.orders(after: 0, limit: 9) },
            "tree heads": { try store.tree.heads(limit: 1) },
            "deadlines": { try store.file.read(PendingRuleChecks.nextDue) },
            "conflict index": { try ConflictRows(store).anchors(limit: 9) },
            "status": { try (store.rollback(), store.editionGaps(on: day), store.rejectedLogs()) },
            "progress": { try (store.unread.list(), store.derivedPercent()) },
            "expiry": { try store.proceedings.ending(in: day...day, by: store.catalogue.newest) },
            "outbox": { try store.outbox.entries(after: 0, limit: 9) },
            "sender's box": { try store.outbox.senders(of: ["CR-2"], since: Day(0), in: 0...UInt64.max, limit: 9) },
            "collections": { try store.outbox.collections() },
            "desk: persons": { try (store.waiting(upTo: 9).persons(), store.waiting(upTo: 9).searchPairs()) },
            "desk: findings": { try store.waiting(upTo: 9).findings(of: nil) },
            "desk: proceedings": { try store.waiting(upTo: 9).lateProceedings(on: day, of: nil) },
        ]
        let costs = try [0..<20, 20..<200].map { places in
            for _ in places { centre.almaty.append(.access(Self.read)) }
            try send(places.map { .suspect("P\($0)", Self.stranger($0), in: "75-\($0)") })
            try centre.fixture.apply([.own(places.map { _ in centre.fixture.entry(.access(Self.read)) })])
            try centre.fixture.finishDeferredWork()
            try #require(try (0..<2_000).contains { _ in try !maintainColumns() })
            try #require(try !store.subjects.compareSearches(100))
            return try jobs.mapValues { try steps($0) }
        }
        for (job, small) in costs[0] { #expect(costs[1][job, default: 0] <= small + 100, "\(job)") }
    }

    @Test func aStateDigestReadsNoEarlierRowsOfItsTable() throws {
        let costs = try [120, 1_080].map { count in
            for _ in 0..<count { centre.almaty.append(.access(Self.read)) }
            try send([])
            try centre.fixture.damage(
                """
                INSERT OR REPLACE INTO walk(id, idx, leader, digest, tab, k1)
                SELECT 1, 0, 0, zeroblob(32), 'journal', max(at) - 110 FROM journal
                """)
            return try steps {
                try store.file.transaction {
                    try RollingStateDigest(connection: $0).step(at: LogIndex(16), leaderMilliseconds: 0)
                }
            }
        }
        #expect(costs[0] > 100 && costs[1] <= costs[0] + 100, "\(costs)")
    }

    /// Both sizes fill the last tile of the tree equally.
    @Test func aHeadAndItsProofForAWitnessReadNoOldLeaves() throws {
        let costs = try [256, 2_304].map { count in
            for _ in 0..<count { centre.almaty.append(.access(Self.read)) }
            try send([])
            let author = try #require(try store.seats().first { $0.territory == "KZ-75" }).author
            return try steps {
                let size = try #require(try store.tree.present()).size
                let last = try #require(try store.tree.lastEntry(of: author, in: size))
                return try store.tree.proof(of: last, in: size, since: size - 9)
            }
        }
        #expect(costs[1] <= costs[0] + 1_000, "\(costs)")
    }

    @Test func wantedPersonsAreNotComparedAgainAfterAnAuditedReadOrAStrangersCard() throws {
        try send((0..<20).map { .search("W\($0)", Self.stranger($0), in: "75-\($0)") })
        let first = try steps(centre.pairs)
        try centre.fixture.own(.access(Self.read))
        #expect(try steps(centre.pairs) < first / 2)
        try send([.suspect("P1", Self.stranger(99))])
        #expect(try steps(centre.pairs) <= first / 2)
    }

    @Test func aPersonWithManyWantedNoticesGetsTheSameRemarks() throws {
        let man = StatedPerson("Бөкенов Досым", birth: "1985-07-07", iin: "850707100017")
        try send((0..<20).map { .search("W\($0)", man, in: "75-\($0)") })
        #expect(try centre.says("3", of: "W19") == "WANTED")
        try centre.send(.end("E1", of: "W9", "SELF", in: "75-9", on: "2025-06-02"))
        #expect(try centre.says("3", of: "W19") == "WANTED R307 found 2025-06-02")
        try centre.send(.search("W20", man, in: "75-20", from: "2025-07-01"))
        #expect(try centre.says("3", of: "W19") == "WANTED")
    }

    @Test func restrictedAndDestroyedCardsCostACountNothingAndAreNotListed() throws {
        let fixture = centre.fixture
        try send((0..<21).map { .suspect("P\($0)", Self.stranger($0), in: "75-\($0)") })
        let plan = CountPlan(kind: "CR-2", test: .all([]), accounted: nil, joins: [], measure: .rows, groups: [])
        func counted() throws -> [Int64] { try store.query(counting: [], listing: [plan]).records[0] }
        func visible() throws -> Int { try store.listable(counted()[...], limit: 99).count }
        func parts(_ places: Range<Int>) throws -> [PersonalAct.Part] {
            try places.flatMap { try fixture.parts(of: store.subjects.subject(fixture.subject(of: "P\($0)"))) }
        }
        func decide(_ verb: PersonalAct.Verb, _ number: UInt32, _ parts: [PersonalAct.Part] = []) throws {
            try fixture.decide(PersonalAct(verb, number: number, parts: parts, ground: "94-V/25/2/8", day: Day(20_515)))
        }
        try decide(.block, 1, parts(0..<1))
        try fixture.destroy(parts(1..<2))
        #expect(try visible() == 19)
        let few = try steps { try counted().count }
        try decide(.block, 3, parts(2..<11))
        try fixture.destroy(parts(11..<20))
        #expect(try visible() == 1)
        #expect(try steps { try counted().count } <= few + 20)
        #expect(try counted().count == 21)
        try decide(.unblock, 3)
        #expect(try visible() == 10)
        #expect(store.lawInForce.current.personal.blocked.map(\.number) == [1])
    }
}
