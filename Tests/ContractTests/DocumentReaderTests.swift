import ClientCommands
import Contract
import Foundation
import Law
import Sheets
import Terminal
import TestSupport
import Testing

/// Tests of the reader that cuts files into documents before `register` sends them to a node.
@Suite struct DocumentReaderTests {
    private static let catalogue = Result { try Catalogue.embedded() }

    /// Returns documents with their lines, and the codes of rows that the reader refuses.
    private func documents(
        _ bytes: [UInt8], kind: String? = nil, isTable: Bool = false, size: Int = 7
    ) throws -> [String] {
        let tables = DocumentReader.Tables(catalogue: try Self.catalogue.get(), kind: kind, areCertain: isTable)
        var reader = DocumentReader(tables: tables, language: .en)
        var found: [String] = []
        func take(_ batch: DocumentBatch) {
            for (range, source) in batch.chunk.lines {
                found.append("\(source.line): " + String(decoding: batch.chunk.bytes[range], as: UTF8.self))
            }
            found += batch.rejects.map { "\($0.source.line): \($0.problems[0].code)" }
        }
        for start in stride(from: 0, to: bytes.count, by: size) {
            take(try reader.add(Array(bytes[start..<min(start + size, bytes.count)])))
        }
        take(try reader.finish())
        return found
    }

    private func documents(_ text: String, kind: String? = nil) throws -> [String] {
        try documents(Array(text.utf8), kind: kind)
    }

    @Test(arguments: [1, 5, 4096])
    func cardsOnOneLineEachAreSentUnchanged(size: Int) throws {
        let text = "\u{FEFF}{\"a\": 1}\n\n{\"b\":\r\n{\"c\":\"Қ\"}"
        #expect(
            try documents(Array(text.utf8), size: size) == ["1: {\"a\": 1}", "2: ", "3: {\"b\":\r", "4: {\"c\":\"Қ\"}"])
    }

    @Test func indentedCardsAndArraysAreCutIntoCards() throws {
        let card = "{\n  \"a\": \"}\\\"[\",\n  \"b\": [1,\n 2]\n}"
        let line = "{   \"a\": \"}\\\"[\",   \"b\": [1,  2] }"
        #expect(try documents(card) == ["1: \(line)"])
        #expect(try documents("\n[\(card),\n{\"c\":1}]\n") == ["2: \(line)", "7: {\"c\":1}"])
        #expect(try documents("[]") == [])
    }

    @Test func linesMayEndWithACarriageReturnAlone() throws {
        #expect(
            try documents("{\"a\":1}\r{\"b\":2}\r\r{\"c\":3}\r") == ["1: {\"a\":1}", "2: {\"b\":2}", "4: {\"c\":3}"])
        #expect(try documents("{\"a\":1}\r\n{\"b\":2}\r\n") == ["1: {\"a\":1}\r", "2: {\"b\":2}\r"])
    }

    @Test(arguments: ["[{\"a\":1}", "[{\"a\":1},5]", "{\n\"a\":\"x\ny\"}", "{\n\"a\":1"])
    func jsonThatDoesNotEndIsRefusedWhole(text: String) {
        #expect(throws: FileProblem.self) { try documents(text) }
    }

    @Test func aCardThatIsTooLargeIsRefusedAloneAndForItsSize() throws {
        let large = Array("{\"a\":\"".utf8) + [UInt8](repeating: 0x78, count: (4 << 20) + 1) + Array("\"}".utf8)
        let array = Array("[\n".utf8) + large + Array(",\n{\"b\":1}]".utf8)
        #expect(try documents(array, size: 1 << 16).sorted() == ["2: J002", "3: {\"b\":1}"])
    }

    /// The sender of a stream can wait for the answer to a row before it writes the next.
    @Test func aCardOfAStreamDoesNotWaitForTheNextRow() throws {
        var tables = DocumentReader.Tables(catalogue: try Self.catalogue.get(), kind: "CR-1", areCertain: true)
        tables.isStream = true
        var reader = DocumentReader(tables: tables, language: .en)
        #expect(try reader.add(Array("doc_id;case_no;articles\na;1;188\n".utf8)).chunk.lines.count == 1)
        let late = try reader.add(Array(";;190\n".utf8)).rejects
        #expect(late.map(\.problems[0].code) == ["CSV-ROWS"])
        #expect(try reader.finish().chunk.lines.isEmpty)
    }

    @Test func correctedRejectsAreReadAsDocuments() throws {
        let reject = #"{"line":7,"code":"D002","field":"a","message":"m","remedy":"r","check":"0","document":"#
        #expect(
            try documents("\(reject){\"a\":2}}\n\(reject)\"{\\\"b\\\":3}\"}\n") == ["1: {\"a\":2}", "2: {\"b\":3}"])
    }

    @Test func aRowBecomesADocumentWithTheTypesOfItsKind() throws {
        let header = "doc_id;victims_count;damage.amount;damage.currency;case_no;marks;articles.code;articles.2.code"
        #expect(
            try documents("\(header)\n7; 2;185 000,50;KZT;;CORR, MINOR;CC-188;CC-190\n", kind: "CR-1") == [
                #"2: {"form_code":"CR-1","doc_id":"7","victims_count":2,"damage":{"amount":"185 000,50","#
                    + #""currency":"KZT"},"marks":["CORR","MINOR"],"articles":[{"code":"CC-188"},{"code":"CC-190"}]}"#
            ])
        #expect(try documents("doc_id;articles\n7;\"[{\"\"code\"\":1}]\"\n8;[1", kind: "CR-1").last == "3: CSV-JSON")
    }

    @Test func severalArticlesCanStandInOneCell() throws {
        let text = "doc_id;Статьи\n7;188 ч.2\n8;\"ст. 188, ч. 2; 190, 191\"\n"
        #expect(
            try documents(text, kind: "CR-1") == [
                #"2: {"form_code":"CR-1","doc_id":"7","articles":[{"code":"188 ч.2"}]}"#,
                #"3: {"form_code":"CR-1","doc_id":"8","articles":[{"code":"ст. 188, ч. 2"},{"code":"190"},"#
                    + #"{"code":"191"}]}"#,
            ])
    }

    @Test func aTitleWithACommaIsOneArticle() throws {
        let title = "Убийство, совершенное в состоянии аффекта"
        let start = #"{"form_code":"CR-1","doc_id":"7","articles":"#
        #expect(
            try documents("doc_id;Статьи\n7;\(title)\n7;кража, разбой\n", kind: "CR-1") == [
                "2: " + start + #"[{"code":"\#(title)"}]}"#, "3: " + start + #"[{"code":"кража"},{"code":"разбой"}]}"#,
            ])
    }

    @Test func aTextMayBeginWithABracket() throws {
        let text = "doc_id;fabula_ru;case_no\n7;[неразборчиво] нож;{1}\n"
        #expect(
            try documents(text, kind: "CR-1") == [
                #"2: {"form_code":"CR-1","doc_id":"7","fabula_ru":"[неразборчиво] нож","case_no":"{1}"}"#
            ])
    }

    /// Excel leaves out the empty cells at the end of a row, in several rows alike.
    @Test func emptyCellsThatASpreadsheetDroppedAreEmpty() throws {
        func lines(_ rows: String...) throws -> [String] {
            try documents("doc_id;case_no;unit;means;marks\n" + rows.joined(separator: "\n"), kind: "CR-1").map {
                String($0.prefix { $0 != "{" })
            }
        }
        #expect(try lines("a;1;x", "b;2;x;y;z", "") == ["2: ", "3: "])
        #expect(try lines("a;1", "b;2", "c;3;x;y;z", "d;4;x;y", "") == ["2: ", "3: ", "4: ", "5: "])
        // A line end in the second cell of the first card, and a file that ends within its last card.
        #expect(try lines("a;1", "2;x;y;z", "b;3;x;y;z") == ["4: ", "2: CSV-CELLS", "3: CSV-CELLS"])
        #expect(try lines("a;1;x;y;z", "b;2;x") == ["2: ", "3: CSV-CELLS"])
    }

    /// Excel saves a plain CSV in windows-1251.
    @Test(arguments: ["Номер документа;Вид документа;Фамилия", "doc_id;case_no;Вид документа"])
    func aTableWithRussianHeadingsInAnotherEncodingIsRefusedForItsEncoding(header: String) {
        let bytes = "\(header)\n1;2;3\n".unicodeScalars.map { scalar in
            UInt8(scalar.isASCII ? scalar.value : scalar.value - 0x410 + 0xC0)
        }
        for kind in ["CR-1", nil] {
            #expect(throws: FileProblem(TextDecoder.Fault(line: 1, reason: .notUnicode))) {
                try documents(bytes, kind: kind)
            }
        }
    }

    /// Commit 00eb572 sent these bytes for a clean table. They must not change, because nodes know their digest.
    @Test func theDocumentsOfACleanTableDoNotChange() throws {
        let bytes = try TestFile.bytes(Repository.root.appendingPathComponent("Tests/Samples/00-clean-fp1.csv").path)
        let person =
            #""person":{"iin":"850707100017","identity_kind":"EST","surname":"Әбдірахманов","name":"Қайрат","#
            + #""birth_date":"1985-07-07","birth_place":{"country":"KZ"},"sex":"M","citizenship":"KZ"}}"#
        #expect(
            try documents(bytes, kind: "FP-1") == [
                #"2: {"form_code":"FP-1","doc_id":"00-clean-fp1-b-1","kind":"NEW","branch":"CRIM","unit":"PERSON","#
                    + #""sender_subject":"KZ-75-PD-01","sender_unit":"ЕБ-2","official":"Өмірзақова Ж.","#
                    + #""event_date":"2026-12-03","doc_date":"2026-12-03","region":"KZ-75","settlement":1526384,"#
                    + #""confidentiality":"SERVICE","ground":"1","reason":"DETAINED","taken_at":"2026-12-03","#
                    + #""system_ref":"00-clean-fp1-b/1","# + person
            ])
    }

    @Test func onlyTheRowThatIsNoTextIsRefused() throws {
        let bytes = Array("doc_id;case_no\n1;".utf8) + [0xCA, 0xE0] + Array("\n2;3\n".utf8)
        #expect(
            try documents(bytes, kind: "CR-1", isTable: true)
                == ["2: J007", #"3: {"form_code":"CR-1","doc_id":"2","case_no":"3"}"#])
    }

    @Test func editedRejectsAreKeptAndOutdatedOnesAreDeleted() throws {
        let folder = try TemporaryFolder()
        let path = folder.path("x.rejected.ndjson")
        let problem = DocumentProblemAnswer(code: "D002", field: "a", message: "«\",\"check\":\"»", remedy: "r")
        func run(_ documents: [String]) throws -> String? {
            var file = RejectFile(path)
            try file.start()
            for document in documents { try file.append(at: FilePosition(line: 1), [problem], Array(document.utf8)) }
            file.finish(isComplete: true)
            return file.kept
        }
        #expect(try run(["{\"a\":1}", "{"]) == nil)
        #expect(try run(["{\"a\":2}"]) == nil)
        let text = String(decoding: try TestFile.bytes(path), as: UTF8.self)
        #expect(text.contains("\"document\":{\"a\":2}") && !text.contains("\"a\":1"))
        #expect(try run([]) == nil)
        #expect(!FileManager.default.fileExists(atPath: path), "an old file stays after a clean run")

        _ = try run(["{\"a\":1}"])
        try TestFile.write(TestFile.bytes(path).map { $0 == UInt8(ascii: "1") ? UInt8(ascii: "5") : $0 }, to: path)
        let kept = try #require(try run(["{\"a\":3}"]))
        #expect(String(decoding: try TestFile.bytes(kept), as: UTF8.self).contains("\"a\":5"))
    }

    /// Rejected documents have personal data, and another user of the folder can have made the link.
    @Test func aLinkAtAPathThatNobodyNamedIsNotFollowed() throws {
        let folder = try TemporaryFolder()
        let (target, link) = (folder.path("target"), folder.path("x.rejected.ndjson"))
        try TestFile.write(Array("kept".utf8), to: target)
        try FileManager.default.createSymbolicLink(atPath: link, withDestinationPath: target)
        #expect(throws: Failure.self) {
            var file = RejectFile(link)
            try file.start()
        }
        #expect(throws: Failure.self, "the link can be made after the start") {
            var file = LineFile(link, followsLinks: false)
            try file.append([1])
        }
        #expect(try TestFile.bytes(target) == Array("kept".utf8))
        var named = RejectFile(link, followsLinks: true)
        try named.start()
        try named.append(at: FilePosition(line: 1), [], Array("{}".utf8))
        #expect(try TestFile.bytes(target) != Array("kept".utf8))
    }

    @Test func allMissingFieldsAreShown() {
        var reasons = RejectReasons()
        reasons.add("abcdefg".map { DocumentProblemAnswer(code: "V009", field: "\($0)", message: "m", remedy: "r") })
        #expect(reasons.text == "1 × V009 a, b, c, d, e, f, g: m\n    → r\n    → esep catalogue show KIND --example")
    }

    @Test func reasonsAreCountedMostFrequentFirst() {
        var reasons = RejectReasons()
        #expect(reasons.text.isEmpty)
        func problem(_ code: String, _ field: String) -> DocumentProblemAnswer {
            DocumentProblemAnswer(code: code, field: field, message: "m\u{1B}", remedy: "r")
        }
        reasons.add([problem("V009", "region")])
        for _ in 1...300 { reasons.add([problem("D002", "event_date"), problem("V010", "unit")]) }
        #expect(
            reasons.text == """
                300 × D002 event_date: m\u{FFFD}
                    → r
                300 × V010 unit: m\u{FFFD}
                    → r
                1 × V009 region: m\u{FFFD}
                    → r
                """)
    }

    private func loaded(_ text: String) throws -> (documents: [String], remarks: [String]) {
        let tables = DocumentReader.Tables(catalogue: try Self.catalogue.get(), kind: "CR-1", areCertain: false)
        let file = try LoadedFile(Array(text.utf8), tables, language: .en)
        let documents = file.batches.flatMap { batch in
            batch.chunk.lines.map { String(decoding: batch.chunk.bytes[$0.range], as: UTF8.self) }
        }
        return (documents, file.remarks.sentences(in: .en))
    }

    @Test func theOtherDatesOfAColumnDecideWhatADateMeans() throws {
        let (documents, remarks) = try loaded(
            "doc_id;act_from;act_to\na;07/12/2026;07/12/2026\nb;25/12/2026;08/12/2026\n")
        #expect(documents[0].contains(#""act_from":"2026-12-07","act_to":"07/12/2026""#), "\(documents)")
        #expect(remarks == ["«07/12/2026» is read as 2026-12-07, as the other dates of the column show."])
        // The two orders in one column decide nothing, so the clerk is asked.
        let mixed = try loaded("doc_id;act_from;unit\na;07/12/2026;x\nb;25/12/2026;x\nc;12/25/2026;x\n")
        #expect(mixed.documents[0].contains("07/12/2026"))
        #expect(mixed.remarks.count == 1 && mixed.remarks[0].contains("dates in both orders"), "\(mixed.remarks)")
    }

    @Test func aNumberOfAnArticleIsNamedWithAndWithoutItsPart() throws {
        let (_, remarks) = try loaded("doc_id;articles.code\na;188\nb;ст. 188 ч. 2\nc;CC-188\n")
        #expect(remarks == ["«188» is read as «theft».", "«ст. 188 ч. 2» is read as «theft»."])
    }

    @Test func rowsWithOneIdAndOtherValuesAreAllRefused() throws {
        let tables = DocumentReader.Tables(catalogue: try Self.catalogue.get(), kind: "CR-1", areCertain: false)
        let text = "doc_id;sender_subject;articles\na;P;188\nb;P;188\na;Q;191\nb;P;188\na;P;190\n"
        let batches = try LoadedFile(Array(text.utf8), tables, language: .en).batches
        #expect(batches.flatMap(\.chunk.lines).map(\.source.line) == [3, 4, 5], "another sender, and a repeat")
        let rejects = batches.flatMap(\.rejects)
        #expect(rejects.map { "\($0.source.line) \($0.problems[0].code)" } == ["2 V004", "6 V004"])
        #expect(rejects.first?.problems[0].message.hasPrefix("Row 6 has the id «a»") == true)
    }

    @Test func aTableWithoutAHeaderShowsWhatWasRead() throws {
        let problem = try #require(throws: FileProblem.self) { try loaded("Список\nФИО;Дело\u{1B};Дата\n1;2\n") }
        #expect(problem.message.en.hasSuffix("These headings were read: «ФИО», «Дело », «Дата»"))
        #expect(problem.isAboutHeader(kind: "CR-1"))
    }

    /// Covers a workbook that is small until it is unpacked.
    @Test func aLoadedFileTakesNoMoreMemoryThanItsLimit() throws {
        let tables = DocumentReader.Tables(catalogue: try Self.catalogue.get(), kind: "CR-1", areCertain: false)
        let lines = Array(String(repeating: "{\"a\":1}\n", count: 200).utf8)
        let workbook = try Data(contentsOf: Repository.root.appendingPathComponent("Tests/Samples/march.xlsx"))
        for file in [lines, [UInt8](workbook)] {
            #expect(try !LoadedFile(file, tables, language: .en).batches.isEmpty)
            #expect(throws: FileProblem.self) { try LoadedFile(file, tables, language: .en, byteLimit: 1500) }
        }
    }
}
