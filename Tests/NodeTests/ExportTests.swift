import Contract
import Law
import Records
import Testing
import Vault

@testable import Admin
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
    ) async throws -> (records: [JSONValue], text: String, totals: ExportTotals) {
        var page = ExportPage(lines: "", next: after, totals: ExportTotals())
        var text = ""
        repeat {
            var writer = try ExportWriter(nodes.service.recordQueries, after: page.next, limit: 1)
            page = try await writer.page(nodes.service.reports)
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
        let number = try #require(await export(first).records.first?["number"])
        var writer = try ExportWriter(first.service.recordQueries, after: nil, limit: 1)
        let cursor = try await writer.page(first.service.reports).next
        let ending = try example("WN-2", first, ["start_ref": number, "region": .string("KZ-39"), "settlement": .null])
        try await first.register(cards: [ending])
        let continued = try await export(first, after: cursor)
        #expect(continued.records.count == 2 && continued.totals.records == 3 && continued.totals.arrivedMeanwhile == 1)
        await #expect(throws: NodeError.self) { _ = try await export(second, after: cursor) }
        await #expect(throws: NodeError.self) { _ = try await export(first, after: "1.2") }

        let cards = try await export(first).records.compactMap { $0["card"] }
        #expect(cards.last?["start_ref"] == .string("POL-KZ-39/wn1-000004"))
        try await second.register(cards: cards.map(\.line))
        #expect(try await export(second).records.compactMap { $0["card"] } == cards)
        for nodes in [first, second] { try await nodes.close() }
    }

    @Test func restrictedAndDestroyedValuesAreOmittedAndCounted() async throws {
        let nodes = try await JoinedNodes()
        try await nodes.register(cards: [example("WN-1", nodes)])
        #expect(try await export(nodes).text.contains(Self.iin))
        let (matters, officer) = (nodes.service.personalData.matters, Caller(officer: "officer:a"))
        let act = ActFields(number: "1-p", date: SystemClock.today.text, basis: "claim 1")
        let block = PersonalChangeRequest(
            verb: "block", matter: nil, iin: Self.iin, subject: nil, records: [], ground: "94-V/24/1/4", act: act)
        _ = try await matters.begin(.block, block, officer)
        let query = ["complete": "true", "basis": "order 25", "purpose": "archive"]
        let call = ServiceCall(.exportRecords, query: query, caller: Caller(officer: "first"))
        let handlers = nodes.service.handlers
        let refusal = await #expect(throws: NodeError.self) { _ = try await handlers.answer(call) }
        #expect(refusal?.field == "complete")
        let blocked = try await export(nodes)
        let line = try #require(blocked.records.first)
        #expect(blocked.totals.blocked == 1 && line["wanted"]?["iin"] == .string(Self.iin))
        #expect(blocked.text.ranges(of: Self.iin).count == 1, "only the open notice identifies the person")
        #expect(line["caveats"] == .texts(["omitted_values"]) && line["restriction_cases"]?.line == "[1]")
        #expect(blocked.records.first?["subjects"] == JSONValue.null)
        let destroy = PersonalChangeRequest(
            verb: "destroy", matter: 1, iin: nil, subject: nil, records: [], ground: nil, act: act)
        _ = try await matters.go(on: .destroy, destroy, officer)
        let destroyed = try await export(nodes)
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

    @Test func aFiledReportNamesItsMissingDataAndShowsNoZeroForThem() async throws {
        let nodes = try await JoinedNodes()
        try await nodes.register(cards: [example("WN-1", nodes)])
        let filed = try await nodes.service.reports.placeReport(
            form: "1-M", period: "2024-03", note: "without KZ-39",
            act: ActRequest(number: "17-o", date: SystemClock.today, basis: "Order 17"), caller: Caller(officer: "a"))
        let text = try await export(nodes).text
        let line = try #require(text.split(separator: "\n").first { $0.contains(#""type":"report""#) })
        #expect(filed.missing.contains { $0.code == "KZ-39" })
        #expect(try JSONReader.read(Array(line.utf8))["missing"] == JSONValue.values(filed.missing))
        #expect(line.contains(#""value":null"#) && !line.contains(#""value":0"#))
        try await nodes.close()
    }

    @Test func estimatedGapsIncludeTheTerritoriesInTheNote() {
        let values: [(String, Int64)] = [("KZ", 0), ("KZ-10", 0), ("KZ-39", 0), ("KZ-39", 2)]
        let figures = values.map { FiledReport.Figure(indicator: "1M.01", territory: $0.0, value: $0.1) }
        let filed = FiledReport(form: "1-M", period: "2024-03", note: "without KZ-39", position: 1, figures: figures)
        let gaps = FiledGaps(estimatedFor: filed, missingToday: [])
        #expect(gaps.isEstimated && figures.map(gaps.value) == [nil, 0, nil, 2])
    }
}
