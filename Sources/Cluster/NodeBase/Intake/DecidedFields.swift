import Law

extension CheckedDocument {
    /// Returns a field that says what was decided, if this correction changes it and no digest would reopen the step:
    /// the stored step has no digest, or is never reopened. Role, place and second officer are judged only for new
    /// steps.
    ///
    /// - Parameter before: values of the record. A card that is sent again states them, too.
    func fixedField(changedFrom before: [FieldValue]) -> Field? {
        if let digest = kind.field(role: .stepBasis), before.contains(where: { $0.field == digest.number }) {
            return nil
        }
        let steps = (edition.proceeding(withStep: kind.code)?.steps ?? []).filter { $0.kind == kind.code }
        var deciding = steps.flatMap { step in
            var fields = [step.reference].compactMap(\.self) + step.condition.fields
            if case .field(let field) = step.result { fields.append(field) }
            return fields
        }
        // The step that published the person can be one without a digest.
        deciding += [edition.proceeding(openedBy: kind.code)?.publication?.reference].compactMap(\.self)
        let moved = changes.first { change in
            guard deciding.contains(change.field) else { return false }
            let held = before.filter { $0.field == change.field }.map(\.value)
            switch change {
            case .set(_, let value): return held != [value]
            case .clear: return !held.isEmpty
            case .add, .remove: return true
            }
        }
        return moved.flatMap { kind.field($0.field) }
    }
}

extension Problem {
    /// Problem of a correction that would change a decision, or move a step to another proceeding.
    static func stepMoved(_ path: String) -> Problem {
        Problem(
            code: "P001", path: path,
            message: Labels(
                en: "a correction cannot change this field, because a decision depends on it",
                kk: "бұл өрісті түзетуге болмайды, себебі шешім соған байланысты",
                ru: "это поле нельзя исправить, потому что от него зависит решение"),
            remedy: Labels(
                en: "cancel this card, and submit it again with the right value",
                kk: "бұл карточканы жойып, дұрыс мәнмен қайта тапсырыңыз",
                ru: "аннулируйте эту карточку и передайте её заново с верным значением"))
    }
}
