package import Contract
package import Law

/// Read-only view of a card's values, in the order and the words of the catalogue.
package struct CardView {
    private let kind: CardKind
    private let words: FieldWords
    /// Numbers of the records that references mean, by the text of the reference.
    private var numbers: [String: String] = [:]

    /// - Parameters:
    ///   - fields: values of the record. Their region decides which clocks show times of earlier years.
    ///   - region: the same region, if the caller has no values.
    ///   - references: `RecordAnswer.references` of the same record.
    package init(
        _ kind: CardKind, edition: Edition, visit: Visit, fields: JSONValue = .null, region: String? = nil,
        references: [RecordAnswer.Reference] = []
    ) {
        self.kind = kind
        words = FieldWords(edition: edition, visit: visit, region: region ?? TypedCard.region(in: fields, of: kind))
        for reference in references {
            if case .string(let text)? = fields[reference.field] { numbers[text] = reference.number }
        }
    }

    /// Returns a row for each field that has a value, in the given order.
    ///
    /// - Parameters:
    ///   - fields: `RecordAnswer.fields`, or `written` and `removed` of a `HistoryAnswer`.
    ///   - notes: remarks for the margin, by path of the field.
    package func rows(of fields: JSONValue, notes: [String: HTML] = [:]) -> HTML {
        guard case .object(let members) = fields else { return .empty }
        let rows = members.map { row($0, note: notes[$0.name] ?? .empty) }
        return "\(rows)"
    }

    /// Returns the rows of a whole record in the parts of its form. Values that the node computed follow at the end.
    package func sections(of fields: JSONValue) -> HTML {
        guard case .object(let members) = fields else { return .empty }
        let layout = CardLayout(kind, edition: words.edition)
        let parts = layout.parts + [.init(title: CardLayout.documentTitle, fields: layout.document)]
        let placed = Set(parts.flatMap(\.fields).map(\.path))
        var sections = HTML.empty
        for part in parts {
            let own = part.fields.compactMap { field in members.first { $0.name == field.path } }
            sections += section(words.visit(part.title), own)
        }
        return sections + section(words.visit(Self.computed), members.filter { !placed.contains($0.name) })
    }

    private func section(_ title: String, _ members: [JSONValue.Member]) -> HTML {
        guard !members.isEmpty else { return .empty }
        return "<section><h2>\(title.capitalizedFirst)</h2>\(rows(of: .object(members)))</section>"
    }

    /// Returns a value in words, such as a candidate of a discrepancy.
    package func text(_ value: JSONValue, at path: String) -> String {
        guard let field = kind.field(path: path) else { return value.line }
        return number(in: value, of: field) ?? words.text(value, of: field)
    }

    /// Returns the number of the record that a reference means; nil for other values, and for the name of a record that
    /// the node lacks.
    private func number(in value: JSONValue, of field: Field) -> String? {
        guard case .string(let text) = value else { return nil }
        guard case .reference = field.type else { return field.role == .seenStep ? numbers[text] : nil }
        return numbers[text] ?? (ClerkWords.isNumber(text) ? text : nil)
    }

    /// Returns the name of a field; the path if the card has no such field.
    package func name(of path: String) -> String { kind.field(path: path).map(words.name) ?? path }

    private func row(_ member: JSONValue.Member, note: HTML) -> HTML {
        let name: HTML = "<div class=\"row\"><span class=\"name\">\(self.name(of: member.name))</span>"
        let answer: HTML = "<div class=\"answer value\">\(lines(member))</div>"
        let margin: HTML = "<div class=\"margin\">\(note)</div>"
        return "\(name)\(answer)\(margin, if: !note.isEmpty)</div>"
    }

    /// Returns each element of a set in a line of its own.
    private func lines(_ member: JSONValue.Member) -> HTML {
        if let number = kind.field(path: member.name).flatMap({ number(in: member.value, of: $0) }) {
            return ClerkWords(words.visit).link(toRecord: number)
        }
        guard case .array(let elements) = member.value, elements.count > 1 else {
            return "\(text(member.value, at: member.name))"
        }
        let lines = elements.map { element -> HTML in "<p>\(text(element, at: member.name))</p>" }
        return "\(lines)"
    }

    private static let computed = Labels(en: "Computed", kk: "Есептелген", ru: "Вычислено")
}
