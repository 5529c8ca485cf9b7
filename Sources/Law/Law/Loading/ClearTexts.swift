/// The free texts that an edition stores in clear. Every other free text is sealed, so a forgotten mark cannot
/// leave a name where no act can remove it.
struct ClearTexts {
    static let file = "clear_texts.json"

    /// Paths with the kinds for which they hold; no kinds means all. Nil if the syntax seals only texts with a
    /// `place`.
    private var marks: [(path: String, kinds: [String])]?

    init(_ file: SourceFile?, syntax: EditionSyntax) throws(CatalogueDefect) {
        guard syntax.sealsUnmarkedTexts else { return }
        var marks: [(path: String, kinds: [String])] = []
        for cell in try file?.root.elements("texts") ?? [] {
            var kinds: [String] = []
            for kind in try cell.elements("kinds") { kinds.append(try kind.text()) }
            marks.append((try cell.text("path"), kinds))
        }
        self.marks = marks
    }

    /// Seals a field without a `place` if it has free text that is not marked as clear.
    ///
    /// - Throws: a defect for such a text in a list that cannot be sealed, because the list is stored as a whole.
    func seal(_ field: inout Field, of kind: String, in card: Cell) throws(CatalogueDefect) {
        guard let marks else { return }
        let unmarked = field.freeTexts.first { path in
            !marks.contains { $0.path == path && ($0.kinds.isEmpty || $0.kinds.contains(kind)) }
        }
        guard let unmarked else { return }
        guard !field.isFact, !field.members.contains(where: \.isFact) else {
            var defect = card.defect("\(unmarked) of \(kind) is free text in a list with facts, which is not encrypted")
            defect.remedy = "give the text a field of its own, or name it in \(Self.file)"
            throw defect
        }
        (field.placement, field.isSealedByDefault) = (.text, true)
        for place in field.members.indices where field.members[place].placement == .clear {
            (field.members[place].placement, field.members[place].isSealedByDefault) = (.text, true)
        }
    }
}

extension Field {
    /// Paths of the texts in this field that can say anything: they are no facts, numbers or identifiers.
    var freeTexts: [String] {
        guard case .text = type else { return members.flatMap(\.freeTexts).map { path + "." + $0 } }
        let isWritten = requirement != .computed && requirement != .assigned && computed == nil
        return isWritten && !isFact && !isKey && role == nil && !hasWrittenNumber ? [path] : []
    }
}
