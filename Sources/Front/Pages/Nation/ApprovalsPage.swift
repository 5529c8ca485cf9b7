import Contract
import Law

/// Requests that wait for a second officer of the same role.
struct ApprovalsPage: Page {
    let path = "approvals"
    let operations = [Contract.Operation.listApprovals]
    let menu: MenuEntry? = MenuEntry(Self.name, place: 150)

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        .page(title: visit(Self.name), try await page(LookForm(visit: visit), above: try await result(visit)))
    }

    /// Carries out or withdraws a request. The answer can contain a secret that no node shows again, so it is kept for
    /// ten minutes.
    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let verb = visit.field("verb")
        let (own, shown) = (OwnPassword.given(visit), OwnPassword.removed(from: visit))
        do throws(ProblemAnswer) {
            guard ["approve", "withdraw"].contains(verb) else {
                throw .invalid("The form names no decision. Nothing was changed.")
            }
            let answer = try await visit.node.ask(
                .decideApproval, names: ["approval": visit.field("number")], query: [:],
                body: ApprovalRequest(
                    verb: verb, password: own.password.isEmpty ? nil : own.password, code: own.code
                ).json)
            let key = await visit.answers.keep(answer, for: shown)
            return .redirect(visit.link(path) + "?answer=" + key)
        } catch {
            let form = LookForm(
                visit: shown, problems: [LookProblem(error, visit)], id: Self.formID(visit.field("number")))
            return .page(title: visit(Self.name), try await page(form, above: form.summary), status: error.status)
        }
    }

    /// Returns the prefix of the ids of the fields with which an officer agrees to a request.
    private static func formID(_ number: String) -> String { "a" + number }

    private func page(_ form: LookForm, above: HTML) async throws(ProblemAnswer) -> HTML {
        let visit = form.visit
        let all: [ApprovalAnswer] = try await visit.node.list(.listApprovals)
        let waiting = all.filter { $0.state == "waiting" }
        let others = all.filter { $0.state != "waiting" }.sorted { $0.number > $1.number }
        let none: HTML = "<div class=\"panel\"><h2>\(visit(Self.none))</h2></div>"
        return """
            \(LookText.head(visit(Self.name), "\(visit(Self.meaning))"))<div class="wide answered">\(above)\
            \(none, if: waiting.isEmpty)\(waiting.map { request($0, form) })\(decided(others, visit))</div>
            """
    }

    /// Returns the way to the stored request if a second officer must agree to it; nil for any other problem.
    static func waiting(_ problem: ProblemAnswer, _ visit: Visit) -> PageReply? {
        problem.code == "needs-second-officer" ? .redirect(visit.link("approvals")) : nil
    }

    // MARK: Parts of the page

    private func request(_ approval: ApprovalAnswer, _ form: LookForm) -> HTML {
        let visit = form.visit
        let words = LookWords(visit)
        let members = ApprovalWords.lines(approval.request, visit)
        let lines: [HTML] = members.map { "<dt>\($0.name)</dt><dd>\($0.value)</dd>" }
        let hidden: HTML = "<p class=\"note\">\(visit(Self.notShown))</p>"
        let isAct = approval.request["act"] != nil
        let lasting: HTML = "<p class=\"remark\">\(visit(Self.forEver))</p>"
        return """
            <section class="panel"><h2>\(visit.name(of: .request, approval.operation))</h2><p class="note">\
            № \(String(approval.number)) · \(visit(Self.askedBy)) \(words.officer(approval.officer)) · \
            \(visit(Self.until)) \(words.day(approval.until))</p><dl class="given">\(lines)</dl>\
            \(hidden, if: lines.isEmpty)\(lasting, if: isAct)\(proceeding(of: approval, visit))\
            \(persons(of: approval, visit))\
            \(buttons(approval, form.part(id: Self.formID(String(approval.number)))))</section>
            """
    }

    /// Returns a link to the proceeding of a step, because the request has only its number.
    private func proceeding(of approval: ApprovalAnswer, _ visit: Visit) -> HTML {
        guard approval.operation == Contract.Operation.takeStep.id, visit.may(.showProceeding),
            case .string(let number)? = approval.request["number"]
        else { return "" }
        return "<p><a href=\"\(ProceedingWords(visit).address(number))\">\(visit(Self.proceeding))</a></p>"
    }

    /// Returns the button that shows whose data a destruction concerns.
    private func persons(of approval: ApprovalAnswer, _ visit: Visit) -> HTML {
        guard approval.operation == Contract.Operation.changePersonal.id else { return "" }
        var field = ("records", "")
        if case .integer(let matter)? = approval.request["matter"] {
            field = ("matter", String(matter))
        } else if case .array(let records)? = approval.request["records"] {
            let numbers = records.compactMap { if case .string(let number) = $0 { number } else { nil } }
            field.1 = numbers.joined(separator: " ")
        }
        let whose = PersonalWords.whose(field, basis: "\(visit(Self.name)), № \(approval.number)", visit)
        return "<p class=\"remark warn\">\(visit(Self.final))</p>\(whose)"
    }

    /// Returns the buttons that can succeed. An officer cannot approve an own request. Only the same role decides.
    private func buttons(_ approval: ApprovalAnswer, _ form: LookForm) -> HTML {
        let visit = form.visit
        let isOwn = ApprovalWords.login(approval.officer) == visit.visitor.login
        let isOfRole = approval.role == visit.visitor.role.rawValue
        guard isOwn || isOfRole, visit.may(.decideApproval) else { return "" }
        let approve: HTML = """
            <button class="button first" name="verb" value="approve">\(visit(Self.approve))</button>
            """
        let number = LookForm.hidden("number", String(approval.number))
        let mayAgree = !isOwn && approval.request != .null
        let needsPassword = mayAgree && approval.known?.changesOfficers == true
        let password = OwnPassword.rows(form, hint: Self.onlyToAgree)
        let content: HTML = """
            \(number)\(password, if: needsPassword)<p class="take">\(approve, if: mayAgree) \
            <button class="button" name="verb" value="withdraw">\(visit(Self.withdraw))</button></p>
            """
        let own: HTML = "<p class=\"remark\">\(visit(Self.own))</p>"
        return "\(own, if: isOwn)\(visit.form(to: path, content))"
    }

    private func decided(_ approvals: [ApprovalAnswer], _ visit: Visit) -> HTML {
        guard !approvals.isEmpty else { return "" }
        let rows: [HTML] = approvals.map { one in
            """
            <tr><th scope="row">№ \(String(one.number)). \(visit.name(of: .request, one.operation))</th>\
            <td>\(LookWords(visit).officer(one.officer))</td><td>\(visit.name(of: .approval, one.state)) \
            \(LookWords(visit).officer(one.decidedBy))</td></tr>
            """
        }
        return """
            <details class="panel"><summary>\(visit(Self.earlier)) (\(rows.count))</summary><div class="scroll">\
            <table class="table words"><tbody>\(rows)</tbody></table></div></details>
            """
    }

    /// Returns the answer to a request that was just carried out or withdrawn.
    private func result(_ visit: Visit) async throws(ProblemAnswer) -> HTML {
        guard let key = visit.query["answer"] else { return "" }
        guard let kept = await visit.answers.answer(key, for: visit) else { return "" }
        let number = kept.field("number")
        guard kept.field("verb") == "approve" else {
            return "<p class=\"remark done\" role=\"status\">№ \(number). \(visit(Self.withdrawn))</p>"
        }
        if case .integer(let matter)? = kept.answer["matter"] {
            // Its own page says on which nodes the data are gone.
            let name = visit(PersonalWords.matter) + " № \(matter)"
            return """
                <section class="panel" role="status"><h2>№ \(number). \(visit(Self.carriedOut))</h2>\
                <p><a href="\(visit.link("personal/\(matter)"))">\(name)</a></p></section>
                """
        }
        return Self.answer(kept, "№ \(number). \(visit(Self.carriedOut))", visit)
    }

    /// Returns the answer to a request that was carried out. It can have secrets that no node shows again.
    static func answer(_ kept: KeptAnswers.Kept, _ title: String, _ visit: Visit) -> HTML {
        let lines: [HTML] = ApprovalWords.lines(kept.answer, visit).map { "<dt>\($0.name)</dt><dd>\($0.value)</dd>" }
        let until = String(visit.moment(kept.until).suffix(5))
        return """
            <section class="panel" role="status"><h2>\(title)</h2>\
            <dl class="given">\(lines)</dl><p class="remark warn">\(visit(Self.onlyNow)) \(until).</p></section>
            """
    }

    // MARK: Texts

    static let name = Labels(en: "Second officer", kk: "Екінші қызметкер", ru: "Второй сотрудник")
    private static let meaning = Labels(
        en: "Some requests need two officers of one role. Nothing is done before the second one agrees.",
        kk: "Кейбір өтінімдерге рөлі бірдей екі қызметкер керек. Екіншісі келіскенше ештеңе жасалмайды.",
        ru: "Некоторые запросы требуют двух сотрудников одной роли. До согласия второго ничего не делается.")
    private static let onlyToAgree = Labels(
        en: "Needed to agree, not to withdraw", kk: "Келісу үшін керек, қайтарып алу үшін керек емес",
        ru: "Нужен для согласия, но не для отзыва")
    private static let none = Labels(
        en: "No request waits for a second officer", kk: "Екінші қызметкерді күтетін өтінім жоқ",
        ru: "Нет запросов, ожидающих второго сотрудника")
    private static let notShown = Labels(
        en: "Only officers of the same role see the content.", kk: "Мазмұнын тек сол рөлдегі қызметкерлер көреді.",
        ru: "Содержание видят только сотрудники той же роли.")
    private static let forEver = Labels(
        en: "Every node shows number and basis of the act for ever. Withdraw the request if they name a person.",
        kk: "Актінің нөмірі мен негізі ешбір тораптан өшірілмейді. Оларда адам аталса, өтінімді қайтарып алыңыз.",
        ru: "Номер и основание акта навсегда видны на всех узлах. Если в них назван человек, отзовите запрос.")
    private static let proceeding = Labels(
        en: "Show the proceeding", kk: "Іс жүргізуді көрсету", ru: "Показать производство")
    private static let final = Labels(
        en: "Destroyed data cannot be restored. See first whose they are.",
        kk: "Жойылған деректерді қалпына келтіру мүмкін емес. Алдымен олардың кімдікі екенін қараңыз.",
        ru: "Уничтоженные данные восстановить нельзя. Сначала посмотрите, чьи они.")
    private static let askedBy = Labels(en: "requested by", kk: "өтінімді берген:", ru: "запросил")
    private static let until = Labels(en: "expires after", kk: "жарамды мерзімі:", ru: "действует до")
    private static let approve = Labels(
        en: "Agree and carry out", kk: "Келісу және орындау", ru: "Согласиться и выполнить")
    private static let withdraw = Labels(en: "Withdraw", kk: "Қайтарып алу", ru: "Отозвать")
    private static let own = Labels(
        en: "This is your request. Another officer of your role must agree.",
        kk: "Бұл – сіздің өтініміңіз. Рөлі сіздікімен бірдей басқа қызметкер келісуі керек.",
        ru: "Это ваш запрос. Согласиться должен другой сотрудник с вашей ролью.")
    private static let earlier = Labels(en: "Earlier requests", kk: "Бұрынғы өтінімдер", ru: "Прежние запросы")
    private static let withdrawn = Labels(
        en: "The request is withdrawn. Nothing was carried out.", kk: "Өтінім қайтарып алынды. Ештеңе орындалған жоқ.",
        ru: "Запрос отозван. Ничего не выполнено.")
    static let carriedOut = Labels(en: "Carried out", kk: "Орындалды", ru: "Выполнено")
    private static let onlyNow = Labels(
        en: "Passwords and tokens are never shown again. Write them down. This page keeps them until",
        kk: "Құпиясөздер мен токендер қайта көрсетілмейді. Жазып алыңыз. Бұл бетте сақталу мерзімі:",
        ru: "Пароли и токены больше не показываются. Запишите их. Эта страница хранит их до")
}
