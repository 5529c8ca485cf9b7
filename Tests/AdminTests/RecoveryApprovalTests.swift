import Contract
import Law
import NodeBase
import Records
import Replication
import Testing
import Vault

/// Sign-in of two operators before a recovery, without a running node.
struct RecoveryApprovalTests {
    private typealias Officers = OfficerOperationsTests
    private static let secret = [UInt8](repeating: 7, count: OneTimeCode.secretLength)
    private static let seconds: UInt64 = 1_800_000_000
    private static let credential = OfficerCredential(
        password: PasswordHash(
            of: "abc-def", salt: [UInt8](repeating: 1, count: PasswordHash.saltLength),
            cost: EpochSlot.Cost(logRounds: 10, blockSize: 8, parallelism: 1)), oneTimeSecret: secret)

    /// - Parameter onePerson: logins that the centre knows as those of one person.
    private func consent(
        _ logins: [String], areRequired: Bool = true, onePerson: [String] = []
    ) throws -> RecoveryApproval {
        var officers = Officers.register(logins.map { (.added, Officers.officer($0, .operator)) })
        officers.apply(
            Decision(
                act: Decision.Act(number: "9", date: Officers.today, basis: "order", officer: "system:root"),
                matter: .setting(.requiresOfficers, isOn: areRequired)))
        for login in onePerson {
            officers.apply(
                Decision(
                    act: Decision.Act(number: "9", date: Officers.today, basis: "order", officer: "system:root"),
                    matter: .officerPerson(login: login, mark: "0a1b")))
        }
        return try RecoveryApproval(officers, on: Officers.today) { _ in Self.credential }
    }

    private func request(_ login: String, password: String = "abc-def", code: String? = nil) -> SignInRequest {
        let step = OneTimeCode.step(atSeconds: Self.seconds)
        return SignInRequest(login: login, password: password, code: code ?? OneTimeCode.code(Self.secret, step: step))
    }

    @Test func theOnlyOperatorSignsInAloneAndNobodyWhileOfficersAreNotRequired() throws {
        for (logins, needed) in [([], 0), (["a"], 1), (["b", "a"], 2), (["c", "b", "a"], 2)] as [([String], Int)] {
            let consent = try consent(logins)
            #expect(consent.operators == logins.sorted() && consent.needed == needed)
        }
        let optional = try consent(["a", "b"], areRequired: false)
        #expect(optional.operators.isEmpty && optional.needed == 0)
    }

    @Test func twoDifferentOperatorsSignInWithPasswordAndCode() throws {
        let consent = try consent(["a", "b"])
        #expect(throws: Never.self) { try consent.check(request("a"), agreed: [], atSeconds: Self.seconds) }
        #expect(throws: Never.self) { try consent.check(request("b"), agreed: ["a"], atSeconds: Self.seconds) }
        #expect(throws: NodeError.self) { try consent.check(request("a"), agreed: ["a"], atSeconds: Self.seconds) }
    }

    @Test func twoLoginsOfOnePersonDoNotRecoverACentre() throws {
        let consent = try consent(["a", "b", "c"], onePerson: ["a", "b"])
        #expect(consent.operators == ["a", "b", "c"])
        #expect(throws: Never.self) { try consent.check(request("c"), agreed: ["a"], atSeconds: Self.seconds) }
        let error = #expect(throws: NodeError.self) {
            try consent.check(request("b"), agreed: ["a"], atSeconds: Self.seconds)
        }
        #expect(error?.sentence.contains("count as one officer") == true)
    }

    /// Otherwise nobody could recover the centre, or anybody could.
    @Test func theOnlyPersonWhoIsLeftSignsInWithBothLogins() throws {
        let consent = try consent(["a", "b"], onePerson: ["a", "b"])
        #expect(consent.needed == 2)
        #expect(throws: Never.self) { try consent.check(request("b"), agreed: ["a"], atSeconds: Self.seconds) }
        #expect(throws: NodeError.self) { try consent.check(request("a"), agreed: ["a"], atSeconds: Self.seconds) }
    }

    @Test func everyWrongCredentialGivesTheSameRefusal() throws {
        let consent = try consent(["a", "b"])
        let wrong = [request("x"), request("a", password: "abc"), request("a", code: "000000"), request("a", code: "")]
        let errors = wrong.map { request in
            #expect(throws: NodeError.self) { try consent.check(request, agreed: [], atSeconds: Self.seconds) }
        }
        #expect(Set(errors).count == 1 && errors.first??.code == .notSignedIn)
    }
}
