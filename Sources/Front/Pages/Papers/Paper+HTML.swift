import Law

/// Paper on a page. The browser prints the sheet alone, and `esep.css` numbers its pages.
extension Paper {
    var html: HTML { sheet("\(head)\(html(of: blocks))\(end)") }

    func sheet(_ content: HTML) -> HTML {
        "<article class=\"panel letter\(" form", if: isWide)\" lang=\"\(language.rawValue)\">\(content)</article>"
    }

    var head: HTML {
        let sides: HTML = "<div>\(Self.lines(references))</div><div>\(Self.lines(addressee))</div>"
        return """
            <div class="letterhead">\(Self.lines(letterhead))</div><div class="sides">\(sides)</div>\
            <div class="title"><h2>\(title)</h2>\(Self.lines(subtitles))</div>
            """
    }

    /// Signature and annexes.
    var end: HTML {
        let signature: HTML = """
            <div class="signature"><h3>\(OfficialPaper.signature[language])</h3><div>\(Self.lines(signer))</div></div>
            """
        let further: [HTML] = annexes.map { "<div class=\"annex\">\(html(of: $0.blocks))</div>" }
        return "\(signature, if: !signer.isEmpty)\(further)"
    }

    /// Returns paragraphs. The room for handwriting at the end of a line becomes a rule.
    private static func lines(_ texts: [String]) -> [HTML] {
        texts.map { text in
            guard text.hasSuffix(OfficialPaper.blank) else { return "<p>\(text)</p>" }
            return "<p class=\"room\">\(String(text.dropLast(OfficialPaper.blank.count)).trimmed)</p>"
        }
    }

    func html(of blocks: [Block]) -> [HTML] {
        blocks.map { block -> HTML in
            switch block {
            case .heading(let text): "<h3>\(text)</h3>"
            case .text(let text): "<p>\(text)</p>"
            case .lead(let text): "<p class=\"lead\">\(text)</p>"
            case .warning(let text): "<p class=\"limit\">\(text)</p>"
            case .legend(let texts): "<div class=\"legend\">\(Self.lines(texts))</div>"
            case .table(let table): html(of: table)
            }
        }
    }

    private func html(of table: PaperTable) -> HTML {
        let heads: [HTML] = table.heads.map { row in
            let cells: [HTML] = row.compactMap(\.self).map { head in
                let span: HTML = "\(" colspan=\"\(head.width)\"", if: head.width > 1)"
                let depth: HTML = "\(" rowspan=\"\(head.depth)\"", if: head.depth > 1)"
                return "<th scope=\"\(head.width > 1 ? "colgroup" : "col")\"\(span)\(depth)>\(head.text)</th>"
            }
            return "<tr>\(cells)</tr>"
        }
        let rows: [HTML] = table.rows.map { row in
            let name = row.cells.first?.text ?? ""
            guard row.cells.count > 1 else {
                return "<tr class=\"whole\"><th scope=\"rowgroup\" colspan=\"\(table.width)\">\(name)</th></tr>"
            }
            let cells: [HTML] = row.cells.dropFirst().map { cell in
                let content: HTML = cell.link.map { "<a href=\"\($0)\">\(cell.text)</a>" } ?? "\(cell.text)"
                return "<td\(" class=\"words\"", if: !cell.isFigure)>\(content)</td>"
            }
            return "<tr\(" class=\"whole\"", if: row.isStrong)><th scope=\"row\">\(name)</th>\(cells)</tr>"
        }
        guard !heads.isEmpty else {
            let hasCounts = table.rows.allSatisfy { $0.cells.last?.text.isCount == true }
            return "<table class=\"facts\(" counts", if: hasCounts)\"><tbody>\(rows)</tbody></table>"
        }
        // A sheet on its long side has room for about 130 letters of the usual size.
        let letters = (1..<max(1, table.width)).reduce(20) { $0 + table.letters(inColumn: $1) + 2 }
        let kind: HTML = letters > 200 ? " class=\"dense tiny\"" : letters > 130 ? " class=\"dense\"" : ""
        return """
            <div class="scroll" tabindex="0" role="group" aria-label="\(title)"><table\(kind)><thead>\(heads)</thead>\
            <tbody>\(rows)</tbody></table></div>
            """
    }
}

extension String {
    /// True for a short whole number. A table of such values leaves its width to the names.
    fileprivate var isCount: Bool { count < 10 && allSatisfy { $0.isNumber || $0.isWhitespace } }
}
