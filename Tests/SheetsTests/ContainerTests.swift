import Law
import TestSupport
import Testing

@testable import Sheets

/// Tests of the forms that ECMA-376, part 2 allows for the container of a workbook, and of those that programs write.
@Suite struct ContainerTests {
    private typealias Parts = [(name: String, bytes: [UInt8])]

    private var parts: Parts {
        var built = BuiltWorkbook()
        built.sheets = [#"<sheetData><row><c t="s"><v>0</v></c><c s="1"><v>46358</v></c></row></sheetData>"#]
        built.strings = "<si><t>Ким</t></si>"
        built.styles = #"<cellXfs><xf numFmtId="0"/><xf numFmtId="14"/></cellXfs>"#
        return built.parts
    }

    private let cells = ["Ким", "2026-12-02"]

    private func read(_ parts: Parts, isZip64: Bool = false) throws -> [String]? {
        try Workbook(ZipFile(BuiltWorkbook.zip(parts, isZip64: isZip64)))?.sheets.first?.rows.first?.texts
    }

    private func replacing(_ old: String, with new: String) -> Parts {
        parts.map { ($0.name, Array(String(decoding: $0.bytes, as: UTF8.self).replacing(old, with: new).utf8)) }
    }

    @Test func namesOfPartsAreEqualInAnyCaseAndEncoding() throws {
        let changes: [(String) -> String] = [
            { $0.uppercased() }, { $0.replacing("/", with: "\\") }, { "/" + $0 }, { $0.replacing("s", with: "%73") },
        ]
        for change in changes { #expect(try read(parts.map { (change($0.name), $0.bytes) }) == cells) }
    }

    @Test(arguments: [
        "/xl/worksheets/sheet1.xml", "../xl/./worksheets/Sheet1.xml", "worksheets\\sheet1.xml",
        "/xl/../xl/worksheets/sheet%31.xml", "worksheets/sheet1.xml#top",
    ])
    func aReferenceIsResolvedAsAnAddress(target: String) throws {
        #expect(try read(replacing("worksheets/sheet1.xml", with: target)) == cells)
    }

    @Test func strictWorkbooksUTF16AndZip64AreRead() throws {
        let strict = "http://purl.oclc.org/ooxml/officeDocument"
        #expect(try read(replacing("http://schemas.openxmlformats.org/officeDocument/2006", with: strict)) == cells)
        let wide: Parts = parts.map { name, bytes in
            let units = ("\u{FEFF}" + String(decoding: bytes, as: UTF8.self)).utf16
            return (name, units.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] })
        }
        #expect(try read(wide) == cells)
        #expect(try read(parts, isZip64: true) == cells)
    }

    @Test func aPartCanBeStoredInPieces() throws {
        let first: Parts = parts.map { ($0.name + "/[0].piece", Array($0.bytes.prefix(14))) }
        let last: Parts = parts.map { ($0.name + "/[1].last.piece", Array($0.bytes.dropFirst(14))) }
        #expect(try read(first + last) == cells)
        #expect(throws: FileProblem.missingPart("_rels/.rels")) { try read(first) }
    }

    @Test func anExternalTargetIsNoPart() throws {
        let external = #"<Relationship Id="x" Type="t/styles" Target="other.xml" TargetMode="External"/>"#
        #expect(try read(replacing("<Relationships>", with: "<Relationships>" + external)) == cells)
    }

    @Test func eachMissingPartIsNamed() throws {
        for (name, _) in parts {
            #expect(throws: FileProblem.missingPart(name)) { try read(parts.filter { $0.name != name }) }
        }
    }

    @Test func twoPartsWithOneNameAreDamage() throws {
        let twin = (name: "xl/SHAREDSTRINGS.xml", bytes: Array("<sst><si><t>Ли</t></si></sst>".utf8))
        #expect(throws: FileProblem.cutWorkbook) { try read(parts + [twin]) }
    }

    @Test func aBinaryWorkbookIsRefusedByName() throws {
        let binary = replacing("xl/workbook.xml", with: "xl/workbook.bin") + [("xl/workbook.bin", [0x83, 1, 0])]
        let problem = try #require(throws: FileProblem.self) { try read(binary) }
        #expect(problem.message.en.contains(".xlsb") && problem.remedy.en.contains(".xlsx"))
    }

    @Test func allSheetsShareOneLimit() throws {
        var built = BuiltWorkbook()
        let sheet =
            "<sheetData>" + String(repeating: #"<row><c r="ALL1"><v>5</v></c></row>"#, count: 20) + "</sheetData>"
        built.sheets = [sheet, sheet]
        #expect(try Workbook(ZipFile(built.bytes), byteLimit: 1 << 20)?.sheets.count == 1)
        built.workbook = built.workbook.replacing("</sheets>", with: #"<sheet name="2" r:id="r2"/></sheets>"#)
        #expect(throws: FileProblem.largeWorkbook(.bytes(1 << 20))) {
            try Workbook(ZipFile(built.bytes), byteLimit: 1 << 20)
        }
        built.sheets[0] = String(repeating: " ", count: 10_000)
        #expect(throws: FileProblem.largeWorkbook(.unpacked(8000))) {
            try Workbook(ZipFile(built.bytes), byteLimit: 4000)
        }
    }
}
