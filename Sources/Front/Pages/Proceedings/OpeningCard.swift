import Contract
import Law

/// Opening card of a proceeding, as far as the officer may see it.
///
/// A role that needs a legal basis gives it in a form first. The answer is then kept like others about persons.
struct OpeningCard {
    private enum Content {
        case values(RecordAnswer)
        /// The officer must first say why the card is needed.
        case question(LookForm)
        case refused(ProblemAnswer)
        /// Values without names, for a role that may not open records.
        case facts(JSONValue, kind: String)
    }

    private let visit: Visit
    private let content: Content
    /// Key of the kept card; empty if the card is not kept.
    let key: String

    /// - Parameter question: a refused form with the reasons; nil if there is none.
    init(_ found: ProceedingAnswer, _ visit: Visit, question: LookForm?) async {
        self.visit = visit
        let key = visit.query["card"] ?? visit.field(StepForm.Control.card)
        if !visit.may(.showRecord) {
            (content, self.key) = (.facts(found.facts, kind: found.line.kind), "")
        } else if !LookForm.needs(.showRecord, visit).basis {
            (content, self.key) = (await Self.read(found, visit), "")
        } else if let kept = await visit.answers.answer(key, for: visit),
            let record = try? RecordAnswer(json: kept.answer)
        {
            (content, self.key) = (.values(record), key)
        } else {
            var empty = visit
            empty.form = []
            (content, self.key) = (.question(question ?? LookForm(visit: empty, id: Self.id)), "")
        }
    }

    /// Id of the card on the page, and prefix of the ids of its form.
    static let id = "card"

    private static func read(_ found: ProceedingAnswer, _ visit: Visit) async -> Content {
        do throws(ProblemAnswer) {
            let record: RecordAnswer = try await visit.node.ask(
                .showRecord, names: ["number": found.line.provisional], query: ["purpose": visit(purpose)])
            return .values(record)
        } catch {
            return .refused(error)
        }
    }

    // MARK: Question

    static func isAsked(_ visit: Visit) -> Bool { !visit.field(asks).isEmpty }

    /// Asks for the card with the reasons in the form, and returns the key of the kept answer.
    static func ask(_ found: ProceedingAnswer, _ visit: Visit) async throws(ProblemAnswer) -> String {
        let acts = visit.unsent.acts
        let record = try await visit.node.ask(
            .showRecord, names: ["number": found.line.provisional], query: LookQuery.of(visit), body: nil)
        return await visit.answers.keep(record, for: visit, acts: acts)
    }

    // MARK: Page

    var html: HTML {
        let title: HTML = "<h2>\(visit(Self.title))</h2>"
        switch content {
        case .values(let record): return sheet(record.fields, kind: record.kind)
        case .question(let form):
            let button: HTML = "<div class=\"bar\"><button class=\"button\">\(visit(LookText.show))</button></div>"
            let head: HTML = "<section>\(title)\(form.summary)</section>"
            let sheet: HTML = "<div class=\"sheet\">\(head)\(form.reasons(for: .showRecord))\(button)</div>"
            let target = ProceedingWords.path(visit.name("number"))
            let content = visit.form(to: target, LookForm.hidden(Self.asks, "true") + sheet)
            return "<div class=\"after-table\" id=\"\(Self.id)\">\(content)</div>"
        case .refused(let problem):
            return "<div class=\"panel after-table\">\(title)\(Refusal(problem, visit).reason)</div>"
        case .facts(.null, _):
            return "<div class=\"panel after-table\">\(title)<p>\(visit(ProblemText.namelessRole))</p></div>"
        case .facts(let facts, let kind):
            return "\(sheet(facts, kind: kind))<p class=\"note\">\(visit(Self.withoutNames))</p>"
        }
    }

    private func sheet(_ fields: JSONValue, kind code: String) -> HTML {
        let edition = ProceedingWords(visit).edition(with: code)
        guard let kind = edition.kind(code) else { return .empty }
        let sections = CardView(kind, edition: edition, visit: visit, fields: fields).sections(of: fields)
        let heading: HTML = "<h2 class=\"after-table\" id=\"\(Self.id)\">\(visit(Self.title))</h2>"
        return "\(heading)<div class=\"sheet after-table\">\(sections)</div>"
    }

    private static let asks = "step~asks"
    private static let title = Labels(en: "Opening card", kk: "Істі ашқан карточка", ru: "Исходная карточка")
    private static let withoutNames = Labels(
        en: "Names and texts of the card are hidden, because your role works without names.",
        kk: "Рөліңізге аты-жөндерді көруге рұқсат жоқ, сондықтан карточкадағы аттар мен мәтіндер көрсетілмейді.",
        ru: "Имена и тексты карточки скрыты, потому что ваша роль работает без имён.")
    static let purpose = Labels(
        en: "Decision in a proceeding", kk: "Іс жүргізу бойынша шешім", ru: "Решение по производству")
}
