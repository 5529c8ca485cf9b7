import Contract
import Law
import Reports

/// Report that there was nothing to register in a period.
struct ZeroReport: Page {
    let path = "cards/{kind}/zero"
    let operations: [Contract.Operation] = [.submitDocuments]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        var draft = try CardDraft(visit, kind: visit.name("kind"))
        if let refused = refused(draft) { return refused }
        let period = visit.query["period"].flatMap { ReportPeriod(ofZeroReport: $0) } ?? Self.ended(visit)[0]
        for field in draft.layout.ofZeroReport { draft.typed[field.path] = period.text }
        draft.fillIn()
        return page(draft)
    }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let draft = try CardDraft(visit, kind: visit.name("kind"), typed: TypedCard(form: visit.form))
        do throws(ProblemAnswer) {
            let answer = try await draft.register(.zero, fields: fields(draft))
            CardMemory.shared.keep(draft.typed, of: draft.kind, for: visit.visitor.login)
            visit.unsent.remove(draft)
            return .redirect(RegisteredCard.address(answer, of: draft, isZeroReport: true))
        } catch {
            let isKept = visit.unsent.keep(CardPage(draft: draft, trouble: error))
            return isKept ? .redirect(draft.address) : page(draft, refused: error)
        }
    }

    /// Returns the refused report that the address names, as its officer left it.
    private func refused(_ draft: CardDraft) -> PageReply? {
        var draft = draft
        draft.typed[draft.documentIDPath] = draft.visit.query[NewCard.document] ?? ""
        guard !draft.documentID.isEmpty, let form = draft.visit.unsent.form(of: draft) else { return nil }
        draft.typed = form.typed
        let problem = form.refusal(in: draft.visit) { () throws(ProblemAnswer) in
            try draft.requireOneAnswer(of: fields(draft))
        }
        return page(draft, refused: problem)
    }

    /// Fields that describe the report itself. A report without cards has no others.
    private func fields(_ draft: CardDraft) -> [Field] {
        let layout = draft.layout
        return layout.ofZeroReport + layout.document.filter { $0.isOfAct && $0.requirement != .optional }
    }

    /// Returns the periods of the last year that have ended: its months, then quarters, half-years and the year.
    private static func ended(_ visit: Visit) -> [ReportPeriod] {
        ReportPeriod.Length.allCases.flatMap { length in
            var periods: [ReportPeriod] = []
            var running = ReportPeriod(holding: visit.today, length: length)
            for _ in 0..<length.perYear {
                running = ReportPeriod(holding: running.firstDay.adding(days: -1), length: length)
                periods.append(running)
            }
            return periods
        }
    }

    /// Returns a row in which the officer chooses the period by its name. The document has it as `2026-11`.
    private func period(_ field: Field, _ form: CardForm) -> HTML {
        let visit = form.visit
        let ended = Self.ended(visit)
        let typed = ReportPeriod(ofZeroReport: form.typed[field.path])
        let periods = typed.map { ended.contains($0) ? ended : [$0] + ended } ?? ended
        let options: [HTML] = periods.map { period in
            let value: HTML = "value=\"\(period.text)\"\(" selected", if: period == typed)"
            return "<option \(value)>\(visit.period(period))</option>"
        }
        let id = CardForm.id(field.path)
        let remarks = form.remarks.margin(field)
        let margin: HTML = "<div class=\"margin\">\(remarks)</div>"
        let described: HTML = " aria-describedby=\"\(id)-r\""
        let name: HTML = "<label class=\"name\" for=\"\(id)\">\(form.words.name(field))</label>"
        let select: HTML = "<select id=\"\(id)\" name=\"\(field.path)\"\(described, if: !remarks.isEmpty)>"
        let answer: HTML = "<div class=\"answer\">\(select)\(options)</select></div>"
        let state = form.remarks.hasError(field) ? " wrong" : ""
        return "<div class=\"row\(state)\">\(name)\(answer)\(margin, if: !remarks.isEmpty)</div>"
    }

    private func page(_ draft: CardDraft, refused: ProblemAnswer? = nil) -> PageReply {
        let visit = draft.visit
        let form = CardForm(
            draft.kind, edition: draft.edition, visit: visit, typed: draft.typed, problems: refused?.problems ?? [],
            act: .zero)
        let title = visit(Self.title)
        let over: HTML = "<p class=\"over\">\(draft.kind.code) · \(visit(draft.kind.labels).capitalizedFirst)</p>"
        let head: HTML = "<div class=\"head wide\">\(over)<h1>\(title)</h1><p>\(visit(Self.meaning))</p></div>"
        let notice = refused.map { Refusal($0, visit).notice(form.remarks) } ?? .empty
        let hidden: HTML = "<input type=\"hidden\" name=\"\(draft.documentIDPath)\" value=\"\(draft.documentID)\">"
        let send: HTML = "<button class=\"button first\">\(visit(Self.send))</button>"
        let cancel: HTML = "<a href=\"\(visit.link("cards"))\">\(visit(CommonWords.cancel))</a>"
        let bar: HTML = "<div class=\"bar\">\(send) \(cancel)</div>"
        let periods = draft.layout.ofZeroReport
        let rows: HTML =
            "\(periods.map { period($0, form) })\(form.rows(of: fields(draft).filter { !periods.contains($0) }))"
        let sheet: HTML = "\(hidden)<div class=\"wide\"><div class=\"sheet\">\(rows)\(bar)</div></div>"
        return .page(title: title, head + notice + visit.form(to: visit.path, sheet))
    }

    static let title = Labels(
        en: "Zero report", kk: "Нөлдік есеп", ru: "Нулевой отчёт")
    private static let meaning = Labels(
        en: "Send this if your agency had no such case in the period, so that no cards are reported as missing.",
        kk: "Кезең ішінде органыңызда мұндай оқиға болмаса, осыны жіберіңіз. Сонда карточкалар сұратылмайды.",
        ru: "Отправьте, если за период в вашем органе таких случаев не было. Тогда карточки не будут запрашивать.")
    private static let send = Labels(en: "Send the report", kk: "Есепті жіберу", ru: "Отправить отчёт")
}
