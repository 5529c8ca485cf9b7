import Contract
import Law
import TestSupport
import Testing

@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Proceedings that their own officers open, and the values by which lists show cards, at real nodes in this process.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct OwnProceedingTests {
    private static let surname = "Әбдірахманов"

    private let nodes: JoinedNodes
    private var edition: Edition { nodes.node.catalogue.newest }

    init() async throws { nodes = try await JoinedNodes() }

    private func ask(
        _ node: any RunningNode, as role: OfficerRole, _ operation: Contract.Operation, _ query: [String: String] = [:],
        of number: String = "", body: JSONValue = .null
    ) async throws -> JSONValue {
        let caller = Caller(officer: "officer:\(role.rawValue)", basis: "letter 1", purpose: "check", role: role)
        return try await node.ask(
            ServiceCall(operation, names: ["number": number], query: query, body: body.bytes(), caller: caller))
    }

    /// Returns the example of a kind with other values.
    private func card(_ kind: String, _ values: [String: String]) throws -> JSONValue {
        guard case .object(let members) = try JSONReader.read(Array(#require(edition.kind(kind)).example.utf8)) else {
            return .null
        }
        return .object(members.map { member in values[member.name].map { .init(member.name, .string($0)) } ?? member })
    }

    private func open(_ card: JSONValue, as role: OfficerRole, check: Bool = false) async throws -> SubmissionOutcome {
        let caller = Caller(officer: "officer:a", reach: .decided, role: role)
        return try await nodes.service.openProceeding(
            ServiceCall(.openProceeding, query: check ? ["check": "only"] : [:], body: card.bytes(), caller: caller))
    }

    @Test func eachProceedingIsOpenedOnceAtTheCentreByARoleThatDecidesItAndByNoOther() async throws {
        let roles = [OfficerRole.supervisor, .dpo, .analyst]
        var count = 0
        for kind in edition.proceedings.map(\.opening) {
            guard let role = roles.first(where: { edition.isOpened(kind, by: $0.rawValue) }) else { continue }
            let card = try card(kind, ["sender_subject": "centre"])
            guard case .sound = try await open(card, as: role, check: true),
                case .registered(let number, _) = try await open(card, as: role),
                case .repeated(number) = try await open(card, as: role)
            else {
                Issue.record("\(kind): \(try await open(card, as: role))")
                continue
            }
            count += 1
            #expect(try await ask(nodes.service, as: role, .showProceeding, of: number)["kind"] == .string(kind))
        }
        for (kind, state) in [("CN-1", "GIVEN"), ("IX-4", "ASKED")] {
            let list = try await ask(nodes.service, as: .dpo, .listRecords, ["kind": kind, "about": "true"]).line
            #expect(list.contains("\"result\":\"\(state)\"") && list.contains("valid_to"), "\(list)")
        }
        #expect(count == edition.proceedings.count - 2, "only bodies write an inspection act and a question")
        #expect(try await nodes.service.records(RecordFilter(limit: 99)).records.count == count)
        for (kind, role) in [("BR-1", OfficerRole.supervisor), ("CR-1", .supervisor), ("DM-2", .dpo)] {
            let other = try card(kind, ["sender_subject": "centre", "doc_id": "other"])
            let refused = await #expect(throws: NodeError.self) { try await open(other, as: role) }
            #expect(refused?.code == .forbidden, "\(kind)")
        }
        let foreign = try await open(card("BR-1", ["sender_subject": "POL-KZ-39", "doc_id": "other"]), as: .dpo)
        if case .refused = foreign {} else { Issue.record("written in the name of another sender: \(foreign)") }
        try await nodes.close()
    }

    @Test func aListHasNoSealedValueAndItsNamesAreALookAtEitherNode() async throws {
        try await nodes.register(cards: ["WN-1", "CR-1", "CR-4", "RQ-1"].compactMap { edition.kind($0)?.example })
        try await nodes.untilAccountsAreDerived()
        let numbers = try await nodes.node.records(RecordFilter(limit: 9)).records.map(\.provisional)
        for node in [nodes.node, nodes.service] as [any RunningNode] {
            func looks() async throws -> [JournalAnswer] {
                let query = ["action": "record.list", "officer": "supervisor"]
                return try JournalAnswer.list(await ask(node, as: .dpo, .showJournal, query))
                    .filter { node is TerritoryService || !$0.subjects.isEmpty }
            }
            let list = try await ask(node, as: .supervisor, .listRecords, ["about": "true"]).line
            #expect(list.contains("CC-188") && !list.contains(Self.surname), "\(list)")
            #expect(try await !ask(node, as: .auditor, .listRecords, ["about": "true"]).line.contains("about"))
            let asked = try await ask(node, as: .analyst, .listProceedings, ["about": "true"]).line
            #expect(asked.contains("asked_period") && !asked.contains("case_no") && !asked.contains("әкімдігі"))
            _ = try await ask(node, as: .supervisor, .describeRecords, ["numbers": numbers[1]])
            #expect(try await looks().isEmpty, "an offence has no sealed value in a list")
            let named = try await ask(node, as: .supervisor, .describeRecords, ["numbers": numbers[0]]).line
            #expect(named.contains(Self.surname))
            #expect(try await looks().map(\.basis) == ["letter 1"])
        }
        let act = ActFields(number: "1-p", date: SystemClock.today.text, basis: "claim 1")
        let block = PersonalChangeRequest(verb: "block", iin: "850707100017", ground: "94-V/24/1/4", act: act)
        _ = try await ask(nodes.service, as: .dpo, .changePersonal, body: block.json)
        let hidden = try await ask(nodes.service, as: .dpo, .describeRecords, ["numbers": numbers[0]]).line
        let record = try await ask(nodes.service, as: .dpo, .showRecord, of: numbers[0]).line
        #expect(hidden.contains(Self.surname) == record.contains(Self.surname), "a list shows what the record shows")
        try await nodes.close()
    }
}
