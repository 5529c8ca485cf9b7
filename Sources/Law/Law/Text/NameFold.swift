import Alphabets

/// A set of rules that turns names into search keys. Changed rules get a new number, because an index stores by which
/// rules it was made.
package enum NameFold: Int, Hashable, Sendable {
    /// The key (`Names.fold`) of the name as written.
    case letters = 1
    /// Also the keys of other readings: look-alike letters changed to the alphabet of the word, and letters of old
    /// Kazakh fonts.
    case lookAlikes = 2
    /// Also the keys for spellings of Kazakh names in Russian documents and in Latin letters.
    case spellings = 3

    package static let newest = NameFold.spellings
}

extension Names {
    /// The largest number of further search keys of one name.
    private static let maxKeys = 12

    /// Returns the search keys that the newest fold adds to `key(surname:name:)`. Many names have none.
    package static func otherKeys(surname: String, name: String) -> [String] {
        otherKeys(surname: surname, name: name, than: key(surname: surname, name: name))
    }

    /// - Parameter own: `key(surname:name:)` of the name.
    static func otherKeys(surname: String, name: String, than own: String) -> [String] {
        let (surname, name) = (Alphabets.composed(surname), Alphabets.composed(name))
        let isAmbiguous = isAmbiguous(surname) || isAmbiguous(name)
        guard isAmbiguous || NameSpellings.hasSeveral(surname) || NameSpellings.hasSeveral(name) else { return [] }
        var keys: [String] = []
        func add(_ key: String) {
            if key != own, !keys.contains(key), keys.count < maxKeys { keys.append(key) }
        }
        for (surname, name) in isAmbiguous ? readings(surname: surname, name: name) : [(surname, name)] {
            if isAmbiguous { add(key(surname: surname, name: name)) }
            let names = NameSpellings.keys(of: name)
            for surname in NameSpellings.keys(of: surname) {
                for name in names { add(surname + "|" + name) }
            }
        }
        return keys
    }

    /// Returns the readings of a name with letters of two alphabets or of an old font.
    private static func readings(surname: String, name: String) -> [(String, String)] {
        let (surnames, names) = (OldKazakhFonts.readings(of: surname), OldKazakhFonts.readings(of: name))
        var texts = [(surname, name)]
        // Surname and name were typed with the same font, so their readings are paired.
        for place in 0..<max(surnames.count, names.count) {
            let read = surnames.isEmpty ? surname : surnames[min(place, surnames.count - 1)]
            texts.append((read, names.isEmpty ? name : names[min(place, names.count - 1)]))
        }
        return texts.map { (LookAlikes.unified($0.0), LookAlikes.unified($0.1)) }
    }

    /// Returns true if a name can have another reading.
    private static func isAmbiguous(_ name: String) -> Bool {
        var hasLatin = false
        var hasCyrillic = false
        for scalar in name.unicodeScalars {
            switch scalar.value {
            case 0x30...0x39: return true
            case 0x41...0x5A, 0x61...0x7A: hasLatin = true
            case 0x400...0x52F:
                hasCyrillic = true
                if OldKazakhFonts.mayHaveDrawn(scalar) { return true }
            default: continue
            }
            if hasLatin && hasCyrillic { return true }
        }
        return false
    }
}
