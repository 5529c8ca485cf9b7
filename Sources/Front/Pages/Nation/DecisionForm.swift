import Contract
import Law

/// Form for an official's decision about one part of a kept answer, such as a pair of subjects.
enum DecisionForm {
    struct Choice {
        let value: String
        let label: Labels

        init(_ value: String, _ label: Labels) {
            self.value = value
            self.label = label
        }
    }

    /// Returns the form, or the result if the decision was made.
    ///
    /// - Parameters:
    ///   - part: name of the part within the answer, such as `17-204`.
    ///   - choices: possible decisions; none if `fields` has the decision.
    ///   - form: has the submitted fields and their problems if a decision was just refused.
    ///   - isFolded: true if the page has another purpose than this decision.
    ///   - fields: returns further fields of the form.
    static func html(
        _ part: String, _ choices: [Choice], _ kept: KeptAnswers.Kept, _ form: AuditedReadForm, isFolded: Bool = false,
        fields: (AuditedReadForm) -> HTML = { _ in "" }
    ) -> HTML {
        let visit = form.visit
        if let outcome = kept.outcomes[part] {
            return "<p class=\"remark done\" role=\"status\" id=\"\(id(of: part))\">\(visit(outcome))</p>"
        }
        let own = form.part(id: id(of: part))
        let picks: HTML = choices.isEmpty ? .empty : picks(choices, own)
        let content: HTML = """
            \(AuditedReadForm.hidden("answer", kept.key))\(AuditedReadForm.hidden("part", part))\(fields(own))\(picks)\
            \(own.row("basis", AuditedReadForm.basis, width: "w-n", hint: ActRows.nameless))\
            <button class="button first">\(visit(record))</button>
            """
        return """
            <details id="\(own.id)"\(" open", if: !isFolded || form.id == own.id)><summary>\(visit(decide))</summary>\
            \(visit.form(to: AuditedReadText.path(visit), content))</details>
            """
    }

    private static func picks(_ choices: [Choice], _ form: AuditedReadForm) -> HTML {
        let visit = form.visit
        let chosen = choices.count == 1 ? choices[0].value : visit.field("decision")
        let buttons: [HTML] = choices.map { choice in
            let checked = choice.value == chosen
            return """
                <label class="pick"><input type="radio" name="decision" value="\(choice.value)"\
                \(" checked", if: checked)><span>\(visit(choice.label))</span></label>
                """
        }
        let margin = form.remarks(of: "decision")
        return """
            <fieldset class="row\(" wrong", if: !margin.isEmpty)" id="\(form.id)-decision">\
            <legend class="hidden">\(visit(decision))</legend><span class="name" aria-hidden="true">\(visit(decision))\
            </span><div class="answer"><div class="picks">\(buttons)</div></div>\
            \("<div class=\"margin\">\(margin)</div>", if: !margin.isEmpty)</fieldset>
            """
    }

    static func problems(_ visit: Visit) -> [AuditedReadProblem] {
        var problems: [AuditedReadProblem] = []
        if visit.field("decision").isEmpty { problems.append(AuditedReadProblem("decision", visit(noDecision))) }
        if visit.field("basis").isEmpty { problems.append(AuditedReadProblem("basis", visit(AuditedReadForm.noBasis))) }
        return problems
    }

    /// Returns the id of the part on the page. Names of parts have letters, digits, slashes and dashes.
    static func id(of part: String) -> String {
        "part-" + part.filter { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") }
    }

    static let waits = Labels(
        en: "The decision needs approval by a second officer of your role. Nothing has changed yet.",
        kk: "Шешім рөлі сіздікімен бірдей екінші қызметкердің келісімін күтеді. Әзірге ештеңе өзгерген жоқ.",
        ru: "Решение ожидает согласия второго сотрудника с вашей ролью. Пока ничего не изменено.")
    private static let decide = Labels(en: "Decide", kk: "Шешім қабылдау", ru: "Принять решение")
    private static let decision = Labels(en: "Decision", kk: "Шешім", ru: "Решение")
    private static let record = Labels(en: "Record the decision", kk: "Шешімді жазу", ru: "Записать решение")
    private static let noDecision = Labels(
        en: "Choose a decision.", kk: "Шешімді таңдаңыз.", ru: "Выберите решение.")
}
