import Contract
import Law
import Reports
import StoreBase
import Testing

@testable import CentreState
@testable import LegalServices
@testable import Node
@testable import NodeBase

/// Compares the columns that a leader preloads with those that requests read.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct ColumnPreloadTests {
    @Test func afterThePreloadNoFormLoadsAColumnForOfficersOrThePublic() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        func cached() throws -> [String: Set<FactCell>] {
            try service.store.columns.read(service.store) { _, _ in
                service.store.columns.columns.tables.mapValues { Set($0.columns.keys) }
            }
        }
        await service.reports.preloadColumns()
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
        #expect(try cached().filter { $1 != preloaded[$0] }.keys.sorted() == [])
        try await centre.close()
    }
}
