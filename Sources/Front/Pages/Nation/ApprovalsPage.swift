import Contract
import Law

/// Page of a request that needs two officers. Both see the same content, and the second one has the button "Agree".
struct ApprovalsPage: Page {
    let path = "approvals/{approval}"
    let operations = [Contract.Operation.listApprovals]
    let formOperations = [Contract.Operation.decideApproval]

    /// Code of the problem with which a node says that it has stored a request.
    static let waits = "needs-second-officer"

    /// Returns the way to the stored request if a second officer must agree to it; nil for any other problem.
    static func waiting(_ problem: ProblemAnswer, _ visit: Visit) -> PageReply? {
        problem.code == waits ? .redirect(address(problem.approval, visit)) : nil
    }

    /// - Parameter number: nil for the desk, which lists all requests.
    static func address(_ number: UInt64?, _ visit: Visit) -> String {
        visit.link(number.map { "approvals/\($0)" } ?? "")
    }

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        // The result asks the node nothing, so no fault can hide a secret that is shown once.
        guard let key = visit.query["answer"], let kept = await visit.answers.answer(key, for: visit) else {
            return try await page(AuditedReadForm(visit: visit), status: 200)
        }
        let result = RequestResult(kept: kept)
        let title = visit(result.isDone ? Self.carriedOut : Self.notCarriedOut)
        let head = ClerkWords(visit).head(title, over: Self.name(of: visit.name("approval"), visit))
        let desk: HTML = "<p><a href=\"\(visit.link(""))\">\(visit(Self.toDesk))</a></p>"
        return .page(
            title: title,
            "\(head)<div class=\"wide\"><div class=\"panel\" role=\"status\">\(result.html(visit))\(desk)</div></div>")
    }

    /// Carries out or withdraws the request. The answer can contain a secret that no node shows again, so it is kept
    /// for ten minutes.
    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let verb = visit.field("verb")
        let (own, shown) = (OwnPassword.given(visit), OwnPassword.removed(from: visit))
        do throws(ProblemAnswer) {
            guard ["approve", "withdraw"].contains(verb) else {
                throw .invalid("The form names no decision. Nothing was changed.")
            }
            let request = ApprovalRequest(
                verb: verb, password: own.password.isEmpty ? nil : own.password, code: own.code)
            let answer = try await visit.node.ask(
                .decideApproval, names: ["approval": visit.name("approval")], query: [:], body: request.json)
            let address = visit.link(AuditedReadText.path(visit))
            guard verb == "approve" else { return .redirect(address) }
            return .redirect(address + "?answer=" + (await visit.answers.keep(answer, for: shown)))
        } catch {
            return try await page(
                AuditedReadForm(visit: shown, problems: [AuditedReadProblem(error, visit)]), status: error.status)
        }
    }

    /// Returns `Second officer, № 7`, which is also the basis of the looks that the page takes.
    static func name(of number: String, _ visit: Visit) -> String { "\(visit(name)), № \(number)" }

    private func page(_ form: AuditedReadForm, status: Int) async throws(ProblemAnswer) -> PageReply {
        let visit = form.visit
        let all: [ApprovalAnswer] = try await visit.node.list(.listApprovals)
        guard let approval = all.first(where: { String($0.number) == visit.name("approval") }) else {
            throw .noSuchPage(visit)
        }
        let words = AuditedReadWords(visit)
        let title = ApprovalWords.state(of: approval, visit)
        let until = approval.isWaiting ? " · \(visit(Self.until)) \(words.day(approval.until))" : ""
        let head = ClerkWords(visit).head(
            title, over: Self.name(of: String(approval.number), visit),
            below: "<p>\(visit(Self.askedBy)) \(words.officer(approval.officer))\(until)</p>")
        let content = await content(of: approval, form)
        return .page(title: title, "\(head)<div class=\"wide stack\">\(form.summary)\(content)</div>", status: status)
    }

    private func content(of approval: ApprovalAnswer, _ form: AuditedReadForm) async -> HTML {
        let visit = form.visit
        let name: HTML = "<h2>\(visit.name(of: .request, approval.operation))</h2>"
        guard approval.isWaiting else { return "<section class=\"panel\">\(name)</section>" }
        guard approval.request != .null else {
            let hidden: HTML = "<section class=\"panel\">\(name)<p>\(visit(Self.notShown))</p></section>"
            return hidden + buttons(approval, form, isShown: false)
        }
        do throws(ProblemAnswer) {
            return try await RequestView(approval: approval, visit: visit).html()
                + buttons(approval, form, isShown: true)
        } catch {
            let problem = AuditedReadProblem(error, visit)
            let details: [HTML] = problem.details.map { " \(visit.language.sentence($0))" }
            return """
                <section class="panel">\(name)<p class="remark bad">\(visit(Self.blind)) \(problem.text)\(details)</p>\
                </section>\(buttons(approval, form, isShown: false))
                """
        }
    }

    /// Returns the buttons that can succeed. An officer cannot approve an own request. Only the same role decides.
    ///
    /// - Parameter isShown: false if the page cannot show what the request does. No officer may agree blind.
    private func buttons(_ approval: ApprovalAnswer, _ form: AuditedReadForm, isShown: Bool) -> HTML {
        let visit = form.visit
        guard approval.isOwn(visit) || approval.waits(for: visit), visit.may(.decideApproval) else { return "" }
        let mayAgree = isShown && approval.waits(for: visit)
        let password = OwnPassword.rows(form, hint: Self.onlyToAgree)
        let approve: HTML = """
            <button class="button first" name="verb" value="approve">\(visit(Self.approve))</button>
            """
        let decline = approval.isOwn(visit) ? Self.withdraw : Self.reject
        let own: HTML = "<p class=\"remark\" role=\"status\">\(visit(DecisionForm.waits))</p>"
        let lasting: HTML = "<p class=\"remark\">\(visit(Self.forEver))</p>"
        let content: HTML = """
            \(own, if: approval.isOwn(visit))\(lasting, if: approval.request["act"] != nil)\
            \(password, if: mayAgree && approval.known?.changesOfficers == true)\
            <p class="take">\(approve, if: mayAgree) \
            <button class="button" name="verb" value="withdraw">\(visit(decline))</button></p>
            """
        return "<div class=\"panel\">\(visit.form(to: AuditedReadText.path(visit), content))</div>"
    }

    // MARK: Texts

    static let name = Labels(en: "Second officer", kk: "Екінші қызметкер", ru: "Второй сотрудник")
    static let show = Labels(en: "Show the request", kk: "Өтінімді көрсету", ru: "Показать запрос")
    static let carriedOut = Labels(en: "Completed", kk: "Орындалды", ru: "Выполнено")
    static let askedBy = Labels(en: "Requested by", kk: "Өтінімді берген:", ru: "Автор запроса:")
    private static let notCarriedOut = Labels(en: "Not completed", kk: "Орындалған жоқ", ru: "Не выполнено")
    private static let toDesk = Labels(en: "Back to the desk", kk: "Жұмыс үстеліне", ru: "На рабочий стол")
    private static let onlyToAgree = Labels(
        en: "Required only to approve", kk: "Келісу үшін керек, қайтарып алу үшін керек емес",
        ru: "Нужен для согласия, но не для отзыва")
    private static let notShown = Labels(
        en: "Only officers of the same role see the content.", kk: "Мазмұнын тек сол рөлдегі қызметкерлер көреді.",
        ru: "Содержание видят только сотрудники той же роли.")
    private static let blind = Labels(
        en: "This page cannot show what the request does, so you cannot approve it here.",
        kk: "Бұл бет өтінімнің мазмұнын көрсете алмайды, сондықтан келісуді ұсынбайды.",
        ru: "Страница не может показать, что сделает запрос, поэтому согласиться здесь нельзя.")
    private static let forEver = Labels(
        en: "All nodes show the order's number and basis permanently. Do not proceed if they name a person.",
        kk: "Актінің нөмірі мен негізі ешбір тораптан өшірілмейді. Оларда адам аталса, өтінімді қайтарып алыңыз.",
        ru: "Номер и основание акта навсегда видны на всех узлах. Если в них назван человек, отзовите запрос.")
    private static let until = Labels(en: "expires after", kk: "жарамды мерзімі:", ru: "действует до")
    private static let approve = Labels(en: "Approve", kk: "Келісу", ru: "Согласиться")
    private static let withdraw = Labels(en: "Withdraw", kk: "Қайтарып алу", ru: "Отозвать")
    private static let reject = Labels(en: "Reject", kk: "Қабылдамау", ru: "Отклонить")
}

extension ApprovalAnswer {
    var isWaiting: Bool { state == "waiting" }

    func isOwn(_ visit: Visit) -> Bool { officer == "officer:" + visit.visitor.login }

    /// True if the visitor is an officer whose consent the request needs.
    func waits(for visit: Visit) -> Bool { isWaiting && !isOwn(visit) && role == visit.visitor.role.rawValue }
}
