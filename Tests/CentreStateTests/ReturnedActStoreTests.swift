import CentreState
import Law
import Records
import Roles
import Storage
import StoreBase
import StoreFixtures
import TerritoryShard
import Testing
import Uplink
import Wire

/// Tests that a recovered centre gets acts about personal data back from the territories.
@Suite(FollowedByFeed()) struct ReturnedActStoreTests {
    private static func act(
        _ verb: PersonalAct.Verb, _ parts: [PersonalAct.Part] = [], isSigned: Bool = true
    ) -> Decision {
        let act = PersonalAct(verb, number: 1, parts: parts, ground: "94-V/25/2/8", day: Day(20_515))
        return TestAuthority.decided(.personal(act), signed: isSigned)
    }

    private static func item(_ decision: Decision, at index: EntryIndex) -> [UInt8] {
        let bytes = EntryCodec.encode(Entry(stamp: Stamp(bits: index), seen: 0, body: .control(.decision(decision))))
        return DownlinkItem.entry(
            ForeignEntry(at: LogAddress(author: .centre, index: index), bytes: bytes, nonceSalt: 0, granted: [])
        ).encoded()
    }

    private static func report(_ territory: TestTerritory, _ items: [[UInt8]], isLast: Bool) -> Proposal.Payload {
        .told(ReceivedNumbers(author: territory.author.number, through: 0, items: items, isLast: isLast))
    }

    @Test func aTerritoryKeepsLostActsForItsReport() throws {
        let scratch = try Scratch()
        let bench = try StoreBench(scratch)
        func take(_ change: ShardChange) throws {
            var turn = TerritoryTurn()
            turn.taken = [change]
            try bench.store.commit(turn)
        }
        func receive(_ decision: Decision, at index: EntryIndex) throws {
            let bytes = EntryCodec.encode(
                Entry(stamp: Stamp(bits: index), seen: 0, body: .control(.decision(decision))))
            try take(.decision(at: LogAddress(author: .centre, index: index), bytes: bytes, decision))
        }
        let other = TestAuthority.decided(.setting(.answersLooksWithoutBasis, isOn: false))
        // Each signature is another one.
        let (block, destroy) = (Self.act(.block), Self.act(.destroy))
        try receive(other, at: 4)
        try receive(block, at: 6)
        try receive(other, at: 7)
        try receive(destroy, at: 8)
        #expect(try bench.store.told(after: 0).count == 1, "nothing is lost yet")
        try take(.givenUp(after: LogAddress(author: .centre, index: 5)))
        #expect(try bench.store.decisions().map(\.at.index) == [4])
        let report = try bench.store.told(after: 0)
        #expect(report.map(\.isLast) == [false, true])
        #expect(report.first?.items == [Self.item(block, at: 6), Self.item(other, at: 7), Self.item(destroy, at: 8)])
        // The recovered centre writes other entries under the same numbers.
        try receive(other, at: 6)
        #expect(try bench.store.decisions().map(\.at.index) == [4, 6])
        #expect(try bench.store.told(after: 0) == report)
    }

    @Test func aRecordThatReturnsAfterItsDestructionIsClosed() throws {
        let lost = try CentreFixture()
        let (almaty, shymkent) = (try lost.seat("KZ-75"), try lost.seat("KZ-79"))
        let kept = lost.history
        almaty.register("CR-2", "P1", person(iin: "850707100017", "Абенова", "Асел") + [("status", .text("SUSP"))])
        let batch = almaty.batch()
        try lost.apply([batch])
        let subject = try #require(try lost.store.subjects.find(.iin("850707100017")).first)
        let parts = try lost.parts(of: subject)

        let after = try CentreFixture(isStarted: false)
        try after.replay(kept, inGroupsOf: 3, reopening: false)
        try after.own(
            .control(
                .recovered(
                    Recovery(generation: 1, number: 68, name: "centre-1", address: "h:1", kept: 9, officer: "o"))))
        let (block, destroy) = (Self.act(.block, parts), Self.act(.destroy))
        let acts = [Self.item(block, at: 900), Self.item(destroy, at: 901)]
        let forged = Self.item(Self.act(.destroy, isSigned: false), at: 902)
        let old = Self.item(Self.act(.destroy), at: 1)
        try after.apply([
            Self.report(almaty, acts + [forged, old], isLast: false), Self.report(almaty, [], isLast: true),
        ])
        try after.apply([Self.report(shymkent, acts, isLast: true)])
        let returned = try after.store.returnedActs()
        #expect(returned == [block, destroy])
        #expect(try after.store.returnedActCount() == 2)

        for decision in returned {
            #expect(OwnOutcomeKind(try after.own(.control(.decision(decision)))) == .recorded)
        }
        #expect(try after.store.erasures.last() == 0, "the record is not back yet")
        try after.apply([batch])
        #expect(try after.store.subjects.find(.iin("850707100017")).isEmpty)
        #expect(try after.store.erasures.orders(after: 0, limit: 99).count == parts.count)
        #expect(try after.store.check.accounts().differences.isEmpty)
    }
}
