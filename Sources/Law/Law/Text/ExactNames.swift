import Alphabets

// Narrow keys, by which persons without a shared number are joined. The centre stores hashes of these keys, so a change
// of a key needs a migration step that derives all subjects again.

extension Names {
    /// Returns a key that is equal only for names that are equal up to alphabet: Қасенов, КАСЕНОВ and Kasenov.
    /// It is empty for a word that is no name.
    ///
    /// The key is the name in plain Latin letters (BGN/PCGN), without accents, blanks and punctuation. A Kazakh letter
    /// reads like its Russian stand-in. Latin letters do not distinguish Е, Ё and Э, nor И, Й and Ы after a vowel, and
    /// have no soft sign. So the key cannot either, and `cyrillicMarks` does.
    package static func exact(_ name: String) -> String {
        let letters = transliterated(name)
        return isMissing(name, letters: letters) ? "" : text(withoutGlides(letters))
    }

    /// True if two names are equal up to alphabet.
    package static func areEqual(_ one: String, _ other: String) -> Bool {
        exact(one) == exact(other) && Set([one, other].compactMap(cyrillicMarks)).count < 2
    }

    /// Returns the letters of a Cyrillic name that `exact` merges with others. Two Cyrillic names are equal only if
    /// these letters are equal, too: Аида is not Айда, and Панков is not Паньков. Nil for a name in another alphabet.
    package static func cyrillicMarks(_ name: String) -> String? {
        let letters = unmixed(name).unicodeScalars.filter(Letters.isLetter).map { letter in
            ("А"..."Я").contains(letter) ? Unicode.Scalar(letter.value + 32) ?? letter : letter
        }
        guard letters.allSatisfy({ (0x400...0x52F).contains($0.value) }) else { return nil }
        var marks = String.UnicodeScalarView()
        for (place, letter) in letters.enumerated() {
            switch letter {
            case "э", "й", "ы", "ц", "щ": marks.append(letter)
            case "ь", "ъ":
                // Russian writes the Л of Kazakh names with a soft sign: Асель is Әсел.
                let isBeforeVowel = place + 1 < letters.count && "еёиоюя".unicodeScalars.contains(letters[place + 1])
                if isBeforeVowel || place == 0 || letters[place - 1] != "л" { marks.append("ь") }
            default: continue
            }
        }
        return String(marks)
    }

    /// Returns the narrow key of the father's name in a patronymic. Болатұлы, Болатович and Болатовна have the same.
    package static func exactFather(_ patronymic: String) -> String {
        var letters = transliterated(patronymic)
        guard !isMissing(patronymic, letters: letters) else { return "" }
        if let ending = exactEndings.first(where: { letters.ends(with: $0, after: 2) }) {
            letters.removeLast(ending.count)
        }
        var key = withoutGlides(letters)
        // Абаевич has lost the last letter of Абай.
        if key.count > 2, key.last == "i", isVowel(key[key.count - 2]) { key.removeLast() }
        return text(key)
    }

    /// Endings of patronymics. An ending stands before the shorter ones that it contains.
    private static let exactEndings =
        "inichna ovich evich ovna evna ichna uulu kyzy kizi gyzy gizi ogly ogli oglu ugly ugli uly uli"
        .split(separator: " ").map { Array($0.unicodeScalars) }

    private static func isMissing(_ name: String, letters: [Unicode.Scalar]) -> Bool {
        letters.isEmpty || missingLetters.contains(letters) && missing.contains(name.lowercased())
    }

    private static let missingLetters = Set(missing.map(transliterated))

    private static func transliterated(_ name: String) -> [Unicode.Scalar] {
        let readings = Letters.read(unmixed(name))
        var letters: [Unicode.Scalar] = []
        letters.reserveCapacity(readings.count + 4)
        for (place, reading) in readings.enumerated() {
            switch reading {
            // Қ is also written Q, and Ғ is also written Gh.
            case "q": letters.append("k")
            case "h" where letters.last == "g": continue
            case "a"..."z": letters.append(reading)
            case "ж": letters += "zh".unicodeScalars
            case "х": letters += "kh".unicodeScalars
            case "ц": letters += "ts".unicodeScalars
            case "ч": letters += "ch".unicodeScalars
            case "ш": letters += "sh".unicodeScalars
            case "щ": letters += "shch".unicodeScalars
            case "ю": letters += "yu".unicodeScalars
            case "я": letters += "ya".unicodeScalars
            case "ы": letters.append("y")
            case "ç": letters.append("c")
            case "ş": letters.append("s")
            // Васильев is Vasilyev, and not Василев.
            case "ь": if place + 1 < readings.count, readings[place + 1] == "e" { letters.append("y") }
            default: letters.append(reading)
            }
        }
        return letters
    }

    /// Replaces the Y that Latin spellings write in two ways: Yerbol and Erbol, Kayrat and Kairat.
    private static func withoutGlides(_ letters: [Unicode.Scalar]) -> [Unicode.Scalar] {
        var key: [Unicode.Scalar] = []
        key.reserveCapacity(letters.count)
        for (place, letter) in letters.enumerated() {
            let isAfterVowel = place > 0 && isVowel(letters[place - 1])
            let isBeforeE = place + 1 < letters.count && letters[place + 1] == "e"
            if letter == "y", isBeforeE, place == 0 || isAfterVowel { continue }
            key.append(letter == "y" && isAfterVowel ? "i" : letter)
        }
        return key
    }

    private static func isVowel(_ letter: Unicode.Scalar) -> Bool {
        switch letter {
        case "a", "e", "i", "o", "u", "y": true
        default: false
        }
    }
}
