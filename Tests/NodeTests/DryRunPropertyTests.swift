import CentreState
import Contract
import Law
import LegalServices
import Records
import Replication
import Roles
import StoreBase
import TestSupport
import Testing

@testable import Node
@testable import NodeBase
@testable import Portal

/// Compares the dry run of every operation that has one with the real request.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct DryRunPropertyTests {
    /// Values for each member of a request; null omits the member. The first values make a valid request.
    private typealias Choices = [(member: String, values: [JSONValue])]

    private static let caller = BadPeerTests.Centre.operatorsOwn

    private func texts(_ values: String?...) -> [JSONValue] { values.map { JSONValue.text($0) } }

    private func lists(_ values: [String]...) -> [JSONValue] { values.map { JSONValue.texts($0) } }

    private func choices(_ nodes: JoinedNodes) async throws -> [(operation: Contract.Operation, choices: Choices)] {
        let today = SystemClock.today
        let act: Choices = [
            ("act", texts("1-o", "2-o", "3-o", "4-o", "")), ("basis", texts("order")),
            ("date", texts(today.text, today.text, today.text, today.text, today.adding(days: 9).text)),
        ]
        let flags: [JSONValue] = [.bool(true), .bool(false), .null]
        let held = try #require(try await HeldCardAnswer.list(nodes.centre.ask(.listHeld)).first).number
        let authority = try await ResourcesAnswer(json: nodes.centre.ask(.listResources)).clientAuthority
        let resource = try await listedResource(nodes)
        let confirmation: Choices = [
            ("number", texts(held, held, "2001/00000009")), ("basis", texts("letter")),
            ("code", texts(nil, nil, "V999")), ("seen", texts(nil, nil, "x", "99999999")),
        ]
        let transfer: Choices = [
            ("numbers", lists([held], [held], [held], [], [held, "2001/00000009"])), ("release", flags),
            ("to", texts("KZ-39", "kz 39", "KZ-75", "KZ-57", "centre")),
        ]
        let office: Choices = [
            ("verb", texts("add", "add", "retire", "retire", "reseat", "cap")),
            ("territory", texts("KZ-62", "kz-62", "КZ-35", "KZ-10", "MIL", "KZ 57", "centre")),
            ("successor", texts(nil, nil, "KZ-62", "KZ-57", "KZ-75", "KZ-39")),
            ("rate", [.null, .integer(5), .integer(4_096)]), ("force", texts(nil, nil, nil, "yes")),
        ]
        let settings: Choices = [
            ("requires_article_prefix", flags), ("requires_officers", [.null, .null, .bool(true)]),
        ]
        let connection: Choices = [
            ("resource", texts("CARS", "cars", "?")), ("record", texts(resource, resource, held)),
            ("url", texts("https://localhost", "http://localhost")), ("authority", texts(authority, authority, "x")),
        ]
        let restriction: Choices = [
            ("verb", texts("block", "hold", "unblock", "release")), ("ground", texts("94-V/24/1/4", "94-V/24", nil)),
            ("iin", texts("850707100017", "850707100017", "1", nil)), ("matter", [.null, .integer(1), .integer(9)]),
        ]
        let hold: Choices = [
            ("verb", texts("hold", "hold", "release", "block")), ("ground", texts("510/9/3", "510/9/3", "510", nil)),
            ("records", lists([held], [held], [], ["2001/00000009"])),
            ("until", texts(today.adding(days: 30).text, today.adding(days: -1).text, nil)),
            ("matter", [.null, .null, .integer(1), .integer(9)]),
        ]
        let own = nodes.service.identity.name
        let members: Choices = [
            ("verb", texts("add", "remove", "demote", "promote", "replace", "go-on")),
            ("nodes", lists(["centre-2"], ["centre-2"], [own], [own, "centre-2"], ["none"], [])),
        ]
        let leader: Choices = [("node", texts(own, nil, "centre-2", "none"))]
        return [
            (.confirmHeld, confirmation), (.transferRecords, transfer + act), (.changeBody, office + act),
            (.changeConfig, settings + act), (.connectResource, connection + act),
            (.holdPersonal, hold + act), (.changePersonal, restriction + act), (.changeMembers, members),
            (.transferLead, leader),
            (.drainCentre, []),
        ]
    }

    private func listedResource(_ nodes: JoinedNodes) async throws -> String {
        let example = try #require(nodes.service.catalogue.newest.kind("RS-1")).example
        guard case .object(var members) = try JSONReader.read(Array(example.utf8)) else {
            throw BadPeerTests.Centre.Wrong()
        }
        members.removeAll { $0.name == "sender_subject" }
        members.append(.init("sender_subject", .string("centre")))
        let call = ServiceCall(.openProceeding, body: JSONValue.object(members).bytes(), caller: Self.caller)
        guard case .registered(let number, _) = try await nodes.service.openProceeding(call) else {
            throw BadPeerTests.Centre.Wrong()
        }
        return number
    }

    /// Returns all that these operations change. The log's length would also count the leader's own work.
    private func state(_ nodes: JoinedNodes) async throws -> [String] {
        let (store, law) = (nodes.service.store, nodes.service.law.current)
        var lines: [String] = try store.bodies().map { "\($0.code) \($0.closedBy ?? "") \($0.successor)" }
        lines += try store.seats().map { "\($0.cap) \($0.closed)" }
        lines += (0...law.personal.next).map { law.personal.matters[$0]?.state.rawValue ?? "" }
        lines += law.resources.values.map(\.url).sorted()
        lines += Setting.allCases.map { "\(law.isOn($0))" }
        lines.append("\(nodes.service.node.published.isDraining)")
        for record in try await nodes.service.records(RecordFilter(limit: 9)).records {
            guard let anchor = try store.records.find(record.provisional)?.anchor else { continue }
            lines += try store.holders(of: anchor).territories
            lines.append("\(try store.holds.of(anchor).count)")
        }
        let members = try await GroupMemberAnswer.list(nodes.centre.ask(.listMembers))
        return lines + members.map { "\($0.name) \($0.role)" }
    }

    private func refusal(_ operation: Contract.Operation, _ members: [JSONValue.Member], _ nodes: JoinedNodes) async
        -> String?
    {
        let call = ServiceCall(operation, body: JSONValue.object(members).bytes(), caller: Self.caller)
        do throws(NodeError) {
            _ = try await nodes.service.handlers.answer(call)
            return nil
        } catch {
            return "\(error.code) \(error.sentence)"
        }
    }

    /// Starts a centre with a held card and a joined node, and a territory.
    private func start() async throws -> JoinedNodes {
        let nodes = try await JoinedNodes()
        let edition = nodes.node.catalogue.newest
        let verdict = try #require(edition.kind("CT-1")).example
            .replacing(#""outcome""#, with: #""marks":["TERR"],"outcome""#)
        try await nodes.register(cards: [verdict, try #require(edition.kind("WN-1")).example])
        try await nodes.untilAccountsAreDerived()
        try await nodes.centre.joinSecond()
        return nodes
    }

    @Test func aDryRunIsRefusedExactlyIfTheRealRequestIsAndChangesNothing() async throws {
        let nodes = try await start()
        let all = try await choices(nodes)
        #expect(
            Set(all.map(\.operation.id)) == Set(Contract.Operation.all.filter(\.hasDryRun).map(\.id)),
            "add choices for each operation with a dry run")
        var dice = Dice(seed: 142)
        // A drained centre refuses every change.
        for (operation, choices) in all + all.filter({ $0.operation == .changeConfig }) {
            let isDrained = nodes.service.node.published.isDraining
            for step in 0..<(choices.isEmpty ? 1 : 8 * choices.count) {
                var members: [JSONValue.Member] = []
                for (member, values) in choices {
                    let value = values[step == 0 ? 0 : dice.below(values.count)]
                    if value != .null { members.append(.init(member, value)) }
                }
                let request = "\(operation.id) " + String(decoding: JSONValue.object(members).bytes(), as: UTF8.self)
                let before = try await state(nodes)
                let dry = await refusal(operation, members + [.init("dry_run", .bool(true))], nodes)
                #expect(try await state(nodes) == before, "\(request)")
                #expect(await refusal(operation, members, nodes) == dry, "\(request)")
                if step == 0, !isDrained { #expect(dry == nil, "\(request)") }
            }
        }
        try await nodes.close()
    }

    @Test func aCheckOfAnOpeningCardHasTheOutcomeOfItsRegistration() async throws {
        let nodes = try await JoinedNodes()
        let edition = nodes.service.catalogue.newest
        func outcome(_ card: String, _ role: OfficerRole, _ query: [String: String]) async -> String {
            let caller = Caller(officer: "officer:a", reach: .decided, role: role)
            let call = ServiceCall(.openProceeding, query: query, body: Array(card.utf8), caller: caller)
            do throws(NodeError) {
                switch try await nodes.service.openProceeding(call) {
                case .sound, .registered: return "accepted"
                case .repeated: return "repeat"
                case .refused(let problems): return problems.map(\.code).joined(separator: " ")
                }
            } catch {
                return "\(error.code) \(error.sentence)"
            }
        }
        for kind in edition.proceedings.map(\.opening).prefix(4) + ["WN-1"] {
            let example = try #require(edition.kind(kind)).example
            let own = example.replacing(/"sender_subject":"[^"]*"/, with: #""sender_subject":"centre""#)
            for card in [own.replacing("doc_date", with: "day"), own, own, example, "{"] {
                for role in [OfficerRole.supervisor, .dpo, .analyst] {
                    let checked = await outcome(card, role, ["check": "only"])
                    #expect(await outcome(card, role, [:]) == checked, "\(kind) \(role)")
                }
            }
        }
        try await nodes.close()
    }

    // MARK: Rights and approvals

    /// Members that replace those of the valid request. Most of these requests need a second officer.
    private static let variants: [Contract.Operation: [[String: JSONValue]]] = [
        .confirmHeld: [["all_like": .bool(true), "seen": .string("0")]],
        .changeBody: [["verb": .string("retire"), "territory": .string("MIL")], ["verb": .string("retire")]],
        .changeConfig: [["requires_article_prefix": .bool(false), "act": .string("")]],
        .changePersonal: [["verb": .string("destroy"), "iin": .null, "matter": .integer(9)]],
        .changeMembers: [
            ["verb": .string("rekey"), "nodes": .texts(["none"])],
            ["verb": .string("replace"), "nodes": .texts(["centre-1", "centre-2"])], ["verb": .string("remove")],
        ],
    ]

    private func change(_ request: OfficerChangeRequest, _ nodes: JoinedNodes) async throws {
        _ = try await nodes.service.ask(
            ServiceCall(.changeOfficer, body: request.bytes, caller: Caller(officer: "system:root")))
    }

    /// Returns the refusal of a request that passes the checks of rights and approval; nil if it succeeds.
    private func problem(_ call: ServiceCall, of officer: KnownOfficer, _ nodes: JoinedNodes) async throws -> String? {
        let reply = await Answering(node: nodes.service).answer(Question(call, officer: officer))
        guard reply.status >= 300 else { return nil }
        let json = try reply.json()
        return String(
            decoding: JSONValue.array([json["code"] ?? .null, json["detail"] ?? .null]).bytes(), as: UTF8.self)
    }

    /// Compares a dry run with the real request, which a second officer approves if it needs that.
    private func compare(
        _ operation: Contract.Operation, _ members: [String: JSONValue], as role: OfficerRole, _ nodes: JoinedNodes
    ) async throws -> (problem: String?, isApproved: Bool) {
        func call(_ members: [String: JSONValue]) -> ServiceCall {
            let given = members.filter { $0.value != .null }.sorted { $0.key < $1.key }
            let body = JSONValue.object(given.map { .init($0.key, $0.value) })
            return ServiceCall(operation, body: body.bytes(), caller: Self.caller)
        }
        let label: Comment = "\(role) \(operation.id) \(members)"
        let officer = KnownOfficer(login: role.rawValue, role: role, territory: "")
        let (before, number) = (try await state(nodes), nodes.service.law.current.approvals.next)
        let dry = try await problem(call(members.merging(["dry_run": .bool(true)]) { $1 }), of: officer, nodes)
        #expect(try await state(nodes) == before && nodes.service.law.current.approvals.next == number, label)
        var real = try await problem(call(members), of: officer, nodes)
        let isStored = nodes.service.law.current.approvals.next > number
        if isStored {
            #expect(dry == nil, label)
            let approval = ServiceCall(
                .decideApproval, names: ["approval": String(number)], body: ApprovalRequest(verb: "approve").bytes,
                caller: Self.caller)
            let second = KnownOfficer(login: "second-" + role.rawValue, role: role, territory: "")
            real = try await problem(approval, of: second, nodes)
        }
        #expect(real == dry, label)
        return (dry, isStored)
    }

    @Test func aDryRunMakesTheChecksOfRightsAndApprovals() async throws {
        let nodes = try await start()
        let all = try await choices(nodes)
        let act = ActFields(number: "12-o", date: SystemClock.today.text, basis: "Order 12")
        for role in [OfficerRole.supervisor, .dpo, .operator] {
            for login in [role.rawValue, "second-" + role.rawValue] {
                let request = OfficerChangeRequest(
                    verb: "add", login: login, name: "A", post: "officer", body: "Office", role: role.rawValue,
                    act: act)
                try await change(request, nodes)
            }
        }
        var approved: Set<Contract.Operation> = []
        for (operation, choices) in all {
            let valid = Dictionary(uniqueKeysWithValues: choices.map { ($0.member, $0.values[0]) })
            for variant in [[:]] + (Self.variants[operation] ?? []) {
                for role in OfficerRole.allCases {
                    let result = try await compare(operation, valid.merging(variant) { $1 }, as: role, nodes)
                    if AccessTable.grant(of: operation, for: role) == nil { #expect(result.problem != nil) }
                    if result.isApproved { approved.insert(operation) }
                }
            }
        }
        #expect(approved.isSuperset(of: [.changeBody, .changeConfig, .connectResource, .changeMembers]))
        try await nodes.close()
    }

    @Test func aDryRunIsRefusedIfNoOfficerCouldApprove() async throws {
        let nodes = try await JoinedNodes()
        let act = ActFields(number: "12-o", date: SystemClock.today.text, basis: "Order 12")
        for login in ["operator", "second-operator"] {
            let request = OfficerChangeRequest(
                verb: "add", login: login, name: "A", post: "officer", body: "Office", role: "operator", act: act)
            try await change(request, nodes)
        }
        try await change(OfficerChangeRequest(verb: "disable", login: "second-operator", act: act), nodes)
        let members: [String: JSONValue] = [
            "requires_article_prefix": .bool(true), "act": .string(act.number), "date": .string(act.date),
            "basis": .string(act.basis),
        ]
        let result = try await compare(.changeConfig, members, as: .operator, nodes)
        #expect(result.problem?.contains("no other one can agree") == true)
        try await nodes.close()
    }
}
