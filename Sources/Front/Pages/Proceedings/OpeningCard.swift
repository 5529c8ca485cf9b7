import Contract
import Law

/// Opening card of a proceeding, as far as the officer may see it. A role that needs a legal basis gives it once for
/// the proceeding, and the journal has it for each look.
struct OpeningCard {
    private enum Content {
        case values(RecordAnswer)
        /// The officer must first say why the card is needed.
        case question
        case refused(ProblemAnswer)
        /// Values without names, for a role that may not open records.
        case facts(JSONValue, kind: String)
    }

    private let visit: Visit
    private let content: Content
    /// Basis and purpose for all looks in this proceeding; nil until the officer has given them.
    let reasons: [String: String]?

    init(_ found: ProceedingAnswer, _ visit: Visit) async {
        self.visit = visit
        let numbers = [found.line.provisional, found.line.number, visit.matter].compactMap(\.self)
        let given = ReadingReasons.shared.reasons(of: numbers + found.steps.map(\.number), visit)
        reasons = given ?? (AuditedReadForm.needs(.showRecord, visit).basis ? nil : ["purpose": visit(Self.purpose)])
        guard visit.may(.showRecord) else {
            content = .facts(found.facts, kind: found.line.kind)
            return
        }
        guard let reasons else {
            content = .question
            return
        }
        do throws(ProblemAnswer) {
            content = .values(try await Self.look(at: found, reasons, visit))
        } catch {
            content = .refused(error)
        }
    }

    /// Reads the card. A look with a basis can give the person a notice, so the pages of one decision share it while
    /// the card is unchanged.
    private static func look(
        at found: ProceedingAnswer, _ reasons: [String: String], _ visit: Visit
    ) async throws(ProblemAnswer) -> RecordAnswer {
        var question = visit
        question.form = reasons.sorted(by: <).map { FormField($0.key, $0.value) }
        question.form.append(FormField(StepForm.Control.seen, found.restsOn ?? ""))
        let kept = await visit.answers.answer(toFormOf: question)
        if let record = kept.flatMap({ try? RecordAnswer(json: $0.answer) }) { return record }
        let acts = visit.unsent.acts
        let record: RecordAnswer = try await visit.node.ask(
            .showRecord, names: ["number": found.line.provisional], query: reasons)
        if reasons["basis"] != nil { _ = await visit.answers.keep(record.json, for: question, acts: acts) }
        return record
    }

    /// True while the officer has not said why the card is needed.
    var isWithheld: Bool { if case .question = content { true } else { false } }

    /// IIN of the person whom the card names; nil if the card has none, or is not shown.
    var iin: String? {
        guard case .values(let record) = content,
            let field = ProceedingWords(visit).edition(with: record.kind).kind(record.kind)?.field(role: .iin),
            case .string(let iin)? = record.fields[field.path]
        else { return nil }
        return iin
    }

    var html: HTML {
        let title: HTML = "<h2>\(visit(Self.title))</h2>"
        let form = ReasonsForm(visit: visit)
        let given: HTML =
            AuditedReadForm.needs(.showRecord, visit).basis ? form.folded(Self.title, given: reasons) : .empty
        switch content {
        case .values(let record): return sheet(record.fields, kind: record.kind, references: record.references) + given
        case .question: return "<div class=\"after-table\" id=\"\(Self.id)\">\(form.sheet(under: title))</div>"
        case .refused(let problem):
            return "<div class=\"panel after-table\">\(title)\(Refusal(problem, visit).reason)\(given)</div>"
        case .facts(.null, _):
            return "<div class=\"panel after-table\">\(title)<p>\(visit(ProblemText.namelessRole))</p></div>"
        case .facts(let facts, let kind):
            return "\(sheet(facts, kind: kind))<p class=\"note\">\(visit(Self.withoutNames))</p>"
        }
    }

    private func sheet(_ fields: JSONValue, kind code: String, references: [RecordAnswer.Reference] = []) -> HTML {
        let edition = ProceedingWords(visit).edition(with: code)
        guard let kind = edition.kind(code) else { return .empty }
        let sections = CardView(kind, edition: edition, visit: visit, fields: fields, references: references).sections(
            of: fields)
        let heading: HTML = "<h2 class=\"after-table\" id=\"\(Self.id)\">\(visit(Self.title))</h2>"
        return "\(heading)<div class=\"sheet after-table\">\(sections)</div>"
    }

    private static let id = "card"
    private static let title = Labels(en: "Opening card", kk: "Істі ашқан карточка", ru: "Исходная карточка")
    private static let withoutNames = Labels(
        en: "Names and texts of the card are hidden, because your role has no access to names.",
        kk: "Рөліңізге аты-жөндерді көруге рұқсат жоқ, сондықтан карточкадағы аттар мен мәтіндер көрсетілмейді.",
        ru: "Имена и тексты карточки скрыты, потому что ваша роль работает без имён.")
    static let purpose = Labels(
        en: "Decision in a proceeding", kk: "Іс жүргізу бойынша шешім", ru: "Решение по производству")
}
