import Admin
import Contract
import NodeBase
import Portal
import Testing

/// Tests of requests by officers who have signed in, at a node and forwarded to the centre.
@Suite struct OfficerRequestTests {
    private func question(
        _ role: OfficerRole, _ method: String, _ target: String, _ body: String = "", isOperator: Bool = false
    ) throws -> Question {
        var question = try Question(method, target, body, from: "network:10.0.0.1", isOperator: isOperator)
        var officer = FakeOfficers.officer(role)
        if role != .registrar { officer.pass = "proof" }
        question.officer = officer
        return question
    }

    private func ask(_ node: FakeNode, _ question: Question) async throws -> (status: Int, json: JSONValue) {
        let reply = await Answering(node: node).answer(question)
        return (reply.status, try JSONReader.read(reply.body))
    }

    /// Returns a territory's node whose requests the centre answers.
    private func territory(_ code: String = "KZ-75", of centre: FakeNode) throws -> FakeNode {
        let answering = Answering(node: centre)
        return try FakeNode(role: .territory(code)) { question in
            await Forwarding.answer(question, from: .territory(code), by: answering)
        }
    }

    private let person = #"{"iin":"850707100017","basis":"case 1","purpose":"check"}"#

    @Test func theNodeLearnsReachReasonsAndNameOfTheOfficer() async throws {
        let node = try FakeNode()
        let record = "/v1/records/2026/00000001?basis=case%201&purpose=check"
        #expect(try await ask(node, question(.registrar, "GET", record)).status == 200)
        #expect(try await ask(node, question(.requester, "GET", record)).status == 200)
        #expect(try await ask(node, question(.supervisor, "GET", record)).status == 200)
        #expect(node.callers.map(\.reach) == [.territory("KZ-75"), .found, .nation])
        #expect(node.callers.map(\.officer) == ["officer:registrar", "officer:requester", "officer:supervisor"])
        #expect(node.callers.allSatisfy { $0.basis == "case 1" && $0.purpose == "check" })
    }

    @Test func aRefusedOfficerIsInTheJournalAndAStrangerIsNot() async throws {
        let node = try FakeNode(officers: FakeOfficers(areRequired: true))
        let (status, json) = try await ask(node, question(.analyst, "POST", "/v1/persons/find", person))
        let problem = try ProblemAnswer(json: json)
        #expect(status == 403 && problem.remedy.contains("supervisor, requester, dpo"), "\(problem)")
        #expect(
            problem.detail
                == "The role analyst may not find a person or organisation nationwide. Nothing was done.")
        #expect(node.asked.isEmpty)
        #expect(node.refused == ["findPersons officer:analyst"])
        let stranger = try Question("GET", "/v1/records", from: "network:10.0.0.1", isOperator: false)
        #expect(try await ask(node, stranger).status == 401)
        #expect(node.refused.count == 1)
    }

    /// The holder of a client certificate has not signed in, so a command does not know the role.
    @Test func aRequestWithinTheRoleAndOneForANoteAreNoAttempts() async throws {
        let node = try FakeNode(officers: FakeOfficers(areRequired: true))
        #expect(try await ask(node, question(.supervisor, "GET", "/v1/accounts")).status == 403, "no reasons")
        #expect(try await ask(node, question(.supervisor, "POST", "/v1/persons/find", "{")).status == 400)
        #expect(try await ask(node, question(.requester, "GET", "/v1/territories")).status == 403)
        var offline = try question(.requester, "POST", "/v1/persons/find", person)
        offline.officer?.pass = nil
        #expect(try await ask(territory(of: node), offline).status == 401)
        #expect(node.refused == [])
    }

    @Test func theCentreChecksTheSenderWhomATerritorysNodeNames() async throws {
        let territory = try territory(of: FakeNode())
        for (sender, status) in [("S-1", 200), ("S-2", 401)] {
            var question = try question(.registrar, "POST", "/v1/proceedings/KZ-75/2026/RQ-1/000007-P/answer", "{}")
            question.officer?.sender = sender
            #expect(try await ask(territory, question).status == status, "\(sender)")
        }
    }

    @Test func anOfficerOnTheSocketHasOnlyTheRightsOfTheRole() async throws {
        let node = try FakeNode()
        #expect(try await ask(node, question(.supervisor, "POST", "/v1/stop", isOperator: true)).status == 403)
        #expect(!node.isStopped)
        #expect(try await ask(node, question(.operator, "POST", "/v1/stop")).status == 202)
        #expect(node.isStopped)
    }

    @Test func theReasonOfACorrectionIsItsPurpose() async throws {
        let node = try FakeNode()
        let target = "/v1/records/2026/00000001/corrections"
        let correction = #"{"reason":"ERR","fields":{"victims_count":3}}"#
        #expect(try await ask(node, question(.registrar, "POST", target, correction)).status == 201)
        let blank = #"{"reason":" ","fields":{"victims_count":3}}"#
        let (status, json) = try await ask(node, question(.registrar, "POST", target, blank))
        #expect(status == 403)
        #expect(try ProblemAnswer(json: json).field == "purpose")
        #expect(try await ask(node, question(.registrar, "POST", target, "{")).status == 400)
        #expect(node.corrections.count == 1)
    }

    /// The answer tells whether somebody is under investigation.
    @Test func whoLookedAtAPersonIsForRolesThatSeePersonsAndNeedsABasis() async throws {
        let iin = "850707100017"
        let search = "/v1/journal/search"
        let unreasoned = [
            ("GET", "/v1/journal?person=" + iin, ""), ("GET", "/v1/journal?iin=" + iin, ""),
            ("POST", search, #"{"iin":"\#(iin)"}"#),
        ]
        let reasons = "&basis=case%201&purpose=check"
        let reasoned = [
            ("GET", "/v1/journal?person=" + iin + reasons, ""), ("GET", "/v1/journal?iin=" + iin + reasons, ""),
            ("POST", search, person),
        ]
        let node = try FakeNode()
        for role in [OfficerRole.supervisor, .dpo, .auditor] {
            for (method, target, body) in unreasoned {
                let status = try await ask(node, question(role, method, target, body)).status
                #expect(status == 403, "\(role) \(method) \(target)")
            }
            for (method, target, body) in reasoned {
                let (status, json) = try await ask(node, question(role, method, target, body))
                #expect(status == (role == .auditor ? 403 : 200), "\(role) \(method) \(target)")
                if status == 200 { #expect(try JournalAnswer.list(json).first?.basis == "case 1") }
            }
        }
        #expect(try await ask(node, question(.auditor, "GET", "/v1/journal")).status == 200)
        #expect(try await ask(node, Question("POST", search, unreasoned[2].2)).status == 200, "no officer is required")
    }

    // MARK: Second officer

    @Test func aSecondOfficerIsAskedBeforeAnythingIsDone() async throws {
        let node = try FakeNode()
        let decision = #"{"first":256,"second":512,"decision":"link","basis":"case 1"}"#
        let (status, json) = try await ask(node, question(.supervisor, "POST", "/v1/persons/decisions", decision))
        #expect(status == 409)
        #expect(try ProblemAnswer(json: json).code == "needs-second-officer")
        #expect(
            try await ask(node, question(.supervisor, "POST", "/v1/persons/decisions", #"{"basis":"b"}"#)).status == 400
        )
        let token = #"{"role":"ROLE","territory":"KZ-75"}"#
        // The centre alone knows whether a token would replace a node, so it is asked about every token.
        for role in ["territory", "centre"] {
            let request = try question(.operator, "POST", "/v1/tokens", token.replacing("ROLE", with: role))
            #expect(try await ask(node, request).status == 409, "\(role)")
        }
    }

    /// An operator sees no person, and must not begin to see them under another name.
    @Test func noOperatorGivesAccessToPersonsAlone() async throws {
        let node = try FakeNode(officers: FakeOfficers(areRequired: true))
        let act = #""act":"1-o","date":"2026-03-31","basis":"Order 1""#
        let office = #""name":"X","post":"clerk","body":"Office","role":"registrar","territory":"KZ-71""#
        for members in [
            #""verb":"add","login":"x",\#(office)"#, #""verb":"reset","login":"x""#,
            #""verb":"token","login":"x","sender":"S-1","to":"2026-12-31""#,
        ] {
            let request = "{\(members),\(act)}"
            #expect(
                try await ask(node, question(.operator, "POST", "/v1/officers", request)).status == 409, "\(members)")
            #expect(try await ask(node, Question("POST", "/v1/officers", request)).status == 409, "\(members)")
        }
    }

    @Test func untilOfficersAreRequiredTheSystemAccountNeedsNobody() async throws {
        let token = try Question("POST", "/v1/tokens", #"{"role":"centre"}"#)
        #expect(try await ask(FakeNode(), token).status == 200)
        #expect(try await ask(FakeNode(officers: FakeOfficers(areRequired: true)), token).status == 409)
    }

    // MARK: Forwarded requests

    @Test func theCentreJudgesAForwardedOfficerAgain() async throws {
        let centre = try FakeNode(officers: FakeOfficers(areRequired: true))
        let node = try territory(of: centre)
        #expect(try await ask(node, question(.requester, "POST", "/v1/persons/find", person)).status == 200)
        let caller = try #require(centre.callers.first)
        #expect(caller.officer == "officer:requester" && caller.territory == "KZ-75")

        var unproved = try question(.requester, "POST", "/v1/persons/find", person)
        unproved.officer?.pass = nil
        #expect(try await ask(node, unproved).status == 401)
        var forged = try question(.requester, "POST", "/v1/persons/find", person)
        forged.officer?.pass = "invented"
        #expect(try await ask(node, forged).status == 401)
        #expect(centre.asked.count == 1)
    }

    @Test func aTerritoryForwardsAllRequestsThatTheCentreAnswers() async throws {
        let node = try territory(of: FakeNode())
        #expect(try await ask(node, question(.dpo, "POST", "/v1/personal/plan", person)).status == 200)
        let posts = Contract.Operation.all.filter { $0.row.scope == .centre && $0.row.method == .post }
        #expect(posts.contains(.planPersonal))
        for operation in posts {
            let asked = try question(.supervisor, "POST", operation.path(["number": "2026/00000001"]), person)
            #expect(try await ask(node, asked).status != 403, "\(operation.id)")
        }
    }

    @Test func aTerritorySpeaksOnlyForItsOwnOfficers() async throws {
        let centre = try FakeNode()
        let findings = try question(.registrar, "GET", "/v1/findings")
        #expect(try await ask(territory(of: centre), findings).status == 200)
        var elsewhere = findings
        elsewhere.officer?.territory = "KZ-71"
        #expect(try await ask(territory("KZ-71", of: centre), elsewhere).status == 401)
    }

    @Test func aTerritoryCannotNameAnOfficerWithoutAClaim() async throws {
        let centre = try FakeNode()
        let named = try Question("GET", "/v1/accounts/count", from: "officer:supervisor", isOperator: false)
        #expect(try await ask(territory(of: centre), named).status == 401)
    }

    @Test func aForwardedRequestWithoutAnOfficerIsJudgedByTheRuleInForce() async throws {
        let count = try Question("GET", "/v1/accounts/count")
        #expect(try await ask(territory(of: FakeNode()), count).status == 200)
        let strict = try FakeNode(officers: FakeOfficers(areRequired: true))
        #expect(try await ask(territory(of: strict), count).status == 401)
        // The role `operator` lists territories, and the system account has this role.
        var list = try Question("GET", "/v1/territories")
        #expect(try await ask(territory(of: strict), list).status == 200)
        list.isOperator = false
        #expect(try await ask(territory(of: strict), list).status == 401)
    }
}
