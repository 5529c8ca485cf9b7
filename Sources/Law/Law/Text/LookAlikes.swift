/// Handles letters that look the same in Latin and Cyrillic. A keyboard in the wrong layout mixes them invisibly.
package enum LookAlikes {
    private static let latin = Array("ABCEHKMOPTXYIaceopxyikh".unicodeScalars)
    private static let cyrillic = Array("АВСЕНКМОРТХУІасеорхуікһ".unicodeScalars)

    /// Returns true if two texts read the same. Letter case, the kind of blank, `ё` and `е`, and Latin and Cyrillic
    /// letters of the same shape make no difference.
    package static func readSame(_ left: String, _ right: String) -> Bool {
        var left = left.unicodeScalars.makeIterator()
        var right = right.unicodeScalars.makeIterator()
        while true {
            let (one, other) = (left.next().map(plain), right.next().map(plain))
            guard one == other else { return false }
            if one == nil { return true }
        }
    }

    /// Returns a form that is equal for all texts that read the same.
    package static func folded(_ text: String) -> String {
        var folded = String.UnicodeScalarView()
        for scalar in text.unicodeScalars { folded.append(Unicode.Scalar(plain(scalar)) ?? scalar) }
        return String(folded)
    }

    /// Returns the number of letters at the beginning that read the same in two texts.
    static func commonPrefix(_ left: String, _ right: String) -> Int {
        zip(left.unicodeScalars, right.unicodeScalars).prefix { plain($0) == plain($1) }.count
    }

    /// Returns true if a text has a name among its words, or differs from it by one letter. Another digit makes another
    /// number.
    package static func areNear(_ text: String, _ name: String) -> Bool {
        let (typed, wanted) = (words(of: text), words(of: name))
        guard !wanted.isEmpty, typed.count <= 20 else { return false }
        if typed.indices.contains(where: { typed[$0...].starts(with: wanted) }) { return true }
        let letters = Array(wanted.joined())
        let (left, right) = difference(Array(typed.joined()), letters)
        let isOneLetter = max(left.count, right.count) <= 1 && !(left + right).contains { (0x30...0x39).contains($0) }
        return letters.count >= 4 && isOneLetter
    }

    /// Returns what two texts have between their common beginning and their common end.
    package static func difference<Letter: Equatable>(
        _ one: [Letter], _ other: [Letter]
    ) -> (ArraySlice<Letter>, ArraySlice<Letter>) {
        let start = zip(one, other).prefix { $0 == $1 }.count
        let (oneEnd, otherEnd) = (one.dropFirst(start), other.dropFirst(start))
        let end = zip(oneEnd.reversed(), otherEnd.reversed()).prefix { $0 == $1 }.count
        return (oneEnd.dropLast(end), otherEnd.dropLast(end))
    }

    private static func words(of text: String) -> [[UInt32]] {
        text.unicodeScalars.split { !$0.properties.isAlphabetic && !(0x30...0x39).contains($0.value) && $0 != "-" }
            .map { $0.map(plain) }
    }

    /// Returns the capital of a letter, as a Latin letter if it looks like one.
    static func plain(_ scalar: Unicode.Scalar) -> UInt32 {
        var value = scalar.value
        switch value {
        case 0x61...0x7A: return value - 32
        case 0...0x7F: return value < 0x20 ? 0x20 : value
        case 0x430...0x44F: value -= 0x20
        case 0x450...0x45F: value -= 0x50
        // Letters of other languages are in pairs of capital and small letter.
        case 0x460...0x4BF, 0x4D0...0x52F: value &= ~1
        default: if Blanks.isBlank(scalar) { return 0x20 }
        }
        if value == 0x401 { value = 0x415 }
        return value &- 0x400 < 0x100 ? latinShapes[Int(value - 0x400)] : value
    }

    /// For each letter from U+0400 on, the Latin letter of the same shape, or the letter itself.
    private static let latinShapes: [UInt32] = (0x400..<0x500).map { value in
        cyrillic.firstIndex { $0.value == value }.map { latin[$0].value } ?? value
    }

    /// True if the text has letters of both alphabets.
    static func isMixed(_ text: some Sequence<Unicode.Scalar>) -> Bool {
        var hasLatin = false
        var hasCyrillic = false
        for scalar in text {
            if isLatin(scalar) { hasLatin = true }
            if isCyrillic(scalar) { hasCyrillic = true }
        }
        return hasLatin && hasCyrillic
    }

    /// Returns the text with each word in one alphabet, that of most of its letters. The Latin C in `Cафронов` becomes
    /// Cyrillic. A zero among Cyrillic letters becomes О.
    package static func unified(_ text: String) -> String {
        var joined = String.UnicodeScalarView()
        for word in text.unicodeScalars.split(omittingEmptySubsequences: false, whereSeparator: { $0 == " " }) {
            if !joined.isEmpty { joined.append(" ") }
            joined.append(contentsOf: unified(word: Array(word)))
        }
        return String(joined)
    }

    private static func unified(word: [Unicode.Scalar]) -> [Unicode.Scalar] {
        let latinCount = word.count(where: isLatin)
        let cyrillicCount = word.count(where: isCyrillic)
        let hasDigit = word.contains { $0 == "0" || $0 == "3" }
        guard latinCount > 0 && cyrillicCount > 0 || hasDigit && cyrillicCount > 0 else { return word }
        // Letters that only one alphabet has are the better evidence.
        let onlyLatin = word.count { isLatin($0) && !latin.contains($0) }
        let onlyCyrillic = word.count { isCyrillic($0) && !cyrillic.contains($0) }
        let isCyrillicWord =
            onlyLatin == onlyCyrillic ? cyrillicCount >= latinCount : onlyCyrillic > onlyLatin
        return word.map { scalar in
            if isCyrillicWord, scalar == "0" { return "О" }
            if isCyrillicWord, scalar == "3" { return "З" }
            let (from, to) = isCyrillicWord ? (latin, cyrillic) : (cyrillic, latin)
            return from.firstIndex(of: scalar).map { to[$0] } ?? scalar
        }
    }

    private static func isLatin(_ scalar: Unicode.Scalar) -> Bool {
        (0x41...0x5A).contains(scalar.value) || (0x61...0x7A).contains(scalar.value)
    }

    private static func isCyrillic(_ scalar: Unicode.Scalar) -> Bool { (0x400...0x52F).contains(scalar.value) }
}

/// Reads Kazakh that was typed with fonts from before Unicode. They drew Kazakh letters at the codes of Serbian,
/// Macedonian and Ukrainian letters, which the text contains now: `Ќазаќстан`.
enum OldKazakhFonts {
    /// Letters that are the same in all these fonts, and letters that differ between two families of fonts.
    private static let common = pairs("ЌќЅѕЊњЉљЇїЎўЃѓЋћ", "ҚқҢңҢңӨөҮүҰұҒғҺһ")
    private static let families = [pairs("ЈјЄєҐґ", "ӘәҒғӨө"), pairs("ЈјЄєҐґ", "ӨөӘәҒғ")]

    private static func pairs(_ drawn: String, _ meant: String) -> [Unicode.Scalar: Unicode.Scalar] {
        Dictionary(uniqueKeysWithValues: zip(drawn.unicodeScalars, meant.unicodeScalars))
    }

    /// Returns true if an old Kazakh font can have drawn another letter for this character.
    static func mayHaveDrawn(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        // І is a common letter itself.
        case 0x406, 0x456: false
        case 0x402...0x40F, 0x452...0x45F, 0x490, 0x491: common[scalar] != nil || families[0][scalar] != nil
        default: false
        }
    }

    /// Returns the texts that the writer can have meant; none if no letter of the text is ambiguous.
    static func readings(of text: String) -> [String] {
        guard text.unicodeScalars.contains(where: mayHaveDrawn) else { return [] }
        let readings = families.map { family in
            String(
                String.UnicodeScalarView(text.unicodeScalars.map { common[$0] ?? family[$0] ?? $0 }))
        }
        return readings[0] == readings[1] ? [readings[0]] : readings
    }
}
