import Basics
import Records
import Testing

@Suite struct SenderRegisterTests {
    private static let day = Day(year: 2026, month: 3, day: 10)

    private static func certificate(_ id: String) -> SenderCertificate {
        SenderCertificate(
            id: id, key: [1], bytes: [2], from: Day(year: 2026, month: 1, day: 1),
            to: Day(year: 2026, month: 12, day: 31))
    }

    private static func register(_ matters: [Decision.Matter]) -> SenderRegister {
        var register = SenderRegister()
        for (place, matter) in matters.enumerated() {
            let act = Decision.Act(number: "\(place + 1)-o", date: day, basis: "b", officer: "o")
            register.apply(Decision(act: act, matter: matter))
        }
        return register
    }

    private static func registered(_ id: String?) -> Decision.Matter {
        .senderRegistered(SenderRegistration(code: "P", name: "Police", certificate: id.map(certificate)))
    }

    @Test func onlyASenderWithACertificateMustSign() {
        #expect(!Self.register([]).isCertified("P"))
        #expect(!Self.register([Self.registered(nil)]).isCertified("P"))
        #expect(Self.register([Self.registered("a")]).isCertified("P"))
        // A sender whose certificates were all revoked still has to sign, with a new certificate.
        let revoked = Self.register([Self.registered("a"), .senderRevoked(code: "P", certificateID: "")])
        #expect(revoked.isCertified("P"))
    }

    @Test func aCertificateIsValidOnItsDaysUntilItIsRevoked() {
        let register = Self.register([
            Self.registered("a"), Self.registered("b"), .senderRevoked(code: "P", certificateID: "a"),
        ])
        func standing(_ id: String, of sender: String = "P", on day: Day = Self.day, received: Day? = nil)
            -> SenderRegister.Standing
        { register.standing(of: id, sender: sender, on: day, received: received ?? day) }
        let (before, after) = (Day(year: 2025, month: 12, day: 31), Day(year: 2027, month: 1, day: 1))
        #expect(standing("a") == .revoked)
        #expect(standing("b") == .good(Self.certificate("b")))
        #expect(standing("b", on: before) == .outOfTime(Self.certificate("b")))
        #expect(standing("b", on: after) == .outOfTime(Self.certificate("b")))
        #expect(standing("c") == .unknownCertificate)
        #expect(standing("b", of: "Q") == .unknownCertificate)
        // The sender states the day of the document; the node knows the day of receipt.
        #expect(standing("b", received: after) == .ended(Self.certificate("b")))
        #expect(standing("b", on: before, received: Self.day) == .good(Self.certificate("b")))
        #expect(register.sender("P")?.certificates.first?.revoked?.number == "3-o")
    }

    private static func registering(_ codes: String...) -> SenderRegister {
        register(codes.map { .senderRegistered(SenderRegistration(code: $0, name: "", certificate: nil)) })
    }

    @Test(arguments: ["COURT39", "court-39", "COURT 39", "COURT–39", "-COURT_3.9", "СОURТ-39", "соurt39", "ＣOURT-39"])
    func aCodeThatOnlyLooksLikeARegisteredOneIsItsTwin(code: String) {
        #expect(Self.registering("COURT-39").twin(of: code) == "COURT-39")
    }

    @Test(arguments: ["P0LICE-13", "PO1ICE-13", "POLlCE-I3", "POLICE-l3", "POLICE-1З"])
    func digitsAndLettersThatLookAlikeMakeATwin(code: String) {
        #expect(Self.registering("POLICE-13").twin(of: code) == "POLICE-13")
    }

    @Test(arguments: ["COURT-39", "COURT39", "COURT-38", "COURT-390", "СУД-39", "+"])
    func aRegisteredCodeAndAnotherCodeAreNoTwins(code: String) {
        #expect(Self.registering("COURT-39", "COURT39", "-").twin(of: code) == nil)
    }

    @Test func theEndOfSetupOmitsOfficesLookAlikesAndWithdrawnSenders() {
        let register = Self.register([
            Self.registered(nil), .senderRevoked(code: "P", certificateID: ""),
            .senderRegistered(SenderRegistration(code: "COURT-39", name: "", certificate: nil)),
        ])
        let seen = ["COURT-39": 1, "COURT39": 9, "KZ-75": 9, "KZ75": 9, "P": 9, "A-1": 2, "A1": 3, "B": 5]
        #expect(register.codesToRegister(seen: seen, offices: ["KZ-75"]) == ["B", "A1"])
    }

    @Test(arguments: [true, false]) func anOrderReviewsAnAutomaticRegistration(takes: Bool) {
        var register = Self.register([.setting(.takesUnregisteredSenders, isOn: takes)])
        for number in [Decision.Act.endOfSetup, "2-o"] {
            let act = Decision.Act(number: number, date: Self.day, basis: "b", officer: "o")
            register.apply(Decision(act: act, matter: Self.registered(nil)))
            let isAutomatic = number == Decision.Act.endOfSetup
            #expect(register.sender("P")?.needsReview == isAutomatic)
            #expect(register.sender("P")?.isRefused == (isAutomatic && !takes))
        }
    }

    @Test func unregisteredSendersAreAcceptedUntilADecisionRefusesThem() {
        #expect(Self.register([]).takesUnregistered)
        #expect(!Self.register([.setting(.takesUnregisteredSenders, isOn: false)]).takesUnregistered)
        let changed = Self.register([
            .setting(.takesUnregisteredSenders, isOn: false), .setting(.takesUnregisteredSenders, isOn: true),
        ])
        #expect(changed.takesUnregistered)
    }

    private static func successions(_ pairs: [(String, String)]) -> Successions {
        var successions = Successions()
        let act = Decision.Act(number: "1-o", date: day, basis: "b", officer: "o")
        for (closed, successor) in pairs {
            successions.apply(Decision(act: act, matter: .succession(closed: closed, successor: successor)))
        }
        return successions
    }

    @Test func theLastSuccessorTakesTheRegionsOfAllOfficesBeforeIt() {
        let successions = Self.successions([("KZ-39", "KZ-10"), ("KZ-10", "KZ-62")])
        #expect(successions.regions(of: "KZ-62") == ["KZ-39", "KZ-10"])
        #expect(successions.regions(of: "KZ-10") == [])
        #expect(successions.successor(of: "KZ-39") == "KZ-10")
        // Successions that form a cycle yield no successor, and do not stop the node.
        #expect(Self.successions([("A", "B"), ("B", "A")]).regions(of: "C") == [])
    }

    @Test func aClosedSuccessorRemainsASuccessor() {
        let successions = Self.successions([("KZ-39", "KZ-10"), ("KZ-10", "KZ-62")])
        #expect(successions.hasSucceeded("KZ-10", to: "KZ-39"))
        #expect(successions.hasSucceeded("KZ-62", to: "KZ-39"))
        #expect(!successions.hasSucceeded("KZ-39", to: "KZ-10"))
        #expect(!successions.hasSucceeded("KZ-10", to: "KZ-10"))
        #expect(!Self.successions([("A", "B"), ("B", "A")]).hasSucceeded("C", to: "A"))
    }

    @Test func onlyCardsFromBeforeTheDayInTheDecisionComeFromALegacyRegister() {
        let (old, new) = (Day(year: 2025, month: 12, day: 31), Day(year: 2026, month: 1, day: 1))
        let register = Self.register([Self.registered(nil), .earlierRegister(sender: "P", until: new)])
        #expect(register.earlierDay(old, of: "P") == old)
        #expect(register.earlierDay(new, of: "P") == nil)
        #expect(register.earlierDay(old, of: "Q") == nil && register.earlierDay(nil, of: "P") == nil)
        #expect(register.sendersOfEarlierRegisters == ["P"])
        #expect(Self.register([Self.registered(nil)]).sendersOfEarlierRegisters == [])
    }

    @Test func theLatestDutyApplies() {
        let register = Self.register([
            .senderOwes(SenderDuty(code: "P", kinds: ["A", "B"], from: Day(year: 2026, month: 1, day: 1))),
            .senderOwes(SenderDuty(code: "P", kinds: [], from: Day(year: 2026, month: 3, day: 1))),
        ])
        #expect(register.owed(by: "P", monthEnding: Day(year: 2025, month: 12, day: 31)) == [])
        #expect(register.owed(by: "P", monthEnding: Day(year: 2026, month: 2, day: 28)) == ["A", "B"])
        #expect(register.owed(by: "P", monthEnding: Day(year: 2026, month: 3, day: 31)) == [])
    }
}
