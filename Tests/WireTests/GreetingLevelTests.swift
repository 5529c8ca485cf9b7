import Records
import Testing
import Wire

/// Rules between nodes of different releases.
@Suite struct GreetingLevelTests {
    private static let own = Level.newest.number
    private static let release = "esep \(own).0.0"

    private func greeting(_ level: UInt32) -> Greeting {
        Greeting(version: 1, cluster: [], software: "esep \(level).0.1", level: Level(number: level))
    }

    @Test func aCentreRefusesOnlyTerritoriesBelowItsRangeAndNamesTheRemedy() throws {
        let oldest = Level.oldestTerritory.number
        for level in oldest...Self.own { #expect(greeting(level).refusalOfTerritory(release: Self.release) == nil) }
        for level in 1..<oldest {
            let refusal = try #require(greeting(level).refusalOfTerritory(release: Self.release))
            #expect(refusal.contains("esep \(level).0.1") && refusal.contains("install \(Self.release)"))
        }
    }

    @Test func aTerritorySendsNothingToAnOlderCentre() throws {
        for level in Self.own...Self.own + 1 { #expect(greeting(level).refusalOfCentre(release: Self.release) == nil) }
        let refusal = try #require(greeting(Self.own - 1).refusalOfCentre(release: Self.release))
        #expect(refusal.contains("esep \(Self.own - 1).0.1") && refusal.contains("upgrade the centre"))
    }

    @Test func membersOfDifferentMajorVersionsRefuseEachOther() throws {
        #expect(greeting(Self.own).refusalOfMember(release: Self.release) == nil, "a patch release is accepted")
        let older = try #require(greeting(Self.own - 1).refusalOfMember(release: Self.release))
        #expect(older.contains("install \(Self.release)"))
        let newer = try #require(greeting(Self.own + 1).refusalOfMember(release: Self.release))
        #expect(newer.contains("install esep \(Self.own + 1).0.1"))
    }

    @Test func theDownlinkOfAnOlderTerritoryStopsBeforeAnItemThatItCannotRead() {
        let items = [Samples.moved, Samples.upgraded, Samples.moved].map { entry in
            let at = LogAddress(author: .centre, index: 1)
            let foreign = ForeignEntry(at: at, bytes: EntryCodec.encode(entry), nonceSalt: 0, granted: [])
            return DownlinkItem.entry(foreign).encoded()
        }
        #expect(DownlinkItem.readable(items, at: Level(number: 7)) == [items[0]])
        #expect(DownlinkItem.readable(items, at: .newest) == items)
    }

    @Test(arguments: [nil, 0, 879] as [UInt64?]) func anUpgradeEntryKeepsItsIndex(after: UInt64?) throws {
        let raise = LevelRaise(level: 8, software: "esep 8.0.0", upgradedAfter: after)
        let entry = Entry(stamp: Stamp(bits: 7), seen: 0, body: .control(.levelRaised(raise)))
        #expect(try EntryCodec.decode(EntryCodec.encode(entry)) == entry)
    }
}
