package import Contract
package import Law
import PageData
import Reports

/// Public site: files that any web server can serve. No node answers strangers.
///
/// It has the placed periods of the forms that an officer names, because the catalogue does not say which forms are
/// public.
package struct OpenSite: Sendable {
    package struct File: Sendable {
        /// Path in the site, such as `kk/1-M/2026-11.html`.
        package var path: String
        package var bytes: [UInt8]
    }

    /// Placed period that is not published, and the reason.
    package struct Refusal: Hashable, Sendable {
        package var form: String
        package var period: String
        package var reason: String
    }

    package private(set) var files: [File] = []
    package private(set) var refusals: [Refusal] = []
    /// Decision which counts are hidden. The next site takes it over, so that only new pages are judged.
    package private(set) var counts: OpenCounts
    private let terms: OpenTerms
    private let node: any Asking
    private let catalogue: Catalogue
    private let now: UInt64

    /// Asks for the figures and writes all pages.
    ///
    /// - Parameters:
    ///   - forms: keys of the forms, such as `1-M`.
    ///   - former: forms whose pages readers have from an earlier site. They are not written, but their small counts
    ///     stay protected.
    ///   - counts: those of the site before.
    package init(
        forms: [String], former: [String] = [], terms: OpenTerms = OpenTerms(), node: any Asking, catalogue: Catalogue,
        now: UInt64, counts: OpenCounts = OpenCounts()
    ) async throws(ProblemAnswer) {
        self.counts = counts
        self.terms = terms
        self.node = node
        self.catalogue = catalogue
        self.now = now
        self.counts.duration = .zero
        // The node counts a page once for all languages.
        var pages: [FormFigures] = []
        for (key, period) in try await placed(forms + former) {
            if let figures = try await placedFigures(key, period) { pages.append(figures) }
        }
        self.counts.read(pages)
        // It is written before the pages, so that it lacks none of them.
        files.append(File(path: OpenCounts.file, bytes: self.counts.record))
        var open: [FormFigures] = []
        for figures in pages where figures.error == nil && forms.contains(figures.form.key) {
            open.append(figures.forEverybody(self.counts))
        }
        for language in Language.allCases { addAll(open.map { $0.translated(to: language) }, language) }
        files.append(File(path: "index.html", bytes: Array(Self.entrance.text.utf8)))
        files.append(File(path: "esep.css", bytes: Self.styleSheet))
    }

    /// Adds all pages of a language.
    private mutating func addAll(_ open: [FormFigures], _ language: Language) {
        // The list has the last two years. Older pages are written, too: a revision must bring back a deleted one.
        let oldest = Day(milliseconds: now).adding(months: -24)
        let shown = open.filter { $0.period.lastDay > oldest }
        for var figures in open {
            figures.addHistory(from: open)
            add(figures, language)
        }
        let visit = visit(language)
        add("index.html", list(shown, visit), language)
        let tables = shown.map { OpenTable(FormView(visit: visit, figures: $0, isPublic: true, terms: terms)) }
        add(OpenFeed.file, OpenFeed.feed(tables, title: visit(Self.title), visit), language)
        let about = visit(AboutOpenFigures.title)
        add(
            "about.html", Self.document(about, AboutOpenFigures.content(visit, counts), "about.html", visit), language)
    }

    private func visit(_ language: Language) -> Visit {
        Self.visit(language, node: node, catalogue: catalogue, now: now)
    }

    static func visit(_ language: Language, node: any Asking, catalogue: Catalogue, now: UInt64) -> Visit {
        let nobody = Visitor(login: "", name: "", role: .analyst, territory: nil, place: nil)
        return Visit(
            language: language, path: "", visitor: nobody, formToken: "", node: node, catalogue: catalogue, now: now)
    }

    /// Returns the periods of this year and of the four years before that can be placed, newest first.
    ///
    /// A year leaves the site as a whole. Its files stay, so a quarter that was judged without its first month could
    /// give small counts of this month away.
    private func placed(_ forms: [String]) async throws(ProblemAnswer) -> [(form: String, period: ReportPeriod)] {
        guard !forms.isEmpty else { return [] }
        let today = Day(milliseconds: now)
        let first = Day(year: today.civil.year - 4, month: 1, day: 1)
        let days = ["from": first.text, "to": today.adding(months: 2).text]
        let due: [ReportDueAnswer] = try await node.list(.listDueReports, query: days)
        // A form can be placed before it is due. `placedFigures` checks whether it is.
        let found = due.filter { forms.contains($0.form) && $0.lacks == nil && !$0.isLate }.compactMap { row in
            ReportPeriod(row.period).map { (form: row.form, period: $0) }
        }
        let ended = found.filter { first <= $0.period.firstDay && $0.period.lastDay < today }
        return ended.sorted { $1.period < $0.period }
    }

    /// Returns the figures of a form; nil if the form is not placed, or cannot be counted. Figures with an error may
    /// not be published.
    private mutating func placedFigures(
        _ key: String, _ period: ReportPeriod
    ) async throws(ProblemAnswer) -> FormFigures? {
        var figures: FormFigures
        do throws(ProblemAnswer) {
            figures = try await FormFigures(
                form: key, period: period, territory: nil, figure: nil, comparesPeriods: false, for: visit(.en))
        } catch {
            // A form that cannot be counted must not stop the others. Any other problem says nothing about the form.
            guard error.isDefinite, [400, 404, 422].contains(error.status) else { throw error }
            refuse(key, period, error.detail.text)
            return nil
        }
        guard !figures.report.placed.isEmpty else { return nil }
        if let error = figures.error { refuse(key, period, "\(error.code) \(error.message)") }
        let chosen = figures.chosen.code
        if figures.isRevisedByFewCases(chosen) { figures.report.parts.removeAll { $0.indicator == chosen } }
        return figures
    }

    private mutating func refuse(_ key: String, _ period: ReportPeriod, _ reason: String) {
        let reason = reason.hasSuffix(".") ? String(reason.dropLast()) : reason
        refusals.append(Refusal(form: key, period: period.text, reason: reason))
    }

    /// Adds the page and the data of a form.
    private mutating func add(_ open: FormFigures, _ language: Language) {
        let visit = visit(language)
        let view = FormView(visit: visit, figures: open, isPublic: true, terms: terms)
        let name = "\(open.form.key)/\(open.period.text)"
        let title = view.title + ", " + visit.period(open.period)
        add(name + ".html", Self.document(title, view.page, name + ".html", visit), language)
        let table = OpenTable(view)
        for file in FigureFile.allCases {
            let path = "\(language.rawValue)/\(name).\(file.rawValue)"
            files.append(File(path: path, bytes: file.bytes(open, language, of: table)))
        }
        for file in OpenFile.allCases {
            files.append(File(path: "\(language.rawValue)/\(name).\(file.rawValue)", bytes: file.bytes(table)))
        }
    }

    private mutating func add(_ path: String, _ page: HTML, _ language: Language) {
        files.append(File(path: language.rawValue + "/" + path, bytes: Array(page.text.utf8)))
    }

    // MARK: Pages

    private func list(_ entries: [FormFigures], _ visit: Visit) -> HTML {
        let title = visit(Self.title)
        var forms: [Form] = []
        for entry in entries where !forms.contains(where: { $0.key == entry.form.key }) { forms.append(entry.form) }
        let parts: [HTML] = forms.map { form in
            let links: [HTML] = entries.filter { $0.form.key == form.key }.map { entry in
                "<li><a href=\"\(form.key)/\(entry.period.text).html\">\(visit.period(entry.period))</a></li>"
            }
            let name = FormTexts.name(of: form, visit.language)
            return "<section class=\"panel after-table\"><h2>\(name)</h2><ul class=\"take\">\(links)</ul></section>"
        }
        let none: HTML = "<p class=\"panel\">\(visit(Self.nothing))</p>"
        let head: HTML = "<div class=\"head\"><h1>\(title)</h1></div>"
        let persons: HTML = """
            <p class="panel"><a href="\(OpenPersons.name).html">\(visit(PublicList.title))</a></p>
            """
        return Self.document(
            title, "<div class=\"wide\">\(head)\(parts)\(none, if: parts.isEmpty)\(persons)</div>", "index.html", visit)
    }

    /// - Parameters:
    ///   - path: path of the page after the language.
    ///   - isIndexed: false if search engines must not keep the page.
    static func document(
        _ title: String, _ content: HTML, _ path: String, _ visit: Visit, isIndexed: Bool = true
    ) -> HTML {
        let up = String(repeating: "../", count: path.split(separator: "/").count)
        let languages: [HTML] = [(Language.kk, "Қазақша"), (.ru, "Русский"), (.en, "English")].map { other, name in
            guard other != visit.language else { return "<li><b aria-current=\"true\">\(name)</b></li>" }
            let code = other.rawValue
            return "<li><a href=\"\(up)\(code)/\(path)\" lang=\"\(code)\" hreflang=\"\(code)\">\(name)</a></li>"
        }
        let language = visit.language.rawValue
        let about: HTML = "<a href=\"\(up)\(language)/about.html\">\(visit(AboutOpenFigures.title))</a>"
        let feed: HTML = "<a href=\"\(up)\(language)/\(OpenFeed.file)\">\(visit(OpenFeed.title))</a>"
        let home: HTML =
            "<a class=\"brand\" href=\"\(up)\(language)/index.html\">\(visit(Self.title))</a>"
        return """
            <!doctype html>
            <html lang="\(visit.language.rawValue)"><head><meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            \("<meta name=\"robots\" content=\"noindex, noarchive\">", if: !isIndexed)\
            <title>\(title)</title><link rel="stylesheet" href="\(up)esep.css"></head><body>
            <header class="top"><div class="wide">\(home)<ul class="langs">\(languages)</ul></div></header>
            <main>\(content)</main><footer class="foot wide">\(about) · \(feed)</footer></body></html>

            """
    }

    /// First page, in all languages at once because a file cannot ask the browser for its language.
    private static let entrance: HTML = """
        <!doctype html>
        <html lang="kk"><head><meta charset="utf-8"><title>Құқықтық статистика</title>
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <link rel="stylesheet" href="esep.css"></head><body><main class="wide"><div class="head">
        <h1>Құқықтық статистика</h1></div><ul class="take panel">
        <li><a href="kk/index.html">Қазақша</a></li><li><a href="ru/index.html" lang="ru">Русский</a></li>
        <li><a href="en/index.html" lang="en">English</a></li></ul></main></body></html>

        """

    private static var styleSheet: [UInt8] {
        for position in 0..<esep_page_file_count() {
            let file = esep_page_file_at(position)
            guard String(cString: file.name) == "esep.css" else { continue }
            return Array(UnsafeBufferPointer(start: file.bytes, count: file.length))
        }
        return []
    }

    private static let title = Labels(en: "Legal statistics", kk: "Құқықтық статистика", ru: "Правовая статистика")
    private static let nothing = Labels(
        en: "No form has been published yet.", kk: "Әзірге жарияланған нысан жоқ.", ru: "Пока нет опубликованных форм.")
}
