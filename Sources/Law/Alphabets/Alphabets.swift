import Foundation

/// Unicode algorithms for names and other texts. They read no clock, locale or file.
package enum Alphabets {
    /// A transliteration by the rules of ICU.
    package enum Transform: String, CaseIterable, Sendable {
        /// Russian in Latin letters, by BGN/PCGN. The result has accents and primes.
        case russianToLatin = "ru-ru_Latn/BGN"
        /// Kazakh in Latin letters, by BGN/PCGN. The result has accents and primes.
        case kazakhToLatin = "kk-kk_Latn/BGN"
        /// Latin letters without their accents: Ł becomes L, and ß becomes ss.
        case latinToASCII = "Latin-ASCII"
        /// Chinese pinyin in Russian letters.
        case pinyinToRussian = "zh_Latn_PINYIN-ru"
        /// Any script in Latin letters. The result has accents.
        case anyToLatin = "Any-Latin"
    }

    /// Returns the text in composed form (NFC). Canonically equal texts have the same composed form.
    package static func composed(_ text: String) -> String {
        // Most texts have only Latin letters, whose bytes are below CC, and Cyrillic ones, which begin with D0…D4.
        let isPlain = text.utf8.withContiguousStorageIfAvailable { $0.allSatisfy { $0 < 0xCC || $0 &- 0xD0 <= 4 } }
        if isPlain == true || text.unicodeScalars.allSatisfy(isStable) { return text }
        return text.precomposedStringWithCanonicalMapping
    }

    /// Returns the transliteration of a text, or the text itself if the library lacks the rules.
    ///
    /// The result can change with the version of ICU. It must never be stored, nor decide what voters store.
    package static func transformed(_ text: String, by transform: Transform) -> String {
        text.applyingTransform(StringTransform(rawValue: transform.rawValue), reverse: false) ?? text
    }

    /// True for Latin and Cyrillic letters and usual punctuation, which composition never changes.
    private static func isStable(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0..<0x300, 0x400...0x482, 0x48A...0x52F, 0x2010...0x2027, 0x2116: true
        default: false
        }
    }
}
