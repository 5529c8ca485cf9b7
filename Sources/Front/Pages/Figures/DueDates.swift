import Contract
import Law
import Reports

/// Due days of all forms from the last month to the next. Late forms are first.
struct DueDates: Page {
    let path = "due"
    let operations = [Contract.Operation.listDueReports]
    let menu: MenuEntry? = MenuEntry(Labels(en: "Due dates", kk: "Мерзімдер", ru: "Сроки"), place: 310)

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let rows: [ReportDueAnswer] = try await visit.node.list(.listDueReports)
        let counted = rows.filter { $0.lacks == nil }
        let late = counted.filter(\.isLate)
        let coming = counted.filter { !$0.isLate && $0.due >= visit.today.text }
        let placed = counted.filter { !$0.isLate && $0.due < visit.today.text }
        let title = visit(Labels(en: "Due dates", kk: "Мерзімдер", ru: "Сроки"))
        let parts = [(Self.late, late), (Self.coming, coming), (Self.placed, placed)].filter { !$0.1.isEmpty }
        let tables: [HTML] = parts.map { words, rows in
            "<div class=\"panel after-table\">\(Self.table(visit(words), rows, visit))</div>"
        }
        let none: HTML = "<p class=\"panel\">\(visit(Self.nothing))</p>"
        return .page(
            title: title,
            """
            <div class="wide"><div class="head"><h1>\(title)</h1></div>\(none, if: parts.isEmpty)\(tables)</div>
            """)
    }

    private static func table(_ caption: String, _ rows: [ReportDueAnswer], _ visit: Visit) -> HTML {
        let columns = [due, FormTexts.form, FormTexts.period].map { visit($0) }
        let lines: [HTML] = rows.map { row in
            let known = visit.catalogue.find(on: visit.today) { $0.form(row.form) }
            let name = known.map { FormTexts.name(of: $0, visit.language) } ?? row.form
            let link: HTML = "<a href=\"\(FormAddress(form: row.form, period: row.period).link(visit))\">\(name)</a>"
            let day = visit.day(row.due)
            let period = visit.period(row.period).replacing(" ", with: "\u{A0}")
            let placed = visit.day(row.placed ?? "")
            let words = Labels(
                en: "placed late, on \(placed)", kk: "кеш орналастырылған: \(placed)",
                ru: "размещено с опозданием: \(placed)")
            let mark: HTML = "<br><span class=\"hint\">\(visit(words))</span>"
            let form: HTML = "<td>\(link)\(mark, if: row.isPlacedLate)</td>"
            return "<tr><th scope=\"row\">\(day)</th>\(form)<td>\(period)</td></tr>"
        }
        let title = "\(caption) (\(rows.count))"
        return FigureTable(caption: title, columns: columns, rows: lines, hasWords: true).html
    }

    private static let due = Labels(en: "Due", kk: "Мерзімі", ru: "Срок")
    private static let late = Labels(en: "Late", kk: "Мерзімі өткен", ru: "Просрочено")
    private static let coming = Labels(en: "Coming", kk: "Алдағы", ru: "Предстоит")
    private static let placed = Labels(en: "Placed", kk: "Орналастырылған", ru: "Размещено")
    private static let nothing = Labels(
        en: "No form is due from the last month to the next.",
        kk: "Өткен айдан келесі айға дейін тапсырылатын нысан жоқ.",
        ru: "С прошлого по следующий месяц нет форм со сроком сдачи.")
}
