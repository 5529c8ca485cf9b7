import Contract
import Law

/// Search for the records that name a number plate. A plate is personal data, so the search is audited.
struct PlatePage: AuditedReadPage {
    let path = "plates"
    let look = Contract.Operation.findPlate
    let button = CommonWords.find

    func title(_ visit: Visit) -> String { visit(Self.name) }

    func intro(_ visit: Visit) -> HTML { visit.visitor.place == nil ? .empty : "\(visit(Self.onlyLocal))" }

    func fields(_ form: AuditedReadForm) -> HTML { form.row("plate", Self.plate) }

    func ask(_ visit: Visit) async throws(ProblemAnswer) -> JSONValue {
        let query = ListedCards.query.merging(["plate": visit.field("plate"), "newest": "true"]) { $1 }
        return try await visit.node.ask(look, names: [:], query: AuditedReadQuery.of(visit, query), body: nil)
    }

    func answer(_ kept: KeptAnswers.Kept, _ form: AuditedReadForm) throws(ContractError) -> HTML {
        let (found, visit) = (try RecordListAnswer(json: kept.answer), form.visit)
        let words = ClerkWords(visit)
        let rows = found.records.map { RecordList.row($0, words) }
        let none: HTML = "<p>\(visit(Self.none))</p>"
        return """
            <div class="panel"><h2>\(kept.field("plate"))</h2>\(none, if: rows.isEmpty && found.next == nil)\
            \(RecordList.table(rows, caption: visit(Self.name), words), if: !rows.isEmpty)\(intro(visit))\
            \(Paging.next(found.next, kept, visit))</div>
            """
    }

    static let name = Labels(en: "Find a number plate", kk: "Көлік нөмірі бойынша іздеу", ru: "Поиск по госномеру")
    private static let plate = Labels(en: "Number plate", kk: "Мемлекеттік нөмір", ru: "Госномер")
    private static let none = Labels(
        en: "No record that you may see names this plate.", kk: "Сізге қолжетімді жазбаларда бұл нөмір жоқ.",
        ru: "В доступных вам записях этого номера нет.")
    private static let onlyLocal = Labels(
        en: "Only records that this territory opened are searched.", kk: "Тек осы аумақ ашқан жазбалардан ізделеді.",
        ru: "Поиск ведётся только по записям, открытым этой территорией.")
}
