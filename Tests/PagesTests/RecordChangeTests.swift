import Contract
import Law
import Testing

@testable import Pages

struct RecordChangeTests {
    private static let values = JSONValue.members([
        "case_no": .string("263900031000017"), "region": .string("KZ-39"), "severity": .string("MINOR"),
        "victims_count": .integer(1), "reported_at": .string("2026-03-02T13:40:21Z"),
        "articles": .array([.members(["code": .string("CC-188"), "part": .string("2")])]),
        "damage.amount": .string("185000.00"), "damage.currency": .string("KZT"),
    ])

    private static func record(_ kind: String, _ values: JSONValue) -> RecordAnswer {
        RecordAnswer(
            number: nil, provisional: PreparedNode.number, kind: kind, territory: "KZ-39", state: "registered",
            fields: values, discrepancies: [], findings: [])
    }

    private let names = ["number": PreparedNode.number]

    private func desk(_ kind: String = "CR-1", _ values: JSONValue = values) throws -> CardDesk {
        let done = AcknowledgementAnswer(number: PreparedNode.number, isRepeat: false)
        let record = Self.record(kind, values)
        return try CardDesk(answers: [.showRecord: record.json, .correctRecord: done.json, .cancelRecord: done.json])
    }

    /// Returns the form to correct the record, with a reason.
    private func form(_ desk: CardDesk) async throws -> [FormField] {
        let page = try await CorrectRecord().show(desk.visit("records/correct", names))
        return BrowserForm.fields(of: try CardDesk.content(page)).changing("correction_reason", to: "ERR")
    }

    /// Sends the form and returns the changes that reached the node; nil if the page sent none.
    private func changes(_ form: [FormField], _ desk: CardDesk) async throws -> JSONValue? {
        _ = try await CorrectRecord().act(desk.visit("records/correct", names, form: form))
        return desk.node.questions.last { $0.operation == .correctRecord }?.body?["fields"]
    }

    /// Sends a form that is not saved, and returns the page to which the answer leads.
    private func refused(_ form: [FormField], _ desk: CardDesk) async throws -> HTML {
        let reply = try await CorrectRecord().act(desk.visit("records/correct", names, form: form))
        #expect(reply == .redirect("/\(desk.language.rawValue)/records/correct"))
        return try CardDesk.content(try await CorrectRecord().show(desk.visit("records/correct", names)))
    }

    @Test func theRecordsPageShowsTheWarningsOfACorrection() async throws {
        let warning = DocumentProblemAnswer(code: "V202", field: "severity", message: "", remedy: "")
        let done = AcknowledgementAnswer(number: PreparedNode.number, isRepeat: false, warnings: [warning])
        let record = Self.record("CR-1", Self.values)
        let desk = try CardDesk(answers: [.showRecord: record.json, .correctRecord: done.json])
        let form = try await form(desk).changing("victims_count", to: "2")
        let reply = try await CorrectRecord().act(desk.visit("records/correct", names, form: form))
        #expect(reply == .redirect("/kk/records/\(PreparedNode.number)?notes=V202%3Aseverity"))
        let visit = desk.visit("records", names, query: ["notes": "V202:severity"])
        let page = try CardDesk.content(RecordSheet(visit: visit, record: record, history: []).reply())
        #expect(page.text.contains("<code>V202</code>"))
    }

    @Test func onlyChangedFieldsAreSent() async throws {
        let desk = try desk()
        let page = try await CorrectRecord().show(desk.visit("records/correct", names))
        let form = BrowserForm.fields(of: try CardDesk.content(page))
            .changing("victims_count", to: "2").changing("articles.0.part", to: "3")
            .changing("correction_reason", to: "ERR")
        let reply = try await CorrectRecord().act(desk.visit("records/correct", names, form: form))
        #expect(reply == .redirect("/kk/records/" + PreparedNode.number))
        let article = { (part: String) in
            JSONValue.members(["code": .string("CC-188"), "part": .string(part)])
        }
        let changes = JSONValue.members([
            "victims_count": .string("2"),
            "articles": .members(["remove": .array([article("2")]), "add": .array([article("3")])]),
        ])
        #expect(desk.node.questions.last?.body == CorrectionRequest(reason: "ERR", fields: changes).json)
    }

    @Test func aCorrectionWithoutAChangeIsNotSent() async throws {
        let desk = try desk()
        let page = try await refused(try await form(desk), desk)
        #expect(page.text.contains("Бірде-бір өріс өзгертілмеген."))
        #expect(desk.node.questions.allSatisfy { $0.operation == .showRecord })
    }

    @Test(arguments: ["Абай 5\nкв. 3", "Абай 5\r\nкв. 3", "Абай 5\rкв. 3"])
    func aTextWithALineBreakDoesNotChangeWithAnotherField(address: String) async throws {
        let desk = try desk("CR-1", .members(["address_text": .string(address), "victims_count": .integer(1)]))
        let typed = try await form(desk).changing("victims_count", to: "2")
        #expect(typed.value("address_text") == "Абай 5\r\nкв. 3")
        #expect(try await changes(typed, desk) == .members(["victims_count": .string("2")]))
    }

    /// Almaty was at UTC+6 then, and Atyrau at UTC+5.
    @Test(arguments: [("KZ-75", "10.05.2023 00:10 +06:00"), ("KZ-23", "09.05.2023 23:10 +05:00")])
    func aTimeOfEarlierYearsIsShownByTheClocksOfItsRegion(region: String, shown: String) async throws {
        let time = "2023-05-09T18:10:00Z"
        let values = JSONValue.members([
            "region": .string(region), "reported_at": .string(time), "victims_count": .integer(1),
        ])
        let desk = try desk("CR-1", values)
        let typed = try await form(desk)
        #expect(typed.value("reported_at") == shown)
        #expect(try Spelling.time(shown) == Spelling.time(time), "the node reads it as the same time")
        #expect(
            try await changes(typed.changing("victims_count", to: "2"), desk)
                == .members(["victims_count": .string("2")]))
        let view = ClerkWords(desk.visit("records")).view(of: Self.record("CR-1", values))
        #expect(try #require(view).rows(of: values).text.contains(shown))
    }

    @Test func aCorrectionFromAnOldPageAsksBeforeItReplacesANewerValue() async throws {
        func article(_ code: String, _ part: String) -> JSONValue {
            .members(["code": .string(code), "part": .string(part)])
        }
        func record(victims: Int64, _ address: String, _ articles: [JSONValue]) throws -> CardDesk {
            let values = JSONValue.members([
                "victims_count": .integer(victims), "address_text": .string(address), "articles": .array(articles),
            ])
            return try desk("CR-1", values)
        }
        let typed = try await form(try record(victims: 1, "Абай 5", [article("CC-188", "2")]))
            .changing("victims_count", to: "3").changing("articles.0.part", to: "3")
        let corrected = try record(victims: 2, "Абай 7", [article("CC-188", "2"), article("CC-190", "1")])
        let page = try await refused(typed, corrected)
        #expect(page.text.contains("<a href=\"#f-victims_count\">") && page.text.contains("Қазіргі мәні: «2»"))
        #expect(!page.text.contains("<a href=\"#f-address_text\">"), "this officer has not changed the address")
        #expect(corrected.node.questions.allSatisfy { $0.operation == .showRecord })

        let again = BrowserForm.fields(of: page)
        #expect(again.value("victims_count") == "3" && again.value("address_text") == "Абай 7")
        #expect(again.value("correction_reason") == "ERR")
        let change = JSONValue.members([
            "remove": .array([article("CC-188", "2")]), "add": .array([article("CC-188", "3")]),
        ])
        let sent = try #require(try await changes(again, corrected))
        #expect(sent["victims_count"] == .string("3") && sent["articles"] == change && sent["address_text"] == nil)
    }

    @Test func aSecondClickOnSaveAsksNothing() async throws {
        func record(victims: Int64) throws -> CardDesk {
            try desk("CR-1", .members(["victims_count": .integer(victims)]))
        }
        let typed = try await form(try record(victims: 1)).changing("victims_count", to: "2")
        #expect(try await changes(typed, try record(victims: 2)) == .members(["victims_count": .string("2")]))
    }

    /// Three settlements are called Aktau.
    @Test func aSettlementWithoutARegionStaysWhenAnotherFieldChanges() async throws {
        let desk = try desk(
            "CR-2", .members(["repeat": .bool(false), "person.residence.settlement": .integer(610_612)]))
        let typed = try await form(desk)
        #expect(typed.value("person.residence.settlement") == "610612")
        #expect(try await changes(typed.changing("repeat", to: "true"), desk) == .members(["repeat": .string("true")]))
    }

    @Test func anAmountWithThreeDecimalsIsSentAsTheNodeReadsIt() async throws {
        func drug(_ substance: String, _ amount: String) -> JSONValue {
            .members(["substance": .string(substance), "amount": .string(amount), "measure": .string("G")])
        }
        let stored = [drug("герион", "5.000"), drug("гашиш", "0.250"), drug("марихуана", "12000.500")]
        let desk = try desk("CR-3", .members(["evidence_drugs": .array(stored)]))
        let typed = try await form(desk)
        #expect((0...2).map { typed.value("evidence_drugs.\($0).amount") } == ["5.000", "0,250", "12000,500"])
        let change = JSONValue.members([
            "remove": .array([stored[0]]), "add": .array([drug("героин", "5.000")]),
        ])
        let changes = try await changes(typed.changing("evidence_drugs.0.substance", to: "героин"), desk)
        #expect(changes == .members(["evidence_drugs": change]))
    }

    /// The page ticks "not known" for a stored "unknown", and a clerk who types the name can overlook that.
    @Test func aNameTypedBesideATickedBoxIsNotLost() async throws {
        var desk = try desk(
            "CR-2", .members(["person.surname": .string("unknown"), "status": .string("SUSP"), "repeat": .bool(false)]))
        desk.language = .ru
        let typed = try await form(desk).changing("person.surname", to: "Омарова").changing("repeat", to: "true")
        #expect(typed.value("person.surname~unknown") == "unknown")
        let page = try await refused(typed, desk)
        #expect(page.text.contains("В поле «Фамилия» есть ответ, но отмечено и «неизвестно»."))
        #expect(page.text.contains("<a href=\"#f-person-surname\">"))
        #expect(BrowserForm.fields(of: page).value("person.surname") == "Омарова")
        #expect(desk.node.questions.allSatisfy { $0.operation == .showRecord })

        let changes = try await changes(typed.filter { $0.name != "person.surname~unknown" }, desk)
        #expect(changes == .members(["repeat": .string("true"), "person.surname": .string("Омарова")]))
    }

    @Test func aNewCardWithAnAnswerBesideATickedBoxIsNotRegistered() async throws {
        let desk = try CardDesk(on: Day(year: 2026, month: 3, day: 10))
        let form = BrowserForm.fields(of: try desk.page("CR-3", typed: try desk.example("CR-3")))
            .changing("per_person.0.birth_date~unknown", to: "unknown")
        let reply = try await NewCard().act(desk.newCard("CR-3", form: form.pressing("register")))
        #expect(try CardDesk.content(reply).text.contains("<a href=\"#f-per_person\">"))
        #expect(desk.node.questions.isEmpty)
    }

    @Test func aCancellationNeedsAReason() async throws {
        let desk = try desk()
        #expect(
            try await CancelRecord().act(desk.visit("records/cancel", names)) == .redirect("/kk/records/cancel"))
        let empty = try await CancelRecord().show(desk.visit("records/cancel", names))
        #expect(try CardDesk.content(empty).text.contains("Себебі көрсетілмеген."))
        let form = [FormField("correction_reason", "DUP")]
        _ = try await CancelRecord().act(desk.visit("records/cancel", names, form: form))
        #expect(desk.node.questions.last?.body == CancelRequest(reason: "DUP").json)
    }

    @Test func theNextCardOfACaseBeginsWithItsCaseAndPlace() async throws {
        let desk = try desk()
        let visit = desk.newCard("CR-2", query: ["after": PreparedNode.number])
        let form = BrowserForm.fields(of: try CardDesk.content(try await NewCard().show(visit)))
        #expect(form.value("case_no") == "263900031000017")
        #expect(form.value("offence") == PreparedNode.number)
    }

    @Test func aCardRefersToAnotherByTheNumberOfItsRecord() async throws {
        let desk = try CardDesk(on: Day(year: 2026, month: 3, day: 5))
        let form = BrowserForm.fields(of: try desk.page("CR-2", typed: try desk.example("CR-2")))
            .changing("offence", to: PreparedNode.number)
        _ = try await NewCard().act(desk.newCard("CR-2", form: form.pressing("live")))
        #expect(desk.node.questions.map(\.operation) == [.submitDocuments])
        _ = try await NewCard().act(desk.newCard("CR-2", form: form.pressing("register")))
        #expect(desk.node.questions.last?.body?["offence"] == .string(PreparedNode.number))
    }

    @Test(arguments: [("KZ-39/page-abc", "2026/00000007"), (PreparedNode.number, nil)])
    func aRecordShowsAReferenceAsANumberWithALink(text: String, number: String?) throws {
        var record = RecordAnswer(
            number: nil, provisional: "KZ-39/2026/CR-2/000001-P", kind: "CR-2", territory: "KZ-39", state: "registered",
            fields: .members(["offence": .string(text)]), discrepancies: [], findings: [])
        if let number { record.references = [.init(field: "offence", number: number)] }
        let (visit, shown) = (try desk().visit("records"), number ?? text)
        let page = try CardDesk.content(RecordSheet(visit: visit, record: record, history: []).reply()).text
        #expect(page.contains("<a href=\"/kk/records/\(shown)\">\(shown)</a>") && !page.contains("page-abc"))
        #expect(ClerkWords(visit).view(of: record)?.text(.string(text), at: "offence") == shown, "the paper has this")
    }

    @Test(arguments: Language.allCases) func aRecordIsShownInTheWordsOfEachLanguage(_ language: Language) throws {
        var desk = try desk()
        desk.language = language
        let edition = desk.catalogue.newest
        let kind = try #require(edition.kind("CR-1"))
        let view = CardView(kind, edition: edition, visit: desk.visit("records"))
        let rows = view.rows(of: Self.values, notes: ["severity": "<p>note</p>"]).text
        let severity = try #require(edition.codeList("severity")?.code("MINOR")).labels[language].capitalizedFirst
        #expect(rows.contains(severity))
        #expect(rows.contains("02.03.2026 18:40"))
        #expect(rows.contains("<div class=\"margin\"><p>note</p></div>"))
        #expect(view.sections(of: Self.values).text.contains(kind.field(path: "severity")?.labels[language] ?? "–"))
    }
}
