import Contract
import Law
import Testing

@testable import Pages

/// Checks the reasons that officers give, and those that they get.
struct RefusalTests {
    private static let number = PreparedNode.number
    private static let record = RecordAnswer(
        number: nil, provisional: number, kind: "CR-1", territory: "KZ-39", state: "registered",
        fields: .members(["victims_count": .integer(1), "correction_reason": .string("ERR")]), discrepancies: [],
        findings: [])

    @Test func theReasonOfTheFormerCorrectionIsNotChosenAgain() async throws {
        let desk = try CardDesk(answers: [.showRecord: Self.record.json])
        let page = try await CorrectRecord().show(desk.visit("records/correct", ["number": Self.number]))
        let form = BrowserForm.fields(of: try CardDesk.content(page))
        #expect(form.value("victims_count") == "1")
        #expect(form.value("correction_reason") ?? "" == "")
    }

    @Test func aSupervisorCorrectsARecordWithBasisAndPurpose() async throws {
        let done = AcknowledgementAnswer(number: Self.number, isRepeat: false).json
        var desk = try ClerkDesk(answers: [.showRecord: Self.record.json, .correctRecord: done, .cancelRecord: done])
        desk.role = .supervisor
        let officer = desk
        func visit(_ act: String, _ form: [FormField] = []) -> Visit {
            officer.visit("records/\(Self.number)/\(act)", ["number": Self.number], form: form)
        }
        let question = BrowserForm.fields(of: try CardDesk.content(try await CorrectRecord().show(visit("correct"))))
        #expect(officer.node.checking.questions.isEmpty)
        let filled = question.changing("reading-basis", to: "75-1").changing("reading-purpose", to: "тексеру")
        let reply = try await CorrectRecord().act(visit("correct", filled.pressing("reading")))
        #expect(reply == .redirect("/kk/records/\(Self.number)/correct"))

        let form = BrowserForm.fields(of: try CardDesk.content(try await CorrectRecord().show(visit("correct"))))
            .changing("victims_count", to: "2").changing("correction_reason", to: "ERR")
        _ = try await CorrectRecord().act(visit("correct", form))
        _ = try await CancelRecord().act(visit("cancel", [FormField("correction_reason", "DUP")]))
        let asked = officer.node.checking.questions
        #expect(asked.map(\.operation) == [.showRecord, .showRecord, .correctRecord, .cancelRecord])
        #expect(asked.allSatisfy { $0.query["basis"] == "75-1" && $0.query["purpose"] == "тексеру" })
    }

    @Test(arguments: Language.allCases) func aRefusalIsInTheLanguageOfThePage(_ language: Language) async throws {
        // This node refuses to cancel records.
        var desk = try CardDesk()
        desk.language = language
        let form = [FormField("correction_reason", "DUP")]
        let names = ["number": Self.number]
        _ = try await CancelRecord().act(desk.visit("records/cancel", names, form: form))
        let page = try CardDesk.content(try await CancelRecord().show(desk.visit("records/cancel", names))).text
        let text = ProblemText(.invalid(""))
        #expect(page.contains(text.title[language]) && page.contains(text.remedy[language]))
    }

    @Test(arguments: Language.allCases) func aRefusalWithOwnWordsHasNoEnglishSentence(_ language: Language) throws {
        let words = ProblemWords(
            Labels(en: "Happened.", kk: "Болды.", ru: "Случилось."),
            remedy: Labels(en: "Do.", kk: "Істе.", ru: "Делай."))
        let problem = ProblemAnswer(
            code: "conflict", status: 409, title: "", detail: "Sentence", remedy: "`esep x`", words: words)
        // A problem of the centre comes as JSON.
        let received = try ProblemAnswer(json: problem.json)
        #expect(received == problem)
        let page = ProblemText.page(received, in: language).text
        #expect(page.contains(words[language]) && !page.contains("Sentence") && !page.contains("esep x"))
        let visit = try CardDesk().visit("persons")
        #expect(AuditedReadProblem(received, visit) == AuditedReadProblem("", words[.kk]))
        var ground = received
        let text = Labels(en: "consent_ref", kk: "consent_ref", ru: "consent_ref")
        ground.words = ProblemWords(text, remedy: text)
        #expect(!AuditedReadProblem(ground, visit).text.contains("consent_ref"))
        for code in ["busy", "no-line", "timed-out"] {
            let known = ProblemAnswer(code: code, status: 503, title: "", detail: "Sentence")
            #expect(!ProblemText.page(known, in: language).text.contains("Sentence"))
        }
        let unknown = ProblemAnswer(code: "damaged", status: 500, title: "", detail: "Sentence")
        #expect(ProblemText.page(unknown, in: language).text.contains("Sentence"), "an operator needs it")
    }

    @Test func aMissingValueIsToBeTickedAndNotWrittenAsAWord() async throws {
        let desk = try CardDesk()
        let empty = BrowserForm.fields(of: try CardDesk.content(try await NewCard().show(desk.newCard("CR-1"))))
        _ = try await NewCard().act(desk.newCard("CR-1", form: empty.pressing("register")))
        let page = try CardDesk.content(try await NewCard().show(desk.newCard("CR-1")))
        #expect(page.text.contains("<code>V009</code>") && page.text.contains("«белгісіз»"))
        #expect(!page.text.contains("&quot;unknown&quot;"))
    }
}
