import Contract
import Law
import Testing

@testable import Pages

/// Reads the page of a form at an earlier position.
struct RecountPageTests {
    /// Node that adds a position to each filing, and a difference to answers about that position.
    private struct RecountingNode: Asking {
        let counted: CountedNode
        let recount: ReportRecount

        func ask(
            _ operation: Contract.Operation, names: [String: String], query: [String: String], body: JSONValue?
        ) async throws(ProblemAnswer) -> JSONValue {
            let json = try await counted.ask(operation, names: names, query: query, body: body)
            guard operation == .runReport, var report = try? ReportRunAnswer(json: json) else { return json }
            for place in report.placed.indices { report.placed[place].position = 77 }
            if query["at"] == "77" { report.recount = recount }
            return report.json
        }
    }

    private func page(_ node: RecountingNode, _ query: [String: String]) async throws -> String {
        var visit = node.counted.visit(.en, names: ["form": "1-M", "period": "2026-11"], query: query)
        visit.node = node
        guard case .page(_, let content, 200) = try await FormOfPeriod().show(visit) else { return "" }
        return content.text
    }

    @Test func aFiledFormLeadsToItsRecountWithTheCardsBehindTheDifference() async throws {
        let change = ReportRunAnswer.Placing.Change(
            indicator: "1M.01", territory: "KZ", before: .integer(23_000), after: .integer(23_002))
        let card = ReportRecount.Card(
            number: "2026/00000123", kind: "CR-1", territory: "KZ-39", cause: .arrived, indicators: ["1M.01"])
        var recount = ReportRecount(presentPosition: 99, changes: [change], cards: [card], totalCards: 2)
        (recount.revision, recount.destructions) = (1, 1)
        let node = RecountingNode(
            counted: CountedNode(edition: try FormPageTests.edition.get(), counts: [200]), recount: recount)
        #expect(try await page(node, [:]).contains("forms/1-M/2026-11?at=77\">Compare with order No. 112-ө"))
        let again = try await page(node, ["at": "77"])
        for text in [
            "equal those of order No. 112-ө", "<td>23,000</td><td>23,002</td><td>+2</td>", "2026/00000123",
            "arrived later", "count differently today: 2", "only the first cards", "Personal data were destroyed",
        ] {
            #expect(again.contains(text), "\(text) is missing")
        }
    }
}
