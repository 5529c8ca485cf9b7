import Contract
import Law
import Testing

@testable import Pages

/// Checks the desk of proceedings, the forms of steps, letters and released answers.
struct ProceedingPagesTests {
    private static let refusal = "IN-5:REFUSED:decision"

    private func desk(
        _ found: ProceedingAnswer, _ language: Language = .kk, login: String,
        refusing problems: [Contract.Operation: ProblemAnswer] = [:]
    ) -> ProceedingDesk {
        let taken = AcknowledgementAnswer(number: ProceedingDesk.step, isRepeat: false)
        let answers: [Contract.Operation: JSONValue] = [
            .showProceeding: found.json, .showRecord: ProceedingDesk.card.json, .takeStep: taken.json,
        ]
        return ProceedingDesk(node: PreparedNode(answers, refusing: problems), language: language, login: login)
    }

    @Test(arguments: [(Language.en, "overdue"), (.kk, "мерзімі өтіп кетті"), (.ru, "срок истёк")])
    func theDeskMarksOverdueProceedings(_ language: Language, _ late: String) async throws {
        let line = try ProceedingDesk.line(language)
        let answer = ProceedingListAnswer(proceedings: [line], next: "7")
        let node = PreparedNode([.listProceedings: answer.json])
        let desk = ProceedingDesk(node: node, language: language, login: "list")
        let query = ["proceeding": line.proceeding, "late": "true"]
        let page = try CardDesk.content(try await ProceedingList().show(desk.visit(query: query))).text
        #expect(page.contains(late) && page.contains("15.12.2026"))
        #expect(page.contains("href=\"/\(language.rawValue)/proceedings/\(ProceedingDesk.number)\""))
        #expect(page.contains("?proceeding=\(line.proceeding)&amp;late=true&amp;after=7\""))
        #expect(node.questions[0].query == query.merging(["language": language.rawValue, "about": "true"]) { $1 })
        for proceeding in try ProceedingDesk.catalogue.get().newest.proceedings {
            #expect(page.contains("<option value=\"\(proceeding.code)\""))
        }
    }

    @Test func linksLeadToAProceedingThatIsNoLongerListed() async throws {
        let node = PreparedNode([.listProceedings: ProceedingListAnswer(proceedings: [], next: nil).json])
        let visit = try ProceedingDesk(node: node, login: "decided").visit(query: ["proceeding": "INSPECTION"])
        let list = try CardDesk.content(try await ProceedingList().show(visit)).text
        #expect(list.contains("href=\"/kk/records?kind=IN-1\""))
        let record = RecordSheet(visit: visit, record: ProceedingDesk.card, history: []).reply()
        #expect(try CardDesk.content(record).text.contains("href=\"/kk/proceedings/\(ProceedingDesk.number)\""))
    }

    @Test(arguments: [
        (Language.en, "Reasons to refuse"), (.kk, "Бас тарту негіздері"), (.ru, "Основания для отказа"),
    ])
    func aProceedingShowsItsCardAndAFormForEachPossibleStep(_ language: Language, _ grounds: String) async throws {
        let found = try ProceedingDesk.filed(language)
        let desk = desk(found, language, login: "steps")
        for next in found.next {
            let page = try await desk.page(query: ["step": StepForm.name(of: next)])
            let act = ProceedingWords(try desk.visit()).act(next)
            #expect(page.text.contains("<h2>\(act)</h2>") && page.text.contains(">\(act)</button></div>"))
            #expect(page.text.contains(grounds) && page.text.contains("&lt;term&gt;"))
            #expect(page.text.contains("17-&lt;b&gt;"))
            let form = BrowserForm.fields(of: page)
            #expect(form.value("step~after") == ProceedingDesk.number)
            #expect((form.value("norm_kk") != nil) == (next.state == "REFUSED"))
            #expect(form.value("act_ref") == nil && form.value("region") == nil && form.value("decision") == nil)
        }
    }

    /// After a refusal, only the registration is possible. Its open form looked like a confirmation of the refusal.
    @Test func theOnlyPossibleStepHasNoFormUntilItIsChosen() async throws {
        var found = try ProceedingDesk.filed(.ru)
        found.next.removeLast()
        let page = try await desk(found, .ru, login: "only").page()
        #expect(page.text.contains(">Зарегистрировать акт</a>"))
        #expect(BrowserForm.fields(of: page).value("step~taken") == nil)
    }

    @Test func eachStepOfTheCatalogueIsAVerb() throws {
        for proceeding in try ProceedingDesk.catalogue.get().newest.proceedings {
            for state in proceeding.states where !state.follows.isEmpty {
                #expect(CodeNames.known(.decision, proceeding.code + "." + state.code) != nil, "\(state.labels.en)")
            }
        }
    }

    @Test func aStepNamesTheLastStepThatThePageShowed() async throws {
        let desk = desk(try ProceedingDesk.filed(.kk), login: "take")
        let form = BrowserForm.fields(of: try await desk.page(query: ["step": Self.refusal]))
            .changing("reasons", to: "IA-03").changing("norm_kk", to: "94-V").changing("norm_ru", to: "94-V")
        let reply = try await ProceedingPage().act(desk.visit(form: form.pressing("take")))
        guard case .redirect(let address) = reply else {
            Issue.record("The step was refused: \(reply)")
            return
        }
        #expect(address.hasPrefix("/kk/proceedings/\(ProceedingDesk.number)?taken="))
        let fields = JSONValue.members([
            "decision": .string("REFUSED"), "reasons": .texts(["IA-03"]), "norm_kk": .string("94-V"),
            "norm_ru": .string("94-V"),
        ])
        let request = StepRequest(fields: fields, kind: "IN-5", after: ProceedingDesk.number)
        #expect(desk.node.questions.last?.body == request.json)
        #expect(try await ProceedingPage().act(desk.visit(form: form.pressing("live"))) == .kept)
        #expect(try desk.unsent.forms(of: desk.visit()).isEmpty, "a late save brings the form back")
    }

    @Test func aRefusedStepComesBackAsTypedWithTheProblemBesideItsField() async throws {
        let wrong = DocumentProblemAnswer(code: "V005", field: "norm_ru", message: "жоқ", remedy: "жазыңыз")
        let problem = ProblemAnswer(code: "document-refused", status: 422, title: "", detail: "", problems: [wrong])
        var desk = desk(try ProceedingDesk.filed(.kk), login: "refused", refusing: [.takeStep: problem])
        let form = [FormField("step~taken", Self.refusal), FormField("norm_kk", "94-V")]
        let address = "/kk/proceedings/\(ProceedingDesk.number)?step=" + PercentCoding.encode(Self.refusal)
        #expect(try await ProceedingPage().act(desk.visit(form: form)) == .redirect(address))
        let rule = try #require(ProceedingDesk.catalogue.get().newest.rule("V005")).message
        for (language, message) in [(Language.kk, "жоқ"), (.ru, rule.ru)] {
            desk.language = language
            let page = try await desk.page(query: ["step": Self.refusal])
            #expect(page.text.contains("<a href=\"#f-norm_ru\">") && page.text.contains("id=\"f-norm_ru-r\""))
            #expect(page.text.contains(CardRemarks.sentence(message)))
            #expect(BrowserForm.fields(of: page).value("norm_kk") == "94-V")
        }
        let other = try await desk.page(query: ["step": "IN-5:REG:decision"])
        #expect(BrowserForm.fields(of: other).value("norm_kk") != "94-V", "the texts belong to one step")
    }

    @Test func aHalfTypedStepIsKept() async throws {
        let desk = desk(try ProceedingDesk.filed(.kk), login: "half")
        let form = [FormField("step~taken", Self.refusal), FormField("norm_kk", "94-V")]
        #expect(try await ProceedingPage().act(desk.visit(form: form.pressing("live"))) == .kept)
        let page = try await desk.page(query: ["step": Self.refusal])
        #expect(page.text.contains("data-keep") && BrowserForm.fields(of: page).value("norm_kk") == "94-V")
    }

    @Test func aStepAfterAnotherOneKeepsItsTexts() async throws {
        let problem = ProblemAnswer(code: "conflict", status: 409, title: "", detail: "Another step.", field: "after")
        let desk = desk(try ProceedingDesk.forked(.ru), .ru, login: "late", refusing: [.takeStep: problem])
        let form = [FormField("step~taken", Self.refusal), FormField("norm_ru", "Закон 94-V")]
        _ = try await ProceedingPage().act(desk.visit(form: form))
        let page = try await desk.page(query: ["step": Self.refusal])
        #expect(page.text.contains("сделан другой шаг"))
        #expect(BrowserForm.fields(of: page).value("norm_ru") == "Закон 94-V")
    }

    @Test(arguments: [
        (Language.en, "Two steps were taken at the same time"), (.kk, "Қатар екі қадам жасалған"),
        (.ru, "Сделаны два шага сразу"),
    ])
    func aForkIsExplainedWithLinksThatCancelOneStep(_ language: Language, _ title: String) async throws {
        let page = try await desk(try ProceedingDesk.forked(language), language, login: "fork").page().text
        #expect(page.contains(title) && page.contains("16.12.2026"))
        for number in [ProceedingDesk.step, "2026/00000044"] {
            #expect(page.contains("href=\"/\(language.rawValue)/records/\(number)/cancel\""))
        }
        #expect(page.contains("/letter\""))
    }

    @Test func anAnalystSeesTheAskedFigureWithoutNames() async throws {
        var found = try ProceedingDesk.filed(.ru)
        found.line.kind = "RQ-1"
        var desk = desk(found, .ru, login: "asked")
        desk.role = .analyst
        #expect(try await desk.page().text.contains("ваша роль работает без имён. Передайте"))
        found.facts = .members(["cut": .string("articles.code"), "asked_period": .string("2026-Q3")])
        desk = self.desk(found, .ru, login: "asked")
        desk.role = .analyst
        let page = try await desk.page().text
        #expect(page.contains("articles.code") && page.contains("2026-Q3") && page.contains("Имена и тексты"))
        #expect(!desk.node.questions.contains { $0.operation == .showRecord })
    }

    @Test(arguments: [(Language.en, "Letter"), (.kk, "Хат"), (.ru, "Письмо")])
    func aLetterIsWrittenInTheChosenLanguage(_ language: Language, _ title: String) async throws {
        let node = PreparedNode([
            .showLetter: LetterAnswer(text: "Тақырып\nНөмірі: <1>\n\nҚолы\nА. Серікова ____\n").json
        ])
        let desk = ProceedingDesk(node: node, language: language, login: "letter")
        let form = try CardDesk.content(try await LetterPage().show(desk.visit("/letter"))).text
        #expect(form.contains("<h1>\(title)</h1>") && node.questions.isEmpty)
        for chosen in Language.allCases {
            let fields = ["language": chosen.rawValue, "purpose": "хат"]
            let letter = try await desk.look(LetterPage(), "/letter", fields).text
            #expect(letter.contains("letter\" lang=\"\(chosen.rawValue)\">"))
            #expect(["<h2>Тақырып</h2>", "<p>Нөмірі: &lt;1&gt;</p>", "А. Серікова"].allSatisfy(letter.contains))
            #expect(node.questions.last?.query == fields)
        }
        #expect(node.questions.count == 3)
    }

    @Test(arguments: [
        (Language.en, "Answer to the requester"), (.kk, "Сұратушыға жауап"), (.ru, "Ответ запросившему"),
    ])
    func anAnswerIsReleasedOnceWithBasisAndPurpose(_ language: Language, _ title: String) async throws {
        let answer = ReleaseAnswer(text: "12 <528>", position: 90_000, content: .null)
        let node = PreparedNode([.answerProceeding: answer.json])
        let desk = ProceedingDesk(node: node, language: language, login: "answer-\(language)")
        let refused = try await desk.look(ReleasePage(), "/answer", ["purpose": "жауап"]).text
        #expect(refused.contains(title) && refused.contains("aria-invalid") && node.questions.isEmpty)
        let released = try await desk.look(ReleasePage(), "/answer", ["basis": "4-12/118", "purpose": "жауап"]).text
        #expect(released.contains("12 &lt;528&gt;") && released.contains(language == .en ? "90,000" : "90\u{A0}000"))
        let request = ReleaseRequest(basis: "4-12/118", purpose: "жауап", language: language.rawValue)
        #expect(node.questions.map(\.body) == [request.json])
    }
}
