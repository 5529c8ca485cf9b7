import Contract
import Law

/// Small form for one possible step, made from the fields of the step's card.
struct StepForm {
    let next: ProceedingAnswer.Next
    var draft: CardDraft
    private(set) var problems: [DocumentProblemAnswer] = []

    private var visit: Visit { draft.visit }
    private var act: String { ProceedingWords(visit).act(next) }

    /// Names of controls beside the fields. A field's path has no tilde.
    enum Control {
        static let step = "step~taken"
        static let after = "step~after"
        static let seen = "step~seen"
    }

    /// - Throws: `ProblemAnswer` if the law in force has no such card.
    init(_ next: ProceedingAnswer.Next, typed: TypedCard, _ visit: Visit) throws(ProblemAnswer) {
        self.next = next
        var draft = try CardDraft(visit, kind: next.kind, typed: typed)
        // Conditions of other fields read the state to which the step leads.
        if let field = next.field { draft.typed[field] = next.state }
        self.draft = draft
    }

    /// Makes the form with typed texts. The step may no longer be possible, but its texts must not be lost.
    ///
    /// - Parameter name: result of `name(of:)`.
    init(named name: String, typed: TypedCard, _ visit: Visit) throws(ProblemAnswer) {
        let parts = name.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        guard parts.count == 3 else { throw .invalid(Sentence(visit(Self.noStep))) }
        let edition = ProceedingWords(visit).edition(with: parts[0])
        let state = edition.proceeding(withStep: parts[0])?.state(parts[1])
        let next = ProceedingAnswer.Next(
            state: parts[1], stateName: state.map { visit($0.labels) } ?? parts[1], kind: parts[0],
            field: parts[2].isEmpty ? nil : parts[2], roles: [], place: "", needsSecondOfficer: false)
        try self.init(next, typed: typed, visit)
    }

    /// Name of a possible step in addresses and forms.
    static func name(of next: ProceedingAnswer.Next) -> String {
        [next.kind, next.state, next.field ?? ""].joined(separator: ":")
    }

    // MARK: Fields

    /// Fields that the officer fills in. The node copies the others from the opening card.
    var fields: [Field] {
        let layout = draft.layout
        let own = layout.parts.flatMap(\.fields).filter { !layout.event.contains($0) && isOpen($0) && isUseful($0) }
        // A problem names each field that the node could not copy from the opening card, so the officer can fill it in.
        let blamed = draft.kind.fields.filter { field in
            CardLayout.isWritable(field) && isOpen(field) && !own.contains(field)
                && problems.contains { $0.field == field.path }
        }
        return own + blamed
    }

    /// False for the fields that follow from the proceeding and from the chosen step.
    private func isOpen(_ field: Field) -> Bool {
        let proceeding = draft.edition.proceeding(withStep: draft.kind.code)
        let reference = proceeding?.steps.first { $0.kind == draft.kind.code }?.reference
        return field.number != reference && field.path != next.field
    }

    /// False for a field that only other states need.
    private func isUseful(_ field: Field) -> Bool {
        guard case .requiredWhen(let condition) = field.requirement, let state = next.field.flatMap(draft.kind.field)
        else { return true }
        let context = ConditionContext(edition: draft.edition, received: visit.today)
        let values = Values([FieldValue(field: state.number, value: .text(next.state))])
        return condition.fields.contains { $0 != state.number } || condition.holds(over: values, in: context)
    }

    /// Returns the request for the step.
    func request() throws(ProblemAnswer) -> StepRequest {
        try draft.requireOneAnswer(of: fields)
        let making = CardDocument(kind: draft.kind, edition: draft.edition, day: visit.today)
        let state = next.field.map { JSONValue.Member($0, .string(next.state)) }
        let members = [state].compactMap(\.self) + making.members(of: draft.typed, fields: fields)
        let (after, seen) = (visit.field(Control.after), visit.field(Control.seen))
        return StepRequest(
            fields: .object(members), kind: next.kind, after: after.isEmpty ? nil : after,
            restsOn: seen.isEmpty ? nil : seen)
    }

    /// Returns the form with the problems of a refused step.
    func refused(_ problems: [DocumentProblemAnswer]) -> StepForm {
        var form = self
        form.problems = problems
        let shown = form.fields
        for place in problems.indices where !shown.contains(where: { problems[place].isAbout($0) }) {
            // A link to a field that the form does not have would lead nowhere.
            form.problems[place].field = ""
        }
        return form
    }

    // MARK: Page

    /// - Parameter found: the proceeding as the page shows it.
    func html(_ found: ProceedingAnswer) -> HTML {
        let form = CardForm(
            draft.kind, edition: draft.edition, visit: visit, typed: draft.typed, problems: problems)
        let fields = fields
        let shown = fields.filter { field in
            form.demanded.contains(field.number) || draft.typed.hasValue(field)
                || !form.remarks.problems(of: field).isEmpty || visit.field("do") == "add:" + field.path
        }
        let more = fields.filter { !shown.contains($0) }
        let isOpen = shown.isEmpty || passesGrounds(found, shown)
        let summary: HTML = "<summary>\(visit(CardForm.more)) (\(more.count))</summary>"
        let folded: HTML = "<details\(" open", if: isOpen)>\(summary)\(form.rows(of: more))</details>"
        let title: HTML = "<h2>\(act)</h2>"
        let rows: HTML = "<section>\(title)\(form.rows(of: shown))\(folded, if: !more.isEmpty)</section>"
        let content: HTML = "\(hidden(found))<div class=\"sheet\" data-keep>\(rows)\(bar)</div>"
        let target = ProceedingWords.path(visit.name("number"))
        let lists = form.codeLists(of: fields)
        return "<div class=\"after-table\" id=\"step\">\(visit.form(to: target, content))\(lists)</div>"
    }

    /// True if there are reasons to refuse and the step names none. The officer must then explain why.
    private func passesGrounds(_ found: ProceedingAnswer, _ shown: [Field]) -> Bool {
        guard let ground = found.grounds.first else { return false }
        return !shown.contains { field in
            field.codeList.flatMap(draft.edition.codeList)?.code(ground.code) != nil
        }
    }

    private func hidden(_ found: ProceedingAnswer) -> HTML {
        // Enter in a field presses the first button of a form, which must not be "Add another".
        let first: HTML = "<button class=\"hidden\" name=\"do\" value=\"take\" tabindex=\"-1\" aria-hidden=\"true\">"
        let step = AuditedReadForm.hidden(Control.step, Self.name(of: next))
        let after = AuditedReadForm.hidden(Control.after, found.lastStep)
        let seen = found.restsOn.map { AuditedReadForm.hidden(Control.seen, $0) } ?? .empty
        let id = AuditedReadForm.hidden(UnsentForms.pageID, CardDraft.newDocumentID())
        return "\(first)\(act)</button>\(step)\(after)\(seen)\(id)"
    }

    private var bar: HTML {
        let button: HTML = "<button class=\"button first\" name=\"do\" value=\"take\">\(act)</button>"
        let second: HTML = "<span class=\"hint\">\(visit(Self.second))</span>"
        return "<div class=\"bar\">\(button)\(second, if: next.needsSecondOfficer)</div>"
    }

    private static let noStep = Labels(
        en: "The form names no step. Nothing was registered.", kk: "Нысанда қадам көрсетілмеген. Ештеңе тіркелген жоқ.",
        ru: "В форме не указан шаг. Ничего не зарегистрировано.")
    static let second = Labels(
        en: "A second officer must approve.", kk: "Екінші қызметкер келісуі керек.",
        ru: "Требуется согласие второго сотрудника.")
}

extension DocumentProblemAnswer {
    fileprivate func isAbout(_ shown: Field) -> Bool { field == shown.path || field.hasPrefix(shown.path + ".") }
}

extension ProceedingAnswer {
    /// Number of the last step that counts, or of the opening card if there is none.
    var lastStep: String { steps.last { $0.standing == "counted" }?.number ?? line.provisional }
}
