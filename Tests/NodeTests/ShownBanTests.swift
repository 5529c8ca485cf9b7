import CentreState
import Contract
import Law
import Storage
import Testing

@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Answers about a ban that begins after prison.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct ShownBanTests {
    /// The example sentences to 24 months, in force on 20 June 2026.
    @Test func theCardOfTheCourtActAndTheAccountShowOneLastDay() async throws {
        let nodes = try await JoinedNodes()
        let example = try #require(nodes.node.catalogue.newest.kind("CT-1")).example
        let ban = #""conditional":false,"deprivation":{"kind":"POST","post":"мұғалім","months":12}"#
        let card = example.replacing(#""conditional":true"#, with: ban)
        #expect(card != example)
        try await nodes.register(cards: [card])
        let store = nodes.service.persons.store
        try await nodes.untilAccountsAreDerived()
        let entries = try store.accounts.list(type: "8", limit: 9)
        #expect(entries.map { $0.until?.text } == ["2029-06-20"])

        let line = try #require(try await nodes.service.records(RecordFilter(limit: 9)).records.first)
        let officer = Caller(officer: "officer:a")
        for answer in [
            try await nodes.service.record(line.provisional, caller: officer),
            try await nodes.node.record(line.provisional, caller: officer),
        ] {
            guard case .object(let fields) = answer.fields else {
                Issue.record("no fields")
                continue
            }
            let last = fields.first { $0.name == "deprivation.until" }?.value
            #expect(last == .string("2029-06-20"))
        }
        try await nodes.close()
    }
}
