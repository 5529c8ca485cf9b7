import Contract
import Law
import Pages
import Testing

/// Checks the pages on which operators change officers, and officers their own password.
struct OfficerPagesTests {
    private static let officer = OfficerAnswer(
        login: "b.seitqali", name: "Б. Сейтқали", post: "маман", body: "Департамент", role: "registrar",
        territory: "KZ-39", deputyFor: "", from: "2026-12-21", to: "2027-12-31", isDisabled: false, hasPassword: true,
        hasCertificate: false, tokens: [], act: act)
    private static let act = ActFields(number: "21-k", date: "2026-12-21", basis: "order on appointment")
    private static let ending = [
        "verb": "disable", "login": "b.seitqali", "act": "21-k", "basis": "order on appointment",
    ]

    @Test(arguments: Language.allCases)
    func anOperatorAddsAnOfficerAndSeesThePasswordOnce(language: Language) async throws {
        let answer = OfficerSecretsAnswer(officer: Self.officer, password: "only-once")
        let node = PreparedNode([.listOfficers: .values([Self.officer]), .changeOfficer: answer.json])
        var session = NationSession(node: node, language: language, role: .operator, login: "adds")
        let fields = [
            "verb": "add", "login": "b.seitqali", "name": "Б. Сейтқали", "post": "маман", "body": "Департамент",
            "role": "registrar", "territory": "KZ-39", "to": "31.12.2027", "act": "21-k",
            "basis": "order on appointment",
        ]
        let added = try await session.send("officers", fields)
        #expect(added.html.contains("only-once") && !added.address.contains("only-once"))
        let request = OfficerChangeRequest(
            verb: "add", login: "b.seitqali", name: "Б. Сейтқали", post: "маман", body: "Департамент",
            role: "registrar", territory: "KZ-39", to: "2027-12-31", act: Self.act)
        #expect(node.questions.first?.body == request.json)
        #expect(try await !session.open("officers").html.contains("only-once"))
        let refused = try await session.send("officers", fields.merging(["to": "soon"]) { $1 })
        #expect(refused.status == 422 && refused.html.contains("value=\"soon\""))
        session.role = .auditor
        #expect(try await !session.open("officers").html.contains("<form"))
    }

    @Test func thePasswordIsSentOnlyIfTheNodeAsksForItAndIsOnNoPage() async throws {
        let problem = ProblemAnswer.invalid("This change needs your password.", field: "password")
        let node = PreparedNode([.listOfficers: .values([Self.officer])], refusing: [.changeOfficer: problem])
        let session = NationSession(node: node, language: .en, role: .operator, login: "proves")
        let proof = ["password": "my-secret", "code": "123 456"]
        let page = try await session.send("officers", Self.ending.merging(proof) { $1 })
        #expect(page.status == 400 && page.html.contains("value=\"21-k\"") && !page.html.contains("my-secret"))
        var request = OfficerChangeRequest(verb: "disable", login: "b.seitqali", act: Self.act)
        let first = request.json
        request.password = "my-secret"
        request.code = "123456"
        let sent = node.questions.filter { $0.operation == .changeOfficer }.map(\.body)
        #expect(sent == [first, request.json])
    }

    /// An open session can read the list of requests.
    @Test func onlyTheAnswerToWhoeverAsksHasTheFirstHalfOfAPassword() async throws {
        let problem = ProblemAnswer(
            code: "needs-second-officer", status: 409, title: "Waits.", detail: "Request 7 is stored.",
            remedy: "Write down kmn-prs-tuw as the first half of the new password or token: only you see it.")
        let node = PreparedNode([.listOfficers: .values([Self.officer])], refusing: [.changeOfficer: problem])
        let session = NationSession(node: node, language: .en, role: .operator, login: "asks")
        let page = try await session.send("officers", Self.ending)
        #expect(page.status == 200 && page.address.isEmpty && page.html.contains("Write down kmn-prs-tuw as"))
        #expect(page.html.contains("The decision needs approval") && !page.html.contains("was not carried out"))
    }

    /// The sessions of the officer end with the old password, so a redirect would lose the new one.
    @Test(arguments: Language.allCases)
    func anOfficerGetsANewPasswordWithoutARedirect(language: Language) async throws {
        let answer = OfficerSecretsAnswer(officer: Self.officer, password: "only-once")
        let session = NationSession(
            node: PreparedNode([.resetOwnPassword: answer.json]), language: language, role: .registrar, login: "own")
        let page = try await session.send("password", ["password": "old-one"])
        #expect(page.html.contains("only-once") && page.address.isEmpty && !page.html.contains("old-one"))
        #expect(session.node.questions.map(\.body) == [OwnPasswordRequest(password: "old-one").json])
    }
}
