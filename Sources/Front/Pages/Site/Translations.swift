package import Contract
package import Law

/// Kazakh and Russian texts for the sentences of the nodes, which are in English: refusals, warnings and states.
///
/// Each group of lines in `sentences.txt` has an English template, its Kazakh and its Russian text.
package struct Translations: Sendable {
    package static let shared = Translations(text: PageFile.text("sentences.txt"))

    struct Entry: Sendable {
        var english: String
        var kk: String
        var ru: String
    }

    /// English template, as its words and the numbers of the gaps between them.
    private struct Wording: Sendable {
        var words: [String]
        var numbers: [Int]
        var entry: Int
    }

    let entries: [Entry]
    /// Wordings by their words, as `key` joins them.
    private let wordings: [String: Wording]
    /// Wordings with gaps. The ones with most words come first, because they describe a text best.
    private let patterns: [Wording]

    init(text: String) {
        entries = text.split(separator: "\n\n").compactMap { group in
            let lines = group.split(separator: "\n").map(String.init)
            guard lines.count == 3 else { return nil }
            return Entry(english: lines[0], kk: lines[1], ru: lines[2])
        }
        let numbers = (1...9).map { Sentence("\($0)") }
        let all = entries.enumerated().map { place, entry in
            let template = Sentence(template: entry.english, values: numbers)
            return Wording(words: template.words, numbers: template.values.compactMap { Int($0.text) }, entry: place)
        }
        wordings = Dictionary(all.map { (Self.key($0.words), $0) }) { first, _ in first }
        patterns = all.filter { !$0.numbers.isEmpty }.sorted { Self.key($0.words).count > Self.key($1.words).count }
    }

    /// Returns a text in another language. Nil if one of its sentences is unknown.
    package func text(_ sentence: Sentence, in language: Language) -> String? {
        guard language != .en else { return sentence.text }
        var texts: [String] = []
        for part in Self.parts(of: sentence) {
            guard let text = translated(part, in: language) else { return nil }
            texts.append(text)
        }
        return texts.joined(separator: " ")
    }

    /// Returns true if the file has the template of a single sentence.
    func has(_ part: Sentence) -> Bool { wordings[Self.key(part.words)] != nil }

    /// Divides a text after each full stop before a capital letter, a command or a value.
    static func parts(of sentence: Sentence) -> [Sentence] {
        var parts: [String] = []
        for word in sentence.template.split(whereSeparator: \.isWhitespace) {
            let begins = word.first.map { $0.isUppercase || $0 == "`" || $0 == "{" } ?? false
            if let last = parts.last, !last.hasSuffix(".") || !begins {
                parts[parts.count - 1] += " " + word
            } else {
                parts.append(String(word))
            }
        }
        return parts.map { Sentence(template: $0, values: sentence.values) }
    }

    /// - Parameter part: a single sentence.
    private func translated(_ part: Sentence, in language: Language) -> String? {
        let known = wordings[Self.key(part.words)].map { ($0, part.values) }
        guard let (wording, found) = known ?? recognized(part) else {
            guard !part.words.contains(where: { $0.contains(where: \.isLetter) }) else { return nil }
            // A code or a number is the same in all languages, but a sentence is not.
            let values = part.values.map { Sentence(self.text($0, in: language) ?? ($0.contains(" ") ? "" : $0.text)) }
            return values.contains(where: \.isEmpty) ? nil : Sentence(template: part.template, values: values).text
        }
        var values = Array(repeating: Sentence(""), count: wording.numbers.max() ?? 0)
        for (number, value) in zip(wording.numbers, found) { values[number - 1] = inside(value, language) }
        let entry = entries[wording.entry]
        let template = language == .kk ? entry.kk : entry.ru
        var text = Sentence(template: template, values: values).text
        if entry.english.hasSuffix(".") { text = Self.bare(text) }
        // It can stand in the middle of another sentence.
        let isInside = part.words[0].first?.isLowercase ?? false && !template.hasPrefix("{")
        let end = part.words[part.words.count - 1].hasSuffix(".") ? "." : ""
        return (isInside ? text.prefix(1).lowercased() + text.dropFirst() : text) + end
    }

    private func inside(_ value: Sentence, _ language: Language) -> Sentence {
        Sentence(text(value, in: language) ?? value.text)
    }

    /// Finds the template of a text that came without one, such as the state of a node.
    private func recognized(_ part: Sentence) -> (Wording, [Sentence])? {
        // The text can quote everything that somebody has typed.
        guard part.values.isEmpty, part.words[0].utf8.count <= 4_000 else { return nil }
        let text = Self.bare(part.words[0])
        return patterns.lazy.compactMap { wording in Self.values(in: text, wording.words).map { (wording, $0) } }.first
    }

    /// Returns the values in the gaps between the words, or nil if the text is another sentence.
    private static func values(in text: String, _ words: [String]) -> [Sentence]? {
        let start = uncapitalized(words[0])
        guard uncapitalized(text).hasPrefix(start) else { return nil }
        var rest = text.dropFirst(start.count)
        var values: [Sentence] = []
        for next in words[1..<(words.count - 1)] {
            guard let found = rest.firstRange(of: next) else { return nil }
            values.append(Sentence(String(rest[..<found.lowerBound])))
            rest = rest[found.upperBound...]
        }
        let end = bare(words[words.count - 1])
        guard rest.hasSuffix(end) else { return nil }
        values.append(Sentence(String(rest.dropLast(end.count))))
        // A general sentence, such as "{1} is missing", would otherwise match any text with these words.
        guard !values.contains(where: \.isEmpty), !start.isEmpty || !values[0].text.contains(" ") else { return nil }
        return values
    }

    /// Joins the words of a template. The full stop at the end and the case of the first letter make no difference.
    static func key(_ words: [String]) -> String { uncapitalized(bare(words.joined(separator: "{}"))) }

    private static func bare(_ text: String) -> String {
        text.hasSuffix(".") && !text.hasSuffix("..") ? String(text.dropLast()) : text
    }

    private static func uncapitalized(_ text: String) -> String { text.prefix(1).lowercased() + text.dropFirst() }
}

extension Language {
    /// Returns a node's text in this language, or nil if a sentence is unknown. English does not load the translations.
    package func translation(of english: Sentence) -> String? {
        self == .en ? english.text : Translations.shared.text(english, in: self)
    }

    /// Returns a sentence of a node in this language. Without a translation, it stays English, marked as such.
    func sentence(_ english: Sentence) -> HTML {
        if let text = translation(of: english) { return .markingCommands(in: text) }
        return "<span lang=\"en\">\(HTML.markingCommands(in: english.text))</span>"
    }
}

extension HTML {
    /// Returns a text whose commands look like commands. Sentences have them between backticks.
    static func markingCommands(in text: String) -> HTML {
        let parts = text.split(separator: "`", omittingEmptySubsequences: false).map(String.init)
        guard !parts.count.isMultiple(of: 2) else { return "\(text)" }
        let marked = parts.enumerated().map { place, part -> HTML in
            place.isMultiple(of: 2) ? "\(part)" : "<code class=\"command\">\(part)</code>"
        }
        return "\(marked)"
    }
}
