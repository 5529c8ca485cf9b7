import Contract
import Law

/// Settings, officers, policies and journal on one page, for an authority that checks how personal data are protected.
struct EvidencePage: AuditedReadPage {
    let path = "journal/evidence"
    let look = Contract.Operation.showJournal
    let operations: [Contract.Operation] = [.showConfig, .listOfficers, .listRecords, .showJournal]

    func title(_ visit: Visit) -> String { visit(Self.name) }

    func intro(_ visit: Visit) -> HTML { "\(visit(Self.meaning))" }

    func fields(_ form: AuditedReadForm) -> HTML { AuditLogPage.dayRows(form) + LineLimit.row(form) }

    func problems(_ visit: Visit) -> [AuditedReadProblem] { AuditLogPage.wrongDays(visit) }

    func ask(_ visit: Visit) async throws(ProblemAnswer) -> JSONValue {
        let kind = visit.catalogue.edition(on: visit.today).presentation.policies
        let ofCards = ListedCards.query.merging(["kind": kind, "newest": "true", "limit": visit.field("limit")]) { $1 }
        let ofJournal = AuditedReadQuery.of(visit, AuditLogPage.days(visit))
        let queries: [(name: String, operation: Contract.Operation, query: [String: String])] = [
            ("settings", .showConfig, [:]), ("officers", .listOfficers, [:]),
            ("policies", .listRecords, ofCards.filter { !$0.value.isEmpty }), ("journal", look, ofJournal),
        ]
        var parts: [JSONValue.Member] = []
        for (name, operation, query) in queries {
            parts.append(.init(name, try await visit.node.ask(operation, names: [:], query: query, body: nil)))
        }
        return .object(parts)
    }

    func answer(_ kept: KeptAnswers.Kept, _ form: AuditedReadForm) throws(ContractError) -> HTML {
        let visit = form.visit
        let words = ClerkWords(visit)
        func part(_ name: String) -> JSONValue { kept.answer[name] ?? .null }
        let settings = try ConfigAnswer(json: part("settings"))
        let officers = try OfficerAnswer.list(part("officers"))
        let found = try RecordListAnswer(json: part("policies"))
        let cards = found.records.map { RecordList.row($0, words) }
        let lines = try JournalAnswer.list(part("journal"))
        let none: HTML = found.next == nil ? "<p>\(visit(RecordList.none))</p>" : .empty
        var policies = cards.isEmpty ? none : RecordList.table(cards, caption: visit(Self.policies), words)
        if let next = found.next {
            let kind = visit.catalogue.edition(on: visit.today).presentation.policies
            policies += RecordSearch(visit, ["kind": kind]).continuation(after: next)
        }
        let parts: [(String, HTML)] = [
            (visit(ClusterSettings.title), ClusterSettings.list(settings, visit)),
            (visit(OfficersPage.name), OfficersPage.table(officers, visit)),
            (visit(Self.policies), policies + LineLimit.note(cards.count, kept, visit)),
            (visit(AuditLogPage.name), AuditLogPage.table(lines, visit) + LineLimit.note(lines.count, kept, visit)),
        ]
        let panels: [HTML] = parts.map { "<section class=\"panel\"><h2>\($0.0)</h2>\($0.1)</section>" }
        return "\(panels)"
    }

    static let name = Labels(
        en: "Compliance evidence", kk: "Тексеруші органға арналған мәліметтер",
        ru: "Сведения для проверяющего органа")
    private static let meaning = Labels(
        en: "Settings, officers, policies and audit log on one printable page (Law 94-V, Art. 25).",
        kk: "Баптаулар, қызметкерлер, саясаттар мен журнал басып шығаруға арналған бір бетте (№ 94-V Заң, 25-бап).",
        ru: "Настройки, сотрудники, политики и журнал на одной странице для печати (Закон № 94-V, ст. 25).")
    private static let policies = Labels(en: "Policies", kk: "Саясаттар", ru: "Политики")
}
