import Contract
import Law
import Sheets
import Testing

@testable import Pages

struct ListPagesTests {
    private static let entries = JSONValue.values([
        AccountAnswer(type: "3", number: "3/2026/00000007", state: "WANTED", subject: "=1+1", basis: [])
    ])

    @Test func aFullWorkbookSaysThatItIsIncomplete() throws {
        var book = RegisterWorkbook(try Catalogue.embedded(), .en, filter: ["type": "3"], after: nil, on: Day(20_500))
        book.rowLimit = 2
        try book.add(ListPage(Self.entries, next: "a", total: 3))
        #expect(book.nextQuery?["after"] == "a")
        try book.add(ListPage(Self.entries, next: "b"))
        #expect(book.nextQuery == nil)
        let cells = try #require(try Workbook(ZipFile(book.bytes))).sheets[0].rows.flatMap(\.texts)
        #expect(cells.contains("Total entries: 2 / 3") && cells.contains { $0.hasPrefix("INCOMPLETE") })
        #expect(cells.count { $0 == "=1+1" } == 2)
    }

    @Test func theNextPageRepeatsTheFilterAndTheReasons() async throws {
        let session = NationSession(node: PreparedNode([.listAccounts: Self.entries]), language: .en, login: "pages")
        let form = ["basis": "case 1", "purpose": "check", "state": "WANTED", "limit": "1"]
        let html = try await session.send("accounts/{type}", form, names: ["type": "3"]).html
        let next = try #require(html.split(separator: "The list continues").dropFirst().first)
        for (name, value) in form { #expect(next.contains("name=\"\(name)\" value=\"\(value)\"")) }
    }

    private static let clear = WantedListAnswer.Row(wanted: WantedAnswer(searches: []))

    @Test func aRefusedRowIsAskedAgainAndOnlyAHitCounts() throws {
        let text = "Name;IIN;Passport\nLi Anna;850707100017;111\nKim Oleg;;111\nLi;;\n"
        var check = PersonListCheck(try PersonList.rows(in: Array(text.utf8)), basis: "case 1", purpose: "check")
        let refusals = ["document", "document", "birth"].map { WantedListAnswer.Row(refusal: .invalid("", field: $0)) }
        check.add(WantedListAnswer(rows: refusals, freshness: []))
        #expect(
            check.nextRequest()?.rows.map { [$0.surname, $0.document] } == [["Li Anna", nil], ["Kim Oleg", nil]])
        let entry = SubjectAnswer.Account(type: "3", number: "3/2026/00000007", state: "WANTED")
        let hit = WantedListAnswer.Row(wanted: WantedAnswer(searches: [.init(entry, of: "17", isMeant: true)]))
        check.add(WantedListAnswer(rows: [hit, Self.clear], freshness: []))
        #expect(check.nextRequest() == nil && check.failure == nil)
        #expect(check.results.map { $0.wanted?.state } == [.wanted, nil, nil])
        #expect(!check.results.contains { $0.isChecked })
    }

    @Test func aRowIsClearedOnlyUnderAllItsNames() throws {
        let rows = try PersonList.rows(in: Array("Surname;First name;Former surname\nKim;Anna;Li".utf8))
        var check = PersonListCheck(rows, basis: "case 1", purpose: "check", batch: 1)
        check.add(WantedListAnswer(rows: [Self.clear], freshness: []))
        #expect(check.results[0].wanted == nil && check.nextRequest()?.rows.map(\.surname) == ["Li"])
        let entry = SubjectAnswer.Account(type: "3", number: "3/2026/00000007", state: "WANTED")
        let hit = WantedListAnswer.Row(wanted: WantedAnswer(searches: [.init(entry, of: "17", isMeant: true)]))
        check.add(WantedListAnswer(rows: [hit], freshness: []))
        #expect(check.results.map { $0.wanted?.state } == [.wanted] && check.results[0].isChecked)
    }

    @Test(arguments: [(20, 500), (600, 100)]) func aRequestStaysBelowTheLimitOfTheNode(letters: Int, least: Int) throws
    {
        let name = String(repeating: "Ә", count: letters)
        let row = PersonRow(
            line: 1, label: "",
            facts: [
                .iin: "850707100017", .surname: name, .name: "Ержан", .patronymic: "Болатұлы", .birth: "1985-07-07",
            ])
        let check = PersonListCheck(Array(repeating: row, count: 600), basis: "case 1", purpose: "check")
        let request = try #require(check.nextRequest())
        #expect(
            request.rows.count >= least && request.bytes.count <= Contract.Operation.checkWantedList.row.requestBytes)
    }

    @Test(arguments: ["no-line", "timed-out"]) func onlyAnOfflineOfficeGetsTheRestOfAList(code: String) throws {
        let rows = try PersonList.rows(in: Array(String(repeating: "850707100017\n", count: 3).utf8))
        var check = PersonListCheck(rows, basis: "case 1", purpose: "check", batch: 1)
        check.add(WantedListAnswer(rows: [Self.clear], freshness: []))
        let outage = ProblemAnswer(code: code, status: 503, title: "", detail: "")
        check.add(WantedListAnswer(rows: [.init(refusal: outage)], freshness: []))
        #expect((check.nextRequest() != nil) == (code == "no-line") && check.failure == outage)
        #expect(check.results.map(\.isChecked) == [true, false, false])
    }

    @Test(arguments: [false, true]) func anUploadListsUncheckedRowsFirstAndGoesOnAfterDamage(isDamaged: Bool)
        async throws
    {
        let damage = ProblemAnswer(code: "damaged", status: 500, title: "", detail: "", problems: [])
        let answer = WantedListAnswer(
            rows: [isDamaged ? .init(refusal: damage) : Self.clear, Self.clear], freshness: [])
        let node = PreparedNode([.checkWantedList: answer.json])
        let text = "IIN;Phone\n850707100017;1\n<b>;\n900101300017;\n"
        let file = FormField.File(name: "a.csv", bytes: Array(text.utf8))
        var visit = Visit(
            language: .en, path: "persons/list",
            form: [FormField("basis", "case 1"), FormField("purpose", "check"), FormField("file", "", file: file)],
            visitor: Visitor(login: "a", name: "A", role: .supervisor, territory: nil, place: nil), formToken: "t",
            node: node, catalogue: try Catalogue.embedded(), now: 1_797_854_400_000)
        guard case .redirect(let address) = try await PersonListPage().act(visit) else {
            throw ContractError("A redirect is expected.")
        }
        visit.query["answer"] = address.split(separator: "=").last.map(String.init)
        let html = try CardDesk.content(try await PersonListPage().show(visit)).text
        let summary = isDamaged ? "NOT CHECKED: 2 · Not wanted: 1" : "NOT CHECKED: 1 · Not wanted: 2"
        #expect(html.contains(summary) && html.contains("&lt;b&gt;"))
        #expect(html.contains("Columns not compared: «Phone»"))
        #expect(node.questions.count == 1)
    }
}
