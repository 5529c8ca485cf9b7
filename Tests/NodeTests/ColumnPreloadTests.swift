import Contract
import Law
import Reports
import StoreBase
import Testing

@testable import CentreState
@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Compares the columns that a centre node preloads with those that requests read.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct ColumnPreloadTests {
    @Test func afterThePreloadNoFormAndNoQueryLoadsAColumn() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        func cached() throws -> [String: Set<FactCell>] {
            try service.store.columns.read(service.store) { _, _ in
                service.store.columns.columns.tables.mapValues { Set($0.columns.keys) }
            }
        }
        var preload = try service.reports.preload(on: SystemClock.today)
        try #require(try (0..<2_000).contains { _ in try !preload.step() })
        let (preloaded, today) = (try cached(), SystemClock.today)
        let forms = service.law.catalogue.edition(on: today).forms.filter { !$0.indicators.isEmpty }
        try #require(!preloaded.isEmpty && !forms.isEmpty)
        for form in forms {
            let period = ReportPeriod(holding: today, length: ReportSchedule.length(of: form)).text
            for option in [[:], ["public": "true"]] + form.sections.map({ ["section": $0.code] }) {
                let query = option.merging(["period": period]) { $1 }
                _ = try await centre.node.ask(
                    ServiceCall(.runReport, names: ["form": form.key], query: query, caller: Caller(officer: "a")))
            }
        }
        for code in ["AD-1", "CR-1", "CR-2"] {
            let kind = try #require(service.law.catalogue.edition(on: today).kind(code))
            for field in QueryField.all(of: kind) {
                let body = Array(#"{"kind":"\#(code)","by":["\#(field.name)"]}"#.utf8)
                let why = ["basis": "b", "purpose": "p"]
                _ = try await centre.node.ask(
                    ServiceCall(.runQuery, query: why, body: body, caller: Caller(officer: "a")))
            }
        }
        #expect(try cached().filter { $1 != preloaded[$0] }.keys.sorted() == [])
        try await centre.close()
    }
}
