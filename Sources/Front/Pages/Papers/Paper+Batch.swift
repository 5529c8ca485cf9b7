import Law

/// Paper in a print with other papers. A browser would number all their pages together, so the ends of the pages are
/// computed here, with room to spare for wide fonts.
extension Paper {
    private static let lettersOfLine = 68
    /// Lines that a page has above the room for the signature.
    private static let linesOfPage = 36
    /// Lines of letterhead, number, date and title.
    private static let linesOfHead = 9

    /// A sheet for each page, with its number.
    var numberedPages: [HTML] {
        var pages: [[Block]] = [[]]
        // The addressee has half the width.
        var used = Self.linesOfHead + addressee.reduce(0) { $0 + Self.lines(ofLetters: 2 * $1.count) }
        for (block, letters) in blocks.flatMap(Self.pieces) {
            // The gap above a paragraph counts as a line.
            let lines = Self.lines(ofLetters: letters) + 1
            if used + lines > Self.linesOfPage {
                pages.append([])
                used = 0
            }
            pages[pages.count - 1].append(block)
            used += lines
        }
        return pages.enumerated().map { place, blocks in
            let number = Self.pageNumber[language].replacing("{page}", with: String(place + 1))
                .replacing("{pages}", with: String(pages.count))
            let foot: HTML = "<p class=\"folio\">\(number)</p>"
            return sheet("\(head, if: place == 0)\(html(of: blocks))\(end, if: place == pages.count - 1)\(foot)")
        }
    }

    private static func lines(ofLetters letters: Int) -> Int { (letters + lettersOfLine - 1) / lettersOfLine }

    /// Returns the parts between which a page can end, each with the letters that it takes.
    private static func pieces(of block: Block) -> [(Block, Int)] {
        switch block {
        case .heading(let text), .lead(let text), .warning(let text): return [(block, text.count)]
        case .legend(let texts): return texts.map { (.legend([$0]), $0.count) }
        case .table(let table):
            return table.rows.map { row in
                let longest = row.cells.map(\.text.count).max() ?? 0
                return (.table(PaperTable(columns: table.columns, rows: [row])), 3 * longest)
            }
        case .text(let text):
            // A list of numbers can be longer than a page.
            var parts = [""]
            for word in text.split(separator: " ") {
                if parts[parts.count - 1].count > lettersOfLine * linesOfPage / 2 { parts.append("") }
                parts[parts.count - 1] += word + " "
            }
            return parts.map { (.text($0.trimmed), $0.count) }
        }
    }
}
