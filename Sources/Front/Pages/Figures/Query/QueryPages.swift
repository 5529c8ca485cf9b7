import Contract
import Law

/// Query with its result. With `file`, the result as a download.
struct QueryPage: Page {
    static let address = "query"
    let path = Self.address
    let operations = [Contract.Operation.runQuery]
    let menu: MenuEntry? = MenuEntry(title, place: 305)

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        var request = QueryRequest(kind: visit.query["kind"] ?? "")
        var (result, status) = (HTML.empty, 200)
        do throws(ProblemAnswer) {
            request = try QueryRequest(for: visit)
            // Choosing a kind only opens its form.
            if visit.query.keys.contains(where: { $0 != "kind" }) {
                let answer: QueryAnswer = try await visit.node.ask(
                    .runQuery, query: ["language": visit.language.rawValue], body: request)
                if let file = answer.download(visit) { return file }
                result = QueryView(visit: visit, request: request, answer: answer).html
            }
        } catch {
            guard error.status != 401 else { throw error }
            let address = visit.link(ClerkWords.path(path, visit.query.merging(["local": "true"]) { $1 }))
            let offer: HTML = "<p><a href=\"\(address)#result\">\(visit(Self.countLocally))</a></p>"
            let canBeLocal =
                (502...504).contains(error.status) && visit.visitor.place != nil && !request.local
                && request.nationalMember == nil
            result =
                "<div class=\"notice bad\" role=\"alert\">\(Refusal(error, visit).reason)\(offer, if: canBeLocal)</div>"
            status = error.status
        }
        let title = visit(Self.title)
        let content: HTML = "\(QueryForm(request, visit).html)<div id=\"result\">\(result)</div>"
        return .page(
            title: title, "\(ClerkWords(visit).head(title))<div class=\"wide\">\(content)</div>", status: status)
    }

    private static let countLocally = Labels(
        en: "Count this office's own cards", kk: "Осы органның өз карточкаларын санау",
        ru: "Посчитать карточки этого органа")
    private static let title = Labels(en: "Query", kk: "Сұрау құрастыру", ru: "Конструктор запросов")
}

/// Cards behind a figure of a query or of a form.
struct QueryCardsPage: Page {
    static let address = "query/cards"
    let path = Self.address
    let operations = [Contract.Operation.listQueryCards]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        guard var query = ReadingReasons.shared.query(for: .listQueryCards, visit, purpose: Self.cards) else {
            return ReasonsForm(visit: visit).reply()
        }
        (query["language"], query["after"]) = (visit.language.rawValue, visit.query["after"])
        query.merge(visit.query["file"] == nil ? ListedCards.query : ["limit": "\(Limits.listLinesMost)"]) { $1 }
        var list: QueryCardsAnswer = try await visit.node.ask(
            .listQueryCards, query: query, body: try QueryRequest(for: visit))
        list.markIfPartial(in: visit.language)
        if let file = list.download(visit) { return file }
        let words = ClerkWords(visit)
        let cards = await ListedCards(visit, lookingAt: list.records.map { ListedCards.Line($0) })
        let table = RecordList.table(list.records.map { RecordList.row($0, words, cards) }, caption: list.title, words)
        let next = visit.link(ClerkWords.path(path, visit.query.merging(["after": list.next ?? ""]) { $1 }))
        let more: HTML = "<p class=\"note\"><a href=\"\(next)\">\(visit(Self.next))</a></p>"
        let title = visit(Self.cards) + ": " + visit.number(Int(clamping: list.total))
        let panel: HTML = "<div class=\"panel\">\(table, if: !list.records.isEmpty)\(more, if: list.next != nil)"
        return .page(
            title: title,
            """
            \(words.head(title, over: list.title))<div class="wide">\(list.remarks)\(cards.note)\(panel)\
            \(list.downloads(visit))</div></div>
            """)
    }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply { ReasonsForm(visit: visit).take() }

    private static let cards = Labels(en: "Cards", kk: "Карточкалар", ru: "Карточки")
    private static let next = Labels(en: "Next page", kk: "Келесі бет", ru: "Следующая страница")
}
