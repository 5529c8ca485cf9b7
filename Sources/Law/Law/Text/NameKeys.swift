import Alphabets

// Wide keys, by which persons are found. The centre stores hashes of these keys, so a change of a key needs a
// migration step that derives all subjects again.

extension Names {
    /// Returns a key that is equal for the usual spellings of one name: Ләззат, Ляззат and Lyazzat. Different names
    /// can have it, too. It is empty for a word that is no name.
    package static func spell(_ name: String) -> String {
        let key = spelled(name)
        return isMissing(name, key) ? "" : text(key)
    }

    /// Returns the key of the father's name in a patronymic. Болатұлы, Болатқызы, Болатович and Болат have the same.
    package static func father(_ patronymic: String) -> String {
        var sounds = sounds(of: patronymic)
        guard !isMissing(patronymic, unrounded(sounds)) else { return "" }
        if let ending = fatherEndings.first(where: { sounds.ends(with: $0, after: 2) }) {
            sounds.removeLast(ending.count)
        }
        var key = NameStems.common(unrounded(sounds))
        // Абаевич has lost the last letter of Абай.
        if key.count > 2, key.last == "I" { key.removeLast() }
        return text(key)
    }

    /// Returns a key that is equal for most mistakes in a name, too: its consonants without a usual ending. Such a key
    /// finds persons. It never joins them, because the names of twins often sound alike.
    package static func sound(_ name: String) -> String {
        let key = spelled(name)
        return isMissing(name, key) ? "" : text(bones(of: key))
    }

    /// Returns the `sound` of a name whose key is known.
    ///
    /// - Parameter key: a result of `spell` or `father`.
    package static func sound(ofKey key: String) -> String { text(bones(of: Array(key.unicodeScalars))) }

    private static func bones(of key: [Unicode.Scalar]) -> [Unicode.Scalar] {
        let ending = endings.first { key.ends(with: $0, after: 3) } ?? []
        var bones: [Unicode.Scalar] = []
        for letter in key.dropLast(ending.count) where !letter.isVowel {
            let voiceless: Unicode.Scalar =
                switch letter {
                case "G": "K"
                case "Z": "S"
                case "D": "T"
                case "B": "P"
                default: letter
                }
            if bones.last != voiceless { bones.append(voiceless) }
        }
        return bones.count > 1 ? bones : key
    }

    /// Calls `body` with the key itself, and with the key without one of its letters in turn. Two names are nearly the
    /// same if they share one of these texts: one letter was mistyped, left out, added or exchanged with its neighbour.
    ///
    /// - Parameters:
    ///   - key: a result of `spell` or `father`. Short keys have no such texts, because one letter can then make
    ///     another name.
    ///   - prefix: the first byte of each text.
    package static func visitNearly(_ key: String, prefix: UInt8, _ body: ([UInt8]) -> Void) {
        // Турсун has two equal vowels in Russian and two different ones in Kazakh. That is no mistake.
        let letters = key.utf8.map { $0 == UInt8(ascii: "I") ? UInt8(ascii: "U") : $0 }
        guard nearlyLengths.contains(letters.count) else { return }
        var text = [prefix] + letters
        body(text)
        text.removeLast()
        body(text)
        for place in letters.indices.dropLast().reversed() {
            text[place + 1] = letters[place + 1]
            body(text)
        }
    }

    /// Longer keys are no names, and would need much space.
    private static let nearlyLengths = 4...30

    /// True for a word that has the ending of a father's name: Бекзатұлы, Болатовна.
    package static func isPatronymic(_ word: String) -> Bool {
        let sounds = sounds(of: word)
        return fatherEndings.contains { sounds.ends(with: $0, after: 2) }
    }

    /// True if the text has more than initials.
    package static func hasWord(_ text: String) -> Bool {
        var length = 0
        for scalar in Composition.composed(text).unicodeScalars {
            length = isBetweenWords(scalar) ? 0 : length + 1
            if length > 1 || Letters.isSyllable(scalar) { return true }
        }
        return false
    }

    private static func isBetweenWords(_ scalar: Unicode.Scalar) -> Bool {
        scalar == "-" || scalar == "." || Blanks.isBlank(scalar)
    }

    /// Returns the words of a text with names, such as the halves of a joint surname. Initials are no words, and the
    /// "оглы" of a father's name is none.
    package static func words(_ text: String) -> [String] {
        let words = Composition.composed(text).unicodeScalars.split(whereSeparator: isBetweenWords)
            .filter { $0.count > 1 || $0.contains(where: Letters.isSyllable) }
        if words.isEmpty || isMissing(text) { return [] }
        if words.count == 1 { return [String(String.UnicodeScalarView(words[0]))] }
        return words.map { String(String.UnicodeScalarView($0)) }.filter { !fatherEndings.contains(sounds(of: $0)) }
    }

    /// True for texts that people write where a name is missing.
    package static func isMissing(_ name: String) -> Bool { isMissing(name, spelled(name)) }

    /// - Parameter key: the key of the name, which few missing names have. So most texts are not compared.
    private static func isMissing(_ name: String, _ key: [Unicode.Scalar]) -> Bool {
        key.isEmpty || missingKeys.contains(key) && missing.contains(name.lowercased())
    }

    private static let missingKeys = Set(missing.map(spelled))
    static let missing = Spelling.unknownWords.union([
        "нет", "нет данных", "не указано", "не указан", "не указана", "не имеет", "отсутствует", "без имени",
        "без фамилии", "без отчества", "б/н", "б/и", "б/о", "н/д", "н/у", "жоқ", "көрсетілмеген", "аты жоқ",
        "әкесінің аты жоқ", "none", "null", "n/a", "no name", "xxx", "ххх",
    ])

    // MARK: Letters

    private static func spelled(_ name: String) -> [Unicode.Scalar] {
        NameStems.common(unrounded(sounds(of: name)))
    }

    /// Returns a composed name whose words have one alphabet each. A keyboard in the wrong layout leaves a Latin C in
    /// Сафронов.
    static func unmixed(_ name: String) -> String {
        let name = Alphabets.composed(name)
        var (hasLatinOrDigit, hasCyrillic) = (false, false)
        for byte in name.utf8 {
            switch byte {
            case 0x30...0x39, 0x41...0x5A, 0x61...0x7A: hasLatinOrDigit = true
            case 0xD0...0xD4: hasCyrillic = true
            default: continue
            }
        }
        return hasCyrillic && hasLatinOrDigit ? LookAlikes.unified(name) : name
    }

    /// Returns the key of a stem, before stems are compared.
    static func stem(_ name: String) -> [Unicode.Scalar] { unrounded(sounds(of: name)) }

    static func text(_ key: [Unicode.Scalar]) -> String {
        key.allSatisfy { $0.isASCII }
            ? String(decoding: key.map { UInt8(truncatingIfNeeded: $0.value) }, as: UTF8.self)
            : String(String.UnicodeScalarView(key))
    }

    /// Endings of patronymics as sounds: ович, евич, овна, евна, инична, ична, ұлы, уулу, қызы, оғлы, oğlu.
    private static let fatherEndings = keys("INICNA UVIC EVIC UVNA EVNA ICNA UULU KIZI GIZI UGLI UGLU ULI")

    /// Usual endings of patronymics and surnames.
    private static let endings = keys("SKAIA UVIC EVIC UVNA EVNA ICNA KIZI UGLI UVA EVA INA SKI ULI UV EV IN")

    private static func keys(_ words: String) -> [[Unicode.Scalar]] {
        words.split(separator: " ").map { Array($0.unicodeScalars) }
    }

    /// Returns the sounds of a name as letters A–Z. Letters without a Latin reading stay.
    private static func sounds(of name: String) -> [Unicode.Scalar] {
        let joined = NameSounds.joined(NameSounds.read(name))
        var sounds: [Unicode.Scalar] = []
        sounds.reserveCapacity(joined.count)
        for (place, letter) in joined.enumerated() {
            var letter = letter
            if letter == "Y" {
                let before = place == 0 ? "A" : joined[place - 1]
                let next = place + 1 < joined.count ? joined[place + 1] : " "
                // Yerbol is Ербол, and Lyazzat is Ләззат.
                if next == "E" || (next == "A" || next == "U") && !before.isVowel { continue }
                letter = "I"
            }
            // Doubled consonants are one, and so is the end of Дмитрий.
            if sounds.last != letter || letter.isVowel && letter != "I" { sounds.append(letter) }
        }
        return sounds
    }

    /// Replaces the second U of two syllables: Kazakh writes Тұрсын and Жүсіп, Russian documents Турсун and Жусуп.
    private static func unrounded(_ sounds: [Unicode.Scalar]) -> [Unicode.Scalar] {
        var key = sounds
        var isAfterU = false
        for (place, letter) in key.enumerated() where letter.isVowel {
            let isU = letter == "U"
            if isU && isAfterU { key[place] = "I" }
            isAfterU = isU && !isAfterU
        }
        return key
    }
}

extension [Unicode.Scalar] {
    /// Returns true if the letters end with these, and at least `least` letters stand before them.
    func ends(with ending: [Unicode.Scalar], after least: Int) -> Bool {
        count - ending.count >= least && self[(count - ending.count)...].elementsEqual(ending)
    }
}

/// Reads the letters of a name as the sounds of its wide keys.
private enum NameSounds {
    /// Returns one sign for each letter: its sound A–Z, or a small letter if the sound depends on the neighbours.
    /// Stress marks, apostrophes and other signs are left out.
    static func read(_ name: String) -> [Unicode.Scalar] {
        let name = Names.unmixed(name)
        guard name.unicodeScalars.contains(where: OldKazakhFonts.mayHaveDrawn) else {
            return Letters.read(name).map(sign)
        }
        // Fonts from before Unicode drew Kazakh letters at the codes of these letters.
        return name.unicodeScalars.flatMap { letter -> [Unicode.Scalar] in
            switch letter {
            case "ї", "Ї": ["i"]
            case "ј", "Ј": ["j"]
            case "ѕ", "Ѕ", "њ", "Њ": ["N"]
            case "љ", "Љ": ["U"]
            case "ћ", "Ћ": ["K"]
            default: Letters.read(String(letter)).map(sign)
            }
        }
    }

    private static func sign(of reading: Unicode.Scalar) -> Unicode.Scalar {
        switch reading {
        case "h", "x": reading
        case "o": "U"
        case "q", "х": "K"
        case "w": "V"
        case "a"..."z": Unicode.Scalar(UInt8(reading.value - 32))
        case "ж": "J"
        case "ц": "S"
        case "ч", "ш", "щ", "ç", "ş": "C"
        case "ы": "I"
        case "ю": "u"
        case "я": "a"
        case "ь": "b"
        default: reading
        }
    }

    /// Replaces letters that together have one sound, and letters whose sound depends on their neighbours.
    static func joined(_ letters: [Unicode.Scalar]) -> [Unicode.Scalar] {
        var sounds: [Unicode.Scalar] = []
        sounds.reserveCapacity(letters.count + 2)
        var at = 0
        func letter(_ place: Int) -> Unicode.Scalar { letters.indices.contains(place) ? letters[place] : " " }
        func add(_ sound: Unicode.Scalar, _ width: Int = 1) {
            sounds.append(sound)
            at += width
        }
        while at < letters.count {
            let before = sounds.last
            switch (letter(at), letter(at + 1)) {
            case ("D", "Z") where letter(at + 2) == "h": add("J", 3)
            case ("Z", "h"), ("D", "J"): add("J", 2)
            case ("S", "h"), ("C", "h"): add("C", 2)
            case ("G", "h"): add("G", 2)
            case ("P", "h"): add("F", 2)
            case ("T", "S"): add("S", 2)
            case ("N", "G"): add("N", letter(at + 2) == "h" ? 3 : 2)
            case ("h", _): add("K")
            // Alexandr is Александр, but Raxim is Рахим.
            case ("x", "A") where before == "E", ("x", "E") where before == "E":
                add("K", 0)
                add("S")
            case ("x", _): add("K")
            // Ляззат is Ләззат, Аян is Ayan, and Ильяс is Ілияс.
            case ("a", _), ("u", _):
                if before.map({ $0.isVowel || $0 == "Y" }) ?? true {
                    add("Y", 0)
                } else if letter(at - 1) == "b" {
                    add("I", 0)
                }
                add(letter(at) == "a" ? "A" : "U")
            case ("b", _): at += 1
            // Ї is Ukrainian after a vowel, and Ү in an old font elsewhere. Ј is Azerbaijani beside a vowel, otherwise
            // Ә.
            case ("i", _): add(before?.isVowel ?? false ? "I" : "U")
            case ("j", let next): add((before ?? next).isVowel ? "Y" : "A")
            case (let letter, _): add(letter)
            }
        }
        return sounds
    }
}

extension Unicode.Scalar {
    /// True for the vowels among the sounds A–Z of names.
    fileprivate var isVowel: Bool {
        switch self {
        case "A", "E", "I", "U": true
        default: false
        }
    }
}
