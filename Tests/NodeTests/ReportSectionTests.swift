import Contract
import Law
import Records
import Reports
import StoreBase
import TerritoryShard
import Testing

@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Asks a centre for section 1 of form 1-M, and files it.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct ReportSectionTests {
    @Test func aSectionIsCountedOnRequestForOnePeriodAndIsFiledWithItsForm() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        let supervisor = Caller(officer: "officer:aliya")
        func run(_ query: [String: String]) async throws -> ReportRunAnswer {
            let query = query.merging(["period": "2025-03"]) { own, _ in own }
            return try ReportRunAnswer(
                json: await centre.node.ask(
                    ServiceCall(.runReport, names: ["form": "1-M"], query: query, caller: supervisor)))
        }
        let plain = try await run([:])
        #expect(plain.sections == ["1", "1-1"] && plain.section == nil)
        var full = try await run(["section": "1", "territory": "KZ-39", "language": "ru"])
        let section = try #require(full.section)
        #expect(section.territory == "KZ-39" && section.rows.first?.label == "Всего правонарушений")
        #expect(section.rows.allSatisfy { $0.values == section.columns.map { $0.lacks == nil ? 0 : nil } })
        // The territory has no node, so its zeros are unknown, too.
        full = full.withoutZerosOfMissingData
        #expect(full.section?.rows.allSatisfy { $0.values.allSatisfy { $0 == nil } } == true)
        for query in [["section": "27"], ["section": "1", "period": "2025-01..2025-03"]] {
            #expect(await #expect(throws: NodeError.self) { try await run(query) }?.field == "section")
        }

        let regions = try Catalogue.embedded().newest.regions.map(\.code).joined(separator: ", ")
        let act = ActFields(number: "41", date: "2025-04-04", basis: "Order 25")
        let request = ReportPlaceRequest(period: "2025-03", note: "without " + regions, act: act)
        _ = try await centre.node.ask(
            ServiceCall(.placeReport, names: ["form": "1-M"], body: request.json.bytes(), caller: supervisor))
        let filed = try #require(service.reports.law.current.placed.revisions(form: "1-M", period: "2025-03").last)
        #expect(filed.report.figures.filter(\.isOfSection).map(\.indicator).sorted() == ["section 1", "section 1-1"])
        #expect(try await run([:]).checks.isEmpty)
        #expect(try await run(["section": "1"]).checks.isEmpty)
        try await centre.close()
    }

    @Test func aChangedSectionDiffersFromItsActUnlessTheActIsOlderThanSections() throws {
        let edition = try Catalogue.embedded().newest
        let counting = try SectionCounting(
            section: try #require(edition.form("1-M")?.sections.first), edition: edition,
            period: try #require(ReportPeriod("2026-03")))
        func table(_ territory: String) -> SectionTable {
            var answers = counting.plans.map { _ in [CountRow]() }
            answers[0] = [CountRow(groups: [.text(territory)], value: 1)]
            return counting.table(answers: answers)
        }
        var act = FiledReport(form: "1-M", period: "2026-03", note: "", position: 1, figures: [])
        #expect(act.changedSections(in: [table("KZ-10")]).isEmpty)
        act.figures = [FiledReport.Figure(table("KZ-75"))]
        #expect(act.changedSections(in: [table("KZ-75")]).isEmpty && act.changedParts(in: []).isEmpty)
        #expect(act.changedSections(in: [table("KZ-10")]).map(\.indicator) == ["section 1"])
    }
}
