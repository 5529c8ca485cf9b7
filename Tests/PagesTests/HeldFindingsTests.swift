import Contract
import Law
import Testing

@testable import Pages

struct HeldFindingsTests {
    private func page(refusedWith code: String) async throws -> (text: String, held: [String?]) {
        let finding = FindingAnswer(
            code: "V205", severity: "error", message: "", territory: "KZ-39", body: "POL-KZ-39", kind: "CR-1",
            number: "2026/00000123", field: "case_no", other: "", raised: "2026-03-02", withdrawn: nil, days: 1)
        let node = PreparedNode(
            [.listFindings: .values([finding])],
            refusing: [.listReconciliation: ProblemAnswer(code: code, status: 503, title: "", detail: "")])
        var visit = try CardDesk().visit("findings", query: ["of": "missing"])
        (visit.node, visit.language) = (node, .en)
        let text = try CardDesk.content(try await FindingList().show(visit)).text
        return (text, node.questions.filter { $0.operation != .describeRecords }.map(\.query["held"]))
    }

    @Test func withoutALineATerritoryListsTheFindingsThatItHolds() async throws {
        let (text, held) = try await page(refusedWith: "no-line")
        #expect(text.contains("2026/00000123") && text.contains("This node is offline"))
        #expect(held == [nil, "true"])
    }

    @Test func anotherFailureBecomesNoList() async {
        await #expect(throws: ProblemAnswer.self) { try await page(refusedWith: "damaged") }
    }
}
