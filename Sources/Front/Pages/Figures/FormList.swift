import Contract
import Law
import Reports

/// Report forms with their newest period, and the forms that cannot be counted yet.
struct FormList: Page {
    let path = "forms"
    let operations = [Contract.Operation.listReports]
    let menu: MenuEntry? = MenuEntry(title, place: 300)

    static let title = Labels(en: "Report forms", kk: "Есеп нысандары", ru: "Формы отчётов")

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let forms: [ReportFormAnswer] = try await visit.node.list(.listReports)
        let title = visit(Self.title)
        let running = forms.filter { $0.lacks == nil }.map { Self.row($0, visit) }
        let waiting = forms.filter { $0.lacks != nil }
        return .page(
            title: title,
            """
            <div class="wide"><div class="head"><h1>\(title)</h1></div><div class="panel">\(Self.table(running, visit))\
            </div>\(Self.lacking(waiting, visit), if: !waiting.isEmpty)</div>
            """)
    }

    private static func table(_ rows: [HTML], _ visit: Visit) -> HTML {
        let columns = [FormTexts.form, subject, newest, every, due].map { visit($0) }
        return FigureTable(columns: columns, rows: rows, hasWords: true).html
    }

    private static func row(_ answer: ReportFormAnswer, _ visit: Visit) -> HTML {
        guard let form = visit.catalogue.find(on: visit.today, { $0.form(answer.form) }) else {
            return "<tr><th scope=\"row\">\(answer.form)</th><td colspan=\"4\">\(answer.name)</td></tr>"
        }
        let address = FormAddress(form: form.key, period: FormPeriods.ended(form, on: visit.today).text).link(visit)
        let declared = FormDeclaration(form)
        let name: HTML = """
            <a href="\(address)">\(FormTexts.subject(form.labels, visit.language))</a><br>\
            <span class="hint">\(visit(declared.official == nil ? declared.summary : declared.words))</span>
            """
        let period = visit.period(FormPeriods.ended(form, on: visit.today)).replacing(" ", with: "\u{A0}")
        let frequency = visit(form.periodicity == .monthly ? monthly : quarterly)
        let day = answer.dueDay.map { visit.number(Int(clamping: $0)) } ?? "–"
        let cells: HTML = "<td>\(name)</td><td>\(period)</td><td>\(frequency)</td><td>\(day)</td>"
        let code = form.code(in: visit.language)
        return "<tr><th scope=\"row\">\(code.isEmpty ? "–" : code)</th>\(cells)</tr>"
    }

    private static func lacking(_ forms: [ReportFormAnswer], _ visit: Visit) -> HTML {
        let title = visit(Labels(en: "Not calculated yet", kk: "Әзірге есептелмейді", ru: "Пока не считаются"))
        let rows: [HTML] = forms.map { answer in
            let form = visit.catalogue.find(on: visit.today) { $0.form(answer.form) }
            let name = form.map { FormTexts.subject($0.labels, visit.language) } ?? answer.name
            let reason = form?.lacks.map { visit($0) } ?? answer.lacks ?? ""
            return
                "<dt>\(form?.code(in: visit.language) ?? answer.form) \(name)</dt><dd>\(reason.capitalizedFirst)</dd>"
        }
        return "<section class=\"panel after-table\"><h2>\(title)</h2><dl class=\"reasons\">\(rows)</dl></section>"
    }

    private static let subject = Labels(en: "Subject", kk: "Тақырыбы", ru: "О чём")
    private static let newest = Labels(en: "Latest period", kk: "Соңғы кезең", ru: "Последний период")
    private static let every = Labels(en: "Frequency", kk: "Жиілігі", ru: "Частота")
    private static let due = Labels(
        en: "Due on day", kk: "Мерзімі, айдың күні", ru: "Срок, число месяца")
    private static let monthly = Labels(en: "month", kk: "ай сайын", ru: "ежемесячно")
    private static let quarterly = Labels(en: "quarter", kk: "тоқсан сайын", ru: "ежеквартально")
}
