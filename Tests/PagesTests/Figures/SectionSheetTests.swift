import Contract
import Law
import Testing

@testable import Pages

/// Reads a section of a form as a page and as a workbook.
struct SectionSheetTests {
    private let names = ["form": "1-M", "period": "2026-11"]

    private func node() throws -> CountedNode {
        var node = CountedNode(edition: try FormPageTests.edition.get(), counts: [200])
        node.section = ReportSection(
            code: "1", name: "Offences", unit: "OFFENCE", territory: "KZ",
            columns: [
                .init(number: 2, label: "Registered", lacks: nil), .init(number: 7, label: "To court", lacks: nil),
                .init(number: 26, label: "In public", lacks: "no <place>"),
            ], rows: [.init(code: "CC-188-1", label: "theft of cattle", depth: 1, values: [1_808, 0, nil])])
        return node
    }

    @Test func theFormLeadsToItsSectionWhoseUnknownColumnHasADashAndAReason() async throws {
        let node = try node()
        guard case .page(_, let form, 200) = try await FormOfPeriod().show(node.visit(.en, names: names)),
            case .page(_, let page, 200) = try await FormSheetPage().show(
                node.visit(.en, names: names, query: ["section": "1"])),
            case .file("1-M_1_2026-11.xlsx", _, let bytes) = try await FormSheetPage().show(
                node.visit(.en, names: names, query: ["section": "1", "file": "xlsx"]))
        else { return _ = Issue.record("a page or the workbook is missing") }
        #expect(form.text.contains("/en/forms/1-M/2026-11/sheet?section=1"))
        #expect(
            page.text.contains("188-1. Theft of cattle</th><td>1</td><td>1,808</td><td>0</td><td>–</td>"),
            "\(page.text)")
        #expect(page.text.contains("Unknown: no &lt;place&gt;.") && page.text.contains("file=xlsx&amp;section=1"))
        let workbook = String(decoding: bytes, as: UTF8.self)
        #expect(
            workbook.contains("<v>1808</v>") && workbook.contains(">–</t>")
                && workbook.contains("26. In public. Unknown"))
    }

    @Test func thePageAndTheCSVCountTheCardsThatDoNotStateAField() async throws {
        var node = try node()
        node.section?.columns[1].unstatedField = "Procedure"
        node.section?.columns[1].unstated = 7
        node.section?.rows[0].unstatedField = "Kind"
        node.section?.rows[0].unstated = [12, 0, 0]
        guard
            case .page(_, let page, 200) = try await FormSheetPage().show(
                node.visit(.en, names: names, query: ["section": "1"]))
        else { return _ = Issue.record("the page is missing") }
        #expect(page.text.contains("7. To court. Cards that do not state “Procedure”: 7."))
        #expect(page.text.contains("Cards that do not state “Kind”</th><td></td><td>12</td>"))
        let query = ["period": "2026-11", "language": "en", "section": "1"]
        let csv = try ReportRunAnswer(json: await node.ask(.runReport, names: names, query: query, body: nil)).csv()
        #expect(csv.contains(",Procedure 1.7,,KZ,unstated,7,") && csv.contains(",Kind 1.2 CC-188-1,,KZ,unstated,12,"))
        var next = try #require(node.section?.rows.first)
        next.code = "CC-190"
        node.section?.rows.append(next)
        let both = try ReportRunAnswer(json: await node.ask(.runReport, names: names, query: query, body: nil)).csv()
        #expect(both.contains(",Kind 1.2 CC-188-1..CC-190,,KZ,unstated,12,"))
    }

    @Test func thePublicSiteHasNothingOfASection() async throws {
        let site = try await node().withDue("1-M", "2026-11").site()
        #expect(site.files.contains { $0.path == "en/1-M/2026-11.json" })
        for file in site.files where file.path.hasPrefix("en/1-M/") {
            let text = String(decoding: file.bytes, as: UTF8.self)
            #expect(
                !text.contains("\"section") && !text.contains("section=") && !text.contains("cattle"), "\(file.path)")
        }
    }
}
