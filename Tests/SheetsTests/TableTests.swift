import Law
import Testing

@testable import Sheets

@Suite struct TableTests {
    private static let catalogue = Result { try Catalogue.embedded() }

    private func headings(_ kind: String?) throws -> Headings {
        Headings(catalogue: try Self.catalogue.get(), kind: kind)
    }

    private func rows(_ text: String, size: Int = 1000) throws -> [[String]] {
        var reader = DelimitedReader(separator: UInt8(ascii: ";"))
        var rows: [SheetRow] = []
        let bytes = Array(text.utf8)
        for start in stride(from: 0, to: bytes.count, by: size) {
            rows += try reader.add(bytes[start..<min(start + size, bytes.count)])
        }
        if let row = try reader.finish() { rows.append(row) }
        return rows.map(\.texts)
    }

    @Test(arguments: [1, 2, 3, 7, 1000])
    func cellsAreReadFromPiecesOfAnySize(size: Int) throws {
        let text = "a;b,c\r\n\"x;\"\"y\"\"\n z\";2\n\n;\"\"\nlast; \"1\" "
        #expect(try rows(text, size: size) == [["a", "b,c"], ["x;\"y\"\n z", "2"], ["", ""], ["last", "1"]])
    }

    @Test func linesEndAsOnWindowsUnixAndOldMacs() throws {
        for end in ["\r\n", "\n", "\r", "\r\r\n"] {
            #expect(
                try rows(["a;b", "c;d"].joined(separator: end) + end) == [["a", "b"], ["c", "d"]], "\(end.utf8)")
        }
    }

    @Test(arguments: ["a;b\n\"open", "a\n\"x\" \"y\"\n", "a\n\"x\"y\n"])
    func misplacedQuotesAreReportedWithTheirLine(text: String) throws {
        let problem = try #require(throws: FileProblem.self) { try rows(text, size: 3) }
        #expect(problem.message.en.contains("line 2"))
    }

    @Test(arguments: [1, 1000])
    func aQuoteInsideACellIsTextAndAConstantFormulaIsItsText(size: Int) throws {
        let text = #"ГУ "Полиция";43";="060417100000";"=""007""";="a;b";=1+1"#
        #expect(try rows(text, size: size) == [[#"ГУ "Полиция""#, "43\"", "060417100000", "007", "a;b", "=1+1"]])
    }

    /// Returns the cards of a table as text: the kind, then `path=text`.
    private func cards(_ text: String, kind: String?) throws -> [String] {
        let bytes = Array(text.utf8)
        guard let (separator, head) = try Separator.find(in: bytes, headings(kind)) else { return ["no header"] }
        var rows = DelimitedReader(separator: separator)
        var table = TableReader(head: head, kind: kind, leavesOutEmptyCells: false)
        var read: [TableReader.Read] = []
        for row in try rows.add(bytes[...]) + [rows.finish()].compactMap({ $0 }) { read += try table.read(row) }
        return (read + table.release()).compactMap { read in
            switch read {
            case .leftOut(.title, _): return nil
            case .leftOut(let reason, _): return "\(reason)"
            case .unnamedCell(let column, _): return "unnamed \(column)"
            case .refused: return "shifted"
            case .card(let card):
                let cells = card.rows.flatMap { zip(card.columns.all, $0) }.filter { !$0.1.isEmpty }
                let values = cells.compactMap { column, cell in column.map { "\($0.path)=\(cell.text)" } }
                let problems = TableDocument(card, dayOrders: [:]).problems.map { "\($0.code) \($0.path)" }
                return ([card.kind] + (problems.isEmpty ? values : problems)).joined(separator: " ")
            }
        }
    }

    @Test(arguments: [
        "doc_id;case_no\n1;2", "doc_id,case_no\n1,2", "doc_id\tcase_no\n1\t2", "doc_id|case_no\n1|2",
        "sep=;\ndoc_id;case_no\n1;2", "DOC_ID; Case_no \n 1;2\u{A0}", "doc id;Case no\n1;2",
        "Карточки, январь;\n;\n;\ndoc_id;case_no\n1;2\n;\n",
        "Sender's document id;Номер дела:\n1;2", "Жіберушінің құжат нөмірі;іс  нөмірі\n1;2",
        "№ п/п;doc_id;;case_no\n7;1;;2", "doc_id;case_no;Severity\n1;2;3\n1;2;\n",
        "қате;doc_id;case_no\nV102;1;2",
        "doc_id;case_no\n1;2\ndoc_id;case_no\n", "\"doc_id\";\"case_no\"\r1;2\r",
    ])
    func theHeaderIsFoundInAnyPlaceAndSpelling(text: String) throws {
        #expect(try cards(text, kind: "CR-1") == ["CR-1 doc_id=1 case_no=2"])
    }

    @Test func aTableWithoutAHeaderGivesNoCard() throws {
        #expect(try cards("1;2;3\n4;5;6\n", kind: "CR-1") == ["no header"])
        #expect(try cards("", kind: "CR-1") == ["no header"])
    }

    @Test func cardsAboveTheHeaderAreReported() throws {
        let row = "a1;2;3;4;5\n"
        let problem = try #require(throws: FileProblem.self) {
            try cards(row + "doc_id;case_no;severity;region;branch\n" + row, kind: "CR-1")
        }
        #expect(problem.message.en.contains("line 1"))
    }

    @Test func eachRowMayNameItsKind() throws {
        let text = "doc_id;Вид карточки;Фамилия\n1;CR-1;\n2;FP-1;Ким"
        #expect(
            try cards(text, kind: nil) == [
                "CR-1 doc_id=1 form_code=CR-1", "FP-1 doc_id=2 form_code=FP-1 person.surname=Ким",
            ])
        let problem = try #require(throws: FileProblem.self) { try cards("doc_id;case_no\n1;2", kind: nil) }
        #expect(problem.remedy.en.contains("form_code"))
    }

    @Test func ambiguousHeadingsAndRepeatedFieldsAreRefused() throws {
        for (first, second) in [("doc_id", "DOC_ID"), ("Номер документа у отправителя", "doc_id")] {
            let table = "\(first);\(second);kind\n7;8;9"
            let problem = try #require(throws: FileProblem.self) { try cards(table, kind: "CR-1") }
            #expect(problem.message.ru.contains("«\(first)» и «\(second)»"))
        }
    }

    @Test func aCapitalisedPathThatIsAlsoALabelIsAmbiguous() throws {
        #expect(try cards("doc_id;kind\nx;NEW", kind: "MR-1") == ["MR-1 doc_id=x kind=NEW"])
        let problem = try #require(throws: FileProblem.self) { try cards("doc_id;Kind\nx;NEW", kind: "MR-1") }
        #expect(problem.message.en.contains("kind, request_kind"))
    }

    @Test func rowsThatAreNoCardsAreNamed() throws {
        let head = "doc_id;case_no;severity;region"
        let rows = [
            "a1;2;3;4", "Итого:;;2;", ";Verified on 3 March;;", "doc_id;branch;unit;", "5;6;7;8", head, "9;10;11;12",
        ]
        #expect(
            try cards(([head] + rows).joined(separator: "\n"), kind: "CR-1") == [
                "CR-1 doc_id=a1 case_no=2 severity=3 region=4", "total", "note", "otherTable", "shifted",
                "CR-1 doc_id=9 case_no=10 severity=11 region=12",
            ])
    }

    /// Excel writes «Итог» into the last row of a table, and «Алматы Итог» below each group.
    @Test(arguments: ["Итог", "Общий итог", "Алматы Итог", "Всего по области", "Жалпы қорытынды"])
    func aTotalOfASpreadsheetIsNoCard(text: String) throws {
        let table = "doc_id;case_no;severity;region\n\(text);;2;\n"
        #expect(try cards(table, kind: "CR-1") == ["total"])
    }

    @Test(arguments: [
        "Исполнитель;Омаров С.;;", "Орындаушы;;;Омаров С.", "М.П.;;3 декабря;", ";Бөлім бастығы;қолы;Омаров",
        "Начальник отдела;_____;Омаров",
    ])
    func aSignatureBelowTheTableIsANote(row: String) throws {
        #expect(try cards("doc_id;case_no;severity;region\n\(row)\n", kind: "CR-1") == ["note"])
    }

    /// An officer can stand in the first column of a card.
    @Test func aCardThatBeginsWithAnOfficerIsNoSignature() throws {
        #expect(
            try cards("official;doc_id;case_no;region\nНачальник Омаров;1;2;3\n", kind: "CR-1")
                == ["CR-1 official=Начальник Омаров doc_id=1 case_no=2 region=3"])
    }

    @Test func anotherTableThatCountsItsRowsIsRefused() throws {
        let rows = ["№;doc_id;case_no;severity", "1;a1;2;3", "№ п/п;branch;unit;region", "1;5;6;7"]
        #expect(
            try cards(rows.joined(separator: "\n"), kind: "CR-1") == [
                "CR-1 doc_id=a1 case_no=2 severity=3", "otherTable", "shifted",
            ])
    }

    @Test func aColumnOfTheOfficeIsLeftOutAndAMisspeltFieldIsNot() throws {
        #expect(try cards("doc_id;case_no;Remarks\nx;2;late", kind: "CR-1") == ["CR-1 doc_id=x case_no=2"])
        #expect(
            try cards("doc_id;case_no;articles.colour\nx;2;red", kind: "CR-1") == [
                "CR-1 doc_id=x case_no=2 articles.colour=red"
            ])
        let problem = try #require(throws: FileProblem.self) {
            try cards("doc_id;unit;Номер делa\nx;2;3", kind: "CR-1")
        }
        #expect(problem.message.en.contains("номер дела"))
    }

    @Test func aCellWithoutAHeadingIsNamed() throws {
        #expect(try cards("doc_id;;case_no\na;late;2", kind: "CR-1") == ["unnamed B", "CR-1 doc_id=a case_no=2"])
    }

    private static let register = "doc_id;case_no;articles;unit;region;fabula_ru\na;1;188;U;R;\"x\ny\"\n"
    private static let first = "CR-1 doc_id=a case_no=1 articles=188 unit=U region=R fabula_ru=x\ny"

    @Test(arguments: [
        (";;190;;;\n;;191;;;", [first + " articles=190 articles=191"]),
        (";1;190;;;", [first + " case_no=1 articles=190"]),
        // The second row may be the rest of the card, so the first is no whole card.
        (";;;;;and fled", ["CR-1 CSV-ROWS fabula_ru"]), (";2;190;;;", ["CR-1 CSV-ROWS case_no CSV-ROWS articles"]),
        (";;;;;\n;;190;;;", ["CR-1 CSV-ROWS articles"]),
        // These rows are something else.
        ("Checked;;;;;", [first, "note"]), ("\n;;;;;Омаров", [first, "note"]), (";Итого;2;;;", [first, "total"]),
        (";2;190;V;S;", [first, "CR-1 case_no=2 articles=190 unit=V region=S"]),
    ])
    func aCardInSeveralRowsIsReadWholeOrNotAtAll(rows: String, read: [String]) throws {
        #expect(try cards(Self.register + rows, kind: "CR-1") == read)
    }

    @Test func aRowWithMissingCellsIsRefusedAlone() throws {
        #expect(
            try cards("doc_id;case_no;severity\n1;2\n3;4;5;6\n7;8;9", kind: "CR-1")
                == ["shifted", "shifted", "CR-1 doc_id=7 case_no=8 severity=9"])
    }
}
