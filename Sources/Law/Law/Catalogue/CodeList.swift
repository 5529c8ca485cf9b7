/// A code of a list, with its period of validity and its attributes, such as the severity of an article.
package struct Code: Hashable, Sendable {
    package var code: String
    package var labels: Labels
    /// Attributes in ascending order of names. Each has a list of words.
    package var attributes: [Attribute]
    package var from: Day?
    package var to: Day?
    /// The parts of an article: empty if it is not divided, nil if the list does not know them.
    package var parts: [Provision]?
    /// Values that replace some of the attributes for acts of certain days.
    package var dated: [DatedAttributes] = []
    /// True if the code describes a person, such as the mark of an offence by a minor.
    package var isTrait = false

    package struct Attribute: Hashable, Sendable {
        package var name: String
        package var words: [String]

        package init(name: String, words: [String]) {
            self.name = name
            self.words = words
        }
    }

    package init(code: String, labels: Labels, attributes: [Attribute] = [], from: Day? = nil, to: Day? = nil) {
        self.code = code
        self.labels = labels
        self.attributes = attributes
        self.from = from
        self.to = to
    }

    package func attribute(_ name: String) -> [String] {
        attributes.first { $0.name == name }?.words ?? []
    }

    /// The labels, and the other names that intake reads.
    var names: [String] { [labels.en, labels.kk, labels.ru] + attribute("known_as") }

    package func isValid(on day: Day) -> Bool {
        (from.map { $0 <= day } ?? true) && (to.map { day <= $0 } ?? true)
    }
}

/// A list of codes. Each coded value of a card is looked up in one, so lists are shared and never copied.
package final class CodeList: Sendable {
    package let name: String
    package let labels: Labels
    package let codes: [Code]
    private let table: ByteTable
    /// True if the validity of some code is limited in time. Other lists need no check of the day.
    let hasDays: Bool
    /// The beginning that all codes share before their numbers, such as `CC-` of `CC-188`; empty if they share none.
    /// People know such codes by their numbers.
    package let numberPrefix: String
    /// True for the articles of a law, which change several times a year. Intake accepts an ended code and a number
    /// that the list lacks, and rules report them.
    package let isOpen: Bool
    /// The Code that preceded the one with `numberPrefix`; nil for a list with a single law.
    package let former: FormerCode?
    /// A hash of the end of each name, with the position of its code. Many titles begin with the same words.
    private let endings: [(hash: UInt32, position: Int32)]

    package init(name: String, labels: Labels, codes: [Code], isOpen: Bool = false, former: FormerCode? = nil) {
        self.name = name
        self.labels = labels
        self.codes = codes
        table = ByteTable(keys: codes.map(\.code))
        hasDays = codes.contains { $0.from != nil || $0.to != nil }
        numberPrefix = Self.numberPrefix(
            of: former.map { law in codes.filter { !$0.code.hasPrefix(law.prefix) } } ?? codes)
        self.former = former
        self.isOpen = isOpen
        endings = codes.indices.flatMap { position in
            codes[position].names.map { (Self.ending(of: $0), Int32(position)) }
        }
    }

    private static func ending(of name: String) -> UInt32 {
        var hash: UInt32 = 0
        var at = name.unicodeScalars.endIndex
        for _ in 0..<6 where at > name.unicodeScalars.startIndex {
            at = name.unicodeScalars.index(before: at)
            hash = hash &* 31 &+ LookAlikes.plain(name.unicodeScalars[at])
        }
        return hash
    }

    /// The last day of a list whose codes all end, such as a yearly rate; nil for any other list.
    package var lastDay: Day? { codes.allSatisfy { $0.to != nil } ? codes.compactMap(\.to).max() : nil }

    private static func numberPrefix(of codes: [Code]) -> String {
        guard let first = codes.first?.code, let dash = first.firstIndex(of: "-") else { return "" }
        let prefix = String(first[...dash])
        let isShared = codes.allSatisfy { code in
            code.code.hasPrefix(prefix) && code.code.dropFirst(prefix.count).first?.isNumber == true
        }
        return isShared ? prefix : ""
    }

    package func code(_ code: String) -> Code? {
        table.position(of: code).map { codes[$0] }
    }

    /// Returns the position of a code given as bytes, without making a `String`.
    package func position(of bytes: UnsafeBufferPointer<UInt8>) -> Int? {
        table.position(of: bytes)
    }

    /// Returns the position of the code that a text means: the code itself in any letter case and alphabet, its number
    /// (`188` for `CC-188`), its label in one of the three languages, or a short form of the label. Returns nil
    /// unless exactly one code matches.
    ///
    /// An open list also finds ended codes, and a title by two or more of its words. One word is not enough: `угон` is
    /// only in the title about aircraft, and clerks mean cars.
    package func position(reading text: String, on day: Day) -> Int? {
        guard text.utf8.count <= Self.nameBytesMost else { return nil }
        func only(_ candidates: some Sequence<Int>) -> Int? {
            let all = Set(candidates)
            let valid = all.filter { codes[$0].isValid(on: day) }
            let found = valid.isEmpty && isOpen ? all : valid
            return found.count == 1 ? found.first : nil
        }
        let numbered = numberPrefix + text
        if !numberPrefix.isEmpty, let found = table.position(of: numbered), isOpen || isValid(found, on: day) {
            return found
        }
        let ending = Self.ending(of: text)
        let named = endings.lazy.filter { $0.hash == ending }.map { Int($0.position) }
            .filter { self.codes[$0].names.contains { LookAlikes.readSame($0, text) } }
        let same = codes.indices.lazy.filter {
            LookAlikes.readSame(self.codes[$0].code, text) || LookAlikes.readSame(self.codes[$0].code, numbered)
        }
        guard isOpen else {
            return only(same) ?? only(named) ?? only(codes.indices.filter { isShort(text, for: codes[$0]) })
        }
        if let found = only(named) ?? only(same) { return found }
        let search = WordSearch(text, isExact: true)
        return search.wordCount < 2 || unlisted(text) != nil ? nil : only(positions(matching: search))
    }

    /// The longest title of an article has about 900 bytes.
    private static let nameBytesMost = 2_000

    /// Returns the code that a text means. In an open list, it can be a number that the list lacks.
    package func code(reading text: String, on day: Day) -> String? {
        (table.position(of: text) ?? position(reading: text, on: day)).map { codes[$0].code } ?? unlisted(text)
    }

    /// Returns the code for a text in the form of an article's number: `380-3`, `CC-380-3` or `CC97-96`.
    private func unlisted(_ text: String) -> String? {
        guard isOpen, !numberPrefix.isEmpty else { return nil }
        let prefix = prefixes.first { LookAlikes.readSame(String(text.prefix($0.count)), $0) }
        let number = text.dropFirst(prefix?.count ?? 0)
        let pieces = number.utf8.split(separator: UInt8(ascii: "-"), omittingEmptySubsequences: false)
        let isNumber = zip(pieces, [4, 2]).allSatisfy { piece, most in
            (1...most).contains(piece.count) && piece.allSatisfy { $0 &- 48 <= 9 }
        }
        return isNumber && pieces.count <= 2 ? (prefix ?? numberPrefix) + number : nil
    }

    var prefixes: [String] { [numberPrefix] + (former.map { [$0.prefix] } ?? []) }

    /// Returns the article that a text cites by its number or title, with the part and point that it names, too:
    /// `188 ч.2`, `кража, часть 2`. Returns nil for a text with nothing but a number or title.
    package func citation(reading text: String, on day: Day) -> (code: String, part: String, point: String)? {
        guard !numberPrefix.isEmpty, text.utf8.count <= Self.nameBytesMost else { return nil }
        if let written = WrittenArticle(text, prefix: numberPrefix) {
            return code(reading: written.number, on: day).map { ($0, written.part, written.point) }
        }
        guard isOpen, text.utf8.contains(where: { $0 &- 48 <= 9 }) else { return nil }
        for blank in text.indices.filter({ text[$0] == " " }).suffix(4) {
            // The 0 takes the place of the title.
            guard let written = WrittenArticle("0" + text[blank...], prefix: numberPrefix) else { continue }
            let title = text[..<blank].dropLast(text[..<blank].last == "," ? 1 : 0)
            return code(reading: String(title), on: day).map { ($0, written.part, written.point) }
        }
        return nil
    }

    /// Returns the codes that a person can mean by a number or by words of a name. The code that intake would take
    /// comes first, and ended codes come last. Only an open list finds ended codes.
    package func codes(matching text: String, on day: Day) -> [Code] {
        guard text.utf8.count <= Self.nameBytesMost else { return [] }
        let meant = (citation(reading: text, on: day)?.code ?? code(reading: text, on: day)).flatMap(table.position)
        let others = positions(matching: WordSearch(text, isExact: false)).filter { $0 != meant }
        let ended = isOpen ? others.filter { !isValid($0, on: day) } : []
        return ((meant.map { [$0] } ?? []) + others.filter { isValid($0, on: day) } + ended).map { codes[$0] }
    }

    private func positions(matching search: WordSearch) -> [Int] {
        codes.indices.filter {
            search.matches(number: short(codes[$0].code), names: codes[$0].names)
        }
    }

    /// Returns true if people write a text instead of the name of a code: `Ж`, `жен.` or `женщина` for a sex,
    /// `Костанайская обл.` or `г. Алматы` for a region.
    private func isShort(_ text: String, for code: Code) -> Bool {
        if name == "region" { return Self.isShortRegion(text, for: code) }
        guard name == "sex", ["M", "F"].contains(code.code) else { return false }
        let word = text.hasSuffix(".") ? String(text.dropLast()) : text
        let count = word.unicodeScalars.count
        guard count > 0, word.allSatisfy(\.isLetter) else { return false }
        return Language.allCases.contains { LookAlikes.commonPrefix(code.labels[$0], word) >= min(3, count) }
    }

    /// Returns true if a text has the words of a region's name in any order, with a short word for its kind.
    private static func isShortRegion(_ text: String, for code: Code) -> Bool {
        let words = text.lowercased().split { $0 == "." || $0.isWhitespace }.map(String.init)
        return Language.allCases.contains { language in
            let name = code.labels[language].split(separator: " ").map(String.init)
            return name.count == words.count
                && name.allSatisfy { part in
                    words.contains { LookAlikes.readSame($0, part) || regionKinds[part]?.contains($0) == true }
                }
        }
    }

    private static let regionKinds = [
        "область": ["обл"], "облысы": ["обл"], "город": ["г", "гор"], "қаласы": ["қ", "қал"],
    ]

    /// Returns the text by which a table names a code: its label if the reader finds the code by it, else the code.
    ///
    /// - Parameter isOneOfSeveral: true if commas separate several codes in one cell.
    package func written(_ code: Code, in language: Language, on day: Day, isOneOfSeveral: Bool) -> String {
        let label = code.labels[language]
        let isFound = position(reading: label, on: day).map { codes[$0].code == code.code } ?? false
        let isCut = isOneOfSeveral && label.contains { ",;".contains($0) }
        return isFound && !isCut && !Spelling.unknownWords.contains(label.lowercased()) ? label : code.code
    }

    /// True if the code at a position is valid on a day.
    func isValid(_ position: Int, on day: Day) -> Bool {
        !hasDays || codes[position].isValid(on: day)
    }
}
