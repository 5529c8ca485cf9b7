import Contract
import Law

/// Notice that an act was not done, for the top of a page that shows the form again.
struct Refusal {
    private let problem: ProblemAnswer
    private let visit: Visit

    init(_ problem: ProblemAnswer, _ visit: Visit) {
        self.problem = problem
        self.visit = visit
    }

    /// - Parameter remarks: remarks about the fields of the form. Each error is a line with a link to its field.
    func notice(_ remarks: CardRemarks? = nil) -> HTML {
        let open: HTML = "<div class=\"wide\"><div class=\"notice bad\" role=\"alert\" tabindex=\"-1\" autofocus>"
        let outcome = visit(problem.isDefinite ? Self.notDone : Self.unclear)
        let errors = remarks?.summary() ?? .empty
        return "\(open)<h2>\(outcome)</h2>\(errors.isEmpty ? reason : errors)</div></div>"
    }

    /// The reason in the language of the page. The node's own sentences follow, because they name the details.
    var reason: HTML {
        if problem.code == ProblemAnswer.incompleteCode { return "<p>\(problem.detail.text)</p>" }
        return ProblemText.notice(problem, in: visit.language)
    }

    private static let notDone = Labels(
        en: "Nothing was registered. Your entries are still here.",
        kk: "Ештеңе тіркелген жоқ. Енгізгеніңіз осында сақталған.",
        ru: "Ничего не зарегистрировано. Введённое сохранено на странице.")
    private static let unclear = Labels(
        en: "It is not known whether this was done. You can safely send it again: nothing is registered twice.",
        kk: "Орындалғаны белгісіз. Қайта жіберіңіз: екі рет тіркелмейді.",
        ru: "Неизвестно, выполнено ли это. Отправьте ещё раз: дважды ничего не регистрируется.")
}

extension ProblemAnswer {
    static let incompleteCode = "incomplete"

    /// Returns the problem for a form in which a part is missing. Its text is in the language of the page.
    static func incomplete(_ text: String) -> ProblemAnswer {
        ProblemAnswer(code: incompleteCode, status: 400, title: text, detail: Sentence(text))
    }
}
