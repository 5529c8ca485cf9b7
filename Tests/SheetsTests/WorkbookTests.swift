import Foundation
import Law
import TestSupport
import Testing

@testable import Sheets

@Suite struct WorkbookTests {
    private func cells(_ rows: String, _ change: (inout BuiltWorkbook) -> Void = { _ in }) throws -> [[String]] {
        var built = BuiltWorkbook()
        built.sheets = ["<sheetData>\(rows)</sheetData>"]
        change(&built)
        let workbook = try #require(try Workbook(ZipFile(built.bytes)))
        return workbook.sheets[0].rows.map { $0.cells.map(\.shown) }
    }

    @Test func aWrittenWorkbookIsReadAsItWasWritten() throws {
        var writer = WorkbookWriter()
        writer.add([.text("Ұ & <б> \"в\""), .text("=1+1"), .number("-12.5")])
        writer.add([])
        writer.add([.text("a\u{1}b"), .number("7"), .text("_x0041_ _x\r\n1")])
        let bytes = writer.bytes(sheet: "Есеп")
        let sheet = try #require(try Workbook(ZipFile(bytes))?.sheets.first)
        #expect(sheet.name == "Есеп")
        #expect(
            sheet.rows.map(\.texts).filter { !$0.isEmpty } == [
                ["Ұ & <б> \"в\"", "=1+1", "-12.5"], ["a b", "7", "_x0041_ _x\r\n1"],
            ])
        #expect(writer.bytes(sheet: "Есеп") == bytes, "equal reports give equal files")
    }

    @Test func columnsToFillInOfferTheirListsAndKeepTexts() throws {
        var writer = WorkbookWriter()
        writer.textColumns = [[], ["қате", "жаңа"]]
        writer.add([.text("ИИН"), .text("Причина")])
        writer.add([.text("060417104117"), .text("қате")])
        let file = try ZipFile(writer.bytes(sheet: "CR-1"))
        let sheets = try #require(try Workbook(file)).sheets
        #expect(sheets.map(\.name) == ["CR-1"], "the lists are no sheet for people")
        #expect(sheets[0].rows.map(\.texts) == [["ИИН", "Причина"], ["060417104117", "қате"]])
        func part(_ name: String) throws -> String {
            String(decoding: try #require(try file.part(name, limit: 1 << 20)), as: UTF8.self)
        }
        #expect(try part("xl/worksheets/sheet1.xml").contains("sqref=\"B2:B1048576\"><formula1>lists!$A$1:$A$2<"))
        #expect(try part("xl/worksheets/sheet2.xml").contains("жаңа"))
        #expect(try part("xl/styles.xml").contains("numFmtId=\"49\""))
    }

    @Test func aSheetHasItsPageSetupAndATabThatSpreadsheetsAccept() throws {
        var format = WrittenSheet.Format()
        (format.hasBorders, format.decimals) = (true, 1)
        var sheet = WrittenSheet(name: "Разрез: статьи / части [все], которые есть")
        sheet.rows = [
            .init([.init(.text("Итого"), width: 2), .init(.text("в %"))], height: 500),
            .init([.init(.number("1234.5"), format)]),
        ]
        sheet.rows[1].beginsPage = true
        (sheet.repeatedRows, sheet.footnote, sheet.pageNumber) = (0..<1, "1 & 2", "Page {page} of {pages}")
        let file = try ZipFile(WorkbookWriter.bytes(of: [sheet, sheet]))
        let read = try #require(try Workbook(file)).sheets
        #expect(read.map(\.name) == ["Разрез  статьи   части  все , к", "2 Разрез  статьи   части  все ,"])
        #expect(read[0].rows[0].texts == ["Итого", "", "в %"])
        let parts = try ["xl/worksheets/sheet1.xml", "xl/workbook.xml", "xl/styles.xml"].map {
            String(decoding: try #require(try file.part($0, limit: 1 << 20)), as: UTF8.self)
        }.joined()
        for markup in [
            "<mergeCell ref=\"A1:B1\"/>", "ht=\"409\"", "<brk id=\"1\"", "'!$1:$1<", "formatCode=\"#,##0.0\"",
            "1 &amp;&amp; 2&amp;R&amp;8 Page &amp;P of &amp;N", "paperSize=\"9\"",
        ] {
            #expect(parts.contains(markup), "\(markup)")
        }
    }

    @Test func textIsReadFromSharedAndInlineStringsAndFormulas() throws {
        let row = #"<row r="1"><c r="A1" t="s"><v>1</v></c><c r="C1" t="inlineStr"><is><t>Ә &amp; Б</t></is></c>"#
        let formula = #"<c r="D1" t="str"><f>A1</f><v>in_x000A_two</v></c></row>"#
        let read = try cells(row + formula) {
            $0.strings = "<si><t>no</t></si><si><r><t>Қай</t></r><r><t>рат</t></r><rPh><t>x</t></rPh></si>"
        }
        #expect(read == [["Қайрат", "", "Ә & Б", "in\ntwo"]])
    }

    /// Format 14 is a date, format 22 a date with time. The workbook's own formats are a long date, nine digits and
    /// thousands.
    @Test func aNumberIsReadAsTheCellShowsIt() throws {
        let values = [
            ("1", "46358"), ("2", "46358.777777777781"), ("3", "46358"), ("4", "39911225"), ("5", "185000.5"),
            ("0", "267500031000017"), ("0", "0.30000000000000004"), ("0", "1.5E-2"), ("1", "1"),
            ("0", "12345678901234567"), ("6", "1.0625"),
        ]
        let row = values.map { #"<c s="\#($0)"><v>\#($1)</v></c>"# }.joined()
        let read = try cells("<row>\(row)</row>") {
            $0.styles = """
                <numFmts><numFmt numFmtId="170" formatCode="[$-419]d\\ mmmm\\ yyyy\\ &quot;г.&quot;;@"/>
                <numFmt numFmtId="171" formatCode="000000000"/><numFmt numFmtId="172" formatCode="#,##0.00"/>
                <numFmt numFmtId="173" formatCode="[h]:mm"/></numFmts>
                <cellStyleXfs><xf numFmtId="14"/></cellStyleXfs><cellXfs><xf numFmtId="0"/><xf numFmtId="14"/>
                <xf numFmtId="22"/><xf numFmtId="170"/><xf numFmtId="171"/><xf numFmtId="172"/>
                <xf numFmtId="173"/></cellXfs>
                """
        }
        #expect(
            read == [
                [
                    "2026-12-02", "2026-12-02 18:40:00", "2026-12-02", "039911225", "185000.50", "267500031000017",
                    "0.3",
                    "0.015", "1900-01-01", "1.23456789012346E+16", "25:30:00",
                ]
            ])
    }

    @Test func textsOfHiddenColumnsAreNotAmongTheShownRows() throws {
        var built = BuiltWorkbook()
        let row = "<row><c><v>1</v></c><c><v>2</v></c><c><v>3</v></c><c><v>4</v></c></row>"
        let columns =
            #"<cols><col min="1" max="1"/><col min="2" max="3" hidden="1"/><col min="9" max="5" hidden="1"/></cols>"#
        built.sheets = ["\(columns)<sheetData>\(row)</sheetData>"]
        let sheet = try #require(try Workbook(ZipFile(built.bytes))?.sheets.first)
        #expect(sheet.rows.map(sheet.shown).map(\.texts) == [["1", "", "", "4"]])
        #expect(sheet.hiddenHeadings(inLine: 1) == ["2", "3"])
    }

    /// Each cell is compared with the hidden columns, so their number must not grow with the file.
    @Test func manyHiddenRangesHideEachColumnOnce() throws {
        var built = BuiltWorkbook()
        let range = #"<col min="2" max="3" hidden="1"/><col min="3" max="16384" hidden="1"/>"#
        let columns = "<cols>" + String(repeating: range, count: 3_000) + "</cols>"
        built.sheets = ["\(columns)<sheetData><row><c><v>1</v></c><c><v>2</v></c></row></sheetData>"]
        let sheet = try #require(try Workbook(ZipFile(built.bytes))?.sheets.first)
        #expect(sheet.rows.map(sheet.shown).map(\.texts) == [["1", ""]])
        #expect(sheet.hiddenColumns == Set(1..<2_000))
    }

    @Test func aWorkbookOfAMacCountsDaysFrom1904() throws {
        let read = try cells(#"<row><c s="0"><v>44896</v></c></row>"#) {
            $0.workbook = $0.workbook.replacing("<workbookPr/>", with: #"<workbookPr date1904="1"/>"#)
            $0.styles = #"<cellXfs><xf numFmtId="14"/></cellXfs>"#
        }
        #expect(read == [["2026-12-02"]])
    }

    @Test func flagsErrorsAndLostResultsAreDistinguished() throws {
        let row = #"<c t="b"><v>1</v></c><c t="e"><v>#N/A</v></c><c><f>A1+1</f></c><c/><c t="b"><v>true</v></c>"#
        #expect(try cells("<row>\(row)</row>") == [["true", "#N/A", "#CALC!", "", "true"]])
    }

    @Test(arguments: [#"fullCalcOnLoad="1""#, #"calcMode="manual" calcOnSave="0""#, #"calcCompleted="false""#])
    func resultsThatTheWorkbookCallsOutdatedAreNoValues(mark: String) throws {
        let first = #"<row r="1"><c><f>1+1</f><v>0</v></c><c><f t="array" ref="B1:B2">X</f><v>0</v></c></row>"#
        let rows = first + #"<row r="2"><c><v>0</v></c><c><v>0</v></c></row>"#
        #expect(try cells(rows) { $0.workbook += "<calcPr \(mark)/>" } == [["#CALC!", "#CALC!"], ["0", "#CALC!"]])
        #expect(try cells(rows) { $0.workbook += #"<calcPr calcId="191029"/>"# } == [["0", "0"], ["0", "0"]])
    }

    @Test func anInlineTextIsReadOnce() throws {
        let both = #"<c t="inlineStr"><v>Ким</v><is><t>Ким</t><rPh><t>x</t></rPh></is></c>"#
        #expect(try cells("<row>\(both)<c t='inlineStr'><v>Ли</v></c></row>") == [["Ким", "Ли"]])
    }

    /// A part is unpacked in pieces of 128 KiB. The blanks move the end of a piece through each byte of a cell.
    @Test func aCellIsReadAtEveryBorderOfTwoPieces() throws {
        let row = #"<row><c t="str"><!-- x --><v>Ә&amp;<![CDATA[<]]></v></c></row>"#
        for shift in 0...row.utf8.count {
            let blanks = String(repeating: " ", count: (128 << 10) - "<worksheet><sheetData>".count - shift)
            #expect(try cells(blanks + row) == [["Ә&<"]], "\(shift)")
        }
    }

    @Test func aFormulaCanGiveAnEmptyCell() throws {
        let empty = #"<c t="str"><f>IF(A2="","",A2)</f><v></v></c>"#
        let unknown = "<c><f>A2</f><v></v></c>"
        #expect(try cells("<row>\(empty)<c><v>5</v></c>\(unknown)</row><row>\(empty)</row>") == [["", "5", "#CALC!"]])
    }

    @Test func cellsMergedDownAColumnHoldTheirValueInEachRow() throws {
        let rows = (1...3).map { "<row r=\"\($0)\">\($0 == 1 ? "<c><v>5</v></c>" : "<c/>")<c><v>\($0)</v></c></row>" }
        let built = try cells(rows.joined()) { $0.sheets[0] += #"<mergeCells><mergeCell ref="A1:A2"/></mergeCells>"# }
        #expect(built == [["5", "1"], ["5", "2"], ["", "3"]])
    }

    /// A cell far to the right creates all cells in front of it.
    @Test func cellsThatAMergedRangeFillsCountAgainstTheLimit() throws {
        var built = BuiltWorkbook()
        let rows = (2...40).map { "<row r=\"\($0)\"><c><v>1</v></c></row>" }.joined()
        built.sheets = [#"<sheetData><row r="1"><c r="ALL1"><v>5</v></c></row>\#(rows)</sheetData>"#]
        #expect(try Workbook(ZipFile(built.bytes), byteLimit: 1 << 20) != nil)
        built.sheets[0] += #"<mergeCells><mergeCell ref="ALL1:ALL40"/></mergeCells>"#
        #expect(throws: FileProblem.largeWorkbook(.bytes(1 << 20))) {
            try Workbook(ZipFile(built.bytes), byteLimit: 1 << 20)
        }
    }

    /// Regression: the greatest row number and the least exponent crashed the program.
    @Test func extremeNumbersDoNotCrash() throws {
        let rows = #"<row r="9223372036854775807"><c><v>1E-9223372036854775808</v></c></row><row><c><v>5</v></c></row>"#
        #expect(try cells(rows) == [["1E-9223372036854775808"], ["5"]])
    }

    @Test func aPackedWorkbookIsRead() throws {
        let url = Repository.root.appendingPathComponent("Tests/Samples/march.xlsx")
        let workbook = try #require(try Workbook(ZipFile([UInt8](try Data(contentsOf: url)))))
        let rows = workbook.sheets[0].rows
        #expect(rows.count == 6)
        #expect(rows[3].texts[26] == "На улице отобран телефон \"Apple\", подозреваемый скрылся.")
        #expect(rows[4].texts[23] == "")
    }

    /// Covers a changed byte, an incomplete file, a document type that could declare entities, and too many columns.
    @Test func aDamagedWorkbookIsRefused() throws {
        var built = BuiltWorkbook()
        built.sheets = ["<sheetData><row><c><v>5</v></c></row></sheetData>"]
        var changed = built.bytes
        let at = try #require(changed.firstRange(of: Array("<v>5".utf8))?.upperBound)
        changed[at - 1] = 0x36
        #expect(throws: FileProblem.self) { try Workbook(ZipFile(changed)) }
        #expect(throws: FileProblem.self) { try ZipFile(Array(built.bytes.dropLast(30))) }
        for sheet in [
            "<!DOCTYPE x [<!ENTITY a \"b\">]><sheetData/>", "<sheetData><row><c><v>&a;</v></c></row></sheetData>",
            "<sheetData><row><c><v>5</v></c>", #"<sheetData><row><c t="s"><v>7</v></c></row></sheetData>"#,
            #"<sheetData><row><c r="A1"><v>5</v></c><c r="A1"><v>6</v></c></row></sheetData>"#,
            #"<sheetData><row><c r="XFD1"><v>5</v></c></row></sheetData>"#,
        ] {
            built.sheets = [sheet]
            #expect(throws: FileProblem.self, "\(sheet)") { try Workbook(ZipFile(built.bytes)) }
        }
        let other = BuiltWorkbook.zip([("march.csv", [1])])
        #expect(try Workbook(ZipFile(other)) == nil)
        #expect(try ZipFile(other).names == ["march.csv"])
    }
}
