import Contract
import Law

/// Short form of a card with which officers open a proceeding. It reports no event, so it asks for no day, place or
/// case of one, unless the kind needs them.
extension CardDraft {
    var isShort: Bool { edition.isOpenedByOfficers(kind.code) }

    /// True if the officer writes for the node's own body, and not as a registrar for any sender.
    var isOwn: Bool { !visit.may(.submitDocuments) }

    /// Operation that checks and registers the card.
    var door: Contract.Operation { isOwn ? .openProceeding : .submitDocuments }

    /// Texts that the form does not ask for.
    var implied: TypedCard {
        var implied = TypedCard()
        guard isShort else { return implied }
        for field in kind.fields {
            switch field.role {
            case .eventDay: implied[field.path] = typed[kind.field(role: .documentDay)?.path ?? ""]
            // Letters are signed by the officer whom the card names by the login.
            case .official where isOwn: implied[field.path] = "officer:" + visit.visitor.login
            default: if isOwn, field.namesSender { implied[field.path] = visit.visitor.place ?? ClerkWords.centreCode }
            }
        }
        return implied
    }

    /// Returns the parts of the form, and the fields about the document.
    func parts(of form: CardForm) -> (parts: [CardLayout.Part], document: [Field]) {
        let (layout, implied) = (layout, implied)
        guard isShort else { return (layout.parts, layout.document) }
        let asks = edition.presentation.of(kind).asks
        func isNeeded(_ field: Field) -> Bool {
            let isMissing = form.demanded.contains(field.number) && !implied.hasValue(field)
            return isMissing || typed.hasValue(field) || form.remarks.hasError(field)
        }
        var parts = layout.parts.filter { $0.fields != layout.event }
        let shared = layout.event.filter { isNeeded($0) && !asks.contains($0.path) }
        let asked = (layout.event + layout.document).filter { asks.contains($0.path) }
        guard !parts.isEmpty else { return (layout.parts, layout.document) }
        parts[0].fields = shared + parts[0].fields + asked
        let document = layout.document.filter { field in
            !asked.contains(field) && (isNeeded(field) || field.type == .group || field.isOfAct && !isOwn)
        }
        return (parts, document)
    }
}

extension Field {
    /// True for the sender and its unit.
    fileprivate var namesSender: Bool { role == .sender || role == nil && isOfAct && requirement == .required }
}
