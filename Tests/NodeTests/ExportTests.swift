import Contract
import Law
import Records
import Testing
import Vault

@testable import CentreState
@testable import LegalServices
@testable import Node
@testable import NodeBase

@Suite(.serialized, .timeLimit(.minutes(5)))
struct ExportTests {
    private static let iin = "850707100017"

    /// Exports in pages of one row.
    private func export(
        _ nodes: JoinedNodes, after: String? = nil
    ) throws -> (records: [JSONValue], text: String, totals: ExportTotals) {
        var page = ExportPage(lines: "", next: after, totals: ExportTotals())
        var text = ""
        repeat {
            var writer = try ExportWriter(nodes.service.recordQueries, after: page.next, limit: 1)
            page = try writer.page()
            text += page.lines
        } while page.next != nil
        let lines = try text.split(separator: "\n").map { try JSONReader.read(Array($0.utf8)) }
        return (lines.filter { $0["type"] == .string("record") }, text, page.totals)
    }

    private func example(_ kind: String, _ nodes: JoinedNodes, _ changes: [String: JSONValue] = [:]) throws -> String {
        let text = try #require(nodes.node.catalogue.newest.kind(kind)).example
        guard case .object(let members) = try JSONReader.read(Array(text.utf8)) else { return text }
        return JSONValue.object(members.map { .init($0.name, changes[$0.name] ?? $0.value) }).line
    }

    @Test func aReferenceByNumberBecomesANameAndTheCardsLoadIntoAnotherCluster() async throws {
        let (first, second) = (try await JoinedNodes(), try await JoinedNodes())
        try await first.register(cards: [example("WN-1", first), example("CT-1", first)])
        let number = try #require(export(first).records.first?["number"])
        var writer = try ExportWriter(first.service.recordQueries, after: nil, limit: 1)
        let cursor = try writer.page().next
        let ending = try example("WN-2", first, ["start_ref": number, "region": .string("KZ-39"), "settlement": .null])
        try await first.register(cards: [ending])
        let continued = try export(first, after: cursor)
        #expect(continued.records.count == 2 && continued.totals.records == 3 && continued.totals.arrivedMeanwhile == 1)
        #expect(throws: NodeError.self) { _ = try export(second, after: cursor) }
        #expect(throws: NodeError.self) { _ = try export(first, after: "1.2") }

        let cards = try export(first).records.compactMap { $0["card"] }
        #expect(cards.last?["start_ref"] == .string("POL-KZ-39/wn1-000004"))
        try await second.register(cards: cards.map(\.line))
        #expect(try export(second).records.compactMap { $0["card"] } == cards)
        for nodes in [first, second] { try await nodes.close() }
    }

    @Test func restrictedAndDestroyedValuesAreOmittedAndCounted() async throws {
        let nodes = try await JoinedNodes()
        try await nodes.register(cards: [example("WN-1", nodes)])
        #expect(try export(nodes).text.contains(Self.iin))
        let (matters, officer) = (nodes.service.personalData.matters, Caller(officer: "officer:a"))
        let act = ActFields(number: "1-p", date: SystemClock.today.text, basis: "claim 1")
        let block = PersonalChangeRequest(
            verb: "block", matter: nil, iin: Self.iin, subject: nil, records: [], ground: "94-V/24/1/4", act: act)
        _ = try await matters.begin(.block, block, officer)
        let blocked = try export(nodes)
        #expect(blocked.totals.blocked == 1 && !blocked.text.contains(Self.iin))
        #expect(blocked.records.first?["subjects"] == JSONValue.null)
        let destroy = PersonalChangeRequest(
            verb: "destroy", matter: 1, iin: nil, subject: nil, records: [], ground: nil, act: act)
        _ = try await matters.go(on: .destroy, destroy, officer)
        let destroyed = try export(nodes)
        #expect(destroyed.totals.destroyed == 1 && destroyed.totals.unreadable == 0)
        #expect(!destroyed.text.contains(Self.iin))
        try await nodes.close()
    }

    @Test func anApprovalPermitsOnlyItsOfficerUntilItsLastDay() {
        var approval = Approval(
            number: 1, operation: "requestExport", role: "supervisor", officer: "a", request: [], until: Day(100))
        #expect(!ExportOperations.permits(approval, "a", on: Day(100)))
        approval.state = .given(by: "b")
        #expect(ExportOperations.permits(approval, "a", on: Day(100)))
        #expect(!ExportOperations.permits(approval, "a", on: Day(101)))
        #expect(!ExportOperations.permits(approval, "b", on: Day(100)))
        approval.operation = "joinRecords"
        #expect(!ExportOperations.permits(approval, "a", on: Day(100)))
    }

    @Test func aSharedIDGetsASuffixThatIntakeAccepts() {
        #expect(CentreExport.writable("POL/" + RecordName.document("7", openedBy: "KZ-10")) == "POL/7:KZ-10")
    }
}
