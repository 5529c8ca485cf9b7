import Contract
import Law

/// Asks for the reason, then cancels a record.
struct CancelRecord: Page {
    let path = "records/{number}/cancel"
    let operations: [Contract.Operation] = [.cancelRecord]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        guard ReadingReasons.shared.query(for: .cancelRecord, visit, purpose: Self.title) != nil else {
            return ReasonsForm(visit: visit).reply()
        }
        var draft = try Self.draft(visit)
        guard let form = visit.unsent.form(of: draft) else { return page(draft) }
        draft.typed = form.typed
        let refused = form.refusal(in: visit) { () throws(ProblemAnswer) in
            _ = try ReasonField(draft.kind).required(in: draft)
        }
        return page(draft, refused: refused)
    }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let reasons = ReasonsForm(visit: visit)
        if reasons.isSubmitted { return reasons.take() }
        let draft = try Self.draft(visit)
        do throws(ProblemAnswer) {
            let reason = try ReasonField(draft.kind).required(in: draft)
            let _: AcknowledgementAnswer = try await visit.node.ask(
                .cancelRecord, names: ["number": visit.name("number")],
                query: ReadingReasons.shared.query(ofActOn: .cancelRecord, visit, purpose: Self.title),
                body: CancelRequest(reason: reason))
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

    private func page(_ draft: CardDraft, refused: ProblemAnswer? = nil) -> PageReply {
        let visit = draft.visit
        let title = visit(Self.title)
        let over: HTML = "<p class=\"over\">\(visit.name("number"))</p>"
        let head: HTML = "<div class=\"head wide\">\(over)<h1>\(title)</h1><p>\(visit(Self.meaning))</p></div>"
        let notice = refused.map { Refusal($0, visit).notice() } ?? .empty
        let reason = ReasonField(draft.kind).row(draft, named: Self.reason)
        let send: HTML = "<button class=\"button first\">\(title)</button>"
        let record = ClerkWords(visit).address(ofRecord: visit.name("number"))
        let back: HTML = "<a href=\"\(record)\">\(visit(Self.back))</a>"
        let sheet: HTML =
            "<div class=\"wide\"><div class=\"sheet\">\(reason)<div class=\"bar\">\(send) \(back)</div></div></div>"
        return .page(title: title, head + notice + visit.form(to: visit.path, sheet))
    }

    static let title = Labels(en: "Cancel the record", kk: "Жазбаның күшін жою", ru: "Аннулировать запись")
    private static let reason = Labels(
        en: "Reason for the cancellation", kk: "Күшін жою себебі", ru: "Причина аннулирования")
    private static let meaning = Labels(
        en: "Reports will no longer count the record. It stays readable, with your name and the reason.",
        kk: "Күші жойылған соң жазба есептерге кірмейді. Ол аты-жөніңізбен және себебімен бірге сақталады.",
        ru: "После аннулирования запись не войдёт в отчёты. Она сохранится с вашим именем и причиной.")
    private static let back = Labels(en: "Back to the record", kk: "Жазбаға оралу", ru: "Назад к записи")
}
