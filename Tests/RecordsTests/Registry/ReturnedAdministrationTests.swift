import Basics
import Records
import Testing

struct ReturnedAdministrationTests {
    private func decision(_ matter: Decision.Matter, _ act: String, signature: UInt8 = 0) -> Decision {
        Decision(
            act: Decision.Act(number: act, date: Day(1), basis: "order", officer: "operator"), matter: matter,
            signature: [signature])
    }

    private func change(_ verb: OfficerChange.Verb, _ revision: UInt32, password: UInt8 = 0, act: String = "1")
        -> Decision
    {
        var officer = Officer(login: "a", name: "", post: "", body: "", role: "analyst", territory: "", from: Day(1))
        (officer.revision, officer.isDisabled) = (revision, verb == .disabled)
        officer.credential = verb == .disabled ? [] : [password]
        return decision(.officer(OfficerChange(verb, officer)), act)
    }

    /// Returns the register after a round. The round of the next leader must find nothing to do.
    private func restore(
        kept: [Decision], since: [Decision] = [], lost: [Decision], hasCredential: Bool = false
    ) -> OfficerRegister {
        var log = kept + since
        for round in 1...2 {
            var rules = ReturnedAdministration(returned: lost, logged: zip(log, 1...).map { ($0, $1) })
            for one in lost {
                let step = rules.step(for: one, after: EntryIndex(kept.count), hasCredential: hasCredential)
                guard case .decide(let matter) = step else { continue }
                #expect(round == 1)
                log.append(Decision(act: one.act, matter: matter))
                rules.add(Decision(act: one.act, matter: matter))
            }
        }
        return log.reduce(into: OfficerRegister()) { register, decision in
            if case .officer(let change) = decision.matter { #expect(!register.isOutdated(change)) }
            register.apply(decision)
        }
    }

    @Test(arguments: [false, true])
    func anOfficerReturnsDisabledUnlessTheCentreHasTheNewPassword(hasCredential: Bool) {
        let lost = [change(.added, 1), change(.reset, 2, password: 1)]
        let officer = restore(kept: [], lost: lost, hasCredential: hasCredential).officer("a")
        #expect(officer?.isDisabled == !hasCredential && officer?.credential == [1])
    }

    @Test(arguments: [OfficerChange.Verb.disabled, .reset])
    func anOwnNewPasswordAtTheRestoredCentreDoesNotEscapeALostChange(verb: OfficerChange.Verb) {
        let own = change(.reset, 2, password: 9, act: OfficerChange.ownPasswordAct)
        let register = restore(kept: [change(.added, 1)], since: [own], lost: [change(verb, 2)], hasCredential: true)
        #expect(register.officer("a")?.isDisabled == true)
    }

    @Test(arguments: [OfficerChange.Verb.disabled, .reset])
    func anOperatorsResetReplacesALostResetButNoDismissal(verb: OfficerChange.Verb) {
        let register = restore(
            kept: [change(.added, 1)], since: [change(.reset, 2, password: 9)], lost: [change(verb, 2)])
        #expect(register.officer("a")?.isDisabled == (verb == .disabled))
    }

    @Test func oldOrReorderedDecisionsOfATerritoryEnableNoOfficer() {
        let (added, reset, disabled) = (change(.added, 1), change(.reset, 2), change(.disabled, 3, act: "2"))
        for (kept, lost) in [([added, reset, disabled], [reset]), ([added], [disabled, reset])] {
            #expect(restore(kept: kept, lost: lost, hasCredential: true).officer("a")?.isDisabled == true)
        }
    }

    @Test func noLossAndNoLaterSettingBringsSetupBack() {
        let end = decision(.endOfSetup, Decision.Act.endOfSetup)
        let optional = decision(.setting(.requiresOfficers, isOn: false), "2")
        let required = decision(.setting(.requiresOfficers, isOn: true), "3")
        #expect(restore(kept: [required], lost: []).isInSetup)
        for since in [[], [optional], [required], [end]] {
            #expect(!restore(kept: [], since: since, lost: [end]).isInSetup)
        }
        let loosened = restore(kept: [], lost: [end, optional])
        #expect(!loosened.isInSetup && !loosened.areRequired)
        for (lost, isOrdered) in [([end], false), ([end, optional], false), ([required, end], true)] {
            var territory = OfficerRegister()
            territory.keep(lost: lost)
            #expect(!territory.isInSetup && territory.areRequiredByOrder == isOrdered)
        }
    }

    @Test func aRuleThatTheSameActHasSwitchedOnAgainComesBack() {
        let all = (1...3).map { decision(.setting(.requiresOfficers, isOn: $0 != 2), "1", signature: $0) }
        for count in 0...2 {
            #expect(restore(kept: Array(all.prefix(count)), lost: Array(all.dropFirst(count))).areRequired)
        }
        #expect(restore(kept: all, lost: [all[1]]).areRequired)
        #expect(!restore(kept: Array(all.prefix(2)), lost: [all[0]]).areRequired)
    }

    @Test func aClosureCoversEverySeatWithTheKeyOfItsNode() {
        let closed = ClosedSeat(territory: "KZ-75", author: 2, key: [1], reason: "")
        #expect(closed.covers(AuthorNumber(2), of: "KZ-75", key: nil))
        #expect(closed.covers(AuthorNumber(9), of: "KZ-75", key: [1]))
        #expect(!closed.covers(AuthorNumber(3), of: "KZ-75", key: [2]))
        #expect(!closed.covers(AuthorNumber(2), of: "KZ-10", key: [2]))
    }
}
