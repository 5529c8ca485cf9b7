import Alphabets

/// Brings text to the form in which cards store it.
///
/// Some keyboards and systems send `й` as `и` with a combining breve. Readers see the same text, but the store would
/// see another. So texts are composed (NFC) once, at intake.
enum Composition {
    /// Returns the composed text without stress marks, which encyclopedias put on Cyrillic vowels: `Ива́нов`.
    static func composed(_ text: String) -> String {
        let composed = Alphabets.composed(text)
        guard composed.utf8.contains(0xCC), composed.unicodeScalars.contains(stress) else { return composed }
        var scalars = String.UnicodeScalarView()
        for scalar in composed.unicodeScalars {
            if scalar == stress, let last = scalars.last, cyrillicVowels.contains(last) { continue }
            scalars.append(scalar)
        }
        return Alphabets.composed(String(scalars))
    }

    /// True if an accent of a composed text follows no letter. An accent on a letter is valid even if Unicode has no
    /// composed form for the pair, as for the Yoruba `ẹ́`.
    static func hasLooseMark(_ text: String) -> Bool {
        var isAfterLetter = false
        for scalar in text.unicodeScalars {
            if !(0x300...0x36F).contains(scalar.value) {
                isAfterLetter = Letters.isLetter(scalar)
            } else if !isAfterLetter {
                return true
            }
        }
        return false
    }

    private static let stress: Unicode.Scalar = "\u{301}"
    private static let cyrillicVowels = Set("аәеёєиіїоөуұүыэюяАӘЕЁЄИІЇОӨУҰҮЫЭЮЯ".unicodeScalars)
}
