import Contract
import Testing

@testable import Node
@testable import NodeBase

/// Spans of many periods, as a caller asks for them.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct LongSeriesTests {
    @Test func tenYearsOfMonthsAreCountedAndACenturyIsRefusedInWords() async throws {
        let centre = try await BadPeerTests.Centre()
        func run(_ period: String) async throws -> ReportRunAnswer {
            let call = ServiceCall(
                .runReport, names: ["form": "1-M"], query: ["period": period, "indicator": "1M.03"],
                caller: Caller(officer: "officer:aliya"))
            return try ReportRunAnswer(json: await centre.node.ask(call))
        }
        let series = try await run("2016-01..2025-12")
        #expect(Set(series.figures.map(\.period)).count == 120 && series.parts.isEmpty && series.checks.isEmpty)
        let refusal = await #expect(throws: NodeError.self) { _ = try await run("1926-01..2025-12") }
        #expect(refusal?.field == "period")
        #expect("\(String(describing: refusal))".contains("has more than 240 periods"))
        try await centre.close()
    }
}
