import Contract
import Law
import Records
import Testing

@testable import Admin

/// Accounts that `esep centre recover go-on` disables if no territory has reported.
struct UnconfirmedOfficersTests {
    private static let today = OfficerOperationsTests.today
    private let staff = [
        OfficerOperationsTests.officer("a", .operator), OfficerOperationsTests.officer("b", .operator),
        OfficerOperationsTests.officer("c", .operator), OfficerOperationsTests.officer("clerk", .registrar),
        OfficerOperationsTests.officer("left", .registrar, isDisabled: true),
    ]

    private func decision(_ matter: Decision.Matter, by login: String, act: String = "1") -> Decision {
        Decision(
            act: Decision.Act(number: act, date: Self.today, basis: "order", officer: "officer:" + login),
            matter: matter)
    }

    private func disabled(after decisions: [Decision]) -> [Officer] {
        var register = OfficerRegister()
        for officer in staff { register.apply(decision(.officer(OfficerChange(.added, officer)), by: "a")) }
        return UnconfirmedOfficers(officers: register, decisions: decisions, today: Self.today).disabled()
    }

    @Test func onlyTheOperatorsWhoHaveActedSinceTheRecoveryStay() {
        let steps = ["a", "b"].map { decision(.approval(.given(number: 1)), by: $0) }
        let officers = disabled(after: steps)
        #expect(officers.map(\.login) == ["c", "clerk"])
        #expect(officers.allSatisfy { !$0.isActive(on: Self.today) && $0.revision == 2 })
    }

    @Test func allOperatorsStayUnlessTwoAreConfirmed() {
        #expect(disabled(after: [decision(.approval(.given(number: 1)), by: "a")]).map(\.login) == ["clerk"])
    }

    @Test func aResetConfirmsAnAccountButAnOwnNewPasswordDoesNot() {
        let reset = Decision.Matter.officer(OfficerChange(.reset, staff[3]))
        #expect(disabled(after: [decision(reset, by: "a")]).isEmpty)
        let own = decision(reset, by: "clerk", act: OfficerChange.ownPasswordAct)
        #expect(disabled(after: [own]).map(\.login) == ["clerk"])
    }
}
