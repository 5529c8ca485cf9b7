import Contract
import Law

/// Page of one proceeding: its state and history, the opening card, and a form for each possible step.
struct ProceedingPage: Page {
    let path = "proceedings/{number}"
    let operations: [Contract.Operation] = [.showProceeding]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let found = try await Self.found(visit)
        let card = await OpeningCard(found, visit)
        var view = ProceedingView(visit: visit, found: found, card: card)
        view.request = await ProceedingHeading.request(in: found, visit)
        if let (form, reason) = Self.refused(visit) {
            (view.form, view.refused) = (form, reason)
        } else {
            view.form = view.chosen.flatMap { try? StepForm($0, typed: TypedCard(), visit) }
        }
        return view.reply()
    }

    /// Returns the refused step that the address names, as its officer left it, and why it was refused.
    private static func refused(_ visit: Visit) -> (form: StepForm, reason: ProblemAnswer?)? {
        guard let name = visit.query["step"], let empty = try? StepForm(named: name, typed: TypedCard(), visit),
            let kept = visit.unsent.form(of: empty.draft), kept.typed[StepForm.Control.step] == name,
            let form = try? StepForm(named: name, typed: kept.typed, visit)
        else { return nil }
        let reason = kept.refusal(in: visit) { () throws(ProblemAnswer) in
            try form.draft.requireOneAnswer(of: form.fields)
        }
        return (form.refused(reason?.problems ?? []), reason)
    }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        if ReasonsForm(visit: visit).isSubmitted { return ReasonsForm(visit: visit).take() }
        let typed = TypedCard(form: visit.form)
        var form = try StepForm(named: typed[StepForm.Control.step], typed: typed, visit)
        let parts = visit.field("do").split(separator: ":", maxSplits: 1).map(String.init)
        switch (parts.first, parts.last) {
        case ("add", let path?):
            if let field = form.draft.kind.field(path: path) { form.draft.typed.add(to: field) }
            return try await page(form, visit)
        case ("remove", let element?):
            form.draft.typed.remove(element)
            return try await page(form, visit)
        case ("live", _):
            if !visit.unsent.wasSent(form.draft) { visit.unsent.keep(CardPage(draft: form.draft)) }
            return .kept
        default: return try await take(form, visit)
        }
    }

    private func take(_ form: StepForm, _ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let address = ProceedingWords(visit).address(visit.name("number"))
        do throws(ProblemAnswer) {
            let taken: AcknowledgementAnswer = try await visit.node.ask(
                .takeStep, names: ["number": visit.name("number")], query: ["language": visit.language.rawValue],
                body: try form.request())
            visit.unsent.removeSent(form.draft)
            return .redirect(address + "?taken=" + PercentCoding.encode(taken.number))
        } catch {
            if let waiting = ApprovalsPage.waiting(error, visit) {
                visit.unsent.removeSent(form.draft)
                return waiting
            }
            guard visit.unsent.keep(CardPage(draft: form.draft, trouble: error)) else {
                return try await page(form.refused(error.problems), visit, refused: error)
            }
            return .redirect(address + "?step=" + PercentCoding.encode(StepForm.name(of: form.next)))
        }
    }

    /// Shows the form again as it was typed, beside the present state of the proceeding.
    private func page(
        _ form: StepForm, _ visit: Visit, refused: ProblemAnswer? = nil
    ) async throws(ProblemAnswer) -> PageReply {
        let found = try await Self.found(visit)
        let card = await OpeningCard(found, visit)
        return ProceedingView(visit: visit, found: found, card: card, form: form, refused: refused).reply()
    }

    private static func found(_ visit: Visit) async throws(ProblemAnswer) -> ProceedingAnswer {
        try await visit.node.ask(
            .showProceeding, names: ["number": visit.name("number")], query: ["language": visit.language.rawValue])
    }
}
