package import Law

/// The facts of one card about who a person is, in the form in which persons are compared. They exist only in memory,
/// while blocks are open.
package struct PersonFacts: Hashable, Sendable {
    package var number: String?
    /// Narrow keys of the papers, and their written forms where these differ. A filler has none.
    package var papers: [String]
    /// The papers as they are written (`PaperNumber.written`).
    package var writtenPapers: [String]
    /// Wide keys of the papers (`PaperNumber.digits`), also of fillers.
    package var paperDigits: [String]
    /// Keys (`Names.spell`) of the present and previous surnames, and of the halves of joint ones.
    package var surnames: [String]
    package var names: [String]
    /// Keys of the words of first names that have several: Мохаммад Реза. Cards often state only one of them.
    package var nameParts: [String]
    /// Keys (`Names.father`) of the fathers' names.
    package var fathers: [String]
    var exact = ExactNames<String>()
    package var births: [Day]
    package var sex: String?
    package var citizenship: String?
    package var birthCountry: String?
    package var death: Day?
    /// True if the person's own words are the only source, and the card states neither a number nor a paper.
    package var isByOwnWords: Bool

    /// The largest number of values of one fact. Further previous names and papers do not count.
    static let maxValues = 8

    /// Returns nil for an organisation, which its BIN identifies.
    package init?(_ party: PartyIdentity) {
        guard !party.isEntity else { return nil }
        number = party.ownNumber
        writtenPapers = Self.first(party.documentNumbers.compactMap(PaperNumber.written))
        let numbers = party.documentNumbers.compactMap { text in PaperNumber(text).map { (text: text, number: $0) } }
        let identifying = numbers.filter { !$0.number.isFiller }
        let written = Self.first(identifying.compactMap { PaperNumber.written($0.text) })
        papers = Self.values([Self.first(identifying.map(\.number.key)) + written])
        paperDigits = Self.first(numbers.map(\.number.digits))
        var (surnames, names, fathers): ([[String]], [[String]], [[String]]) = ([], [], [])
        var nameParts: [[String]] = []
        var exact: [ExactNames<String>] = []
        var (surnameMarks, nameMarks): ([[String]], [[String]]) = ([], [])
        for name in (party.name.map { [$0] } ?? []) + party.previousNames {
            let (first, patronymic) = Self.parts(of: name)
            surnames.append(Self.surnames(name.surname, besides: [first, patronymic]))
            let own = Self.key(first, Names.spell)
            names.append(own)
            nameParts.append(own.isEmpty ? [] : Self.parts(of: first))
            fathers.append(Self.key(patronymic, Names.father))
            let texts = Self.texts(ofSurname: name.surname, besides: [first, patronymic])
            surnameMarks.append(Self.marks(texts[texts.count - 1]))
            nameMarks.append(Self.marks(first))
            exact.append(
                ExactNames(
                    surnames: texts.map(Names.exact).filter { !$0.isEmpty },
                    names: Self.key(first, Names.exact), fathers: Self.key(patronymic, Names.exactFather)))
        }
        // A previous name often has only a surname, which goes with the present first name.
        let firstMarks = Self.values(nameMarks)
        let marks = Self.values(surnameMarks).flatMap { own in firstMarks.map { min(own, $0) + "|" + max(own, $0) } }
        self.exact = ExactNames(
            surnames: Self.values(exact.map(\.surnames)), names: Self.values(exact.map(\.names)),
            fathers: Self.values(exact.map(\.fathers)), marks: Self.first(marks))
        self.surnames = Self.values(surnames)
        self.names = Self.values(names)
        self.nameParts = Self.values(nameParts)
        self.fathers = Self.values(fathers)
        births = Self.values([party.birthDay.map { [$0] } ?? [], party.previousBirthDays])
        sex = party.sex == "U" ? nil : party.sex
        citizenship = party.citizenship
        birthCountry = party.birthCountry
        death = party.deathDay
        isByOwnWords = party.isUnproven && number == nil && papers.isEmpty
    }

    /// Returns first name and patronymic. Some offices write both into the field of the first name, or the whole name
    /// into that of the surname, too.
    static func parts(of name: PartyIdentity.Name) -> (first: String, patronymic: String) {
        if Names.hasWord(name.patronymic) { return (name.name, name.patronymic) }
        if let divided = dividedBeforePatronymic(name.name, words: 2) { return divided }
        // A card without a first name is compared by all words of its surname. With a patronymic, strangers would fit.
        let whole = Names.hasWord(name.name) ? dividedBeforePatronymic(name.surname, words: 3) : nil
        return (name.name, whole?.patronymic ?? name.patronymic)
    }

    /// Divides a text with at least this number of words, if the last one is a patronymic.
    private static func dividedBeforePatronymic(
        _ text: String, words least: Int
    ) -> (first: String, patronymic: String)? {
        guard text.utf8.contains(UInt8(ascii: " ")) else { return nil }
        let words = text.split(separator: " ").map(String.init)
        guard words.count >= least, Names.isPatronymic(words[words.count - 1]) else { return nil }
        return (words.dropLast().joined(separator: " "), words[words.count - 1])
    }

    private static func marks(_ text: String) -> [String] {
        Names.hasWord(text) ? Names.cyrillicMarks(text).map { [$0] } ?? [] : []
    }

    /// Returns the key of a name, or nothing for a missing name and for initials.
    private static func key(_ text: String, _ key: (String) -> String) -> [String] {
        guard Names.hasWord(text) else { return [] }
        let found = key(text)
        return found.isEmpty ? [] : [found]
    }

    /// Returns the keys of a surname and of its parts: the halves of a joint surname, or a whole name in one field.
    ///
    /// - Parameter others: first name and patronymic. Some offices write them into the field of the surname, too, and
    ///   strangers would share them as a surname.
    private static func surnames(_ text: String, besides others: [String]) -> [String] {
        let whole = Names.spell(text)
        guard !whole.isEmpty else { return [] }
        let halves = parts(of: text)
        let known: [String] = halves.isEmpty ? [] : others.flatMap { [Names.spell($0)] + parts(of: $0) }
        return [whole] + halves.filter { !known.contains($0) }
    }

    /// Returns a surname as it is, and without the other names if its field repeats them. A half of a joint surname is
    /// another name.
    private static func texts(ofSurname text: String, besides others: [String]) -> [String] {
        var texts = [text]
        if text.utf8.contains(UInt8(ascii: " ")) {
            let known = others.flatMap { $0.split(separator: " ") }.map { Names.spell(String($0)) }
            texts.append(
                text.split(separator: " ").filter { !known.contains(Names.spell(String($0))) }.joined(separator: " "))
        }
        return texts
    }

    private static func first(_ values: [String]) -> [String] {
        values.count < 2 ? values : Array(Set(values).sorted().prefix(maxValues))
    }

    /// Returns the keys of the words of a text; nothing for a single word.
    private static func parts(of text: String) -> [String] {
        guard text.utf8.contains(where: { $0 == UInt8(ascii: "-") || $0 == UInt8(ascii: " ") }) else { return [] }
        let words = text.split { $0 == "-" || $0 == " " }.map(String.init)
        guard words.count > 1 else { return [] }
        return words.filter { !$0.contains(".") && !particles.contains($0.lowercased()) }.prefix(maxValues - 1)
            .map(Names.spell).filter { !$0.isEmpty }
    }

    /// Parts that many surnames have in common, such as the Arabic article, or the word for a son in Бакыт уулу.
    /// Strangers would share them as a surname.
    static let particles: Set = [
        "аль", "эль", "ал", "эл", "ас", "аш", "ар", "ад", "аз", "ат", "абу", "абд", "абдул", "бен", "бин", "ибн", "де",
        "ла", "фон", "заде", "зода", "оглы", "оглу", "угли", "кызы", "al", "el", "as", "ash", "ar", "ad", "az", "at",
        "abu", "abd", "abdul", "ben", "bin", "ibn", "de", "la", "von", "zade", "zoda", "ogly", "oglu", "ugli", "kyzy",
        "тер", "уулу", "ұлы", "улы", "оғлы", "ўғли", "қызы", "гызы", "қизи", "кизи", "ter", "uulu", "uly", "ulu",
        "oğlu", "qyzy", "qızı", "gyzy", "qizi",
    ]

    /// Returns the values in ascending order. The first array has the present ones. Of the others, which have no order
    /// of their own, as many follow as there is room for.
    private static func values<Value: Hashable & Comparable>(_ values: [[Value]]) -> [Value] {
        let isOne = values.reduce(0) { $0 + $1.count } < 2
        if isOne { return Array(values.joined()) }
        let present = Set(values.first ?? [])
        let previous = Set(values.dropFirst().joined()).subtracting(present)
        return (Array(present) + previous.sorted().prefix(max(0, maxValues - present.count))).sorted()
    }
}

extension PersonFacts {
    /// True if all cards with exactly these facts are about one person, so that they share a subject.
    ///
    /// The rules must be able to join two such cards. Otherwise all cards about an unknown "Иванов Иван" would be one
    /// person. Each card without enough facts has its own subject.
    package var areEnough: Bool {
        if number != nil { return true }
        guard !surnames.isEmpty, !names.isEmpty else { return false }
        return births.contains { !$0.isFirstOfYear } || !births.isEmpty && !fathers.isEmpty
    }

    /// Returns the wide keys as bytes. With `StatedIdentity.narrowKeys`, they identify the subject of a card. The store
    /// keeps only a keyed hash of both (`core`).
    ///
    /// - Parameter owner: empty for a subject that all cards with these facts share. Otherwise it names what the
    ///   subject belongs to: the card if the facts are not enough (`areEnough`), or the act of an official that gave
    ///   the card a subject of its own.
    package func core(of owner: [UInt8] = []) -> [UInt8] {
        var core: [UInt8] = []
        core.reserveCapacity(192 + owner.count)
        for list in [writtenPapers, surnames, names, nameParts, fathers, births.map(\.text)] {
            for (place, text) in list.enumerated() {
                if place > 0 { core.append(UInt8(ascii: "|")) }
                core.append(contentsOf: text.utf8)
            }
            core.append(UInt8(ascii: "\n"))
        }
        for text in [number, sex, citizenship, birthCountry, death.map { String($0.month) }] {
            if let text { core.append(contentsOf: text.utf8) }
            core.append(UInt8(ascii: "\n"))
        }
        core.append(isByOwnWords ? UInt8(ascii: "1") : UInt8(ascii: "0"))
        core.append(0)
        core.append(contentsOf: owner)
        return core
    }
}

extension Day {
    /// True for 1 January, which stands for an unknown birthday.
    var isFirstOfYear: Bool { civil.month == 1 && civil.day == 1 }

    /// Months since January 1800. Deaths and events are compared by months, because papers about a death are often
    /// written some days after it.
    var month: UInt16 { UInt16(clamping: (civil.year - 1800) * 12 + civil.month) }
}
