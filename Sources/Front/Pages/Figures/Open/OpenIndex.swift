import Law
import Reports

/// First page of the public site in one language. It begins with the question of most readers, and lists the forms.
struct OpenIndex {
    /// Published form with its periods, newest first.
    struct Entry {
        var form: Form
        var periods: [ReportPeriod]
        /// Nil if the leading figure is not counted by article.
        var offences: OffenceYears?
    }

    let entries: [Entry]
    let visit: Visit

    /// Number of offences that the page shows for the whole country.
    private static let mostFrequent = 10

    var html: HTML {
        let none: HTML = "<p class=\"panel\">\(visit(Self.nothing))</p>"
        let persons: HTML = """
            <p class="panel after-table"><a href="\(OpenPersons.name).html">\(visit(PublicList.title))</a></p>
            """
        return "<div class=\"wide\">\(question)\(entries.map(section))\(none, if: entries.isEmpty)\(persons)</div>"
    }

    private var question: HTML {
        guard let years = entries.lazy.compactMap(\.offences).first else {
            return "<div class=\"head\"><h1>\(visit(OpenSite.title))</h1></div>"
        }
        let pages = OffencePages(years: years, visit: visit)
        let folder = years.form.key + "/"
        return """
            <div class="head"><h1>\(visit(Self.question))</h1>\
            <p>\(pages.figureName), \(visit(years.current.name)). \(pages.declaration)</p></div>\
            \(pages.gap(OffenceYears.nation))\
            <nav class="panel" aria-label="\(visit(Self.question))">\(pages.regionLinks(from: folder))</nav>\
            \(pages.table(of: OffenceYears.nation, from: folder, most: Self.mostFrequent))
            """
    }

    private func section(_ entry: Entry) -> HTML {
        let key = entry.form.key
        let years = Dictionary(grouping: entry.periods, by: \.year).sorted { $0.key > $1.key }
        let lists = years.enumerated().map { place, year -> HTML in
            let links: [HTML] = year.value.map { "<li><a href=\"\(key)/\($0.text).html\">\(visit.period($0))</a></li>" }
            return """
                <details\(" open", if: place < 2)><summary>\(String(year.key))</summary><ul class="take">\(links)</ul>\
                </details>
                """
        }
        let offences: HTML = "<p><a href=\"\(key)/regions/\(OffenceYears.nation).html\">\(visit(Self.offences))</a></p>"
        let declaration = visit(FormDeclaration(entry.form).siteWords)
        return """
            <section class="panel after-table"><h2>\(FormTexts.name(of: entry.form, visit.language))</h2>\
            <p class="note">\(declaration)</p>\
            \(offences, if: entry.offences != nil)\(lists)</section>
            """
    }

    private static let question = Labels(
        en: "How many offences were there in my region?", kk: "Менің өңірімде қанша құқық бұзушылық болды?",
        ru: "Сколько правонарушений было в моём регионе?")
    private static let offences = Labels(
        en: "All offences by region and year", kk: "Барлық құқық бұзушылықтар: өңірлер мен жылдар бойынша",
        ru: "Все правонарушения по регионам и годам")
    private static let nothing = Labels(
        en: "No report has been published yet.", kk: "Әзірге жарияланған нысан жоқ.",
        ru: "Пока нет опубликованных форм.")
}
