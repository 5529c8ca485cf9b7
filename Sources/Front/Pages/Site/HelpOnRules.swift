import Contract
import Law

/// List of all rules of the edition in force.
struct HelpOnRules: Page {
    let path = "help/rules"
    let operations: [Contract.Operation] = []

    static let title = Labels(en: "Rules", kk: "Қағидалар", ru: "Правила")

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let rows: [HTML] = visit.catalogue.edition(on: visit.today).rules.map { rule in
            """
            <tr><th scope="row"><a href="\(visit.link("help/" + rule.code))">\(rule.code)</a></th>\
            <td>\(PlainWords(visit, about: rule.kinds).sentence(visit(rule.message)))</td></tr>
            """
        }
        let content: HTML = """
            <div class="head wide"><h1>\(visit(Self.title))</h1>
            <p class="note"><a href="\(visit.link("help/editions"))">\(visit(EditionsPage.title))</a></p></div>
            <div class="wide"><div class="panel scroll"><table class="table words"><thead><tr>\
            <th scope="col">\(visit(CommonWords.code))</th><th scope="col">\(visit(Self.message))</th>\
            </tr></thead><tbody>\(rows)</tbody></table></div></div>
            """
        return .page(title: visit(Self.title), content)
    }

    private static let message = Labels(en: "Message", kk: "Хабарлама", ru: "Сообщение")
}

/// Page of a rule: its message, what to do, and the law behind it.
struct HelpOnRule: Page {
    let path = "help/{code}"
    let operations: [Contract.Operation] = []

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let code = visit.name("code").uppercased()
        let edition = visit.catalogue.edition(on: visit.today)
        guard let rule = edition.rule(code) else { throw .noSuchPage(visit) }
        let kinds = rule.kinds.map { code in
            code + " " + (edition.kind(code)?.labels[visit.language] ?? "")
        }
        let plain = PlainWords(visit, about: rule.kinds)
        let isError = rule.severity == .error
        var rows: [(Labels, String)] = [
            (Self.remedy, plain.sentence(visit(rule.remedy))),
            (Self.effect, visit(isError ? Self.refuses : Self.warns)),
            (Self.law, rule.basis == "A" ? visit(Self.assumed) : LawPlaces.text(rule.basis, in: visit.language)),
            (CommonWords.cards, kinds.isEmpty ? visit(Self.allCards) : kinds.joined(separator: "; ")),
        ]
        if let later = rule.later { rows.append((Self.later, CardRemarks.sentence(later[visit.language]))) }
        let shown: [HTML] = rows.map { name, text in
            "<div class=\"row\"><dt class=\"name\">\(visit(name))</dt><dd class=\"answer\">\(text)</dd></div>"
        }
        let message = plain.sentence(visit(rule.message))
        let content: HTML = """
            <div class="head wide"><p class="over">\
            <a href="\(visit.link("help/rules"))">\(visit(HelpOnRules.title))</a> · \
            \(rule.code)</p><h1>\(message)</h1></div>
            <div class="wide"><div class="sheet"><section><dl class="read">\(shown)</dl></section></div></div>
            """
        return .page(title: rule.code, content)
    }

    private static let remedy = Labels(en: "What to do", kk: "Не істеу керек", ru: "Что делать")
    private static let effect = Labels(en: "Effect", kk: "Салдары", ru: "Последствие")
    private static let refuses = Labels(
        en: "Error: the document is not registered until this is corrected.",
        kk: "Қате: түзетілмейінше құжат тіркелмейді.",
        ru: "Ошибка: документ не регистрируется, пока она не исправлена.")
    private static let warns = Labels(
        en: "Note: the document is registered, but the value should be checked.",
        kk: "Ескерту: құжат тіркеледі, бірақ мәнді тексеру керек.",
        ru: "Внимание: документ регистрируется, но значение стоит проверить.")
    private static let law = Labels(en: "Law", kk: "Құқықтық негізі", ru: "Норма")
    private static let assumed = Labels(
        en: "No article names this rule. The centre may change it.",
        kk: "Бұл қағида заң бабында аталмаған. Орталық оны өзгерте алады.",
        ru: "Отдельной нормы для этого правила нет. Центр может его изменить.")
    private static let allCards = Labels(en: "all", kk: "барлығы", ru: "все")
    private static let later = Labels(en: "Not applied yet", kk: "Әзірге қолданылмайды", ru: "Пока не применяется")
}
