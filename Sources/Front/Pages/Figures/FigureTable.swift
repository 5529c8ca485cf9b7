/// Table with its caption and heads, as all pages of figures show it.
struct FigureTable {
    var caption = ""
    /// Cells of the head, such as `<th scope="col">…</th>`.
    var heads: [HTML] = []
    /// Names of the columns, in place of `heads`. A narrow screen shows them beside the cells, one below the other.
    var columns: [String] = []
    var rows: [HTML]
    var foot: HTML = .empty
    /// True for a table of words, with all cells on the left.
    var hasWords = false

    /// Returns head cells of plain texts.
    static func heads(_ texts: [String]) -> [HTML] { texts.map { "<th scope=\"col\">\($0)</th>" } }

    var html: HTML {
        let title: HTML = "<caption>\(caption)</caption>"
        let heads = columns.isEmpty ? heads : Self.heads(columns)
        let rows = rows.map { $0.namingCells(columns) }
        let head: HTML = "<thead><tr>\(heads)</tr></thead>"
        let total: HTML = "<tfoot>\(foot)</tfoot>"
        let body: HTML = "\(title, if: !caption.isEmpty)\(head, if: !heads.isEmpty)<tbody>\(rows)</tbody>"
        let table: HTML = "<table class=\"table\(" words", if: hasWords)\">\(body)\(total, if: !foot.isEmpty)</table>"
        return "<div class=\"scroll\">\(table)</div>"
    }
}

/// Drawing with its title. On a narrow screen it can be moved sideways, also with the keyboard.
struct FigureDrawing {
    var title: String
    var drawing: HTML
    var note = ""
    /// Further content below the drawing.
    var below: HTML = .empty
    /// True if a narrow screen shows the right end first.
    var beginsRight = false

    var html: HTML {
        let newest = beginsRight ? " newest" : ""
        let frame: HTML = "<div class=\"scroll chart\(newest)\" tabindex=\"0\" role=\"group\" aria-label=\"\(title)\">"
        let words: HTML = "<p class=\"note\">\(note)</p>"
        let caption: HTML = "<figcaption>\(title)</figcaption>"
        return "<figure class=\"panel\">\(caption)\(frame)\(drawing)</div>\(words, if: !note.isEmpty)\(below)</figure>"
    }
}
