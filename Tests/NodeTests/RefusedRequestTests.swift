import CentreState
import Contract
import Law
import Records
import Storage
import StoreBase
import TerritoryShard
import Testing
import Vault

@testable import Admin
@testable import Node
@testable import NodeBase
@testable import Replication

/// Requests for a second officer at a real centre.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct RefusedRequestTests {
    @Test func anEditionThatWouldBeRefusedDoesNotWaitForASecondOfficer() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        let today = SystemClock.today
        for login in ["first", "second"] {
            let officer = Officer(
                login: login, name: login, post: "", body: "", role: "supervisor", territory: "", from: today)
            try await service.decisions.decide(
                [.officer(OfficerChange(.added, officer))],
                ActRequest(number: "17-o", date: today, basis: "Order 17"), Caller(officer: "operator"))
        }
        let request = EditionEnactRequest(
            from: today.adding(days: -1).text, files: [],
            act: ActFields(number: "18-o", date: today.text, basis: "Order 18"))
        let call = ServiceCall(.enactEdition, body: request.json.bytes(), caller: Caller(officer: "officer:first"))
        let error = await #expect(throws: NodeError.self) {
            try await service.requireSecondOfficer(for: call, role: .supervisor)
        }
        #expect(error?.code == .invalid && error?.field == "from", "the edition would begin before its act")
        #expect(service.law.current.approvals.list.isEmpty)
        try await centre.close()
    }

    @Test func theLastOperatorGetsASecondOneWithTheHelpOfAnotherPersonAtTheMachine() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        let today = SystemClock.today
        let issued = try await service.secrets.issue(to: "first")
        for (login, isDisabled) in [("first", false), ("second", true)] {
            var officer = Officer(
                login: login, name: login, post: "", body: "", role: "operator", territory: "", from: today)
            officer.isDisabled = isDisabled
            if login == "first" { officer.credential = issued.id }
            try await service.decisions.decide(
                [.officer(OfficerChange(.added, officer))],
                ActRequest(number: "17-o", date: today, basis: "Order 17"), Caller(officer: "operator"))
        }
        let request = OfficerChangeRequest(
            verb: "add", login: "third", name: "C", post: "engineer", body: "centre", role: "operator",
            act: ActFields(number: "18-o", date: today.text, basis: "Order 18"))
        func ask(_ officer: String) async -> NodeError? {
            let call = ServiceCall(.changeOfficer, body: request.bytes, caller: Caller(officer: officer))
            return await #expect(throws: NodeError.self) {
                try await service.requireSecondOfficer(for: call, role: .operator)
            }
        }
        #expect(await ask("officer:first")?.code == .refused)
        #expect(await ask("system:root")?.code == .needsSecondOfficer)
        #expect(service.approvals.warnings.contains { $0.contains("gives the operator third a new password") })
        func approve(_ password: String? = nil, code: String? = nil) async throws {
            let consent = ApprovalRequest(verb: "approve", password: password, code: code)
            _ = try await service.handlers.answer(
                ServiceCall(
                    .decideApproval, names: ["approval": "1"], body: consent.bytes,
                    caller: Caller(officer: "officer:first")))
        }
        let session = await #expect(throws: NodeError.self) { try await approve() }
        #expect(session?.code == .invalid && session?.field == "password", "a session alone agrees to no officer")
        #expect(service.law.current.officers.officer("third") == nil)

        let secret = try #require(try service.secrets.oneTimeSecret(of: issued.id))
        let code = OneTimeCode.code(secret, step: OneTimeCode.step(atSeconds: SystemClock.wallMilliseconds / 1000))
        try await approve(issued.password, code: code)
        #expect(service.law.current.officers.officer("third")?.isActive(on: today) == true)
        try await centre.close()
    }

    @Test func neitherOfTwoOperatorsHasThePasswordOfANewOfficer() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        let operators = try await Self.addOperators(to: service)
        var request = OfficerChangeRequest(
            verb: "add", login: "clerk", name: "C", post: "registrar", body: "office", role: "registrar",
            territory: "KZ-75", act: ActFields(number: "18-o", date: SystemClock.today.text, basis: "Order 18"))
        let session = await Self.ask(request, service)
        #expect(session?.code == .invalid && session?.field == "password", "an open desk asks for no officer")
        #expect(service.law.current.approvals.list.isEmpty)

        request.password = operators.first.password
        request.code = try Self.code(of: operators.first, service)
        let answer = await Self.ask(request, service)
        let asked = try #require(answer)
        #expect(asked.code == .needsSecondOfficer)
        let half = asked.remedy.text.firstMatch(of: /[a-z]{3}-[a-z]{3}-[a-z]{3}/).map { String($0.output) }
        let first = try #require(half)
        request.password = nil
        request.code = nil
        #expect(await Self.ask(request, service)?.field == "password", "an open desk repeats no request")
        let list = ServiceCall(.listApprovals, caller: Caller(officer: "officer:first"))
        guard case .json(let listed) = try await service.handlers.answer(list) else {
            Issue.record("there is no list")
            return
        }
        let shown = String(decoding: listed.bytes(), as: UTF8.self)
        #expect(shown.contains("clerk") && !shown.contains(first) && !shown.contains(operators.first.password))

        let agreed = try await Self.agree(to: 1, operators.second, service)
        let second = try #require(agreed.password)
        #expect(agreed.firstHalfWith == "first" && agreed.officer.login == "clerk")
        let credential = try #require(service.law.current.officers.officer("clerk")?.credential)
        let stored = try #require(try service.keys.secret(OfficerSecretName.credential(credential)))
        let password = try #require(OfficerCredential(bytes: stored)).password
        #expect(password.verifies("\(first) \(second)"))
        #expect(!password.verifies(first) && !password.verifies(second))
        try await centre.close()
    }

    /// The token shows the answers to a body's requests about persons.
    @Test func neitherOfTwoOperatorsHasTheTokenOfAProgram() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        let operators = try await Self.addOperators(to: service)
        let today = SystemClock.today
        let program = Officer(
            login: "police-75", name: "Program", post: "", body: "", role: "registrar", territory: "KZ-75", from: today)
        let sender = SenderRegistration(code: "POLICE-75", name: "Police", certificate: nil)
        try await service.decisions.decide(
            [.officer(OfficerChange(.added, program)), .senderRegistered(sender)],
            ActRequest(number: "17-o", date: today, basis: "Order 17"), Caller(officer: "operator"))
        let request = OfficerChangeRequest(
            verb: "token", login: "police-75", to: today.adding(days: 30).text, sender: "POLICE-75",
            password: operators.first.password, code: try Self.code(of: operators.first, service),
            act: ActFields(number: "18-o", date: today.text, basis: "Order 18"))
        let answer = await Self.ask(request, service)
        let asked = try #require(answer)
        let half = asked.remedy.text.firstMatch(of: /Write down ([^ ]+) as/).map { String($0.output.1) }
        let first = try #require(half)
        let agreed = try await Self.agree(to: 1, operators.second, service)
        let second = try #require(agreed.token)
        #expect(agreed.firstHalfWith == "first")
        let officers = service.law.current.officers
        let known = [first + second, first, second].map { token in
            officers.holder(ofToken: OfficerSessions.hash(of: token).bytes) != nil
        }
        #expect(known == [true, false, false])
        try await centre.close()
    }

    /// Adds the operators `first` and `second`.
    private static func addOperators(
        to service: CentreService
    ) async throws -> (first: IssuedCredential, second: IssuedCredential) {
        let first = try await service.secrets.issue(to: "first")
        let second = try await service.secrets.issue(to: "second")
        let today = SystemClock.today
        for (login, issued) in [("first", first), ("second", second)] {
            var officer = Officer(
                login: login, name: login, post: "", body: "", role: "operator", territory: "", from: today)
            officer.credential = issued.id
            try await service.decisions.decide(
                [.officer(OfficerChange(.added, officer))],
                ActRequest(number: "17-o", date: today, basis: "Order 17"), Caller(officer: "operator"))
        }
        return (first, second)
    }

    private static func code(of issued: IssuedCredential, _ service: CentreService) throws -> String {
        let secret = try #require(try service.secrets.oneTimeSecret(of: issued.id))
        return OneTimeCode.code(secret, step: OneTimeCode.step(atSeconds: SystemClock.wallMilliseconds / 1000))
    }

    /// Sends a request of the operator `first`, and returns the refusal.
    private static func ask(_ request: OfficerChangeRequest, _ service: CentreService) async -> NodeError? {
        let call = ServiceCall(.changeOfficer, body: request.bytes, caller: Caller(officer: "officer:first"))
        return await #expect(throws: NodeError.self) {
            try await service.requireSecondOfficer(for: call, role: .operator)
        }
    }

    /// Agrees to a request as the operator `second`.
    private static func agree(
        to approval: Int, _ issued: IssuedCredential, _ service: CentreService
    ) async throws -> OfficerSecretsAnswer {
        let code = try code(of: issued, service)
        let consent = ApprovalRequest(verb: "approve", password: issued.password, code: code)
        let call = ServiceCall(
            .decideApproval, names: ["approval": String(approval)], body: consent.bytes,
            caller: Caller(officer: "officer:second"))
        guard case .value(let value) = try await service.handlers.answer(call) else {
            throw NodeError(.inner, "The answer has no secrets.")
        }
        return try #require(value as? OfficerSecretsAnswer)
    }

    @Test func whoeverChangesAnOfficerAloneProvesThePasswordAgain() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        let today = SystemClock.today
        let issued = try await service.secrets.issue(to: "first")
        for (login, role) in [("first", "operator"), ("second", "operator"), ("clerk", "analyst")] {
            var officer = Officer(login: login, name: login, post: "", body: "", role: role, territory: "", from: today)
            if login == "first" { officer.credential = issued.id }
            try await service.decisions.decide(
                [.officer(OfficerChange(.added, officer))],
                ActRequest(number: "17-o", date: today, basis: "Order 17"), Caller(officer: "operator"))
        }
        func refusal(
            _ login: String, _ password: String?, code: String? = nil, by officer: String = "officer:first"
        ) async -> NodeError? {
            let request = OfficerChangeRequest(
                verb: "disable", login: login, password: password, code: code,
                act: ActFields(number: "18-o", date: today.text, basis: "Order 18"))
            let call = ServiceCall(.changeOfficer, body: request.bytes, caller: Caller(officer: officer))
            do throws(NodeError) {
                try await service.requireSecondOfficer(for: call, role: .operator)
                return nil
            } catch {
                return error
            }
        }
        for login in ["clerk", "first", "second"] {
            let error = await refusal(login, nil)
            #expect(error?.code == .invalid && error?.field == "password", "a session alone changes no officer")
        }
        #expect(await refusal("clerk", nil, by: "system:root") == nil, "the system account has no password")
        #expect(service.law.current.approvals.list.isEmpty)

        let secret = try #require(try service.secrets.oneTimeSecret(of: issued.id))
        let code = OneTimeCode.code(secret, step: OneTimeCode.step(atSeconds: SystemClock.wallMilliseconds / 1000))
        #expect(await refusal("clerk", issued.password, code: code) == nil)
        #expect(await refusal("clerk", "wrong", code: code)?.code == .forbidden)
        try await centre.close()
    }

    /// An earlier release took such acts. They stay in the signed log.
    @Test func anActThatNamesAPersonIsRefusedAndThoseOfEarlierReleasesAreListed() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        let today = SystemClock.today
        let named = "заявление Цоя Виктора Робертовича"
        for (number, basis) in [("1", named), ("2", "claim 12")] {
            try await service.decisions.decide(
                [.setting(.takesUnregisteredSenders, isOn: number == "1")],
                ActRequest(number: number, date: today, basis: basis), Caller(officer: "operator"))
        }
        let error = #expect(throws: NodeError.self) {
            try ActRequest(ActFields(number: "3", date: today.text, basis: named))
        }
        #expect(error?.field == "basis")
        let found = try await service.journal(
            AuditLogFilter(action: CentreAuditLog.namingActs, limit: 9), caller: Caller(officer: "auditor"))
        #expect(found.map(\.basis) == [named])
        try await centre.close()
    }
}
