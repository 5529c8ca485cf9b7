import CentreState
import Consensus
import Foundation
import Law
import Records
import Roles
import Storage
import Testing
import Uplink
import Vault
import Wire

/// Entries that a program cannot read.
struct UnreadableEntryTests {
    private let fixture: CentreFixture

    init() throws {
        fixture = try CentreFixture(isStarted: false)
    }

    /// An access entry with more subjects than the decoder accepts.
    private static func unreadable(_ stamp: UInt64) -> [UInt8] {
        EntryCodec.encode(
            Entry(
                stamp: Stamp(milliseconds: CentreFixture.noon + stamp), seen: 0,
                body: .access(
                    AccessEntry(
                        officer: "officer", action: "person.find",
                        subjects: Array(repeating: 7, count: Limits.subjects + 1), position: 1, block: nil))))
    }

    private func journal() throws -> [String] {
        try fixture.rows("SELECT action FROM journal ORDER BY at").map { $0[0] }
    }

    /// Release 0.1.0 skipped such entries. Its log can end with one that a node applies only after the upgrade.
    @Test func inALogOfAnEarlierReleaseAnUnreadableEntryIsSkipped() throws {
        try fixture.own(.control(.started(nonceSalt: 1, software: "esep 0.1.0")))
        let before = try fixture.rows("SELECT last, hex(digest) FROM author")
        let result = try fixture.apply([.own([Self.unreadable(1)])]).entries[0].result
        guard case .own(let outcomes) = result, case .refused("own", _)? = outcomes.first else {
            Issue.record("\(result)")
            return
        }
        #expect(
            try fixture.rows("SELECT last, hex(digest) FROM author") == before, "the chain continues without the entry")
        #expect(try journal() == ["node.started"])
    }

    @Test func anUnreadableOwnEntryStopsTheNode() throws {
        let applied = try fixture.store.applied()
        let error = #expect(throws: StorageError.self) { try fixture.apply([.own([Self.unreadable(1)])]) }
        #expect(error?.isFatal == true)
        #expect("\(try #require(error))".contains("Install the release that the leader runs"))
        #expect(try fixture.store.applied() == applied, "nothing of it is applied")
        #expect(try journal() == [])
    }

    @Test func theMessageAboutAnUnreadableEntryNamesTheProgramOfTheLeader() throws {
        for release in ["8.0.0", "9.1.0"] {
            try fixture.own(.control(.started(nonceSalt: 5, software: "esep \(release)")))
        }
        // A territory has started later, with another program.
        try fixture.send(try fixture.seat("KZ-75"))
        let error = #expect(throws: StorageError.self) { try fixture.apply([.own([Self.unreadable(1)])]) }
        #expect("\(try #require(error))".contains("Install esep 9.1.0 or a later release"))
    }

    @Test func aTerritorysUnreadableEntryStopsTheNode() throws {
        let almaty = try fixture.seat("KZ-75")
        let start = LogChain.genesis(cluster: CentreFixture.cluster, author: almaty.author.number)
        var chain = start
        chain.extend([1, 2, 3])
        let batch = Proposal.Payload.batch(
            .init(
                author: almaty.author, first: 1, previous: start.digest, entries: [[1, 2, 3]], digest: chain.digest))
        #expect(throws: StorageError.self) { try fixture.apply([batch]) }
    }

    /// Reports show this day.
    @Test func theDayGoesBackAfterALeaderWhoseClockRanAhead() throws {
        let right = fixture.leaderMilliseconds
        let look = Entry.Body.access(
            AccessEntry(officer: "officer", action: "person.find", subjects: [], position: 0, block: nil))
        fixture.leaderMilliseconds = right + 3_652 * 86_400_000
        try fixture.own(look)
        #expect(try fixture.rows("SELECT leader FROM applied") == [["\(fixture.leaderMilliseconds)"]])
        fixture.leaderMilliseconds = right
        try fixture.own(look)
        #expect(try fixture.rows("SELECT leader FROM applied") == [["\(right)"]])
    }

    /// An older territory continues to work. The downlink stops before the first item that it cannot read.
    @Test func theDownlinkStopsBeforeAnItemThatAnOlderTerritoryCannotRead() throws {
        let later = EntryCodec.encode(
            Entry(
                stamp: Stamp(bits: 1), seen: 0,
                body: .control(.levelRaised(LevelRaise(level: 8, software: "esep 8.0.0", upgradedAfter: 1)))))
        let old = EntryCodec.encode(
            Entry(stamp: Stamp(bits: 1), seen: 0, body: .control(.started(nonceSalt: 1, software: "esep 1"))))
        let items = [old, later, old].map { bytes in
            DownlinkItem.entry(
                ForeignEntry(at: LogAddress(author: .centre, index: 1), bytes: bytes, nonceSalt: 0, granted: [])
            ).encoded()
        }
        #expect(DownlinkItem.readable(items, at: .oldestTerritory) == [items[0]])
        #expect(DownlinkItem.readable(items, at: .newest) == items)
    }
}
