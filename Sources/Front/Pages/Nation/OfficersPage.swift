import Contract
import Law

/// Officers with their posts and roles, so that everybody who supervises the system knows who answers for what. An
/// operator changes them by an act.
struct OfficersPage: Page {
    let path = "officers"
    let operations = [Contract.Operation.listOfficers]
    let formOperations = [Contract.Operation.changeOfficer]
    let menu: MenuEntry? = MenuEntry(Self.name, place: 170)

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        var issued = HTML.empty
        if let key = visit.query["answer"], let kept = await visit.answers.answer(key, for: visit) {
            let title: HTML = "<h2>\(visit(ApprovalsPage.carriedOut))</h2>"
            issued =
                "<section class=\"panel\" role=\"status\">\(title)\(RequestResult(kept: kept).html(visit))</section>"
        }
        return .page(title: visit(Self.name), try await page(AuditedReadForm(visit: visit), above: issued))
    }

    /// Changes an officer. No node shows the new password or token again, so the answer is kept for ten minutes.
    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let shown = OwnPassword.removed(from: visit)
        do throws(ProblemAnswer) {
            let answer = try await OfficerForm.send(visit)
            guard answer.password != nil || answer.token != nil else { return .redirect(visit.link(path)) }
            let key = await visit.answers.keep(answer.json, for: shown)
            return .redirect(visit.link(path) + "?answer=" + key)
        } catch {
            guard error.code != ApprovalsPage.waits else {
                return .page(
                    title: visit(Self.name),
                    try await page(AuditedReadForm(visit: shown, id: ""), above: Self.waiting(error, visit)))
            }
            let form = AuditedReadForm(
                visit: shown, problems: [AuditedReadProblem(error, visit)], id: visit.field("verb"))
            return .page(title: visit(Self.name), try await page(form), status: error.status)
        }
    }

    /// Says that the request waits. No redirect leads to it, because only this answer has the first half of a new
    /// password or token.
    private static func waiting(_ problem: ProblemAnswer, _ visit: Visit) -> HTML {
        var next = problem
        next.detail = ""
        let advice: [HTML] = ProblemText.sentences(of: next).map { "\(visit.language.sentence($0)) " }
        let address = ApprovalsPage.address(problem.approval, visit)
        return """
            <section class="panel" role="status"><h2>\(visit(DecisionForm.waits))</h2>\
            \("<p class=\"remark warn\">\(advice)</p>", if: !advice.isEmpty)\
            <p><a href="\(address)">\(visit(ApprovalsPage.show))</a></p></section>
            """
    }

    private func page(_ form: AuditedReadForm, above: HTML = .empty) async throws(ProblemAnswer) -> HTML {
        let visit = form.visit
        let officers: [OfficerAnswer] = try await visit.node.list(.listOfficers)
        let isProtected = officers.contains { $0.role == OfficerRole.dpo.rawValue && !$0.isDisabled }
        let warning: HTML = "<p class=\"remark warn\">\(visit(Self.nobody))</p>"
        return """
            \(AuditedReadText.head(visit(Self.name), "\(visit(Self.meaning))"))<div class="wide stack">\(above)\
            \(form.summary)\(warning, if: !isProtected)<div class="panel">\(Self.table(officers, visit))</div>\
            \(OfficerForm.html(form), if: visit.may(.changeOfficer))</div>
            """
    }

    static func table(_ officers: [OfficerAnswer], _ visit: Visit) -> HTML {
        let rows: [HTML] = officers.map { officer in
            let role = OfficerRole(rawValue: officer.role).map { visit($0.labels) } ?? officer.role
            let place = officer.territory.isEmpty ? "" : ", " + FormTexts.territory(officer.territory, visit)
            let post = [officer.post, officer.body].filter { !$0.isEmpty }.joined(separator: ", ")
            let last = officer.to.isEmpty ? "" : visit.day(officer.to)
            let ended = officer.isDisabled ? Self.disabled : officer.isSuspended ? Self.suspended : nil
            let days = ended.map { visit($0) } ?? visit.day(officer.from) + " – " + last
            return """
                <tr><th scope="row">\(officer.name)<br><span class="hint">\(officer.login)</span></th>\
                <td>\(post)</td><td>\(role)\(place)</td><td>\(days)</td></tr>
                """
        }
        return AuditedReadText.table(visit(Self.name), [Self.officer, Self.post, Self.role, Self.days], rows, visit)
    }

    static let name = Labels(en: "Officers", kk: "Қызметкерлер", ru: "Сотрудники")
    private static let meaning = Labels(
        en: "These officers may use the system. The data-protection officer is responsible for personal data.",
        kk: "Жүйені кім пайдалана алады. Дербес деректерге оларды қорғауға жауапты қызметкер жауап береді.",
        ru: "Кто вправе пользоваться системой и кто отвечает за защиту персональных данных.")
    private static let nobody = Labels(
        en: """
            No officer is responsible for personal data yet. Appoint one before cards are submitted (Law 94-V, Art. \
            25).
            """,
        kk:
            "Дербес деректерді қорғауға жауапты адам жоқ. Карточка тапсырылғанша тағайындаңыз (№ 94-V Заң, 25-бап).",
        ru: "Ответственного за защиту персональных данных нет. Назначьте его до сдачи карточек (Закон № 94-V, ст. 25).")
    private static let officer = Labels(en: "Officer", kk: "Қызметкер", ru: "Сотрудник")
    static let post = Labels(en: "Post", kk: "Лауазымы", ru: "Должность")
    static let role = Labels(en: "Role", kk: "Рөлі", ru: "Роль")
    private static let days = Labels(en: "Active", kk: "Жарамды", ru: "Доступ")
    private static let disabled = Labels(en: "disabled", kk: "рұқсаты тоқтатылған", ru: "отключён")
    private static let suspended = Labels(
        en: "suspended at this node", kk: "осы торапта тоқтатыла тұрған", ru: "приостановлен на этом узле")
}
