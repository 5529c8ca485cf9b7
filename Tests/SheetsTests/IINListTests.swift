import Law
import Sheets
import Testing

struct IINListTests {
    private static let numbers = ["850707100017", "900101300017"]

    private func read(_ bytes: some Sequence<UInt8>) throws -> [String] {
        try IINList.lines(in: Array(bytes)).map { $0.isReadable ? $0.text : "line \($0.line)" }
    }

    @Test(arguments: [
        "850707100017\n\n900101300017", "\u{FEFF}ЖСН\r\n850707 100 017\r\n'900101300017\r\n",
        "850707100017, 900101300017",
        "Список ИИН\n№;ФИО;ИИН;Телефон\n1;Ахметов;850707100017;87011234567\n2;Омаров;900101300017;\n;;;\n",
        "1. Ахметов, ИИН 850707100017\r2. Омаров, ИИН 900101300017",
    ]) func aListIsReadAsPeopleSaveIt(text: String) throws {
        #expect(try read(text.utf8) == Self.numbers)
    }

    @Test func theEncodingsOfExcelAreRead() throws {
        let rows = Array("\r\n850707100017\r\n900101300017\r\n".utf8)
        #expect(try read([0xC8, 0xC8, 0xCD] + rows) == Self.numbers)
        let wide: [UInt8] = rows.flatMap { [$0, 0] }
        #expect(try read([0xFF, 0xFE] + wide) == Self.numbers)
    }

    @Test func aNumberInAWorkbookGetsItsLeadingZerosBack() throws {
        let young = try #require((0...9).map { "00030550012\($0)" }.first(where: Identification.hasValidCheckDigit))
        var book = WorkbookWriter()
        book.add([.text("Name"), .text("IIN")])
        for number in [String(young.dropFirst(3)), Self.numbers[0]] { book.add([.text("A"), .number(number)]) }
        #expect(try read(book.bytes(sheet: "Staff")) == [young, Self.numbers[0]])
    }

    @Test func aRowWithoutAValidNumberIsReported() throws {
        let text = "name;iin\nA;\nB;8,50707E+11\nC;850707100018\nD;850707000000\nE;850707100017"
        #expect(try read(text.utf8) == ["line 2", "line 3", "line 4", "line 5", Self.numbers[0]])
    }

    @Test func anEmptyOrOversizedListIsRefused() {
        for text in ["", "IIN\n", "%PDF-1.7", String(repeating: "850707100017\n", count: 2_001)] {
            #expect(throws: FileProblem.self) { try read(text.utf8) }
        }
    }
}
