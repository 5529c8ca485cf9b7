import Contract
import Law

/// Choice of the reason for a correction or a cancellation, from the catalogue's list.
struct ReasonField {
    private let field: Field?

    init(_ kind: CardKind) { field = kind.field(role: .correctionReason) }

    /// - Throws: if the officer has chosen no reason.
    func required(in draft: CardDraft) throws(ProblemAnswer) -> String {
        let reason = field.map { draft.typed[$0.path] } ?? ""
        guard !reason.isEmpty else { throw .incomplete(draft.visit(Self.missing)) }
        return reason
    }

    /// - Parameter name: name of the field; nil for that of the catalogue, which speaks of a correction.
    func row(_ draft: CardDraft, named name: Labels? = nil) -> HTML {
        let form = CardForm(
            draft.kind, edition: draft.edition, visit: draft.visit, typed: draft.typed, act: .correction)
        guard var field else { return .empty }
        field.labels = name ?? field.labels
        return form.rows(of: [field])
    }

    private static let missing = Labels(
        en: "The reason is missing. Choose one from the list.", kk: "Себебі көрсетілмеген. Тізімнен таңдаңыз.",
        ru: "Причина не указана. Выберите её из списка.")
}
