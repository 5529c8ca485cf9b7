import CentreState
import Contract
import Law
import Records
import Roles
import StoreBase
import TerritoryShard
import Testing
import Wire

@testable import Admin
@testable import Node
@testable import NodeBase
@testable import Replication

/// Administrative requests that are repeated, or that another request overtakes between their checks and their commit.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct ConcurrentAdministrationTests {
    private typealias Centre = BadPeerTests.Centre

    private static var act: ActRequest { ActRequest(number: "17-o", date: SystemClock.today, basis: "Order 17") }

    private static func audited(_ action: String, at centre: Centre) async throws -> Int {
        let service = try #require(centre.node as? CentreService)
        return try await service.journal(AuditLogFilter(action: action, limit: 9), caller: Centre.operatorsOwn).count
    }

    private static func change(
        _ verb: MemberChangeRequest.Verb, _ nodes: [String], isDryRun: Bool = false, query: [String: String] = [:],
        at centre: Centre
    ) async throws -> MemberChangeAnswer {
        let request = MemberChangeRequest(verb: verb, nodes: nodes, isDryRun: isDryRun, force: "")
        let call = ServiceCall(.changeMembers, query: query, body: request.bytes, caller: Centre.operatorsOwn)
        return try MemberChangeAnswer(json: try await centre.node.ask(call))
    }

    @Test func aJoinedNodeIsRemovedOnceAndBlocksNoRekey() async throws {
        let centre = try await Centre()
        try await centre.joinSecond()
        let outdated = await #expect(throws: NodeError.self) {
            try await Self.change(.remove, ["centre-2"], query: [MembershipBasis.parameter: "1 7/2"], at: centre)
        }
        #expect(outdated == .outdatedMembership)
        #expect(try await Self.audited("member.remove", at: centre) == 0)

        #expect(try await Self.change(.remove, ["centre-2"], at: centre).isChanged)
        let again = try await Self.change(.remove, ["centre-2"], at: centre)
        #expect(again.isDone && !again.isChanged)
        #expect(try await Self.audited("member.remove", at: centre) == 1)
        let members = try GroupMemberAnswer.list(try await centre.ask(.listMembers))
        #expect(members.map(\.role) == ["voter", "removed"])
        _ = try await Self.change(.rekey, [], isDryRun: true, at: centre)

        let transfer = TransferRequest(node: "centre-1", isDryRun: false)
        let stayed = try TransferAnswer(json: try await centre.ask(.transferLead, transfer))
        #expect(stayed.isDone && !stayed.isChanged)
        try await centre.close()
    }

    @Test func anOvertakenRequestCommitsNothing() async throws {
        let centre = try await Centre()
        let service = try #require(centre.node as? CentreService)
        let (decisions, system) = (service.decisions, Centre.operatorsOwn)
        var officer = Officer(
            login: "first", name: "A", post: "B", body: "C", role: "operator", territory: "", from: SystemClock.today)
        try await decisions.decide([.officer(OfficerChange(.added, officer))], Self.act, system)

        // The officer is disabled after the request was admitted.
        let call = ServiceCall(.issueToken, caller: Caller(officer: "officer:first"))
        let check: Preconditions.Check = { () throws(NodeError) in
            try service.requireStillPermitted(call, secondOfficer: nil)
        }
        _ = try await Preconditions.holding(check) { try await centre.token() }
        (officer.isDisabled, officer.revision) = (true, 2)
        try await decisions.decide([.officer(OfficerChange(.disabled, officer))], Self.act, system)
        let refusal = await #expect(throws: NodeError.self) {
            try await Preconditions.holding(check) { try await centre.token() }
        }
        #expect(refusal?.code == .forbidden)
        #expect(try await Self.audited("token.issued", at: centre) == 1)

        // The plan is first made without preconditions, and again with them at the commit.
        let outdated = await #expect(throws: NodeError.self) {
            try await decisions.decide(Self.act, system) { () throws(NodeError) in
                [.setting(.requiresLoadApproval, isOn: Preconditions.isEmpty)]
            }
        }
        #expect(outdated == .outdatedPlan && !service.law.current.isOn(.requiresLoadApproval))
        try await centre.close()
    }

    @Test func anOperationThatTheStoreRefusesIsNotAudited() async throws {
        let centre = try await Centre()
        let service = try #require(centre.node as? CentreService)
        let order = Decision.Act(number: "4-o", date: SystemClock.today, basis: "Order 4", officer: "operator")
        let added = OwnAct.control(
            .territory(
                TerritoryAct(
                    verb: .added, territory: "GVP", successor: "", name: "Office", rate: 0, from: 0, to: 0, act: order))
        )
        let outcomes = try await Preconditions.holding({}) { try await service.acts.commit([added, added]) }
        #expect(outcomes.map { if case .recorded = $0 { true } else { false } } == [true, false])
        #expect(try await Self.audited("territory.added", at: centre) == 1)
        try await centre.close()
    }
}
