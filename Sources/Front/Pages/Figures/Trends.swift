import Contract
import Law
import Reports

/// Page of a figure over three years, with a line and a column for each year.
struct Trends: Page {
    let path = "trends/{indicator}"
    let operations = [Contract.Operation.runReport]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let code = visit.name("indicator")
        let forms = visit.catalogue.edition(on: visit.today).forms
        guard let form = forms.first(where: { $0.indicators.contains { $0.code == code } }),
            let indicator = form.indicators.first(where: { $0.code == code })
        else {
            throw .noSuchPage(visit)
        }
        let last = FormPeriods.ended(form, on: visit.today)
        let length = ReportSchedule.length(of: form)
        let first = ReportPeriod(year: last.year - 2, length: length, ordinal: 1) ?? last
        var query = ["period": first.text + ".." + last.text, "indicator": code, "language": visit.language.rawValue]
        if let territory = visit.query["territory"], !territory.isEmpty { query["territory"] = territory }
        let series: ReportRunAnswer = try await visit.node.ask(.runReport, names: ["form": form.key], query: query)
        let trend = Trend(series.withoutZerosOfMissingData, whole: series.figures.first?.territory ?? "")
        let name = indicator.labels[visit.language].capitalizedFirst
        let missing = series.missing.map(\.name).joined(separator: "; ")
        let gaps = missing.isEmpty ? [] : [visit(FormView.mayGrow) + " " + missing + "."]
        let breaks = SeriesBreaks(
            form: form.key, indicator: code, territory: visit.visitor.territory ?? query["territory"],
            days: first.firstDay...last.lastDay, visit: visit
        ).sentences
        let notes: [HTML] = (gaps + breaks).map { "<p class=\"warn\">\($0)</p>" }
        let note: HTML = "<div class=\"known\">\(notes)</div>"
        return .page(title: name, Self.content(trend, name, form, indicator, notes.isEmpty ? .empty : note, visit))
    }

    private static func content(
        _ trend: Trend, _ name: String, _ form: Form, _ indicator: Indicator, _ note: HTML, _ visit: Visit
    ) -> HTML {
        let edition = visit.catalogue.edition(on: visit.today)
        let unit = edition.unitLabels(indicator.unit)[visit.language]
        let regions = edition.regions.map { ($0.code, $0.labels[visit.language]) }.sorted {
            visit.isInOrder($0.1, $1.1)
        }
        let territories = [("", visit(FormTexts.whole))] + regions
        let chosen = visit.query["territory"] ?? ""
        let list = FigureChoice.select("territory", visit(FormTexts.territory), territories, chosen: chosen)
        let address = visit.link("trends/\(PercentCoding.encode(indicator.code))")
        let ask: HTML = """
            <form class="ask-line" method="get" action="\(address)">\(list, if: visit.visitor.territory == nil)\
            <button class="button">\(visit(FormTexts.show))</button></form>
            """
        let back = visit.link("forms/\(PercentCoding.encode(form.key))?figure=\(PercentCoding.encode(indicator.code))")
        let source = FormTexts.name(of: form, visit.language)
        let over: HTML = "<p class=\"over\"><a href=\"\(back)\">\(source)</a> · \(unit)</p>"
        let chart = FigureDrawing(title: name, drawing: trend.chart(visit, title: name), beginsRight: trend.endsRight)
            .html
        let table: HTML = "<div class=\"panel after\">\(trend.table(visit, caption: name))</div>"
        return
            "<div class=\"wide\"><div class=\"head\">\(over)<h1>\(name)</h1></div>\(ask)\(note)\(chart)\(table)</div>"
    }
}

/// Figures of all forms, by form.
struct TrendList: Page {
    let path = "trends"
    let operations = [Contract.Operation.runReport]
    let menu: MenuEntry? = MenuEntry(Labels(en: "Trends", kk: "Үрдістер", ru: "Динамика"), place: 320)

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let title = visit(Labels(en: "Trends", kk: "Үрдістер", ru: "Динамика"))
        let forms = visit.catalogue.edition(on: visit.today).forms.filter { !$0.indicators.isEmpty }
        let groups: [HTML] = forms.enumerated().map { place, form in
            let links: [HTML] = form.indicators.map { indicator in
                let address = visit.link("trends/\(PercentCoding.encode(indicator.code))")
                return "<li><a href=\"\(address)\">\(indicator.labels[visit.language].capitalizedFirst)</a></li>"
            }
            let name = FormTexts.name(of: form, visit.language)
            let list: HTML = "<ul class=\"links\">\(links)</ul>"
            return "<details\(" open", if: place == 0)><summary>\(name)</summary>\(list)</details>"
        }
        return .page(
            title: title,
            "<div class=\"wide\"><div class=\"head\"><h1>\(title)</h1></div><div class=\"panel\">\(groups)</div></div>")
    }
}
