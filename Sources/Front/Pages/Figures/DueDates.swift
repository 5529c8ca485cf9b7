import Contract
import Law
import Reports

/// Everything that is due: the forms from the last month to the next, and the cards of each sender. Late forms are
/// first.
struct DueDates: Page {
    let path = "due"
    let operations = [Contract.Operation.listDueReports]
    let menu: MenuEntry? = MenuEntry(title, place: 310)

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let rows: [ReportDueAnswer] = try await visit.node.list(.listDueReports)
        let counted = rows.filter { $0.lacks == nil }
        let late = counted.filter(\.isLate)
        let coming = counted.filter { !$0.isLate && $0.due >= visit.today.text }
        let placed = counted.filter { !$0.isLate && !$0.isChanged && $0.due < visit.today.text }
        let parts = [
            (Self.late, late), (Self.changed, rows.filter(\.isChanged)), (Self.coming, coming), (Self.placed, placed),
        ].filter { !$0.1.isEmpty }
        let tables: [HTML] = parts.enumerated().map { place, part in
            let isOpen = place == 0 || part.0 == Self.changed
            let name: HTML = "<summary>\(visit(part.0)) (\(part.1.count))</summary>"
            return "<details\(" open", if: isOpen)>\(name)\(Self.table(part.1, visit))</details>"
        }
        let none: HTML = "<p>\(visit(Self.nothing))</p>"
        let forms: HTML = "<h2>\(visit(FormList.title))</h2>\(none, if: parts.isEmpty)\(tables)"
        let senders = try await Punctuality.section(visit)
        let down: HTML = "<a href=\"#\(Punctuality.anchor)\">\(visit(Punctuality.heading))</a>"
        let answer = "\(visit(Self.lateForms)): \(late.count)"
        let head = ClerkWords(visit).head(answer, over: visit(Self.title), below: "<p>\(down)</p>")
        return .page(
            title: visit(Self.title),
            "\(head)<div class=\"wide stack\"><section class=\"panel due\">\(forms)</section>\(senders)</div>")
    }

    private static func table(_ rows: [ReportDueAnswer], _ visit: Visit) -> HTML {
        let columns = [due, FormTexts.form, FormTexts.period].map { visit($0) }
        let lines: [HTML] = rows.map { row in
            let known = visit.catalogue.find(on: visit.today) { $0.form(row.form) }
            let name = known.map { FormTexts.name(of: $0, visit.language) } ?? row.form
            let link: HTML = "<a href=\"\(FormAddress(form: row.form, period: row.period).link(visit))\">\(name)</a>"
            let day = visit.day(row.due)
            let period = visit.period(row.period).replacing(" ", with: "\u{A0}")
            let placed = visit.day(row.placed ?? "")
            let words = Labels(
                en: "published late, on \(placed)", kk: "кеш орналастырылған: \(placed)",
                ru: "размещено с опозданием: \(placed)")
            let mark: HTML = "<br><span class=\"hint\">\(visit(words))</span>"
            let declared: HTML? = known.map { "<br><span class=\"hint\">\(visit(FormDeclaration($0).summary))</span>" }
            let form: HTML = "<td>\(link)\(declared ?? .empty)\(mark, if: row.isPlacedLate)</td>"
            return "<tr><th scope=\"row\">\(day)</th>\(form)<td>\(period)</td></tr>"
        }
        return FigureTable(columns: columns, rows: lines, hasWords: true).html
    }

    private static let title = Labels(en: "Due dates", kk: "Мерзімдер", ru: "Сроки")
    private static let lateForms = Labels(en: "Overdue reports", kk: "Мерзімі өткен нысандар", ru: "Просрочено форм")
    private static let due = Labels(en: "Due", kk: "Мерзімі", ru: "Срок")
    static let changed = Labels(
        en: "Published reports whose data have changed", kk: "Деректері өзгерген жарияланған нысандар",
        ru: "Размещённые формы, данные которых изменились")
    private static let late = Labels(en: "Late", kk: "Мерзімі өткен", ru: "Просрочено")
    private static let coming = Labels(en: "Upcoming", kk: "Алдағы", ru: "Предстоит")
    private static let placed = Labels(en: "Published", kk: "Орналастырылған", ru: "Размещено")
    private static let nothing = Labels(
        en: "No report is due last month, this month or next month.",
        kk: "Өткен айдан келесі айға дейін тапсырылатын нысан жоқ.",
        ru: "С прошлого по следующий месяц нет форм со сроком сдачи.")
}
