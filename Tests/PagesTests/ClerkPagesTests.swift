import Contract
import Law
import Testing

@testable import Pages

struct ClerkPagesTests {
    private static let number = PreparedNode.number

    private static let disputed = DiscrepancyAnswer(
        number: nil, provisional: number, kind: "CR-1", territory: "KZ-39", field: "victims_count",
        values: [
            .init(
                value: .integer(2), isShown: true, author: "KZ-39", sender: "POL-KZ-39", document: number,
                at: "2026-03-02T13:40:00Z", isClockSuspect: false),
            .init(
                value: .integer(3), isShown: false, author: "centre", sender: "GP-KZ", document: number,
                at: "2026-03-02T14:40:00Z", isClockSuspect: true),
        ])

    private static let records = RecordListAnswer(
        records: [
            .init(
                number: "2026/00000123", provisional: number, kind: "CR-1", territory: "KZ-39", state: "accounted",
                at: "2026-03-02T13:40:00Z", sender: "POL-KZ-39", document: "cr1-000017",
                caseNumber: "263900031000017")
        ], next: "77")

    private static func finding(_ code: String, _ severity: String, days: UInt64) -> FindingAnswer {
        FindingAnswer(
            code: code, severity: severity, message: "", territory: "KZ-39", body: "POL-KZ-39", kind: "CR-1",
            number: "2026/00000123", field: "registration_no", other: "POL-KZ-39/cr1-000018", raised: "2026-03-02",
            withdrawn: nil, days: days)
    }

    private static func document(
        _ act: String, _ written: JSONValue, replacing former: JSONValue = .null, at: String
    ) -> HistoryAnswer {
        var document = HistoryAnswer(
            act: act, number: number, author: "KZ-39", sender: "POL-KZ-39", document: "cr1-000017", at: at,
            isClockSuspect: false, reason: act == "correct" ? "ERR" : "", written: written, removed: .object([]))
        document.replaced = former
        return document
    }

    private static let history = [
        document("register", .members(["victims_count": .integer(1)]), at: "2026-03-02T13:40:00Z"),
        document(
            "correct", .members(["victims_count": .integer(2), "official": .string("officer:a.omarova")]),
            replacing: .members(["victims_count": .integer(1)]), at: "2026-03-02T14:40:00Z"),
    ]

    private static let record = RecordAnswer(
        number: nil, provisional: number, kind: "CR-1", territory: "KZ-39", state: "registered",
        fields: .members(["case_no": .string("<b>17</b>"), "victims_count": .integer(2)]),
        discrepancies: [disputed],
        findings: [DocumentProblemAnswer(code: "V202", field: "victims_count", message: "", remedy: "")])

    private static let answers: [Contract.Operation: JSONValue] = [
        .listRecords: records.json, .showRecord: record.json, .showHistory: .values(history),
        .listDiscrepancies: DiscrepancyListAnswer(discrepancies: [disputed], next: nil).json,
        .showDiscrepancy: disputed.json,
        .resolveDiscrepancy: AcknowledgementAnswer(number: number, isRepeat: false).json,
        .listFindings: .values([finding("V205", "warning", days: 9), finding("V202", "error", days: 2)]),
        .listReconciliation: .values([] as [FindingAnswer]),
        .showDesk: DeskAnswer(lines: [.init(.findings, count: 3, since: "2026-01-15")]).json,
        .showTerritory: {
            var own = OwnTerritoryAnswer(
                territory: "KZ-39", isConnected: false, since: "2026-03-02T13:40:00Z", waiting: 1500,
                owed: [.init(sender: "POL-KZ-39", name: "Полиция", kind: "WN-1", period: "2026-02")])
            own.waitingDocuments = 1204
            return own.json
        }(),
    ]

    private func content(_ page: any Page, _ visit: Visit) async throws -> String {
        try CardDesk.content(try await page.show(visit)).text
    }

    private func desk(_ language: Language, _ login: String = #function) throws -> ClerkDesk {
        var desk = try ClerkDesk(login, answers: Self.answers)
        desk.language = language
        return desk
    }

    @Test(arguments: Language.allCases) func theDeskSaysWhatWaits(language: Language) async throws {
        let desk = try desk(language)
        let page = try await content(Desk(), desk.visit(""))
        #expect(page.contains(language == .en ? "1,204" : "1\u{A0}204"))
        #expect(page.contains("href=\"/\(language.rawValue)/findings\"") && page.contains("15.01.2026"))
        #expect(page.contains("cards/WN-1?sender=POL-KZ-39\""))
        #expect(page.contains("cards/WN-1/zero?period=2026-02&amp;sender=POL-KZ-39\""))
        #expect(page.contains(Self.number))
        // Counting the work of a day must write no line about a person to the journal.
        #expect(!desk.node.checking.questions.contains { $0.operation == .listDiscrepancies })
    }

    @Test(arguments: Language.allCases) func recordsAreListedAndFound(language: Language) async throws {
        let desk = try desk(language)
        let page = try await content(RecordList(), desk.visit("records", query: ["kind": "CR-1", "day": "2.3.2026"]))
        #expect(page.contains("02.03.2026 18:40"))
        #expect(page.contains("after=77&amp;day=02.03.2026&amp;kind=CR-1"))
        #expect(desk.node.checking.questions.last?.query["day"] == "2026-03-02")
        let found = try await RecordList().show(desk.visit("records", query: ["find": " 2026/00000123 "]))
        #expect(found == .redirect("/\(language.rawValue)/records/2026/00000123"))
    }

    @Test func aValueInATableHasTheNameOfItsColumnOnANarrowScreen() async throws {
        let page = try await content(RecordList(), try desk(.kk).visit("records"))
        #expect(page.contains("<td data-name=\"Іс\">263900031000017</td><td data-name=\"Күйі\">"))
        #expect(page.contains("<td data-name=\"Тіркелген уақыты\" class=\"num\">"))
        let row: HTML = "<tr><td>1</td><th>2</th><td>3</td><td colspan=\"2\">4</td></tr>"
        let named = "<tr><td data-name=\"A\">1</td><th>2</th><td data-name=\"C\">3</td><td colspan=\"2\">4</td></tr>"
        #expect(row.namingCells(["A", "B", "C", "D"]).text == named)
    }

    @Test(arguments: Language.allCases) func aRecordShowsItsValuesAndWhatTheyWere(language: Language) async throws {
        let desk = try desk(language)
        let visit = desk.visit("records/\(Self.number)", ["number": Self.number])
        let page = try await content(RecordPage(), visit)
        #expect(page.contains("&lt;b&gt;17&lt;/b&gt;"))
        #expect(page.contains(": 1 ("))
        #expect(page.contains("discrepancies/\(Self.number)?field=victims_count"))
        #expect(page.contains("records/\(Self.number)/correct#f-victims_count"))
        #expect(page.contains("records/\(Self.number)/paper"))
        #expect(desk.node.checking.questions.allSatisfy { $0.query["purpose"]?.isEmpty == false })
    }

    @Test(arguments: Language.allCases) func aRecordIsPrintedAsAPaperToSign(language: Language) async throws {
        let desk = try desk(language)
        let visit = desk.visit("records/\(Self.number)/paper", ["number": Self.number])
        let page = try await content(RecordPaperPage(), visit)
        #expect(page.contains("<article class=\"panel letter\" lang=\"\(language.rawValue)\">"))
        #expect(page.contains("&lt;b&gt;17&lt;/b&gt;"))
        #expect(page.contains(">2. \(RecordSheet.differ[language]) 2; 3"), "a disputed value is not signed unseen")
        #expect(page.contains("<div class=\"signature\"><h3>\(OfficialPaper.signature[language])</h3>"))
        #expect(page.ranges(of: "class=\"room\"").count == 3, "room for name, signature and date, but no addressee")
        #expect(desk.node.checking.questions.allSatisfy { $0.query["purpose"]?.isEmpty == false })
    }

    @Test func aSupervisorGivesBasisAndPurposeOnce() async throws {
        var desk = try desk(.ru)
        desk.role = .supervisor
        func visit(_ form: [FormField] = []) -> Visit {
            desk.visit("records/\(Self.number)", ["number": Self.number], form: form)
        }
        let form = BrowserForm.fields(of: try CardDesk.content(try await RecordPage().show(visit())))
        #expect(desk.node.checking.questions.isEmpty)
        guard case .page(_, _, 422) = try await RecordPage().act(visit(form.pressing("reading"))) else {
            Issue.record("Empty reasons were taken.")
            return
        }
        let filled = form.changing("reading-basis", to: "дело 75-1").changing("reading-purpose", to: "проверка")
        let reply = try await RecordPage().act(visit(filled.pressing("reading")))
        #expect(reply == .redirect("/ru/records/\(Self.number)"))
        _ = try await RecordPage().show(visit())
        let asked = try #require(desk.node.checking.questions.first)
        #expect(asked.query == ["basis": "дело 75-1", "purpose": "проверка"])
    }

    @Test func aRegistrarCanListTheRecordsOfAClosedBody() async throws {
        let page = try await content(RecordList(), desk(.en).visit("records"))
        #expect(page.contains("name=\"territory\"><option value=\"\" selected>Kostanay Region</option>"))
        #expect(page.contains("<option value=\"KZ-10\">") && !page.contains("<option value=\"KZ-39\">"))
    }

    @Test func aRegistrarGivesABasisIfTheCentreDemandsOneOfEverybody() async throws {
        let desk = try desk(.en)
        func visit(_ form: [FormField] = []) -> Visit {
            var visit = desk.visit("records/\(Self.number)", ["number": Self.number], form: form)
            visit.demandsBasis = true
            return visit
        }
        let form = BrowserForm.fields(of: try CardDesk.content(try await RecordPage().show(visit())))
        #expect(desk.node.checking.questions.isEmpty, "the node would refuse the look")
        let filled = form.changing("reading-basis", to: "case 75-1").changing("reading-purpose", to: "check")
        _ = try await RecordPage().act(visit(filled.pressing("reading")))
        _ = try await RecordPage().show(visit())
        #expect(desk.node.checking.questions.first?.query == ["basis": "case 75-1", "purpose": "check"])
    }

    @Test(arguments: Language.allCases) func aDiscrepancyIsDecided(language: Language) async throws {
        let desk = try desk(language)
        let list = try await content(FindingList(), desk.visit("findings", query: ["of": "discrepancies"]))
        #expect(list.contains("discrepancies/\(Self.number)?field=victims_count"))
        func visit(_ form: [FormField] = []) -> Visit {
            desk.visit(
                "discrepancies/\(Self.number)", ["number": Self.number], query: ["field": "victims_count"], form: form)
        }
        let form = BrowserForm.fields(of: try CardDesk.content(try await DiscrepancyPage().show(visit())))
        guard case .page(_, _, 400) = try await DiscrepancyPage().act(visit(form)) else {
            Issue.record("A decision without a choice was taken.")
            return
        }
        let chosen = form.changing("choice", to: "2").changing("correction_reason", to: "ERR")
        #expect(
            try await DiscrepancyPage().act(visit(chosen)) == .redirect("/\(language.rawValue)/records/\(Self.number)"))
        let other = form.changing("choice", to: "other").changing("victims_count", to: "4")
            .changing("correction_reason", to: "ERR")
        _ = try await DiscrepancyPage().act(visit(other))
        let sent = desk.node.checking.questions.filter { $0.operation == .resolveDiscrepancy }.compactMap(\.body)
        #expect(try sent.map { try ResolveRequest(json: $0).value } == [.integer(3), .string("4")])
    }

    @Test func aChoiceFromAnEarlierListOfValuesIsAskedForAgain() async throws {
        func visit(_ desk: ClerkDesk, _ form: [FormField] = []) -> Visit {
            desk.visit(
                "discrepancies/\(Self.number)", ["number": Self.number], query: ["field": "victims_count"], form: form)
        }
        let opened = try await DiscrepancyPage().show(visit(try desk(.kk)))
        let chosen = BrowserForm.fields(of: try CardDesk.content(opened))
            .changing("choice", to: "1").changing("correction_reason", to: "ERR")
        var disputed = Self.disputed
        disputed.values.insert(disputed.values[0], at: 0)
        disputed.values[0].value = .integer(5)
        let later = try ClerkDesk(answers: Self.answers.merging([.showDiscrepancy: disputed.json]) { $1 })
        func decisions() -> [JSONValue?] {
            later.node.checking.questions.filter { $0.operation == .resolveDiscrepancy }.map { $0.body?["value"] }
        }
        let page = try CardDesk.content(try await DiscrepancyPage().act(visit(later, chosen)))
        #expect(page.text.contains("мәндер өзгерді") && decisions().isEmpty)
        let again = BrowserForm.fields(of: page)
        #expect(again.value("choice") == nil && again.value("correction_reason") == "ERR")
        _ = try await DiscrepancyPage().act(visit(later, again.changing("choice", to: "2")))
        #expect(decisions() == [.integer(2)])
    }

    @Test(arguments: Language.allCases) func findingsAreGroupedByRuleWithErrorsFirst(language: Language) async throws {
        let desk = try desk(language)
        let page = try await content(FindingList(), desk.visit("findings"))
        let error = try #require(page.firstRange(of: "<code>V202</code>"))
        let warning = try #require(page.firstRange(of: "<code>V205</code>"))
        #expect(error.lowerBound < warning.lowerBound)
        #expect(page.contains("records?find=cr1-000018"))
        let none = try await content(FindingList(), desk.visit("findings", query: ["of": "missing"]))
        #expect(!none.contains("<table"))
    }

    @Test(arguments: Language.allCases) func lateCardsAreCountedAndAreNoFindings(language: Language) async throws {
        let line = PunctualityAnswer(
            territory: "KZ-39", sender: "POL-KZ-39", name: "Полиция", cards: 1_572, late: 1_548)
        var desk = try ClerkDesk(answers: [
            .listDueReports: .array([]), .listPunctuality: .values([line]), .listFindings: .values([FindingAnswer]()),
        ])
        desk.language = language
        let page = try await content(DueDates(), desk.visit("due"))
        #expect(page.contains("Полиция") && page.contains(language == .en ? ">1,548<" : ">1\u{A0}548<"))
        #expect(desk.node.checking.questions.last?.query == ["period": "2026-03"])
        let findings = try await content(FindingList(), desk.visit("findings"))
        #expect(findings.contains("href=\"/\(language.rawValue)/due#senders\""))
    }

    @Test func theLeagueBeginsWithTheWorstSenderAndCountsOwedCards() async throws {
        let counts = [
            PunctualityAnswer(territory: "KZ-39", sender: "COURT-KZ-39", name: "Court", cards: 9, late: 0),
            PunctualityAnswer(
                territory: "KZ-39", sender: "POL-KZ-39", name: "Police", cards: 100, late: 10, refused: 37),
        ]
        let owed = MissingAnswer(
            sender: "AKIM-KZ-39", name: "Akimat", kind: "RF-1", period: "2026-02", code: "V015", severity: "warning",
            message: "", remedy: "")
        var desk = try ClerkDesk(answers: [
            .listDueReports: .array([]), .listPunctuality: .values(counts), .listMissing: .values([owed]),
            .listFindings: .values([FindingAnswer]()),
        ])
        (desk.language, desk.role) = (.en, .supervisor)
        let page = try await content(DueDates(), desk.visit("due", query: ["period": "2026-02"]))
        let places = try ["Akimat", "Police", "Court"].map { try #require(page.firstRange(of: $0)).lowerBound }
        #expect(places == places.sorted())
        #expect(
            page.contains(">0\u{A0}%</td>") && page.contains(">90\u{A0}%</td>") && page.contains(">100\u{A0}%</td>"))
        let cells = "<td data-name=\"Cards\">100</td><td data-name=\"Late\">10</td><td data-name=\"Rejected\">37</td>"
        #expect(page.contains(cells), "refused cards are shown, too")
        #expect(["2026-Q1", "2025"].allSatisfy { page.contains("value=\"\($0)\"") }, "quarters and years have leagues")
        #expect(page.contains("href=\"/en/findings?body=POL-KZ-39\""))
        _ = try await content(FindingList(), desk.visit("findings", query: ["body": "POL-KZ-39"]))
        #expect(desk.node.checking.questions.last?.query["body"] == "POL-KZ-39")
        desk.role = .registrar
        let own = try await content(DueDates(), desk.visit("due", query: ["period": "2026-02"]))
        #expect(own.contains("Police") && !own.contains("Akimat"), "only the centre knows what is owed")
        desk.role = .auditor
        let audit = try await content(DueDates(), desk.visit("due", query: ["period": "2026-02"]))
        #expect(audit.contains("<b>RF-1</b>") && !audit.contains("Police") && !audit.contains("findings"))
        #expect(page.contains("<b>RF-1</b>"), "the missing cards are named beside the counts")
    }

    @Test func aSupervisorGetsCardsOfASenderByLot() async throws {
        let count = PunctualityAnswer(territory: "KZ-39", sender: "POL-KZ-39", name: "Police", cards: 100, late: 10)
        let owed = MissingAnswer(
            sender: "POL-KZ-39", name: "Police", kind: "RF-1", period: "2026-02", code: "V015", severity: "warning",
            message: "", remedy: "")
        let card = RecordListAnswer.Line(
            number: "2026/00000123", provisional: "KZ-39/2026/CR-2/000007-P", kind: "CR-2", territory: "KZ-39",
            state: "accounted")
        var desk = try ClerkDesk(answers: [
            .listDueReports: .array([]), .listPunctuality: .values([count]), .listMissing: .values([owed]),
            .sampleRecords: RecordListAnswer(records: [card], next: nil).json,
        ])
        (desk.language, desk.role) = (.en, .supervisor)
        let league = try await content(DueDates(), desk.visit("due", query: ["period": "2026-02"]))
        #expect(league.contains("Random sample of cards</a>"))
        let choice = ["period": "2026-02", "sender": "POL-KZ-39"]
        let sample = try await content(SampleOfCards(), desk.visit("punctuality/sample", query: choice))
        #expect(sample.contains("KZ-39/2026/CR-2/000007-P") && sample.contains("Show names in this list"))
        let question = try #require(desk.node.checking.questions.last)
        #expect(question.names == ["code": "POL-KZ-39"] && question.query == ["period": "2026-02", "limit": "20"])
        desk.role = .registrar
        let own = try await content(DueDates(), desk.visit("due", query: ["period": "2026-02"]))
        #expect(!own.contains("Random sample of cards"), "a body must not choose the cards")
    }

    @Test func aRuleWithManyFindingsHasAPageOfItsOwn() async throws {
        let many = (1...30).map { Self.finding("V205", "warning", days: $0) }
        let desk = try ClerkDesk(answers: [.listFindings: .values(many)])
        let rows = { (page: String) in page.split(separator: "<th scope=\"row\">").count - 1 }
        let page = try await content(FindingList(), desk.visit("findings"))
        #expect(rows(page) == 10 && page.contains("href=\"/kk/findings?code=V205\""))
        #expect(rows(try await content(FindingList(), desk.visit("findings", query: ["code": "V205"]))) == 30)
    }

    @Test func furtherFindingsAreOnFurtherPages() async throws {
        let page = 200
        func shown(_ count: Int, skipping skipped: String?) async throws -> (page: String, asked: [String: String]) {
            let found = (0..<count).map { Self.finding("V205", "warning", days: UInt64($0)) }
            let desk = try ClerkDesk(answers: [.listFindings: .values(found)])
            var query = ["code": "V205"]
            query["skip"] = skipped
            let shown = try await content(FindingList(), desk.visit("findings", query: query))
            return (shown, desk.node.checking.questions.first { $0.operation == .listFindings }?.query ?? [:])
        }
        let first = try await shown(page + 1, skipping: nil)
        #expect(first.asked["limit"] == "201" && first.asked["skip"] == nil)
        #expect(first.page.split(separator: "<th scope=\"row\">").count - 1 == page)
        #expect(first.page.contains("findings?code=V205&amp;skip=200") && first.page.contains("1–200"))
        let last = try await shown(5, skipping: "200")
        #expect(last.asked["skip"] == "200" && last.page.contains("201–205"))
        #expect(last.page.contains("href=\"/kk/findings?code=V205\"") && !last.page.contains("skip="))
        let only = try await shown(5, skipping: nil)
        #expect(!only.page.contains("skip="))
    }

    @Test func theHistorySaysWhoReplacedWhichValue() throws {
        let words = ClerkWords(try desk(.kk).visit("records"))
        #expect(words.sender("centre") == "Орталық" && words.sender("KZ-39") != "KZ-39")
        let panel = RecordHistory(words: words, record: Self.record, lines: Self.history).panel.text
        #expect(panel.contains("1 → 2") && panel.contains(", a.omarova<br>"))
    }

    /// The centre writes 7 and the territory 4. Neither knows of the other, and both replace 6.
    @Test func twoCorrectionsShowTheOriginalValueAndWhoWroteEach() async throws {
        var disputed = Self.disputed
        disputed.values[0].value = .integer(7)
        disputed.values[0].official = "officer:a.omarova"
        disputed.values[1].value = .integer(4)
        disputed.values[1].official = "officer:b.ibraev"
        disputed.former = [
            .init(
                value: .integer(6), isShown: false, author: "KZ-39", sender: "POL-KZ-39", document: Self.number,
                at: "2026-03-01T13:40:00Z", isClockSuspect: false)
        ]
        disputed.former[0].official = "officer:s.akhmetova"
        var record = Self.record
        record.discrepancies = [disputed]
        record.accountedOn = "2026-03-03"
        let corrections = [Int64(7), 4].map { value in
            Self.document(
                "correct", .members(["victims_count": .integer(value)]),
                replacing: .members(["victims_count": .integer(6)]), at: "2026-03-02T14:40:00Z")
        }
        let answers =
            [.showRecord: record.json, .showDiscrepancy: disputed.json, .showHistory: .values(corrections)]
            as [Contract.Operation: JSONValue]
        let desk = try ClerkDesk(answers: Self.answers.merging(answers) { $1 })
        let page = try await content(RecordPage(), desk.visit("records/\(Self.number)", ["number": Self.number]))
        #expect(page.contains("Бұрын: 6 (") && page.contains("7: ") && page.contains("a.omarova, 02.03.2026"))
        #expect(page.contains("4: ") && page.contains("b.ibraev, 02.03.2026"))
        #expect(page.contains("<dd>03.03.2026</dd>"), "the day on which the centre accounted the record")

        func visit(_ form: [FormField] = []) -> Visit {
            desk.visit(
                "discrepancies/\(Self.number)", ["number": Self.number], query: ["field": "victims_count"], form: form)
        }
        let shown = try CardDesk.content(try await DiscrepancyPage().show(visit()))
        #expect(shown.text.contains("<b>6</b><br><span class=\"hint\">түзетулерге дейінгі мән</span>"))
        #expect(shown.text.contains("s.akhmetova, 01.03.2026"), "the writer of the original value is missing")
        let form = BrowserForm.fields(of: shown).changing("choice", to: "3").changing("correction_reason", to: "ERR")
        _ = try await DiscrepancyPage().act(visit(form))
        #expect(desk.node.checking.questions.last?.body?["value"] == .integer(6))
    }

    @Test func formerValuesAreThoseThatALaterDocumentReplaced() throws {
        let kind = try #require(try CardDesk.catalogue.get().newest.kind("CR-1"))
        let former = ReplacedValues(Self.history, of: kind)
        #expect(former.last == ["victims_count": .init(value: .integer(1), until: "2026-03-02T14:40:00Z")])
        #expect(former.byDocument == [[:], ["victims_count": .integer(1)]])
    }

    @Test func recordsAreNoLinksForARoleThatMayNotOpenThem() async throws {
        var desk = try desk(.kk)
        #expect(try await content(RecordList(), desk.visit("records")).contains("href=\"/kk/records/KZ-39"))
        desk.role = .auditor
        let page = try await content(RecordList(), desk.visit("records"))
        #expect(page.contains(Self.number) && !page.contains("href=\"/kk/records/KZ-39"))
        desk.role = .analyst
        let findings = try await content(FindingList(), desk.visit("findings"))
        #expect(findings.contains("2026/00000123") && !findings.contains("href=\"/kk/records"))
        #expect(findings.contains("рөліңізге оларды көруге рұқсат жоқ"), "the page says why")
        desk.role = .supervisor
        #expect(try await !content(FindingList(), desk.visit("findings")).contains("атсыз"))
    }

    @Test func theReasonsForReadingAreOfOneSession() throws {
        var desk = try desk(.kk)
        desk.role = .supervisor
        let form = ["reading-basis": "75-1/2026", "reading-purpose": "тексеру"].map { FormField($0.key, $0.value) }
        var visit = desk.visit("records/1", ["number": "1"], form: form.pressing("reading"))
        _ = ReasonsForm(visit: visit).take()
        func basis() -> String? {
            ReadingReasons.shared.query(for: .showRecord, visit, purpose: RecordPage.purpose)?["basis"]
        }
        #expect(basis() == "75-1/2026")
        visit.session = "other"
        #expect(basis() == nil)
    }
}
