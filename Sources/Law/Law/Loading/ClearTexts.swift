import JSON

/// The free texts that an edition stores in clear. From level 5 on, every other free text is sealed, so a forgotten
/// mark cannot leave a name where no act can remove it.
struct ClearTexts {
    static let file = "clear_texts.json"

    /// Paths with the kinds for which they hold; no kinds means all. Nil below level 5, where nothing is sealed unless
    /// it has a `place`.
    private var marks: [(path: String, kinds: [String])]?

    init(_ file: SourceFile?, level: Int?) throws(CatalogueDefect) {
        guard level ?? 4 >= 5 else { return }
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

    /// Returns the file with marks for the clear texts of an edition of level 4.
    ///
    /// - Parameter released: its texts get no mark.
    static func file(
        _ present: [UInt8], keeping edition: Edition, beyond released: Edition?
    ) throws(CatalogueDefect) -> [UInt8] {
        var added: [String] = []
        for kind in edition.kinds {
            let known = released?.kind(kind.code)?.fields.flatMap(\.freeTexts) ?? []
            for path in kind.fields.filter({ $0.placement == .clear }).flatMap(\.freeTexts)
            where !known.contains(path) {
                added.append("{\"path\":\(JSONWriting.quoted(path)),\"kinds\":[\(JSONWriting.quoted(kind.code))]}")
            }
        }
        guard !added.isEmpty else { return present }
        return try DataFiles(files: [file: present]).reading { files throws(CatalogueDefect) in
            let marks = try files[file]?.root.elements("texts").map(\.written) ?? []
            return Array("{\"texts\":[\n\((marks + added).joined(separator: ",\n"))\n]}\n".utf8)
        }
    }
}

extension Field {
    /// Paths of the texts in this field that can say anything: they are no facts, numbers or identifiers.
    fileprivate var freeTexts: [String] {
        guard case .text = type else { return members.flatMap(\.freeTexts).map { path + "." + $0 } }
        let isWritten = requirement != .computed && requirement != .assigned && computed == nil
        return isWritten && !isFact && !isKey && role == nil && !hasWrittenNumber ? [path] : []
    }
}
