import Contract
import Law

/// Page for one restriction or hold of personal data: its state, its holders and the available orders.
struct RestrictionCasePage: Page {
    let path = "personal/{matter}"
    let operations = [Contract.Operation.showPersonal]

    /// Act that continues a matter.
    private struct Act {
        let verb: String
        let operation: Contract.Operation
        let label: Labels
        let note: Labels
    }

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        try await page(AuditedReadForm(visit: visit), above: "", status: 200)
    }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let verb = visit.field("verb")
        var form = AuditedReadForm(visit: visit, id: DecisionForm.id(of: verb))
        do throws(ProblemAnswer) {
            guard let act = Self.acts.first(where: { $0.verb == verb }), let matter = UInt64(visit.name("matter"))
            else {
                throw .invalid("The form names no act. Nothing was changed.")
            }
            let request = PersonalChangeRequest(verb: verb, matter: matter, act: try ActRows.act(visit))
            let _: PersonalMatterAnswer = try await visit.node.ask(act.operation, body: request)
            return .redirect(visit.link(AuditedReadText.path(visit)))
        } catch {
            if let waiting = ApprovalsPage.waiting(error, visit) { return waiting }
            form.problems = [AuditedReadProblem(error, visit)]
            return try await page(form, above: form.summary, status: error.status)
        }
    }

    // MARK: Parts of the page

    private func page(_ form: AuditedReadForm, above: HTML, status: Int) async throws(ProblemAnswer) -> PageReply {
        let visit = form.visit
        let matter: PersonalMatterAnswer = try await visit.node.ask(
            .showPersonal, names: ["matter": visit.name("matter")])
        let title = "\(visit(PersonalWords.matter)) № \(matter.matter)"
        let back: HTML = "<a href=\"\(visit.link("personal"))\">← \(visit(PersonalWords.name))</a>"
        // Remarks about a destruction follow its first sentence. They stay out of the heading.
        let state = PersonalWords.state(of: matter, visit).prefix { $0 != "." || matter.state != "destroyed" }
        let late = PersonalWords.isLate(matter, visit) ? ". " + visit(Self.late) : ""
        let head = AuditedReadText.head(title + ": " + state + late, back)
        let content: HTML = """
            \(head)<div class="wide answered">\(above)\(facts(matter, visit))\
            \(holders(matter, visit))\(acts(on: matter, form))</div>
            """
        return .page(title: title, content, status: status)
    }

    private func facts(_ matter: PersonalMatterAnswer, _ visit: Visit) -> HTML {
        let words = AuditedReadWords(visit)
        let later: [HTML] = matter.later.map { number in
            "<a href=\"\(visit.link("personal/\(number)"))\">№ \(String(number))</a> "
        }
        let lines: [(Labels, HTML)] = [
            (
                PersonalWords.stateName,
                "\(PersonalWords.state(of: matter, visit))\(PersonalWords.due(of: matter, visit))"
            ),
            (PersonalWords.act, "\(matter.act), \(words.day(matter.date))"),
            (PersonalWords.ground, "\(PersonalWords.ground(matter.ground, visit))"),
            (
                PersonalWords.records,
                matter.recordsLeftOut > 0 ? "\(String(matter.recordsLeftOut))" : words.records(matter.records)
            ),
            (PersonalWords.destroyedRecords, "\(matter.destroyedRecords > 0 ? String(matter.destroyedRecords) : "")"),
            (PersonalWords.awaitedNodes, "\(matter.awaitedNodes.joined(separator: ", "))"),
            (PersonalWords.kinds, "\(ApprovalWords.kinds(matter.kinds ?? [], visit))"),
            (PersonalWords.accounts, "\(ApprovalWords.entries(matter.accounts ?? [], visit))"),
            (PersonalWords.later, "\(later)"),
        ]
        let rows: [HTML] = lines.filter { !$0.1.isEmpty }.map { "<dt>\(visit($0.0))</dt><dd>\($0.1)</dd>" }
        let basis = "\(visit(PersonalWords.matter)) № \(matter.matter)"
        let whose = PersonalWords.whose(("matter", String(matter.matter)), basis: basis, visit)
        return "<section class=\"panel\"><dl class=\"given\">\(rows)</dl>\(whose)</section>"
    }

    private func holders(_ matter: PersonalMatterAnswer, _ visit: Visit) -> HTML {
        guard !matter.holders.isEmpty else { return "" }
        let words = AuditedReadWords(visit)
        let rows: [HTML] = matter.holders.map { holder in
            let state = PersonalWords.holder(holder.state, isBlock: matter.state == "blocked", visit)
            let isLate = holder.state != "done"
            return """
                <tr><th scope="row">\(words.territory(holder.name))</th>\
                <td><span\(" class=\"remark warn\"", if: isLate)>\(state)</span></td></tr>
                """
        }
        let copies: HTML = "<p class=\"note\">\(visit(Self.copies))</p>"
        let table = AuditedReadText.table(
            visit(Self.holdersName), [CommonWords.node, PersonalWords.stateName], rows, visit)
        return """
            <section class="panel"><h2>\(visit(Self.holdersName))</h2>\(table)\
            \(copies, if: matter.state == "destroyed")</section>
            """
    }

    /// Returns a form for each act that the state and the officer's role allow.
    private func acts(on matter: PersonalMatterAnswer, _ form: AuditedReadForm) -> HTML {
        let visit = form.visit
        let verbs = ["blocked": ["unblock", "destroy"], "held": ["release"]][matter.state] ?? []
        let forms: [HTML] = Self.acts.filter { verbs.contains($0.verb) && visit.may($0.operation) }.map { act in
            let own = form.part(id: DecisionForm.id(of: act.verb))
            let content: HTML = """
                \(AuditedReadForm.hidden("verb", act.verb))<p class="note">\(visit(act.note))</p>\(ActRows.html(own))\
                <button class="button first">\(visit(act.label))</button>
                """
            return """
                <section class="panel"><details id="\(own.id)"\(" open", if: form.id == own.id)>\
                <summary>\(visit(act.label))</summary>\(visit.form(to: AuditedReadText.path(visit), content))</details>\
                </section>
                """
        }
        return "\(forms)"
    }

    // MARK: Texts

    private static let acts = [
        Act(
            verb: "unblock", operation: .changePersonal,
            label: Labels(en: "Unblock the data", kk: "Бұғаттан шығару", ru: "Разблокировать данные"),
            note: Labels(
                en: "The check has confirmed the data. Every node shows them again.",
                kk: "Тексеру деректерді растады. Барлық торап оларды қайта көрсетеді.",
                ru: "Проверка подтвердила данные. Все узлы снова их покажут.")),
        Act(
            verb: "destroy", operation: .changePersonal,
            label: Labels(en: "Destroy the data", kk: "Деректерді жою", ru: "Уничтожить данные"),
            note: Labels(
                en: """
                    This cannot be undone. A second officer of your role must approve. Statistics and registers do not \
                    change. If a register entry is unlawful, cancel its record first.
                    """,
                kk:
                    "Мұны кері қайтару мүмкін емес. Рөлі сіздікімен бірдей екінші қызметкер келісуі керек. Есептер мен "
                    + "есепке алу өзгермейді. Есептегі жазба заңсыз болса, алдымен оның карточкасының күшін жойыңыз.",
                ru:
                    "Это необратимо. Нужно согласие второго сотрудника с вашей ролью. Отчёты и учёты не изменятся. "
                    + "Если запись учёта незаконна, сначала аннулируйте её карточку.")),
        Act(
            verb: "release", operation: .holdPersonal,
            label: Labels(en: "Release the legal hold", kk: "Тыйымды алу", ru: "Снять запрет"),
            note: Labels(
                en: "The data can then be destroyed before the last day of the hold.",
                kk: "Содан кейін деректерді тыйымның соңғы күніне дейін жоюға болады.",
                ru: "После этого данные можно уничтожить до последнего дня запрета.")),
    ]

    private static let late = Labels(
        en: "The decision is overdue", kk: "Шешім мерзімі өтіп кетті", ru: "Решение просрочено")
    private static let holdersName = Labels(
        en: "Nodes that held the data", kk: "Деректер болған тораптар", ru: "Узлы, где были данные")
    private static let copies = Labels(
        en: "Old key backups can still decrypt the data. Ask the operator to delete them.",
        kk: "Кілттердің ескі сақтық көшірмелері деректерді әлі аша алады: операторға жойғызыңыз.",
        ru: "Старые резервные копии ключей ещё могут открыть данные: пусть оператор их удалит.")
}
