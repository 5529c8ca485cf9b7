import Contract
import Law
import Testing

@testable import Pages

/// Searches for records, and reads the addresses that a browser would keep.
struct RecordSearchTests {
    private static let iin = "850707100017"

    private static let found = RecordListAnswer(
        records: [
            .init(
                number: "2026/00000123", provisional: PreparedNode.number, kind: "CR-1", territory: "KZ-39",
                state: "accounted", at: "2026-03-02T13:40:00Z", sender: "POL-KZ-39", document: "cr1-000017",
                caseNumber: "263900031000017")
        ], next: "77")

    private func search(
        _ text: String, finding answer: RecordListAnswer = found, _ language: Language = .kk
    ) async throws -> PageReply {
        var desk = try ClerkDesk("search", answers: [.listRecords: answer.json])
        desk.language = language
        let form = BrowserForm.fields(of: try CardDesk.content(try await RecordList().show(desk.visit("records"))))
        return try await RecordList().act(desk.visit("records", form: form.changing("find", to: text)))
    }

    @Test func theFormsOfTheListAndOfTheDeskPutNothingIntoTheAddress() async throws {
        let desk = try ClerkDesk(answers: [.listRecords: Self.found.json])
        for page in [RecordList() as any Page, Desk()] {
            let content = try CardDesk.content(try await page.show(desk.visit(page.path))).text
            #expect(content.contains("<form method=\"post\" action=\"/kk/records\""))
            #expect(!content.contains("<form action"))
        }
    }

    @Test func theNumberOfACaseLeadsToAnAddressThatCanBeKept() async throws {
        #expect(try await search("263900031000017") == .redirect("/kk/records?find=263900031000017"))
        #expect(try await search("3910-26-00-2/77") == .redirect("/kk/records?find=3910-26-00-2%2F77"))
        #expect(try await search("") == .redirect("/kk/records"))
        #expect(try await search(" 2026/00000123 ") == .redirect("/kk/records/2026/00000123"))
        #expect(
            try await search(PreparedNode.number) == .redirect("/kk/records/\(PreparedNode.number)"))
        #expect(
            try await search("№ кz–39 / 2026 / cr–1 / 000417–р") == .redirect("/kk/records/\(PreparedNode.number)"))
    }

    @Test(arguments: Language.allCases) func aPersonsNumberOrNameStaysOutOfEveryAddress(language: Language) async throws
    {
        let nothing = RecordListAnswer(records: [], next: nil)
        for text in [Self.iin, "850707 100 017", "Ахметов", "Ахметов/Ерлан", "2026/\(Self.iin)"] {
            let page = try CardDesk.content(try await search(text, finding: nothing, language)).text
            #expect(page.contains("value=\"\(text)\""))
            #expect(!page.contains("find="))
        }
        // A sender can have used the IIN as the number of its document.
        let page = try CardDesk.content(try await search(Self.iin, language)).text
        #expect(page.contains(PreparedNode.number) && !page.contains("find="))
    }

    @Test func anOldAddressWithTheNumberOfAPersonLosesIt() async throws {
        let desk = try ClerkDesk(answers: [.listRecords: Self.found.json])
        let visit = desk.visit("records", query: ["find": Self.iin, "kind": "CR-1"])
        #expect(try await RecordList().show(visit) == .redirect("/kk/records?kind=CR-1"))
        #expect(desk.node.checking.questions.isEmpty)
        #expect(RecordSearch.address(finding: Self.iin, visit) == nil)
    }

    @Test func aDayThatCannotBeReadIsShownAgain() async throws {
        let desk = try ClerkDesk(answers: [.listRecords: Self.found.json])
        let visit = desk.visit("records", form: [FormField("find", ""), FormField("day", "32.13")])
        let page = try CardDesk.content(try await RecordList().act(visit)).text
        #expect(page.contains("value=\"32.13\" aria-invalid=\"true\"") && page.contains("id=\"day-r\""))
    }

    @Test func anUnfinishedSearchOffersToContinue() async throws {
        let unfinished = RecordListAnswer(records: [], next: "77")
        let page = try CardDesk.content(try await search("Ахметов", finding: unfinished, .en)).text
        #expect(page.contains("not finished") && page.contains("name=\"after\" value=\"77\""))
        #expect(!page.contains("Nothing was found") && !page.contains("find="))
    }
}
