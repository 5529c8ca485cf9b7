import Contract
import Law

/// Closes a territorial body, whose records another body can get. A trial shows what is outstanding.
struct CloseTerritory: Page {
    let path = "cluster/{territory}/close"
    let operations = [Contract.Operation.changeBody]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        var filled = visit
        var result = HTML.empty
        if let key = visit.query["answer"], let kept = await visit.answers.answer(key, for: visit),
            let answer = try? BodyAnswer(json: kept.answer)
        {
            // After a trial, the operator sends the same form again.
            if !answer.isDone { filled.form = kept.form }
            result = Self.outcome(answer, visit)
        }
        return page(AuditedReadForm(visit: filled), above: result)
    }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let successor = visit.field("successor")
        do throws(ProblemAnswer) {
            var request = BodyChangeRequest(
                verb: .retire, territory: visit.name("territory"), successor: successor.isEmpty ? nil : successor,
                isDryRun: visit.field("verb") == ActRows.trial, act: try ActRows.act(visit))
            request.force = visit.field("force")
            let answer: BodyAnswer = try await visit.node.ask(.changeBody, body: request)
            let key = await visit.answers.keep(answer.json, for: visit)
            return .redirect(visit.link(AuditedReadText.path(visit)) + "?answer=" + key)
        } catch {
            if let waiting = ApprovalsPage.waiting(error, visit) { return waiting }
            return page(
                AuditedReadForm(visit: visit, problems: [AuditedReadProblem(error, visit)]), status: error.status)
        }
    }

    private func page(_ form: AuditedReadForm, above: HTML = .empty, status: Int = 200) -> PageReply {
        let visit = form.visit
        let code = visit.name("territory")
        let others = visit.catalogue.newest.regions.filter { $0.code != code }
            .map { ($0.code, $0.labels[visit.language]) }
        let content: HTML = """
            <div class="sheet"><section>\
            \(form.choice("successor", Self.successor, [("", visit(Self.nobody))] + others, isOptional: false))\
            \(form.row("force", Self.force, width: "w-l", hint: Self.forceHint, isOptional: true))\
            \(ActRows.html(form))</section>\
            \(ActRows.trialBar(Self.title, visit))</div>
            """
        let title = visit(Self.title) + ": " + ClusterWords.place(code, visit)
        return .page(
            title: title,
            """
            \(AuditedReadText.head(title, "\(visit(Self.meaning))"))<div class="wide stack">\(above)\(form.summary)\
            \(visit.form(to: AuditedReadText.path(visit), content))</div>
            """, status: status)
    }

    static func outcome(_ answer: BodyAnswer, _ visit: Visit) -> HTML {
        let rows: [HTML] = answer.closes.map { node in
            let unsent = node.backlog.map { visit.number(Int(clamping: $0)) } ?? visit(unknown)
            return "<tr><th scope=\"row\">\(node.name)</th><td>\(unsent)</td></tr>"
        }
        let table = AuditedReadText.table(visit(title), [closedNode, lost], rows, visit)
        let heading = !answer.isDone ? ActRows.tried : answer.awaited.isEmpty ? done : closing
        return """
            <section class="panel" role="status"><h2>\(visit(heading))</h2>\
            \(table, if: !rows.isEmpty)\
            <p>\(visit(records)): \(visit.number(Int(clamping: answer.records)))</p></section>
            """
    }
}

extension CloseTerritory {
    static let title = Labels(en: "Close the office", kk: "Органды жабу", ru: "Закрыть орган")
    private static let meaning = Labels(
        en: "Its nodes stop registering and deliver their last entries. Its officers lose their access.",
        kk: "Тораптары тіркеуді тоқтатып, соңғы жазбаларын жеткізеді. Қызметкерлері кіре алмайды.",
        ru: "Его узлы прекращают регистрацию и доставляют последние записи. Сотрудники теряют доступ.")
    private static let force = Labels(
        en: "Abandon undelivered entries", kk: "Жеткізілмеген жазбалардан бас тарту",
        ru: "Отказаться от недоставленных записей")
    private static let forceHint = Labels(
        en: "Only if a node is lost for good. Type: \(MemberChangeRequest.sentence)",
        kk: "Тек торап біржола жоғалса. Мынаны теріңіз: \(MemberChangeRequest.sentence)",
        ru: "Только если узел утрачен навсегда. Введите: \(MemberChangeRequest.sentence)")
    private static let closing = Labels(
        en: "The office is being closed, and the centre waits for its last entries",
        kk: "Орган жабылып жатыр, орталық оның соңғы жазбаларын күтуде",
        ru: "Орган закрывается, центр ждёт его последних записей")
    private static let successor = Labels(
        en: "Successor for its records", kk: "Жазбаларын кім алады", ru: "Кто получит его записи")
    private static let nobody = Labels(
        en: "only the centre keeps them", kk: "олар тек орталықта қалады", ru: "они остаются только в центре")
    private static let closedNode = Labels(en: "Closed node", kk: "Жабылатын торап", ru: "Закрываемый узел")
    private static let lost = Labels(
        en: "Unsent entries", kk: "Жіберілмеген жазбалары", ru: "Неотправленные записи")
    private static let unknown = Labels(
        en: "unknown: the node is offline", kk: "белгісіз: байланыс жоқ", ru: "неизвестно: нет связи")
    private static let records = Labels(
        en: "Records for the successor, at most", kk: "Құқықтық мирасқорға берілетін жазбалар, ең көбі",
        ru: "Записей для преемника, не более")
    private static let done = Labels(en: "The office is closed", kk: "Орган жабылды", ru: "Орган закрыт")
}
