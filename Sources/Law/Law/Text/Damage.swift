/// A kind of damage that spreadsheets and encodings do to a text. The damaged text still looks valid, and the original
/// cannot be recovered from it. So intake refuses the document.
package enum Damage: Hashable, Sendable {
    /// `2,675E+14`: a long number, cut to a few digits.
    case shortened
    /// A number that lost the zeros at its front.
    case lostZeros(digits: Int)
    /// `#N/A`, `#Н/Д`, `#REF!`.
    case errorCell
    /// `####`, copied from a column that was too narrow for its number.
    case narrowColumn
    /// `?айрат`: an encoding replaced letters that it does not have.
    case lostLetters
    /// `-`, `NULL` or `нет` instead of a name.
    case noName
    /// `б/н` instead of the number of a case.
    case noNumber
    /// `NaN`, `<NA>` or `undefined`: a program's word for a missing value.
    case missingValue
    /// `Dec-26` instead of the number `12-2026`.
    case becameDate
    /// `17.0` instead of the id `17`. Both are valid ids, so the digits alone could name another document.
    case becameFraction

    /// The kind of a text. Names and numbers contain no question mark; a sentence can.
    package enum Manner: Hashable, Sendable {
        case free, name, number
    }

    /// Returns the damage of a text, or nil.
    ///
    /// - Precondition: valid UTF-8 without blanks at its ends.
    static func found(in text: UnsafeBufferPointer<UInt8>, _ signs: TextSigns, _ manner: Manner) -> Damage? {
        guard let first = text.first else { return nil }
        if first == UInt8(ascii: "#"), let damage = errorCell(text) { return damage }
        if first &- 48 <= 9 || first == UInt8(ascii: "-"), isShortened(text) { return .shortened }
        if !signs.isDisjoint(with: [.question, .replacement]) {
            let scalars = Array(String(decoding: text, as: UTF8.self).unicodeScalars)
            if scalars.contains("\u{FFFD}") { return .lostLetters }
            if signs.contains(.question), hasLostLetters(scalars, manner) { return .lostLetters }
        }
        if manner == .name, isNoName(text) { return .noName }
        if isMissingValue(text, manner) { return .missingValue }
        guard manner == .number, (5...19).contains(text.count),
            text.contains(where: { $0 == UInt8(ascii: "-") || $0 == UInt8(ascii: ".") }),
            text.count(where: { $0 &- 48 <= 9 }) <= 2 || text.count == 10 || text.count == 19
        else { return nil }
        return Spelling.isDateOfSpreadsheet(String(decoding: text, as: UTF8.self)) ? .becameDate : nil
    }

    /// Recognises a digit, an optional fraction, `E`, a sign and the exponent. Spreadsheets always write the sign.
    private static func isShortened(_ text: UnsafeBufferPointer<UInt8>) -> Bool {
        guard text.count <= 30, let exponent = text.firstIndex(where: { $0 | 0x20 == UInt8(ascii: "e") }),
            exponent > 0, text.count - exponent >= 3, text.count - exponent <= 5
        else { return false }
        let sign = text[exponent + 1]
        guard sign == UInt8(ascii: "+") || sign == UInt8(ascii: "-"),
            text[(exponent + 2)...].allSatisfy({ $0 &- 48 <= 9 })
        else { return false }
        let mantissa = text[(text[0] == UInt8(ascii: "-") ? 1 : 0)..<exponent]
        guard let first = mantissa.first, first &- 48 <= 9 else { return false }
        let rest = mantissa.dropFirst()
        guard let point = rest.first else { return true }
        return (point == UInt8(ascii: ".") || point == UInt8(ascii: ",")) && rest.count > 1
            && rest.dropFirst().allSatisfy { $0 &- 48 <= 9 }
    }

    private static func errorCell(_ text: UnsafeBufferPointer<UInt8>) -> Damage? {
        guard text.count >= 2, text.count <= 40 else { return nil }
        if text.allSatisfy({ $0 == UInt8(ascii: "#") }) { return .narrowColumn }
        let word = String(decoding: text.dropFirst(), as: UTF8.self)
        let letters = word.unicodeScalars.filter { $0.properties.isAlphabetic }
        // Error cells have only capitals, with `!` or `?` at the end or a slash inside: `#ЗНАЧ!`, `#ИМЯ?`, `#Н/Д`,
        // `#DIV/0!`.
        guard !letters.isEmpty, letters.allSatisfy({ !$0.properties.isLowercase }),
            word.unicodeScalars.allSatisfy({ $0.properties.isAlphabetic || "/0_!?".unicodeScalars.contains($0) })
        else { return nil }
        return word.hasSuffix("!") || word.hasSuffix("?") || word.contains("/") || word.contains("_") ? .errorCell : nil
    }

    private static func hasLostLetters(_ text: [Unicode.Scalar], _ manner: Manner) -> Bool {
        guard manner == .free else { return true }
        // No letter is left.
        if text.count(where: { $0 == "?" }) >= 3, !text.contains(where: { $0.properties.isAlphabetic }) { return true }
        for (place, scalar) in text.enumerated() where scalar == "?" {
            var next = place + 1
            while next < text.count, text[next] == "?" { next += 1 }
            guard next < text.count, isCyrillic(text[next]) else { continue }
            let before = place == 0 ? " " : text[place - 1]
            // `са?ат`, `?ала` and `?АЛА` are damaged. `Когда? Где?` and `(?Алматы)` are correct texts.
            let isWithinCapitals = next + 1 < text.count && text[next + 1].properties.isUppercase
            guard text[next].properties.isLowercase || isWithinCapitals else { continue }
            if isCyrillic(before) || Blanks.isBlank(before) || "-«\"".unicodeScalars.contains(before) { return true }
        }
        return false
    }

    private static func isCyrillic(_ scalar: Unicode.Scalar) -> Bool { (0x400...0x52F).contains(scalar.value) }

    /// Recognises placeholders that people and programs write instead of a name. A placeholder does not say whether the
    /// name is unknown or does not exist.
    private static func isNoName(_ text: UnsafeBufferPointer<UInt8>) -> Bool {
        guard text.count <= 22 else { return false }
        // Nearly every name ends here: it has a letter, and another length than the placeholders.
        if text.contains(where: isOfLetter), !placeholderLengths.contains(text.count) { return false }
        let word = String(decoding: text, as: UTF8.self)
        if !word.unicodeScalars.contains(where: { $0.properties.isAlphabetic || (0x30...0x39).contains($0.value) }) {
            return true
        }
        return placeholders.contains(word) || placeholderWords.contains(word.lowercased())
    }

    /// Recognises what Python, R, JavaScript and databases print for a missing value.
    private static func isMissingValue(_ text: UnsafeBufferPointer<UInt8>, _ manner: Manner) -> Bool {
        guard text.count <= 15, text.allSatisfy({ $0 < 0x80 && $0 &- 48 > 9 }) else { return false }
        let word = String(decoding: text, as: UTF8.self)
        return missingValues.contains(word) || manner != .free && missingExactValues.contains(word)
    }

    private static let missingValues: Set = [
        "NaN", "nan", "NaT", "<NA>", "undefined", "(null)", "<null>", "<nil>", "[NULL]", "\\N", "[object Object]",
        "Invalid Date", "System.DBNull",
    ]
    /// In free text, a person can mean these words.
    private static let missingExactValues: Set = ["NA", "N/A", "n/a", "None", "nil"]

    private static let placeholders = ["NULL", "null", "None", "NaN", "nan", "N/A", "n/a"]
    private static let placeholderWords = ["нет", "жоқ", "отсутствует", "б/о", "н/д"]
    private static let placeholderLengths = Set((placeholders + placeholderWords).map(\.utf8.count))

    /// True for letters and digits of ASCII, and for the first byte of U+0400 to U+047F, which are all letters.
    private static func isOfLetter(_ byte: UInt8) -> Bool {
        switch byte {
        case 0x30...0x39, 0x41...0x5A, 0x61...0x7A, 0xD0, 0xD1: true
        default: false
        }
    }
}

/// Flags for rare bytes. Only a text with one of them needs a closer check.
struct TextSigns: OptionSet {
    let rawValue: UInt8

    /// Composition can change the text: it has accents, Greek, or a script after Cyrillic (lead bytes CC…CF, D6…).
    static let combining = TextSigns(rawValue: 1)
    static let question = TextSigns(rawValue: 2)
    /// The text can contain U+FFFD (lead byte EF).
    static let replacement = TextSigns(rawValue: 4)

    init(rawValue: UInt8) {
        self.rawValue = rawValue
    }

    /// Reads the text in one pass without a branch for each byte.
    init(of text: UnsafeBufferPointer<UInt8>) {
        var found: UInt8 = 0
        for byte in text {
            found |= byte & 0xFC == 0xCC || byte >= 0xD6 ? 1 : 0
            found |= (byte == 0x3F ? 2 : 0) | (byte == 0xEF ? 4 : 0)
        }
        rawValue = found
    }
}
