import Contract
import Foundation
import Law
import Sheets
import TestSupport
import Testing

@testable import Pages

struct ImportFileTests {
    private func load(_ text: String, _ desk: ClerkDesk) async throws -> PageReply {
        try await load(Array(text.utf8), desk)
    }

    private func load(_ bytes: [UInt8], kind: String = "", _ desk: ClerkDesk) async throws -> PageReply {
        let file = FormField("file", "", file: .init(name: "cards", bytes: bytes))
        let form = [file, FormField("kind", kind), FormField("do", "import")]
        return try await ImportPage().act(desk.visit("import", form: form))
    }

    /// Returns the cells of a workbook that a page gives out.
    private func cells(_ reply: PageReply) throws -> [[String]] {
        guard case .file(_, PageReply.workbookType, let bytes) = reply else {
            throw CardDesk.UnexpectedReply(reply: reply)
        }
        return try #require(try Workbook(ZipFile(bytes))).sheets[0].rows.map(\.texts)
    }

    /// Returns the newest import after its end.
    private func newest(_ desk: ClerkDesk) async throws -> ImportRun {
        let run = try #require(desk.imports.all(for: desk.visit("import")).first)
        while run.present.isRunning { await Task.yield() }
        return run
    }

    @Test func refusedRowsCanBeCorrectedInTheirTableAndLoadedAsTheyAre() async throws {
        let desk = try ClerkDesk()
        let wrong = try desk.document("h-1", changing: ["severity": .string("HUGE")])
        let run = await desk.run(desk.file([wrong]))
        let visit = desk.visit("import/" + run.key, ["part": run.key], query: ["file": "refused"])
        let table = try cells(try await ImportPart().show(visit))
        let corrected = table.map { $0.map { $0 == "HUGE" ? "MEDIUM" : $0 } }
        #expect(corrected != table)
        let reply = try await load(TextWorkbook.bytes(corrected, sheet: "1"), desk)
        let again = try await newest(desk)
        #expect(reply == .redirect("/kk/import/" + again.key))
        #expect(again.present.refusedInOrder.flatMap(\.problems) == [])
        #expect(again.present.registered == 1)
        let sent = try #require(desk.node.checking.questions.last?.body)
        guard case .accepted(let typed) = try desk.node.checking.check(sent),
            case .accepted(let original) = try desk.node.checking.check(try desk.document("h-1"))
        else {
            Issue.record("The corrected card is refused.")
            return
        }
        #expect(typed.values == original.values)
    }

    @Test func aRefusedRowWithALineEndOfWindowsStaysOneRow() async throws {
        let desk = try ClerkDesk()
        let facts = JSONValue.string("Дүкеннен телефон ұрланған.\r\nИесі полицияға барды.")
        let wrong = try desk.document("i-1", changing: ["severity": .string("HUGE"), "fabula_kk": facts])
        let run = await desk.run(desk.file([wrong]))
        let visit = desk.visit("import/" + run.key, ["part": run.key], query: ["file": "refused"])
        guard case .file(_, _, let bytes) = try await ImportPart().show(visit) else {
            Issue.record("There is no file.")
            return
        }
        _ = try await load(bytes, desk)
        #expect(try await newest(desk).present.refusedInOrder.count == 1)
        #expect(desk.node.checking.questions.last?.body?["fabula_kk"] == facts)
    }

    @Test(arguments: Language.allCases) func theEmptyTableOfEachKindComesBackWhole(language: Language) async throws {
        var desk = try ClerkDesk("table-\(language.rawValue)")
        desk.language = language
        // The usual run tries each kind in one language.
        let languages = Language.allCases
        for (position, kind) in desk.catalogue.newest.kinds.enumerated()
        where Sweep.isLong || languages[position % languages.count] == language {
            let reply = try await ImportPage().show(desk.visit("import", query: ["table": kind.code]))
            var table = try cells(reply)
            let place = try #require(table[1].firstIndex { $0.hasPrefix("←") }, "\(kind.code) has no example")
            guard case .page(_, _, 422) = try await load(TextWorkbook.bytes(table, sheet: "1"), kind: kind.code, desk)
            else {
                Issue.record("The example for \(kind.code) was taken for a card.")
                return
            }
            table[1][place] = "x-1"
            guard
                case .redirect = try await load(TextWorkbook.bytes(table, sheet: "1"), kind: kind.code, desk)
            else {
                Issue.record("The table for \(kind.code) is not understood.")
                return
            }
            // The example of another day can break rules, but each of its values can be read.
            let problems = try await newest(desk).present.refusedInOrder.flatMap(\.problems)
            #expect(problems.filter { ["D002", "D006", "V008", "V010"].contains($0.code) } == [], "\(kind.code)")
        }
    }

    @Test(arguments: Language.allCases) func anOwnTableNeedsNoChoiceOfItsKind(language: Language) async throws {
        var desk = try ClerkDesk("own-\(language.rawValue)")
        desk.language = language
        for kind in ["CR-1", "CR-2", "IN-1"] {
            let empty = try await ImportPage().show(desk.visit("import", query: ["table": kind]))
            guard case .file(_, _, let bytes) = empty else { throw CardDesk.UnexpectedReply(reply: empty) }
            let tab = try #require(try Workbook(ZipFile(bytes))).sheets[0].name
            let table = try cells(empty).map { $0.map { $0.hasPrefix("←") ? "x-" + kind : $0 } }
            guard case .page(_, _, 422) = try await load(TextWorkbook.bytes(table, sheet: "1"), desk),
                case .redirect = try await load(TextWorkbook.bytes(table, sheet: tab), desk)
            else { return _ = Issue.record("The name of the sheet does not decide about \(kind).") }
            _ = try await newest(desk)
            #expect(desk.node.checking.questions.last?.body?["form_code"] == .string(kind))
        }
    }

    @Test func theEmptyTableBeginsWithWhatEachCardNeeds() async throws {
        var desk = try ClerkDesk()
        desk.language = .ru
        let table = try cells(try await ImportPage().show(desk.visit("import", query: ["table": "CR-1"])))
        #expect(table[0].firstIndex(of: "Номер дела") ?? .max < table[0].firstIndex(of: "Адрес") ?? 0)
        let article = try #require(table[0].firstIndex(of: "Статьи: Статья"), "\(table[0])")
        #expect(table[1][article] == "кража")
    }

    /// The workbook has a filter and a hidden column. A clerk sees one of its three rows.
    @Test func hiddenRowsAndColumnsAreNamedAndNotRegistered() async throws {
        var desk = try ClerkDesk()
        desk.language = .en
        let url = Repository.root.appendingPathComponent("Tests/Samples/filtered-rows.xlsx")
        let file = FormField("file", "", file: .init(name: "list.xlsx", bytes: [UInt8](try Data(contentsOf: url))))
        let form = [file, FormField("kind", "MS-1"), FormField("do", "import")]
        _ = try await ImportPage().act(desk.visit("import", form: form))
        let check = try await newest(desk)
        #expect(check.isCheck && desk.node.count == 0)
        #expect(check.present.sound == 1 && check.present.refused.isEmpty)
        let names = ["part": check.key]
        let page = try CardDesk.content(try await ImportPart().show(desk.visit("import/" + check.key, names)))
        #expect(page.text.contains("Hidden rows are left out: no. 2, 4."))
        #expect(page.text.contains("The hidden column «priority» is left out."))
        let register = desk.visit("import/" + check.key, names, form: [FormField("do", "register")])
        _ = try await ImportPart().act(register)
        #expect(try await newest(desk).present.registered == 1)
    }

    /// Each district has a sheet. Row 3 of the second one has a wrong IIN.
    @Test func aRowIsNamedWithItsSheet() async throws {
        var desk = try ClerkDesk("sheets", on: Day(year: 2026, month: 12, day: 17))
        desk.language = .en
        _ = try await load(SampleFile.named("two-sheets.xlsx").bytes, kind: "MS-1", desk)
        let run = try await newest(desk)
        func show(_ query: [String: String]) async throws -> PageReply {
            try await ImportPart().show(desk.visit("import/" + run.key, ["part": run.key], query: query))
        }
        let page = try CardDesk.content(try await show([:])).text
        #expect(page.contains("Line 3 (sheet «Медеу»)") && page.contains("<h1>Rejected rows: 1</h1><p role=\"alert\">"))
        #expect(try cells(try await show(["file": "refused"]))[1][0].hasSuffix("Line 3 (sheet «Медеу»)"))
        guard case .file(_, _, let bytes) = try await show(["file": "numbers"]) else {
            Issue.record("There is no list of numbers.")
            return
        }
        let rows = String(decoding: bytes, as: UTF8.self).split(separator: "\r\n").map { $0.split(separator: ";") }
        #expect(rows[0].suffix(3) == ["number", "document id", "sheet"])
        #expect(
            rows.dropFirst().map { "\($0[3]) \($0[0])" } == ["Алмалы 2", "Алмалы 3", "Алмалы 4", "Медеу 2", "Медеу 4"])
        #expect(Set(rows.dropFirst().map { $0[2] }).count == 5)
    }

    /// The workbook of refused rows has no formulas, and must not have their false results instead.
    @Test func aRefusedCellIsRefusedAgainFromTheDownloadedTable() async throws {
        let desk = try ClerkDesk("formulas", on: Day(year: 2026, month: 12, day: 17))
        _ = try await load(SampleFile.named("formula-zero.xlsx").bytes, kind: "CR-1", desk)
        let run = try await newest(desk)
        let visit = desk.visit("import/" + run.key, ["part": run.key], query: ["file": "refused"])
        let table = try cells(try await ImportPart().show(visit))
        _ = try await load(TextWorkbook.bytes(table, sheet: "1"), kind: "CR-1", desk)
        let again = try await newest(desk)
        #expect(again.key != run.key && again.present.refused.count == 3 && desk.node.count == 0)
    }

    @Test func aFileThatIsNoTableIsRefusedWithoutRegisteringAnything() async throws {
        let desk = try ClerkDesk()
        for text in ["%PDF-1.7", "Сәлем!\n", "doc_id;case_no\n1;2\n"] {
            guard case .page(_, let page, 422) = try await load(text, desk) else {
                Issue.record("«\(text)» was taken.")
                return
            }
            #expect(page.text.contains("id=\"file-r\""))
        }
        #expect(desk.node.count == 0)
    }
}
