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
        let members: Choices = [
            ("verb", texts("add", "remove", "demote")),
            ("nodes", lists(["centre-2"], ["centre-2"], [nodes.service.identity.name], ["none"], [])),
        ]
        let leader: Choices = [("node", texts(nodes.service.identity.name, nil, "centre-2", "none"))]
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

    @Test func aDryRunIsRefusedExactlyIfTheRealRequestIsAndChangesNothing() async throws {
        let nodes = try await JoinedNodes()
        let edition = nodes.node.catalogue.newest
        let verdict = try #require(edition.kind("CT-1")).example
            .replacing(#""outcome""#, with: #""marks":["TERR"],"outcome""#)
        try await nodes.register(cards: [verdict, try #require(edition.kind("WN-1")).example])
        try await nodes.untilAccountsAreDerived()
        try await nodes.centre.joinSecond()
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
}
