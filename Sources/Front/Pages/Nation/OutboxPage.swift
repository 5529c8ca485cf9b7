import Contract
import Law

/// Messages to persons and bodies outside. An officer prints them as letters, delivers them and confirms that.
struct OutboxPage: Page {
    let path = "outbox"
    let operations = [Contract.Operation.listOutbox]
    let menu: MenuEntry? = MenuEntry(Self.name, place: 108)

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let kept = await visit.answers.answer(visit.query["answer"] ?? "", for: visit)
        let taken = kept.flatMap { try? OutboxAnswer(json: $0.answer) }?.messages
        let isPrint = visit.query["answer"] != nil && kept?.field("verb") != Self.identify
        let above = isPrint ? letters(taken, visit) : .empty
        return .page(
            title: visit(Self.name), try await page(AuditedReadForm(visit: visit), above: above, taken: taken ?? []))
    }

    /// Takes, confirms or releases messages. The node gives new messages only once, so the letters are kept for ten
    /// minutes. The list of the node names no addressee, so the page takes messages again to name theirs.
    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let verb = visit.field("verb") == Self.identify ? Self.take : visit.field("verb")
        let isTaking = verb == Self.take
        let request = OutboxRequest(
            verb: verb, messages: visit.fields("message"), basis: isTaking ? "94-V/8-1" : visit.field("basis"),
            purpose: isTaking
                ? OutboxRequest.notices : verb == Self.confirm ? OutboxRequest.delivered : OutboxRequest.permitted)
        do throws(ProblemAnswer) {
            let acts = visit.unsent.acts
            let answer: OutboxAnswer = try await visit.node.ask(.changeOutbox, body: request)
            guard isTaking else { return .redirect(visit.link(path)) }
            let key = await visit.answers.keep(answer.json, for: visit, acts: acts)
            return .redirect(visit.link(path) + "?answer=" + key)
        } catch {
            let form = AuditedReadForm(visit: visit, problems: [AuditedReadProblem(error, visit)])
            return .page(
                title: visit(Self.name), try await page(form, above: form.summary), status: error.status)
        }
    }

    /// Returns the letters that were just taken.
    private func letters(_ taken: [OutboxAnswer.Message]?, _ visit: Visit) -> HTML {
        guard let taken else { return "<p class=\"refusal\" role=\"status\">\(visit(Self.gone))</p>" }
        let sheets = taken.flatMap(\.papers).flatMap { Paper.all(in: $0.text, language: .kk) }.flatMap(\.numberedPages)
        guard !sheets.isEmpty else { return "<p class=\"remark\" role=\"status\">\(visit(Self.nothingDue))</p>" }
        return "\(sheets)"
    }

    private func page(
        _ form: AuditedReadForm, above: HTML, taken: [OutboxAnswer.Message] = []
    ) async throws(ProblemAnswer) -> HTML {
        let visit = form.visit
        let page = try await visit.node.page(.listOutbox, query: visit.query.filter { $0.key == "after" }, body: nil)
        let answer: OutboxAnswer
        do { answer = try OutboxAnswer(json: page.json) } catch { throw .unreadable(.listOutbox, error) }
        let mayChange = visit.may(.changeOutbox)
        let rows = answer.messages.map { message in
            Self.row(message, papers: taken.first { $0.id == message.id }?.papers ?? [], visit, hasBox: mayChange)
        }
        let heads = [Self.message, Self.day, Self.until, CommonWords.state]
        let table: HTML = "<div class=\"panel\">\(AuditedReadText.table(visit(Self.name), heads, rows, visit))</div>"
        let none: HTML = "<div class=\"panel\"><p>\(visit(Self.none))</p></div>"
        let list = rows.isEmpty ? none : mayChange ? choices(table, form) : table
        let new: HTML = """
            \(AuditedReadForm.hidden("verb", Self.take))<button class="button first">\(visit(Self.write))</button>
            """
        let acts: HTML = visit.form(to: path, new) + addressees(of: answer, visit)
        return """
            \(AuditedReadText.head(visit(Self.name), "\(visit(Self.meaning))"))<div class="wide answered">\(above)\
            \(acts, if: mayChange)\(list)\(Paging.link(page.next, visit))</div>
            """
    }

    /// Returns the button that names the addressees of the printed messages; nothing if none is printed.
    private func addressees(of list: OutboxAnswer, _ visit: Visit) -> HTML {
        let printed = list.messages.filter { $0.state == "taken" }.prefix(Limits.outboxMessages)
        guard !printed.isEmpty else { return .empty }
        let fields =
            printed.map { AuditedReadForm.hidden("message", $0.id) } + [AuditedReadForm.hidden("verb", Self.identify)]
        return visit.form(to: path, "\(fields)<button class=\"button\">\(visit(Self.showAddressees))</button>")
    }

    /// Returns the form for marked messages.
    private func choices(_ table: HTML, _ form: AuditedReadForm) -> HTML {
        let visit = form.visit
        let proof = form.row("basis", Self.proof, width: "w-n", hint: Self.proofHint)
        let verbs = [(Self.confirm, Self.delivered), (Self.take, Self.again), (Self.release, Self.permitted)]
        let buttons: [HTML] = verbs.map { verb, label in
            "<button class=\"button\" name=\"verb\" value=\"\(verb)\">\(visit(label))</button> "
        }
        let marked: HTML = """
            \(table)<div class="sheet"><section><h2>\(visit(Self.marked))</h2>\(proof)<div class="bar">\(buttons)</div>\
            </section></div>
            """
        return visit.form(to: path, marked)
    }

    private static func row(
        _ message: OutboxAnswer.Message, papers: [OutboxAnswer.Paper], _ visit: Visit, hasBox: Bool
    ) -> HTML {
        let title = visit(title(ofKind: message.kind, visit)).capitalizedFirst
        let isMarked = visit.field("verb") != identify && visit.fields("message").contains(message.id)
        let box: HTML = """
            <input type="checkbox" name="message" value="\(message.id)"\(" checked", if: isMarked)>
            """
        let name: HTML = hasBox ? "<label>\(box) \(title)</label>" : "\(title)"
        let state = visit(states[message.reason ?? message.state] ?? Self.withheld)
        let to: [HTML] = papers.map { "<div>\(visit(OfficialPaper.to)): \(ClerkWords(visit).sender($0.to))</div>" }
        let late = message.isLate ? ", " + visit(Self.late) : ""
        return """
            <tr><th scope="row">\(name)<br><span class="hint">\(number(in: message.id, visit))</span>\(to)</th>\
            <td>\(visit.day(message.day))</td><td>\(visit.day(message.until))</td><td>\(state)\(late)</td></tr>
            """
    }

    /// Returns the number of the matter, record or message in an id such as `matter-12-blocked` or `2026-00000131`.
    private static func number(in id: String, _ visit: Visit) -> String {
        let numbers = id.split(separator: "-").filter { UInt64($0) != nil }
        if numbers.count == 2 { return numbers.joined(separator: "/") }
        let isOfMatter = id.hasPrefix("matter-") || id.hasPrefix("recall-")
        return numbers.last.map { "\(visit(isOfMatter ? PersonalWords.matter : message)) № \($0)" } ?? id
    }

    /// Returns the name of a proceeding, of an act on personal data, or of a look.
    private static func title(ofKind kind: String, _ visit: Visit) -> Labels {
        visit.catalogue.find(on: visit.today) { $0.proceedings.first { $0.code == kind } }?.labels ?? kinds[kind]
            ?? CodeNames.known(.action, "personal." + kind) ?? CodeNames.name(.action, kind)
    }
}

extension OutboxPage {
    private static let (take, confirm, release, identify) = ("take", "confirm", "release", "identify")
    private static let name = Labels(en: "Outbox", kk: "Шығыс хабарламалар", ru: "Исходящие")
    private static let meaning = Labels(
        en: "Notices and letters to persons and agencies. Print them, deliver them, and confirm the delivery.",
        kk: "Адамдар мен органдарға арналған хабарламалар мен хаттар. Басып шығарып, жеткізіп, жеткізілгенін растаңыз.",
        ru: "Уведомления и письма лицам и органам. Распечатайте их, доставьте и подтвердите доставку.")
    private static let none = Labels(en: "The outbox is empty.", kk: "Хабарлама жоқ.", ru: "Сообщений нет.")
    private static let nothingDue = Labels(
        en: "No new letter is due.", kk: "Жөнелтілетін жаңа хат жоқ.", ru: "Новых писем к отправке нет.")
    private static let gone = Labels(
        en: "The letters are no longer available here. Select their messages and print them again.",
        kk: "Хаттар мұнда енді сақталмайды. Хабарламаларын белгілеп, қайта басып шығарыңыз.",
        ru: "Письма здесь больше не хранятся. Отметьте их сообщения и распечатайте снова.")
    private static let message = Labels(en: "Message", kk: "Хабарлама", ru: "Сообщение")
    private static let day = Labels(en: "Date", kk: "Күні", ru: "Дата")
    private static let until = Labels(en: "Deliver by", kk: "Жеткізу мерзімі", ru: "Доставить до")
    private static let late = Labels(en: "late", kk: "мерзімі өткен", ru: "просрочено")
    private static let withheld = Labels(en: "Withheld", kk: "Кідіртілді", ru: "Задержано")
    private static let states = [
        "due": Labels(en: "To be printed", kk: "Басып шығару керек", ru: "Распечатать"),
        "taken": Labels(en: "Delivery not confirmed", kk: "Жеткізілгені расталмаған", ru: "Доставка не подтверждена"),
        "investigation": Labels(
            en: "Withheld: it would disclose an investigation", kk: "Кідіртілді: тергеуді жария етер еді",
            ru: "Задержано: раскрыло бы расследование"),
        "nobody": Labels(
            en: "Withheld: no addressee is known", kk: "Кідіртілді: алушысы белгісіз",
            ru: "Задержано: адресат неизвестен"),
    ]
    private static let kinds = [
        "corrected": Labels(
            en: "Personal data corrected", kk: "Дербес деректер түзетілді", ru: "Персональные данные исправлены"),
        "recall": Labels(
            en: "Blocking of data that an agency has queried", kk: "Орган сұраған деректердің бұғатталуы",
            ru: "Блокирование данных, о которых спрашивал орган"),
        "asked": Labels(
            en: "Weekly list of an agency's queries", kk: "Органның бір аптадағы сұраулары",
            ru: "Запросы органа за неделю"),
        "ending": Labels(
            en: "End of a right to query", kk: "Сұрау құқығының аяқталуы", ru: "Окончание права на запросы"),
    ]
    private static let write = Labels(
        en: "Print the new letters", kk: "Жаңа хаттарды басып шығару", ru: "Распечатать новые письма")
    private static let showAddressees = Labels(
        en: "Show addressees of printed letters", kk: "Басылған хаттардың алушыларын көрсету",
        ru: "Показать адресатов распечатанных писем")
    private static let marked = Labels(
        en: "Selected messages", kk: "Белгіленген хабарламалар", ru: "Отмеченные сообщения")
    private static let proof = Labels(
        en: "Proof or decision", kk: "Растайтын құжат не шешім", ru: "Подтверждение или решение")
    private static let proofHint = Labels(
        en: "Number of the receipt, or of the decision to tell the person",
        kk: "Қолхаттың немесе адамға хабарлау туралы шешімнің нөмірі",
        ru: "Номер расписки или решения сообщить лицу")
    private static let delivered = Labels(en: "Confirm delivery", kk: "Олар жеткізілді", ru: "Они доставлены")
    private static let again = Labels(en: "Print them again", kk: "Қайта басып шығару", ru: "Распечатать снова")
    private static let permitted = Labels(
        en: "Release them by a decision", kk: "Шешім бойынша рұқсат беру", ru: "Разрешить по решению")
}
