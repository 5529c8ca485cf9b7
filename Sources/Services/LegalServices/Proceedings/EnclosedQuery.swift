import Contract
import Law
import NodeBase
import Reports

/// Query whose result answers a request that no form answers. Its figures follow `PublicRule`.
struct EnclosedQuery {
    static let field = "query"
    static let reference = Labels(
        en: "The figures are in the enclosure.", kk: "Мәліметтер қосымшада берілген.",
        ru: "Сведения приведены в приложении.")

    let plan: QueryPlan

    init(_ text: String, in catalogue: Catalogue, today: Day) throws(NodeError) {
        let request: QueryRequest
        do {
            request = try QueryRequest(arguments: text)
        } catch {
            throw .unknown(error.text, for: Self.field, among: [])
        }
        plan = try QueryPlan(request, in: catalogue, senders: [], today: today, caller: nil)
    }

    /// Returns the reason why a step cannot enclose this query.
    ///
    /// - Parameter isOverruled: true if the officer vouches for values that no list has.
    static func problem(of text: String, isOverruled: Bool, in catalogue: Catalogue, today: Day) -> Problem? {
        do throws(NodeError) {
            let doubt = try Self(text, in: catalogue, today: today).plan.probes.first(where: \.needsCards)
            if let doubt, !isOverruled { throw doubt.error }
            return nil
        } catch {
            let reason = error.sentence.text
            return Problem(
                code: "P011", path: field,
                message: Labels(
                    en: reason, kk: "Сұрауды есептеу мүмкін емес: " + reason, ru: "Запрос нельзя посчитать: " + reason),
                remedy: Labels(
                    en: "Run the query as an analyst, and give its arguments, beginning with the card kind.",
                    kk: "Сұрауды талдаушы ретінде орындап, оның мәтінін көшіріңіз.",
                    ru: "Выполните запрос как аналитик и скопируйте его текст."))
        }
    }

    func answer(_ centre: RecordQueries, _ language: Language) async throws(NodeError) -> ReleaseDraft {
        var result = try await QueryReading.of(plan, centre).answer(in: language)
        // Rows exist only where there are cards, so a rounded zero would stand for one or two persons.
        if plan.publicRule == .rounded {
            result.rows.removeAll { row in [row.value, row.compared].allSatisfy { $0 == .null || $0 == .integer(0) } }
        }
        if plan.publicRule != .exact { result.notes.append(PublicRule.words[language]) }
        var total = result.total
        total.labels = [Labels(en: "Total", kk: "Барлығы", ru: "Всего")[language]]
        let rows = (result.rows + [total]).enumerated().map { place, row in
            let figures = result.figures.map { row.sign(of: $0.name) + ReleasedFigures.plain(row[$0.name], language) }
                .joined(separator: " / ")
            let line = OfficialPaper.row(row.labels.joined(separator: ", "), figures)
            // A label can be the text of a card.
            let posesAsTotal =
                place < result.rows.count && line.drop(while: \.isWhitespace).hasPrefix(total.labels[0] + ":")
            return posesAsTotal ? OfficialPaper.quoted(line) : line
        }
        let title = Labels(en: "Enclosure", kk: "Қосымша", ru: "Приложение")[language] + ": " + result.title
        let head = [title] + result.notes + result.gaps + [result.figures.map(\.label).joined(separator: " / ")]
        let lines = [head.map { $0.hasSuffix(".") ? $0 : $0 + "." }.joined(separator: " ")] + rows
        return ReleaseDraft(lines: lines, position: result.position, content: result.json)
    }
}

extension Values {
    func text(at path: String, of kind: CardKind) -> String? { kind.field(path: path).flatMap { text($0.number) } }
}
