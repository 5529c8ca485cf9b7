import Alphabets
import Law

/// The ways in which a word of a name can be pronounced. They depend on ICU, so nothing may store them.
struct WordReadings {
    /// The word in the letters a–z.
    let latin: [UInt8]
    /// Different readings, the likeliest first.
    private(set) var all: [[NameSound]] = []

    init(_ word: String) {
        let word = LookAlikes.unified(Alphabets.composed(word)).lowercased()
        if word.unicodeScalars.contains(where: \.isCyrillic) {
            latin = Self.ascii(Self.romanised(cyrillic: word))
            add(latin, by: [.transliteration])
            return
        }
        let isForeign = word.unicodeScalars.contains(where: \.isForeignLetter)
        let accented = isForeign ? Alphabets.transformed(word, by: .anyToLatin).lowercased() : word
        latin = Self.ascii(accented)
        let spelled = Self.withAccentsSpelled(accented)
        if spelled != accented { add(Self.ascii(spelled), by: SpellingConvention.all) }
        add(latin, by: spelled == accented ? SpellingConvention.all : [.transliteration])
        // Ç is Ч in Turkish, and С in French and Portuguese.
        if accented.contains("ç") { add(Self.ascii(accented.replacing("ç", with: "s")), by: SpellingConvention.all) }
        guard Self.mayBePinyin(latin) else { return }
        let russian = Alphabets.transformed(String(decoding: latin, as: UTF8.self), by: .pinyinToRussian)
        add(Self.ascii(Self.romanised(cyrillic: russian)), by: [.transliteration])
    }

    private mutating func add(_ letters: [UInt8], by conventions: [SpellingConvention]) {
        for convention in conventions {
            let sounds = Array(convention.sounds(of: letters).prefix(SoundDistance.maxSounds))
            if !sounds.isEmpty, !all.contains(sounds) { all.append(sounds) }
        }
    }

    private static func romanised(cyrillic word: String) -> String {
        let isKazakh = word.unicodeScalars.contains(where: "әғқңөұүһі".unicodeScalars.contains)
        return Alphabets.transformed(word, by: isKazakh ? .kazakhToLatin : .russianToLatin)
    }

    /// Returns the letters without accents and signs. The table of stored keys has the letters that ICU leaves.
    private static func ascii(_ text: String) -> [UInt8] {
        let hasAccent = text.unicodeScalars.contains { !$0.isASCII && !$0.isCyrillic && $0.isLetter }
        var letters: [UInt8] = []
        for scalar in (hasAccent ? Alphabets.transformed(text, by: .latinToASCII) : text).unicodeScalars {
            if scalar.isASCII {
                letters.append(UInt8(scalar.value))
            } else if scalar.isLetter {
                letters += Names.fold(String(scalar)).utf8
            }
        }
        return letters.map { $0 | 0x20 }.filter { $0 >= UInt8(ascii: "a") && $0 <= UInt8(ascii: "z") }
    }

    /// Replaces the letters whose accent makes another sound. `Latin-ASCII` only drops the accent.
    private static func withAccentsSpelled(_ word: String) -> String {
        guard !word.utf8.allSatisfy({ $0 < 0x80 }) else { return word }
        return word.map { letter in
            switch letter {
            case "š", "ś", "ş", "ș", "ŝ": "sh"
            case "č", "ć", "ç": "tch"
            case "ž", "ż", "ź": "zh"
            case "ř": "rzh"
            case "ț", "ţ": "ts"
            case "ą": "on"
            case "ę": "en"
            case "ä", "ö", "ø": "e"
            case "å": "o"
            default: String(letter)
            }
        }.joined()
    }

    /// True for one or two syllables as Chinese has them: a consonant, vowels, and perhaps N, NG or R.
    private static func mayBePinyin(_ word: [UInt8]) -> Bool {
        var rest = word[...]
        func skip(_ texts: String...) {
            if let text = texts.first(where: { rest.starts(with: $0.utf8) }) { rest.removeFirst(text.utf8.count) }
        }
        func isVowel(_ letter: UInt8) -> Bool { "aeiou".utf8.contains(letter) }
        for _ in 0..<2 where !rest.isEmpty {
            let initial = rest.prefix { !isVowel($0) }
            guard initial.count < 2 || ["zh", "ch", "sh"].contains(where: { initial.elementsEqual($0.utf8) }),
                initial.count < rest.count, initial.first != UInt8(ascii: "v")
            else { return false }
            rest = rest.dropFirst(initial.count).drop(while: isVowel)
            skip("ng", "n", "r")
        }
        return rest.isEmpty && !word.isEmpty
    }
}

extension Unicode.Scalar {
    fileprivate var isCyrillic: Bool { (0x400...0x52F).contains(value) }

    /// False for the primes and apostrophes that Unicode counts as letters.
    fileprivate var isLetter: Bool { !(0x2B0...0x36F).contains(value) && properties.isAlphabetic }

    /// True for a letter that is neither Latin nor Cyrillic.
    var isForeignLetter: Bool { value >= 0x370 && !isCyrillic && !(0x1E00...0x1EFF).contains(value) && isLetter }
}
