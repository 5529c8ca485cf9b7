import Accounts
import Law
import Records
import Roles
import Storage
import StoreBase
import StoreFixtures
import Synchronization
import TerritoryShard
import Testing
import Vault
import Wire

@testable import CentreState

/// Opens blocks as `MirrorOpening` does, except those of the slots whose keys a test has taken away.
private final class PartialKeys: BlockDecryptor {
    private let mirror = MirrorOpening()
    private let missing = Mutex<Set<UInt16>>([])

    func lack(_ slots: Set<UInt16>) { missing.withLock { $0 = slots } }

    func open(_ entry: DocumentEntry, at address: LogAddress, salt: UInt64) -> [OpenedBlock] {
        let missing = missing.withLock { $0 }
        return mirror.open(entry, at: address, salt: salt).filter { !missing.contains($0.slot) }
    }

    func open(_ entry: AccessEntry, at address: LogAddress, salt: UInt64) -> [Write]? {
        mirror.open(entry, at: address, salt: salt)
    }

    func leafKey(author: AuthorNumber, leaf: UInt64) -> Secret? {
        missing.withLock { $0.isEmpty } ? mirror.leafKey(author: author, leaf: leaf) : nil
    }

    func learn(_ catalogue: Catalogue) {}
}

/// Tests of records with blocks that do not open, although no act has closed them.
struct UnreadRecordTests {
    private let keys = PartialKeys()
    private let fixture: CentreFixture
    private let almaty: TestTerritory

    private static let day = Day(year: 2026, month: 3, day: 2)
    private static let iin = "850707100017"
    private static let allSlots: Set<UInt16> = [0, 1, SealedBlock.numbersSlot]

    init() throws {
        fixture = try CentreFixture(opening: keys)
        almaty = try fixture.seat("KZ-75")
    }

    private static func searchBegins(at territory: TestTerritory, in fixture: CentreFixture) throws {
        let values = [("case_no", Value.text("75-1")), ("wanted_ground", .text("INQ")), ("started", .day(day))]
        territory.register("WN-1", "W1", values + person(iin: iin, "Әбенова", "Әсел"))
        guard case .advanced = try fixture.send(territory) else {
            Issue.record("the centre did not apply the card")
            return
        }
    }

    private func searches() throws -> [String] {
        try fixture.store.subjects.find(.iin(Self.iin)).flatMap(\.accounts).map(\.state)
    }

    private func leaderStarts() throws {
        try fixture.own(.control(.started(nonceSalt: 2, software: "test")))
        try fixture.finishDeferredWork()
    }

    @Test(arguments: [allSlots, [1], [SealedBlock.numbersSlot]])
    func aCardThatDoesNotOpenIsNamedAndItsPersonIsFoundWhenTheKeysAreBack(missing: Set<UInt16>) throws {
        keys.lack(missing)
        try Self.searchBegins(at: almaty, in: fixture)
        try fixture.reopen()
        try leaderStarts()
        #expect(try fixture.store.unread.count() == 1, "a start forgets nothing")
        #expect(try fixture.store.unread.list().examples == ["record 2026/00000001: its key is missing"])
        #expect(try fixture.store.unread.census().unread.count == 1)

        keys.lack([])
        #expect(try fixture.store.unread.count() == 1, "the rows still lack the blocks")
        try leaderStarts()
        #expect(try fixture.store.unread.count() == 0 && searches() == ["WANTED"])
        #expect(try fixture.rows("SELECT 1 FROM account WHERE type = '3'").count == 1)
        #expect(try fixture.store.check.accounts().differences == [])
        #expect(try fixture.store.unread.census().persons == 1)
    }

    @Test func theWatchListCountsANoticeThatDoesNotOpenAndReadsItAgain() throws {
        try Self.searchBegins(at: almaty, in: fixture)
        keys.lack([1])
        let watch = fixture.store.watch
        #expect(try watch.read { $0.persons.map(\.numbers) } == [[]])
        #expect(watch.unreadCards == 1)
        keys.lack([])
        try watch.retryUnread()
        #expect(try watch.read { $0.persons.map(\.numbers) } == [[Self.iin]])
        #expect(watch.unreadCards == 0)
    }

    @Test func anEditionMakesTheCentreReadTheCardsAgain() throws {
        keys.lack(Self.allSlots)
        try Self.searchBegins(at: almaty, in: fixture)
        #expect(try searches() == [])
        keys.lack([])
        let text = TestAuthority.edition(from: Self.day) { _ in }
        try fixture.own(.control(.decision(TestAuthority.decided(.editionEnacted(text)))))
        try fixture.finishDeferredWork()
        #expect(try fixture.store.unread.count() == 0 && searches() == ["WANTED"])
    }

    @Test func votersThatLackTheSameKeysStoreEqualRows() throws {
        keys.lack([1])
        try Self.searchBegins(at: almaty, in: fixture)
        try leaderStarts()
        let other = try CentreFixture(isStarted: false, opening: keys)
        try other.replay(fixture.history, inGroupsOf: 3, reopening: true)
        let digests = try [fixture, other].map { try $0.store.check.stateDigests().tables.map(\.digest) }
        #expect(digests[0] == digests[1])
    }

    @Test func aBlockThatStopsOpeningIsNoticedByTheSearchThatReadsIt() throws {
        try Self.searchBegins(at: almaty, in: fixture)
        #expect(try fixture.store.unread.count() == 0)
        keys.lack([1])
        #expect(try searches() == ["WANTED"] && fixture.store.unread.count() == 1)
        keys.lack([])
        #expect(try fixture.store.unread.count() == 0)
    }

    @Test func aCancellationEndsTheWarningAboutACardThatNeverOpens() throws {
        keys.lack([1])
        try Self.searchBegins(at: almaty, in: fixture)
        almaty.amend(.cancel, "WN-1", record: ("MVD", "W1"), "W1-x", [Write(field: 0, place: 0, value: .flag(true))])
        try fixture.send(almaty)
        #expect(try fixture.store.unread.count() == 0 && fixture.store.unread.census().unread.count == 0)
    }

    /// Regression: the warning ended, and the person stayed wanted.
    @Test func aCancellationEndsTheSearchOfACardThatHasStoppedOpening() throws {
        try Self.searchBegins(at: almaty, in: fixture)
        #expect(try fixture.rows("SELECT 1 FROM account WHERE state = 'WANTED'").count == 1)
        keys.lack([1])
        try fixture.reopen()
        almaty.amend(.cancel, "WN-1", record: ("MVD", "W1"), "W1-x", [Write(field: 0, place: 0, value: .flag(true))])
        try fixture.send(almaty)
        #expect(try fixture.rows("SELECT 1 FROM account WHERE state = 'WANTED'") == [])
        #expect(try fixture.rows("SELECT 1 FROM account WHERE state = 'CANCELLED'").count == 1)
    }

    /// Release 4 stored such rows when its preparer had a wrong salt.
    @Test(arguments: [allSlots, [1], [SealedBlock.numbersSlot]])
    func aMigrationRepairsACardThatWasAppliedWithoutItsBlocks(missing: Set<UInt16>) throws {
        let old = try CentreFixture(opening: keys)
        keys.lack(missing)
        try Self.searchBegins(at: try old.seat("KZ-75"), in: old)
        keys.lack([])
        try old.reopen()
        #expect(try old.store.check.accounts().differences != [])

        try old.upgrade(from: 4, changing: "DELETE FROM due WHERE code = 'unread'")
        try old.finishDeferredWork()
        #expect(try old.store.subjects.find(.iin(Self.iin)).flatMap(\.accounts).map(\.state) == ["WANTED"])
        #expect(try old.rows("SELECT 1 FROM account WHERE type = '3'").count == 1)
        #expect(try old.store.check.accounts().differences == [])
    }
}
