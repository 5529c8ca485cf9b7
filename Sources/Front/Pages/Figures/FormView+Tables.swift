import Contract
import Law
import Reports

/// Tables with the numbers of all charts, and the files to download.
extension FormView {
    private var chosen: IndicatorHead { figures.chosen }
    private var periodName: String { visit.period(figures.period) }
    private var earlierName: String { visit.period(figures.period.yearBefore) }
    /// False for a public page whose year before is not published.
    private var isCompared: Bool { !isPublic || figures.earlier != nil }

    // MARK: Figures

    /// Returns a table of all figures. Forms with three figures show them above, and in the table by territory.
    var allFigures: HTML {
        guard !showsAllByTerritory else { return .empty }
        let compared = isCompared ? [earlierName, visit(FormTexts.change)] : []
        let names = [visit(FormTexts.figure), visit(FormTexts.unit), periodName] + compared
        let rows: [HTML] = figures.heads.map { head in
            let name = head.labels[visit.language].capitalizedFirst
            let linked: HTML = isPublic ? "\(name)" : "<a href=\"\(link(figure: head.code))\">\(name)</a>"
            let unit = figures.edition.unitLabels(head.unit)[visit.language]
            let now = written(head.code, figures.whole)
            let before = writtenBefore(head.code, figures.whole)
            let change = coloured(figures.change(head, figures.whole))
            let compared: HTML = "<td>\(before)</td><td>\(change)</td>"
            let cells: HTML = "<td>\(unit)</td><td>\(now)</td>\(compared, if: isCompared)"
            return "<tr><th scope=\"row\" class=\"long\">\(linked)</th>\(cells)</tr>"
        }
        let caption = visit(Labels(en: "All indicators", kk: "Барлық көрсеткіштер", ru: "Все показатели"))
        let table = FigureTable(caption: caption, heads: FigureTable.heads(names), rows: rows)
        return "<div class=\"panel after\">\(table.html)</div>"
    }

    private var showsAllByTerritory: Bool { figures.heads.count <= 3 }

    // MARK: Territories

    private struct Column {
        var name: String
        var order: Order?
        var cell: (String) -> HTML
        var isBar = false
    }

    private var columns: [Column] {
        let code = chosen.code
        let most = figures.territories.compactMap { figures.value(code, $0)?.double }.max() ?? 0
        let others = showsAllByTerritory ? figures.heads.filter { $0.code != code } : []
        let own = [
            Column(name: periodName, order: .figure) { "\(written(code, $0))" },
            Column(
                name: "", order: nil,
                cell: { territory in
                    most > 0 ? Ink.bar((figures.value(code, territory)?.double ?? 0) / most) : .empty
                }, isBar: true),
        ]
        let compared = [
            Column(name: earlierName, order: nil) { writtenBefore(code, $0) },
            Column(name: visit(FormTexts.change), order: .change) { coloured(figures.change(chosen, $0)) },
        ]
        let further = others.map { head in
            Column(name: head.labels[visit.language].capitalizedFirst, order: nil) { "\(written(head.code, $0))" }
        }
        return own + (isCompared ? compared : []) + further
    }

    private var sorted: [(code: String, name: String)] {
        let named = figures.territories.map { ($0, FormTexts.territory($0, visit)) }
        let lowest = -Double.greatestFiniteMagnitude
        switch order {
        case .name: return named.sorted { visit.isInOrder($0.1, $1.1) }
        case .figure:
            let values = named.map { ($0, figures.value(chosen.code, $0.0)?.double ?? lowest) }
            return values.sorted { ($1.1, $0.0.0) < ($0.1, $1.0.0) }.map(\.0)
        case .change:
            let values = named.map { ($0, figures.change(chosen, $0.0)?.double ?? lowest) }
            return values.sorted { ($1.1, $0.0.0) < ($0.1, $1.0.0) }.map(\.0)
        }
    }

    var byTerritory: HTML {
        guard !figures.territories.isEmpty else { return .empty }
        let columns = columns
        let heads: [HTML] =
            [head(visit(CommonWords.territory), order: .name)]
            + columns.map { $0.isBar ? "<td class=\"share\"></td>" : head($0.name, order: $0.order) }
        let incomplete = Set(figures.missing(in: chosen.code).map(\.territory))
        let rows: [HTML] = sorted.map { territory, name in
            let cells = columns.map { Self.cell($0, territory) }
            let mark = Self.mark(incomplete.contains(territory) ? visit(Self.isIncomplete) : "")
            let row: HTML = "<tr data-region=\"\(territory)\"><th scope=\"row\">\(name)\(mark)</th>\(cells)</tr>"
            return row + remarks(on: territory, columns: columns.count + 1)
        }
        let total = columns.map { $0.isBar ? "<td class=\"share\"></td>" : Self.cell($0, figures.whole) }
        let whole: HTML = "\(FormTexts.territory(figures.whole, visit))\(Self.mark(coverage))"
        let foot: HTML = "<tr><th scope=\"row\">\(whole)</th>\(total)</tr>"
        let caption =
            visit(Labels(en: "By territory", kk: "Аумақтар бойынша", ru: "По территориям")) + ": " + chosenName
        let table = FigureTable(
            caption: caption, heads: heads, rows: rows,
            foot: foot + remarks(on: figures.whole, columns: columns.count + 1))
        return "<div class=\"panel after\">\(table.html)</div>"
    }

    /// Returns what is missing in the figures of a row, below its name.
    private static func mark(_ words: String) -> HTML {
        "\("<br><span class=\"hint\">\(words)</span>", if: !words.isEmpty)"
    }

    private static func cell(_ column: Column, _ territory: String) -> HTML {
        "<td\(" class=\"share\"", if: column.isBar)>\(column.cell(territory))</td>"
    }

    private func head(_ name: String, order: Order?) -> HTML {
        guard let order, !isPublic else { return "<th scope=\"col\">\(name)</th>" }
        let isSorted = order == self.order
        let direction = order == .name ? "ascending" : "descending"
        let link: HTML = "<a href=\"\(link(order: order))\">\(name)\("\u{A0}▾", if: isSorted && order != .name)</a>"
        return "<th scope=\"col\"\(" aria-sort=\"\(direction)\"", if: isSorted)>\(link)</th>"
    }

    /// Returns the warnings about the chosen figure of a territory, in a row below it.
    private func remarks(on territory: String, columns: Int) -> HTML {
        let checks = figures.report.checks.filter {
            $0.territory == territory && $0.indicator == chosen.code && $0.severity != "E" && $0.cut.isEmpty
        }
        guard !checks.isEmpty, !isPublic else { return .empty }
        let remarks: [HTML] = checks.map { check in
            "<p class=\"remark warn\">\(check.message.capitalizedFirst) <code>\(check.code)</code></p>"
        }
        return "<tr class=\"saying\"><td colspan=\"\(columns)\">\(remarks)</td></tr>"
    }

    // MARK: Files

    var downloads: HTML {
        let title = visit(Labels(en: "Download", kk: "Жүктеп алу", ru: "Скачать"))
        let links: [HTML] = FigureFile.allCases.map { file in
            "<li><a href=\"\(address(of: file))\" download>\(file.name[visit.language])</a></li>"
        }
        let open: [HTML] = OpenFile.allCases.map { file in
            "<li><a href=\"\(figures.period.text).\(file.rawValue)\" download>\(visit(file.name))</a></li>"
        }
        let book: HTML = """
            <li><a href="\(figures.period.text).\(OpenWorkbook.ending)" download>\(visit(OpenWorkbook.name))</a></li>
            """
        let (form, period) = (figures.form.key, figures.period.text)
        let sheet = visit.link(FormSheet.path(form, period, visit))
        let workbook = visit.link(FormSheet.path(form, period, visit, file: "xlsx"))
        let sections: [HTML] = figures.form.sections.map { section in
            let address = visit.link(FormSheet.path(form, period, visit, section: section.code))
            let name = SectionSheet.title(code: section.code, name: visit(section.labels), visit)
            return "<li><a href=\"\(address)\">\(name)</a></li>"
        }
        let paper: HTML = """
            <li><a href="\(sheet)">\(visit(FormSheet.name))</a></li>\
            <li><a href="\(workbook)" download>\(visit(FormSheet.workbookName))</a></li>\(sections)
            """
        return """
            <section class="panel"><h2>\(title)</h2><ul class="take">\(isPublic ? book : paper)\(links)\
            \(isPublic ? open : [])</ul></section>
            """
    }

    private func address(of file: FigureFile) -> String {
        guard !isPublic else { return figures.period.text + "." + file.rawValue }
        let territory = visit.query["territory"]
        return FormAddress(
            form: figures.form.key, period: figures.period.text + "." + file.rawValue, territory: territory
        )
        .link(visit)
    }

    /// Sentences that say which records count.
    var countingRule: String {
        let day = visit.day(figures.edition.from)
        let words = Labels(
            en:
                "A record counts in the period of its accounting date. Cancelled ones do not count. Edition of \(day).",
            kk: "Жазба есепке алу күні тиесілі кезеңде саналады. Күші жойылған жазбалар саналмайды. \(day) редакциясы.",
            ru: "Запись считается в периоде своей даты учёта. Аннулированные записи не считаются. Редакция от \(day).")
        return ([words] + figures.heads.compactMap(figures.articleNote)).map { visit($0) }.joined(separator: " ")
    }

    var method: HTML {
        let title = visit(Labels(en: "How it is calculated", kk: "Қалай есептелген", ru: "Как посчитано"))
        let moment = visit.moment(figures.report.moment)
        let position = visit.number(Int(clamping: figures.report.position))
        let read = Labels(
            en: "Log position \(position), read at \(moment).",
            kk: "Журналдағы орны: \(position), оқылған уақыты: \(moment).",
            ru: "Позиция журнала \(position), прочитано \(moment).")
        let source = Labels(
            en: "Settlements: GeoNames, CC BY 4.0.", kk: "Елді мекендер: GeoNames, CC BY 4.0.",
            ru: "Населённые пункты: GeoNames, CC BY 4.0.")
        let text = ([countingRule] + (isPublic ? [] : [visit(read)]) + [visit(source)]).joined(separator: " ")
        let method = FigureMethod(edition: figures.edition, language: visit.language)
        // The formulas are those of the present rules.
        let formulas = (figures.isFormerCount ? [] : figures.form.indicators).map { method.html($0) }
        return """
            <section class="panel method"><h2>\(title)</h2><p class="note">\(text)</p>\(formulas)</section>
            """
    }
}
