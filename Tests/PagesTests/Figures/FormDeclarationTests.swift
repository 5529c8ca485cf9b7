import Contract
import Law
import Reports
import Testing

@testable import Pages

/// Checks that sheets and the public site say what a form is.
struct FormDeclarationTests {
    private var node: CountedNode

    init() throws { node = CountedNode(edition: try FormPageTests.edition.get(), counts: [200]) }

    private func sheet(_ form: String, _ period: String, section: String = "") async throws -> String {
        let visit = node.visit(.ru, names: ["form": form, "period": period], query: ["section": section])
        guard case .page(_, let page, 200) = try await FormSheetPage().show(visit) else { return "" }
        return page.text
    }

    private func site() async throws -> [String: String] {
        let files = try await node.site().files
        return Dictionary(files.map { ($0.path, String(decoding: $0.bytes, as: UTF8.self)) }) { first, _ in first }
    }

    @Test mutating func onlyAnOfficialTableOfAnOfficialPeriodHasTheOfficialTitle() async throws {
        #expect(node.edition.forms.filter { $0.official != nil }.map(\.key) == ["1-M", "DTP-1"])
        let title = "Отчёт по форме №"
        let summary = try await sheet("1-M", "2026-11M")
        #expect(!summary.contains(title) && summary.contains("разделы 1 и 1-1 (2 из 26)"))
        #expect(summary.contains("/ru/forms/1-M/2026-11M/sheet?section=1-1"))
        let own = try await sheet("1-E", "2026-11M")
        #expect(!own.contains(title) && own.contains("Это не официальный отчёт."))
        node.section = ReportSection(
            code: "1", name: "", unit: "OFFENCE", territory: "KZ", columns: [.init(number: 2, label: "", lacks: nil)],
            rows: [.init(code: "CC-188", label: "", depth: 1, values: [1])])
        let table = try await sheet("1-M", "2026-11M", section: "1")
        #expect(table.contains(title) && table.contains("Приказ Генерального Прокурора от 24 апреля 2019 года"))
        #expect(table.contains("Код строки") && !table.contains("собственная сводка"))
        let month = try await sheet("1-M", "2026-11", section: "1")
        #expect(!month.contains(title) && month.contains("он считается с 1 января"))
    }

    @Test func aFormIsFoundByItsKeyOrItsOwnCode() async throws {
        let catalogue = Catalogue(editions: [node.edition])
        let names = ["2-G", "2-Ж", "2-Zh", "1-Р", "1-P", ""]
        #expect(names.map(catalogue.formKey) == ["2-G", "2-G", "2-G", "1-P-SEARCH", "1-P", ""])
        #expect(try await sheet("2-Ж", "2026-9M").contains("формы № 2-Ж"))
    }

    @Test mutating func aFilingOfFormerRulesIsNeitherOfficialNorCompared() async throws {
        node = node.withDue("1-M", "2026-9M", "2025-9M")
        node.formerCounts = ["2025-9M"]
        node.furtherParts = [("articles.code", "CC-99", 3), ("articles.code", "CC-99-ATTEMPT", 2)]
        let files = try await site()
        for ending in ["html", "json", "geojson", "xlsx", "csv-metadata.json", "jsonstat.json", "sdmx.xml"] {
            let now = try #require(files["en/1-M/2026-9M." + ending])
            let then = try #require(files["en/1-M/2025-9M." + ending])
            #expect(now.contains("Official: sections 1 and 1-1"), "\(ending)")
            #expect(then.contains("former counting rules") && !then.contains("Official: "), "\(ending)")
        }
        #expect(files["en/1-M/2025-9M.sdmx.xml"]?.contains("\"OBS_STATUS\" value=\"D\"") == true)
        #expect(files["en/feed.atom"]?.contains("former counting rules") == true)
        #expect(files["en/1-M/2026-9M.html"]?.contains("22,860") == false)
        let attempts = try #require(files["en/1-M/offences/CC-99-ATTEMPT.html"])
        #expect(attempts.contains("Art.\u{A0}99<") && attempts.contains("2025 (former rules)"))
        // The former rules had no such article, and the territories of this node have no breakdown.
        #expect(attempts.contains("The whole country</th><td>2</td><td>–</td><td>–</td>"))
        #expect(!attempts.contains("<td>0</td>"))
    }

    @Test mutating func eachPageWithAFigureHasItsNotes() async throws {
        node = node.withDue("1-M", "2026-01", "2026-2M", "2025-2M")
        node.changed = ["2025-2M"]
        node.furtherParts = [("articles.code", "CC-99", 3), ("articles.code", "CC-24", 1)]
        let files = try await site()
        let paths = ["2026-2M.html", "offences/CC-99.html", "regions/KZ.html", "regions/offences.xlsx"]
        for path in ["index.html"] + paths.map({ "1-M/" + $0 }) {
            let text = try #require(files["en/" + path])
            #expect(text.contains("The data have changed since"), "\(path)")
            #expect(text.contains("Official: sections 1 and 1-1") && text.contains("and not the tables"), "\(path)")
        }
        #expect(files["en/feed.atom"]?.contains("and not the tables") == true)
        #expect(files["en/1-M/2026-2M.csv-metadata.json"]?.contains("(1M.01.GROSS), registrations count") == true)
        #expect(files["en/1-M/2026-2M.json"]?.contains("preparation or attempt") == true)
        #expect(files["en/1-M/2026-01.html"]?.contains("Next release") == false)
        #expect(files["en/1-M/2026-2M.html"]?.contains("Next release") == true)
    }

    @Test func aRoundedZeroDoesNotReadAsNone() async throws {
        var report: ReportRunAnswer = try await node.ask(
            .runReport, names: ["form": "1-M"], query: ["period": "2026-01", "language": "en"])
        report.figures[0].counted = "0"
        let code = report.figures[0].indicator
        report.markRoundedZeros(by: [code: .exact])
        #expect(report.figures[0].counted == "0")
        report.markRoundedZeros(by: [code: .rounded])
        #expect(report.figures[0].counted == "< 5")
    }

    @Test(arguments: [false, true]) mutating func onlyMonthsOfFormerRulesAddUp(areFormer: Bool) async throws {
        node = node.withDue("1-M", "2026-10", "2026-11")
        node.formerCounts = areFormer ? ["2026-10", "2026-11"] : []
        let page = try #require(try await site()["en/1-M/regions/KZ.html"])
        #expect(page.contains("October to November 2026") == areFormer && page.contains("46,000") == areFormer)
    }
}
