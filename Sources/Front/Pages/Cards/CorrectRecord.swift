import Contract
import Law

/// Form to correct a record. Only changed fields are sent.
struct CorrectRecord: Page {
    let path = "records/{number}/correct"
    let operations: [Contract.Operation] = [.showRecord, .correctRecord]

    /// Names of hidden fields: the values that the form was made from, their card kind, and the acts that hid data
    /// then.
    private static let storedName = "stored~values"
    private static let kindName = "stored~kind"
    private static let actsName = "stored~acts"

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        guard let reasons = ReadingReasons.shared.query(for: .showRecord, visit, purpose: Self.title) else {
            return ReasonsForm(visit: visit).reply()
        }
        let record: RecordAnswer = try await visit.node.ask(
            .showRecord, names: ["number": visit.name("number")], query: reasons)
        var draft = try CardDraft(visit, kind: record.kind)
        let acts = JSONValue.values(record.restrictions).line
        var form = visit.unsent.form(of: draft)
        if form?.typed[Self.actsName] != acts {
            // A block or a destruction since then also reaches what the officer typed.
            visit.unsent.remove(draft)
            form = nil
        }
        let own = form?.typed ?? TypedCard()
        draft.typed = RecordChange(draft: draft, stored: record.fields).texts(with: own, of: Self.fields(draft))
        // The record has the reason of its last correction. This correction needs its own.
        if let reason = draft.kind.field(role: .correctionReason) { draft.typed[reason.path] = own[reason.path] }
        let refused = form.map { refusal($0, RecordChange(draft: draft, stored: record.fields)) }
        return page(draft, stored: record.fields, acts: acts, refused: refused)
    }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let reasons = ReasonsForm(visit: visit)
        if reasons.isSubmitted { return reasons.take() }
        var draft = try CardDraft(visit, kind: visit.field(Self.kindName), typed: TypedCard(form: visit.form))
        guard let stored = try? JSONReader.read(Array(visit.field(Self.storedName).utf8)) else {
            return try await show(visit)
        }
        let parts = visit.field("do").split(separator: ":", maxSplits: 1).map(String.init)
        switch (parts.first, parts.last) {
        case ("add", let path?):
            if let field = draft.kind.field(path: path) { draft.typed.add(to: field) }
            return page(draft, stored: stored, acts: visit.field(Self.actsName))
        case ("remove", let element?):
            draft.typed.remove(element)
            return page(draft, stored: stored, acts: visit.field(Self.actsName))
        case ("take", let offer?):
            draft.take(offer)
            return leave(RecordChange(draft: draft, stored: stored))
        case ("live", _):
            if !visit.unsent.wasSent(draft) { _ = leave(RecordChange(draft: draft, stored: stored)) }
            return .kept
        case ("discard", _):
            visit.unsent.remove(draft)
            return .redirect(ClerkWords(visit).address(ofRecord: visit.name("number")))
        default: return try await correct(draft, stored)
        }
    }

    private func correct(_ draft: CardDraft, _ stored: JSONValue) async throws(ProblemAnswer) -> PageReply {
        let visit = draft.visit
        do throws(ProblemAnswer) {
            let change = RecordChange(draft: draft, stored: stored)
            let (changes, reason) = try Self.checked(change)
            if try await isOutdated(change, changes) { return leave(change) }
            let answer: AcknowledgementAnswer = try await visit.node.ask(
                .correctRecord, names: ["number": visit.name("number")],
                query: ReadingReasons.shared.query(ofActOn: .correctRecord, visit, purpose: Self.title),
                body: CorrectionRequest(reason: reason, fields: .object(changes)))
            visit.unsent.removeSent(draft)
            let address = ClerkWords(visit).address(ofRecord: visit.name("number"))
            return .redirect(ClerkWords.path(address, [CardWarnings.parameter: CardWarnings.encoded(answer)]))
        } catch {
            return leave(RecordChange(draft: draft, stored: stored), error)
        }
    }

    /// Returns the changes and their reason.
    ///
    /// - Throws: if a field has two answers, if nothing is changed, or without a reason.
    private static func checked(
        _ change: RecordChange
    ) throws(ProblemAnswer) -> (changes: [JSONValue.Member], reason: String) {
        let draft = change.draft
        try draft.requireOneAnswer(of: fields(draft))
        let changes = change.changes(of: fields(draft))
        guard !changes.isEmpty else {
            throw .incomplete(draft.visit(Self.nothing) + " " + draft.visit(Self.changeFirst))
        }
        return (changes, try ReasonField(draft.kind).required(in: draft))
    }

    /// Returns true if the record has new values in the same fields. They may be the correction of a colleague, which
    /// an old tab or the Back button does not show.
    private func isOutdated(
        _ change: RecordChange, _ changes: [JSONValue.Member]
    ) async throws(ProblemAnswer) -> Bool {
        let visit = change.draft.visit
        // Each look is journalled. Without kept reasons there is no ground for one.
        guard changes.contains(where: { change.draft.kind.field(path: $0.name)?.isSet == false }),
            let reasons = ReadingReasons.shared.query(for: .showRecord, visit, purpose: Self.title)
        else { return false }
        let record: RecordAnswer = try await visit.node.ask(
            .showRecord, names: ["number": visit.name("number")], query: reasons)
        let fields = Self.fields(change.draft)
        let present = RecordChange(draft: change.draft, stored: record.fields)
        return !present.conflicts(with: change.ownTexts(of: fields), of: fields).isEmpty
    }

    // MARK: Unsaved corrections

    /// Keeps what the officer typed, without the values of the record, and leads back to the form.
    private func leave(_ change: RecordChange, _ trouble: ProblemAnswer? = nil) -> PageReply {
        var draft = change.draft
        let reason = draft.kind.field(role: .correctionReason)?.path ?? ""
        var own = change.ownTexts(of: Self.fields(draft))
        own[reason] = draft.typed[reason]
        own[Self.actsName] = draft.visit.field(Self.actsName)
        draft.typed = own
        if draft.visit.unsent.keep(CardPage(draft: draft, trouble: trouble)) { return .redirect(draft.address) }
        return page(change.draft, stored: change.stored, acts: draft.visit.field(Self.actsName), refused: trouble)
    }

    /// Returns why a kept correction is not saved yet.
    ///
    /// - Parameter change: the kept texts in the form of the present record.
    private func refusal(_ form: UnsentForms.Form, _ change: RecordChange) -> ProblemAnswer {
        let visit = change.draft.visit
        let conflicts = change.conflicts(with: form.typed, of: Self.fields(change.draft))
        guard conflicts.isEmpty else {
            let sentences = conflicts.map { CardRemarks.sentence($0.message) }
            var refusal = ProblemAnswer.incomplete(sentences.joined(separator: " "))
            refusal.problems = conflicts
            return refusal
        }
        let refusal = form.refusal(in: visit) { () throws(ProblemAnswer) in _ = try Self.checked(change) }
        return refusal ?? .incomplete(visit(Self.saveNow))
    }

    /// Fields of the record. Fields about a submitted document never change.
    private static func fields(_ draft: CardDraft) -> [Field] {
        draft.kind.fields.filter { CardLayout.isWritable($0) && !$0.isOfAct }
    }

    private func page(
        _ draft: CardDraft, stored: JSONValue, acts: String, refused: ProblemAnswer? = nil
    ) -> PageReply {
        let visit = draft.visit
        var form = CardForm(
            draft.kind, edition: draft.edition, visit: visit, typed: draft.typed, problems: refused?.problems ?? [])
        form.remarks.offers = draft.offers(for: refused?.problems ?? [])
        let layout = draft.layout
        let document = CardLayout.Part(
            title: CardLayout.documentTitle, fields: layout.document.filter { !$0.isOfAct })
        let parts = layout.parts + [document]
        let sections = parts.enumerated().map { place, part in form.section(place + 1, part) }
        let over: HTML = "<p class=\"over\">\(ClerkWords(visit).kind(draft.kind.code)) · \(visit.name("number"))</p>"
        let head: HTML = "<div class=\"head wide\">\(over)<h1>\(visit(Self.title))</h1></div>"
        let notice = refused.map { Refusal($0, visit).notice(form.remarks) } ?? .empty
        let kind: HTML = "<input type=\"hidden\" name=\"\(Self.kindName)\" value=\"\(draft.kind.code)\">"
        let values: HTML = "<input type=\"hidden\" name=\"\(Self.storedName)\" value=\"\(stored.line)\">"
        let id = AuditedReadForm.hidden(UnsentForms.pageID, CardDraft.newDocumentID())
        let hidden: HTML = "\(kind)\(values)\(id)\(AuditedReadForm.hidden(Self.actsName, acts))"
        let reason = ReasonField(draft.kind).row(draft)
        let body: HTML = "<div class=\"sheet\">\(sections)<section>\(reason)</section>\(bar(visit))</div>"
        let start: HTML = "<button class=\"hidden\" name=\"do\" value=\"correct\" tabindex=\"-1\" aria-hidden=\"true\">"
        let first: HTML = "\(start)\(visit(Self.save))</button>"
        let card: HTML = "\(first)\(hidden)<div class=\"card wide\" data-keep>\(form.index(parts))\(body)</div>"
        let content = card + form.codeLists(of: parts.flatMap(\.fields))
        return .page(title: visit(Self.title), head + notice + visit.form(to: visit.path, content))
    }

    private func bar(_ visit: Visit) -> HTML {
        let save: HTML = "<button class=\"button first\" name=\"do\" value=\"correct\">\(visit(Self.save))</button>"
        let cancel: HTML =
            "<button class=\"button\" name=\"do\" value=\"discard\">\(visit(CommonWords.cancel))</button>"
        return "<div class=\"bar\">\(save) \(cancel)</div>"
    }

    static let title = Labels(en: "Correct the record", kk: "Жазбаны түзету", ru: "Исправить запись")
    private static let save = Labels(en: "Save the correction", kk: "Түзетуді сақтау", ru: "Сохранить исправление")
    private static let nothing = Labels(
        en: "No field was changed.", kk: "Бірде-бір өріс өзгертілмеген.", ru: "Ни одно поле не изменено.")
    private static let saveNow = Labels(
        en: "Check your entries, then save.", kk: "Енгізгеніңізді тексеріп, сақтаңыз.",
        ru: "Проверьте введённое и сохраните.")
    private static let changeFirst = Labels(
        en: "Change the wrong field, then save.", kk: "Қате өрісті өзгертіп, содан кейін сақтаңыз.",
        ru: "Измените неверное поле и сохраните.")
}
