import Contract
import Law
import Reports

/// Public page of a placed period that has only the counts of its act. It takes the place of the full page, so that
/// the address in a letter keeps its figures.
struct FiledPage {
    let form: Form
    let period: ReportPeriod
    /// Answer of the node to `public=filed`.
    let report: ReportRunAnswer
    /// True if the full page is withdrawn; false if it was not asked for.
    let isWithdrawn: Bool

    var path: String { "\(form.key)/\(period.text).html" }

    func title(_ visit: Visit) -> String { FormTexts.name(of: form, visit.language) + ", " + visit.period(period) }

    func content(_ visit: Visit) -> HTML {
        let withdrawn: HTML = "<p class=\"warn\">\(visit(Self.withdrawn))</p>"
        // The act does not say whose data were missing, and their zeros must not read as "no cases".
        let counted = Set(report.figures.filter { Amount($0.value)?.unscaled ?? 0 != 0 }.map(\.territory))
        var shown = report.withoutZerosOfMissingData
        let edition = visit.catalogue.edition(on: period.lastDay)
        var rules: [String: PublicRule] = [:]
        for head in (try? FormCounting(form: form, edition: edition, period: period).heads) ?? [] {
            rules[head.code] = PublicRule(head, of: form, in: edition)
        }
        shown.markRoundedZeros(by: rules)
        let figures = Dictionary(grouping: shown.figures, by: \.indicator)
        let gaps: [HTML] = shown.gapMarks.map { "<p class=\"warn\">\(visit($0)).</p>" }
        let tables = form.indicators.compactMap { indicator in
            figures[indicator.code].map { table($0, indicator.labels[visit.language], counted: counted, visit) }
        }
        let declaration = FormDeclaration(form, from: period.firstDay, isFormerCount: report.isFormerCount)
        return """
            <div class="wide"><div class="head"><h1>\(title(visit))</h1></div><div class="known">\
            <p>\(visit(declaration.siteWords))</p>\
            \(withdrawn, if: isWithdrawn)\(coverage(counted, visit))\(gaps)\(act(visit))\
            <p>\(visit(Self.dash))</p><p>\(visit(PublicRule.words))</p></div>\
            \(tables)</div>
            """
    }

    /// Warns that the figures of the whole country lack territories.
    private func coverage(_ counted: Set<String>, _ visit: Visit) -> HTML {
        let regions = visit.catalogue.edition(on: period.lastDay).regions.filter {
            $0.from.map { $0 <= period.lastDay } ?? true
        }
        let (known, all) = (regions.count { counted.contains($0.code) }, regions.count)
        let words = Labels(
            en: "Territories with figures: \(known) of \(all).", kk: "Сандары бар аумақтар: \(known), барлығы \(all).",
            ru: "Территорий с цифрами: \(known) из \(all).")
        return known < all ? "<p class=\"warn\">\(visit(words))</p>" : .empty
    }

    private func act(_ visit: Visit) -> HTML {
        guard let placing = report.placed.last else { return .empty }
        let (day, act) = (visit.day(placing.date), placing.act)
        let words = Labels(
            en: "These are the counts of order No. \(act) of \(day), without breakdowns.",
            kk: "Бұл – \(day) күнгі № \(act) актідегі сандар, бөліністерсіз.",
            ru: "Это цифры акта № \(act) от \(day), без разрезов.")
        return "<p>\(visit(words)) \(CardRemarks.sentence(placing.note))</p>"
    }

    private func table(_ own: [ReportRunAnswer.Figure], _ name: String, counted: Set<String>, _ visit: Visit) -> HTML {
        let rows = own.map { figure -> HTML in
            let value = visit.amount(counted.contains(figure.territory) ? Amount(figure.value) : nil)
            return "<tr><th scope=\"row\">\(FormTexts.territory(figure.territory, visit))</th><td>\(value)</td></tr>"
        }
        let unit = visit.catalogue.edition(on: period.lastDay).unitLabels(own[0].unit)[visit.language]
        let heads = FigureTable.heads([visit(CommonWords.territory), unit.capitalizedFirst])
        let table = FigureTable(caption: name.capitalizedFirst, heads: heads, rows: rows)
        return "<div class=\"panel after\">\(table.html)</div>"
    }

    private static let withdrawn = Labels(
        en: "The data of this period have changed or are being checked. A revision can change these figures.",
        kk: "Осы кезеңнің деректері өзгерді не тексерілуде. Қайта қаралған соң бұл сандар өзгеруі мүмкін.",
        ru: "Данные за этот период изменились или проверяются. После пересмотра эти цифры могут измениться.")
    private static let dash = Labels(
        en: "A dash means that the order has no data, or only zeros, for a territory.",
        kk: "Сызықша актіде аумақ бойынша дерек жоқ не тек нөлдер бар екенін білдіреді.",
        ru: "Прочерк означает, что в акте по территории нет данных или есть только нули.")
}
