import CentreState
import Consensus
import Law
import Records
import Roles
import Storage
import StoreBase
import StoreFixtures
import TerritoryShard
import Testing
import Vault
import Wire

/// Opens documents only with one salt, as a cipher does.
private struct SaltedOpening: BlockDecryptor {
    static let salt: UInt64 = 7
    private let mirror = MirrorOpening()

    func open(_ entry: DocumentEntry, at address: LogAddress, salt: UInt64) -> [OpenedBlock] {
        salt == Self.salt ? mirror.open(entry, at: address, salt: salt) : []
    }

    func open(_ entry: AccessEntry, at address: LogAddress, salt: UInt64) -> [Write]? {
        mirror.open(entry, at: address, salt: salt)
    }

    func leafKey(author: AuthorNumber, leaf: UInt64) -> Secret? { mirror.leafKey(author: author, leaf: leaf) }

    func learn(_ catalogue: Catalogue) {}
}

/// A preparer's earlier input must not decide what a voter stores.
struct PreparedSaltTests {
    private let fixture: CentreFixture
    private let almaty: TestTerritory

    init() throws {
        fixture = try CentreFixture(opening: SaltedOpening())
        almaty = try fixture.seat("KZ-75")
        almaty.append(.control(.started(nonceSalt: SaltedOpening.salt, software: "test")))
    }

    private func expectTheSearch() throws {
        #expect(try fixture.store.unread.count() == 0)
        #expect(try fixture.rows("SELECT 1 FROM account WHERE type = '3'").count == 1)
    }

    @Test func theStartInARefusedBatchOfACopyHidesNoLaterCard() throws {
        let copy = TestTerritory(
            territory: "KZ-75", author: almaty.author, seat: almaty.seat, catalogue: fixture.store.catalogue)
        copy.append(.control(.started(nonceSalt: 8, software: "test")))
        _ = try fixture.send(almaty)
        _ = try fixture.send(copy)
        _ = almaty.registerWanted("W1")
        _ = try fixture.send(almaty)
        try expectTheSearch()
    }

    @Test func aCardThatWasPreparedBeforeItsStartIsOpened() throws {
        var preparer = try fixture.store.preparer()
        let start = try #require(try fixture.apply([almaty.batch()]).entries.last).mark
        _ = almaty.registerWanted("W1")
        let early = preparer.prepare(Proposal(leaderMilliseconds: CentreFixture.noon, payload: almaty.batch()))
        _ = try fixture.store.apply([.proposal(LogPosition(index: start.index.next, term: start.term), early)])
        try expectTheSearch()
    }
}
