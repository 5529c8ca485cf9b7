import Basics
import Records
import Testing

struct AuthorityRegisterTests {
    private static func register(_ matters: [Decision.Matter]) -> AuthorityRegister {
        var register = AuthorityRegister()
        let act = Decision.Act(
            number: "1-o", date: Day(year: 2026, month: 4, day: 1), basis: "b", officer: "system:root")
        for matter in matters { register.apply(Decision(act: act, matter: matter)) }
        return register
    }

    private static func replaced(_ number: UInt32, refusing refused: [String] = []) -> Decision.Matter {
        .authorityReplaced(AuthorityChange(number: number, key: [1], refused: refused))
    }

    @Test func anEarlierCertificateCountsUntilTheNodeUsesTheNewOne() {
        #expect(!Self.register([]).mayRenew("a"), "the first authority has followed none")
        let replaced = Self.register([Self.replaced(1)])
        #expect(replaced.next == 2 && replaced.mayRenew("a") && !replaced.hasRenewed("a"))
        let renewed = Self.register([Self.replaced(1), .certificateRenewed(node: "kz-75-1", key: "a")])
        #expect(!renewed.mayRenew("a") && renewed.mayRenew("b"))
        let again = Self.register([Self.replaced(1), .certificateRenewed(node: "kz-75-1", key: "a"), Self.replaced(2)])
        #expect(again.mayRenew("a"))
    }

    @Test func aStolenNodeGetsNoNewCertificateAfterAnyReplacement() {
        let register = Self.register([Self.replaced(1, refusing: ["stolen"]), Self.replaced(2)])
        #expect(!register.mayRenew("stolen") && register.mayRenew("a"))
    }
}
