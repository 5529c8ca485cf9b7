import Contract
import Law
import Synchronization
import Testing

@testable import Pages

/// Checks that Back, a reload and another language show a form as its officer left it.
struct UnsentFormTests {
    private static let address = "/kk/cards/CR-1?form=page-abcdefghijklmnopqrst"

    /// Returns the fields of the form that the address of the card shows.
    private func reopened(_ desk: CardDesk) async throws -> [FormField] {
        BrowserForm.fields(of: try CardDesk.content(try await NewCard().show(desk.newCard("CR-1"))))
    }

    @Test func aRefusedCardStaysWithItsRemarksInTheLanguageOfThePage() async throws {
        let desk = try CardDesk()
        let form = try await reopened(desk).changing("registration_no", to: "17-1").pressing("register")
        #expect(try await NewCard().act(desk.newCard("CR-1", form: form)) == .redirect(Self.address))
        let asked = desk.node.questions.count { $0.operation == .submitDocuments }
        let rule = try #require(desk.catalogue.newest.rule("V009"))
        for language in [Language.kk, .ru, .en] {
            var other = desk
            other.language = language
            let page = try CardDesk.content(try await NewCard().show(other.newCard("CR-1")))
            #expect(BrowserForm.fields(of: page).value("registration_no") == "17-1")
            #expect(page.text.contains(CardRemarks.sentence(rule.message[language])))
            if language == .kk {
                #expect(desk.node.questions.count { $0.operation == .submitDocuments } == asked, "a reload asks again")
            }
        }
        var stranger = desk.newCard("CR-1")
        stranger.visitor.login = "other"
        let page = try CardDesk.content(try await NewCard().show(stranger))
        #expect(BrowserForm.fields(of: page).value("registration_no")?.isEmpty == true)
    }

    /// A clerk types the last field and presses the button at once. On a slow node, the check of that field comes after
    /// the refusal.
    @Test func aLateCheckLeavesTheRemarksOfARefusedCard() async throws {
        let desk = try CardDesk()
        let form = try await reopened(desk).changing("registration_no", to: "17-1")
        _ = try await NewCard().act(desk.newCard("CR-1", form: form.pressing("register")))
        _ = try await NewCard().act(desk.newCard("CR-1", form: form.pressing("live")))
        let page = try CardDesk.content(try await NewCard().show(desk.newCard("CR-1")))
        let rule = try #require(desk.catalogue.newest.rule("V009"))
        #expect(page.text.contains(CardRemarks.sentence(rule.message[.kk])))
    }

    @Test func aHalfTypedCardStaysUntilItIsRegistered() async throws {
        let done = AcknowledgementAnswer(number: PreparedNode.number, isRepeat: false)
        let desk = try CardDesk(answers: [.submitDocuments: done.json])
        let half = try await reopened(desk).changing("victims_count", to: "7").pressing("live")
        _ = try await NewCard().act(desk.newCard("CR-1", form: half))
        let again = try await reopened(desk)
        #expect(again.value("victims_count") == "7" && again.value("shows~missing") == nil)
        #expect(try await begun(desk).contains("href=\"\(Self.address)\""))

        guard
            case .redirect(let address) = try await NewCard().act(
                desk.newCard("CR-1", form: again.pressing("register")))
        else {
            Issue.record("The card was refused.")
            return
        }
        #expect(address.hasPrefix("/kk/cards/CR-1/registered/"))
        #expect(try await reopened(desk).value("victims_count")?.isEmpty == true)
        #expect(try await !begun(desk).contains(Self.address))
        _ = try await NewCard().act(desk.newCard("CR-1", form: half))
        #expect(try await !begun(desk).contains(Self.address), "a late check brings the form back")
    }

    @Test func aCancelledCardIsForgotten() async throws {
        let desk = try CardDesk()
        let half = try await reopened(desk).changing("victims_count", to: "7")
        _ = try await NewCard().act(desk.newCard("CR-1", form: half.pressing("live")))
        let reply = try await NewCard().act(desk.newCard("CR-1", form: half.pressing("discard")))
        #expect(reply == .redirect("/kk/cards"))
        #expect(try await !begun(desk).contains(Self.address))
    }

    private static let names = ["number": PreparedNode.number]

    /// Returns an officer who corrects a record.
    ///
    /// - Parameter answer: answer to a correction; nil if the node refuses corrections.
    private func corrector(
        _ restrictions: [RestrictionAnswer] = [], answer: AcknowledgementAnswer? = nil
    ) throws -> CardDesk {
        let record = RecordAnswer(
            number: nil, provisional: PreparedNode.number, kind: "CR-1", territory: "KZ-39", state: "registered",
            fields: .members([
                "address_text": .string("Абай 5"), "victims_count": .integer(1),
                "articles": .array([.members(["code": .string("CC-188"), "part": .string("2")])]),
            ]), discrepancies: [], findings: [], restrictions: restrictions)
        var answers: [Contract.Operation: JSONValue] = [.showRecord: record.json]
        answers[.correctRecord] = answer?.json
        return try CardDesk(answers: answers)
    }

    /// Types another number of victims and another part of the article, and sends the correction.
    private func correct(_ desk: CardDesk) async throws {
        let visit = desk.visit("records/correct", Self.names)
        let typed = BrowserForm.fields(of: try CardDesk.content(try await CorrectRecord().show(visit)))
            .changing("victims_count", to: "7").changing("articles.0.part", to: "3")
            .changing("correction_reason", to: "ERR")
        let sent = try await CorrectRecord().act(desk.visit("records/correct", Self.names, form: typed))
        #expect(sent == .redirect("/kk/records/correct"))
    }

    @Test func aRefusedCorrectionIsKeptWithoutTheValuesOfItsRecord() async throws {
        var desk = try corrector()
        try await correct(desk)
        let draft = try CardDraft(desk.visit("records/correct", Self.names), kind: "CR-1")
        let kept = "\(try #require(desk.unsent.form(of: draft)).typed)"
        #expect(kept.contains("\"7\"") && !kept.contains("Абай") && !kept.contains("\"188\""), "\(kept)")
        #expect(!kept.contains("CC-188"))
        for language in Language.allCases {
            desk.language = language
            let page = try CardDesk.content(
                try await CorrectRecord().show(desk.visit("records/correct", Self.names)))
            let form = BrowserForm.fields(of: page)
            #expect(form.value("victims_count") == "7" && form.value("address_text") == "Абай 5")
            #expect(form.value("articles.0.code") == "188" && form.value("articles.0.part") == "3")
            #expect(form.value("correction_reason") == "ERR")
            #expect(page.text.contains(ProblemText(.invalid("")).title[language]))
        }
        let discarded = [FormField("stored~kind", "CR-1"), FormField("stored~values", "{}")].pressing("discard")
        _ = try await CorrectRecord().act(desk.visit("records/correct", Self.names, form: discarded))
        #expect(desk.unsent.form(of: draft) == nil)
    }

    @Test func aHalfTypedCorrectionIsKeptWithoutAnotherLookAtTheRecord() async throws {
        let desk = try corrector()
        let visit = desk.visit("records/correct", Self.names)
        let page = try CardDesk.content(try await CorrectRecord().show(visit))
        #expect(page.text.contains("data-keep"), "the script does not send it")
        let typed = BrowserForm.fields(of: page).changing("victims_count", to: "7").pressing("live")
        let asked = desk.node.questions.count
        #expect(try await CorrectRecord().act(desk.visit("records/correct", Self.names, form: typed)) == .kept)
        #expect(desk.node.questions.count == asked)
        let again = BrowserForm.fields(of: try CardDesk.content(try await CorrectRecord().show(visit)))
        #expect(again.value("victims_count") == "7" && again.value("address_text") == "Абай 5")
    }

    @Test func aLateSaveBringsNoSentCorrectionBack() async throws {
        let desk = try corrector(answer: AcknowledgementAnswer(number: PreparedNode.number, isRepeat: false))
        let draft = try CardDraft(desk.visit("records/correct", Self.names), kind: "CR-1")
        func typed() async throws -> [FormField] {
            let page = try await CorrectRecord().show(desk.visit("records/correct", Self.names))
            return BrowserForm.fields(of: try CardDesk.content(page))
                .changing("victims_count", to: "7").changing("correction_reason", to: "ERR")
        }
        func act(_ form: [FormField]) async throws -> PageReply {
            try await CorrectRecord().act(desk.visit("records/correct", Self.names, form: form))
        }
        let form = try await typed()
        _ = try await act(form.pressing("live"))
        #expect(desk.unsent.form(of: draft) != nil)
        #expect(try await act(form.pressing("correct")) != .redirect("/kk/records/correct"), "the node refused it")
        #expect(try await act(form.pressing("live")) == .kept)
        #expect(desk.unsent.form(of: draft) == nil)
        _ = try await act(try await typed().pressing("live"))
        #expect(desk.unsent.form(of: draft) != nil, "the next correction is not kept")
    }

    @Test func aBlockOfTheRecordDropsTheKeptCorrection() async throws {
        let desk = try corrector()
        try await correct(desk)
        let block = RestrictionAnswer(matter: 1, state: "blocked", act: "12-п", date: "2026-12-17")
        var visit = try corrector([block]).visit("records/correct", Self.names)
        visit.unsent = desk.unsent
        let form = BrowserForm.fields(of: try CardDesk.content(try await CorrectRecord().show(visit)))
        #expect(form.value("victims_count") == "1" && form.value("articles.0.part") == "2")
        let draft = try CardDraft(desk.visit("records/correct", Self.names), kind: "CR-1")
        #expect(desk.unsent.form(of: draft) == nil)
    }

    /// Disk of a node that keeps forms.
    final class Disk: FormPlace {
        private let state = Mutex((forms: [Int64: [UInt8]](), acts: 0))

        var acts: Int {
            get { state.withLock { $0.acts } }
            set { state.withLock { $0.acts = newValue } }
        }

        func forms() -> [Int64: [UInt8]] { state.withLock { $0.forms } }

        func keep(_ form: [UInt8]?, number: Int64, acts: Int, until: UInt64) {
            state.withLock { $0.forms[number] = form }
        }
    }

    /// Disk that refuses reads or writes.
    private struct FailingDisk: FormPlace {
        let disk: Disk
        var isReadable = true
        var acts: Int { disk.acts }

        func forms() throws -> [Int64: [UInt8]] {
            guard isReadable else { throw CancellationError() }
            return disk.forms()
        }

        func keep(_ form: [UInt8]?, number: Int64, acts: Int, until: UInt64) throws {
            guard !isReadable else { throw CancellationError() }
            disk.keep(form, number: number, acts: acts, until: until)
        }
    }

    @Test func theDeskSaysThatFormsWereNotWrittenOrNotRead() async throws {
        let disk = Disk()
        var desk = try CardDesk()
        func begin(on place: any FormPlace) async throws -> String {
            desk.unsent = UnsentForms(place)
            desk.unsent.keep(CardPage(draft: try CardDraft(desk.visit("cards/CR-1"), kind: "CR-1")))
            return try await begun(desk)
        }
        let (unwritten, unread) = ("дискіге жазылмады", "басталған нысандар оқылмайды")
        #expect(try await begin(on: FailingDisk(disk: disk)).contains(unwritten))
        let sound = try await begin(on: disk)
        #expect(!sound.contains(unwritten) && !sound.contains(unread))
        #expect(try await begin(on: FailingDisk(disk: disk, isReadable: false)).contains(unread))
        #expect(disk.forms().count == 2, "the new form has replaced the unread one")
    }

    @Test func aFormOutlivesItsSessionAndTheNode() async throws {
        let disk = Disk()
        var desk = try corrector()
        desk.unsent = UnsentForms(disk)
        try await correct(desk)
        desk.unsent = UnsentForms(disk)
        let shown = try CardDesk.content(try await CorrectRecord().show(desk.visit("records/correct", Self.names)))
        let form = BrowserForm.fields(of: shown)
        #expect(form.value("victims_count") == "7" && form.value("articles.0.part") == "3")
        #expect(form.value("articles.1.part") == nil, "the stored article is not recognised")
        #expect(!shown.text.contains("Қазіргі мәні"), "the record seems to have changed")
        desk.unsent.remove(try CardDraft(desk.visit("records/correct", Self.names), kind: "CR-1"))
        #expect(disk.forms().isEmpty)
    }

    /// The forms that name the person are not known.
    @Test func aBlockOrADestructionTakesPersonsAndTextsFromAllForms() throws {
        let disk = Disk()
        var desk = try CardDesk()
        desk.unsent = UnsentForms(disk)
        var draft = try CardDraft(desk.newCard("CR-2"), kind: "CR-2")
        draft.typed = TypedCard(values: try desk.example("CR-2"), of: draft.kind, in: .kk)
        let quoted = DocumentProblemAnswer(code: "D006", field: "", message: "«Әбдірахманов»", remedy: "")
        desk.unsent.keep(CardPage(draft: draft, problems: [quoted]))
        #expect(desk.unsent.form(of: draft)?.typed == draft.typed && desk.unsent.loss(of: draft.visit) == nil)
        disk.acts = 1
        let form = try #require(desk.unsent.form(of: draft))
        #expect(form.typed["articles.0.code"] == "CC-188" && form.typed["case_no"] == "263900031000017")
        for name in ["person.surname", "person.iin", "person.previous_names.0.surname", "official"] {
            #expect(!draft.typed[name].isEmpty && form.typed[name].isEmpty, "\(name)")
        }
        #expect(form.problems == nil)
        #expect(UnsentList(words: ClerkWords(draft.visit)).panel.text.contains("өшірілді"), "nobody is told")
        let stored = disk.forms().values.map { String(decoding: $0, as: UTF8.self) }
        #expect(stored.count == 1 && stored[0].contains("CC-188") && !stored[0].contains("Әбдірахманов"))
    }

    @Test func aFormWithoutPersonsAndTextsOutlivesEveryAct() throws {
        let disk = Disk()
        var desk = try CardDesk()
        desk.unsent = UnsentForms(disk)
        var draft = try CardDraft(desk.newCard("CR-1"), kind: "CR-1")
        draft.typed["victims_count"] = "7"
        desk.unsent.keep(CardPage(draft: draft))
        disk.acts = 1
        #expect(desk.unsent.form(of: draft)?.typed == draft.typed && desk.unsent.loss(of: draft.visit) == nil)
    }

    /// The answer to a search can name the person. The officer who has blocked the data still reads the result.
    @Test func aBlockOrADestructionEndsAnswersAboutPersons() async throws {
        let disk = Disk()
        var desk = try CardDesk()
        desk.unsent = UnsentForms(disk)
        let (visit, answers) = (desk.visit("persons"), KeptAnswers())
        let person = await answers.keep(.string("Ахметов"), for: visit, acts: visit.unsent.acts)
        let figures = await answers.keep(.integer(7), for: visit)
        let outcome = Labels(en: "blocked", kk: "бұғатталды", ru: "заблокированы")
        await answers.note(outcome, about: "data", in: person)
        #expect(await answers.answer(person, for: visit)?.answer == .string("Ахметов"))
        disk.acts = 1
        #expect(await answers.answer(person, for: visit)?.answer == nil)
        #expect(await answers.answer(figures, for: visit)?.answer == .integer(7))
        #expect(await answers.outcomes(of: person, for: visit) == [outcome])
    }

    /// The letters name persons. The officer can print them again.
    @Test func aBlockOrADestructionEndsTheLettersOfTheOutbox() async throws {
        let disk = Disk()
        let message = OutboxAnswer.Message(
            id: "matter-12-blocked", kind: "blocked", day: "2026-12-18", until: "2026-12-21", state: "due",
            papers: [.init(to: "Ахметов", text: "Хабарлама\nАхметовке")])
        let node = PreparedNode([
            .listOutbox: OutboxAnswer(messages: []).json, .changeOutbox: OutboxAnswer(messages: [message]).json,
        ])
        let session = NationSession(node: node, role: .dpo, login: "ended-letters", unsent: UnsentForms(disk))
        let taken = try await session.send("outbox", ["verb": "take"])
        #expect(taken.html.contains("Ахметовке"))
        disk.acts = 1
        #expect(try await !session.open("outbox", taken.address).html.contains("Ахметовке"))
    }

    @Test func theFormsOfALoginEndWhenAnotherPersonHasIt() throws {
        let disk = Disk()
        var desk = try CardDesk()
        desk.unsent = UnsentForms(disk)
        var visit = desk.newCard("CR-1")
        visit.visitor.person = "0a1b"
        desk.unsent.keep(CardPage(draft: try CardDraft(visit, kind: "CR-1")))
        desk.unsent = UnsentForms(disk)
        #expect(desk.unsent.forms(of: visit).count == 1)
        visit.visitor.person = "0a1c"
        #expect(desk.unsent.forms(of: visit).isEmpty && disk.forms().isEmpty)
    }

    @Test func aFormEndsAWeekAfterItsLastChange() throws {
        let desk = try CardDesk()
        var draft = try CardDraft(desk.newCard("CR-1"), kind: "CR-1")
        desk.unsent.keep(CardPage(draft: draft))
        let end = try #require(desk.unsent.form(of: draft)?.until)
        #expect(Day(milliseconds: end) == draft.visit.today.adding(days: 7))
        var later = draft.visit
        later.now = end - 1
        draft = try CardDraft(later, kind: "CR-1")
        #expect(desk.unsent.form(of: draft) != nil)
        later.now = end
        #expect(try desk.unsent.form(of: CardDraft(later, kind: "CR-1")) == nil)
    }

    @Test func aCardWithoutRoomStaysOnItsPage() async throws {
        let desk = try CardDesk()
        for place in 0..<UnsentForms.formsMost {
            var draft = try CardDraft(desk.newCard("CR-1"), kind: "CR-1")
            draft.typed["doc_id"] = "\(place)"
            #expect(desk.unsent.keep(CardPage(draft: draft)))
        }
        let form = try await reopened(desk).changing("registration_no", to: "17-1").pressing("check")
        let page = try CardDesk.content(try await NewCard().act(desk.newCard("CR-1", form: form)))
        #expect(BrowserForm.fields(of: page).value("registration_no") == "17-1")
        #expect(page.text.contains("бұл карточка сақталмайды"))
        #expect(try await begun(desk).contains("Шегі: \(UnsentForms.formsMost)."))
    }

    @Test(arguments: Language.allCases) func theDeskLeadsToEachBegunFormAndDeletesIt(language: Language) async throws {
        var desk = try corrector()
        try await correct(desk)
        desk.language = language
        let number = PreparedNode.number
        let visit = desk.visit("records/\(number)/correct", Self.names)
        desk.unsent.keep(CardPage(draft: try CardDraft(visit, kind: "CR-1")))
        let page = try await begun(desk)
        #expect(page.contains("<a href=\"/\(language.rawValue)/records/\(number)/correct\">"))
        #expect(page.contains(CorrectRecord.title[language]) && page.contains("24.12.2026"))
        let form = try #require(desk.unsent.forms(of: visit).first)
        let reply = try await Desk().act(desk.visit("", form: [FormField("discard", String(form.number))]))
        #expect(reply == .redirect("/\(language.rawValue)/"))
        #expect(try await !begun(desk).contains("/\(number)/correct\""))
        #expect(desk.unsent.forms(of: visit).count == 1, "another form is deleted, too")
    }

    @Test func aRefusedZeroReportStaysUnderItsAddress() async throws {
        let desk = try CardDesk()
        let (path, names) = ("cards/WN-1/zero", ["kind": "WN-1"])
        let first = try await ZeroReport().show(desk.visit(path, names))
        let empty = BrowserForm.fields(of: try CardDesk.content(first))
        let id = try #require(empty.value("doc_id"))
        let typed = empty.changing("period", to: "2026-10").changing("sender_unit", to: "")
        let sent = try await ZeroReport().act(desk.visit(path, names, form: typed))
        #expect(sent == .redirect("/kk/cards/WN-1/zero?form=\(id)"))
        var other = desk
        other.language = .ru
        let page = try CardDesk.content(
            try await ZeroReport().show(other.visit(path, names, query: ["form": id])))
        let form = BrowserForm.fields(of: page)
        #expect(form.value("period") == "2026-10" && form.value("doc_id") == id)
        #expect(page.text.contains("<a href=\"#f-sender_unit\">"))
    }

    /// Returns the desk of the officer, which lists begun forms.
    private func begun(_ desk: CardDesk) async throws -> String {
        try CardDesk.content(try await Desk().show(desk.visit(""))).text
    }
}
