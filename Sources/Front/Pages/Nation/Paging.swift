import Contract
import Law

/// Controls below a list that has further pages.
enum Paging {
    /// Returns a page with its cursor and total, for `KeptAnswers`.
    static func stored(_ page: ListPage) -> JSONValue {
        .members(["list": page.json, "next": .text(page.next), "total": .text(page.total.map { String($0) })])
    }

    static func page(_ stored: JSONValue?) throws(ContractError) -> ListPage {
        let fields = try JSONFields(stored ?? .null)
        return ListPage(
            fields.value("list") ?? .null, next: try fields.optionalText("next"),
            total: try fields.optionalText("total").flatMap { UInt64($0) })
    }

    /// Returns a button that submits the query of a result again, with some other values.
    static func button(_ label: Labels, _ values: [String: String], _ kept: KeptAnswers.Kept, _ visit: Visit) -> HTML {
        let same = kept.form.filter { values[$0.name] == nil }.map { AuditedReadForm.hidden($0.name, $0.text) }
        let other = values.sorted { $0.key < $1.key }.map { AuditedReadForm.hidden($0.key, $0.value) }
        return visit.form(
            to: AuditedReadText.path(visit),
            "\(same)\(other)<p class=\"acts\"><button class=\"button\">\(visit(label))</button></p>")
    }

    /// Returns the note and the button for an audited list; empty on the last page.
    static func next(
        _ cursor: String?, with values: [String: String] = [:], _ kept: KeptAnswers.Kept, _ visit: Visit
    ) -> HTML {
        guard let cursor else { return .empty }
        let button = button(nextPage, values.merging(["after": cursor]) { $1 }, kept, visit)
        return "<p class=\"remark warn\">\(visit(incomplete))</p>\(button)"
    }

    /// Returns the note and the link for a list that names no person; empty on the last page.
    static func link(_ cursor: String?, _ visit: Visit) -> HTML {
        guard let cursor else { return .empty }
        let address = visit.link(ClerkWords.path(visit.path, ["after": cursor]))
        return "<p class=\"remark warn\">\(visit(incomplete)) <a href=\"\(address)\">\(visit(nextPage))</a></p>"
    }

    private static let nextPage = Labels(en: "Next page", kk: "Келесі бет", ru: "Следующая страница")
    private static let incomplete = Labels(
        en: "The list continues on the next page.", kk: "Тізімнің жалғасы келесі бетте.",
        ru: "Список продолжается на следующей странице.")
}
