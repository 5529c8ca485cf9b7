import Contract
import Law

extension CardDraft {
    /// Throws if a field has an answer although its box "not known" is ticked. A page ticks this box for a stored
    /// "unknown", so the clerk may have overlooked it. Only the clerk can say which of the two is right.
    func requireOneAnswer(of fields: [Field]) throws(ProblemAnswer) {
        let problems = fields.flatMap(contradictions)
        guard !problems.isEmpty else { return }
        let sentences = problems.map(\.message) + [visit(Self.keepOne)]
        var refusal = ProblemAnswer.incomplete(sentences.map(CardRemarks.sentence).joined(separator: " "))
        refusal.problems = problems
        throw refusal
    }

    private func contradictions(of field: Field) -> [DocumentProblemAnswer] {
        let name = FieldWords(edition: edition, visit: visit).name
        guard field.type == .group else { return contradiction(field, at: field.path, name(field)) }
        return typed.elements(of: field).enumerated().flatMap { place, number in
            field.members.flatMap { member in
                contradiction(member, at: "\(field.path).\(number).\(member.path)", "\(name(member)) \(place + 1)")
            }
        }
    }

    private func contradiction(_ field: Field, at path: String, _ name: String) -> [DocumentProblemAnswer] {
        guard field.unknownAllowed, typed.isUnknown(path), !["", "?"].contains(typed[path]) else { return [] }
        let message = Labels(
            en: "«\(name)» has a value, but «not known» is also ticked",
            kk: "«\(name)» өрісінде жауап бар, бірақ «белгісіз» деген де белгіленген",
            ru: "в поле «\(name)» есть ответ, но отмечено и «неизвестно»")
        return [DocumentProblemAnswer(code: "", field: path, message: visit(message), remedy: visit(Self.keepOne))]
    }

    private static let keepOne = Labels(
        en: "keep one of the two", kk: "екеуінің бірін қалдырыңыз", ru: "оставьте что-то одно")
}
