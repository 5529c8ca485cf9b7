import TestSupport
import Testing

/// Checks the table of the law's duties: each row has a state, and what it names exists.
struct CoverageTableTests {
    private struct Row {
        var number: Substring
        var state: Substring
        /// Last cell: what shows the state, and what is missing.
        var proof: Substring

        var names: [Substring] { proof.matches(of: ManualTests.inCode).map { $0.output.1 } }

        /// The words of the last cell apart from names.
        var reason: Substring { proof.replacing(ManualTests.inCode, with: "") }
    }

    private static let page = "ops/docs/reference/legal-compliance.md"

    private static func rows() throws -> [Row] {
        try TidinessTests.lines(of: page).compactMap { line in
            line.wholeMatch(of: /\| ([A-K]-[0-9]{2}) \| .+ \| .+ \| (yes|partly|outside|people) \| (.+) \|/).map {
                Row(number: $0.output.1, state: $0.output.2, proof: $0.output.3)
            }
        }
    }

    @Test func eachDutyHasAStateAndItsProofOrReason() throws {
        let rows = try Self.rows()
        let written = try TidinessTests.lines(of: Self.page).filter { $0.contains(/^\| [A-K]-/) }
        #expect(rows.count == written.count && rows.count > 220)
        #expect(Set(rows.map(\.number)).count == rows.count)
        for row in rows {
            #expect(row.state != "yes" || !row.names.isEmpty, "\(row.number) names no test and no command")
            #expect(row.state == "yes" || row.reason.contains(where: \.isLetter), "\(row.number) gives no reason")
        }
    }

    @Test func whatTheTableNamesExists() throws {
        func all(_ folder: String) throws -> Substring {
            try TidinessTests.ours(under: folder).map { try Repository.text(of: $0) }.joined(separator: "\n")[...]
        }
        let (tests, program) = (try all("Tests"), try all("Sources/Programs"))
        let stories = try Repository.text(of: "Tests/LegalServicesTests/ProceedingStoryTests.swift")[...]
        let rules = try Repository.text(of: "Sources/Law/LawData/Editions/2024-01-01/rules.json")[...]
        func exists(_ name: Substring) -> Bool {
            let words = name.split(separator: " ")
            if words.first == "esep" {
                return words.dropFirst().prefix { $0.first?.isLowercase == true }
                    .allSatisfy { program.includes("commandName: \"\($0)\"") }
            }
            if name.wholeMatch(of: /[A-Z]{2}-[0-9]/) != nil { return stories.includes("opening: \"\(name)\"") }
            if name.wholeMatch(of: /[A-Z][0-9]{3}/) != nil { return rules.includes("\"code\":\"\(name)\"") }
            return tests.includes("func \(name)(")
        }
        let named = Set(try Self.rows().flatMap(\.names))
        #expect(named.count > 150)
        #expect(named.filter { !exists($0) }.sorted() == [])
    }
}
