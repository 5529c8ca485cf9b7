import Law
import Records
import Roles
import Storage
import StoreBase
import StoreFixtures
import TestSupport
import Testing
import Vault
import Wire

@testable import TerritoryShard

/// Only a new decision at the centre is checked in full, so a stricter check cannot undo a stored one.
@Suite struct DecisionReplayTests {
    private static let day = Day(year: 2026, month: 3, day: 1)
    private var law: NationLaw

    init() throws {
        law = NationLaw(
            catalogue: try Catalogue.embedded(), cluster: CentreFixture.cluster,
            authorities: [TestAuthority.key.publicKey])
    }

    private static func order(_ verb: PersonalAct.Verb, _ number: UInt32) -> Decision {
        let parts = verb == .block ? [PersonalAct.Part(record: RecordID(high: 1, low: 2), slot: 1)] : []
        let act = PersonalAct(verb, number: number, parts: parts, ground: "94-V/25/2/8", day: day)
        return TestAuthority.decided(.personal(act))
    }

    /// Returns the code of the refusal; nil if the decision was applied.
    private mutating func refusal(of step: (inout NationLaw) throws -> Void) throws -> String? {
        do {
            try step(&law)
            return nil
        } catch let refusal as NationLaw.Refusal {
            return refusal.code
        }
    }

    @Test mutating func aStoredDecisionHasEffectAlthoughANewOneWouldBeRefused() throws {
        let unnumbered = TestAuthority.decided(TestAuthority.registered("A"), number: "")
        try law.take(Self.order(.block, 1))
        #expect(try refusal { try $0.take(unnumbered) } == "decision-act")
        #expect(try refusal { try $0.take(Self.order(.block, 2)) } == "personal-closed")
        #expect(law.generation == 1)
        try law.replay(unnumbered)
        try law.replay(Self.order(.block, 2))
        #expect(law.senders.sender("A") != nil && law.personal.blocked.map(\.number) == [1, 2])
    }

    @Test mutating func aStoredEditionIsOnlyLoaded() throws {
        let begun = TestAuthority.decided(.editionEnacted(TestAuthority.edition(from: law.catalogue.newest.from)))
        #expect(try refusal { try $0.take(begun) } == "edition")
        try law.replay(begun)
        #expect(law.catalogue.newest.kind("ZZ-1") != nil && law.unrenewed == [])
    }

    @Test mutating func everyDecisionNeedsItsSignature() throws {
        let unsigned = TestAuthority.decided(TestAuthority.registered("A"), signed: false)
        #expect(try refusal { try $0.replay(unsigned) } == "decision-signature")
        #expect(try refusal { try $0.takeFromCentre(unsigned) } == "decision-signature")
        #expect(law.generation == 0)
    }

    /// A territory can receive a decision long after an earlier release has checked it at the centre.
    @Test func aTerritoryChecksOnlyTheOrderOfDecisions() {
        let inForce = LawInForce(law)
        #expect(inForce.refusal(of: Self.order(.block, 2))?.code == "outdated")
        #expect(inForce.refusal(of: Self.order(.unblock, 1))?.code == "personal-state")
        #expect(inForce.refusal(of: TestAuthority.decided(.approval(.given(number: 1))))?.code == "outdated")
        #expect(inForce.generation == 0)
        #expect(inForce.refusal(of: Self.order(.block, 1)) == nil)
        #expect(inForce.refusal(of: Self.order(.block, 2)) == nil, "the centre would refuse it as redundant")
        #expect(inForce.current.personal.blocked.map(\.number) == [1, 2])
    }

    /// The second order has the number of the first one. Its replay would replace the first restriction case.
    @Test func aDecisionThatATerritoryRefusedHasNoEffectAfterARestart() throws {
        let scratch = try Scratch()
        let store = try StoreBench(scratch).store
        defer { try? store.close() }
        let decisions = [Self.order(.block, 1), TestAuthority.decided(Self.order(.block, 1).matter, number: "18-o")]
        let addresses = [LogAddress(author: .centre, index: 6), LogAddress(author: .centre, index: 7)]
        var turn = TerritoryTurn()
        turn.taken = zip(addresses, decisions).map { at, decision in
            let entry = Entry(stamp: Stamp(bits: at.index), seen: 0, body: .control(.decision(decision)))
            return .decision(at: at, bytes: EntryCodec.encode(entry), decision)
        }
        try store.commit(turn)
        for _ in 1...2 {
            let inForce = LawInForce(law)
            let refusals = try store.restore(inForce, index: scratch.file("index.sqlite"))
            #expect(refusals.map(\.at) == [addresses[1]])
            #expect(inForce.current.personal.list.map(\.act.number) == ["17-o"])
        }
    }

    /// The text of level 7 adds `status_date` under another number, so the renewed card would have the path twice.
    @Test(arguments: [("at_night", false), ("status_date", true)])
    mutating func anEditionThatCannotBeRenewedStaysInForceAndIsListed(path: String, isListed: Bool) throws {
        var source = try #require(ReleasedLaw.sources(at: 6).last)
        source.from = Self.day
        let field = #"{"n":3900,"path":"\#(path)","type":"flag","labels":["Mark","Белгі","Отметка"]},"#
        let card = String(decoding: try #require(source.files["CR-2.json"]), as: UTF8.self)
        source.files["CR-2.json"] = Array(
            card.replacing(#""fields":["#, with: #""fields":["# + field, maxReplacements: 1).utf8)
        try law.replay(TestAuthority.decided(.editionEnacted(source.text)))
        #expect(law.catalogue.edition(on: Self.day).kind("CR-2")?.field(path: path)?.number == 3900)
        #expect(law.unrenewed == (isListed ? [Self.day] : []))
    }
}
