import Contract
import Law
import Testing

@testable import Pages

/// Reads each page about cards in all languages.
struct CardPageTests {
    private func desk(_ language: Language) throws -> CardDesk {
        let record = RecordAnswer(
            number: nil, provisional: PreparedNode.number, kind: "CR-1", territory: "KZ-39", state: "registered",
            fields: .members(["severity": .string("MINOR")]), discrepancies: [], findings: [])
        let line = RecordListAnswer.Line(
            number: nil, provisional: PreparedNode.number, kind: "CR-1", territory: "KZ-39", state: "registered")
        let list = RecordListAnswer(records: [line], next: nil)
        var desk = try CardDesk(answers: [.showRecord: record.json, .listRecords: list.json])
        desk.language = language
        return desk
    }

    @Test(arguments: [
        (Language.en, "The card is registered"), (.kk, "Карточка тіркелді"), (.ru, "Карточка зарегистрирована"),
    ])
    func aRegisteredCardShowsItsNumberItsNotesAndTheNextSteps(_ language: Language, _ title: String) async throws {
        let desk = try desk(language)
        let names = ["kind": "CR-1", "number": PreparedNode.number]
        let query = ["notes": "V204:registered_at", "form": "page-abcdefghijklmnopqrst"]
        let visit = desk.visit("cards", names, query: query)
        let page = try CardDesk.content(try await RegisteredCard().show(visit)).text
        #expect(page.contains(title) && page.contains(">" + PreparedNode.number + "<"))
        let rule = try #require(desk.catalogue.newest.rule("V204"))
        let note: HTML = "\(CardRemarks.sentence(rule.message[language]))"
        #expect(page.contains(note.text))
        #expect(page.contains("/cards/CR-2?after=KZ-39%2F2026"))
        #expect(page.contains("/records/\(PreparedNode.number)/paper\""), "the paper to sign is one click away")
    }

    @Test func anAddressWithAnyOtherTextShowsNoRegisteredNumber() async throws {
        let desk = try desk(.kk)
        let form = ["form": "page-abcdefghijklmnopqrst"]
        for (text, query) in [("Ахметов", [:]), ("KZ-39/2026/CR-1/000418-P", form), (PreparedNode.number, [:])] {
            let reply = try await RegisteredCard().show(
                desk.visit("cards", ["kind": "CR-1", "number": text], query: query))
            #expect(reply == .redirect("/kk/records/" + PercentCoding.encode(text, keepSlashes: true)))
        }
    }

    @Test(arguments: [(Language.en, "Correct the record"), (.kk, "Жазбаны түзету"), (.ru, "Исправить запись")])
    func aRecordCanBeCorrectedInEachLanguage(_ language: Language, _ title: String) async throws {
        let visit = try desk(language).visit("records", ["number": PreparedNode.number])
        let page = try CardDesk.content(try await CorrectRecord().show(visit))
        #expect(page.text.contains(title))
        #expect(BrowserForm.fields(of: page).value("severity") == "MINOR")
    }

    @Test(arguments: [(Language.en, "Cancel the record"), (.kk, "Жазбаның күшін жою"), (.ru, "Аннулировать запись")])
    func aRecordCanBeCancelledInEachLanguage(_ language: Language, _ title: String) async throws {
        let visit = try desk(language).visit("records", ["number": PreparedNode.number])
        let page = try CardDesk.content(try await CancelRecord().show(visit)).text
        let correction = Labels(en: "Reason of the correction", kk: "Түзету себебі", ru: "Причина исправления")
        #expect(page.contains(title) && page.contains("name=\"correction_reason\""))
        #expect(!page.contains(correction[language]), "the page asks for the reason of the cancellation")
    }

    @Test(arguments: [(Language.en, "Zero report"), (.kk, "Нөлдік есеп"), (.ru, "Нулевой отчёт")])
    func aZeroReportCanBeSentInEachLanguage(_ language: Language, _ title: String) async throws {
        let visit = try desk(language).visit("cards/WN-1/zero", ["kind": "WN-1"])
        let page = try CardDesk.content(try await ZeroReport().show(visit))
        #expect(page.text.contains(title))
        #expect(CodeNames.name(.act, "zero")[language] == title.lowercased(), "the history has the same name")
        let field = try #require(CardDraft(visit, kind: "WN-1").layout.ofZeroReport.first)
        #expect(BrowserForm.fields(of: page).value(field.path) == "2026-11")
        let month = [Language.en: "November 2026", .kk: "2026 жылғы қараша", .ru: "Ноябрь 2026"][language] ?? ""
        #expect(page.text.contains("<option value=\"2026-11\" selected>\(month)</option>"))
    }
}
