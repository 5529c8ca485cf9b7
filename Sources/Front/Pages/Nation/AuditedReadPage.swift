import Contract
import Law

/// Page that shows personal data through an audited read.
///
/// A GET shows a form for the reasons that the user's role must give. A POST queries the node once, caches the result
/// and redirects to its key. A further POST can submit a decision about a part of the result.
protocol AuditedReadPage: Page {
    /// Operation that shows the personal data. Its right says which reasons the form needs.
    var look: Contract.Operation { get }
    /// Text of the button that asks.
    var button: Labels { get }
    /// True if the form has a field for a file.
    var sendsFiles: Bool { get }
    /// Title of the page. Browsers keep titles, so it names no person.
    func title(_ visit: Visit) throws(ProblemAnswer) -> String
    /// Sentence under the title; empty if the form needs none.
    func intro(_ visit: Visit) -> HTML
    /// Returns the fields of the form above the reasons; empty if there are none.
    func fields(_ form: AuditedReadForm) -> HTML
    /// Returns problems of the submitted fields that are visible without the node.
    func problems(_ visit: Visit) -> [AuditedReadProblem]
    func ask(_ visit: Visit) async throws(ProblemAnswer) -> JSONValue
    /// Returns the file that the submitted form requests; nil if it requests a page.
    func download(_ visit: Visit) async throws(ProblemAnswer) -> PageReply?
    /// Returns the part of the answer that has the heading of the page; empty if the title is the heading.
    func headline(_ kept: KeptAnswers.Kept, _ form: AuditedReadForm) throws(ContractError) -> HTML
    /// Returns the answer as a page. The form has the problems of a refused decision.
    func answer(_ kept: KeptAnswers.Kept, _ form: AuditedReadForm) throws(ContractError) -> HTML
    /// Carries out a decision about a part of the answer, and returns its result.
    func decide(_ visit: Visit) async throws(ProblemAnswer) -> Labels
}

extension AuditedReadPage {
    var operations: [Contract.Operation] { [look] }
    var button: Labels { AuditedReadText.show }
    var sendsFiles: Bool { false }

    func download(_ visit: Visit) async throws(ProblemAnswer) -> PageReply? { nil }
    func intro(_ visit: Visit) -> HTML { "" }
    func fields(_ form: AuditedReadForm) -> HTML { "" }
    func problems(_ visit: Visit) -> [AuditedReadProblem] { [] }
    func headline(_ kept: KeptAnswers.Kept, _ form: AuditedReadForm) throws(ContractError) -> HTML { "" }

    func decide(_ visit: Visit) async throws(ProblemAnswer) -> Labels {
        throw .invalid("This page has no decisions. Nothing was changed.")
    }

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let title = try title(visit)
        guard let key = visit.query["answer"] else {
            let form = AuditedReadForm(visit: await withReasonsBefore(visit))
            return .page(title: title, question(title, form))
        }
        guard let kept = await visit.answers.answer(key, for: visit) else { return await gone(title, key, visit) }
        return .page(title: title, try page(title, kept, AuditedReadForm(visit: visit)))
    }

    /// Returns the visit with the basis and purpose of its proceeding, or of the question before. Persons of one case
    /// are often asked about one after the other.
    private func withReasonsBefore(_ visit: Visit) async -> Visit {
        var filled = visit
        if let reasons = visit.matter.flatMap({ ReadingReasons.shared.reasons(of: [$0], visit) }) {
            filled.form = reasons.map { FormField($0.key, $0.value) }
        } else if let key = visit.query[AuditedReadText.before], let kept = await visit.answers.answer(key, for: visit)
        {
            filled.form = ["basis", "purpose"].map { FormField($0, kept.field($0)) }
        }
        return filled
    }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let title = try title(visit)
        guard visit.field("answer").isEmpty else { return try await decision(title, visit) }
        var form = AuditedReadForm(visit: visit)
        form.problems = problems(visit) + AuditedReadForm.missingReasons(for: look, visit)
        guard form.problems.isEmpty else { return .page(title: title, question(title, form), status: 422) }
        do throws(ProblemAnswer) {
            if let file = try await download(visit) { return file }
            let acts = visit.unsent.acts
            let key = await visit.answers.keep(try await ask(visit), for: visit, acts: acts)
            if let matter = visit.matter, !visit.field("basis").isEmpty {
                let reasons = ["basis": visit.field("basis"), "purpose": visit.field("purpose")]
                ReadingReasons.shared.keep(reasons, of: [matter], for: visit)
            }
            return .redirect(visit.link(AuditedReadText.path(visit)) + "?answer=" + key)
        } catch {
            form.problems = [AuditedReadProblem(error, visit)]
            let cards = error.local.map { LocalCards(found: $0, visit: visit).offline } ?? .empty
            let above = cards + CertificatePage.remarks(error.forOfficer, visit)
            return .page(title: title, question(title, form, above: above), status: error.status)
        }
    }

    /// Carries out a decision that was sent from a kept answer, and shows the answer again.
    private func decision(_ title: String, _ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let key = visit.field("answer")
        guard let kept = await visit.answers.answer(key, for: visit) else { return await gone(title, key, visit) }
        let part = visit.field("part")
        let answered = visit.link(AuditedReadText.path(visit)) + "?answer=\(key)#\(DecisionForm.id(of: part))"
        // A double click sends the form twice.
        guard kept.outcomes[part] == nil else { return .redirect(answered) }
        var form = AuditedReadForm(visit: visit, id: DecisionForm.id(of: part))
        form.problems = DecisionForm.problems(visit)
        guard form.problems.isEmpty else { return .page(title: title, try page(title, kept, form), status: 422) }
        do throws(ProblemAnswer) {
            await visit.answers.note(try await decide(visit), about: part, in: key)
            return .redirect(answered)
        } catch {
            // The centre stores a repeated request once.
            if let waiting = ApprovalsPage.waiting(error, visit) { return waiting }
            form.problems = [AuditedReadProblem(error, visit)]
            return .page(title: title, try page(title, kept, form), status: error.status)
        }
    }

    // MARK: Parts of the page

    private func question(_ title: String, _ form: AuditedReadForm, above: HTML = "") -> HTML {
        let visit = form.visit
        let rows = fields(form)
        let matter = visit.matter.map { AuditedReadForm.hidden(ReadingReasons.field, $0) } ?? .empty
        let content: HTML = """
            \("<section>\(rows)</section>", if: !rows.isEmpty)\(form.reasons(for: look))\(matter)\
            <div class="bar"><button class="button first">\(visit(button))</button></div>
            """
        let sheet: HTML = "<div class=\"sheet\">\(content)</div>"
        return """
            \(AuditedReadText.head(title, intro(visit)))<div class="wide">\(above)\(form.summary)\
            \(visit.form(to: AuditedReadText.path(visit), sendsFiles: sendsFiles, sheet))</div>
            """
    }

    private func page(
        _ title: String, _ kept: KeptAnswers.Kept, _ form: AuditedReadForm
    ) throws(ProblemAnswer) -> HTML {
        let first: HTML
        let content: HTML
        do throws(ContractError) {
            first = try headline(kept, form)
            content = try answer(kept, form)
        } catch {
            throw .invalid("The answer to \(look.id) has another form than expected: \(error)")
        }
        let visit = form.visit
        let matter = visit.matter ?? kept.field(ReadingReasons.field)
        let back: HTML = matter.isEmpty ? .empty : ProceedingWords(visit).back(to: matter)
        let over: HTML = "<div class=\"head wide\"><p class=\"over\">\(title) \(back)</p></div>"
        return """
            \(first.isEmpty ? AuditedReadText.head(title, back) : over)\
            <div class="wide answered">\(form.summary)\(first)\
            \(AuditedReadText.origin(kept, visit))\(content)</div>
            """
    }

    /// Says that an answer has ended, and what the officer has decided about it.
    private func gone(_ title: String, _ key: String, _ visit: Visit) async -> PageReply {
        let outcomes = await visit.answers.outcomes(of: key, for: visit)
        let done: [HTML] = outcomes.map { "<p class=\"remark done\" role=\"status\">\(visit($0))</p>" }
        let expired: HTML = "<p class=\"refusal\" role=\"status\">\(visit(AuditedReadText.gone))</p>"
        // A block ends the answer from which it was made. A refusal under its result would look like a failure.
        let closed: HTML = "\(done)<p class=\"note\">\(visit(AuditedReadText.closed))</p>"
        let note = outcomes.isEmpty ? expired : closed
        return .page(
            title: title, question(title, AuditedReadForm(visit: visit), above: note),
            status: outcomes.isEmpty ? 404 : 200)
    }
}
