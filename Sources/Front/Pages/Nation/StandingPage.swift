import Contract
import Law

/// Undecided entries for which a certificate waits. With `entry` in the address, it shows one entry and its form.
struct StandingPage: Page {
    let path = Self.address
    let operations: [Contract.Operation] = [.listStandings, .decideStanding]

    static let address = "standings"
    private static let lines = 50

    private static func address(of entry: String) -> String { ClerkWords.path(address, ["entry": entry]) }

    /// Returns the link to the decision about an entry; empty for an officer who may not decide.
    static func link(to entry: String, _ visit: Visit) -> HTML {
        guard visit.may(.decideStanding) else { return .empty }
        let name: HTML = "\(visit(decide))<span class=\"hidden\">: \(entry)</span>"
        return "<a href=\"\(visit.link(address(of: entry)))\">\(name)</a>"
    }

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        try await page(AuditedReadForm(visit: visit), status: 200)
    }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let reasons = ReasonsForm(visit: visit)
        guard !reasons.isSubmitted else { return reasons.take() }
        guard let outcome = StandingOutcome(rawValue: visit.field("outcome")) else {
            let problem = AuditedReadProblem("outcome", visit(Self.noOutcome))
            return try await page(AuditedReadForm(visit: visit, problems: [problem]), status: 422)
        }
        let day = visit.field("day")
        // A form without a version must not decide on cards that the officer has not seen.
        let request = StandingDecisionRequest(
            entry: visit.field("entry"), outcome: outcome, day: day.isEmpty ? nil : day,
            seen: visit.field("seen").isEmpty ? "none" : visit.field("seen"), reason: visit.field("reason"),
            basis: visit.field("basis"))
        do throws(ProblemAnswer) {
            let answer: StandingCaseAnswer = try await visit.node.ask(.decideStanding, body: request)
            return .redirect(visit.link(Self.address(of: answer.entry)))
        } catch {
            var problem = AuditedReadProblem(error, visit)
            // No link can lead to a hidden field.
            if ["entry", "seen", "number"].contains(problem.field) { problem.field = "" }
            return try await page(AuditedReadForm(visit: visit, problems: [problem]), status: error.status)
        }
    }

    private func page(_ form: AuditedReadForm, status: Int) async throws(ProblemAnswer) -> PageReply {
        let (visit, words) = (form.visit, ClerkWords(form.visit))
        guard var query = ReadingReasons.shared.query(for: .listStandings, visit, purpose: Self.title) else {
            return ReasonsForm(visit: visit).reply()
        }
        query["limit"] = String(Self.lines)
        for name in ["entry", "after"] {
            if let value = visit.query[name], !value.isEmpty { query[name] = value }
        }
        let page = try await visit.node.page(.listStandings, query: query, body: nil)
        let cases: [StandingCaseAnswer]
        do { cases = try StandingCaseAnswer.list(page.json) } catch { throw .unreadable(.listStandings, error) }
        let one = query["entry"] == nil ? nil : cases.first
        let title = one.map { visit(Self.decide) + ": " + $0.entry } ?? visit(Self.title)
        let content = one.map { details($0, visit) + fields($0, form) } ?? list(cases, next: page.next, words)
        return .page(
            title: title, "\(words.head(title))<div class=\"wide\">\(form.summary)\(content)</div>", status: status)
    }

    private func list(_ cases: [StandingCaseAnswer], next: String?, _ words: ClerkWords) -> HTML {
        let visit = words.visit
        let rows = cases.map { one -> HTML in
            let link: HTML = "<a href=\"\(visit.link(Self.address(of: one.entry)))\">\(one.entry)</a>"
            let cells: HTML = "<td>\(one.subject)</td><td>\(missing(one, visit))</td>"
            return "<tr><th scope=\"row\">\(link)</th>\(cells)<td>\(one.asked.map(words.day) ?? "")</td></tr>"
        }
        let table = words.table(
            visit(Self.title), [Self.entry, Self.person, Self.lacking, Self.asked], rows, hidesCaption: true)
        let none: HTML = "<p>\(visit(Self.none))</p>"
        let parts: HTML = "\(table, if: !rows.isEmpty)\(none, if: rows.isEmpty && next == nil)"
        return "<div class=\"panel\">\(parts)\(Paging.link(next, visit))</div>"
    }

    private func missing(_ one: StandingCaseAnswer, _ visit: Visit) -> HTML {
        let lines = one.standing.missing.map { gap -> HTML in
            let card = gap.card.map(AuditedReadWords(visit).record) ?? .empty
            return "<span class=\"remark warn block\">\(gap.words(in: visit.language)) \(card)</span>"
        }
        let term = one.termNote(in: visit.language).map { note -> HTML in
            "<span class=\"remark warn block\">\(note)</span>"
        }
        return "\(lines)\(term ?? .empty)"
    }

    private func details(_ one: StandingCaseAnswer, _ visit: Visit) -> HTML {
        let entry: HTML = "<a href=\"\(visit.link("accounts/" + one.entry))\">\(visit(Self.entry)) \(one.entry)</a>"
        let standing: HTML = "<b>\(one.standing.words(in: visit.language).capitalizedFirst)</b>"
        return """
            <section class="panel"><p class="subject">\(one.subject)</p><p>\(standing)\(missing(one, visit))</p>\
            <p>\(entry)</p></section>\(one.decision.map { last($0, of: one, visit) } ?? .empty)
            """
    }

    private func last(_ decision: StandingCaseAnswer.Decision, of one: StandingCaseAnswer, _ visit: Visit) -> HTML {
        let words = AuditedReadWords(visit)
        let lines = [
            (Self.outcome, visit(one.labels(of: decision.outcome)) + (decision.day.map { ": " + words.day($0) } ?? "")),
            (Self.reason, decision.reason), (AuditedReadForm.basis, decision.basis),
            (Self.officer, words.officer(decision.officer) + ", " + words.day(decision.decided)),
        ]
        let list: [HTML] = lines.map { "<dt>\(visit($0))</dt><dd>\($1)</dd>" }
        let lapse = decision.lapse.map { cause -> HTML in
            "<p class=\"remark warn\">\(visit(cause.labels)) \(words.records(decision.changedCards))</p>"
        }
        return """
            <section class="panel"><h2>\(visit(Self.lastDecision)) \(decision.number)</h2>\(lapse ?? .empty)\
            <dl class="given">\(list)</dl></section>
            """
    }

    private func fields(_ one: StandingCaseAnswer, _ form: AuditedReadForm) -> HTML {
        let visit = form.visit
        guard !one.outcomes.isEmpty else { return "<div class=\"panel\"><p>\(visit(Self.needsCard))</p></div>" }
        let outcomes = one.outcomes.map { ($0, one.labels(of: $0)) }
        let choices = [("", "–")] + outcomes.map { ($0.rawValue, visit($1)) }
        let rows: [HTML] = [
            AuditedReadForm.hidden("entry", one.entry), AuditedReadForm.hidden("seen", one.seen),
            form.choice("outcome", Self.outcome, choices, isOptional: false),
            one.outcomes.contains(where: \.needsDay) ? form.day("day", Self.day, isOptional: false) : .empty,
            form.row("reason", Self.reason, width: "w-n"),
            form.row("basis", AuditedReadForm.basis, width: "w-n", hint: ActRows.nameless),
        ]
        let note: HTML = "<p class=\"note\">\(visit(Self.meaning))</p>"
        let bar: HTML = "<div class=\"bar\"><button class=\"button first\">\(visit(Self.store))</button></div>"
        return visit.form(
            to: Self.address(of: one.entry), "<div class=\"sheet\"><section>\(note)\(rows)</section>\(bar)</div>")
    }

    static let title = Labels(
        en: "Certificates that wait for a decision", kk: "Шешім күтіп тұрған анықтамалар",
        ru: "Справки, которые ждут решения")
    private static let decide = Labels(en: "Decide the standing", kk: "Мәртебені анықтау", ru: "Определить статус")
    private static let entry = Labels(en: "Register entry", kk: "Есепке алу жазбасы", ru: "Запись учёта")
    private static let person = Labels(en: "Person", kk: "Адам", ru: "Лицо")
    private static let lacking = Labels(en: "Missing facts", kk: "Жетіспейтін мәліметтер", ru: "Недостающие сведения")
    private static let asked = Labels(en: "Last request", kk: "Соңғы сұрау", ru: "Последний запрос")
    private static let none = Labels(
        en: "No certificate waits for a decision.", kk: "Шешім күтіп тұрған анықтама жоқ.",
        ru: "Справок, которые ждут решения, нет.")
    private static let lastDecision = Labels(en: "Last decision:", kk: "Соңғы шешім:", ru: "Последнее решение:")
    private static let outcome = Labels(en: "Decision", kk: "Шешім", ru: "Решение")
    private static let noOutcome = Labels(en: "Choose a decision.", kk: "Шешімді таңдаңыз.", ru: "Выберите решение.")
    private static let day = Labels(
        en: "Day, if the decision names one", kk: "Күні, егер шешімде аталса", ru: "День, если он назван в решении")
    private static let reason = Labels(en: "Established facts", kk: "Анықталған фактілер", ru: "Установленные факты")
    private static let officer = Labels(en: "Decided by", kk: "Шешім қабылдаған", ru: "Решение принял")
    private static let store = Labels(en: "Store the decision", kk: "Шешімді сақтау", ru: "Сохранить решение")
    private static let meaning = Labels(
        en: "Certificates follow the decision until a card about the person arrives or changes.",
        kk: "Адам туралы карточка келгенше не өзгергенше, анықтамалар осы шешімге сүйенеді.",
        ru: "Справки следуют решению, пока не поступит или не изменится карточка о лице.")
    private static let needsCard = Labels(
        en: "No decision is possible. If the standing is wrong or unclear, a card must be corrected or confirmed.",
        kk: "Шешім қабылдау мүмкін емес. Мәртебе қате не белгісіз болса, карточканы түзету не растау керек.",
        ru: "Решение невозможно. Если статус неверен или неясен, нужно исправить или подтвердить карточку.")
}
