import Basics
import Records
import Testing

struct OfficerRegisterTests {
    private static let day = Day(year: 2026, month: 4, day: 1)

    private static func officer(
        _ login: String, role: String = "registrar", revision: UInt32 = 1, change: (inout Officer) -> Void = { _ in }
    ) -> Officer {
        var officer = Officer(
            login: login, name: "A", post: "clerk", body: "office", role: role, territory: "KZ-75", from: day)
        officer.revision = revision
        change(&officer)
        return officer
    }

    private static func register(_ matters: [Decision.Matter]) -> OfficerRegister {
        var register = OfficerRegister()
        for (place, matter) in matters.enumerated() {
            let act = Decision.Act(number: "\(place + 1)-o", date: day, basis: "b", officer: "system:root")
            register.apply(Decision(act: act, matter: matter))
        }
        return register
    }

    @Test func theLastChangeIsTheWholeOfficerAndNamesItsAct() {
        let disabled = Self.officer("b", revision: 2) { $0.isDisabled = true }
        let register = Self.register([
            .officer(OfficerChange(.added, Self.officer("b"))), .officer(OfficerChange(.added, Self.officer("a"))),
            .officer(OfficerChange(.disabled, disabled)),
        ])
        #expect(register.list.map(\.login) == ["a", "b"])
        #expect(register.officer("b") == disabled)
        #expect(register.acts["b"]?.number == "3-o")
        #expect(register.officer("c") == nil)
    }

    /// Two operators can change one officer at the same moment. The second change was made without the first.
    @Test func aChangeWithoutTheNextNumberIsOutdated() {
        let register = Self.register([.officer(OfficerChange(.added, Self.officer("a")))])
        func isOutdated(_ login: String, _ revision: UInt32) -> Bool {
            register.isOutdated(OfficerChange(.reset, Self.officer(login, revision: revision)))
        }
        #expect(!isOutdated("a", 2))
        #expect(isOutdated("a", 1), "a known login is not added again")
        #expect(isOutdated("a", 3))
        #expect(!isOutdated("b", 1))
        #expect(isOutdated("b", 2), "an unknown officer cannot be changed")
    }

    @Test func anOfficerIsActiveFromTheFirstToTheLastDayUnlessDisabled() {
        let ended = Self.officer("a") { $0.to = Day(Self.day.number + 9) }
        #expect([-1, 0, 9, 10].map { ended.isActive(on: Day(Self.day.number + $0)) } == [false, true, true, false])
        #expect(Self.officer("a").isActive(on: Day(Self.day.number + 9_000)))
        #expect(!Self.officer("a") { $0.isDisabled = true }.isActive(on: Self.day))
    }

    @Test func onlyActiveOfficersOfTheRoleCount() {
        let register = Self.register(
            [
                Self.officer("a", role: "operator"), Self.officer("b", role: "operator") { $0.isDisabled = true },
                Self.officer("c", role: "operator") { $0.from = Day(Self.day.number + 1) }, Self.officer("d"),
            ].map { .officer(OfficerChange(.added, $0)) })
        #expect(register.active(role: "operator", on: Self.day) == 1)
        #expect(register.active(role: "operator", on: Day(Self.day.number + 1)) == 2)
        #expect(register.active(role: "auditor", on: Self.day) == 0)
        #expect(register.hasHadTwoOfficers(role: "operator", until: Self.day), "a disabled officer counts here")
        #expect(!register.hasHadTwoOfficers(role: "registrar", until: Self.day))
    }

    @Test func twoLoginsWithOnePersonHashBelongToOnePerson() {
        let register = Self.register([
            .officerPerson(login: "a", mark: "1"), .officerPerson(login: "b", mark: "1"),
            .officerPerson(login: "c", mark: "2"),
        ])
        #expect(register.areOnePerson("a", "b") && !register.areOnePerson("a", "c"))
        #expect(!register.areOnePerson("d", "e"), "nothing is known of officers without a mark")
        #expect(register.unknownPersons(among: ["a", "d", "e"]) == ["d", "e"])
        #expect(OfficerRegister().unknownPersons(among: ["d"]) == [], "each login counts as one until then")
    }

    @Test func loginsWithoutAPersonHashDoNotCountAsFurtherPersons() {
        let officers = ["a", "b", "c"].map { Decision.Matter.officer(OfficerChange(.added, Self.officer($0))) }
        let marks = ["a", "b"].map { Decision.Matter.officerPerson(login: $0, mark: $0) }
        for (matters, count) in [(officers, 3), (officers + marks.prefix(1), 1), (officers + marks, 2)] {
            #expect(Self.register(matters).activePersons(role: "registrar", on: Self.day) == count)
        }
    }

    @Test func theEndOfACertificateIsForgottenWithTheCertificate() throws {
        let held = Self.officer("a") { $0.certificateKey = [5] }
        let end = Decision.Matter.officerCertificate(login: "a", until: Self.day)
        let register = Self.register([.officer(OfficerChange(.added, held)), end])
        #expect(register.certificateEnd(of: held) == Self.day)
        #expect(register.certificateEnd(of: Self.officer("a", revision: 2)) == nil)
        #expect(Self.register([]).certificateEnd(of: held) == nil, "earlier releases registered only the key")
    }

    @Test func tokensAndCertificatesLeadToTheirOfficer() {
        let token = AgencyToken(hash: [7], sender: "POLICE-75", to: Self.day)
        let register = Self.register([
            .officer(OfficerChange(.added, Self.officer("a"))),
            .officer(OfficerChange(.added, Self.officer("b") { $0.certificateKey = [5] })),
            .officer(OfficerChange(.token, Self.officer("a", revision: 2) { $0.tokens = [token] })),
        ])
        #expect(register.holder(ofToken: [7])?.officer.login == "a")
        #expect(register.holder(ofToken: [7])?.token == token)
        #expect(register.holder(ofToken: [8]) == nil)
        #expect(register.officer(withCertificateKey: [5])?.login == "b")
        #expect(register.officer(withCertificateKey: []) == nil, "most officers have no certificate")
    }

    @Test func officersAreRequiredAfterADecisionOnly() {
        #expect(!Self.register([.officer(OfficerChange(.added, Self.officer("a")))]).areRequired)
        #expect(Self.register([.setting(.requiresOfficers, isOn: true)]).areRequired)
        let ended = Self.register([.setting(.requiresOfficers, isOn: true), .setting(.requiresOfficers, isOn: false)])
        #expect(!ended.areRequired)
    }
}
