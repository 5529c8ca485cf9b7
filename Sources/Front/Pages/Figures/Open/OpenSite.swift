package import Contract
package import Law
import PageData
import Reports

/// Public site: files that any web server can serve. No node answers strangers.
///
/// It has full pages for the placed periods of the forms that an officer names. Letters refer to the site for other
/// forms and for periods that cannot be counted, too, so these get a `FiledPage`.
package struct OpenSite: Sendable {
    package struct File: Sendable {
        /// Path in the site, such as `kk/1-M/2026-11.html`.
        package var path: String
        package var bytes: [UInt8]
    }

    /// Placed period whose full page and files are withdrawn, and the reason.
    package struct Refusal: Hashable, Sendable {
        package var form: String
        package var period: String
        package var reason: String
    }

    package private(set) var files: [File] = []
    package private(set) var refusals: [Refusal] = []
    /// Folders whose files are all in `files`. Any other file there has outdated figures.
    package private(set) var wholeFolders: [String] = []
    /// Forms that were not asked for, and have only their filed counts.
    package private(set) var unnamedForms: [String] = []
    /// Last day of the newest period of each form.
    private var publishedThrough: [String: Day] = [:]
    private let terms: OpenTerms
    private let node: any Asking
    private let catalogue: Catalogue
    private let now: UInt64

    /// List of hidden counts, for the programs of the site's readers. It is empty, because counts are rounded.
    private static let hiddenFile = File(path: "hidden.json", bytes: Array("[]".utf8))

    /// Asks for the figures and writes all pages.
    ///
    /// - Parameter forms: keys of the forms, such as `1-M`.
    package init(
        forms: [String], terms: OpenTerms = OpenTerms(), node: any Asking, catalogue: Catalogue, now: UInt64
    ) async throws(ProblemAnswer) {
        self.terms = terms
        self.node = node
        self.catalogue = catalogue
        self.now = now
        // The node counts a page once for all languages.
        var pages: [[FormFigures]] = []
        var entries: [OpenIndex.Entry] = []
        for (key, periods) in try await placed(asksForms: !forms.isEmpty) {
            let isNamed = forms.contains { catalogue.formKey($0) == key }
            var own: [FormFigures] = []
            var shown: [(form: Form, period: ReportPeriod)] = []
            for period in periods {
                if isNamed, let figures = try await placedFigures(key, period) {
                    own.append(figures)
                    shown.append((figures.form, period))
                } else if let page = try await filedPage(key, period, isWithdrawn: isNamed) {
                    add(page)
                    shown.append((page.form, period))
                }
            }
            publishedThrough[key] = shown.first?.period.lastDay
            if !own.isEmpty { pages.append(own) }
            if let form = shown.first?.form {
                entries.append(
                    .init(form: form, periods: shown.map(\.period), offences: own.isEmpty ? nil : OffenceYears(own)))
                if !isNamed { unnamedForms.append(key) }
            }
            guard isNamed else { continue }
            wholeFolders += Language.allCases.flatMap { language in
                OffencePages.folders.map { "\(language.rawValue)/\(key)/\($0)" }
            }
        }
        for language in Language.allCases { addAll(pages, entries, language) }
        files.append(Self.hiddenFile)
        files.append(File(path: "index.html", bytes: Array(Self.entrance.text.utf8)))
        files.append(File(path: "esep.css", bytes: Self.styleSheet))
    }

    /// Adds all pages of a language.
    ///
    /// - Parameter pages: figures of each form, newest first.
    private mutating func addAll(_ pages: [[FormFigures]], _ entries: [OpenIndex.Entry], _ language: Language) {
        let visit = visit(language)
        // The feed has the last two years.
        let oldest = Day(milliseconds: now).adding(months: -24)
        var tables: [OpenTable] = []
        for own in pages {
            for page in own {
                var figures = page.translated(to: language)
                figures.addHistory(from: own)
                let table = add(figures, language)
                if page.period.lastDay > oldest { tables.append(table) }
            }
        }
        for years in entries.compactMap(\.offences) {
            files += OffencePages(years: years, visit: visit).files.map {
                File(path: language.rawValue + "/" + $0.path, bytes: $0.bytes)
            }
        }
        let index = OpenIndex(entries: entries, visit: visit).html
        add("index.html", Self.document(visit(Self.title), index, "index.html", visit), language)
        add(OpenFeed.file, OpenFeed.feed(tables, title: visit(Self.title), visit), language)
        let about = visit(AboutOpenFigures.title)
        add("about.html", Self.document(about, AboutOpenFigures.content(visit), "about.html", visit), language)
    }

    private func visit(_ language: Language) -> Visit {
        Self.visit(language, node: node, catalogue: catalogue, now: now)
    }

    static func visit(_ language: Language, node: any Asking, catalogue: Catalogue, now: UInt64) -> Visit {
        let nobody = Visitor(login: "", name: "", role: .analyst, territory: nil, place: nil)
        return Visit(
            language: language, path: "", visitor: nobody, formToken: "", node: node, catalogue: catalogue, now: now)
    }

    /// Returns the forms in the order of the catalogue, each with its placed periods, newest first.
    ///
    /// - Parameter asksForms: false for a site that has only the list of persons.
    private func placed(asksForms: Bool) async throws(ProblemAnswer) -> [(String, [ReportPeriod])] {
        guard asksForms else { return [] }
        let forms: [ReportFormAnswer] = try await node.list(.listReports)
        return forms.map { form in
            let periods = (form.placed ?? []).compactMap { ReportPeriod($0) }
            return (form.form, periods.sorted { ($1.lastDay, $1.firstDay) < ($0.lastDay, $0.firstDay) })
        }
    }

    /// Returns the figures of a placed period; nil if they cannot be counted or may not be published.
    private mutating func placedFigures(
        _ key: String, _ period: ReportPeriod
    ) async throws(ProblemAnswer) -> FormFigures? {
        let figures: FormFigures
        do throws(ProblemAnswer) {
            figures = try await FormFigures(
                form: key, period: period, territory: nil, figure: nil, comparesPeriods: false, isPublic: true,
                for: visit(.en))
        } catch {
            // A form that cannot be counted must not stop the others. Any other problem says nothing about the form.
            guard error.isDefinite, [400, 404, 422].contains(error.status) else { throw error }
            refuse(key, period, error.detail.text)
            return nil
        }
        guard let error = figures.error else { return figures.forSite }
        refuse(key, period, "\(error.code) \(error.message)")
        return nil
    }

    /// Returns the page with the counts of the act; nil if the node has none for the public.
    private func filedPage(
        _ key: String, _ period: ReportPeriod, isWithdrawn: Bool
    ) async throws(ProblemAnswer) -> FiledPage? {
        guard let form = catalogue.edition(on: period.lastDay).form(key) else { return nil }
        do throws(ProblemAnswer) {
            let report: ReportRunAnswer = try await node.ask(
                .runReport, names: ["form": key], query: ["period": period.text, "language": "en", "public": "filed"])
            return FiledPage(form: form, period: period, report: report, isWithdrawn: isWithdrawn)
        } catch {
            guard error.status == 404 else { throw error }
            return nil
        }
    }

    private mutating func add(_ page: FiledPage) {
        for visit in Language.allCases.map(visit) {
            add(page.path, Self.document(page.title(visit), page.content(visit), page.path, visit), visit.language)
        }
    }

    private mutating func refuse(_ key: String, _ period: ReportPeriod, _ reason: String) {
        let reason = reason.hasSuffix(".") ? String(reason.dropLast()) : reason
        refusals.append(Refusal(form: key, period: period.text, reason: reason))
    }

    /// Adds the page and the data of a form.
    private mutating func add(_ open: FormFigures, _ language: Language) -> OpenTable {
        let visit = visit(language)
        let view = FormView(
            visit: visit, figures: open, isPublic: true, terms: terms, publishedThrough: publishedThrough[open.form.key]
        )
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
        let book = OpenWorkbook.bytes(open, table, visit)
        files.append(File(path: "\(language.rawValue)/\(name).\(OpenWorkbook.ending)", bytes: book))
        return table
    }

    private mutating func add(_ path: String, _ page: HTML, _ language: Language) {
        files.append(File(path: language.rawValue + "/" + path, bytes: Array(page.text.utf8)))
    }

    // MARK: Pages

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

    static let title = Labels(en: "Legal statistics", kk: "Құқықтық статистика", ru: "Правовая статистика")
}
