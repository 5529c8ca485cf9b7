import Alphabets

/// Reads spellings of Kazakh names in Russian documents and in Latin letters: Ляззат for Ләззат, Бахытжан for Бақытжан,
/// Yerbol for Ербол. Each spelling gets the search key (`Names.fold`) of the Kazakh name.
enum NameSpellings {
    /// The largest number of readings of one name.
    private static let maxReadings = 4

    /// Returns true if a name can have several spellings.
    static func hasSeveral(_ name: String) -> Bool {
        if Alphabets.composed(name).unicodeScalars.contains(where: isAmbiguous) { return true }
        let key = Array(Names.fold(name).utf8)
        return key.count { $0 == UInt8(ascii: "U") } > 1 || NameStems.kazakh(key) != key
    }

    private static func isAmbiguous(_ letter: Unicode.Scalar) -> Bool {
        switch letter {
        case "a"..."z", "х", "һ", "я", "ю", "ё", "ө", "ь", "ъ", "ң", "г", "ғ", "в", "ö": true
        case "A"..."Z", "Х", "Һ", "Я", "Ю", "Ё", "Ө", "Ь", "Ъ", "Ң", "Г", "Ғ", "В", "Ö": true
        default: false
        }
    }

    /// Returns the search keys of a name's readings. A name without ambiguous letters has one.
    static func keys(of name: String) -> [String] {
        letterKeys(of: name).map { String(decoding: NameStems.kazakh($0), as: UTF8.self) }
    }

    /// Returns the keys that follow from the rules for single letters.
    static func letterKeys(of name: String) -> [[UInt8]] {
        readings(of: name).map { unrounded(Names.joined($0)) }
    }

    /// Replaces the second U of two syllables: Kazakh writes Тұрсын and Жүсіп, Russian documents Турсун and Жусуп.
    private static func unrounded(_ key: [UInt8]) -> [UInt8] {
        var key = key
        var isAfterU = false
        for (place, letter) in key.enumerated() where "AEIOU".utf8.contains(letter) {
            let isU = letter == UInt8(ascii: "U")
            if isU && isAfterU { key[place] = UInt8(ascii: "I") }
            isAfterU = isU && !isAfterU
        }
        return key
    }

    /// Returns the letters of each reading, as `Names.joined` takes them.
    private static func readings(of name: String) -> [[Unicode.Scalar]] {
        let letters = smallLetters(of: name)
        var readings: [[Unicode.Scalar]] = [[]]
        readings[0].reserveCapacity(name.utf8.count)
        var at = 0
        while at < letters.count {
            guard hasRule(letters[at]) else {
                for place in readings.indices { Letters.append(letters[at], to: &readings[place]) }
                at += 1
                continue
            }
            let sound = sound(letters, at)
            let known = readings.indices
            if let other = sound.other {
                for place in known.prefix(maxReadings - known.count) {
                    readings.append(readings[place])
                    append(other, to: &readings[readings.count - 1])
                }
            }
            for place in known { append(sound.text, to: &readings[place]) }
            at += sound.width
        }
        return readings
    }

    private static func append(_ sound: String, to reading: inout [Unicode.Scalar]) {
        for letter in sound.unicodeScalars { Letters.append(letter, to: &reading) }
    }

    /// Returns the letters in lower case. Russian and English letters need no look into the tables of Unicode.
    private static func smallLetters(of name: String) -> [Unicode.Scalar] {
        var letters: [Unicode.Scalar] = []
        letters.reserveCapacity(name.utf8.count)
        for letter in Alphabets.composed(name).unicodeScalars {
            switch letter {
            case "a"..."z", "а"..."я": letters.append(letter)
            case "A"..."Z", "А"..."Я": letters.append(Unicode.Scalar(letter.value + 32) ?? letter)
            default: letters += letter.properties.lowercaseMapping.unicodeScalars
            }
        }
        return letters
    }

    /// The sound of a letter, or of several letters together.
    private struct Sound {
        var text: String
        /// A second sound for which the letter can stand.
        var other: String?
        /// Number of letters.
        var width: Int

        init(_ text: String, or other: String? = nil, width: Int = 1) {
            self.text = text
            self.other = other
            self.width = width
        }
    }

    /// Returns false for most letters: `sound` returns them unchanged.
    private static func hasRule(_ letter: Unicode.Scalar) -> Bool {
        switch letter {
        case "a"..."z", "х", "һ", "я", "ю", "ё", "ө", "ö", "н", "ң", "в", "ь", "ъ", "ç", "č", "ş": true
        default: false
        }
    }

    private static func sound(_ letters: [Unicode.Scalar], _ at: Int) -> Sound {
        let letter = letters[at]
        let next = at + 1 < letters.count ? letters[at + 1] : " "
        let isAfterConsonant = at > 0 && isConsonant(letters[at - 1])
        switch letter {
        case "х", "һ": return Sound(isLikeQ(at, letters, next) ? "к" : "х")
        case "я" where isAfterConsonant: return Sound("а")
        case "ю" where isAfterConsonant: return Sound("у")
        case "ё": return Sound("е", or: "о")
        // Turkish Ş is Ш, but a passport writes it as S.
        case "ş": return Sound("ш", or: "s")
        case "ç", "č": return Sound("ч", or: "c")
        case "ө", "ö": return Sound("о", or: "у")
        case "н" where next == "г" || next == "ғ", "ң" where next == "г" || next == "ғ": return Sound("н", width: 2)
        case "в" where at > 0 && "аә".unicodeScalars.contains(letters[at - 1]) && isConsonant(next):
            return Sound("в", or: "у")
        case "ь", "ъ": return Sound("еиоа".unicodeScalars.contains(next) ? "и" : "")
        case "k" where next == "h":
            return Sound(isLikeQ(at, letters, letters.dropFirst(at + 2).first) ? "k" : "h", width: 2)
        case "h": return Sound(isLikeQ(at, letters, next) ? "k" : "h")
        default: return latin(letter, next, letters.dropFirst(at + 2).first, isAfterConsonant)
        }
    }

    /// Returns true if Х can stand for the Kazakh Қ, as in Хасен and Бахытжан. Хим, Хан and Хегай are other names than
    /// Ким, Кан and Кегай.
    private static func isLikeQ(_ at: Int, _ letters: [Unicode.Scalar], _ next: Unicode.Scalar?) -> Bool {
        at > 0 || letters.count > 4 && !(next.map("иеіei".unicodeScalars.contains) ?? true)
    }

    private static func latin(
        _ letter: Unicode.Scalar, _ next: Unicode.Scalar, _ third: Unicode.Scalar?, _ isAfterConsonant: Bool
    ) -> Sound {
        switch (letter, next) {
        case ("g", "h"), ("n", "g"): return Sound(String(letter), width: 2)
        case ("z", "h"), ("s", "h"), ("c", "h"): return Sound(String(letter) + "h", width: 2)
        case ("d", "z") where third == "h": return Sound("")
        case ("x", _): return Sound("ks", or: "k")
        case ("w", _): return Sound("v", or: "u")
        case ("y", "e"): return Sound("")
        case ("y", "a"), ("y", "u"), ("y", "o"), ("i", "a"), ("i", "u"), ("i", "o"):
            return Sound(isAfterConsonant ? "" : String(letter))
        default: return Sound(String(letter))
        }
    }

    private static func isConsonant(_ letter: Unicode.Scalar) -> Bool {
        switch letter {
        case "б"..."г", "ғ", "д", "ж", "з", "к", "қ", "л"..."н", "ң", "п"..."т", "ф"..."щ", "һ": true
        case "b"..."d", "f"..."h", "j"..."n", "p"..."t", "v"..."x", "z": true
        default: false
        }
    }
}
