import Law
import Records
import Testing

@testable import Admin

/// The rule for the end of setup, without a running node.
struct SetupRuleTests {
    private static let today = Day(20_000)
    private static let roles = ["operator", "operator", "supervisor", "supervisor"]

    private func decision(_ matter: Decision.Matter, act: String = "1") -> Decision {
        Decision(act: Decision.Act(number: act, date: Self.today, basis: "order", officer: "root"), matter: matter)
    }

    /// Returns the register of two operators and two supervisors. An empty mark stands for an unknown IIN.
    private func register(
        marks: [String] = ["a", "b", "c", "d"], changingLast change: (inout Officer) -> Void = { _ in }
    ) -> OfficerRegister {
        var register = OfficerRegister()
        for (place, role) in Self.roles.enumerated() {
            var officer = Officer(
                login: "\(place)", name: "", post: "", body: "", role: role, territory: "", from: Self.today)
            officer.credential = [1]
            if place == 3 { change(&officer) }
            register.apply(decision(.officer(OfficerChange(.added, officer))))
            if !marks[place].isEmpty { register.apply(decision(.officerPerson(login: "\(place)", mark: marks[place]))) }
        }
        return register
    }

    private func rule(_ officers: OfficerRegister) -> SetupRule { SetupRule(officers: officers, today: Self.today) }

    @Test func onlyFourPersonsWhoCanSignInEndSetup() {
        #expect(rule(register()).isDue)
        let changes: [(inout Officer) -> Void] = [
            { $0.isDisabled = true }, { $0.territory = "KZ-75" }, { $0.deputyFor = "2" }, { $0.credential = [] },
            { $0.from = Self.today.adding(days: 1) }, { $0.to = Self.today.adding(days: -1) },
        ]
        let marks = [["a", "b", "c", ""], ["a", "b", "c", "c"], ["a", "b", "c", "a"]]
        var rules = changes.map { rule(register(changingLast: $0)) } + marks.map { rule(register(marks: $0)) }
        rules.append(SetupRule(officers: register(), today: Self.today, withoutPassword: ["3"]))
        for rule in rules {
            #expect(!rule.isDue && rule.advice.contains("no territory are needed: 1."))
            #expect(!rule.advice.contains("operators"))
        }
        #expect(rule(register(marks: ["a", "a", "c", "d"])).advice.contains("operators with an IIN are needed: 1."))
    }

    @Test func anOrderEndsSetupEarlierAndOnlyOnce() {
        var officers = register(marks: ["", "", "", ""])
        officers.apply(decision(.setting(.requiresOfficers, isOn: true)))
        #expect(rule(officers).isDue)
        officers.apply(decision(.endOfSetup, act: Decision.Act.endOfSetup))
        #expect(!rule(officers).isDue)
    }

    @Test func onlyAnOldOrUpgradedClusterIsOverdue() {
        let (rule, limit) = (self.rule(OfficerRegister()), Self.today.adding(days: -SetupRule.patienceDays))
        #expect(!rule.isOverdue(founded: limit, isUpgraded: false))
        #expect(rule.isOverdue(founded: limit.adding(days: -1), isUpgraded: false))
        #expect(rule.isOverdue(founded: Self.today, isUpgraded: true))
    }
}
