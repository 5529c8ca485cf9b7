import Basics
import Records
import Testing

struct ReturnedActsTests {
    private static func parts(_ record: UInt64) -> [PersonalAct.Part] {
        [PersonalAct.Part(record: RecordID(high: 1, low: record), slot: 1)]
    }

    private static func act(
        _ verb: PersonalAct.Verb, _ number: UInt32, _ parts: [PersonalAct.Part] = []
    ) -> PersonalAct {
        PersonalAct(verb, number: number, parts: parts, ground: "94-V/25/2/8", day: Day(20_500))
    }

    private static func paper(_ number: String) -> Decision.Act {
        Decision.Act(number: number, date: Day(20_500), basis: "claim 1", officer: "officer:a")
    }

    /// Replays lost orders, as the leader does. Returns the codes of refusals.
    private static func bring(
        _ lost: [(act: PersonalAct, paper: Decision.Act)], back register: inout PersonalRegister
    ) -> [String] {
        var acts = ReturnedActs()
        var refusals: [String] = []
        for (act, paper) in lost {
            switch acts.step(act, by: paper, in: register) {
            case .inForce: continue
            case .refused(let refusal): refusals.append(refusal.code)
            case .decide(let again):
                register.apply(Decision(act: paper, matter: .personal(again)))
                #expect(acts.step(act, by: paper, in: register) == .inForce)
            }
        }
        return refusals
    }

    @Test func lostActsGetTheirOldNumbersAndComeBackOnce() {
        let lost = [
            (Self.act(.block, 1, Self.parts(1)), Self.paper("1")),
            (Self.act(.block, 2, Self.parts(2)), Self.paper("2")),
            (Self.act(.destroy, 1), Self.paper("3")), (Self.act(.unblock, 2), Self.paper("4")),
        ]
        var register = PersonalRegister()
        #expect(Self.bring(lost, back: &register) == [])
        #expect(register.list.map(\.state) == [.destroyed, .unblocked])
        let before = register
        #expect(Self.bring(lost, back: &register) == [])
        #expect(register == before)
    }

    @Test func aCaseOpenedAfterTheLossKeepsItsNumberAndItsData() {
        var register = PersonalRegister()
        register.apply(Decision(act: Self.paper("9"), matter: .personal(Self.act(.block, 1, Self.parts(7)))))
        let lost = [
            (Self.act(.block, 1, Self.parts(1)), Self.paper("1")), (Self.act(.destroy, 1), Self.paper("2")),
        ]
        #expect(Self.bring(lost, back: &register) == [])
        #expect(register.matters[1]?.state == .blocked, "another person's data must not be destroyed")
        #expect(register.matters[2]?.state == .destroyed && register.matters[2]?.parts == Self.parts(1))
    }

    /// The second restriction case has the same data and the same order as the first one, which was ended.
    @Test func aRepeatedRestrictionIsASeparateCase() {
        let block = Self.paper("1")
        let lost = [
            (Self.act(.block, 1, Self.parts(1)), block), (Self.act(.unblock, 1), Self.paper("2")),
            (Self.act(.block, 2, Self.parts(1)), block), (Self.act(.destroy, 2), Self.paper("3")),
        ]
        var register = PersonalRegister()
        #expect(Self.bring(lost, back: &register) == [])
        #expect(register.list.map(\.state) == [.unblocked, .destroyed])
    }

    @Test func dataThatAnOfficerHasBlockedAgainAreDestroyed() {
        var register = PersonalRegister()
        register.apply(Decision(act: Self.paper("9"), matter: .personal(Self.act(.block, 1, Self.parts(1)))))
        let lost = [
            (Self.act(.block, 4, Self.parts(1)), Self.paper("1")), (Self.act(.destroy, 4), Self.paper("2")),
        ]
        #expect(Self.bring(lost, back: &register) == [])
        #expect(register.list.map(\.state) == [.destroyed])
    }

    @Test func aLostDestructionComesBackWhileAnOfficerHasBlockedMore() {
        var register = PersonalRegister()
        let both = Self.parts(1) + Self.parts(2)
        register.apply(Decision(act: Self.paper("9"), matter: .personal(Self.act(.block, 1, both))))
        let lost = [
            (Self.act(.block, 1, Self.parts(1)), Self.paper("1")), (Self.act(.destroy, 1), Self.paper("2")),
        ]
        #expect(Self.bring(lost, back: &register) == [])
        #expect(register.list.map(\.state) == [.blocked, .destroyed])
    }

    @Test func anActWhoseCaseCannotBeReopenedIsRefused() {
        var register = PersonalRegister()
        let both = Self.parts(1) + Self.parts(2)
        for act in [Self.act(.block, 1, both), Self.act(.destroy, 1)] {
            register.apply(Decision(act: Self.paper("9"), matter: .personal(act)))
        }
        let lost = [
            (Self.act(.block, 1, Self.parts(1)), Self.paper("1")), (Self.act(.destroy, 1), Self.paper("2")),
        ]
        #expect(Self.bring(lost, back: &register) == ["personal-closed", "personal-state"])
        #expect(register.list.map(\.state) == [.destroyed])
    }
}
