import Admin
import Contract
import Law
import Records
import Reports
import Testing

@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Asks a running centre for forms at earlier positions.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct RecountedFormTests {
    @Test func aFormIsCountedAgainAtItsPositionAndWrongPositionsAreRefusedInWords() async throws {
        let nodes = try await JoinedNodes()
        try await nodes.untilAccountsAreDerived()
        let supervisor = Caller(officer: "officer:aliya")
        let year = ReportPeriod(holding: SystemClock.today, length: .year).text
        func run(_ query: [String: String], as caller: Caller? = nil) async throws -> ReportRunAnswer {
            let query = query.merging(["period": year]) { own, _ in own }
            return try ReportRunAnswer(
                json: await nodes.centre.node.ask(
                    ServiceCall(.runReport, names: ["form": "1-M"], query: query, caller: caller ?? supervisor)))
        }
        let before = try await run(["section": "1"])
        try await nodes.register(cards: [try #require(nodes.node.catalogue.newest.kind("CR-1")).example])
        let at = String(before.position)
        var again = try await run(["section": "1", "at": at])
        let recount = try #require(again.recount)
        again.recount = nil
        #expect(again == before && recount.presentPosition > before.position && recount.revision == nil)
        #expect(recount.totalCards == 1 && recount.cards.map(\.cause) == ["arrived"])
        #expect(Set(recount.cards[0].indicators).isSuperset(of: ["1M.01", ReportRecount.section]))
        let changes = recount.changes.filter { $0.indicator == "1M.01" }
        #expect(changes.map(\.territory) == ["KZ", "KZ-39"])
        #expect(changes.allSatisfy { $0.before == .integer(0) && $0.after == .integer(1) })
        let stranger = Caller(officer: "officer:dana", reach: .territory("KZ-75"))
        let foreign = try #require(try await run(["at": at], as: stranger).recount)
        #expect(foreign.totalCards == 0 && foreign.changes.isEmpty)

        let regions = try Catalogue.embedded().newest.regions.map(\.code).joined(separator: ", ")
        let act = ActFields(number: "41", date: "2025-04-04", basis: "Order 25")
        let request = ReportPlaceRequest(period: "2025-03", note: "without " + regions, act: act)
        _ = try await nodes.centre.node.ask(
            ServiceCall(.placeReport, names: ["form": "1-M"], body: request.json.bytes(), caller: supervisor))
        let filed = try await run(["period": "2025-03", "at": "filed"])
        #expect(
            filed.recount?.revision == 1 && filed.checks.isEmpty && filed.placed.map(\.position) == [filed.position])
        #expect(try await run(["period": "2025-03", "at": at]).placed.isEmpty, "the act came later")
        #expect(try await run(["period": "2025-03", "public": "true"]).placed.map(\.position) == [nil])

        let wrong: [(query: [String: String], field: String, words: String)] = [
            (["at": "\(UInt64.max)"], "at", "has not reached"),
            (["at": "-1"], "at", "not a position"), (["at": "filed"], "at", "is not published"),
            (["at": at, "public": "true"], "at", "not for the public"),
            (["at": at, "period": "1926-01..2026-01"], "period", "not a single period"),
            (["at": at, "complete": "true"], "complete", "more complete"),
            (["at": at, "limit": "0"], "limit", "limit"),
        ]
        for (query, field, words) in wrong {
            let refusal = await #expect(throws: NodeError.self) { try await run(query) }
            #expect(refusal?.field == field && refusal?.sentence.contains(words) == true, "\(query)")
        }

        // An act of the former counting rules has no method, and other figures than the cards give.
        let figures = ["KZ", "KZ-39"].map { FiledReport.Figure(indicator: "1M.01", territory: $0, value: 5) }
        let former = FiledReport(
            form: "1-M", period: year, note: "", position: recount.presentPosition, figures: figures)
        try await nodes.service.reports.decisions.decide([.reportPlaced(former)], try ActRequest(act), supervisor)
        let (own, open) = (try await run([:]), try await run(["public": "true"]))
        #expect(own.hasNewRules && own.figures.first?.value == .integer(1) && own.unfiled.contains("1M.01.GROSS"))
        #expect(own.gapMarks.contains(PublishedChange.presentRules.words))
        #expect(Set(own.checks.filter(\.isChange).map(\.indicator)) == ["1M.01"])
        #expect(open.figures.first?.value == .integer(5) && Set(open.figures.map(\.indicator)) == ["1M.01"])
        #expect(open.parts.isEmpty && open.gapMarks.contains(PublishedChange.formerRules.words))
        #expect(try await !nodes.service.reports.hasChangedData(former), "new rules alone ask for no revision")
        let single = try await run(["period": "2025-03"])
        #expect(!single.hasNewRules && single.unfiled.isEmpty && single.officialPeriod == "2025-Q1")
        #expect(single.periodNote != nil && own.periodNote == nil)
        try await nodes.close()
    }
}
