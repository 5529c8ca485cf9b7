import Contract

@testable import Pages

/// Content of `sentences.txt`, compared with the sentences that the code has now.
struct SentenceFile {
    static let path = "Sources/Front/PageData/sentences.txt"

    let entries: [Translations.Entry]
    /// Single sentences of the code, by the keys of their templates.
    private let code: [String: Sentence]

    init(_ translations: Translations, code: [Sentence]) {
        entries = translations.entries
        let parts = code.flatMap(Translations.parts)
        self.code = Dictionary(parts.map { (Translations.key($0.words), $0) }) { first, _ in first }
    }

    /// Entries whose English sentence is no longer in the code, each with the new sentence that is most like it.
    func reworded() -> [(entry: Translations.Entry, new: String?)] {
        let known = Set(entries.map { Self.key($0.english) })
        let lost = entries.filter { code[Self.key($0.english)] == nil }
        guard !lost.isEmpty else { return [] }
        let new = code.filter { !known.contains($0.key) }.map { (sentence: $0.value, words: Self.words($0.key)) }
        return lost.map { entry in
            let old = Self.sentence(entry.english)
            let words = Self.words(Translations.key(old.words))
            let likeness = { (other: Set<Substring>) in
                2 * words.intersection(other).count * 100 / max(1, words.count + other.count)
            }
            // Another number of values needs other texts.
            let nearest = new.filter { $0.sentence.values.count == old.values.count }.max {
                likeness($0.words) < likeness($1.words)
            }
            return (entry, nearest.flatMap { likeness($0.words) > 50 ? $0.sentence.template : nil })
        }
    }

    /// Returns the file with the new English sentences.
    func mended() -> String {
        let new = Dictionary(uniqueKeysWithValues: reworded().map { ($0.entry.english, $0.new) })
        let groups = entries.map { [(new[$0.english] ?? nil) ?? $0.english, $0.kk, $0.ru] }
        return groups.map { $0.joined(separator: "\n") }.joined(separator: "\n\n") + "\n"
    }

    static func key(_ line: String) -> String { Translations.key(sentence(line).words) }

    /// Returns a line of the file as a sentence whose values are the numbers of its gaps.
    static func sentence(_ line: String) -> Sentence {
        Sentence(template: line, values: (1...9).map { Sentence("\($0)") })
    }

    private static func words(_ key: String) -> Set<Substring> { Set(key.split { !$0.isLetter && $0 != "-" }) }
}
