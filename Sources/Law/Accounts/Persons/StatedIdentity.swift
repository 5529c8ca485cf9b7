import Law

/// The facts of a card about who a person is, as keyed hashes. A store can compare and keep them, and reveals no name,
/// no number and no birth date.
package struct StatedIdentity: Hashable, Sendable {
    /// A surname, a first name or a father's name.
    package struct Word: Hashable, Comparable, Sendable {
        /// Hash of the key, which all usual spellings share.
        var key: UInt32
        /// Hash of the consonants (`Names.sound`).
        var sound: UInt16
        /// Hash of the first letter.
        var initial: UInt8
        /// Hashes of the texts of `Names.visitNearly`, ascending. Empty for a short name.
        var nearly: [UInt16]

        package static func < (left: Word, right: Word) -> Bool { left.key < right.key }

        /// True if the names differ by one wrong letter at most.
        func isNearly(_ other: Word) -> Bool { nearly.contains(where: other.nearly.contains) }
    }

    package struct Birth: Hashable, Comparable, Sendable {
        var day: UInt32
        var year: UInt16
        /// True for 1 January, which stands for an unknown birthday.
        var isFirstOfYear: Bool

        package static func < (left: Birth, right: Birth) -> Bool { left.day < right.day }
    }

    /// 64 bits, because 32 would give the same hash to thousands of persons.
    var number: UInt64?
    var papers: [UInt64]
    /// Hashes of the digits of the papers. They find a person, and join nobody.
    var paperDigits: [UInt64] = []
    var surnames: [Word]
    var names: [Word]
    /// Words of first names that have several.
    var nameParts: [Word]
    var fathers: [Word]
    var exact = ExactNames<UInt32>()
    var births: [Birth]
    var sex: UInt32?
    var citizenship: UInt32?
    var birthCountry: UInt32?
    /// The month of death, not hashed, because months are compared. The stored bytes mask it.
    package var death: UInt16?
    var isByOwnWords: Bool
    /// True if an official has decided that the card is about somebody else than it says. Then its facts do not count.
    package var isOfAnother = false

    /// - Parameter hash: a hash under the centre's search key. It is called some 40 times for a card.
    package init(_ facts: PersonFacts, hash: ([UInt8]) -> UInt64) {
        func code(_ domain: Domain, _ text: String?) -> UInt32? {
            text.map { UInt32(truncatingIfNeeded: domain.hash($0.utf8, hash)) }
        }
        func hashes(_ keys: [String]) -> [UInt32] { keys.compactMap { code(.exact, $0) }.sorted() }
        number = facts.number.map { Domain.number.hash($0.utf8, hash) }
        papers = facts.papers.map { Domain.paper.hash($0.utf8, hash) }.sorted()
        paperDigits = facts.paperDigits.map { Domain.digits.hash($0.utf8, hash) }.sorted()
        surnames = facts.surnames.map { Word($0, hash: hash) }.sorted()
        names = facts.names.map { Word($0, hash: hash) }.sorted()
        nameParts = facts.nameParts.map { Word($0, hash: hash) }.sorted()
        fathers = facts.fathers.map { Word($0, hash: hash) }.sorted()
        exact = ExactNames(
            surnames: hashes(facts.exact.surnames), names: hashes(facts.exact.names),
            fathers: hashes(facts.exact.fathers), marks: hashes(facts.exact.marks))
        births = facts.births.map { Birth($0, hash: hash) }.sorted()
        sex = code(.sex, facts.sex)
        citizenship = code(.country, facts.citizenship)
        birthCountry = code(.country, facts.birthCountry)
        death = facts.death?.month
        isByOwnWords = facts.isByOwnWords
    }

    /// Kinds of facts. Equal texts of different kinds have different hashes.
    fileprivate enum Domain: UInt8 {
        case number = 1
        case paper, word, sound, initial, nearly, day, year, sex, country, death, digits, exact

        func hash(_ text: some Sequence<UInt8>, _ hash: ([UInt8]) -> UInt64) -> UInt64 {
            var bytes: [UInt8] = []
            bytes.reserveCapacity(1 + text.underestimatedCount)
            bytes.append(rawValue)
            bytes.append(contentsOf: text)
            return hash(bytes)
        }
    }
}

extension StatedIdentity {
    /// True if a statement has no other facts than this one, as far as both have narrow keys.
    package func isEqualWhereKnown(to other: StatedIdentity) -> Bool {
        var own = self
        if exact.isEmpty || other.exact.isEmpty { (own.exact, own.paperDigits) = (other.exact, other.paperDigits) }
        return own == other
    }

    /// Returns the bits that hide the month of death in a row.
    ///
    /// - Parameter bytes: everything else in the row, so that persons who died in one month have different bits.
    static func mask(of bytes: some Sequence<UInt8>, hash: ([UInt8]) -> UInt64) -> UInt16 {
        UInt16(truncatingIfNeeded: Domain.death.hash(bytes, hash))
    }
}

extension StatedIdentity.Word {
    /// - Parameter key: a result of `Names.spell` or `Names.father`.
    init(_ key: String, hash: ([UInt8]) -> UInt64) {
        self.key = UInt32(truncatingIfNeeded: StatedIdentity.Domain.word.hash(key.utf8, hash))
        sound = UInt16(truncatingIfNeeded: StatedIdentity.Domain.sound.hash(Names.sound(ofKey: key).utf8, hash))
        initial = UInt8(truncatingIfNeeded: StatedIdentity.Domain.initial.hash(key.utf8.prefix(1), hash))
        var nearly: [UInt16] = []
        nearly.reserveCapacity(key.utf8.count + 1)
        Names.visitNearly(key, prefix: StatedIdentity.Domain.nearly.rawValue) {
            nearly.append(UInt16(truncatingIfNeeded: hash($0)))
        }
        nearly.sort()
        self.nearly = nearly
    }
}

extension StatedIdentity.Birth {
    init(_ day: Day, hash: ([UInt8]) -> UInt64) {
        self.day = Self.hash(of: day, hash)
        year = Self.hash(ofYear: day.civil.year, hash)
        isFirstOfYear = day.isFirstOfYear
    }

    static func hash(of day: Day, _ hash: ([UInt8]) -> UInt64) -> UInt32 {
        UInt32(truncatingIfNeeded: StatedIdentity.Domain.day.hash(day.text.utf8, hash))
    }

    static func hash(ofYear year: Int, _ hash: ([UInt8]) -> UInt64) -> UInt16 {
        UInt16(truncatingIfNeeded: StatedIdentity.Domain.year.hash(String(year).utf8, hash))
    }
}

/// A fact that two subjects can share, or several facts together. Subjects without a common tie are never compared.
package struct PersonTie: Hashable, Sendable {
    /// 16 bytes made of keyed hashes. They are not evenly spread.
    package let high: UInt64
    package let low: UInt64

    private static let number: UInt64 = 1
    private static let paper: UInt64 = 2
    private static let name: UInt64 = 3
    private static let father: UInt64 = 4

    static func number(_ number: UInt64) -> PersonTie { PersonTie(high: Self.number << 32, low: number) }

    static func paper(_ paper: UInt64) -> PersonTie { PersonTie(high: Self.paper << 32, low: paper) }

    /// Surname and first name in either order.
    static func name(_ surname: StatedIdentity.Word, _ name: StatedIdentity.Word, _ birth: StatedIdentity.Birth)
        -> PersonTie
    {
        let (first, second) = (min(surname.key, name.key), max(surname.key, name.key))
        return PersonTie(high: Self.name << 32 | UInt64(birth.day), low: UInt64(first) << 32 | UInt64(second))
    }

    static func father(_ father: StatedIdentity.Word, _ name: StatedIdentity.Word, _ birth: StatedIdentity.Birth)
        -> PersonTie
    {
        PersonTie(high: Self.father << 32 | UInt64(birth.day), low: UInt64(father.key) << 32 | UInt64(name.key))
    }

    /// True for a number or a paper. Such a tie holds only between subjects that can be the same person, because
    /// numbers and papers are often mistyped.
    var isOfPaper: Bool { high >> 32 <= Self.paper }
}

extension StatedIdentity {
    /// The keys of the store's index under which the subject is found.
    package var ties: [PersonTie] {
        guard !isOfAnother else { return [] }
        var ties = (number.map { [PersonTie.number($0)] } ?? []) + papers.map(PersonTie.paper)
        for birth in births {
            for name in names {
                if !birth.isFirstOfYear { ties += surnames.map { .name($0, name, birth) } }
                ties += fathers.map { .father($0, name, birth) }
            }
        }
        return Array(ties.prefix(Self.maxTies))
    }

    /// A card with many previous names could have hundreds. Almost all cards have two to five.
    private static let maxTies = 64
}
