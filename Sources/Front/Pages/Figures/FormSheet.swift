import Contract
import Law
import Reports
import Sheets

/// Form of one period on paper, with the rows and columns that the edition gives it. If the figures have a section, the
/// sheet shows the section.
struct FormSheet {
    private struct Column {
        var cut: String
        var code: String
        var name: String
    }

    private struct Row {
        var name: String
        /// Nil for a heading.
        var number: Int?
        var unit = ""
        /// Figure and its parts. A part is nil if the figure has no such breakdown.
        var cells: [Cell] = []
    }

    private enum Cell {
        case amount(Amount?)
        case noBreakdown
    }

    private let visit: Visit
    private let figures: FormFigures
    private let columns: [Column]
    private let rows: [Row]

    init(visit: Visit, figures: FormFigures) {
        self.visit = visit
        self.figures = figures
        var parts: [[String]: Amount?] = [:]
        for part in figures.report.parts where part.figure.territory == figures.whole {
            parts[[part.figure.indicator, part.cut, part.code]] = Amount(part.figure.value)
        }
        let columns = Self.columns(of: figures, visit)
        self.columns = columns
        var number = 0
        rows = figures.form.layout.rows.compactMap { row -> Row? in
            switch row {
            case .heading(let labels): return Row(name: visit(labels).capitalizedFirst)
            case .indicator(let code):
                guard let head = figures.heads.first(where: { $0.code == code }) else { return nil }
                number += 1
                let cells = columns.map { column -> Cell in
                    guard head.cuts.contains(where: { $0.name == column.cut }) else { return .noBreakdown }
                    // Only parts with records are in the answer. The others are zero, but not a share or a mean, and
                    // not the parts of a figure that nobody knows.
                    let isKnown = figures.value(code, figures.whole) != nil
                    let hasZero = head.nature != .share && head.nature != .mean && isKnown
                    let none = hasZero ? Amount(0, scale: Int(head.scale)) : nil
                    return .amount(parts[[code, column.cut, column.code]] ?? none)
                }
                return Row(
                    name: visit(head.labels).capitalizedFirst, number: number,
                    unit: visit(figures.edition.unitLabels(head.unit)),
                    cells: [.amount(figures.value(code, figures.whole))] + cells)
            }
        }
    }

    /// Returns a column for each code of the layout, and one for records without a value, so that the parts add up.
    private static func columns(of figures: FormFigures, _ visit: Visit) -> [Column] {
        let cuts = figures.heads.flatMap(\.cuts)
        return figures.form.layout.columns.flatMap { group -> [Column] in
            let list = cuts.first { $0.name == group.cut }?.codeList.flatMap { figures.edition.codeList($0) }
            let columns = group.codes.map { code in
                Column(cut: group.cut, code: code, name: list?.code(code).map { visit($0.labels) } ?? code)
            }
            let isIncomplete = figures.report.parts.contains { $0.cut == group.cut && $0.code.isEmpty }
            return columns
                + (isIncomplete ? [Column(cut: group.cut, code: "", name: visit(FinishedReport.notStated))] : [])
        }
    }

    // MARK: Texts

    /// Official name of the form, such as `Report form No. 1-M`.
    var title: String {
        let code = figures.form.code(in: visit.language)
        let words = Labels(
            en: "Report form No. \(code)", kk: "№ \(code) есеп нысаны", ru: "Отчёт по форме № \(code)")
        return code.isEmpty ? subject : visit(words)
    }

    private var subject: String { FormTexts.subject(figures.form.labels, visit.language) }

    private var scope: String {
        // The notes say whether the period is over.
        let covered = view.territoriesCovered
        return visit.period(figures.period) + ". " + FormTexts.territory(figures.whole, visit)
            + (covered.isEmpty ? "" : ", " + covered)
    }

    /// Sentences about the figures, as the page of the form has them.
    private var view: FormView { FormView(visit: visit, figures: figures) }

    /// Act that approved the layout, or the mark of a layout that no act has approved.
    private var mark: String { visit(figures.form.layout.act ?? Self.notApproved) }

    private func name(ofCut name: String) -> String {
        let cut = figures.heads.flatMap(\.cuts).first { $0.name == name }
        return cut.map { visit($0.labels).capitalizedFirst } ?? name
    }

    private var section: SectionSheet? { figures.report.section.map { SectionSheet(section: $0, visit: visit) } }

    private var heads: [String] { [FormTexts.figure, Self.number, FormTexts.unit, Self.whole].map { visit($0) } }

    // MARK: Page

    var page: HTML {
        let head: HTML = "<p class=\"mark\">\(mark)</p><h2>\(title)</h2>\("<p>\(subject)</p>", if: title != subject)"
        let notes: HTML = "<div class=\"known\">\(view.notes)</div>"
        let signer: [HTML] = OfficialPaper.signer(in: visit.language).map { "<p>\($0)</p>" }
        let signature: HTML = "<h3>\(visit(OfficialPaper.signature))</h3>\(signer)"
        let workbook = visit.link(Self.path(of: figures, visit, section: section?.section.code ?? "", file: "xlsx"))
        let file: HTML = "<p class=\"note\"><a href=\"\(workbook)\" download>\(visit(Self.workbookName))</a></p>"
        return """
            <div class="head wide"><h1>\(visit(Self.name))</h1></div><div class="wide answered">\
            <article class="panel letter form">\(head)<p>\(scope)</p>\(section?.html ?? table)\(notes)\
            \(signature)</article>\(file)</div>
            """
    }

    private var table: HTML {
        let groups = figures.form.layout.columns.map(\.cut)
        let depth = groups.isEmpty ? 1 : 2
        let first: [HTML] = heads.map { "<th scope=\"col\" rowspan=\"\(depth)\">\($0)</th>" }
        let cuts: [HTML] = groups.map { cut in
            let count = columns.count { $0.cut == cut }
            return "<th scope=\"colgroup\" colspan=\"\(count)\">\(name(ofCut: cut))</th>"
        }
        let codes: [HTML] = columns.map { "<th scope=\"col\">\($0.name)</th>" }
        let lines: [HTML] = rows.map { row in
            guard let number = row.number else {
                let width = heads.count + columns.count
                return "<tr><th scope=\"rowgroup\" class=\"long\" colspan=\"\(width)\">\(row.name)</th></tr>"
            }
            let cells: [HTML] = row.cells.map { "<td>\(written($0))</td>" }
            let name: HTML = "<th scope=\"row\" class=\"long\">\(row.name)</th>"
            return "<tr>\(name)<td>\(number)</td><td>\(row.unit)</td>\(cells)</tr>"
        }
        return """
            <div class="scroll" tabindex="0" role="group" aria-label="\(title)"><table class="table"><thead>\
            <tr>\(first)\(cuts)</tr>\("<tr>\(codes)</tr>", if: !codes.isEmpty)</thead>\
            <tbody>\(lines)</tbody></table></div>
            """
    }

    private func written(_ cell: Cell) -> String {
        switch cell {
        case .amount(let amount): visit.amount(amount)
        case .noBreakdown: Self.noBreakdown
        }
    }

    // MARK: Workbook

    var workbook: [UInt8] {
        var book = WorkbookWriter()
        var top = [title, subject, scope, mark]
        if title == subject { top.removeFirst() }
        top += ([view.placed] + view.gaps(most: .max) + [view.undecided]).filter { !$0.isEmpty }
        // Figures that break a rule must not be signed.
        top += figures.report.checks.filter { $0.severity == "E" }.map(\.message)
        for text in top { book.add([.text(text)]) }
        if let section { section.add(to: &book) } else { addRows(to: &book) }
        book.add([])
        book.add([.text(visit(OfficialPaper.signature))])
        for line in OfficialPaper.signer(in: visit.language) { book.add([.text(line)]) }
        return book.bytes(sheet: figures.form.key)
    }

    private func addRows(to book: inout WorkbookWriter) {
        let cuts = columns.enumerated().map { place, column in
            place > 0 && columns[place - 1].cut == column.cut ? "" : name(ofCut: column.cut)
        }
        if !columns.isEmpty { book.add((heads.map { _ in "" } + cuts).map { .text($0) }) }
        book.add((heads + columns.map(\.name)).map { .text($0) })
        for row in rows {
            guard let number = row.number else {
                book.add([.text(row.name)])
                continue
            }
            let cells = row.cells.map { cell -> WorkbookWriter.Cell in
                if case .amount(let amount?) = cell { .number(amount.json.line) } else { .text(written(cell)) }
            }
            book.add([.text(row.name), .number(String(number)), .text(row.unit)] + cells)
        }
    }

    /// Returns the path of the page or, with the ending of a file, of the workbook.
    static func path(of figures: FormFigures, _ visit: Visit, section: String = "", file: String = "") -> String {
        let form = PercentCoding.encode(figures.form.key)
        return ClerkWords.path(
            "forms/\(form)/\(figures.period.text)/sheet",
            ["territory": visit.query["territory"] ?? "", "section": section, "file": file])
    }
}

extension FormSheet {
    static let name = Labels(en: "Form to sign (A4)", kk: "Қол қоюға арналған нысан (A4)", ru: "Форма на подпись (A4)")
    static let workbookName = Labels(
        en: "The same as a workbook (.xlsx)", kk: "Сол нысан (.xlsx)", ru: "Та же форма (.xlsx)")
    private static let notApproved = Labels(
        en: "Layout not approved", kk: "Нысанның макеті бекітілмеген", ru: "Макет формы не утверждён")
    private static let number = Labels(en: "Row", kk: "Жол", ru: "Строка")
    private static let whole = Labels(en: "Total", kk: "Барлығы", ru: "Всего")
    /// Mark of a cell that stays empty in official forms.
    private static let noBreakdown = "х"
}

/// Page of a form on paper, or with `section` of one section. With `file=xlsx`, the same as a workbook.
struct FormSheetPage: Page {
    let path = "forms/{form}/{period}/sheet"
    let operations = [Contract.Operation.runReport]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        guard let period = ReportPeriod(visit.name("period")) else { throw .noSuchPage(visit) }
        let territory = visit.query["territory"].flatMap { $0.isEmpty ? nil : $0 }
        let section = visit.query["section"].flatMap { $0.isEmpty ? nil : $0 }
        let figures = try await FormFigures(
            form: visit.name("form"), period: period, territory: territory, figure: nil, section: section,
            comparesPeriods: false, for: visit)
        let sheet = FormSheet(visit: visit, figures: figures)
        guard visit.query["file"] == nil else {
            let name = [figures.form.key, figures.report.section?.code, period.text, territory].compactMap(\.self)
                .joined(separator: "_")
            return .workbook(name: name + ".xlsx", sheet.workbook)
        }
        return .page(title: sheet.title + ", " + visit.period(period), sheet.page)
    }
}
