import Law

/// The words of all names of a statement, each in its place of the name.
struct PlainName: Sendable {
    enum Place: UInt8, Sendable { case surname, name, patronymic }

    struct Term: Sendable {
        var word: PlainWord
        var place: Place
        /// True for one of several words in a field.
        var isPart: Bool
    }

    /// Different words that count in one place, so that no card makes a comparison slow.
    static let maxTerms = 32
    /// Words of a whole name that are tried as the first name.
    private static let maxWordsOfWholeName = 10

    private(set) var terms: [Term] = []

    /// Returns the ways to divide the names into their places. The first one follows the fields. Others exist if the
    /// surname's field can hold a whole name.
    ///
    /// - Parameter names: the present name, if there is one, comes first.
    static func divisions(of names: [PartyIdentity.Name]) -> [PlainName] {
        let undivided = names.filter { !isWord($0.name) }.prefix(2).flatMap(divided)
        return [PlainName(names)] + undivided.map { PlainName([$0]) }
    }

    /// Returns a whole name in either order, and with a first name of several words.
    private static func divided(_ name: PartyIdentity.Name) -> [PartyIdentity.Name] {
        var words: [String] = []
        for word in name.surname.split(whereSeparator: { $0 == "." || isSeparator($0) }).map(String.init) {
            // Бакыт уулу is one surname, and Али оглы one patronymic.
            if !words.isEmpty, isParticle(word), Names.isPatronymic(words[words.count - 1] + word) {
                words[words.count - 1] += " " + word
            } else if isWord(word) {
                words.append(word)
            }
        }
        // Chinese and Korean names have no blanks, and begin with a surname of one character.
        if let only = words.first, words.count == 1, only.count > 1, only.unicodeScalars.allSatisfy(\.isSyllable) {
            words = [String(only.prefix(1)), String(only.dropFirst())]
        }
        guard let first = words.first, let last = words.last, words.count > 1 else { return [] }
        func whole(_ surname: String, _ given: ArraySlice<String>, _ father: String) -> PartyIdentity.Name {
            PartyIdentity.Name(surname: surname, name: given.joined(separator: " "), patronymic: father)
        }
        let plain = whole(first, words.dropFirst(), name.patronymic)
        guard words.count > 2 else { return [plain] }
        let middle = words.dropFirst().dropLast()
        return [
            plain, whole(last, words.dropLast(), name.patronymic), whole(first, middle, last),
            whole(last, words.prefix(1), middle.joined(separator: " ")),
        ] + withExtraWords(Array(words.prefix(maxWordsOfWholeName)), patronymic: name.patronymic)
    }

    /// Returns each word as the first name, with the others as parts of the surname. So a title, a former surname or
    /// an alias hides no word that agrees. A part is never exact, so these divisions identify no person.
    private static func withExtraWords(_ words: [String], patronymic: String) -> [PartyIdentity.Name] {
        let last = isWord(patronymic) ? nil : words.indices.dropFirst().last { Names.isPatronymic(words[$0]) }
        return words.indices.filter { $0 != last && !isParticle(words[$0]) }.compactMap { given in
            // Before the first name, such a word is a surname: Рабинович.
            let father = last.flatMap { $0 > given ? $0 : nil }
            let rest = words.indices.filter { $0 != given && $0 != father }.map { words[$0] }
            guard rest.count > 1 else { return nil }
            return PartyIdentity.Name(
                surname: rest.joined(separator: " "), name: words[given],
                patronymic: father.map { words[$0] } ?? patronymic)
        }
    }

    private init(_ names: [PartyIdentity.Name]) {
        for name in names {
            let (first, patronymic) = PersonFacts.parts(of: name)
            add(name.surname, as: .surname, besides: [first, patronymic])
            if Self.isWord(first) { add(first, as: .name) }
            guard Self.isWord(patronymic) else { continue }
            add(patronymic, as: .patronymic)
            // The second half of a first name is often entered as the patronymic: Ван Сяо Мин.
            if Self.isWord(first), !Names.isPatronymic(patronymic), !Names.isMissing(patronymic) {
                insert(first + " " + patronymic, as: .name, isPart: true)
            }
        }
    }

    /// - Parameter others: other fields of the name. Some offices repeat them in the surname's field, and strangers
    ///   would share them as a surname.
    private mutating func add(_ text: String, as place: Place, besides others: [String] = []) {
        guard insert(text, as: place, isPart: false) else { return }
        let parts = Self.parts(of: text)
        guard !parts.isEmpty else { return }
        let known = others.flatMap { [$0] + Self.parts(of: $0) }.compactMap { PlainWord.word($0)?.spelling }
        for part in parts where !(PlainWord.word(part).map { known.contains($0.spelling) } ?? true) {
            insert(part, as: place, isPart: true)
        }
    }

    /// Returns false if the text is no name.
    @discardableResult
    private mutating func insert(_ text: String, as place: Place, isPart: Bool) -> Bool {
        guard let word = PlainWord.word(text, isPatronymic: place == .patronymic) else { return false }
        if let known = terms.firstIndex(where: { $0.word === word && $0.place == place }) {
            terms[known].isPart = terms[known].isPart && isPart
        } else if terms.count(where: { $0.place == place }) < Self.maxTerms {
            terms.append(Term(word: word, place: place, isPart: isPart))
        }
        return true
    }

    /// Returns the words of a text without initials and particles; nothing for a single word.
    private static func parts(of text: String) -> [String] {
        guard text.utf8.contains(where: { $0 < UInt8(ascii: "A") }) else { return [] }
        let words = text.split { $0 == "-" || isSeparator($0) }.map(String.init)
        return words.count > 1 ? words.filter { !$0.contains(".") && !isParticle($0) }.prefix(maxTerms).map(\.self) : []
    }

    private static func isSeparator(_ sign: Character) -> Bool { sign.isWhitespace || ",;/()".contains(sign) }

    private static func isParticle(_ word: String) -> Bool { PersonFacts.particles.contains(word.lowercased()) }

    /// True if the text has more than initials.
    static func isWord(_ text: String) -> Bool {
        Names.hasWord(text) || text.unicodeScalars.contains(where: \.isSyllable)
    }

    /// True if two words have a related word in any place of another name.
    func hasTwoWords(relatedTo other: PlainName) -> Bool {
        var missing = 2
        for place in terms.indices where missing > 0 && terms.count - place >= missing {
            if other.terms.contains(where: { terms[place].word.isRelated(to: $0.word) }) { missing -= 1 }
        }
        return missing == 0
    }

    func has(_ place: Place) -> Bool { terms.contains { $0.place == place } }

    /// Compares the words in one place with those in a place of another name. Returns nil if one name has none there.
    func likeness(of place: Place, to other: PlainName, in otherPlace: Place) -> WordLikeness? {
        var best: WordLikeness?
        for own in terms where own.place == place {
            for theirs in other.terms where theirs.place == otherPlace {
                var likeness = own.word.likeness(to: theirs.word)
                // Мохаммад can be Мохаммад Реза, but Мохаммад Али is his brother.
                let parts =
                    (own.isPart && place != .surname ? 1 : 0) + (theirs.isPart && otherPlace != .surname ? 1 : 0)
                if parts > 0 {
                    let most = parts == 1 ? WordLikeness.same - 1 : WordLikeness.weak
                    (likeness.percent, likeness.anchored) = (min(likeness.percent, most), min(likeness.anchored, most))
                }
                if own.isPart || theirs.isPart { likeness.isExact = false }
                if best == nil { best = likeness } else { best?.improve(by: likeness) }
            }
        }
        return best
    }

    /// Returns the `PlainWord.initials` of all words in a place.
    func initials(in place: Place) -> UInt64 { terms.reduce(0) { $1.place == place ? $0 | $1.word.initials : $0 } }
}

extension Unicode.Scalar {
    /// True for a Chinese character and for a Korean syllable. One of them can be a whole word.
    var isSyllable: Bool { value >= 0x3400 && properties.isIdeographic || (0xAC00...0xD7A3).contains(value) }
}
