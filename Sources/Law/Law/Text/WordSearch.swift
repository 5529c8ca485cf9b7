/// Finds codes by words of their names, in any order and in any of the three languages.
struct WordSearch {
    private typealias Word = ArraySlice<UInt32>

    private let words: [Word]
    private let isExact: Bool

    /// - Parameter isExact: false if a word also finds the words that begin with it or differ in their ending.
    init(_ text: String, isExact: Bool) {
        self.isExact = isExact
        let words = Self.words(of: text)
        // Endings change with case and number: `взятка` has to find `взятки`.
        self.words = isExact ? words : words.map { $0.dropLast(Self.isNumber($0) ? 0 : min(2, max(0, $0.count - 4))) }
    }

    var wordCount: Int { words.count }

    /// True if each word is the number of the code, or a word of one and the same name.
    func matches(number: String, names: [String]) -> Bool {
        let own = Word(number.unicodeScalars.map(LookAlikes.plain))
        let rest = words.filter { $0 != own && (isExact || !own.starts(with: $0 + [Self.dash])) }
        if rest.isEmpty { return !words.isEmpty }
        // Titles have no numbers of articles, so most searches end here.
        if rest.contains(where: Self.isNumber) { return false }
        return names.contains { name in
            let known = Self.words(of: name)
            return rest.allSatisfy { word in known.contains { isExact ? $0 == word : $0.starts(with: word) } }
        }
    }

    private static let dash = UInt32(UInt8(ascii: "-"))

    private static func isNumber(_ word: Word) -> Bool { word.first.map { $0 &- 48 <= 9 } ?? false }

    /// Splits a text at blanks and punctuation. A dash between digits is part of a number: `188-1`.
    private static func words(of text: String) -> [Word] {
        let letters = text.unicodeScalars.map(LookAlikes.plain)
        var words: [Word] = []
        var start = 0
        for at in 0...letters.count {
            if at < letters.count {
                let letter = letters[at]
                if letter &- 65 < 26 || letter &- 48 <= 9 || letter >= 0xC0 && letter < 0x2000 { continue }
                let isInner = at > start && at + 1 < letters.count
                if letter == dash, isInner, letters[at - 1] &- 48 <= 9, letters[at + 1] &- 48 <= 9 { continue }
            }
            if at > start { words.append(letters[start..<at]) }
            start = at + 1
        }
        return words
    }
}
