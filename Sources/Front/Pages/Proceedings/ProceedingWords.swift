import Contract
import Law

/// Words and addresses that the pages of proceedings share.
struct ProceedingWords {
    let visit: Visit

    init(_ visit: Visit) { self.visit = visit }

    /// Returns the address of a proceeding or of a page below it.
    func address(_ number: String, _ part: String = "") -> String {
        visit.link(Self.path(number, part))
    }

    /// Returns the link with which the work on a paper or an act leads back to its proceeding.
    func back(to number: String) -> HTML { "<a id=\"back\" href=\"\(address(number))\">\(visit(Self.back))</a>" }

    static func path(_ number: String, _ part: String = "") -> String {
        "proceedings/" + PercentCoding.encode(number, keepSlashes: true) + (part.isEmpty ? "" : "/" + part)
    }

    /// Returns the edition in force, or the newest one with the card kind if the present law no longer has it.
    func edition(with kind: String) -> Edition {
        let today = visit.catalogue.edition(on: visit.today)
        guard today.kind(kind) == nil else { return today }
        return visit.catalogue.editions.last { $0.kind(kind) != nil } ?? today
    }

    /// Returns what an officer does with a step, such as "Refuse the request". Steps of proceedings that the nation has
    /// added have only names of states.
    func act(_ next: ProceedingAnswer.Next) -> String {
        let proceeding = edition(with: next.kind).proceeding(withStep: next.kind)?.code ?? ""
        return CodeNames.known(.decision, proceeding + "." + next.state).map { visit($0) }
            ?? visit(Self.decision) + ": " + next.stateName
    }

    /// Returns the last day for the next step. A day that has passed or comes soon is marked with a word.
    func lastDay(_ line: ProceedingListAnswer.Line) -> HTML {
        guard let until = line.until else { return "–" }
        let day: HTML = "<span class=\"num\">\(AuditedReadWords(visit).day(until))</span>"
        switch line.term {
        case "late": return "<b>\(day)</b> <span class=\"remark bad block\">\(visit(Self.late))</span>"
        case "soon": return "\(day) <span class=\"remark warn block\">\(visit(Self.soon))</span>"
        default: return day
        }
    }

    /// Returns the names of the roles that may take a step.
    func roles(_ codes: [String]) -> String {
        codes.map { code in
            if code == Proceeding.sender { return visit(Self.agency) }
            return OfficerRole(rawValue: code).map { visit($0.labels) } ?? code
        }.joined(separator: ", ")
    }

    private static let back = Labels(
        en: "Back to the proceeding", kk: "Іс жүргізуге оралу", ru: "Вернуться к производству")
    private static let decision = Labels(en: "Decision", kk: "Шешім", ru: "Решение")
    private static let agency = Labels(
        en: "agency that sends cards", kk: "карточка жіберетін орган", ru: "орган, который подаёт карточки")
    private static let late = Labels(en: "overdue", kk: "мерзімі өтіп кетті", ru: "срок истёк")
    private static let soon = Labels(en: "due soon", kk: "мерзімі жақын", ru: "срок скоро истекает")
    static let proceeding = Labels(en: "Proceeding", kk: "Іс жүргізу", ru: "Производство")
    static let state = Labels(en: "State", kk: "Күйі", ru: "Состояние")
    static let number = Labels(en: "Number", kk: "Нөмірі", ru: "Номер")
    static let until = Labels(
        en: "Deadline for the next step", kk: "Келесі қадамның соңғы күні", ru: "Последний день следующего шага")
    static let forked = Labels(
        en: "two concurrent steps: one must be cancelled", kk: "қатар екі қадам жасалған: біреуінің күшін жою керек",
        ru: "два шага сразу: один нужно аннулировать")
}

/// Letters and answers that the catalogue foresees for the present state of a proceeding.
struct ForeseenPapers {
    private(set) var hasLetter = false
    private(set) var hasAnswer = false

    init(_ found: ProceedingAnswer, _ visit: Visit) {
        let edition = ProceedingWords(visit).edition(with: found.line.kind)
        guard let proceeding = edition.proceedings.first(where: { $0.code == found.line.proceeding }) else { return }
        let isUntouched = !found.steps.contains { $0.standing == "counted" }
        let context = ConditionContext(edition: edition, received: visit.today)
        for step in proceeding.steps where (step.reference == nil) == isUntouched {
            var letters = proceeding.letters.filter { $0.kind == step.kind }
            switch step.result {
            case .state(let code):
                guard code == found.line.state else { continue }
                hasAnswer = hasAnswer || step.answer != nil
            case .field(let field):
                // The state's code is the only value of the step that is known here.
                let values = Values([FieldValue(field: field, value: .text(found.line.state))])
                guard step.condition.holds(over: values, in: context) else { continue }
                hasAnswer = hasAnswer || step.answer?.condition.holds(over: values, in: context) == true
                // Paragraphs that depend on other fields alone only add to the letter about a state.
                let ofStates = letters.filter { $0.condition.fields.contains(field) || $0.condition == .always }
                if !ofStates.isEmpty {
                    letters = ofStates.filter { letter in
                        letter.condition.fields.contains { $0 != field }
                            || letter.condition.holds(over: values, in: context)
                    }
                }
            }
            // The letter about released figures is the answer itself.
            hasLetter = hasLetter || !letters.isEmpty && !(hasAnswer && step.answer?.content == .figures)
        }
    }
}
