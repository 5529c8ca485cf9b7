import Contract
import Law
import Testing

@testable import Pages

/// Tests that each remedy of a page is for people: without commands, options, paths of the API and names of members.
struct RemedyTests {
    /// Returns the text of a page without its tags.
    private static func text(_ html: HTML) -> String { html.text.replacing(/<[^>]*>/, with: " ") }

    private static func isForPeople(_ text: String) -> Bool {
        !["`", " --", "/v1", "esep ", "_"].contains { text.contains($0) }
    }

    @Test(arguments: Language.allCases) func aRefusalNamesNoCommand(language: Language) {
        let entries = Translations.shared.entries
        #expect(entries.count > 500)
        for entry in entries {
            let problem = ProblemAnswer(
                code: "refused", status: 409, title: "", detail: "Nothing was changed.",
                remedy: SentenceFile.sentence(entry.english))
            let text = Self.text(ProblemText.page(problem, in: language))
            #expect(Self.isForPeople(text), "\(entry.english)")
        }
    }

    @Test func theOperatorStillGetsTheWholeMessage() {
        let problem = ProblemAnswer(
            code: "damaged", status: 500, title: "", detail: "The file is damaged.", remedy: "Run `esep node verify`.")
        let command = "Run <code class=\"command\">esep node verify</code>."
        #expect(ProblemText.page(problem, in: .en).text.contains(command))
    }

    @Test(arguments: [
        (Language.en, "without KZ-62"), (.kk, "«KZ-62 деректерінсіз»"), (.ru, "«без данных KZ-62»"),
    ])
    func aFormThatIsNotPlacedSaysWhatToWriteIntoItsNote(language: Language, next: String) async throws {
        let problem = ProblemAnswer(
            code: "refused", status: 409, title: "", detail: "Form \("1-M") for \("2026-11") is not complete.",
            remedy: """
                See `esep report run 1-M`. To place the form without them, name each in the note: "without \("KZ-62")".
                """)
        let session = NationSession(
            node: PreparedNode(refusing: [.placeReport: problem]), language: language, login: "places")
        let names = ["form": "1-M", "period": "2026-11"]
        let page = try await session.send("forms/{form}/{period}/place", ["act": "5-q"], names: names)
        #expect(page.html.contains(next) && !page.html.contains("esep "))
    }

    /// Expects no path of a field, no code of a card and no code of a list in a text for people.
    private static func expectPlain(_ text: String, _ language: Language, _ edition: Edition, _ place: String) {
        // Typed values stand between « and ». Forms have official codes, such as 1-OL.
        let own = text.replacing(/«[^»]*»|&[a-z#0-9]+;|form \d-[A-Z]+/, with: "")
        #expect(isForPeople(own), "\(place): \(text)")
        for word in own.matches(of: /[A-Za-z][A-Za-z0-9.-]*[A-Za-z0-9]/).map({ String($0.output) }) {
            let isEnglish = language == .en && word.contains(where: \.isLowercase) && !word.contains(".")
            let isKnown = ["IIN", "BIN", "JSON", "UTF-8", "NUL", "ICCS"].contains(word) || word.hasPrefix("V")
            #expect(isEnglish || isKnown && edition.kind(word) == nil, "\(place): \(word) in \(text)")
        }
    }

    @Test(arguments: Language.allCases) func aRuleNamesFieldsAndCodesByTheirNames(language: Language) throws {
        var desk = try CardDesk()
        desk.language = language
        let visit = desk.visit("findings")
        let edition = visit.catalogue.newest
        let words = FieldWords(edition: edition, visit: visit)
        for rule in edition.rules {
            let problem = DocumentProblemAnswer(
                code: "", field: "", message: rule.message[language], remedy: rule.remedy[language])
            let refusal = ProblemAnswer(
                code: "document-refused", status: 422, title: "", detail: "", problems: [problem])
            let kind = try #require(edition.kind(rule.kinds.first ?? "CR-1"))
            let texts = [
                PlainWords(visit, about: rule.kinds).sentences(of: problem),
                Self.text(CardRemarks(kind: kind, words: words).remark(problem)),
                Self.text(ProblemText.notice(refusal, in: language)),
            ]
            for text in texts { Self.expectPlain(text, language, edition, rule.code) }
        }
    }

    @Test(arguments: Language.allCases) func aRefusedStepSaysItsReasonInWords(language: Language) throws {
        let edition = try CardDesk.catalogue.get().newest
        let plain = PlainWords(edition, language)
        let order = ProceedingCard.Order(isSuspect: false, stamp: 0, address: 0)
        var count = 0
        for proceeding in edition.proceedings {
            let kind = try #require(edition.kind(proceeding.opening))
            let card = ProceedingCard(name: "A/1", kind: kind, values: Values([]), accepted: edition.from, order: order)
            guard let state = proceeding.state(of: card, after: [], in: edition) else { continue }
            let judgement = StepJudgement(
                state: state, edition: edition, role: "auditor", node: .holder, today: edition.from)
            var problems = proceeding.steps.flatMap(\.needs).map { judgement.problem(of: $0, about: nil) }
            for next in state.nextSteps(in: edition) {
                let step = try #require(edition.kind(next.step.kind))
                let chosen = next.field.map { [FieldValue(field: $0, value: .text(next.state.code))] } ?? []
                problems += [chosen, []].compactMap { judgement.problem(of: Values($0), kind: step) }
            }
            count += problems.count
            for problem in problems {
                let text = [problem.message, problem.remedy].map { plain.sentence($0[language]) }.joined(separator: " ")
                Self.expectPlain(text, language, edition, proceeding.code)
            }
        }
        #expect(count > 100)
    }

    @Test(arguments: [
        ("settlement", "Алмата", "Может быть, Алматы?"), ("branch", "нет", "Возьмите одно из: «"),
    ])
    func aWrongValueGetsNamesToChooseFrom(path: String, typed: String, remedy: String) throws {
        let desk = try ClerkDesk()
        let problems =
            switch try desk.node.checking.check(desk.document("one", changing: [path: .string(typed)])) {
            case .refused(let problems): problems
            case .accepted(let document): document.warnings
            }
        let problem = try #require(problems.first { $0.path == path })
        let text = PlainWords(desk.catalogue.newest, .ru).sentence(problem.remedy.ru)
        #expect(text.hasPrefix(remedy), "\(text)")
        Self.expectPlain(text, .ru, desk.catalogue.newest, path)
    }

    @Test func aRefusedDocumentShowsItsRulesAndSendsNobodyToTheOperator() {
        let rule = DocumentProblemAnswer(code: "V011", field: "", message: "the record is blocked", remedy: "wait")
        let problem = ProblemAnswer(
            code: "document-refused", status: 422, title: "", detail: "1 problem(s).", problems: [rule])
        let text = ProblemText.notice(problem, in: .en).text
        #expect(text == "<ul><li>The record is blocked. Wait. <code>V011</code></li></ul>")
    }

    @Test func aPageWithErrorsSaysSoInItsTitle() async throws {
        let desk = try CardDesk()
        let frame = Frame(language: .ru, address: "", place: Labels(en: "", kk: "", ru: ""))
        func hasMark(_ content: HTML, status: Int = 200) -> Bool {
            frame.document(title: "Карточка", content, status: status).text.contains("<title>Ошибка: Карточка")
        }
        var draft = try CardDraft(desk.newCard("CR-1"), kind: "CR-1")
        draft.fillIn()
        #expect(try !hasMark(CardDesk.content(CardPage(draft: draft).reply())))
        let problems = try await draft.check()
        #expect(try hasMark(CardDesk.content(CardPage(draft: draft, problems: problems).reply())))
        #expect(hasMark("<p>No such page</p>", status: 404) && !hasMark("<p>\(#"role="alert""#)</p>"))
        for (reason, isError) in [(SignInPage.Reason.first, false), (.ended, false), (.refused, true)] {
            #expect(hasMark(SignInPage(language: .ru, reason: reason, next: "").content, status: 401) == isError)
        }
    }
}
