import Basics
import Records
import Testing

struct PersonalRegisterTests {
    private static let record = RecordID(high: 1, low: 2)
    private static let parts = [PersonalAct.Part(record: record, slot: 0), PersonalAct.Part(record: record, slot: 1)]

    private static func act(
        _ verb: PersonalAct.Verb, _ number: UInt32, _ parts: [PersonalAct.Part] = [], day: Int32 = 20_500,
        until: Day? = nil
    ) -> PersonalAct {
        PersonalAct(verb, number: number, parts: parts, ground: "94-V/25/2/8", day: Day(day), until: until)
    }

    private static func register(_ acts: [PersonalAct]) -> PersonalRegister {
        var register = PersonalRegister()
        for act in acts {
            #expect(register.refusal(of: act) == nil)
            register.apply(decision(act))
        }
        return register
    }

    private static func decision(_ act: PersonalAct) -> Decision {
        let paper = Decision.Act(number: "1-p", date: Day(20_500), basis: "claim 1", officer: "officer:a")
        return Decision(act: paper, matter: .personal(act))
    }

    @Test func onlyBlockedDataAreDestroyedAndOnlyOnce() {
        var register = Self.register([Self.act(.block, 1, Self.parts)])
        #expect(register.refusal(of: Self.act(.destroy, 2))?.code == "personal-state")
        #expect(register.refusal(of: Self.act(.block, 2, Self.parts))?.code == "personal-closed")
        #expect(register.refusal(of: Self.act(.block, 5, Self.parts))?.code == "outdated")
        register = Self.register([Self.act(.block, 1, Self.parts), Self.act(.destroy, 1)])
        #expect(register.refusal(of: Self.act(.destroy, 1))?.code == "personal-state")
        #expect(register.refusal(of: Self.act(.unblock, 1))?.code == "personal-state")
        #expect(register.destroyed == [1])
        #expect(register.closures(of: Self.record).map(\.number) == [1])
    }

    @Test func aDestructionAddsTheReasonsOfReadsAndNoOtherData() {
        let reasons = PersonalAct.Part.reasons(of: LogAddress(author: .centre, index: 7))
        let other = PersonalAct.Part(record: Self.record, slot: 2)
        let register = Self.register([Self.act(.block, 1, Self.parts), Self.act(.destroy, 1, [reasons, other])])
        #expect(register.matters[1]?.parts == Self.parts + [reasons])
        #expect(reasons.look?.index == 7 && other.look == nil)
    }

    /// The record describes two persons, and its text in slot 0 can name both.
    @Test func aTextStaysHiddenUntilAllItsRestrictionCasesHaveEnded() {
        let other = [Self.parts[0], PersonalAct.Part(record: Self.record, slot: 2)]
        let acts = [Self.act(.block, 1, Self.parts), Self.act(.block, 2, other), Self.act(.destroy, 2)]
        let register = Self.register(acts + [Self.act(.unblock, 1)])
        #expect(register.closures(of: Self.record).flatMap(\.parts) == other)
        #expect(other.allSatisfy(register.isDestroyed) && !register.isDestroyed(Self.parts[1]))
    }

    @Test func onePersonOfABlockedRecordIsBlockedAndDestroyedAlone() {
        let all = Self.parts + [PersonalAct.Part(record: Self.record, slot: 2)]
        let acts = [Self.act(.block, 1, all), Self.act(.block, 2, Self.parts)]
        #expect(Self.register(acts).refusal(of: Self.act(.block, 3, Self.parts))?.reason.contains("case 2") == true)
        let register = Self.register(acts + [Self.act(.destroy, 2), Self.act(.unblock, 1)])
        #expect(register.refusal(of: Self.act(.block, 3, Self.parts))?.code == "personal-closed")
        #expect(register.refusal(of: Self.act(.block, 3, all)) == nil)
        #expect(register.closures(of: Self.record).flatMap(\.parts) == Self.parts)
    }

    @Test func aHoldBarsTheDestructionUntilItsLastDay() {
        let held = Self.register([
            Self.act(.block, 1, Self.parts), Self.act(.hold, 2, [Self.parts[0]], until: Day(20_510)),
        ])
        #expect(held.refusal(of: Self.act(.destroy, 1, day: 20_510))?.code == "personal-held")
        #expect(held.refusal(of: Self.act(.destroy, 1, day: 20_511)) == nil)
        #expect(held.refusal(of: Self.act(.hold, 3, Self.parts))?.code == "personal-until")
        let released = Self.register([
            Self.act(.block, 1, Self.parts), Self.act(.hold, 2, [Self.parts[0]], until: Day(20_510)),
            Self.act(.release, 2),
        ])
        #expect(released.refusal(of: Self.act(.destroy, 1)) == nil)
        #expect(released.closings == 1, "a hold hides nothing")
    }

    @Test func aCopyOfALargeRegisterStaysAsItWas() {
        func record(_ number: UInt32) -> RecordID { RecordID(high: 7, low: UInt64(number)) }
        var register = PersonalRegister()
        for number in 1...3_000 as ClosedRange<UInt32> {
            register.apply(Self.decision(Self.act(.block, number, [.init(record: record(number), slot: 1)])))
        }
        let before = register
        register.apply(Self.decision(Self.act(.destroy, 2_999)))
        #expect(before.matters[2_999]?.state == .blocked && register.matters[2_999]?.state == .destroyed)
        #expect(before != register && before.next == 3_001 && register.next == 3_001)
        #expect(register.list.map(\.number) == Array(1...3_000))
        #expect(register.latest(5, before: 3).map(\.number) == [1, 2] && register.latest(5, before: .min).isEmpty)
        #expect(register.latest(2).map(\.number) == [2_999, 3_000])
        #expect((1...3_000).allSatisfy { register.matters(of: record($0)).map(\.number) == [$0] })
        #expect(register.matters[3_001] == nil && register.matters(of: Self.record).isEmpty)
    }

    @Test func aPersonInAListIsNamedByTheEntry() {
        let at = LogAddress(author: AuthorNumber(4), index: 9)
        let part = PersonalAct.Part(record: Self.record, slot: 3, scope: .entry(at))
        let matter = Self.register([Self.act(.block, 1, [part])]).list[0]
        #expect(matter.includes(3, of: Self.record, in: at, opens: false))
        #expect(!matter.includes(3, of: Self.record, in: LogAddress(author: AuthorNumber(4), index: 10), opens: false))
        #expect(!matter.includes(2, of: Self.record, in: at, opens: false))
        for scope in [PersonalAct.Scope.record, .openings, .entry(at)] {
            #expect(PersonalAct.Scope(packed: scope.packed) == scope)
        }
    }
}
