import Law

/// Reader of the text of an `OfficialPaper`. Nodes send papers as text, because the journal keeps its digest.
extension Paper {
    /// Returns the papers of a text. A notice has two: in Kazakh and in Russian.
    ///
    /// - Parameter language: language of a text without a signature, as nodes of the first release write it.
    static func all(in text: String, language: Language) -> [Paper] {
        var papers: [Paper] = []
        var sections: [[String]] = []
        for section in text.split(separator: "\n\n").map({ $0.split(separator: "\n").map(String.init) }) {
            let signed = Language.allCases.first { OfficialPaper.signature[$0] == section.first }
            guard let signed, !sections.isEmpty else {
                if !section.isEmpty { sections.append(section) }
                continue
            }
            papers.append(Paper(sections, signer: Array(section.dropFirst()), in: signed))
            sections = []
        }
        return papers + (sections.isEmpty ? [] : [Paper(sections, signer: [], in: language)])
    }

    /// - Parameter sections: at least one, and each with at least its title.
    private init(_ sections: [[String]], signer: [String], in language: Language) {
        self.init(language: language, title: sections[0][0], signer: signer)
        var lines = sections[0].dropFirst()
        for line in lines.prefix(Self.headLines) {
            guard takeHead(line) else { break }
            lines.removeFirst()
        }
        blocks = Self.blocks(of: Array(lines))
        for section in sections.dropFirst() {
            // The only section of a certificate begins with a sentence, not with a title.
            let isTitled = section.count > 1 && section[0].last != "."
            blocks +=
                isTitled ? [.heading(section[0])] + Self.blocks(of: Array(section[1...])) : Self.blocks(of: section)
        }
    }

    /// Number of lines that say who writes to whom, and when.
    private static let headLines = 4

    /// Puts a line in its place below the letterhead. Returns false if it is a line of the text.
    private mutating func takeHead(_ line: String) -> Bool {
        guard let (name, value) = Self.pair(line) else { return false }
        func isNamed(_ labels: Labels...) -> Bool { labels.contains { $0[language] == name } }
        if isNamed(OfficialPaper.from, OfficialPaper.issuedBy) {
            office = value
        } else if isNamed(OfficialPaper.to, OfficialPaper.issuedTo) {
            addressee.append(line)
        } else if isNamed(OfficialPaper.number, OfficialPaper.day, OfficialPaper.moment) {
            references.append(line)
        } else {
            return false
        }
        return true
    }

    /// Returns paragraphs, and a table for each run of lines such as `– Surname: Akhmetov`.
    private static func blocks(of lines: [String]) -> [Block] {
        var blocks: [Block] = []
        for (place, line) in lines.enumerated() {
            guard isPoint(line), let (name, value) = pair(String(line.dropFirst(2))) else {
                let leads =
                    !isPoint(line) && line.last != "." && lines.dropFirst(place + 1).prefix(3).contains(where: isPoint)
                blocks.append(leads ? .lead(line) : .text(line))
                continue
            }
            var table = PaperTable()
            if case .table(let above)? = blocks.last {
                table = above
                blocks.removeLast()
            }
            table.rows.append(.init(cells: [.init(text: name), .init(text: value)]))
            blocks.append(.table(table))
        }
        return blocks
    }

    private static func isPoint(_ line: String) -> Bool { line.hasPrefix("– ") }

    private static func pair(_ line: String) -> (name: String, value: String)? {
        line.firstRange(of: ": ").map { (String(line[..<$0.lowerBound]), String(line[$0.upperBound...])) }
    }
}
