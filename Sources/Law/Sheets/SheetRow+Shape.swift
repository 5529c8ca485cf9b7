/// Evidence that the cells of a row are not where its author meant them to be.
extension SheetRow {
    /// True if the row has as many words, dates and long numbers as a card. Titles and totals have fewer.
    package var resemblesCard: Bool {
        cells.count { !$0.isEmpty } >= 12 && cells.count { $0.text.utf8.count { $0 &- 48 <= 9 } >= 6 } >= 2
            && Set(texts.filter { $0.contains(where: \.isLetter) }).count >= 6
    }

    /// True if two stray quotes seem to enclose the end of one row and the beginning of a later row.
    var enclosesRows: Bool {
        guard let separator = quotedSeparator, cells.count > 2 else { return false }
        return cells.indices.contains { column in
            let text = cells[column].text
            guard text.utf8.contains(where: { $0 == 0x0A || $0 == 0x0D }) else { return false }
            let counts = text.utf8.split { $0 == 0x0A || $0 == 0x0D }.map { $0.count { $0 == separator } }
            guard counts.count > 1 else { return false }
            let completesBothRows = counts[0] >= cells.count - 1 - column && counts[counts.count - 1] >= column
            return completesBothRows || Self.boundaries(in: text, separator) >= cells.count - 1
        }
    }

    /// True if stray quotes around several cells would explain that this many cells are missing.
    func enclosesCells(_ missing: Int) -> Bool {
        guard let separator = quotedSeparator else { return false }
        return cells.contains { Self.boundaries(in: $0.text, separator) == missing }
    }

    /// True if some cells begin with a blank and others do not, as after an unquoted separator in a sentence.
    var hasSplitText: Bool {
        Set(cells.dropFirst().compactMap { $0.text.utf8.first }.map { $0 == 0x20 }).count == 2
    }

    /// True if a cell holds a whole row of a table, for example one with another separator.
    func hasUnsplitRow(ofWidth width: Int) -> Bool {
        let least = min(11, max(3, width - 1))
        return cells.contains { cell in Separator.separators.contains { Self.boundaries(in: cell.text, $0) >= least } }
    }

    /// Counts the separators that no blank follows. Punctuation in a sentence has such a blank.
    private static func boundaries(in text: String, _ separator: UInt8) -> Int {
        zip(text.utf8, text.utf8.dropFirst()).count { $0 == separator && $1 != 0x20 }
    }
}
