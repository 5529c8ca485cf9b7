package import Law

/// The place of a row in a file. Rows of different sheets can have the same number.
package struct FilePosition: Hashable, Sendable {
    /// Name of the sheet; nil in a text file.
    package var sheet: String?
    /// Line of a text or row of a sheet, counted from 1.
    package var line: Int

    package init(sheet: String? = nil, line: Int) {
        self.sheet = sheet
        self.line = line
    }

    /// The number of the row, followed by its sheet: `3 (sheet «Медеу»)`.
    package var words: Labels {
        guard let sheet else { return Labels(en: "\(line)", kk: "\(line)", ru: "\(line)") }
        return Labels(
            en: "\(line) (sheet «\(sheet)»)", kk: "\(line) («\(sheet)» парағы)", ru: "\(line) (лист «\(sheet)»)")
    }
}

extension Labels {
    /// Returns a sentence with the name of its sheet in front. The sentence of a text file stays as it is.
    package func inSheet(_ sheet: String?) -> Labels {
        guard let sheet else { return self }
        return prefixed(by: Labels(en: "Sheet «\(sheet)»", kk: "«\(sheet)» парағы", ru: "Лист «\(sheet)»"))
    }
}

extension FileProblem {
    package func inSheet(_ sheet: String?) -> FileProblem { FileProblem(message.inSheet(sheet), remedy: remedy) }
}

extension String {
    /// The beginning of a cell's text for a message, without control characters.
    var excerpt: String {
        Blanks.seen(String(unicodeScalars.prefix(60))) + (unicodeScalars.count > 60 ? "…" : "")
    }
}
