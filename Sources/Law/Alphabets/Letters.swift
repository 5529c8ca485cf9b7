/// Reads letters by the committed `LetterTable`. Stored keys are made of these readings, so none depends on ICU.
///
/// A reading has the letters a–z, and these signs for sounds that Latin spellings write in several ways:
/// `ж х ц ч ш щ ы ю я ь ç ş`. A letter that the table cannot read, such as a Han character, is its own reading.
package enum Letters {
    /// Returns the readings of all letters of a text. Digits, punctuation and accents have none.
    package static func read(_ text: String) -> [Unicode.Scalar] {
        var letters: [Unicode.Scalar] = []
        letters.reserveCapacity(text.utf8.count)
        var before: Unicode.Scalar = " "
        for scalar in Alphabets.composed(text).unicodeScalars {
            switch (before, scalar) {
            // Armenian and Greek write the vowel U with two letters.
            case ("Ո", "Ւ"), ("Ո", "ւ"), ("ո", "ւ"): letters[letters.count - 1] = "u"
            case ("Ο", "Υ"), ("Ο", "Ύ"), ("Ο", "υ"), ("Ο", "ύ"), ("ο", "υ"), ("ο", "ύ"): letters.append("u")
            default: append(scalar, to: &letters)
            }
            before = scalar
        }
        return letters
    }

    /// Appends the reading of one scalar of a composed text.
    package static func append(_ scalar: Unicode.Scalar, to letters: inout [Unicode.Scalar]) {
        var rest = packedReading(of: scalar)
        if rest == 0, isLetterOfOtherScript(scalar) { letters.append(scalar) }
        while rest != 0 {
            if let letter = Unicode.Scalar(UInt16(truncatingIfNeeded: rest)) { letters.append(letter) }
            rest >>= 16
        }
    }

    /// True for a letter of any script. Unlike `isAlphabetic`, the result is the same in every version of Unicode.
    package static func isLetter(_ scalar: Unicode.Scalar) -> Bool {
        packedReading(of: scalar) != 0 || isLetterOfOtherScript(scalar)
    }

    /// True for the characters of Chinese, Japanese and Korean, of which one can be a whole name.
    package static func isSyllable(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0x3400...0x9FFF, 0xAC00...0xD7AF, 0xF900...0xFAFF, 0x20000...0x3FFFF: true
        default: false
        }
    }

    private static func isLetterOfOtherScript(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        // Hebrew and Arabic: optional vowel marks, digits and punctuation.
        case 0x590...0x5CF, 0x5F3...0x61F, 0x640, 0x64B...0x66D, 0x670, 0x6D6...0x6ED, 0x6F0...0x6F9: false
        // Accents, punctuation, symbols, private use and emoji.
        case 0x1AB0...0x1AFF, 0x1DC0...0x2BFF, 0x2DE0...0x3004, 0x3008...0x303F, 0x30FB, 0xE000...0xF8FF,
            0xFE00...0xFE6F, 0xFEFF...0xFF65, 0xFFE0...0xFFFF, 0x1F000...0x1FFFF, 0xE0000...:
            false
        default: scalar.value >= denseCount
        }
    }

    /// Returns up to four scalars, the first one in the low 16 bits, or 0 if the table lacks the scalar.
    private static func packedReading(of scalar: Unicode.Scalar) -> UInt64 {
        scalar.value < denseCount ? dense[Int(scalar.value)] : readings[scalar] ?? 0
    }

    /// The scalars up to the end of Armenian need no hashing. The table has all letters among them.
    private static let denseCount: UInt32 = 0x590
    private static let dense = (0..<denseCount).map { Unicode.Scalar($0).flatMap { readings[$0] } ?? 0 }

    private static let readings: [Unicode.Scalar: UInt64] = {
        var readings: [Unicode.Scalar: UInt64] = [:]
        for entry in LetterTable.entries.unicodeScalars.split(whereSeparator: { $0 == " " || $0 == "\n" }) {
            let sides = entry.split(separator: "=")
            let packed = sides[0].reversed().reduce(0) { $0 << 16 | UInt64($1.value) }
            for letter in sides[1] { readings[letter] = packed }
        }
        return readings
    }()
}
