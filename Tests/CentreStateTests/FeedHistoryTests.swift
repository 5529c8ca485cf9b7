import CentreState
import Law
import Records
import Storage
import Testing
import Wire

/// Cost of an incremental feed, and validity of its stamps. Suites with `FollowedByFeed` cover each kind of change.
@Suite(FollowedByFeed()) struct FeedHistoryTests {
    private let fixture: CentreFixture
    private let almaty: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
        for territory in [almaty, try fixture.seat("KZ-39")] {
            for number in 1...10 { territory.register("CR-1", "\(territory.territory)-\(number)", []) }
            try fixture.send(territory)
        }
    }

    private func filled() throws -> FeedMirror {
        var mirror = FeedMirror()
        let read = try mirror.follow(fixture.store)
        #expect(read == (2, 20) && FeedMirror.followsFixtures)
        return mirror
    }

    private func register(_ name: String) throws {
        almaty.register("CR-1", name, [])
        try fixture.send(almaty)
    }

    @Test func onlyChangedCardsAreRead() throws {
        var mirror = try filled()
        #expect(try mirror.follow(fixture.store) == (0, 0))
        try register("new")
        #expect(try mirror.follow(fixture.store) == (1, 1))
        #expect(try fixture.rows("SELECT 1 FROM feed_change").isEmpty)
        almaty.amend(.cancel, "CR-1", record: ("MVD", "KZ-75-2"), "cancellation", [])
        try register("newer")
        #expect(try mirror.follow(fixture.store) == (1, 1))
        #expect(try mirror.follow(fixture.store, as: "other") == (2, 21))
    }

    @Test func newCardsAreFoundOnBothSidesOfAPageBoundary() throws {
        var mirror = try filled()
        for salt in almaty.last.index..<4_094 { almaty.append(.control(.started(nonceSalt: salt, software: "test"))) }
        try fixture.send(almaty)
        #expect(try mirror.follow(fixture.store) == (0, 0))
        for name in ["last", "first"] { try register(name) }
        #expect(try mirror.follow(fixture.store) == (2, 2))
    }

    @Test func aStampIsValidAfterARestartAtAnotherMemberAndInASnapshot() throws {
        let before = try filled()
        almaty.amend(.cancel, "CR-1", record: ("MVD", "KZ-75-2"), "cancellation", [])
        try register("new")
        let (member, copied) = (try CentreFixture(isStarted: false), try CentreFixture(isStarted: false))
        try member.replay(fixture.history, inGroupsOf: 100, reopening: false)
        try copied.reopen(withoutIndex: true) { _ = try fixture.store.copy(to: copied.storePath) }
        try fixture.reopen()
        for node in [fixture, member, copied] {
            var mirror = before
            #expect(try mirror.follow(node.store) == (1, 1))
        }
    }

    @Test func aStampOfALostHistoryIsInvalid() throws {
        let reset = try CentreFixture(isStarted: false)
        try reset.replay(fixture.history, inGroupsOf: 100, reopening: false)
        var mirror = try filled()
        try register("lost")
        try mirror.follow(fixture.store)
        // The reset centre is first behind the stamp, then at its position, then beyond it.
        for _ in 0..<3 {
            var copy = mirror
            #expect(try copy.follow(reset.store) == (2, 10), "the other page has a stamp from before the loss")
            try reset.apply([.own([])])
        }
    }

    @Test func aRecoveryInvalidatesAllStamps() throws {
        var mirror = try filled()
        let recovery = Recovery(generation: 1, number: 68, name: "centre-1", address: "h:1", kept: 9, officer: "o")
        try fixture.own(.control(.recovered(recovery)))
        #expect(try mirror.follow(fixture.store) == (2, 20))
        #expect(try mirror.follow(fixture.store) == (0, 0))
    }

    @Test func aStoreOfReleaseFiveHasStampsAfterItsMigration() throws {
        let old = try CentreFixture()
        let territory = try old.seat("KZ-75")
        territory.registerWanted("W1")
        try old.send(territory)
        var mirror = FeedMirror()
        try old.upgrade(from: 5)
        try old.applyUpgradeEntry()
        #expect(try mirror.follow(old.store) == (1, 1))
        try old.finishDeferredWork()
    }
}
