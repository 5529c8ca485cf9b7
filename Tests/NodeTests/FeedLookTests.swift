import Accounts
import Contract
import Law
import Storage
import Synchronization
import Testing

@testable import Admin
@testable import CentreState
@testable import LegalServices
@testable import Node
@testable import NodeBase

/// The feed as a look at personal data.
@Suite(.timeLimit(.minutes(5)))
struct FeedLookTests {
    private final class Lines: SignInAuditLog {
        let lines = Mutex<[String]>([])
        let isFull: Bool

        init(isFull: Bool = false) { self.isFull = isFull }

        func write(_ action: String, _ caller: Caller) async throws(NodeError) {
            if isFull { throw NodeError(.refused, "The disk is full.") }
            lines.withLock { $0.append([caller.officer, caller.basis, caller.purpose].joined(separator: " | ")) }
        }
    }

    @Test func noPageLeavesWithoutALineThatNamesOfficerAndDatabase() async throws {
        let lines = Lines()
        let journal = FeedAuditLog(lines)
        let (first, second) = (Caller(officer: "a", basis: "order 1", purpose: "study"), Caller(officer: "b"))
        let pages: [(database: String, isFirst: Bool, caller: Caller, minute: UInt64)] = [
            ("x", true, first, 0), ("x", false, first, 1), ("y", false, first, 1), ("x", false, second, 1),
            ("x", true, first, 2), ("x", false, first, 61), ("x", false, first, 62),
        ]
        for page in pages {
            try await journal.note(page.database, isFirstPage: page.isFirst, page.caller, at: page.minute * 60_000)
        }
        let usual = "a | order 1 | database x: study"
        let expected = [usual, "a | order 1 | database y: study", "b | none given | database x", usual, usual]
        #expect(lines.lines.withLock { $0 } == expected)

        let full = FeedAuditLog(Lines(isFull: true))
        for isFirst in [true, false] {
            await #expect(throws: NodeError.self) { try await full.note("x", isFirstPage: isFirst, first, at: 0) }
        }
    }

    /// A transfer abroad has its person, so a reference to the consent would lead to that person.
    @Test func claimsConsentsAndQuestionsKeepTheirColumnsAndLoseTheirPersons() async throws {
        let nodes = try await JoinedNodes()
        let facts = nodes.service.store.facts
        func filled(_ kind: String) throws -> Set<String> {
            let table = try #require(facts.tables.first { $0.kind == kind })
            let card = CentreFacts.Card(
                name: "A/1", day: Day(20_000), territory: "KZ-39", sender: "A", isLate: false,
                persons: table.slots.map { _ in .init(7) }, facts: table.columns.map { _ in .text("A/2") })
            let lines = FeedTable(table, in: nodes.node.catalogue).copy([card], on: 1, facts.numbering(for: "x"))
                .split(separator: "\n")
            let names = lines[0].matches(of: /"(\w+)"/).map { String($0.output.1) }
            let cells = lines[1].split(separator: "\t", omittingEmptySubsequences: false)
            #expect(names.count == cells.count && (table.slots.isEmpty || names.contains("person_1")), "\(lines)")
            return Set(zip(names, cells).filter { $0.1 != "\\N" }.map(\.0))
        }
        for kind in ["PD-1", "CN-1", "IX-1"] { #expect(try !filled(kind).contains { $0.hasPrefix("person_") }) }
        #expect(try filled("AD-1").contains("person_1") && filled("PD-2").contains("claim_ref"))
        #expect(try filled("XB-1").intersection(["person_1", "consent_ref"]) == ["person_1"])
        try await nodes.close()
    }
}
