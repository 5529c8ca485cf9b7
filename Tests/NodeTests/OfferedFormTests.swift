import Contract
import Law
import LegalServices
import Pages
import Records
import StoreBase
import Testing
import Vault

@testable import Admin
@testable import Node
@testable import NodeBase
@testable import Portal

/// Pages and forwarded requests of every role, at a real centre and a real territory.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct OfferedFormTests {
    private let nodes: JoinedNodes
    private let centre: PageServer
    private let territory: PageServer
    /// An officer of each role and a second supervisor, as they are known after a sign-in at the connected territory.
    private var officers: [KnownOfficer] = []
    /// Provisional numbers by card kind.
    private var numbers: [String: String] = [:]

    private static let reasons = #"{"basis":"case 1","purpose":"check"}"#
    private static let obstacleMark = "data-obstacle"
    /// Parts of the refusals of a node that does not serve a request.
    private static let refusals = [
        "Only a node of the centre", "Only territories register", "Only a territory", "only on its own socket",
        "does not recognise your session", "only the centre can",
    ]

    init() async throws {
        let nodes = try await JoinedNodes()
        self.nodes = nodes
        let answering = Answering(node: nodes.service)
        nodes.service.onForwarded { await Forwarding.answer($0, from: $1, by: answering) }
        (centre, territory) = (Self.server(answering), Self.server(Answering(node: nodes.node)))
        try await nodes.register(cards: ["WN-1", "BR-1"].compactMap { nodes.node.catalogue.newest.kind($0)?.example })
        try await nodes.untilAccountsAreDerived()
        for line in try await nodes.node.records(RecordFilter(limit: 9)).records {
            numbers[line.kind] = line.provisional
        }
        for role in OfficerRole.allCases { officers.append(try await add(role.rawValue, role)) }
        officers.append(try await add("second", .supervisor))
        try await nodes.centre.until("the territory knows the officers") {
            (try? await nodes.node.officers.officer("second", forwardedBy: nil, pass: nil)) != nil
        }
    }

    private static func server(_ answering: Answering) -> PageServer {
        PageServer(
            answering: answering, doorkeeper: EarlyRequestCheck(isLocal: true, routes: .all),
            cookies: SessionCookie.Place(hasTLS: false, port: 1))
    }

    private func add(_ login: String, _ role: OfficerRole) async throws -> KnownOfficer {
        let request = OfficerChangeRequest(
            verb: "add", login: login, name: "A", post: "officer", body: "Office", role: role.rawValue,
            territory: "KZ-39", act: ActFields(number: "12-o", date: SystemClock.today.text, basis: "Order 12"))
        _ = try await nodes.service.ask(
            ServiceCall(.changeOfficer, body: request.bytes, caller: Caller(officer: "system:root")))
        let revision = try #require(nodes.service.law.current.officers.officer(login)).revision
        let token = OfficerSessionToken(login: login, revision: revision, endSeconds: SystemClock.wallSeconds + 3_600)
        let pass = token.word(try #require(nodes.service.signIns.parts.passKey))
        return KnownOfficer(login: login, role: role, territory: "KZ-39", pass: role == .registrar ? nil : pass)
    }

    private func officer(_ role: OfficerRole) throws -> KnownOfficer {
        try #require(officers.first { $0.role == role })
    }

    private static func withoutPass(_ officer: KnownOfficer) -> KnownOfficer {
        KnownOfficer(login: officer.login, role: officer.role, territory: officer.territory)
    }

    @Test func aFormThatANodeOffersWorksAtThatNode() async throws {
        try await checkForwardedOperations()
        try await checkWorkOfTheCentre()
        for officer in officers.dropLast() {
            await openAllPages(at: centre, as: officer, "centre")
            await openAllPages(at: territory, as: officer, "connected")
            await openAllPages(at: territory, as: Self.withoutPass(officer), "signed in offline")
        }
        try await nodes.centre.close()
        try await nodes.centre.until("the territory is offline") { try await !nodes.node.ownTerritory().isConnected }
        for officer in officers.dropLast() { await openAllPages(at: territory, as: officer, "offline") }
        try await checkOfflineTexts()
        try await nodes.territory.stop()
    }

    // MARK: Requests

    /// Sends a request to the territory; without an officer, as the user of its socket.
    private func ask(
        _ operation: Contract.Operation, _ body: String = reasons, names: [String: String] = [:],
        as officer: KnownOfficer?
    ) async throws -> (status: Int, json: JSONValue) {
        let isGet = operation.row.method == .get
        let call = ServiceCall(
            operation, names: names, query: isGet ? ["basis": "case 1", "purpose": "check"] : [:],
            body: isGet ? [] : Array(body.utf8), caller: Caller(officer: "system:root"))
        let reply = await territory.answering.answer(Question(call, isOperator: officer == nil, officer: officer))
        return (reply.status, (try? reply.json()) ?? .null)
    }

    private func checkForwardedOperations() async throws {
        let names = [
            "number": "2026/99999999", "form": "1-M", "type": "3", "code": "X", "approval": "99", "matter": "9",
        ]
        let misplaced = ["wrong-role", "operator-only", "not-signed-in"].map(JSONValue.string)
        for operation in Contract.Operation.all where operation.row.isNational && operation.row.scope != .centre {
            let anonymous = try await ask(operation, names: names, as: nil)
            #expect(anonymous.status >= 400, "the socket has no power over the nation: \(operation.id)")
            for officer in officers.dropLast() where AccessTable.grant(of: operation, for: officer.role) != nil {
                let (status, json) = try await ask(operation, names: names, as: officer)
                let label: Comment = "\(operation.id) \(officer.role): \(json)"
                guard operation.route(for: officer.role, isAtTerritory: true) == .forwarded else {
                    #expect(status >= 400, label)
                    continue
                }
                #expect(status < 500 && !misplaced.contains(json["code"] ?? .null), label)
                #expect(try await ask(operation, names: names, as: Self.withoutPass(officer)).status == 401, label)
            }
        }
        // The centre does not rely on the territory's own check.
        let change = Question(
            ServiceCall(.changeConfig, caller: Caller(officer: "")), officer: try officer(.operator))
        #expect(try await territory.answering.forward(change).status == 403)
    }

    private func checkWorkOfTheCentre() async throws {
        let dpo = try officer(.dpo)
        let sheet = try await ask(
            .disclosePerson, #"{"iin":"850707100017","basis":"claim 77","purpose":"answer"}"#, as: dpo)
        #expect(sheet.status == 200, "\(sheet.json)")
        let audit = ServiceCall(.showJournal, query: ["officer": "dpo"], caller: Caller(officer: "system:root"))
        #expect(try JournalAnswer.list(await nodes.service.ask(audit)).contains { $0.basis == "claim 77" })

        let step = #"{"fields":{"outcome":"REPORTED","proof":"receipt 4-77"}}"#
        let breach = ["number": try #require(numbers["BR-1"])]
        #expect(try await ask(.takeStep, step, names: breach, as: Self.withoutPass(dpo)).status == 401)
        let taken = try await ask(.takeStep, step, names: breach, as: dpo)
        #expect(taken.status < 300, "\(taken.json)")

        let supervisor = try officer(.supervisor)
        let export = try await ask(.requestExport, as: supervisor)
        #expect(export.json["code"] == .string("wrong-role"), "no form needs it: \(export.json)")
        // Only the execution finds that the numbers are equal, so its refusal shows who has started it.
        let link = PersonDecisionRequest(first: 1, second: 1, decision: "link", basis: "Order 25")
        let asked = try await ask(.decidePersons, link.json.line, as: supervisor)
        let request = ["approval": String(try #require(try ProblemAnswer(json: asked.json).approval))]
        let verb = #"{"verb":"approve"}"#
        let own = try await ask(.decideApproval, verb, names: request, as: supervisor)
        #expect(own.status >= 400 && !own.json.line.contains("the same subject"), "\(own.json)")
        let approved = try await ask(.decideApproval, verb, names: request, as: officers.last)
        #expect(approved.json.line.contains("the same subject"), "\(approved.json)")
    }

    // MARK: Pages

    /// Returns the status and the content of a page. A redirect or a file has the status 200 and no content.
    private func open(
        _ target: String, form: [FormField]? = nil, at server: PageServer, as officer: KnownOfficer
    ) async -> (status: Int, html: String) {
        let cookie = SessionCookie(session: "", secret: FormSecret(login: officer.login, key: server.key))
        guard let address = PageAddress(target: target) else { return (500, target) }
        let session = PageServer.Session(officer: officer, cookie: cookie)
        guard case .page(_, let html, let status) = await server.reply(at: address, session, form: form).reply else {
            return (200, "")
        }
        return (status, html.text)
    }

    /// Returns addresses of a page, with an example for each name in its path.
    private func addresses(of page: any Page) -> Set<String> {
        Set(
            numbers.map { kind, number in
                let examples = [
                    "{number}": number, "{kind}": kind, "{form}": "1-M", "{period}": "2026-03", "{territory}": "KZ-39",
                ]
                let parts = page.path.split(separator: "/").map {
                    $0.hasPrefix("{") ? examples[String($0)] ?? "1" : String($0)
                }
                return "/en/" + parts.joined(separator: "/")
            })
    }

    private func openAllPages(at server: PageServer, as officer: KnownOfficer, _ state: String) async {
        for page in Site.pages where page.missingRight(of: officer.role) == nil {
            for address in addresses(of: page) {
                let (status, html) = await open(address, at: server, as: officer)
                let label = "\(state), \(officer.role), \(address)"
                let isExplained = html.contains(Self.obstacleMark)
                #expect(isExplained || Self.isServed(status, html), "\(label): \(status) \(html.prefix(600))")
                #expect(isExplained || page.menu == nil || status == 200, "\(label): \(status)")
                if state == "connected", officer.role != .operator { #expect(!isExplained, "\(label)") }
                // A form under an explanation has a partial result, and the status of the missing part.
                guard !isExplained else { continue }
                for (action, fields) in Self.forms(in: html) {
                    guard await isOffered(action, at: server, as: officer) else { continue }
                    let (status, html) = await open(action, form: fields, at: server, as: officer)
                    #expect(Self.isServed(status, html), "\(label), form \(action): \(status) \(html.prefix(600))")
                }
            }
        }
    }

    /// Returns false for the address of a letter that does not exist. Only the page of a proceeding links to a letter.
    private func isOffered(_ action: String, at server: PageServer, as officer: KnownOfficer) async -> Bool {
        guard action.hasSuffix("/letter") else { return true }
        return await open(String(action.dropLast("/letter".count)), at: server, as: officer).html.contains(action)
    }

    private static func isServed(_ status: Int, _ html: String) -> Bool {
        status < 400 || status < 500 && status != 401 && !refusals.contains { html.contains($0) }
    }

    /// Returns the forms that a page sends by POST. Only basis and purpose are filled in, so that nothing changes.
    private static func forms(in html: String) -> [(action: String, fields: [FormField])] {
        html.split(separator: "<form method=\"post\"", omittingEmptySubsequences: false).dropFirst().compactMap {
            rest in
            let form = rest.split(separator: "</form>")[0]
            // A wrong password would slow the login down.
            guard !form.contains("type=\"password\"") else { return nil }
            let fields = form.split(separator: "<input").dropFirst().compactMap { piece -> FormField? in
                let tag = piece.prefix { $0 != ">" }
                guard let name = attribute("name", of: tag) else { return nil }
                if ["basis", "purpose"].contains(name) { return FormField(name, "case 1") }
                return tag.contains("type=\"hidden\"") ? FormField(name, attribute("value", of: tag) ?? "") : nil
            }
            return (attribute("action", of: form) ?? "", fields)
        }
    }

    private static func attribute(_ name: String, of tag: Substring) -> String? {
        tag.firstRange(of: " \(name)=\"").map {
            String(tag[$0.upperBound...].prefix { $0 != "\"" }).replacing("&amp;", with: "&")
        }
    }

    private func checkOfflineTexts() async throws {
        let supervisor = try officer(.supervisor)
        let transfer = await open("/en/records/transfer", at: territory, as: supervisor).html
        #expect(transfer.contains("is back") && transfer.contains("can still register") && !transfer.contains("<form"))
        let desk = await open("/en/", at: territory, as: try officer(.dpo)).html
        #expect(desk.contains("tasks at the centre are unknown") && !desk.contains("Nothing needs"))
        let senders = await open("/en/senders", at: territory, as: supervisor)
        #expect(senders.status == 200 && senders.html.contains(Self.obstacleMark) && !senders.html.contains("<form"))
        let persons = await open("/en/persons", at: territory, as: supervisor).html
        #expect(persons.contains(Self.obstacleMark) && persons.contains("<form"), "own cards are still searched")

        let typed = [FormField("verb", "withdraw"), FormField("note", "typed text"), FormField("password", "secret")]
        let late = await open("/en/approvals/1", form: typed, at: territory, as: supervisor).html
        #expect(late.contains("typed text") && late.contains("<form") && !late.contains("secret"))
    }
}
