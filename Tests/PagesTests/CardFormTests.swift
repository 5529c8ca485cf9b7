import Contract
import Law
import Testing

@testable import Pages

struct CardFormTests {
    /// Cards that people type in. The others need a signature, which only a program makes.
    private static let kinds = ((try? CardDesk.catalogue.get().newest.kinds) ?? []).filter { kind in
        if case .required? = kind.field(path: "signature")?.requirement { false } else { true }
    }.map(\.code)

    @Test(arguments: kinds) func everyKindCanBeTypedInAndRegisteredWithoutLosingAValue(_ kind: String) async throws {
        let example = try CardDesk(on: .init(year: 2026, month: 12, day: 17)).example(kind)
        let day = try #require(example["doc_date"].flatMap(Self.day))
        let desk = try CardDesk(on: day)
        let form = BrowserForm.fields(of: try desk.page(kind, typed: example))
        let reply = try await NewCard().act(desk.newCard(kind, form: form.pressing("register")))
        guard case .redirect(let address) = reply else {
            Issue.record("The card was refused: \(reply)")
            return
        }
        #expect(address.hasPrefix("/kk/cards/\(kind)/registered/\(PreparedNode.number)"))
        let sent = try #require(desk.node.questions.last?.body)
        #expect(try values(desk.node.check(sent)) == values(desk.node.check(example)))
    }

    @Test(arguments: Language.allCases) func everyKindHasAPageInEachLanguage(_ language: Language) async throws {
        var desk = try CardDesk()
        desk.language = language
        let edition = desk.catalogue.newest
        for kind in edition.kinds where !edition.isStep(kind.code) {
            let page = try CardDesk.content(try await NewCard().show(desk.newCard(kind.code)))
            let label = (edition.presentation.of(kind).name ?? kind.labels)[language].capitalizedFirst
            #expect(page.text.contains((("<h1>\(label)</h1>") as HTML).text))
            let names = Set(BrowserForm.fields(of: page).map(\.name))
            #expect(names.contains("doc_id"))
            #expect(page.text.utf8.count < 120_000, "\(kind.code) is too large for a slow line")
        }
    }

    @Test func addingAndRemovingAnElementKeepsEverythingTyped() async throws {
        let desk = try CardDesk()
        let example = try desk.example("CR-1")
        let first = BrowserForm.fields(of: try desk.page("CR-1", typed: example))
        let added = try await NewCard().act(desk.newCard("CR-1", form: first.pressing("add:articles")))
        let second = BrowserForm.fields(of: try CardDesk.content(added))
        #expect(second.value("articles.0.code") == "188")
        #expect(second.value("articles.1.code")?.isEmpty == true)
        #expect(second.value("fabula_kk") == "Дүкеннен ұялы телефон ұрланған.")
        let filled = second.changing("articles.1.code", to: "190").pressing("remove:articles.0")
        let removed = try await NewCard().act(desk.newCard("CR-1", form: filled))
        let third = BrowserForm.fields(of: try CardDesk.content(removed))
        #expect(third.value("articles.0.code") == nil)
        #expect(third.value("articles.1.code") == "190")
        #expect(desk.node.questions.isEmpty)
    }

    @Test func aSuggestedArticleCountsOnlyForTheWordThatWasTyped() async throws {
        let desk = try CardDesk()
        let word = "дорожного"
        let form = BrowserForm.fields(of: try desk.page("CR-1", typed: try desk.example("CR-1")))
            .changing("articles.0.code", to: word).pressing("add:articles")
        let page = try CardDesk.content(try await NewCard().act(desk.newCard("CR-1", form: form)))
        #expect(page.text.contains("name=\"articles.0.code~guess\" value=\"CC-345\""))
        let chosen = BrowserForm.fields(of: page) + [FormField("articles.0.code~guess", "CC-345")]
        func code(typed text: String) -> String {
            TypedCard(form: chosen.changing("articles.0.code", to: text))["articles.0.code"]
        }
        #expect(code(typed: word) == "CC-345")
        #expect(code(typed: "188") == "188")
        // The choice is still ticked on the page.
        #expect(code(typed: "") == "CC-345")
    }

    @Test func aRefusedCardComesBackAsTypedWithTheProblemBesideItsField() async throws {
        let desk = try CardDesk(on: .init(year: 2026, month: 3, day: 3))
        let example = try desk.example("CR-1")
        let form = BrowserForm.fields(of: try desk.page("CR-1", typed: example))
            .changing("severity", to: "HUGE").changing("act_from", to: "31.02.2026")
        let reply = try await NewCard().act(desk.newCard("CR-1", form: form.pressing("register")))
        let page = try CardDesk.content(reply)
        #expect(page.text.contains("id=\"f-severity-r\""))
        #expect(page.text.contains("<a href=\"#f-severity\">"))
        #expect(page.text.contains("<code>V010</code>"))
        #expect(page.text.contains("«ауырлығы орташа қылмыс»"), "the right severity follows from the article")
        let again = BrowserForm.fields(of: page)
        #expect(again.value("act_from") == "31.02.2026")
        #expect(again.value("doc_id") == form.value("doc_id"))
    }

    @Test(arguments: [
        ("severity", "MINOR", "MEDIUM", "MEDIUM"), ("articles.0.code", "крыжа", "CC-188", "188"),
        ("settlement", "Костонай", "1519928", "1519928"),
    ])
    func aButtonOfARemarkTakesTheRightValue(control: String, wrong: String, right: String, shown: String) async throws {
        let desk = try CardDesk(on: .init(year: 2026, month: 3, day: 3))
        let form = BrowserForm.fields(of: try desk.page("CR-1", typed: try desk.example("CR-1")))
            .changing(control, to: wrong)
        func page(after button: String) async throws -> HTML {
            try CardDesk.content(try await NewCard().act(desk.newCard("CR-1", form: form.pressing(button))))
        }
        let button = "take:\(control):\(right)"
        #expect(try await page(after: "check").text.contains("name=\"do\" value=\"\(button)\""))
        let taken = try await page(after: button)
        #expect(BrowserForm.fields(of: taken).value(control) == shown)
        #expect(!taken.text.contains("value=\"take:"))
    }

    @Test func aRuleThatAlsoRefusesIsShownAsANoteOnAnAcceptedCard() async throws {
        let desk = try CardDesk(on: .init(year: 2026, month: 3, day: 3))
        let form = BrowserForm.fields(of: try desk.page("AD-1", typed: try desk.example("AD-1")))
        for (amount, look) in [("1", "remark warn"), ("0", "remark bad")] {
            let typed = form.changing("fine.amount", to: amount).pressing("check")
            let page = try CardDesk.content(try await NewCard().act(desk.newCard("AD-1", form: typed))).text
            #expect(page.contains("<code>V502</code>") && page.contains(look), "\(amount)")
            #expect(page.contains("remark bad") == (amount == "0") && !page.contains("<option value=\"592\">"))
        }
    }

    @Test func oneWrongCodeIsOneError() throws {
        let visit = try CardDesk().newCard("CR-1")
        let draft = try CardDraft(visit, kind: "CR-1")
        func problem(_ code: String, _ field: String, remedy: String = "") -> DocumentProblemAnswer {
            DocumentProblemAnswer(code: code, field: field, message: "", remedy: remedy)
        }
        let command = "возьмите одно из: CC-99 (убийство), есть ещё 16; `esep catalogue codes article`"
        let problems = [
            problem("V010", "articles.code", remedy: command), problem("V009", "articles.code"),
            problem("V201", "articles"), problem("V009", "severity"),
        ]
        let words = FieldWords(edition: draft.edition, visit: visit)
        let remarks = CardRemarks(problems, kind: draft.kind, words: words)
        #expect(remarks.errors.map(\.field) == ["articles.code", "severity"])
        let text = remarks.remark(problems[0]).text
        #expect(text.contains("CC-99 (убийство), есть ещё 16.") && !text.contains("esep"))
    }

    @Test func aDayThatDoesNotExistIsNotCalledAWrongType() async throws {
        let desk = try CardDesk(on: .init(year: 2026, month: 3, day: 3))
        let form = BrowserForm.fields(of: try desk.page("CR-1", typed: try desk.example("CR-1")))
            .changing("act_from", to: "31.02.2026")
        let page = try CardDesk.content(try await NewCard().act(desk.newCard("CR-1", form: form.pressing("register"))))
        #expect(page.text.contains("Мұндай күн жоқ: «31.02.2026».") && !page.text.contains("2026-12-02"))
    }

    @Test func aCardSentTwiceIsTheSameDocument() async throws {
        let desk = try CardDesk(on: .init(year: 2026, month: 3, day: 3))
        let form = BrowserForm.fields(of: try desk.page("CR-1", typed: try desk.example("CR-1")))
        for _ in 1...2 { _ = try await NewCard().act(desk.newCard("CR-1", form: form.pressing("register"))) }
        let sent = desk.node.questions.filter { $0.operation == .submitDocuments }
        #expect(sent.count == 2 && sent[0].body == sent[1].body)
    }

    @Test func theLiveCheckSaysNothingAboutFieldsThatAreStillEmpty() async throws {
        let desk = try CardDesk()
        let page = try CardDesk.content(try await NewCard().show(desk.newCard("CR-1")))
        let form = BrowserForm.fields(of: page).changing("act_from", to: "31.02.2026")
        let reply = try await NewCard().act(desk.newCard("CR-1", form: form.pressing("live")))
        guard case .file(_, _, let bytes) = reply, case .object(let remarks)? = try JSONReader.read(bytes)["remarks"]
        else {
            Issue.record("The answer has no remarks.")
            return
        }
        #expect(remarks.map(\.name) == ["f-act_from"])
        let sent = desk.node.questions.filter { $0.operation == .submitDocuments }
        #expect(sent.map { $0.query["check"] } == ["only"])
    }

    @Test func theLiveCheckNamesFieldsThatAnAnswerHasMadeNecessary() async throws {
        let desk = try CardDesk()
        let form = BrowserForm.fields(of: try CardDesk.content(try await NewCard().show(desk.newCard("CR-1"))))
        func needed(victims: String) async throws -> [JSONValue] {
            let typed = form.changing("victims_count", to: victims).pressing("live")
            guard case .file(_, _, let bytes) = try await NewCard().act(desk.newCard("CR-1", form: typed)),
                case .array(let ids)? = try JSONReader.read(bytes)["needed"]
            else { return [] }
            return ids
        }
        let minor = JSONValue.string("f-victim_minor")
        #expect(try await needed(victims: "1").contains(minor))
        let without = try await needed(victims: "0")
        #expect(!without.isEmpty && !without.contains(minor))
    }

    @Test func aReportOfNothingIsAccepted() async throws {
        let desk = try CardDesk()
        let zero = desk.visit("cards/WN-1/zero", ["kind": "WN-1"])
        let form = BrowserForm.fields(of: try CardDesk.content(try await ZeroReport().show(zero)))
            .changing("sender_subject", to: "POL-KZ-39").changing("sender_unit", to: "Тіркеу бөлімі")
        #expect(form.value("period") == "2026-11")
        let reply = try await ZeroReport().act(desk.visit("cards/WN-1/zero", ["kind": "WN-1"], form: form))
        guard case .redirect = reply else {
            Issue.record("The report was refused: \(reply)")
            return
        }
    }

    @Test func anOwedCardBeginsWithItsSenderAndNotWithTheLastOne() async throws {
        let desk = try CardDesk()
        func visit(_ sender: String = "", form: [FormField] = []) -> Visit {
            var visit = desk.newCard("WN-1", form: form, query: ["sender": sender, "period": "2026-10"])
            visit.visitor.login = "owed-cards"
            return visit
        }
        func form(of page: any Page, for sender: String) async throws -> [FormField] {
            BrowserForm.fields(of: try CardDesk.content(try await page.show(visit(sender))))
        }
        let first = try await form(of: ZeroReport(), for: "POL-KZ-39")
        #expect(first.value("sender_subject") == "POL-KZ-39" && first.value("sender_unit")?.isEmpty == true)
        let sent = try await ZeroReport().act(visit(form: first.changing("sender_unit", to: "Тіркеу бөлімі")))
        guard case .redirect = sent else {
            Issue.record("The report was refused: \(sent)")
            return
        }
        for page in [ZeroReport(), NewCard()] as [any Page] {
            let same = try await form(of: page, for: "POL-KZ-39")
            #expect(same.value("sender_unit") == "Тіркеу бөлімі")
            let other = try await form(of: page, for: "GP-KZ")
            #expect(other.value("sender_subject") == "GP-KZ" && other.value("sender_unit")?.isEmpty == true)
        }
    }

    private static func day(_ value: JSONValue) -> Day? {
        if case .string(let text) = value { Day(text: text) } else { nil }
    }

    private func values(_ outcome: CheckOutcome) throws -> [FieldValue] {
        guard case .accepted(let document) = outcome else { throw Refused(outcome: outcome) }
        return document.values
    }

    private struct Refused: Error { var outcome: CheckOutcome }

    @Test func onlyAsManyTextsAreReadAsTheNodeNeedsToRefuseThem() {
        let form = (1...5_000).map { FormField("articles", String($0)) }
        #expect(TypedCard(form: form).all("articles").count == 257)
    }
}
