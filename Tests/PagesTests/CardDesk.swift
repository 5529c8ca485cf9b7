import Contract
import Law
import Testing

@testable import Pages

/// Officer who fills in cards, with the catalogue's examples as papers.
struct CardDesk {
    static let catalogue = Result { try Catalogue.embedded() }

    let catalogue: Catalogue
    let node: PreparedNode
    var language = Language.kk
    /// Answers are kept for a session, so each test has its own.
    let session = CardDraft.newDocumentID()
    /// Each test begins without forms.
    var unsent = UnsentForms()
    let kept = KeptAnswers()

    /// - Parameter day: day on which the officer works.
    init(on day: Day = Day(year: 2026, month: 12, day: 17), answers: [Contract.Operation: JSONValue] = [:]) throws {
        catalogue = try Self.catalogue.get()
        let now = day.firstMillisecond + 10 * 3_600_000
        let none = RecordListAnswer(records: [], next: nil).json
        node = PreparedNode(answers.merging([.listRecords: none]) { given, _ in given }, now: now)
    }

    func visit(
        _ path: String, _ names: [String: String] = [:], query: [String: String] = [:], form: [FormField] = []
    ) -> Visit {
        let officer = Visitor(
            login: "b.seitqali", name: "Б. Сейтқали", role: .registrar, territory: "KZ-39", place: "KZ-39")
        var visit = Visit(
            language: language, path: path, names: names, query: query, form: form, visitor: officer,
            formToken: "token", node: node, catalogue: catalogue, now: node.now)
        visit.session = session
        (visit.unsent, visit.answers) = (unsent, kept)
        return visit
    }

    func newCard(_ kind: String, form: [FormField] = [], query: [String: String] = [:]) -> Visit {
        // The address of a new card names its document.
        let query = query.merging([NewCard.document: "page-abcdefghijklmnopqrst"]) { own, _ in own }
        return visit("cards/\(kind)", ["kind": kind], query: query, form: form)
    }

    /// Returns the page of a card with the texts of a document.
    func page(_ kind: String, typed document: JSONValue) throws -> HTML {
        var draft = try CardDraft(newCard(kind), kind: kind)
        draft.typed = TypedCard(values: document, of: draft.kind, in: language)
        return try Self.content(CardPage(draft: draft).reply())
    }

    func example(_ kind: String) throws -> JSONValue {
        try JSONReader.read(Array(#require(catalogue.newest.kind(kind)).example.utf8))
    }

    static func content(_ reply: PageReply) throws -> HTML {
        guard case .page(_, let content, _) = reply else { throw UnexpectedReply(reply: reply) }
        return content
    }

    struct UnexpectedReply: Error { var reply: PageReply }
}

extension [FormField] {
    /// The form after an officer presses a button.
    func pressing(_ button: String) -> [FormField] { self + [FormField("do", button)] }

    func changing(_ name: String, to text: String) -> [FormField] {
        filter { $0.name != name } + [FormField(name, text)]
    }

    func value(_ name: String) -> String? { first { $0.name == name }?.text }
}
