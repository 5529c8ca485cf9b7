/// Text of a letter about one step of a proceeding. It is written on demand and stored nowhere, so nothing of it
/// remains after personal data was destroyed.
package struct LetterText: Sendable {
    package var proceeding: Proceeding
    package var edition: Edition
    /// Step and opening card with all values that the node can open.
    package var step: (kind: CardKind, values: Values)
    package var opening: (kind: CardKind, values: Values)
    /// Number under which the step was registered.
    package var number: String
    /// Last day for the next step.
    package var until: Day?
    /// Lines of figures or data that the release gate has released; nil outside of an answer.
    package var answer: [String]?
    /// Returns the words for a code that the edition does not know, such as a sender or a login; nil for other texts.
    package var wording: @Sendable (String, Field, Language) -> String? = { _, _, _ in nil }

    package init(
        proceeding: Proceeding, edition: Edition, step: (kind: CardKind, values: Values),
        opening: (kind: CardKind, values: Values), number: String, until: Day? = nil, answer: [String]? = nil
    ) {
        self.proceeding = proceeding
        self.edition = edition
        self.step = step
        self.opening = opening
        self.number = number
        self.until = until
        self.answer = answer
    }

    /// Returns the letter, or nil if the proceeding has none for this step.
    package func text(in language: Language, received: Day) -> String? {
        paragraphs(in: language, received: received).map(OfficialPaper.text(ofSections:))
    }

    private func paragraphs(in language: Language, received: Day) -> [[String]]? {
        let context = ConditionContext(edition: edition, received: received)
        let texts = proceeding.letters.filter {
            $0.kind == step.kind.code && $0.condition.holds(over: step.values, in: context)
        }
        guard !texts.isEmpty else { return nil }
        var paragraphs = texts.map { letter in Self.lines(letter.text[language]) { value(of: $0, language) } }
        if let answer, !texts.contains(where: { Self.names(in: $0.text[language]).contains(Self.figures) }) {
            paragraphs.insert(answer, at: 0)
        }
        return paragraphs
    }

    /// Returns the letter as a paper to sign, or nil if the proceeding has none for this step.
    ///
    /// - Parameters:
    ///   - day: the day of the step.
    ///   - office: the body that decided; empty if it is not known.
    ///   - official: the officer who signs; empty if it is not known.
    ///   - namesAddressee: false for officers who see no person. The paper then leaves room for the addressee.
    ///   - warnings: lines above the title.
    package func paper(
        in language: Language, on day: Day, from office: String, signedBy official: String,
        namesAddressee: Bool = true, warnings: [String] = []
    ) -> String? {
        guard let paragraphs = paragraphs(in: language, received: day) else { return nil }
        let addressee = namesAddressee ? addressee(in: language) ?? "" : ""
        let head = OfficialPaper.head(number: number, day: day, from: office, to: addressee, in: language)
        var paper = OfficialPaper(
            title: proceeding.labels[language], lines: head + paragraphs.joined(), official: official)
        paper.warnings = warnings
        return paper.text(in: language)
    }

    /// Returns who gets the letter, or nil if the proceeding does not say.
    package func addressee(in language: Language) -> String? {
        proceeding.addressee.map { label in
            Self.filled(label[language]) { value(of: $0, language).joined(separator: " ") }
        }
    }

    /// Returns the lines of a paragraph, with values in place of the names in braces. A paragraph without words of its
    /// own is quoted, so that its value cannot pass for a statement of the office.
    ///
    /// - Parameter value: returns the lines of a value. A line break inside one of them begins no unquoted line.
    package static func lines(_ text: String, _ value: (String) -> [String]) -> [String] {
        let hasOwnWords = expanded(text) { name, _ in name == figures ? name : "" }.contains(where: \.isLetter)
        let whole = expanded(text) { name, beginsLine in
            var lines = value(name)
            if !hasOwnWords {
                lines = lines.flatMap { $0.split(whereSeparator: \.isNewline).map(String.init) }
            } else if beginsLine, name != figures, let first = lines.first {
                lines[0] = OfficialPaper.leading(first)
            }
            return lines.map(OfficialPaper.escaped).joined(separator: "\n")
        }
        let lines = whole.split(separator: "\n").map(String.init)
        return hasOwnWords ? lines : lines.map(OfficialPaper.quoted)
    }

    /// Returns the text as one line, with values in place of the names in braces.
    private static func filled(_ text: String, _ value: (String) -> String) -> String {
        expanded(text) { name, _ in OfficialPaper.escaped(value(name)) }
    }

    /// Replaces the names in one pass, so that braces in a value stay text.
    private static func expanded(_ text: String, _ value: (_ name: String, _ beginsLine: Bool) -> String) -> String {
        var letter = ""
        var rest = OfficialPaper.escaped(text)[...]
        while let start = rest.firstIndex(of: "{"), let end = rest[start...].firstIndex(of: "}") {
            letter += rest[..<start]
            letter += value(String(rest[rest.index(after: start)..<end]), letter.allSatisfy(\.isWhitespace))
            rest = rest[rest.index(after: end)...]
            // A typed text or an initial can bring its own end of the sentence.
            if rest.first == ".", let last = letter.last, ".!?…".contains(last) { rest = rest.dropFirst() }
        }
        // An empty value leaves two spaces, a point or a comma.
        return tidied(letter + rest)
    }

    /// Returns a text with the values of one card.
    ///
    /// - Parameter card: nil leaves all names out.
    package static func filled(
        _ text: String, from card: (kind: CardKind, values: Values)?, in edition: Edition, _ language: Language
    ) -> String {
        filled(text) { name in
            guard let card, let field = card.kind.field(path: name) else { return "" }
            return edition.words(for: card.values, of: field, in: language)
        }
    }

    private static func tidied(_ text: String) -> String {
        var words = text.split(separator: " ", omittingEmptySubsequences: true).map(String.init)
        words.removeAll { $0 == "." || $0 == "," }
        let tidied = words.joined(separator: " ")
        return tidied.hasSuffix(",") ? String(tidied.dropLast()) : tidied
    }

    private func value(of name: String, _ language: Language) -> [String] {
        switch name {
        case Self.number: return [number]
        case Self.until: return [until?.words ?? ""]
        case Self.figures: return answer ?? []
        default: break
        }
        let isOfOpening = name.hasPrefix(Self.ofOpening)
        let (kind, values) = isOfOpening ? opening : step
        guard let field = kind.field(path: isOfOpening ? String(name.dropFirst(Self.ofOpening.count)) : name) else {
            return []
        }
        let words = edition.words(for: values, of: field, in: language)
        return [wording(words, field, language) ?? words]
    }

    // MARK: Names in braces

    private static let number = "number"
    private static let until = "until"
    private static let figures = "figures"
    private static let ofOpening = "of."

    static func names(in text: String) -> [String] {
        text.split(separator: "{").dropFirst().compactMap { part in
            part.firstIndex(of: "}").map { String(part[..<$0]) }
        }
    }

    static func has(_ name: String, kind: CardKind, opening: CardKind) -> Bool {
        if [number, until, figures].contains(name) { return true }
        if name.hasPrefix(ofOpening) { return opening.field(path: String(name.dropFirst(ofOpening.count))) != nil }
        return kind.field(path: name) != nil
    }
}

extension Edition {
    /// Returns all values of a field in words.
    fileprivate func words(for values: Values, of field: Field, in language: Language) -> String {
        values[field.number].map { words(for: $0.value, of: field, on: values, in: language) }.joined(separator: "; ")
    }
}
