import Contract
import Law
import Testing

@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Fields of an opening card that show the values of its last step.
@Suite(.timeLimit(.minutes(5)))
struct DecidedFieldTests {
    @Test func anOfficerIsWarnedThatACorrectionDoesNotChangeADecision() async throws {
        let nodes = try await JoinedNodes()
        let edition = nodes.node.catalogue.newest
        try await nodes.register(cards: ["IN-1", "IN-5"].map { try #require(edition.kind($0)).example })
        let lines = try await nodes.service.records(RecordFilter(limit: 9)).records
        let number = try #require(lines.first { $0.kind == "IN-1" }).provisional
        let changes = Array(#"{"refusal_codes":null,"location":"Абай көшесі, 1"}"#.utf8)
        let correction = Correction(number: number, reason: "ERR", changes: changes)
        let officer = Caller(officer: "officer:a")
        for outcome in [
            try await nodes.service.correct(correction, caller: officer),
            try await nodes.node.correct(correction, caller: officer),
        ] {
            guard case .registered(_, let warnings) = outcome else {
                Issue.record("refused: \(outcome)")
                continue
            }
            #expect(warnings.filter { $0.code == "V011" }.map(\.path) == ["refusal_codes"])
        }
        try await nodes.close()
    }
}
