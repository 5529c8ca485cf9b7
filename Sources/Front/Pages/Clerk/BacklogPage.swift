import Contract
import Law

/// List of the documents that the centre has not acknowledged, so that a clerk can compare it with the paper forms.
struct BacklogPage: Page {
    let path = "backlog"
    let operations: [Contract.Operation] = [.listUnsent]

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let found: RecordListAnswer = try await visit.node.ask(
            .listUnsent, query: visit.query.filter { $0.key == "after" })
        let (words, title) = (ClerkWords(visit), visit(LocalWords.unsent))
        let rows: [HTML] = found.records.map { line in
            """
            <tr><th scope="row">\(words.link(toRecord: line.provisional))</th>\
            <td>\(words.kind(line.kind)): \(visit(LocalWords.act(of: line)))</td>\
            <td>\(line.sender ?? "") / \(line.document ?? "")</td><td>\(line.at.map(words.time) ?? "–")</td></tr>
            """
        }
        let columns = [CommonWords.number, CommonWords.card, Self.document, RecordList.registered]
        let list: HTML =
            rows.isEmpty ? "<p>\(visit(LocalWords.allSent))</p>" : words.table(title, columns, rows, hidesCaption: true)
        let panel: HTML = "<div class=\"panel\">\(list)\(Paging.link(found.next, visit))</div>"
        return .page(title: title, "\(words.head(title))<div class=\"wide\">\(panel)</div>")
    }

    private static let document = Labels(
        en: "Sender and document id", kk: "Жіберуші және құжат нөмірі", ru: "Отправитель и номер документа")
}
