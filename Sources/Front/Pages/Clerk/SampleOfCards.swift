import Contract
import Law

/// Cards of a sender in a period that are drawn by lot. An officer compares them with the papers of the sender.
struct SampleOfCards: Page {
    let path = Self.address
    let operations = [Contract.Operation.sampleRecords]

    static let address = "punctuality/sample"
    /// Number of cards that one check can compare.
    private static let size = "20"

    func show(_ visit: Visit) async throws(ProblemAnswer) -> PageReply {
        let drawn: RecordListAnswer = try await visit.node.ask(
            .sampleRecords, names: ["code": visit.query["sender"] ?? ""],
            query: ["period": visit.query["period"] ?? "", "limit": Self.size])
        let words = ClerkWords(visit)
        let cards = await ListedCards(visit, lookingAt: drawn.records.map { ListedCards.Line($0) })
        let rows = drawn.records.map { RecordList.row($0, words, cards) }
        let title = visit(Self.title)
        let none: HTML = "<p>\(visit(Self.none))</p>"
        let list = rows.isEmpty ? none : RecordList.table(rows, caption: title, words)
        let head = AuditedReadText.head(title, "\(visit(Self.meaning))")
        return .page(title: title, "\(head)<div class=\"wide\">\(cards.note)<div class=\"panel\">\(list)</div></div>")
    }

    func act(_ visit: Visit) async throws(ProblemAnswer) -> PageReply { ReasonsForm(visit: visit).take() }

    static let title = Labels(en: "Random sample of cards", kk: "Тексерілетін карточкалар", ru: "Карточки для проверки")
    private static let meaning = Labels(
        en: "These cards were selected at random. Print them now: reopening the page selects a new sample.",
        kk: "Бұл карточкалар жеребемен таңдалды. Бетті басып шығарыңыз: келесі жолы басқалары шығады.",
        ru: "Эти карточки выбраны случайно. Распечатайте страницу: в следующий раз карточки будут другими.")
    private static let none = Labels(
        en: "The sender has no cards in this period.", kk: "Бұл кезеңде жіберушінің карточкасы жоқ.",
        ru: "За этот период у отправителя нет карточек.")
}
