/// Reads values as people and spreadsheets write them. Each function accepts every spelling with exactly one meaning.
/// It returns nil for a text without a meaning, and throws a `Doubt` for a text that is ambiguous or damaged.
package enum Spelling {
    package enum Doubt: Error, Hashable, Sendable {
        case damage(Damage)
        /// `02/12/2026`, with the two possible days.
        case dayOrMonth(Day, Day)
        /// `1985-07-06T17:00:00Z` instead of a day, with the days that clocks showed at this moment.
        case twoDays(Day, Day)
        /// `02.12.26`.
        case shortYear
        /// `46358`: a day as spreadsheets store it.
        case serialDay(Day)
        /// `1,250`.
        case fractionOrThousands
        /// A time without an offset, from before the whole country had the same one. The region is not known, or its
        /// clocks showed the time twice.
        case noOffset
        /// A combining mark that follows no letter, such as a breve over a digit.
        case looseMark
    }

    // MARK: Words

    /// Removes the signs that keep a spreadsheet from changing a number: `="0123"` and `'0123` become `0123`.
    static func unwrapped(_ text: UnsafeBufferPointer<UInt8>) -> UnsafeBufferPointer<UInt8> {
        guard text.count > 1 else { return text }
        if text[0] == UInt8(ascii: "'"), text.dropFirst().allSatisfy({ $0 &- 48 <= 9 }) {
            return UnsafeBufferPointer(rebasing: text[1...])
        }
        if text.count > 3, text[0] == UInt8(ascii: "="), text[1] == UInt8(ascii: "\""),
            text[text.count - 1] == UInt8(ascii: "\"")
        {
            return UnsafeBufferPointer(rebasing: text[2..<(text.count - 1)])
        }
        return text
    }

    /// Returns the digits of a whole number that a program has written as a fraction: `2` for `2.0`. Returns nil for
    /// any other text.
    static func wholeDigits(_ text: UnsafeBufferPointer<UInt8>) -> UnsafeBufferPointer<UInt8>? {
        guard text.last == UInt8(ascii: "0"), let point = text.firstIndex(where: { $0 &- 48 > 9 }), point > 0,
            text[point] == UInt8(ascii: ".") || text[point] == UInt8(ascii: ",")
        else { return nil }
        // `18.00` can be a time of day, and `1.000` a thousand.
        let zeros = text[(point + 1)...]
        guard zeros.count == 1 || zeros.count == 2 && point > 2, zeros.allSatisfy({ $0 == UInt8(ascii: "0") }) else {
            return nil
        }
        return UnsafeBufferPointer(rebasing: text[..<point])
    }

    /// Recognises the word that a database writes for an empty cell.
    static func isNull(_ text: UnsafeBufferPointer<UInt8>) -> Bool {
        text.count == 4 && text[0] | 0x20 == UInt8(ascii: "n")
            && (text.elementsEqual("NULL".utf8) || text.elementsEqual("null".utf8))
    }

    /// Recognises the words for "unknown" in three languages.
    static func isUnknown(_ text: UnsafeBufferPointer<UInt8>) -> Bool {
        // Length and first bytes exclude most texts, so few are compared.
        guard (7...30).contains(text.count) else { return false }
        switch (text[0], text[1]) {
        case (0x55, _), (0x75, _), (0xD0, 0x90), (0xD0, 0x91), (0xD0, 0x9D), (0xD0, 0xB0), (0xD0, 0xB1), (0xD0, 0xBD):
            return unknownWords.contains(String(decoding: text, as: UTF8.self).lowercased())
        default: return false
        }
    }

    static let unknownWords: Set = [
        "unknown", "неизвестно", "неизвестен", "неизвестна", "не известно", "не установлено", "не установлен",
        "не установлена", "белгісіз", "анықталмаған",
    ]

    package static func flag(_ text: String) -> Bool? {
        let word = text.lowercased()
        if ["true", "истина", "да", "иә", "ия", "yes", "1", "ақиқат"].contains(word) { return true }
        return ["false", "ложь", "нет", "жоқ", "no", "0", "жалған"].contains(word) ? false : nil
    }

    /// Returns an identification number without blanks and dashes between its digits: `850707 100 017` or
    /// `850707-100017`.
    package static func ungrouped(_ text: String) -> String {
        String(
            String.UnicodeScalarView(text.unicodeScalars.filter { !Blanks.isBlank($0) && !WrittenNumbers.isDash($0) }))
    }

    // MARK: Numbers

    /// Returns a sum without the sign or the name of its currency, and the code of the currency: `185 000,00` and `KZT`
    /// for `185 000,00 ₸` and `185 000,00 тг.` Returns nil if there is no such word.
    static func sum(_ text: String) -> (number: String, currency: String)? {
        guard let first = text.firstIndex(where: \.isNumber), let last = text.lastIndex(where: \.isNumber) else {
            return nil
        }
        if let behind = currency(text[last...].dropFirst()) { return (String(text[...last]), behind) }
        guard let before = currency(text[..<first]) else { return nil }
        return (String(text[first...]), before)
    }

    /// Returns the code of the currency that a sign or word names.
    package static func currency(_ word: Substring) -> String? {
        currencies[Blanks.trimmed(String(word)).lowercased().filter { $0 != "." }]
    }

    private static let currencies = [
        "₸": "KZT", "тг": "KZT", "тенге": "KZT", "теңге": "KZT", "kzt": "KZT", "$": "USD", "usd": "USD", "€": "EUR",
        "eur": "EUR", "₽": "RUB", "руб": "RUB", "rub": "RUB",
    ]

    /// Returns the number as JSON has it: `-185000.50` for `−185 000,50`.
    ///
    /// - Parameter isAngle: true for degrees. They are below a thousand, so a single comma can only precede a fraction.
    package static func number(_ text: String, isAngle: Bool = false) throws(Doubt) -> String? {
        if let exact = exact(text) { return exact }
        var scalars = Array(text.unicodeScalars)
        let isNegative = scalars.first == "-" || scalars.first == "\u{2212}"
        if isNegative { scalars.removeFirst() }
        var groups = [""]
        var marks: [Unicode.Scalar] = []
        for scalar in scalars {
            if (0x30...0x39).contains(scalar.value) {
                groups[groups.count - 1].unicodeScalars.append(scalar)
                continue
            }
            guard scalar == "." || scalar == "," || Blanks.isBlank(scalar) else { return nil }
            marks.append(scalar == "." || scalar == "," ? scalar : " ")
            groups.append("")
        }
        guard groups.allSatisfy({ !$0.isEmpty }) else { return nil }
        var fraction = ""
        // If the last separator occurs only once, it precedes the fraction. If it occurs several times, it separates
        // thousands.
        if let last = marks.last, last != " ", !marks.dropLast().contains(last) {
            let isAlone = marks.count == 1 && !isAngle && groups[0].utf8.count <= 3 && groups[0] != "0"
            if isAlone, groups[1].utf8.count == 3 { throw .fractionOrThousands }
            fraction = "." + groups.removeLast()
            marks.removeLast()
        }
        let isGrouped = groups[0].utf8.count <= 3 && groups.dropFirst().allSatisfy { $0.utf8.count == 3 }
        guard marks.isEmpty || isGrouped && Set(marks).count == 1 else { return nil }
        return (isNegative ? "-" : "") + groups.joined() + fraction
    }

    /// Returns `12500000` for `1.25E7`, as Java writes large numbers with all their digits. Returns nil for `1,25E+7`:
    /// spreadsheets always write the sign, and leave out digits.
    private static func exact(_ text: String) -> String? {
        let parts = text.split(separator: "E", omittingEmptySubsequences: false)
        guard parts.count == 2, (1...2).contains(parts[1].utf8.count), parts[1].utf8.allSatisfy({ $0 &- 48 <= 9 }),
            let first = parts[0].utf8.first, let last = parts[0].utf8.last, first &- 48 <= 9, last &- 48 <= 9,
            parts[0].utf8.allSatisfy({ $0 &- 48 <= 9 || $0 == UInt8(ascii: ".") }),
            parts[0].utf8.count(where: { $0 == UInt8(ascii: ".") }) <= 1
        else { return nil }
        return plain(json: text)
    }

    /// Writes a JSON number without an exponent, and without zeros at the end of its fraction: `12500000` for `1.25E7`,
    /// `2` for `2.0`. Returns nil for a number that is longer than any value of a card.
    ///
    /// - Precondition: a number in the grammar of JSON.
    static func plain(json text: String) -> String? {
        let isNegative = text.hasPrefix("-")
        let parts = text.dropFirst(isNegative ? 1 : 0).split { $0 == "E" || $0 == "e" }
        guard text.utf8.count <= 60, let mantissa = parts.first, let exponent = parts.count == 2 ? Int(parts[1]) : 0,
            (-30...30).contains(exponent)
        else { return nil }
        let halves = mantissa.split(separator: ".")
        var digits = halves.joined(separator: "")
        var point = halves[0].utf8.count + exponent
        if point < 1 {
            digits = String(repeating: "0", count: 1 - point) + digits
            point = 1
        }
        digits += String(repeating: "0", count: max(0, point - digits.utf8.count))
        let whole = String(digits.prefix(point).drop { $0 == "0" })
        var fraction = String(digits.dropFirst(point))
        while fraction.last == "0" { fraction.removeLast() }
        let number = (whole.isEmpty ? "0" : whole) + (fraction.isEmpty ? "" : "." + fraction)
        return isNegative ? "-" + number : number
    }

    /// Reads a whole number. A fraction of zeros is allowed: `2.0`.
    static func integer(_ text: String) throws(Doubt) -> Int64? {
        guard let number = try number(text) else { return nil }
        let parts = number.split(separator: ".")
        guard parts.count == 1 || parts[1].utf8.allSatisfy({ $0 == UInt8(ascii: "0") }) else { return nil }
        return Int64(parts[0])
    }
}
