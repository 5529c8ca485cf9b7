/// Finds names and numbers of persons in texts that officers typed freely, also in declined forms: Ахметовым, Әселдің.
///
/// No rule finds every name, so an officer reads the result before it is used.
package struct PersonMarks: Sendable {
    package enum Owner: String, Hashable, Sendable, CaseIterable {
        case person
        case other
    }

    /// Part of a text. All pieces together are the text.
    package struct Piece: Hashable, Sendable {
        package var text: String
        /// Owner of the name or number; nil for other words.
        package var owner: Owner?

        package init(_ text: String, _ owner: Owner? = nil) {
            self.text = text
            self.owner = owner
        }
    }

    private let person: Terms
    private let others: Terms

    /// - Parameters:
    ///   - person: identities whose data are to be marked as the person's.
    ///   - others: other identities that the same record describes.
    package init(person: [PartyIdentity], others: [PartyIdentity]) {
        self.person = Terms(person)
        self.others = Terms(others)
    }

    /// Divides a text at the names and numbers in it.
    package func pieces(of text: String) -> [Piece] {
        var words = words(in: text)
        giveSharedNames(in: &words)
        markInitials(in: &words)
        var pieces: [Piece] = []
        for word in words {
            if let last = pieces.last, last.owner == nil, word.owner == nil {
                pieces[pieces.count - 1].text += word.text
            } else {
                pieces.append(word)
            }
        }
        return pieces
    }

    /// Returns the text with `***` in place of the names and numbers of an owner.
    package static func cleaned(_ pieces: [Piece], hiding owner: Owner = .person) -> String {
        var text = ""
        for (place, piece) in pieces.enumerated() {
            guard piece.owner == owner else {
                // Surname, first name and initials become one mark.
                let isBetween =
                    piece.owner == nil && place > 0 && place + 1 < pieces.count
                    && pieces[place - 1].owner == owner && pieces[place + 1].owner == owner
                    && piece.text.allSatisfy(joinsNames)
                if !isBetween { text += piece.text }
                continue
            }
            if !text.hasSuffix(mark) { text += mark }
        }
        return text
    }

    private static let mark = "***"

    // MARK: Words

    private func words(in text: String) -> [Piece] {
        var words: [Piece] = []
        var rest = text[...]
        while let first = rest.first {
            guard first.isLetter || first.isNumber else {
                words.append(Piece(String(first)))
                rest = rest.dropFirst()
                continue
            }
            if let phrase = person.phrases.first(where: { rest.hasPrefix($0) }) {
                words.append(Piece(phrase, .person))
                rest = rest.dropFirst(phrase.count)
                continue
            }
            let word = rest.prefix { $0.isLetter || $0.isNumber }
            words.append(Piece(String(word), owner(of: String(word))))
            rest = rest[word.endIndex...]
        }
        return words
    }

    private func owner(of word: String) -> Owner? {
        if word.count == 12, word.allSatisfy(\.isNumber) { return person.numbers.contains(word) ? .person : .other }
        if isOfPerson(word) { return .person }
        if others.include(word) { return .other }
        return word.first?.isUppercase ?? false && Self.isPatronymic(word.lowercased()) ? .other : nil
    }

    /// Returns true if a word is a name or a number of the person.
    func isOfPerson(_ word: String) -> Bool { person.include(word) }

    /// Returns true if a text identifies the person: by a number, or by two names side by side, such as `Ахметов Е.`.
    /// A single name or a birth day can be anybody's.
    package func isPersonIdentified(in text: String) -> Bool {
        let pieces = pieces(of: text)
        return pieces.indices.contains { place in
            guard pieces[place].owner == .person else { return false }
            let first = pieces[place].text
            if first.count >= 6, first.contains(where: \.isNumber), first.allSatisfy({ $0.isLetter || $0.isNumber }) {
                return true
            }
            let next = pieces[(place + 1)...].first { !Self.canStandBetweenNames($0) }
            guard let next, next.owner == .person else { return false }
            return max(first.count, next.text.count) > 1 && person.fits(first) && person.fits(next.text)
        }
    }

    /// Returns true for spaces and points, and for a patronymic in another language: Ержан Маратұлы Ахметов.
    private static func canStandBetweenNames(_ piece: Piece) -> Bool {
        switch piece.owner {
        case nil: piece.text.allSatisfy(joinsNames)
        case .other: isPatronymic(piece.text.lowercased())
        case .person: false
        }
    }

    /// Returns true for characters between surname, first name and initials.
    private static func joinsNames(_ character: Character) -> Bool { [" ", ".", "-"].contains(character) }

    private static func isPatronymic(_ word: String) -> Bool {
        let letters = Array(word)
        return patronymics.contains { ending, longest in
            (0...longest).contains { tail in
                let start = letters.count - tail - ending.count
                return start >= 3 && letters[start..<start + ending.count].elementsEqual(ending)
            }
        }
    }

    /// Endings of patronymics, each with the number of letters that can follow in a declined form. Other words are like
    /// the female ones: Уголовное, Верховный, Деревня.
    private static let patronymics: [([Character], Int)] =
        ["ович", "евич", "ұлы", "улы", "қызы", "кызы"].map { (Array($0), 3) }
        + ["овна", "овны", "овне", "овну", "евна", "евны", "евне", "евну"].map { (Array($0), 0) }

    /// Gives names that the person shares with others to those whose own names stand beside them. Of two brothers,
    /// `Ахметов Асан` is not Ержан.
    private func giveSharedNames(in words: inout [Piece]) {
        var runs: [[Int]] = []
        for place in words.indices where words[place].owner != nil || Self.isInitial(place, in: words) {
            if let last = runs.last?.last, Self.areNeighbours(last, place, in: words) {
                runs[runs.count - 1].append(place)
            } else {
                runs.append([place])
            }
        }
        for run in runs {
            let owners = run.map { soleOwner(of: words[$0]) }
            guard owners.contains(.other), !owners.contains(.person) else { continue }
            for place in run where words[place].owner == .person { words[place].owner = .other }
        }
    }

    /// Returns the only owner of a name or an initial; nil if both the person and the others have it.
    private func soleOwner(of piece: Piece) -> Owner? {
        let isInitial = piece.owner == nil
        let isOfPerson = isInitial ? person.fits(piece.text) : piece.owner == .person
        let isOfOthers = isInitial ? others.fits(piece.text) : others.include(piece.text)
        return isOfPerson == isOfOthers ? nil : isOfPerson ? .person : .other
    }

    /// - Parameter place: of a word.
    private static func isInitial(_ place: Int, in words: [Piece]) -> Bool {
        let text = words[place].text
        return text.count == 1 && text.first?.isUppercase ?? false && place + 1 < words.count
            && words[place + 1].text == "."
    }

    /// True if only spaces, points and hyphens lie between two words.
    private static func areNeighbours(_ first: Int, _ second: Int, in words: [Piece]) -> Bool {
        second - first <= 4 && words[first + 1..<second].allSatisfy { $0.text.allSatisfy(joinsNames) }
    }

    /// Marks initials beside a name, and names beside initials: `Ахметов Е. М.`
    private func markInitials(in words: inout [Piece]) {
        let places = words.indices.filter { words[$0].text.first?.isLetter ?? false }
        let pairs = Array(zip(places, places.dropFirst())).filter { Self.areNeighbours($0.0, $0.1, in: words) }
        for (first, second) in pairs where words[second].owner == nil && Self.isInitial(second, in: words) {
            words[second].owner = words[first].owner
        }
        for (first, second) in pairs.reversed() where words[first].owner == nil && Self.isInitial(first, in: words) {
            words[first].owner = words[second].owner
        }
        for (first, second) in pairs {
            for (name, initial) in [(first, second), (second, first)]
            where words[name].owner == nil && words[initial].owner == nil && Self.isInitial(initial, in: words) {
                let text = words[name].text
                if text.count > 2, text.first?.isUppercase ?? false { words[name].owner = .other }
            }
        }
    }
}

/// The words of acts, which every node shows for ever.
extension PersonMarks {
    /// - Parameter persons: persons whom the act concerns. Their first names do not count: each can be anybody's, and
    ///   towns begin like some of them (Павел, Павлодар).
    package init(inActAbout persons: [PartyIdentity]) {
        var names = PartyIdentity(slot: 0, isEntity: false)
        names.previousNames = persons.flatMap(\.allNames).map { .init(surname: $0.surname, name: "", patronymic: "") }
        names.documentNumbers = persons.flatMap(\.papers)
        self.init(person: [names], others: [])
    }

    /// Returns true if a text names one of the persons, or anybody by twelve digits, a patronymic or initials.
    package func isAnybodyNamed(in text: String) -> Bool {
        pieces(of: text).contains { piece in
            // A short number on a card can be the number of any paper.
            piece.owner != nil && (piece.text.count >= 6 || !piece.text.contains(where: \.isNumber))
        }
    }
}

/// Terms for an index of texts. If `isPersonIdentified` is true, the text and the person share a term.
///
/// A term is a number, a date, or the first letters of two neighbouring words. Single names would select too many
/// texts. The centre stores hashes of these terms, so a change needs a migration step.
extension PersonMarks {
    /// Letters of a search key that all declined forms share.
    private static let prefixLetters = 3
    /// Greatest number of name prefixes in one search, which looks up each pair of them.
    private static let maxPrefixes = 1_000

    /// Terms of the person. Nil if an index cannot find every text, such as for a document number without a digit.
    package var indexTerms: Set<String>? {
        let prefixes = Set(person.names.map { String($0.prefix(Self.prefixLetters)) })
        guard prefixes.count <= Self.maxPrefixes, person.phrases.allSatisfy({ Self.isDate($0[...]) }),
            person.numbers.allSatisfy({ $0.isEmpty || $0.contains(where: \.isNumber) })
        else { return nil }
        var terms = person.numbers.union(person.phrases).union(prefixes)
        for second in prefixes.union(person.initials.map { String($0) }) {
            for first in prefixes { terms.insert(Self.pair(first, second)) }
        }
        return terms
    }

    /// Returns the terms of a text; nil if it has more than `limit`.
    package static func indexTerms(of text: String, limit: Int) -> Set<String>? {
        var terms: Set<String> = []
        // Prefixes of the earlier words that can form a name with the next word.
        var neighbours: Set<String> = []
        var end = text.startIndex
        for word in text.split(whereSeparator: { !$0.isLetter && !$0.isNumber }) {
            if !text[end..<word.startIndex].allSatisfy(joinsNames) { neighbours = [] }
            end = word.endIndex
            let isCapital = word.first?.isUppercase ?? false
            let letters = word.count == 1 ? 1 : prefixLetters
            let keys = Terms.keys(of: String(word)).filter { $0.utf8.count >= (isCapital ? min(letters, 2) : 4) }
            let prefixes = Set(keys.map { String($0.prefix(letters)) })
            if word.contains(where: \.isNumber) {
                terms.insert(SearchTerm.compact(String(word)))
                // A name that runs into digits counts as a number.
                if word.count >= 6 { terms.formUnion(prefixes) }
                let date = text[word.startIndex...].prefix(10)
                if isDate(date) { terms.insert(String(date)) }
            }
            for first in neighbours {
                for second in prefixes { terms.insert(pair(first, second)) }
            }
            guard terms.count <= limit else { return nil }
            neighbours = isCapital && isPatronymic(word.lowercased()) ? neighbours.union(prefixes) : prefixes
        }
        return terms
    }

    private static func pair(_ first: String, _ second: String) -> String {
        min(first, second) + " " + max(first, second)
    }

    private static func isDate(_ text: Substring) -> Bool {
        ["0000-00-00", "00.00.0000"].contains(String(text.map { $0.isNumber ? Character("0") : $0 }))
    }
}

/// Names, numbers and dates that identify persons.
private struct Terms: Sendable {
    /// IIN, BIN and numbers of documents.
    var numbers: Set<String> = []
    /// Birth days as people write them.
    var phrases: [String] = []
    /// Search keys of names, and their beginnings that all declined forms share.
    private(set) var names: Set<String> = []
    private var stems: Set<String> = []
    /// First letters of the search keys of first names and patronymics.
    private(set) var initials: Set<Character> = []

    /// Longest ending after a stem: Ахметов-тардың.
    private static let endingMost = 7

    init(_ identities: [PartyIdentity]) {
        for identity in identities {
            numbers.formUnion([identity.iin, identity.bin].compactMap(\.self))
            numbers.formUnion(identity.documentNumbers.map(SearchTerm.compact))
            if let birth = identity.birthDay {
                let parts = birth.text.split(separator: "-").map(String.init)
                phrases += [birth.text, parts.reversed().joined(separator: ".")]
            }
            for name in identity.allNames {
                for text in [name.surname, name.name, name.patronymic] { add(text, leastLetters: 2) }
                for text in [name.name, name.patronymic] { initials.formUnion(Self.keys(of: text).compactMap(\.first)) }
            }
            // Short words of an organisation's name are its legal form.
            for name in identity.entityNames { add(name, leastLetters: 5) }
        }
    }

    private mutating func add(_ name: String, leastLetters: Int) {
        for word in name.split(whereSeparator: { !$0.isLetter && !$0.isNumber }) where word.count >= leastLetters {
            for key in Self.keys(of: String(word)) where key.utf8.count >= 2 { add(key: key) }
        }
    }

    private mutating func add(key: String) {
        names.insert(key)
        var stem = key[...]
        while let last = stem.last, "AEIOU".contains(last) { stem = stem.dropLast() }
        // Цой and Абай keep their last sound in Цоя and Абая.
        if stem.utf8.count < 3, ["AI", "EI", "OI", "UI"].contains(key.suffix(2)) { stem = key[...] }
        guard stem.utf8.count >= 3 else { return }
        stems.insert(String(stem))
        // Павел loses a vowel in Павла.
        if stem.utf8.count >= 5, stem.dropLast().last == "E", let last = stem.last {
            stems.insert(String(stem.dropLast(2)) + String(last))
        }
    }

    /// Returns the search keys of a word, also for other spellings of a name: Yerzhan for Ержан.
    static func keys(of word: String) -> Set<String> {
        let key = Names.fold(word)
        return NameSpellings.hasSeveral(word) ? Set([key] + NameSpellings.keys(of: word)) : [key]
    }

    /// Returns true if a word is one of the names or numbers.
    func include(_ word: String) -> Bool {
        let isCapital = word.first?.isUppercase ?? false
        return numbers.contains(SearchTerm.compact(word))
            || Self.keys(of: word).contains { hasName($0, isCapital: isCapital) }
    }

    /// Returns false for an initial of somebody else.
    func fits(_ word: String) -> Bool {
        word.count > 1 || !initials.isDisjoint(with: Self.keys(of: word).compactMap(\.first))
    }

    /// - Parameter isCapital: true if the word begins with a capital letter. Short words without one are rarely names.
    private func hasName(_ key: String, isCapital: Bool) -> Bool {
        let length = key.utf8.count
        if names.contains(key) { return isCapital || length >= 4 }
        guard length >= 3 else { return false }
        for tail in 0...min(Self.endingMost, length - 3) where isCapital || length - tail >= 5 {
            if stems.contains(String(key.dropLast(tail))) { return true }
        }
        return false
    }
}
