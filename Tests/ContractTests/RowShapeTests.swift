import Contract
import Law
import Sheets
import TestSupport
import Testing

@testable import ClientCommands

/// Tests that a row is either sent as the table shows it, or rejected.
@Suite struct RowShapeTests {
    private static let catalogue = Result { try Catalogue.embedded() }
    private static let header = "doc_id;case_no;official;fabula_ru;fabula_kk"

    /// Returns the lines of sent cards, and then the lines and codes of rejected rows.
    private func outcome(_ bytes: [UInt8]) throws -> String {
        let tables = DocumentReader.Tables(catalogue: try Self.catalogue.get(), kind: "CR-1", areCertain: false)
        let batches = try LoadedFile(bytes, tables, language: .en).batches
        let sent = batches.flatMap(\.chunk.lines).map { "\($0.source.line)" }
        let rejected = batches.flatMap(\.rejects).map { "\($0.source.line):\($0.problems[0].code)" }
        return (sent + rejected).joined(separator: " ")
    }

    @Test(arguments: [
        ("a;1;o;\"x;k\nb;2;o;43\";k\nc;3;o;x;k", "4 2:CSV-CELLS"), ("a;1;o;\"x; y\nz; w\";k", "2"),
        ("a;1;\"o;x\";k\nb;2;o;x;k", "3 2:CSV-CELLS"), ("a;1;o;x;y;\nb;2;o;x;", "3 2:CSV-CELLS"),
        ("a;1;o;x; y;\nb;2;o;x; y;", "2:CSV-CELLS 3:CSV-CELLS"), ("a;1;o;x;k;\nb;2;o;x;;", "2 3"),
        ("a;1;x;k\nb;2;o;x;k", "3 2:CSV-CELLS"), ("a;1;o;x;k\nand fled\nb;2;o;x;k", "4 2:CSV-ROWS"),
    ])
    func noCellReachesAnotherFieldOrCard(rows: String, expected: String) throws {
        #expect(try outcome(Array("\(Self.header)\n\(rows)\n".utf8)) == expected)
    }

    @Test(arguments: [
        ("doc_id;case_no;official;fabula_kk;fabula_ru\nb;2;o;k;x", "2 4:CSV-HEADER"),
        ("doc_id;case_no;official;fabula_ru\nb;2;o;x", "2 4:CSV-HEADER"),
        ("doc_id;case_no;official;fabula_kk;articles.2.code\nb;2;o;k;190", "2 4:CSV-HEADER"),
        ("b,2,o,x,k", "2 3:CSV-HEADER"), ("\u{FEFF}" + header.uppercased() + "\nb;2;o;x;k", "2 4"),
    ])
    func noCardOfAJoinedFileIsSkipped(rows: String, expected: String) throws {
        #expect(try outcome(Array("\(Self.header)\na;1;o;x;k\n\(rows)\n".utf8)) == expected)
    }

    private func row(_ texts: [String], style: Int = 0, then rest: String = "") -> String {
        "<row>" + texts.map { "<c s=\"\(style)\" t=\"inlineStr\"><is><t>\($0)</t></is></c>" }.joined() + rest + "</row>"
    }

    @Test func struckOutAndInvisibleTextIsRejectedAndAReplacementRowIsSent() throws {
        let runs = "<r><rPr><strike/></rPr><t>old</t></r><r><t>new</t></r>"
        let rows = [
            row(["doc_id", "official"]), row(["a", "x"], style: 1), row(["a", "y"], style: 2),
            row(["b"], then: "<c t=\"s\"><v>0</v></c>"), row(["c"], then: "<c t=\"inlineStr\"><is>\(runs)</is></c>"),
            row(["d", "x"], style: 3),
        ]
        var built = BuiltWorkbook()
        built.sheets = ["<sheetData>\(rows.joined())</sheetData>"]
        built.strings = "<si>\(runs)</si>"
        built.styles = """
            <numFmts><numFmt numFmtId="170" formatCode=";;;"/></numFmts>\
            <fonts><font/><font><strike/></font><font><strike val="0"/></font></fonts>\
            <cellXfs><xf/><xf fontId="1"/><xf fontId="2"/><xf numFmtId="170"/></cellXfs>
            """
        let code = Edition.damageCode
        #expect(try outcome(built.bytes) == "3 2:\(code) 4:\(code) 5:\(code) 6:\(code)")
    }

    @Test func aCardOnASheetWithoutAHeaderIsRejected() throws {
        var built = BuiltWorkbook()
        built.workbook = #"<sheets><sheet name="A" r:id="r1"/><sheet name="B" r:id="r2"/></sheets>"#
        let card = row((1...10).map { "text \($0)" } + ["2026-03-02", "267500031000017"])
        built.sheets = [row(["doc_id", "official"]) + row(["a", "x"]), card + row(["Checked"])]
            .map { "<sheetData>\($0)</sheetData>" }
        #expect(try outcome(built.bytes) == "2 1:CSV-HEADER")
    }

    @Test func theSummaryCountsHiddenRowsAndSheets() {
        var remarks = TableRemarks()
        #expect(JSONValue.object([]).with(remarks, skippedSheets: []).line == "{}")
        remarks.note(.rows(.hidden), at: FilePosition(line: 2))
        let summary = JSONValue.object([]).with(remarks, skippedSheets: ["A", "B"]).line
        #expect(summary == #"{"skipped_rows":1,"skipped_sheets":2,"omissions":["hidden-rows","sheets"]}"#)
    }

    @Test(arguments: [
        (";Remarks\na;1;o;x;k;", ""), (";Remarks\na;1;o;x;k;r", "unknown-columns"),
        (";my_note\na;1;o;x;k;", ""), (";my_note\na;1;o;x;k;\nb;1;o;x;k;r", "unknown-columns"),
        ("\na;1;o;x;k\nTotal;1;;;", "notes"),
    ])
    func onlySkippedContentNeedsConsent(rest: String, expected: String) throws {
        let tables = DocumentReader.Tables(catalogue: try Self.catalogue.get(), kind: "CR-1", areCertain: false)
        let file = try LoadedFile(Array((Self.header + rest + "\n").utf8), tables, language: .en)
        #expect(file.remarks.omissions().map(\.rawValue).joined() == expected)
    }

    @Test func aStreamEndsBeforeAnOmission() throws {
        var tables = DocumentReader.Tables(catalogue: try Self.catalogue.get(), kind: "CR-1", areCertain: true)
        tables.isStream = true
        let folder = try TemporaryFolder()
        try TestFile.write((Self.header + ";Remarks\na;1;o;x;k;r\n").utf8, to: folder.path("cards.csv"))
        let file = try DocumentFile(path: folder.path("cards.csv"))
        defer { file.close() }
        let source = DocumentSource(
            input: try file.documents(tables, language: .en), sent: SentLines(), bounds: .socket, accepted: [.notes])
        _ = try source.beginRequest()
        #expect(source.sent.lineCount == 0 && source.sent.remarks.omissions() == [.unknownColumns])
    }

    @Test func aHiddenSheetOfPersonsIsChecked() throws {
        var built = BuiltWorkbook()
        built.workbook = #"<sheets><sheet name="A" r:id="r1"/><sheet name="B" state="hidden" r:id="r2"/></sheets>"#
        let numbers = ["850707100017", "900101300017"]
        built.sheets = numbers.map { "<sheetData>\(row(["IIN"]) + row([$0]))</sheetData>" }
        #expect(try PersonList.rows(in: built.bytes).map(\.label) == numbers)
    }
}
