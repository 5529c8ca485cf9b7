import Basics
import Records
import Testing

struct ApprovalRegisterTests {
    private static func asked(_ number: UInt32) -> ApprovalStep {
        .asked(
            Approval(
                number: number, operation: "changeMembers", role: "operator", officer: "officer:a", request: [1],
                until: Day(20_507)))
    }

    private static func register(_ steps: [(ApprovalStep, officer: String)]) -> ApprovalRegister {
        var register = ApprovalRegister()
        for (step, officer) in steps {
            let act = Decision.Act(number: "1-o", date: Day(20_500), basis: "b", officer: officer)
            register.apply(Decision(act: act, matter: .approval(step)))
        }
        return register
    }

    @Test func aRequestWaitsUntilAnOfficerAgreesOrWithdrawsIt() {
        let register = Self.register([
            (Self.asked(1), "officer:a"), (Self.asked(2), "officer:a"), (Self.asked(3), "officer:a"),
            (.given(number: 1), "officer:b"), (.withdrawn(number: 3), "officer:a"),
        ])
        #expect(register.list.map(\.number) == [1, 2, 3])
        #expect(register.list.map(\.state) == [.given(by: "officer:b"), .waiting, .withdrawn(by: "officer:a")])
        #expect(register.next == 4)
    }

    /// The request is carried out after this decision. So a second one must have no effect.
    @Test func aRequestIsApprovedOnlyOnce() {
        let register = Self.register([
            (Self.asked(1), "officer:a"), (Self.asked(2), "officer:a"), (.given(number: 1), "officer:b"),
        ])
        #expect(register.isOutdated(.given(number: 1)))
        #expect(register.isOutdated(.withdrawn(number: 1)))
        #expect(!register.isOutdated(.given(number: 2)))
        #expect(register.isOutdated(.given(number: 9)), "nobody asked for it")
    }

    @Test func twoRequestsNeverHaveOneNumber() {
        let register = Self.register([(Self.asked(1), "officer:a")])
        #expect(register.isOutdated(Self.asked(1)))
        #expect(!register.isOutdated(Self.asked(2)))
        #expect(register.isOutdated(Self.asked(3)))
        #expect(ApprovalRegister().next == 1)
    }
}
