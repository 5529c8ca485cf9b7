import Contract
import Law

/// Shows a record and asks for the reason, then cancels the record or undoes its cancellation.
struct CancelRecord: Page {
    var restores = false

    var path: String { restores ? "records/{number}/restore" : "records/{number}/cancel" }
    var operations: [Contract.Operation] { [operation] }

    private var operation: Contract.Operation { restores ? .restoreRecord : .cancelRecord }
    private var title: Labels { restores ? Self.restoringTitle : Self.title }

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        guard let query = ReadingReasons.shared.query(for: operation, visit, purpose: title) else {
            return ReasonsForm(visit: visit).reply()
        }
        var draft = try Self.draft(visit)
        var shown = HTML.empty
        do throws(ProblemAnswer) {
            let record: RecordAnswer = try await visit.node.ask(
                .showRecord, names: ["number": visit.name("number")], query: query)
            shown = RecordSheet(visit: visit, record: record, history: []).summary
        } catch {
            // A damaged record can still be cancelled.
            shown = Refusal(error, visit).notice()
        }
        guard let form = visit.unsent.form(of: draft) else { return page(draft, showing: shown) }
        draft.typed = form.typed
        let refused = form.refusal(in: visit) { () throws(ProblemAnswer) in
            _ = try ReasonField(draft.kind).required(in: draft)
        }
        return page(draft, showing: shown, refused: refused)
    }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let reasons = ReasonsForm(visit: visit)
        if reasons.isSubmitted { return reasons.take() }
        let draft = try Self.draft(visit)
        do throws(ProblemAnswer) {
            let reason = try ReasonField(draft.kind).required(in: draft)
            let body: any ContractValue = restores ? RestoreRequest(reason: reason) : CancelRequest(reason: reason)
            let _: AcknowledgementAnswer = try await visit.node.ask(
                operation, names: ["number": visit.name("number")],
                query: ReadingReasons.shared.query(ofActOn: operation, visit, purpose: title),
                body: body)
            visit.unsent.remove(draft)
            return .redirect(ClerkWords(visit).address(ofRecord: visit.name("number")))
        } catch {
            let isKept = visit.unsent.keep(CardPage(draft: draft, trouble: error))
            return isKept ? .redirect(draft.address) : page(draft, refused: error)
        }
    }

    /// Returns a draft for the reason. All card kinds have the same field for it, and a number may not name the kind.
    private static func draft(_ visit: Visit) throws(ProblemAnswer) -> CardDraft {
        let kind = visit.catalogue.edition(on: visit.today).kinds.first?.code ?? ""
        return try CardDraft(visit, kind: kind, typed: TypedCard(form: visit.form))
    }

    private func page(_ draft: CardDraft, showing shown: HTML = .empty, refused: ProblemAnswer? = nil) -> PageReply {
        let visit = draft.visit
        let (title, meaning) = (visit(title), visit(restores ? Self.restoringMeaning : Self.meaning))
        let over: HTML = "<p class=\"over\">\(visit.name("number"))</p>"
        let head: HTML = "<div class=\"head wide\">\(over)<h1>\(title)</h1><p>\(meaning)</p></div>"
        let notice = refused.map { Refusal($0, visit).notice() } ?? .empty
        let reason = ReasonField(draft.kind).row(draft, named: restores ? Self.restoringReason : Self.reason)
        let send: HTML = "<button class=\"button first\">\(title)</button>"
        let record = ClerkWords(visit).address(ofRecord: visit.name("number"))
        let back: HTML = "<a href=\"\(record)\">\(visit(Self.back))</a>"
        let sheet: HTML =
            "<div class=\"wide\"><div class=\"sheet\">\(reason)<div class=\"bar\">\(send) \(back)</div></div></div>"
        let summary: HTML = "<div class=\"wide\">\(shown)</div>"
        return .page(title: title, head + notice + summary + visit.form(to: visit.path, sheet))
    }

    static let title = Labels(en: "Cancel the record", kk: "Жазбаның күшін жою", ru: "Аннулировать запись")
    private static let reason = Labels(
        en: "Reason for the cancellation", kk: "Күшін жою себебі", ru: "Причина аннулирования")
    private static let meaning = Labels(
        en: """
            Reports will no longer count the record. It stays readable, with your name and the reason. A card that its \
            sender has signed counts until a supervisor confirms the cancellation.
            """,
        kk: """
            Күші жойылған соң жазба есептерге кірмейді. Ол аты-жөніңізбен және себебімен бірге сақталады. Жіберуші қол \
            қойған карточка бақылаушы күшін жоюды растағанша есепке алынады.
            """,
        ru: """
            После аннулирования запись не войдёт в отчёты. Она сохранится с вашим именем и причиной. Карточка, \
            подписанная отправителем, учитывается, пока контролёр не подтвердит аннулирование.
            """)
    static let restoringTitle = Labels(
        en: "Restore the record", kk: "Жазбаны қалпына келтіру", ru: "Восстановить запись")
    private static let restoringReason = Labels(
        en: "Reason for the restoration", kk: "Қалпына келтіру себебі", ru: "Причина восстановления")
    private static let restoringMeaning = Labels(
        en: "Registers and reports will count the record. Its history keeps your name and the reason.",
        kk: "Жазба есептер мен есепке алуға кіреді. Тарихында аты-жөніңіз бен себебі сақталады.",
        ru: "Запись войдёт в учёты и отчёты. В её истории сохранятся ваше имя и причина.")
    private static let back = Labels(en: "Back to the record", kk: "Жазбаға оралу", ru: "Назад к записи")
}
