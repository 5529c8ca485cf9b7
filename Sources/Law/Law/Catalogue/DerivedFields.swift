/// The member `offences` of `forms.json`: the rules, and the code lists of the fields that they derive.
package struct DerivedFields: Sendable {
    /// Nil if the edition lacks the member, or if the member has a defect.
    var rules: OffenceRules?
    /// No card has these codes, so the lists are not among `Edition.codeLists`.
    var lists: [CodeList] = []
    var defect: CatalogueDefect?
    /// The member's text without blanks. Rules compare by identity, so editions compare this text.
    var text: [UInt8] = []

    /// Name of the list of all articles, with the further codes for unfinished offences.
    package static let articleList = "counted_article"

    package init() {}
}

extension OffenceFact {
    /// Number of the derived field. It is above the numbers of a card's own fields.
    var number: FieldNumber { 0xFF00 + FieldNumber(Self.allCases.firstIndex(of: self) ?? 0) }

    /// Returns nil for a card's own field.
    package init?(_ path: FieldPath) {
        guard let fact = Self.allCases.first(where: { $0.number == path.field }) else { return nil }
        self = fact
    }
}

extension Edition {
    package var offences: OffenceRules? { derived.rules }

    /// Returns the rules if the cards of this kind are the offences.
    package func offences(of kind: CardKind) -> OffenceRules? { offences?.kind == kind.code ? offences : nil }

    /// Returns the field, the member of a set or the derived field that a path of a form names.
    package func field(at path: FieldPath, of kind: CardKind) -> Field? {
        guard let own = kind.field(path.field) else {
            return offences(of: kind)?.fields.first { $0.number == path.field }
        }
        return path.member.map { number in own.members.first { $0.number == number } } ?? own
    }

    /// Returns the path that a breakdown reads. An offence counts under one of its articles.
    package func countedPath(for path: FieldPath, of kind: CardKind) -> FieldPath {
        offences(of: kind)?.registrations.articles?.path == path ? FieldPath(field: OffenceFact.article.number) : path
    }
}

extension CodeList {
    /// Returns the number by which people cite an article: `99` for `CC-99`, and for `CC-99-ATTEMPT`.
    package func number(of code: String) -> String {
        guard name == DerivedFields.articleList, code.hasPrefix(numberPrefix) else { return short(code) }
        return short(code).split(separator: "-").prefix { $0.first?.isNumber == true }.joined(separator: "-")
    }
}
