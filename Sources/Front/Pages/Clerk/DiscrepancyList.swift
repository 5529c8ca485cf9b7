import Contract
import Law

/// Part of `FindingList` with the fields for which two documents gave different values, without knowing of each other.
struct DiscrepancyList {
    /// Value of `of` in the address.
    static let part = "discrepancies"
    static let address = "findings?of=" + part

    private static let lines = 50

    func show(_ visit: Visit, below head: HTML) async throws(ProblemAnswer) -> PageReply {
        let reasons = ReadingReasons.shared
        guard var query = reasons.query(for: .listDiscrepancies, visit, purpose: Self.title) else {
            return ReasonsForm(visit: visit).reply()
        }
        query["after"] = visit.query["after"] ?? "0"
        query["limit"] = String(Self.lines)
        let page: DiscrepancyListAnswer = try await visit.node.ask(.listDiscrepancies, query: query)
        let words = ClerkWords(visit)
        let title = visit(Self.title)
        let cards = await ListedCards(visit, lookingAt: page.discrepancies.map { ListedCards.Line($0) })
        let rows = page.discrepancies.map { row($0, words, cards) }
        let none: HTML = "<p>\(visit(Self.none))</p>"
        let list = rows.isEmpty ? none : table(rows, words)
        let next = page.next.map { nextPage($0, visit) } ?? .empty
        let meaning: HTML = "<p>\(visit(Self.meaning))</p>"
        let panel: HTML = "<div class=\"panel\">\(meaning, if: !rows.isEmpty)\(list)\(next)</div>"
        return .page(title: title, "\(head)<div class=\"wide\">\(cards.note)\(panel)</div>")
    }

    private func table(_ rows: [HTML], _ words: ClerkWords) -> HTML {
        let columns = [CommonWords.record, ListedCards.column, Self.field, Self.values, CommonWords.nextStep]
        return words.table(words.visit(Self.title), columns, rows, hidesCaption: true)
    }

    private func row(_ one: DiscrepancyAnswer, _ words: ClerkWords, _ cards: ListedCards) -> HTML {
        let view = words.view(of: one)
        let values = one.values.map { view?.text($0.value, at: one.field) ?? $0.value.line }
        let record: HTML = "<th scope=\"row\">\(words.link(toRecord: one.provisional))</th>\(cards.cell(.init(one)))"
        let name = view?.name(of: one.field) ?? one.field
        let list: [HTML] = values.map { "<li>\($0)</li>" }
        let address = words.visit.link(Self.path(of: one))
        let about: HTML = "<span class=\"hidden\">: \(name), \(one.provisional)</span>"
        let link: HTML = "<a href=\"\(address)\">\(words.visit(CommonWords.decide))\(about)</a>"
        return "<tr>\(record)<td>\(name)</td><td><ul class=\"plain\">\(list)</ul></td><td>\(link)</td></tr>"
    }

    private static func path(of one: DiscrepancyAnswer) -> String {
        ClerkWords.path(
            "discrepancies/" + PercentCoding.encode(one.provisional, keepSlashes: true), ["field": one.field])
    }

    private func nextPage(_ after: String, _ visit: Visit) -> HTML {
        let address = visit.link(ClerkWords.path("findings", ["of": Self.part, "after": after]))
        return "<p class=\"note\"><a href=\"\(address)\">\(visit(Self.more))</a></p>"
    }

    static let title = Labels(en: "Discrepancies", kk: "Сәйкессіздіктер", ru: "Расхождения")
    private static let meaning = Labels(
        en: "Two documents gave conflicting values. Check the originals and choose the correct value.",
        kk: "Екі құжатта әртүрлі мән берілген. Оларды қағаздармен салыстырып, дұрысын таңдаңыз.",
        ru: "Два документа дали разные значения. Сверьте их с бумагами и выберите верное.")
    private static let none = Labels(
        en: "There are no conflicting values.", kk: "Барлық мән сәйкес келеді. Шешетін ештеңе жоқ.",
        ru: "Все значения совпадают. Решать нечего.")
    private static let field = Labels(en: "Field", kk: "Өріс", ru: "Поле")
    private static let values = Labels(en: "Values", kk: "Мәндері", ru: "Значения")
    private static let more = Labels(en: "Next page", kk: "Келесі бет", ru: "Следующая страница")
}
