import Contract
import Law
import Reports

/// Public pages that answer "How many of this offence in my region this year?": one for each region, and one for each
/// article.
struct OffencePages {
    let years: OffenceYears
    let visit: Visit

    /// Folders below that of the form. They have no other files.
    static let folders = ["regions", "offences"]
    private static let workbook = "regions/offences.xlsx"

    /// Returns all pages and the workbook, with their paths after the language.
    var files: [OpenSite.File] {
        func file(_ path: String, _ title: String, _ content: HTML) -> OpenSite.File {
            let page = OpenSite.document(title + " · " + figureName, content, years.form.key + "/" + path, visit)
            return .init(path: years.form.key + "/" + path, bytes: Array(page.text.utf8))
        }
        let regions = ([OffenceYears.nation] + years.territories).map { territory in
            file("regions/\(territory).html", name(of: territory), page(of: territory))
        }
        let offences = years.articles(in: OffenceYears.nation).compactMap { article in
            Self.path(ofArticle: article).map { file($0, name(ofArticle: article), page(ofArticle: article)) }
        }
        return regions + offences + [.init(path: years.form.key + "/" + Self.workbook, bytes: workbookBytes)]
    }

    var figureName: String { visit(years.figure.labels).capitalizedFirst }

    // MARK: Pages

    private func page(of territory: String) -> HTML {
        guard years.spans.contains(where: { $0.count(nil, in: territory) != nil }) else {
            return frame(name(of: territory), "<p class=\"panel\">\(visit(Words.noData))</p>")
        }
        let table = table(of: territory, from: "../")
        return frame(name(of: territory), "\(gap(territory))\(sums(nil, in: territory))\(table)\(notes)")
    }

    private func page(ofArticle article: String) -> HTML {
        let rows = sortedTerritories.map { territory in
            let mark = years.spans.allSatisfy { $0.isComplete(in: territory) } ? "" : visit(FormView.isIncomplete)
            return row(
                "<a href=\"../regions/\(territory).html\">\(name(of: territory))</a>", hint: mark, article, territory)
        }
        let table = FigureTable(
            caption: visit(Words.byRegion), heads: heads(CommonWords.territory), rows: rows,
            foot: row("\(visit(FormTexts.whole))", article, OffenceYears.nation))
        let nation = OffenceYears.nation
        return frame(
            name(ofArticle: article), over: number(of: article),
            "\(gap(nation))\(sums(article, in: nation))<div class=\"panel after\">\(table.html)</div>\(notes)")
    }

    private func frame(_ title: String, over: String = "", _ content: HTML) -> HTML {
        let line = [figureName, over].filter { !$0.isEmpty }.joined(separator: " · ")
        return """
            <div class="wide"><div class="head"><p class="over">\(line)</p><h1>\(title)</h1></div>\(content)\
            <section class="panel after-table"><h2>\(visit(Words.otherRegion))</h2>\
            \(regionLinks(from: "../"))</section></div>
            """
    }

    /// - Parameter folder: way from the page to the folder of the form.
    func regionLinks(from folder: String) -> HTML {
        let links: [HTML] = ([OffenceYears.nation] + sortedTerritories).map { territory in
            "<li><a href=\"\(folder)regions/\(territory).html\">\(name(of: territory))</a></li>"
        }
        return "<ul class=\"regions\">\(links)</ul>"
    }

    /// Returns the offences of a territory, the most frequent first.
    ///
    /// - Parameter folder: way from the page to the folder of the form.
    func table(of territory: String, from folder: String, most: Int = .max) -> HTML {
        let rows = years.articles(in: territory).prefix(most).map { article -> HTML in
            let name = name(ofArticle: article)
            let link: HTML? = Self.path(ofArticle: article).map { "<a href=\"\(folder)\($0)\">\(name)</a>" }
            return row(link ?? "\(name)", hint: number(of: article), article, territory)
        }
        let table = FigureTable(
            caption: name(of: territory) + ": " + visit(most == .max ? Words.byOffence : Words.mostFrequent),
            heads: heads(Words.offence), rows: rows, foot: row("\(visit(Words.all))", nil, territory))
        return "<div class=\"panel after\">\(table.html)</div>"
    }

    private func sums(_ article: String?, in territory: String) -> HTML {
        func sum(_ name: String, _ value: Amount?, _ below: HTML = .empty) -> HTML {
            guard let value else { return .empty }
            return
                "<div><dt>\(name)</dt><dd class=\"num\">\(visit.amount(value))</dd><dd class=\"by\">\(below)</dd></div>"
        }
        let change: HTML? = years.change(article, in: territory).map {
            "<b>\(FormView.coloured($0, visit))\u{A0}%</b> \(visit(FormView.against))"
        }
        let other = years.before ?? years.earlier.first
        let sums = [
            sum(name(years.current), count(years.current, article, territory), change ?? .empty),
            other.map { sum(name($0), count($0, article, territory)) } ?? .empty,
            sum(visit(Words.rate), years.rate(article, in: territory), "\(name(years.current))"),
        ]
        return "<div class=\"panel\"><dl class=\"sums\">\(sums)</dl></div>"
    }

    /// Says in which spans data of the territory are missing, how many of its cards were held, and which spans follow
    /// former rules, lack their articles or differ from the present count.
    func gap(_ territory: String) -> HTML {
        let spans = years.spans.filter { !$0.isComplete(in: territory) }.map { visit($0.name) }
        let text = visit(Words.incomplete) + " " + spans.joined(separator: "; ") + "."
        let held = years.spans.flatMap(\.pieces).flatMap(\.held).filter { $0.territory == territory }
        let mark = CardCount.mark(ofHeld: held.reduce(into: []) { if !$0.contains($1) { $0.append($1) } })
        let notes: [HTML] = ([spans.isEmpty ? nil : text, mark.map { visit($0) + "." }].compactMap(\.self) + breaks).map
        {
            "<p class=\"warn\">\($0)</p>"
        }
        return "\("<div class=\"known\">\(notes)</div>", if: !notes.isEmpty)"
    }

    private var breaks: [String] {
        let lists = [
            (Words.former, years.spans.filter(\.isFormerCount)),
            (Words.noArticles, years.spans.filter { !$0.hasArticles }),
        ]
        let changes = years.spans.flatMap(\.pieces).compactMap(\.changeNote).reduce(into: [String]()) { notes, note in
            if !notes.contains(visit(note)) { notes.append(visit(note)) }
        }
        let others = lists.filter { !$0.1.isEmpty }.map { words, spans in
            visit(words) + " " + spans.map { visit($0.name) }.joined(separator: "; ") + "."
        }
        return others + changes
    }

    /// Statement of what the figures are. The notes name the spans that follow former rules.
    var declaration: String {
        let first = years.current.pieces.first?.period.firstDay
        return visit(FormDeclaration(years.form, from: first, isFormerCount: years.current.isFormerCount).siteWords)
    }

    private var notes: HTML {
        let links: [HTML] = years.spans.flatMap(\.pieces).map(\.period).reduce(into: [ReportPeriod]()) {
            if !$0.contains($1) { $0.append($1) }
        }.map { "<li><a href=\"../\($0.text).html\">\(visit.period($0))</a></li>" }
        return """
            <section class="panel after-table"><h2>\(visit(Words.method))</h2><p>\(method)</p>\
            <details><summary>\(visit(Words.sources))</summary><ul class="take">\(links)</ul></details>\
            <ul class="take"><li><a href="../\(Self.workbook)" download>\(visit(Words.download))</a></li></ul></section>
            """
    }

    private var method: String {
        let population = years.populationDay.map { visit(Words.population(visit.day($0))) }
        let sentences = [
            declaration, visit(Words.exact), visit(years.countsOnce ? GravestArticle.words : Words.underEach),
            years.spans.allSatisfy(\.hasArticles) ? visit(Words.absent) : nil,
            years.before == nil ? visit(Words.noYearBefore) : nil, population,
        ]
        return sentences.compactMap(\.self).joined(separator: " ")
    }

    // MARK: Cells

    private struct Column {
        var name: String
        var isChange = false
        var value: (_ article: String?, _ territory: String) -> Amount?
    }

    private var columns: [Column] {
        func counts(_ span: OffenceYears.Span) -> Column { Column(name: name(span)) { count(span, $0, $1) } }
        var columns = [counts(years.current)]
        if let before = years.before {
            columns += [counts(before), Column(name: visit(FormTexts.change), isChange: true, value: years.change)]
        }
        if years.populationDay != nil { columns.append(Column(name: visit(Words.rate), value: years.rate)) }
        return columns + years.earlier.map(counts)
    }

    private func heads(_ first: Labels) -> [HTML] { FigureTable.heads([visit(first)] + columns.map(\.name)) }

    private func row(_ name: HTML, hint: String = "", _ article: String?, _ territory: String) -> HTML {
        let cells = columns.map { column -> HTML in
            let value = column.value(article, territory)
            return "<td>\(column.isChange ? FormView.coloured(value, visit) : "\(visit.amount(value))")</td>"
        }
        let below: HTML = "\(" <span class=\"hint\">\(hint)</span>", if: !hint.isEmpty)"
        return "<tr><th scope=\"row\" class=\"long\">\(name)\(below)</th>\(cells)</tr>"
    }

    private func count(_ span: OffenceYears.Span, _ article: String?, _ territory: String) -> Amount? {
        span.count(article, in: territory).map { Amount($0) }
    }

    private var workbookBytes: [UInt8] {
        var rows: [[PaperTable.Cell]] = []
        let columns = columns
        let names = [CommonWords.territory, Words.offence, Words.article].map { visit($0) } + columns.map(\.name)
        for territory in [OffenceYears.nation] + sortedTerritories {
            let mark = years.spans.allSatisfy { $0.isComplete(in: territory) } ? "" : visit(FormView.isIncomplete)
            for article in [nil] + years.articles(in: territory).map(Optional.some) {
                let texts = [
                    name(of: territory), article.map(name(ofArticle:)) ?? visit(Words.all), article.map(number) ?? "",
                ]
                let numbers = columns.map { OpenWorkbook.cell($0.value(article, territory), visit) }
                rows.append(OpenWorkbook.cells(texts) + numbers + OpenWorkbook.cells([mark]))
            }
        }
        return OpenWorkbook.bytes(
            Paper(language: visit.language, title: figureName), heads: names + [visit(OpenWorkbook.remark)], rows: rows,
            notes: [method] + breaks)
    }

    // MARK: Names

    private var sortedTerritories: [String] {
        years.territories.sorted { visit.isInOrder(name(of: $0), name(of: $1)) }
    }

    private func name(of territory: String) -> String { FormTexts.territory(territory, visit).capitalizedFirst }

    private func name(_ span: OffenceYears.Span) -> String {
        visit(span.name).capitalizedFirst + (span.isFormerCount ? " (\(visit(Words.formerMark)))" : "")
    }

    private func name(ofArticle article: String) -> String {
        let labels = years.articles.code(article)?.labels ?? (article.isEmpty ? FinishedReport.notStated : nil)
        return (labels.map { visit($0) } ?? number(of: article)).capitalizedFirst
    }

    private func number(of article: String) -> String {
        guard article.hasPrefix(years.articles.numberPrefix) else { return article }
        return visit(years.articles.numberLabels(of: article))
    }

    /// Returns nil for a code that cannot be the name of a file.
    private static func path(ofArticle article: String) -> String? {
        let isPlain = article.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") }
        return isPlain && !article.isEmpty ? "offences/\(article).html" : nil
    }
}

private enum Words {
    static let offence = Labels(en: "Offence", kk: "Құқық бұзушылық", ru: "Правонарушение")
    static let article = Labels(en: "Article", kk: "Бап", ru: "Статья")
    static let all = Labels(en: "All offences", kk: "Барлығы", ru: "Всего")
    static let byOffence = Labels(en: "by offence", kk: "құқық бұзушылық түрлері", ru: "по видам правонарушений")
    static let mostFrequent = Labels(
        en: "the most frequent offences", kk: "ең жиі құқық бұзушылықтар", ru: "самые частые правонарушения")
    static let byRegion = Labels(en: "By region", kk: "Өңірлер бойынша", ru: "По регионам")
    static let otherRegion = Labels(en: "Choose a region", kk: "Өңірді таңдаңыз", ru: "Выберите регион")
    static let rate = Labels(
        en: "Per 100,000 inhabitants", kk: "100\u{A0}000 тұрғынға", ru: "На 100\u{A0}000 жителей")
    static let method = Labels(en: "How it is calculated", kk: "Қалай есептелген", ru: "Как посчитано")
    static let sources = Labels(
        en: "Published reports behind these figures", kk: "Осы сандардың негізіндегі нысандар",
        ru: "Формы, из которых сложены эти цифры")
    static let download = Labels(
        en: "All regions and offences for Excel", kk: "Барлық өңірлер мен құқық бұзушылықтар, Excel үшін",
        ru: "Все регионы и правонарушения для Excel")
    static let noData = Labels(
        en: "The published reports have no data from this territory.",
        kk: "Жарияланған нысандарда бұл аумақтың деректері жоқ.",
        ru: "В опубликованных формах нет данных по этой территории.")
    static let incomplete = Labels(
        en: "The true numbers may differ. Data are missing, wholly or in part, for:",
        kk: "Нақты сандар өзгеше болуы мүмкін. Мына кезеңдердің деректері жоқ немесе толық емес:",
        ru: "На деле числа могут быть другими. Данных нет или они неполные за периоды:")
    static let exact = Labels(en: "The counts are exact.", kk: "Сандар дәл берілген.", ru: "Числа точные.")
    static let underEach = Labels(
        en: "A case with several articles counts under each, and once in the total.",
        kk: "Бірнеше бабы бар іс әр бап бойынша, ал жиында бір рет саналады.",
        ru: "Дело с несколькими статьями считается по каждой из них, а в итоге один раз.")
    static let absent = Labels(
        en: "An offence that is not listed has no counted case.",
        kk: "Тізімде жоқ құқық бұзушылық бойынша есепке алынған іс жоқ.",
        ru: "По правонарушениям, которых нет в списке, учтённых дел нет.")
    static let formerMark = Labels(en: "former rules", kk: "бұрынғы ережелер", ru: "прежние правила")
    static let former = Labels(
        en: "These periods were filed under former counting rules, and cannot be compared with the present count:",
        kk: "Мына кезеңдер бұрынғы санау ережелерімен орналастырылған, оларды қазіргі есеппен салыстыруға болмайды:",
        ru: "Эти периоды размещены по прежним правилам подсчёта и несопоставимы с нынешним счётом:")
    static let noArticles = Labels(
        en: "Only totals, without articles, are available for:",
        kk: "Мына кезеңдер бойынша баптарсыз, тек жиындар бар:", ru: "Есть только итоги, без статей, за периоды:")
    static let noYearBefore = Labels(
        en: "The same months of the previous year are not published, so there is no comparison.",
        kk: "Алдыңғы жылдың осы айлары жарияланбаған, сондықтан салыстыру жоқ.",
        ru: "Те же месяцы предыдущего года не опубликованы, поэтому сравнения нет.")

    static func population(_ day: String) -> Labels {
        Labels(
            en: "Rates use the number of inhabitants on \(day).",
            kk: "Тұрғындар саны \(day) күнгі дерек бойынша алынған.",
            ru: "Число жителей взято на \(day).")
    }
}
