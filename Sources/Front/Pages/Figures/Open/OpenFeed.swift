import Contract
import Law
import Reports

/// Atom feed that tells programs and news readers of new and revised tables.
enum OpenFeed {
    static let file = "feed.atom"
    static let title = Labels(en: "Feed (Atom)", kk: "Жаңа сандар арнасы (Atom)", ru: "Лента новых цифр (Atom)")

    /// - Parameter title: name of the site.
    static func feed(_ tables: [OpenTable], title: String, _ visit: Visit) -> HTML {
        let newest = tables.map { (table: $0, updated: updated($0)) }.sorted {
            ($1.updated, $0.table.title) < ($0.updated, $1.table.title)
        }
        let entries: [HTML] = newest.map { table, updated in
            let path = table.form.code + "/" + table.period.text
            return """
                <entry><id>\(id(visit)):\(path)</id><title>\(table.title)</title>\
                <updated>\(updated)</updated><link href="\(path).html"/>\
                <summary>\(summary(table.revisions.last, visit))</summary>\
                <content>\(table.declaration.text)</content></entry>

                """
        }
        return """
            <?xml version="1.0" encoding="UTF-8"?>
            <feed xmlns="http://www.w3.org/2005/Atom" xml:lang="\(visit.language.rawValue)"><id>\(id(visit))</id>\
            <title>\(title)</title><updated>\(newest.first?.updated ?? moment(visit.today.text))</updated>\
            <author><name>\(title)</name></author><link rel="self" href="\(file)"/>
            \(entries)</feed>

            """
    }

    /// Returns an identifier that stays the same if the site moves to another address.
    private static func id(_ visit: Visit) -> String { "urn:x-esep:" + visit.language.rawValue }

    /// Returns the day of the newest filing. Each revision adds a second, because news readers show an entry again only
    /// if its time is later.
    private static func updated(_ table: OpenTable) -> String {
        moment(table.revisions.map(\.date).max() ?? table.placed.text, second: min(table.revisions.count, 60) - 1)
    }

    private static func moment(_ day: String, second: Int = 0) -> String {
        "\(day)T00:00:\(second < 10 ? "0" : "")\(max(0, second))+05:00"
    }

    private static func summary(_ filing: ReportRunAnswer.Placing?, _ visit: Visit) -> String {
        guard let filing, filing.revision > 1 else {
            return visit(Labels(en: "New figures", kk: "Жаңа сандар", ru: "Новые цифры"))
        }
        let number = filing.revision
        let revision = visit(Labels(en: "Revision \(number)", kk: "\(number)-редакция", ru: "Редакция \(number)"))
        return filing.note.isEmpty ? revision : revision + ": " + filing.note
    }
}
