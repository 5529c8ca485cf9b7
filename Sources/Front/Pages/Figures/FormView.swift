import Contract
import Law
import Reports

/// Sections of the page of one form. The public page has the same sections.
struct FormView {
    let visit: Visit
    let figures: FormFigures
    /// Order of the territories in the table.
    var order = Order.figure
    /// True for a file of the public site: its links lead to other files, and it has no choices.
    var isPublic = false
    /// Terms of the public site.
    var terms = OpenTerms()
    /// Last day of the newest period of the form on the public site.
    var publishedThrough: Day?

    enum Order: String {
        case name
        case figure
        case change
    }

    var page: HTML {
        """
        <div class="wide">\(head)\(choices, if: !isPublic)<div class="known">\(notes)\(placeLink)\
        \(RecountView.links(to: figures.report, visit), if: !isPublic)</div>\
        <div class="panel"><dl class="sums">\(sums)</dl></div>\
        <div class="cols">\(trend)\(mainParts)</div>\(maps)\(allFigures)\(byTerritory)\(otherParts)\
        <div class="cols even">\(downloads)\(method)</div>\(revisions, if: isPublic)\(publication, if: isPublic)</div>
        """
    }

    var title: String { FormTexts.subject(figures.form.labels, visit.language) }

    private var head: HTML {
        let over = [figures.form.code(in: visit.language), visit.period(figures.period), coverage]
            .filter { !$0.isEmpty }.joined(separator: " · ")
        return "<div class=\"head\"><p class=\"over\">\(over)</p><h1>\(title)</h1></div>"
    }

    // MARK: Choices

    private var choices: HTML {
        let path = "forms/\(PercentCoding.encode(figures.form.key))"
        let territory = visit.query["territory"] ?? ""
        let regions = figures.edition.regions.map { ($0.code, $0.labels[visit.language]) }.sorted {
            visit.isInOrder($0.1, $1.1)
        }
        let territories = [("", visit(FormTexts.whole))] + regions
        let heads = figures.heads.map { ($0.code, $0.labels[visit.language].capitalizedFirst) }
        let places = FigureChoice.select("territory", visit(CommonWords.territory), territories, chosen: territory)
        let chosen = FigureChoice.select("figure", visit(FormTexts.figure), heads, chosen: figures.chosen.code)
        return """
            <form class="ask-line" method="get" action="\(visit.link(path))">\
            \(FigureChoice.select("period", visit(FormTexts.period), periods, chosen: figures.period.text))\
            \(places, if: visit.visitor.territory == nil)\(chosen, if: heads.count > 1)\
            \(visit.query["years"].map { AuditedReadForm.hidden("years", $0) } ?? .empty)\
            <button class="button">\(visit(FormTexts.show))</button>\(steps)</form>
            """
    }

    private var periods: [(String, String)] {
        var periods = FormPeriods.offered(figures.form, on: visit.today)
        if !periods.contains(figures.period) { periods.insert(figures.period, at: 0) }
        return periods.map { ($0.text, visit.period($0)) }
    }

    /// Links to the periods before and after.
    private var steps: HTML {
        guard let (before, next) = FormPeriods.neighbours(of: figures.period, in: figures.form) else { return .empty }
        let back: HTML = "<a href=\"\(link(before))\">← \(visit.period(before))</a>"
        let on: HTML = "<span><a href=\"\(link(next))\">\(visit.period(next)) →</a></span>"
        return "<p class=\"steps\">\(back)\(on, if: figures.period.lastDay < visit.today)</p>"
    }

    /// Returns the address of this page with another period, figure, order or length of the trend.
    func link(_ period: ReportPeriod? = nil, figure: String? = nil, order: Order? = nil, years: Int? = nil) -> String {
        FormAddress(
            form: figures.form.key, period: (period ?? figures.period).text, territory: visit.query["territory"],
            figure: figure ?? visit.query["figure"], order: order?.rawValue ?? visit.query["order"],
            years: years.map { String($0) } ?? visit.query["years"]
        ).link(visit)
    }

    /// Link to the placing of the form, for officers who may place it.
    private var placeLink: HTML {
        guard visit.may(.placeReport), !isPublic, visit.today > figures.period.lastDay else { return .empty }
        let path = "forms/\(PercentCoding.encode(figures.form.key))/\(figures.period.text)/place"
        let words = Labels(en: "Publish this report", kk: "Осы нысанды орналастыру", ru: "Разместить эту форму")
        return "<p class=\"act\"><a href=\"\(visit.link(path))\">\(visit(words))</a></p>"
    }

    // MARK: Totals

    private var sums: [HTML] {
        figures.heads.prefix(3).map { head in
            let number: HTML = "<dd class=\"num\">\(written(head.code, figures.whole))</dd>"
            let name = head.labels[visit.language].capitalizedFirst
            return "<div><dt>\(name)</dt>\(number)<dd class=\"by\">\(comparison(head))</dd></div>"
        }
    }

    private func comparison(_ head: IndicatorHead) -> HTML {
        let unit = "\(visit(FormTexts.unit)): \(figures.edition.unitLabels(head.unit)[visit.language])"
        guard let change = figures.change(head, figures.whole) else { return "\(unit)" }
        return "\(unit) · <b>\(coloured(change))\u{A0}%</b> \(visit(Self.against))"
    }

    /// Returns a figure of the period.
    func written(_ indicator: String, _ territory: String) -> HTML {
        linked(figures.value(indicator, territory), indicator, territory, in: figures.period)
    }

    func writtenBefore(_ indicator: String, _ territory: String) -> HTML {
        linked(figures.valueBefore(indicator, territory), indicator, territory, in: figures.period.yearBefore)
    }

    /// Returns a figure as a link to its cards. Reporting duties are no cards.
    func linked(
        _ figure: Amount?, _ indicator: String, _ territory: String, in period: ReportPeriod, cut: String? = nil
    ) -> HTML {
        let sources = figures.form.indicators.first { $0.code == indicator }?.sources ?? []
        guard !isPublic, sources.contains(where: { $0.measure != .shareHandedIn }) else {
            return "\(visit.amount(figure))"
        }
        return QueryRequest(
            form: figures.form.key, period: period.text, indicator: indicator, territory: territory, cut: cut
        )
        .linked(figure, visit)
    }

    func coloured(_ change: Amount?) -> HTML { Self.coloured(change, visit) }

    /// Returns a change in the colour of its direction. The sign says the same.
    static func coloured(_ change: Amount?, _ visit: Visit) -> HTML {
        guard let change else { return "–" }
        guard change.unscaled != 0 else { return "0" }
        return "<span class=\"\(change.unscaled > 0 ? "up" : "down")\">\(visit.change(change))</span>"
    }

    static let against = Labels(
        en: "year on year", kk: "алдыңғы жылдың осы кезеңімен салыстырғанда",
        ru: "к тому же периоду предыдущего года")
}

/// Choice of one value from a list, with its label.
enum FigureChoice {
    static func select(_ name: String, _ label: String, _ values: [(String, String)], chosen: String) -> HTML {
        let options: [HTML] = values.map { value, text in
            "<option value=\"\(value)\"\(" selected", if: value == chosen)>\(text)</option>"
        }
        let title: HTML = "<label for=\"\(name)\">\(label)</label>"
        return
            "<div>\(title)<select id=\"\(name)\" name=\"\(name)\">\(options)</select></div>"
    }
}

/// Choice of a month, quarter or year for a list. The address of the page can also name another period.
struct MonthChoice {
    let period: ReportPeriod
    let form: HTML

    /// - Parameter usual: the month that is chosen at first, counted back from the running one.
    init(_ visit: Visit, path: String, usual: Int) {
        let offered = FormPeriods.newest([(.month, 14), (.quarter, 5), (.year, 3)], on: visit.today)
        let chosen = ReportPeriod(visit.query["period"] ?? "") ?? offered[usual]
        let shown = offered.contains(chosen) ? offered : [chosen] + offered
        let choice = FigureChoice.select(
            "period", visit(FormTexts.period), shown.map { ($0.text, visit.period($0)) }, chosen: chosen.text)
        period = chosen
        form = """
            <form class="ask-line" method="get" action="\(visit.link(path))">\(choice)\
            <button class="button">\(visit(FormTexts.show))</button></form>
            """
    }
}

/// Address of a form with its choices.
struct FormAddress {
    var form: String
    var period: String
    var territory: String?
    var figure: String?
    var order: String?
    var years: String?

    func link(_ visit: Visit) -> String {
        let choices = [("territory", territory), ("figure", figure), ("order", order), ("years", years)].compactMap {
            name, value in
            (value ?? "").isEmpty ? nil : "\(name)=\(PercentCoding.encode(value ?? ""))"
        }
        let path = visit.link("forms/\(PercentCoding.encode(form))/\(PercentCoding.encode(period))")
        return path + (choices.isEmpty ? "" : "?" + choices.joined(separator: "&"))
    }
}

/// Periods that a page offers for a form.
enum FormPeriods {
    /// Returns the newest 14 official periods, newest first. Then follow years, and single months and quarters.
    static func offered(_ form: Form, on day: Day) -> [ReportPeriod] {
        let running = ReportSchedule.period(of: form, holding: day)
        let official = Array(
            sequence(first: running) { ReportSchedule.period(of: form, before: $0.lastDay) }.prefix(14))
        let length = ReportSchedule.length(of: form)
        let others = newest([(.year, 3), (length, 14), (.quarter, length == .month ? 5 : 0)], on: day)
        let soFar = form.isCumulative ? [] : official.map(\.cumulative)
        var listed: Set<ReportPeriod> = []
        return (official + others + soFar).filter { listed.insert($0).inserted }
    }

    /// Returns the newest periods of each length, as many as its number says.
    static func newest(_ lengths: [(ReportPeriod.Length, Int)], on day: Day) -> [ReportPeriod] {
        lengths.flatMap { length, count in
            var period = ReportPeriod(holding: day, length: length)
            return (0..<count).map { _ in
                defer { period = ReportPeriod(holding: period.firstDay.adding(days: -1), length: length) }
                return period
            }
        }
    }

    /// Returns the newest official period that has ended.
    static func ended(_ form: Form, on day: Day) -> ReportPeriod { ReportSchedule.period(of: form, before: day) }

    /// Returns the periods before and after: official ones, or those of the same length. Returns nil if there are none.
    static func neighbours(of period: ReportPeriod, in form: Form) -> (before: ReportPeriod, next: ReportPeriod)? {
        if form.isCumulative, period.isCumulative {
            let end = period.lastDay
            return (ReportSchedule.period(of: form, before: end), ReportSchedule.period(of: form, after: end))
        }
        return PeriodWords.length(period).map {
            (ReportPeriod(holding: period.firstDay.adding(days: -1), length: $0), period.next)
        }
    }
}
