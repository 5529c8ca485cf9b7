import CentreState
import Consensus
import Records
import Roles
import Storage
import Testing
import Wire

/// The states of a store in an upgrade, and the entry that changes them.
struct MigrationStateTests {
    private let fixture: CentreFixture

    init() throws {
        fixture = try CentreFixture.withWantedPersons()
    }

    /// Migrates the store from release 7, and returns its `upgradedAfter`.
    private func migrate() throws -> UInt64 {
        try fixture.upgrade(from: 7)
        return try fixture.store.applied().number
    }

    @discardableResult
    private func applyEntry(after index: UInt64?, level: UInt32 = Level.newest.number) throws -> UpgradeState {
        let raise = LevelRaise(level: level, software: "esep \(level).0.0", upgradedAfter: index)
        return try fixture.apply([.own([fixture.entry(.control(.levelRaised(raise)))])]).upgrade
    }

    @Test func aNewStoreIsCurrentWithoutAnEntry() throws {
        let empty = try CentreFixture(isStarted: false)
        #expect(empty.store.upgrade == .current && empty.store.groupLevel == .newest && empty.store.isMigrated)
        #expect(try empty.store.derivedPercent() == nil)
        #expect(try fixture.store.tree.place(of: LogAddress(author: .centre, index: 1)) == .leaf(0))
        try fixture.stepDigest()
        #expect(!fixture.store.sums.isEmpty)
    }

    @Test func aStoreWithALogIsOldEvenIfItHasAppliedNothing() throws {
        let empty = try CentreFixture(isStarted: false)
        try empty.upgrade(from: 1)
        #expect(empty.store.upgrade == .pending(after: 0))
    }

    @Test func aMigratedStoreStaysPendingAtItsIndexAndReportsNoSums() throws {
        let after = try migrate()
        try fixture.stepDigest()
        try fixture.reopen()
        #expect(fixture.store.upgrade == .pending(after: LogIndex(after)))
        #expect(fixture.store.groupLevel == Level(number: 7))
        #expect(fixture.store.sums.isEmpty)
    }

    @Test(arguments: [true, false]) func onlyTheFirstEntryCounts(hasOwnIndex: Bool) throws {
        let own = try migrate()
        let (first, second) = hasOwnIndex ? (own, own + 1) : (own + 1, own)
        let state: UpgradeState = hasOwnIndex ? .current : .behind
        #expect(try applyEntry(after: first) == state)
        try fixture.reopen()
        #expect(fixture.store.upgrade == state && fixture.store.groupLevel == .newest)
        #expect(try applyEntry(after: second) == state)
        try fixture.stepDigest()
        #expect(fixture.store.sums.isEmpty == !hasOwnIndex)
    }

    @Test func aNewStoreThatReplaysTheEntryIsBehind() throws {
        try applyEntry(after: try migrate())
        let joined = try CentreFixture(isStarted: false)
        try joined.replay(fixture.history, inGroupsOf: 3, reopening: false)
        #expect(joined.store.upgrade == .behind)
    }

    @Test func anEntryOfAnOldLogHasNoEffect() throws {
        let after = try migrate()
        #expect(try applyEntry(after: nil, level: 7) == .pending(after: LogIndex(after)))
        #expect(try applyEntry(after: nil) == .pending(after: LogIndex(after)))
        #expect(try applyEntry(after: after) == .current)
    }

    @Test func anEntryOfALaterReleaseStopsTheNode() throws {
        let (applied, later) = (try fixture.store.applied(), Level.newest.number + 1)
        let error = #expect(throws: StorageError.self) { try applyEntry(after: 1, level: later) }
        #expect(error?.isFatal == true)
        #expect("\(try #require(error))".contains("Install esep \(later).0.0 or a later release"))
        #expect(try fixture.store.applied() == applied && fixture.store.upgrade == .current)
    }

    @Test func anUndoneTransactionLeavesTheState() throws {
        let after = try migrate()
        let raise = LevelRaise(level: Level.newest.number, software: "test", upgradedAfter: after + 1)
        let acts = [OwnAct.control(.levelRaised(raise))]
        #expect(try fixture.store.failure(of: acts, wallMilliseconds: fixture.leaderMilliseconds) == nil)
        #expect(fixture.store.upgrade == .pending(after: LogIndex(after)))
        #expect(try applyEntry(after: after) == .current)
    }

    @Test func aStoreStaysBehindThroughTheNextMigration() throws {
        try applyEntry(after: try migrate() + 1)
        try fixture.edit("UPDATE upgrade SET level = 7, group_level = 7; DELETE FROM level")
        #expect(fixture.store.upgrade == .behind && fixture.store.groupLevel == Level(number: 7))
        #expect(try applyEntry(after: try fixture.store.applied().number) == .behind)
    }

    @Test func aRecoveryMakesAStoreThatIsBehindCurrent() throws {
        let after = try migrate()
        try applyEntry(after: after + 1)
        try fixture.store.adoptOwnState()
        #expect(fixture.store.upgrade == .current)
        try fixture.reopen()
        #expect(try applyEntry(after: after + 1) == .current)
    }

    /// The survivor is the only voter, so nobody could send it a Raft snapshot.
    @Test func anEntryInTheLogOfAPendingSurvivorDoesNotPutItBehind() throws {
        let after = try migrate()
        try fixture.reopen {
            let files = try StoppedCentreFiles(
                path: fixture.storePath, log: fixture.logPath, owner: CentreFixture.owner, isReadOnly: false)
            try files.adoptOwnState()
            try files.close()
        }
        #expect(fixture.store.upgrade == .pending(after: LogIndex(after)))
        #expect(try applyEntry(after: after + 1) == .current)
    }
}
