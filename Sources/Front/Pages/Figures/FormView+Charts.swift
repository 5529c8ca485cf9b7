import Contract
import Law
import Reports

/// Charts and maps of the chosen figure. Each has its numbers in a table of the same page.
extension FormView {
    var chosenName: String { figures.chosen.labels[visit.language].capitalizedFirst }

    // MARK: Trend

    var trend: HTML {
        guard let series = figures.series else {
            return "\("<p class=\"panel\" id=\"trend\">\(visit(Self.noTrend)) \(spans)</p>", if: !isPublic)"
        }
        var trend = Trend(series, of: figures.form, whole: figures.whole)
        let isShortened = !isPublic && trend.dropEmptyYears()
        return FigureDrawing(
            title: visit(trend.isCumulative ? Self.fromJanuary : Self.byPeriod) + ": " + chosenName,
            drawing: trend.chart(visit, title: chosenName),
            note: isShortened ? visit(Self.emptyYears) : "", below: isPublic ? .empty : numbers(of: trend),
            beginsRight: trend.endsRight
        ).html
    }

    /// Returns the choice of the years, the days from which on figures are not comparable, and the table of the chart.
    private func numbers(of trend: Trend) -> HTML {
        let years = Trend.years(of: figures.period, in: figures.form, visit)
        let first = Trend.shown(upTo: figures.period, in: figures.form, years: years).first ?? figures.period
        let breaks: [HTML] = SeriesBreaks(
            form: figures.form.key, indicator: figures.chosen.code,
            territory: visit.visitor.territory ?? visit.query["territory"],
            days: first.firstDay...figures.period.lastDay, visit: visit
        ).sentences.map { "<p class=\"remark warn\">\($0)</p>" }
        let table = trend.table(visit, caption: chosenName) { linked($0, figures.chosen.code, figures.whole, in: $1) }
        return """
            <div id="trend"><p class="note">\(spans)</p>\(breaks)<details\(" open", if: visit.query["years"] != nil)>\
            <summary>\(visit(Self.inNumbers))</summary>\(table)</details></div>
            """
    }

    private var spans: HTML {
        let links: [HTML] = Trend.spans.map { years in
            guard years != Trend.years(of: figures.period, in: figures.form, visit) else {
                return " <b class=\"span\" aria-current=\"true\">\(years)</b>"
            }
            return " <a class=\"span\" href=\"\(link(years: years))#trend\">\(years)</a>"
        }
        return "\(visit(Self.yearsShown)):\(links)"
    }

    private static let fromJanuary = Labels(
        en: "Cumulative from January", kk: "Қаңтардан бастап өспелі қорытындымен", ru: "Нарастающим итогом с января")
    private static let yearsShown = Labels(en: "Years in the chart", kk: "Графиктегі жыл саны", ru: "Лет на графике")
    private static let emptyYears = Labels(
        en: "Earlier years have no records for this indicator.",
        kk: "Бұрынғы жылдарда бұл көрсеткіш бойынша жазба жоқ.",
        ru: "За более ранние годы записей по этому показателю нет.")
    private static let inNumbers = Labels(en: "Data table", kk: "Сандары", ru: "В цифрах")
    private static let noTrend = Labels(
        en: "The earlier periods could not be calculated. Choose fewer years, or reload the page.",
        kk: "Бұрынғы кезеңдер есептелмеді. Жыл санын азайтыңыз не бетті қайта ашыңыз.",
        ru: "Прежние периоды посчитать не удалось. Выберите меньше лет или откройте страницу снова.")
    private static let byPeriod = Labels(en: "By period", kk: "Кезеңдер бойынша", ru: "По периодам")

    // MARK: Breakdowns

    private var cuts: [IndicatorHead.Cut] {
        figures.chosen.cuts.filter { !$0.isSettlement && !figures.parts($0.name).isEmpty }
    }

    /// Breakdown beside the trend: the first with few values.
    private var mainCut: IndicatorHead.Cut? {
        cuts.first { figures.parts($0.name).count <= 9 } ?? cuts.first
    }

    var mainParts: HTML {
        guard let cut = mainCut else { return .empty }
        return "<div class=\"panel\">\(bars(cut, most: 9))</div>"
    }

    /// Returns further breakdowns, folded.
    var otherParts: HTML {
        let others = cuts.filter { $0.name != mainCut?.name }
        guard !others.isEmpty else { return .empty }
        let folded: [HTML] = others.map { cut in
            "<details><summary>\(title(of: cut))</summary>\(bars(cut, most: 25))</details>"
        }
        return "<section class=\"panel after-table\"><h2>\(visit(Self.more)): \(chosenName)</h2>\(folded)</section>"
    }

    private static let more = Labels(en: "More breakdowns", kk: "Басқа бөліністер", ru: "Другие разрезы")

    private func title(of cut: IndicatorHead.Cut) -> String { cut.labels[visit.language].capitalizedFirst }

    private func bars(_ cut: IndicatorHead.Cut, most: Int) -> HTML {
        var parts = figures.parts(cut.name).map {
            (label: $0.codeLabel.capitalizedFirst, amount: Amount($0.figure.value), code: $0.code)
        }
        let isLong = parts.count > most
        // A long breakdown shows its largest parts; a short one keeps the order of its code list.
        if isLong { parts.sort { ($0.amount?.double ?? 0) > ($1.amount?.double ?? 0) } }
        let largest = parts.compactMap { $0.amount?.double }.max() ?? 0
        let code = figures.chosen.code
        let total = figures.value(code, figures.whole).flatMap { figures.hasPercent(code, of: $0) ? $0 : nil }
        let rows: [HTML] = parts.prefix(most).map { part in
            let share = total.flatMap { total in part.amount.flatMap { Self.share($0, of: total) } }
            let bar = Ink.bar(largest > 0 ? (part.amount?.double ?? 0) / largest : 0)
            let number = linked(part.amount, code, figures.whole, in: figures.period, cut: cut.name + "=" + part.code)
            let percent: HTML = "<td>\(share.map { visit.amount($0) + "\u{A0}%" } ?? "")</td>"
            return """
                <tr><th scope="row">\(part.label)</th><td>\(number)</td>\(percent)</tr>\
                <tr class="under"><td colspan="3">\(bar)</td></tr>
                """
        }
        let caption: HTML = "<caption>\(title(of: cut)), \(visit(PeriodWords.name(figures.period)))</caption>"
        let rest = parts.count - most
        let words = Labels(
            en: "The \(most) largest. \(rest) more are in the files below.",
            kk: "Ең ірі \(most) мән. Қалған \(rest) мән төмендегі файлдарда.",
            ru: "\(most) наибольших. Остальные (\(rest)) – в файлах ниже.")
        let note: HTML = "<p class=\"note\">\(visit(words))</p>"
        let isByArticle = cut.name == figures.chosen.articleCut(in: figures.edition)?.name
        let rule: HTML? = figures.articleNote(of: figures.chosen).map { "<p class=\"note\">\(visit($0))</p>" }
        let notes: HTML = "\(note, if: isLong)\(rule ?? .empty, if: isByArticle)"
        return "<table class=\"table bars\">\(caption)<tbody>\(rows)</tbody></table>\(notes)"
    }

    /// Returns a share in tenths of a percent; nil for parts of shares and means.
    private static func share(_ part: Amount, of total: Amount) -> Amount? {
        guard part.scale == total.scale, part.unscaled >= 0, total.unscaled >= part.unscaled, total.unscaled > 0 else {
            return nil
        }
        let tenths = (Int128(part.unscaled) * 2_000 + Int128(total.unscaled)) / (2 * Int128(total.unscaled))
        return Amount(Int64(clamping: tenths), scale: 1)
    }

    // MARK: Maps

    var maps: HTML {
        let maps = (isPublic ? [territoryCounts] : [places, changes]).filter { !$0.isEmpty }
        return "\("<div class=\"cols even\">\(maps)</div>", if: !maps.isEmpty)"
    }

    private var map: RegionMap { RegionMap(figures.edition) { FormTexts.territory($0, visit) } }

    /// Returns a map with a circle for each settlement, if the figure is counted by settlement.
    private var places: HTML {
        guard let cut = figures.chosen.cuts.first(where: \.isSettlement) else { return .empty }
        var lost = 0
        var circles: [RegionMap.Circle] = []
        for part in figures.parts(cut.name) {
            guard let amount = Amount(part.figure.value), amount.scale == 0 else { continue }
            guard let settlement = Int64(part.code).flatMap(figures.edition.settlement) else {
                lost += Int(amount.unscaled)
                continue
            }
            circles.append(.init(settlement: settlement, name: part.codeLabel, count: Int(amount.unscaled)))
        }
        guard !circles.isEmpty else { return .empty }
        let title = visit(Self.bySettlement)
        let missing =
            figures.report.unfinished.isEmpty
            ? figures.incomplete(in: figures.chosen.code)
            : figures.incomplete.subtracting(figures.territories + [figures.whole])
        let drawn = map.counts(circles, sentence: title + ": " + chosenName, missing: missing) { visit.number($0) }
        let count = visit.number(lost)
        let words = Labels(
            en:
                "One circle for each settlement; its area shows the number. Without a settlement: \(count).",
            kk:
                "Әр елді мекенге бір дөңгелек, ауданы санды көрсетеді. Елді мекені көрсетілмеген: \(count).",
            ru:
                "Один круг – один населённый пункт, площадь показывает число. Без населённого пункта: \(count)."
        )
        let note = visit(words) + (missing.isEmpty ? "" : " " + visit(RegionMap.missingWords))
        return FigureDrawing(title: title, drawing: drawn, note: note).html
    }

    private static let bySettlement = Labels(
        en: "By settlement", kk: "Елді мекендер бойынша", ru: "По населённым пунктам")

    /// Returns a map with a circle at the capital of each territory.
    private var territoryCounts: HTML {
        let circles = figures.territories.compactMap { territory -> RegionMap.Circle? in
            guard let capital = figures.edition.capital(of: territory),
                let amount = figures.value(figures.chosen.code, territory), amount.scale == 0
            else { return nil }
            let name = FormTexts.territory(territory, visit)
            return .init(settlement: capital, name: name, count: Int(amount.unscaled))
        }
        guard !circles.isEmpty else { return .empty }
        let title = visit(Labels(en: "By territory", kk: "Аумақтар бойынша", ru: "По территориям"))
        let drawn = map.counts(circles, sentence: title + ": " + chosenName) { visit.number($0) }
        return FigureDrawing(title: title, drawing: drawn, note: visit(Self.notBoundaries)).html
    }

    private var changes: HTML {
        let territories = figures.territories
        var changes: [String: Int] = [:]
        for territory in territories {
            guard let change = figures.change(figures.chosen, territory) else { continue }
            changes[territory] = Int((change.double).rounded())
        }
        guard changes.count > 1 else { return .empty }
        let title = visit(Self.changed)
        let growing = isPublic ? [] : figures.incomplete(in: figures.chosen.code).intersection(territories)
        let drawn = map.changes(
            changes, growing: growing, growingWords: visit(Self.growing), sentence: title + ": " + chosenName)
        return FigureDrawing(title: title, drawing: drawn, note: visit(Self.notBoundaries)).html
    }

    private static let changed = Labels(
        en: "Year-on-year change, %", kk: "Алдыңғы жылмен салыстырғандағы өзгеріс, %",
        ru: "Изменение к предыдущему году, %")
    private static let growing = Labels(en: "may still grow", kk: "өсуі мүмкін", ru: "может вырасти")
    static let notBoundaries = Labels(
        en: "The shapes group settlements by region. They are not boundaries.",
        kk: "Пішіндер елді мекендерді өңірлер бойынша топтайды. Олар шекара емес.",
        ru: "Фигуры объединяют населённые пункты по регионам. Это не границы.")
}
