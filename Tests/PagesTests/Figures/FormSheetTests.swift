import Contract
import Law
import Sheets
import Testing

@testable import Pages

/// Reads the sheet and the workbook of a form.
struct FormSheetTests {
    /// Node that refuses the year before.
    private struct WithoutPast: Asking {
        let node: CountedNode
        let status: Int

        func ask(
            _ operation: Contract.Operation, names: [String: String], query: [String: String], body: JSONValue?
        ) async throws(ProblemAnswer) -> JSONValue {
            if query["period"] == "2025-11" {
                throw ProblemAnswer(code: "no", status: status, title: "No.", detail: "")
            }
            return try await node.ask(operation, names: names, query: query, body: body)
        }
    }

    private var node: CountedNode

    init() throws { node = CountedNode(edition: try FormPageTests.edition.get(), counts: [200]) }

    /// Returns the sheet as the command makes it.
    private func sheet(
        _ period: String = "2026-11", _ language: Language = .ru, indicator: String? = nil,
        from other: (any Asking)? = nil
    ) async throws -> FormSheet {
        var query = ["period": period, "language": language.rawValue]
        query["indicator"] = indicator
        let report: ReportRunAnswer = try await node.ask(.runReport, names: ["form": "1-M"], query: query)
        let visit = node.visit(language)
        return try await FormSheet(
            report, territory: nil, in: language, node: other ?? node, catalogue: visit.catalogue, now: visit.now)
    }

    private func tabs(_ sheet: FormSheet) throws -> [Workbook.Sheet] {
        try #require(try Workbook(ZipFile(sheet.workbook))).sheets
    }

    @Test(arguments: [Language.kk, .ru]) func pageAndCommandGiveOneWorkbookInOneLanguage(language: Language)
        async throws
    {
        let sheet = try await sheet("2026-11", language)
        let visit = node.visit(language, names: ["form": "1-M", "period": "2026-11"], query: ["file": "xlsx"])
        #expect(try await FormSheetPage().show(visit) == .workbook(name: "1-M_2026-11.xlsx", sheet.workbook))
        let texts = try tabs(sheet).flatMap { [$0.name] + $0.rows.flatMap(\.texts) }
        // The gazetteer has only Latin names for a few settlements.
        let places = Set(node.edition.settlements.map { $0.labels[language] })
        #expect(texts.count > 1_000)
        #expect(Set(texts).subtracting(places).filter { $0.contains(/[a-z]{3}/) } == [])
    }

    @Test mutating func territoriesAndArticlesFollowTheSignatureWithTheYearBefore() async throws {
        node.furtherParts = [("articles.code", "CC-188", 237)]
        let sheet = try await sheet()
        let page = sheet.paper.html.text
        let places = try ["Зарегистрировано", "class=\"signature\"", "Приложение 1. Территория", "Приложение 2"].map {
            try #require(page.firstRange(of: $0)).lowerBound
        }
        #expect(places == places.sorted())
        #expect(page.contains("<td>200</td><td>193</td><td>+3,6</td><td>100</td>"))
        #expect(page.contains("188. Кража</th><td>237</td><td>237</td><td>0,0</td>"))
        let names = try tabs(sheet).map(\.name)
        #expect(names.count == 5 && names.prefix(2) == ["Форма 1-М", "1. Территория"])
    }

    @Test func severalPeriodsHaveARowEachAndTwoAreCompared() async throws {
        let pair = try await sheet("2025-11,2026-11", .en, indicator: "1M.01").paper.html.text
        #expect(pair.contains("November 2025</th><td>22,860</td></tr>") && pair.contains("%</th><td>+0.6</td></tr>"))
        let series = try await sheet("2026-01..2026-11", .en).paper.html.text
        // The eight indicators need two tables.
        #expect(series.contains("January 2026 – November 2026") && series.ranges(of: "scope=\"row\"").count == 22)
        #expect(!series.contains("Not published"))
    }

    @Test func aFailureOfTheYearBeforeIsNoDash() async throws {
        let lacking = try await sheet("2026-11", .en, from: WithoutPast(node: node, status: 404)).paper.html.text
        #expect(lacking.contains("cannot be calculated for the previous year"))
        await #expect(throws: ProblemAnswer.self) { _ = try await sheet(from: WithoutPast(node: node, status: 503)) }
    }
}
