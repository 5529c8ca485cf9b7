import Foundation
import Law
import TestSupport
import Testing

@testable import Sheets

/// Tests of spreadsheets as LibreOffice saves them.
@Suite struct OpenDocumentTests {
    private func sheets(_ tables: String, styles: String = "") throws -> [Workbook.Sheet] {
        let body = "<office:body><office:spreadsheet>\(tables)</office:spreadsheet></office:body>"
        return try #require(try Workbook(ZipFile(Self.file("\(styles)\(body)")))).sheets
    }

    private static func file(_ content: String) -> [UInt8] {
        let content = "<?xml version=\"1.0\"?><office:document-content>\(content)</office:document-content>"
        return BuiltWorkbook.zip([("mimetype", [1]), ("content.xml", Array(content.utf8))])
    }

    private func cells(_ rows: String) throws -> [[String]] {
        try sheets("<table:table table:name=\"1\">\(rows)</table:table>")[0].rows.map(\.texts)
    }

    private func cell(_ text: String, _ attributes: String = "office:value-type=\"string\"") -> String {
        "<table:table-cell \(attributes)><text:p>\(text)</text:p></table:table-cell>"
    }

    /// The values are those of `WorkbookTests.aNumberIsReadAsTheCellShowsIt`.
    @Test func aValueIsReadAsFromAnExcelWorkbook() throws {
        let values = [
            ("date", "date-value", "2026-12-02", "12/2/2026"),
            ("date", "date-value", "2026-12-02T18:40:00", "12/2/2026 18:40"),
            ("date", "date-value", "2026-12-02", "12/2/2026 0:00"),
            ("date", "date-value", "2026-12-02T00:00:00", "2 декабря 2026 г."),
            ("float", "value", "39911225", "039911225"), ("float", "value", "185000.5", "185,000.50"),
            ("float", "value", "267500031000017", "267500031000017"),
            ("float", "value", "1.23456789012346E+016", "1.23456789012346E+016"),
            ("time", "time-value", "PT25H30M00S", "25:30"), ("percentage", "value", "0.15", "15%"),
            ("boolean", "boolean-value", "true", "ИСТИНА"),
        ]
        let row = values.map { cell($0.3, "office:value-type=\"\($0.0)\" office:\($0.1)=\"\($0.2)\"") }.joined()
        #expect(
            try cells("<table:table-row>\(row)</table:table-row>") == [
                [
                    "2026-12-02", "2026-12-02 18:40:00", "2026-12-02 00:00:00", "2026-12-02", "39911225", "185000.5",
                    "267500031000017", "1.23456789012346E+16", "25:30:00", "0.15", "true",
                ]
            ])
    }

    @Test(arguments: [
        ("date", "1985-01-01", "1985", SheetCell.Content.partOfDate), ("date", "2026-12-01", "Dec-26", .partOfDate),
        ("date", "2026-03-12", "12.мар", .partOfDate), ("date", "1985-07-01", "07.1985 года", .partOfDate),
        ("date", "2026-03-12T10:00:00", "12.03 10:00", .partOfDate), ("date", "1905-06-07", "07.06.05", .numberAsDate),
        ("date", "2026-03-12", "12 мая 26", .day), ("date", "2026-03-12", "20260312", .day),
        ("boolean", "yes", "yes", .unreadable), ("time", "PT12H30M00S", "12:30", .clock),
        ("float", "123456", "FA0123456", .formattedNumber(shown: "FA0123456")), ("float", "NaN", "", .unreadable),
    ])
    func aCellKeepsItsType(type: String, value: String, shown: String, content: SheetCell.Content) throws {
        let name = type == "float" ? "value" : type + "-value"
        let one = cell(shown, "office:value-type=\"\(type)\" office:\(name)=\"\(value)\"")
        let read = try sheets("<table:table><table:table-row>\(one)</table:table-row></table:table>")
        #expect(read[0].rows[0].cells[0].content == content)
    }

    @Test func textsAreReadWithoutTheNotesOfTheirCells() throws {
        let note = "<office:annotation><dc:date>2026</dc:date><text:p>note</text:p></office:annotation>"
        let text = "<text:p>Ә <text:span>&amp;</text:span><text:s text:c=\"2\"/>Б</text:p><text:p>two</text:p>"
        let first = "<table:table-cell office:value-type=\"string\">\(note)\(text)</table:table-cell>"
        let error = cell("#N/A", "table:formula=\"x\" office:value-type=\"string\" office:string-value=\"\"")
        let empty = cell("", "table:formula=\"x\"")
        let lost = "<table:table-cell table:formula=\"x\"/>"
        let row = first + error + empty + cell("Err:502", "table:formula=\"x\" office:value-type=\"string\"") + lost
        #expect(
            try cells("<table:table-row>\(row)</table:table-row>") == [
                ["Ә &  Б\ntwo", "#N/A", "", "Err:502", "#CALC!"]
            ])
    }

    @Test func equalCellsAndRowsAreStoredOnceAndReadInEachPlace() throws {
        let twice = cell("7", "table:number-columns-repeated=\"2\" office:value-type=\"string\"")
        let rows = """
            <table:table-row table:number-rows-repeated="2"><table:table-cell/>\(twice)\
            <table:table-cell table:number-columns-repeated="16381"/></table:table-row>
            <table:table-row table:number-rows-repeated="1048573"><table:table-cell/></table:table-row>
            <table:table-row>\(cell("end"))</table:table-row>
            """
        let read = try sheets("<table:table>\(rows)</table:table>")[0].rows
        #expect(read.map(\.texts) == [["", "7", "7"], ["", "7", "7"], ["end"]])
        #expect(read.map(\.line) == [1, 2, 1_048_576])
    }

    @Test func cellsMergedDownAColumnHoldTheirValueInEachFullRow() throws {
        let top = cell("5", "office:value-type=\"string\" table:number-rows-spanned=\"3\"")
        let rows = [
            top + cell("1"), "<table:covered-table-cell/>" + cell("2"), "<table:covered-table-cell/>", cell("x"),
        ]
        let read = try cells(rows.map { "<table:table-row>\($0)</table:table-row>" }.joined())
        #expect(read == [["5", "1"], ["5", "2"], ["x"]])
    }

    @Test func hiddenSheetsRowsAndColumnsAreMarked() throws {
        let styles = """
            <style:style style:name="ta1"><style:table-properties table:display="true"/></style:style>
            <style:style style:name="ta2"><style:table-properties table:display="false"/></style:style>
            """
        let columns = """
            <table:table-column/><table:table-column table:visibility="collapse" table:number-columns-repeated="2"/>\
            <table:table-column table:number-columns-repeated="16381"/>
            """
        let row = (1...4).map { cell("\($0)") }.joined() + "</table:table-row>"
        let rows = "<table:table-row>\(row)<table:table-row table:visibility=\"filter\">\(row)"
        let read = try sheets(
            """
            <table:table table:name="Лист1" table:style-name="ta1">\(columns)\(rows)</table:table>
            <table:table table:name="2" table:style-name="ta2">\(rows)</table:table>
            """, styles: styles)
        #expect(read.map(\.name) == ["Лист1", "2"] && read.map(\.isHidden) == [false, true])
        #expect(read[0].rows.map(\.isHidden) == [false, true])
        #expect(read.map { $0.shown($0.rows[0]).texts } == [["1", "", "", "4"], ["1", "2", "3", "4"]])
    }

    /// LibreOffice saves the lists of an empty table as an ordinary hidden sheet.
    @Test func theListsOfAnEmptyTableAreNoSheetAlsoFromLibreOffice() throws {
        let tables = ["CR-1", "lists"].map { name in
            let style = name == "lists" ? "ta2" : "ta1"
            let row = "<table:table-row>\(cell("1"))</table:table-row>"
            return "<table:table table:name=\"\(name)\" table:style-name=\"\(style)\">\(row)</table:table>"
        }
        let hidden = "<style:style style:name=\"ta2\"><style:table-properties table:display=\"false\"/></style:style>"
        #expect(try sheets(tables.joined(), styles: hidden).map(\.name) == ["CR-1"])
        var built = BuiltWorkbook()
        built.workbook = built.workbook.replacing(
            "</sheets>", with: "<sheet name=\"lists\" state=\"hidden\" r:id=\"r2\"/></sheets>")
        built.sheets = ["", "<sheetData><row><c><v>1</v></c></row></sheetData>"]
        #expect(try Workbook(ZipFile(built.bytes))?.sheets.map(\.name) == ["Лист1"])
    }

    @Test func aSpreadsheetWithAPasswordIsNamed() throws {
        let manifest = Array("<manifest:file-entry><manifest:encryption-data/></manifest:file-entry>".utf8)
        let file = BuiltWorkbook.zip([("META-INF/manifest.xml", manifest), ("content.xml", [0xFF, 0x07])])
        #expect(throws: FileProblem.lockedWorkbook) { try Workbook(ZipFile(file)) }
    }

    /// LibreOffice has made `april.ods` from the cards of `march.xlsx`, with other ids.
    @Test func aSavedSpreadsheetIsReadAsTheWorkbookFromWhichItWasMade() throws {
        func rows(_ name: String) throws -> [SheetRow] {
            let path = Repository.root.appendingPathComponent("Tests/Samples/\(name)").path
            return try #require(try Workbook(ZipFile(TestFile.bytes(path)))).sheets[0].rows
        }
        let (march, april) = (try rows("march.xlsx"), try rows("april.ods"))
        #expect(april.map(\.texts) == march.map { $0.texts.map { $0.replacing("q7wx0001", with: "q7wx0002") } })
    }

    @Test func aSmallFileWithMoreCellsThanTheLimitIsRefused() throws {
        let many = "<table:table-row table:number-rows-repeated=\"2147483647\">\(cell("1"))</table:table-row>"
        #expect(throws: FileProblem.largeWorkbook(.bytes(Workbook.byteLimit))) { try cells(many) }
        let far = "<table:table-row><table:table-cell table:number-columns-repeated=\"2000\"/>\(cell("1"))"
        #expect(throws: FileProblem.largeWorkbook(.columns(2000))) { try cells(far + "</table:table-row>") }
        #expect(try Workbook(ZipFile(Self.file("<office:body><office:text/></office:body>"))) == nil)
    }

    @Test func strikethroughIsFoundInCellsSpansColumnsAndParentStyles() throws {
        let styles = """
            <style:style style:name="out"><style:text-properties style:text-line-through-style="solid"/></style:style>\
            <style:style style:name="child" style:parent-style-name="out"/>\
            <style:style style:name="plain" style:parent-style-name="out">\
            <style:text-properties style:text-line-through-style="none"/></style:style>
            """
        let row = [
            cell("a"), cell("b", "table:style-name=\"child\""),
            cell("c<text:span text:style-name=\"out\">d</text:span>"), cell("e", "table:style-name=\"plain\""),
            cell("f"),
        ]
        let table = """
            <table:table><table:table-column table:default-cell-style-name="out"/>\
            <table:table-row>\(row.joined())</table:table-row></table:table>
            """
        let contents = try sheets(table, styles: styles)[0].rows[0].cells.map(\.content)
        #expect(contents == [.struck, .struck, .struck, .text, .text])
    }
}
