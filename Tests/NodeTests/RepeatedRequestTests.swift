import Contract
import Law
import Records
import Replication
import StoreBase
import TestSupport
import Testing
import Transport

@testable import Admin
@testable import Node
@testable import NodeBase

/// Repeats of administrative requests, at a centre in this process.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct RepeatedRequestTests {
    private let act = ActFields(number: "1-o", date: SystemClock.today.text, basis: "order")

    private func office(
        _ verb: BodyChangeRequest.Verb, _ code: String, successor: String? = nil, name: String? = nil
    ) -> BodyChangeRequest {
        BodyChangeRequest(verb: verb, territory: code, successor: successor, name: name, isDryRun: false, act: act)
    }

    private func officer(role: String) -> OfficerChangeRequest {
        OfficerChangeRequest(
            verb: "add", login: "dana", name: "Dana", post: "clerk", body: "Police", role: role, territory: "kz 75",
            act: act)
    }

    @Test func aChangeThatIsInEffectSucceedsAndAConflictingOneIsRefused() async throws {
        let centre = try await BadPeerTests.Centre()
        func ask(_ operation: Contract.Operation, _ request: any ContractValue) async throws -> JSONValue {
            let caller = BadPeerTests.Centre.operatorsOwn
            return try await centre.node.ask(
                ServiceCall(operation, names: ["code": "POL"], body: request.bytes, caller: caller))
        }
        func twice(_ operation: Contract.Operation, _ request: any ContractValue) async throws {
            #expect(try await ask(operation, request)["repeat"] == nil, "\(request)")
            let again = try await ask(operation, request)
            #expect(again["repeat"] == .bool(true), "\(request)")
            #expect((again["password"] ?? .null) == .null)
        }
        try await twice(.changeBody, office(.add, "KZ-62", name: "Ulytau"))
        await #expect(throws: NodeError.self) { try await ask(.changeBody, office(.add, "kz-62", name: "Other")) }
        let later = ActFields(number: "1-o", date: SystemClock.today.adding(days: 400).text, basis: "order")
        let ahead = BodyChangeRequest(
            verb: .add, territory: "MIL", successor: nil, name: nil, isDryRun: false, act: later)
        await #expect(throws: NodeError.self) { try await ask(.changeBody, ahead) }
        try await twice(.changeBody, office(.add, "MIL"))
        try await twice(.changeBody, office(.retire, "mil", successor: "KZ 62"))
        for successor in [nil, "KZ-75"] {
            await #expect(throws: NodeError.self) {
                try await ask(.changeBody, office(.retire, "MIL", successor: successor))
            }
        }
        try await twice(.changeConfig, ConfigRequest(requiresArticlePrefix: true, act: act))
        let sender = JSONValue.members([
            "code": .string("POL"), "act": .string(act.number), "date": .string(act.date), "basis": .string(act.basis),
        ])
        try await twice(.registerSender, SenderRegisterRequest(json: sender))
        try await twice(.revokeSender, SenderRevokeRequest(certificateID: nil, registration: true, act: act))
        try await twice(.changeOfficer, officer(role: "registrar"))
        await #expect(throws: NodeError.self) { try await ask(.changeOfficer, officer(role: "analyst")) }
        try await twice(.changeOfficer, OfficerChangeRequest(verb: "disable", login: "dana", act: act))
        try await centre.close()
    }

    @Test func aRepeatedReseatSparesTheNodeThatHasJoinedSince() async throws {
        let centre = try await BadPeerTests.Centre()
        func join(_ name: String, _ token: String) async throws {
            _ = try await centre.house.join(
                JoinOptions(
                    directory: centre.folder.path(name), token: token, name: name, listen: nil, http: nil, peer: nil,
                    secretFile: nil))
        }
        try await join("kz-62-1", centre.token("territory", "KZ-62"))
        var request = office(.reseat, "KZ-62")
        request.force = MemberChangeRequest.sentence
        let first = try BodyAnswer(json: try await centre.ask(.changeBody, request))
        try await join("kz-62-2", try #require(first.token))
        let again = try BodyAnswer(json: try await centre.ask(.changeBody, request))
        #expect(again.isRepeat && again.closes.isEmpty && again.warning.contains("kz-62-2"))
        request.act = ActFields(number: "2-o", date: act.date, basis: "order")
        let next = try BodyAnswer(json: try await centre.ask(.changeBody, request))
        #expect(!next.isRepeat && next.closes.map(\.name) == ["kz-62-2"])
        try await centre.close()
    }

    /// A new leader has the approval in its log, and has not seen the execution.
    @Test func anApprovalThatIsRepeatedAfterAFailoverReportsThePresentState() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        for login in ["first", "second"] {
            let officer = Officer(
                login: login, name: login, post: "", body: "", role: "operator", territory: "", from: SystemClock.today)
            try await service.decisions.decide(
                [.officer(OfficerChange(.added, officer))], ActRequest(act), BadPeerTests.Centre.operatorsOwn)
        }
        let request = ConfigRequest(requiresArticlePrefix: true, act: act)
        let change = ServiceCall(.changeConfig, body: request.bytes, caller: Caller(officer: "officer:first"))
        let asked = await #expect(throws: NodeError.self) {
            try await service.requireSecondOfficer(for: change, role: .operator)
        }
        try #require(asked?.approval == 1)
        let second = Caller(officer: "officer:second")
        try await service.decisions.decide([.approval(.given(number: 1))], ActRequest(act), second)
        try service.secrets.tidy()

        let approval = ServiceCall(
            .decideApproval, names: ["approval": "1"], body: Array(#"{"verb":"approve"}"#.utf8), caller: second)
        let unknown = await #expect(throws: NodeError.self) { try await centre.node.ask(approval) }
        #expect(unknown?.sentence.contains("not executed a second time") == true)
        _ = try await centre.node.ask(change)
        #expect(try ApprovalAnswer(json: await centre.node.ask(approval)).isRepeat)
        try await centre.close()
    }

    @Test func everyFilterRefusesAnUnknownTerritory() async throws {
        let centre = try await BadPeerTests.Centre()
        for operation in Contract.Operation.all where operation.row.query.contains(where: { $0.name == "territory" }) {
            let call = ServiceCall(operation, query: ["territory": "KZ-57"], caller: BadPeerTests.Centre.operatorsOwn)
            let refusal = await #expect(throws: NodeError.self) { try await centre.node.ask(call) }
            #expect(refusal?.sentence.contains("No territory KZ-57 is known") == true, "\(operation.id)")
        }
        try await centre.close()
    }

    @Test func noTokenOfAReplacedAuthorityIsIssued() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        // The node lacks the new authority's key, so it never restarts.
        let next = try AuthorityKeys(after: service.authority, number: 1, lastAuthor: 1)
        let change = AuthorityChange(number: 1, key: try X509File(der: next.certificates[0]).key, refused: [])
        try await service.decisions.decide(
            [.authorityReplaced(change)], ActRequest(act), BadPeerTests.Centre.operatorsOwn)
        let refusal = await #expect(throws: NodeError.self) { try await centre.token() }
        #expect(refusal?.sentence.contains("No token was issued") == true)
        try await centre.close()
    }
}
