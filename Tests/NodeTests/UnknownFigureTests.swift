import Contract
import Law
import Reports
import Testing

@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Figures that nobody knows are never zero, and no act makes them official in silence.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct UnknownFigureTests {
    @Test func aFormThatNobodySubmittedHasNoZerosAndListsWhatIsMissingWhenPlaced() async throws {
        let centre = try await BadPeerTests.Centre()
        let today = SystemClock.today
        let running = ReportPeriod(holding: today, length: .month)
        let month = ReportPeriod(holding: running.firstDay.adding(days: -1), length: .month).cumulative
        let supervisor = Caller(officer: "officer:aliya")
        func run(_ period: ReportPeriod) async throws -> ReportRunAnswer {
            try ReportRunAnswer(
                json: await centre.node.ask(
                    ServiceCall(
                        .runReport, names: ["form": "1-OL"], query: ["period": period.text], caller: supervisor)))
        }
        func place(_ note: String) async throws -> ReportRunAnswer {
            let act = ActFields(number: "41", date: today.text, basis: "Order 25")
            let request = ReportPlaceRequest(period: month.text, note: note, act: act)
            return try ReportRunAnswer(
                json: await centre.node.ask(
                    ServiceCall(
                        .placeReport, names: ["form": "1-OL"], body: request.json.bytes(), caller: supervisor)))
        }
        let report = try await run(month)
        #expect(!report.figures.isEmpty && report.figures.allSatisfy { $0.value == .null && $0.handedInBy == [] })
        let regions = try Catalogue.embedded().newest.regions.map(\.code).sorted()
        #expect(report.missing.map(\.code) == regions && report.missing.allSatisfy { !$0.name.isEmpty })
        #expect(report.unfinished.isEmpty)
        #expect(try await run(running).unfinished == [running.text])

        let named = await #expect(throws: NodeError.self) { _ = try await place("without 850707100017") }
        #expect(named?.field == "note", "the public site shows the note")
        let placed = try await place("")
        #expect(placed.placed.count == 1 && placed.missing == report.missing)
        let due = try ReportDueAnswer.list(
            await centre.node.ask(ServiceCall(.listDueReports, caller: supervisor)))
        let row = due.first { $0.form == "1-OL" && $0.period == month.text }
        #expect(row?.placed == today.text && row?.isLate == false)
        try await centre.close()
    }
}
