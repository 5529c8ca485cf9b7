import Contract
import Law
import Sheets
import Testing

@testable import Pages

/// Checks the sheet that all papers share, as a page and as a workbook.
struct PaperTests {
    private func letter(_ language: Language, official: String = "") -> String {
        let head = OfficialPaper.head(
            number: "2026/00000007", day: Day(year: 2026, month: 3, day: 3), from: "Office <7>", to: "A. B.",
            in: language)
        let section = ["Person", "– Surname: Akhmetov", "– Born: 07.07.1985", "Nothing else is stored."]
        return OfficialPaper(title: "Title", lines: head + ["Text: more."], sections: [section], official: official)
            .text(in: language)
    }

    @Test(arguments: Language.allCases) func aLetterHasLetterheadTableAndSignature(language: Language) throws {
        let papers = Paper.all(in: letter(language, official: "C. D."), language: .en)
        let paper = try #require(papers.first)
        #expect(papers.count == 1 && paper.language == language && paper.letterhead.last == "Office <7>")
        #expect(paper.references.count == 2 && paper.addressee == [OfficialPaper.to[language] + ": A. B."])
        for markup in [
            "<p>Office &lt;7&gt;</p></div>", "<p>Text: more.</p><h3>Person</h3><table class=\"facts\">",
            "<td class=\"words\">07.07.1985</td></tr></tbody></table><p>Nothing else is stored.</p><div class=\"sig",
            "<p class=\"room\">C. D.</p>",
        ] {
            #expect(paper.html.text.contains(markup), "\(markup)")
        }
    }

    @Test func aValueBeginsNoLineInAWorkbook() {
        let table = PaperTable(columns: [.init(name: "a\nb")], rows: [.init(cells: [.init(text: "a\nb")])])
        let paper = Paper(language: .en, title: "Form", blocks: [.text("a\nb"), .table(table)])
        let texts = paper.sheets(tab: "1")[0].rows.flatMap(\.cells).map(\.value.text)
        #expect(texts.count { $0 == "a b" } == 3)
    }

    @Test func aTableOfCountsLeavesItsWidthToTheNames() throws {
        let paper = try #require(Paper.all(in: "Answer\n– theft: 1 075\n– fraud: 56\n", language: .en).first)
        #expect(paper.html.text.contains("<table class=\"facts counts\">"))
    }

    @Test func aLongSheetHasNoMorePageBreaksThanExcelAllows() {
        var (sheet, row) = (WrittenSheet(name: "long"), WrittenSheet.Row([.init(.text("a"))]))
        row.beginsPage = true
        (sheet.columns, sheet.rows) = ([.init(width: 9)], Array(repeating: row, count: 1_100))
        let file = String(decoding: WorkbookWriter.bytes(of: [sheet]), as: UTF8.self)
        #expect(file.contains("<brk id=\"1000\"") && !file.contains("<brk id=\"1001\""))
    }

    @Test func eachLanguageOfANoticeHasItsOwnHeadAndSignature() {
        let papers = Paper.all(in: letter(.kk) + "\n" + letter(.ru), language: .kk)
        #expect(papers.map(\.language) == [.kk, .ru] && papers.map(\.signer.count) == [3, 3])
        #expect(Paper.all(in: "\n\n\n", language: .kk).isEmpty)
    }

    @Test func aLetterInAPrintWithOthersNumbersItsOwnPages() throws {
        var paper = try #require(Paper.all(in: letter(.ru), language: .kk).first)
        #expect(paper.numberedPages.map { $0.text.contains("Страница 1 из 1") } == [true])
        let numbers = (1000..<1600).map { "2026/0000\($0)" }
        paper.blocks = [.text(numbers.joined(separator: ", "))]
        let pages = paper.numberedPages.map(\.text)
        #expect(pages.count >= 4 && pages.flatMap { $0.ranges(of: "2026/00001") }.count == numbers.count)
        for (place, page) in pages.enumerated() {
            #expect(page.contains("Страница \(place + 1) из \(pages.count)") && page.count < 3500)
            #expect(page.contains("letterhead") == (place == 0))
            #expect(page.contains("signature") == (place == pages.count - 1))
        }
        #expect(pages.last?.contains("2026/00001599") == true, "the signature stays with the text")
    }

    @Test(arguments: Language.allCases) func pagesAndWorkbooksNumberTheirPagesAlike(language: Language) throws {
        let style = try #require(PageFile.all.first { $0.name == "esep.css" })
        let words = Paper.pageNumber[language].replacing("{page}", with: "\" counter(page) \"")
            .replacing("{pages}", with: "\" counter(pages)")
        #expect(String(decoding: style.bytes, as: UTF8.self).contains("--pages: \"" + words))
    }

    @Test func theSignedPageOfAWorkbookHasFiguresWhateverTheirNumber() throws {
        var pages: Set<Int> = []
        for count in 2...90 {
            var paper = Paper(language: .ru, title: "Form", signer: OfficialPaper.signer(in: .ru), isWide: true)
            let row = PaperTable.Row(cells: [.init(text: "Row"), .init(text: "7", amount: Amount(7), isFigure: true)])
            let table = PaperTable(
                columns: [.init(name: "A"), .init(name: "B")], rows: Array(repeating: row, count: count))
            paper.blocks = [.table(table)]
            let rows = try #require(paper.sheets(tab: "1").first).rows
            let starts = [0] + rows.indices.filter { rows[$0].beginsPage }
            pages.insert(starts.count)
            let signed = rows[starts[starts.count - 1]...]
            #expect(signed.count { $0.cells.last?.value == .number("7") } >= 2, "\(count) rows")
            for (start, end) in zip(starts, starts.dropFirst() + [rows.count]) {
                #expect(rows[start..<end].reduce(0) { $0 + ($1.height ?? 0) } <= 497, "\(count) rows")
            }
        }
        #expect(pages.isSuperset(of: [1, 2, 3]))
    }
}
