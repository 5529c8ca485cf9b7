import CentreState
import Consensus
import Law
import Records
import Roles
import Storage
import StoreFixtures
import Testing
import Vault
import Wire

extension CentreFixture {
    /// Returns a store with two wanted persons, one of whom was detained.
    static func withWantedPersons() throws -> CentreFixture {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        almaty.registerWanted("w1")
        almaty.registerWanted("w2", iin: "900101300017", daysYounger: 1_639)
        try fixture.send(almaty)
        almaty.registerDetained("d1", of: "w1")
        try fixture.send(almaty)
        return fixture
    }

    /// Applies enough entries for a step of the rolling digest.
    func stepDigest() throws {
        for _ in 0..<16 { try apply([.own([])]) }
    }
}

/// Opening the store of an older release.
struct MigrationTests {
    private static let formatSeven = """
        DROP TABLE upgrade; INSERT INTO level VALUES(7, 'esep 7.0.0', 0); PRAGMA user_version=32
        """

    private let fixture: CentreFixture

    init() throws {
        fixture = try CentreFixture.withWantedPersons()
    }

    /// Opens the files of the closed fixture for the duration of `body`.
    private func open(isReadOnly: Bool = false, _ body: (CentreStore) throws -> Void = { _ in }) throws {
        let index = try NodeIndex(path: fixture.indexPath, owner: CentreFixture.owner, isReadOnly: isReadOnly)
        defer { try? index.close() }
        let store = try CentreStore(
            path: fixture.storePath, owner: CentreFixture.owner, centre: "centre-1", catalogue: fixture.catalogue,
            blind: BlindIndexKey(try #require(Secret(Array(repeating: 3, count: 32)))), opening: MirrorOpening(),
            index: index, isReadOnly: isReadOnly)
        defer { try? store.close() }
        try body(store)
    }

    private func digests(_ fixture: CentreFixture) throws -> [String] {
        try fixture.store.check.stateDigests().tables.map { "\($0.name) \($0.digest.hex)" }
    }

    @Test(arguments: [1, 3, 4, 5, 6, 7]) func everyCardIsDerivedAgain(release: Int) throws {
        let select = "SELECT type, year, serial, state, is_ended FROM account ORDER BY 1, 2, 3"
        let (accounts, applied) = (try fixture.rows(select), try fixture.store.applied())
        try #require(!accounts.isEmpty)
        try fixture.upgrade(from: release, changing: "UPDATE account_event SET state = 'X'; DELETE FROM account")
        #expect(fixture.store.upgrade == .pending(after: applied))
        #expect(fixture.store.groupLevel == Level(number: UInt32(release)))
        #expect(try fixture.store.derivedPercent() != nil)
        #expect(try fixture.rows(select).isEmpty, "the migration itself derives no card")
        try fixture.applyUpgradeEntry()
        try fixture.finishDeferredWork()
        #expect(try fixture.rows(select) == accounts)
        #expect(try fixture.store.check.accounts().holds)
    }

    @Test(arguments: [1, 4, 7]) func storesThatAreMigratedAtOneIndexStayEqual(release: Int) throws {
        let other = try CentreFixture(isStarted: false)
        try other.replay(fixture.history, inGroupsOf: 100, reopening: false)
        #expect(try digests(other) == digests(fixture), "a new store that replays the log equals the founder's")
        let count = fixture.history.count
        try other.reopen(withoutIndex: true)
        for one in [fixture, other] { try one.upgrade(from: release) }
        #expect(try digests(other) == digests(fixture))
        try fixture.apply([.own([])])
        try fixture.applyUpgradeEntry()
        try fixture.finishDeferredWork()
        try fixture.stepDigest()
        try other.replay(Array(fixture.history[count...]), inGroupsOf: 7, reopening: false)
        #expect(try digests(other) == digests(fixture))
        #expect(other.store.sums.last != nil && other.store.sums.last == fixture.store.sums.last)
    }

    @Test func aFailedMigrationIsUndoneAndTheNextStartRepeatsIt() throws {
        let applied = try fixture.store.applied()
        let tables = ["counter", "due", "level", "account"]
        try fixture.reopen {
            // The last write of the migration fails.
            try fixture.damage(
                """
                DELETE FROM upgrade; INSERT INTO level VALUES(7, 'esep 7.0.0', 0);
                CREATE TRIGGER failing BEFORE INSERT ON upgrade BEGIN SELECT RAISE(ABORT, 'no room'); END
                """)
            let before = try tables.map { try fixture.rows("SELECT * FROM \($0)") }
            let error = #expect(throws: StorageError.self) { try open() }
            #expect("\(try #require(error))".contains("The next start repeats it"))
            #expect(try tables.map { try fixture.rows("SELECT * FROM \($0)") } == before)
            try fixture.damage("DROP TRIGGER failing")
        }
        #expect(fixture.store.upgrade == .pending(after: applied))
        #expect(try fixture.store.derivedPercent() != nil)
    }

    @Test func aFileIsMigratedOnlyOnceAndReleaseSevenRefusesIt() throws {
        try fixture.edit(Self.formatSeven)
        #expect(try #require(Int(fixture.rows("PRAGMA user_version")[0][0])) > 32)
        try fixture.finishDeferredWork()
        try fixture.reopen()
        #expect(try fixture.store.derivedPercent() == nil)
    }

    @Test func aReadOnlyCommandChecksTheLogsButNotTheRegisters() throws {
        try fixture.reopen {
            try fixture.damage(Self.formatSeven)
            try open(isReadOnly: true) { store in
                #expect(!store.isMigrated && store.groupLevel == Level(number: 7))
                let (archive, accounts) = (try store.check.archive(), try store.check.accounts())
                #expect(archive.holds && accounts.obstacle == .notMigrated)
            }
            let version = try fixture.rows("PRAGMA user_version")
            #expect(version == [["32"]])
        }
    }

    @Test func aStoreOfALaterReleaseIsNotOpened() throws {
        let later = Level.newest.number + 1
        try fixture.reopen {
            try fixture.damage("UPDATE upgrade SET level = \(later)")
            let error = #expect(throws: StorageError.self) { try open() }
            #expect("\(try #require(error))".contains("Install esep \(later) or a later release"))
            try fixture.damage("UPDATE upgrade SET level = \(later - 1)")
        }
    }

    @Test func aStampOfTheFeedFromTheOldReleaseIsInvalid() throws {
        func history() throws -> FeedHistory {
            let key = fixture.store.facts.numbering(for: "test")
            return try #require(try FeedHistory(fixture.store, key: key, layout: ""))
        }
        let stamp = try history().stamp
        #expect(try history().pages(changedSince: stamp) == [])
        try fixture.upgrade(from: 7)
        try fixture.applyUpgradeEntry()
        #expect(try history().pages(changedSince: stamp) == nil)
    }

    @Test func theFirstLeavesOfANewTreeCoverTheEarlierEntries() throws {
        let last = try #require(UInt64(try fixture.rows("SELECT last FROM author WHERE role = 'centre'")[0][0]))
        func place(_ index: UInt64) throws -> CentreMerkleTree.Place? {
            try fixture.store.tree.place(of: LogAddress(author: .centre, index: index))
        }
        try fixture.upgrade(from: 1)
        try fixture.applyUpgradeEntry()
        #expect(try place(1) == .coveredBy(LogAddress(author: .centre, index: last)))
        #expect(try place(last + 1) == .leaf(2), "the logs of the centre and of one territory have a leaf each")
    }
}
