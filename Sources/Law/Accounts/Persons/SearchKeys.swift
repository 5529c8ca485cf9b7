import Law

/// Keys of the index that a search looks up together.
struct SearchKeySet: Hashable {
    var keys: [PersonTie]
    /// The number of these keys that a subject must have to be compared: 1 or 2.
    var least: Int
    /// False if the keys only serve to find persons with an open entry who fit despite a mistake.
    var isListed: Bool
    /// Sound that a subject must have in two words to be compared.
    var repeatedSound: UInt16?

    init(_ keys: [PersonTie], least: Int = 1, isListed: Bool = true, repeatedSound: UInt16? = nil) {
        self.keys = keys
        self.least = least
        self.isListed = isListed
        self.repeatedSound = repeatedSound
    }
}

/// Keys under which a search finds a subject by any two facts: a word of the name and the birth date, or two words.
///
/// Words are compared by their sound, in any place of the name. So joint surnames, exchanged names, former names and
/// other spellings need no rules of their own. Such keys only find: `SoughtPerson` compares those who were found.
extension StatedIdentity {
    /// Keys of a word and the birth date. They have few bearers, so a search tries them first.
    package var datedKeys: [PersonTie] { datedKeys(on: births.map(\.day)) }

    /// - Parameter days: hashes of birth dates.
    func datedKeys(on days: [UInt32]) -> [PersonTie] {
        let sounds = sounds
        return days.flatMap { day in sounds.map { Self.key($0, on: day) } }
    }

    /// Keys of the only word beside every other one. The index has no key of a single word, and a sound has 16 bits, so
    /// these keys find all bearers of a surname.
    var keysBesideAnyWord: [PersonTie] {
        guard let own = sounds.first else { return [] }
        return (0...UInt16.max).map { Self.key(min(own, $0), max(own, $0), in: Self.wordKey) }
    }

    /// Sounds of more than one word, as in Ахметов Ахмет. `wordKeys` and `datedKeys` treat such words as one.
    var repeatedSounds: [UInt16] { sounds(inAtLeast: 2) }

    /// Keys of two words with the same sound.
    package var repeatedWordKeys: [PersonTie] { repeatedSounds.map { Self.key($0, $0, in: Self.repeatedKey) } }

    /// The part of `searchKeys` that stands for two words with the same sound.
    package var repeatedSoundKeys: [PersonTie] { repeatedWordKeys + (hasBirth ? [] : undatedRepeatedKeys) }

    private var undatedRepeatedKeys: [PersonTie] {
        repeatedSounds.map { Self.key($0, $0, in: Self.undatedRepeatedKey) }
    }

    /// Returns the sets that find subjects by two words with the same sound.
    ///
    /// - Parameter nearBirths: hashes of the birth dates that fit with a mistake, or of all days of a year.
    func keysOfRepeatedSounds(nearBirths: Set<UInt32>, hasYear: Bool) -> [SearchKeySet] {
        let repeated = repeatedSounds
        if repeated.isEmpty { return [] }
        guard hasBirth || hasYear else { return [SearchKeySet(repeatedWordKeys)] }
        let near = repeated.map { sound in
            SearchKeySet(nearBirths.sorted().map { Self.key(sound, on: $0) }, isListed: hasYear, repeatedSound: sound)
        }
        // Three equal words fit despite another birth date. They share two keys, or one if all have the same sound.
        return near + [
            SearchKeySet(undatedRepeatedKeys),
            SearchKeySet(wordCount > 1 ? wordKeys + repeatedWordKeys : [], least: 2, isListed: false),
            SearchKeySet(sounds(inAtLeast: 3).map { Self.key($0, $0, in: Self.repeatedKey) }, isListed: false),
        ]
    }

    private func sounds(inAtLeast count: Int) -> [UInt16] {
        let words = words
        return sounds.filter { sound in words.count { $0.sound == sound } >= count }
    }

    /// The number of words of the name by which the index finds the subject.
    var wordCount: Int { sounds.count }

    /// Keys of two words. A single name is a pair of its own.
    package var wordKeys: [PersonTie] { pairs(in: Self.wordKey) }

    /// Keys of two words that lead only to persons whose cards state no birth date. A question with a birth date asks
    /// for them, too: otherwise a namesake with this date would hide them.
    package var undatedKeys: [PersonTie] { pairs(in: Self.undatedKey) }

    /// Keys under which the index has the subject.
    package var searchKeys: [PersonTie] {
        datedKeys + wordKeys + (hasBirth ? [] : undatedKeys) + repeatedSoundKeys + birthKeys + paperDigitKeys
    }

    /// Keys of the present and previous birth dates alone. They find the cards to compare with a name by distance.
    package var birthKeys: [PersonTie] { births.map { PersonTie(high: Self.birthKey << 32, low: UInt64($0.day)) } }

    /// Keys of the digits of the papers, in any series and state.
    package var paperDigitKeys: [PersonTie] { paperDigits.map { PersonTie(high: Self.digitsKey << 32, low: $0) } }

    /// Keys by which an office finds a surname alone.
    var surnameKeys: [PersonTie] { surnames.map { PersonTie(high: Self.surnameKey << 32, low: UInt64($0.key)) } }

    /// Keys of single facts. An office indexes each document alone, and a correction may state only one fact.
    var correctionKeys: [PersonTie] {
        (sounds.map(UInt64.init) + births.map { UInt64($0.day) << 16 }).map {
            PersonTie(high: Self.correctionKey << 32, low: $0)
        }
    }

    package var hasBirth: Bool { !births.isEmpty }

    private func pairs(in domain: UInt64) -> [PersonTie] {
        let sounds = sounds
        if let only = sounds.first, sounds.count == 1 { return [Self.key(only, only, in: domain)] }
        return sounds.indices.flatMap { first in
            sounds[(first + 1)...].map { Self.key(sounds[first], $0, in: domain) }
        }
    }

    /// Statement of a card that nothing ties to others: one about an organisation, or about somebody else than it
    /// names.
    package static let nothing: StatedIdentity = {
        guard let facts = PersonFacts(PartyIdentity(slot: 0, isEntity: false)) else {
            preconditionFailure("a person without facts is no organisation")
        }
        var said = StatedIdentity(facts) { _ in 0 }
        said.isOfAnother = true
        return said
    }()

    /// The greatest number of words that count. A long list of previous names would need hundreds of keys.
    private static let maxWords = 7
    private static let datedKey: UInt64 = 5
    private static let wordKey: UInt64 = 6
    private static let undatedKey: UInt64 = 7
    private static let repeatedKey: UInt64 = 8
    private static let undatedRepeatedKey: UInt64 = 9
    private static let surnameKey: UInt64 = 10
    private static let correctionKey: UInt64 = 11
    private static let birthKey: UInt64 = 12
    private static let digitsKey: UInt64 = 13

    private static func key(_ sound: UInt16, on day: UInt32) -> PersonTie {
        PersonTie(high: datedKey << 32 | UInt64(day), low: UInt64(sound))
    }

    private static func key(_ first: UInt16, _ second: UInt16, in domain: UInt64) -> PersonTie {
        PersonTie(high: domain << 32, low: UInt64(first) << 16 | UInt64(second))
    }

    var words: [Word] { names + fathers + surnames + nameParts }

    private var sounds: [UInt16] {
        var sounds: [UInt16] = []
        for word in words where !sounds.contains(word.sound) && sounds.count < Self.maxWords {
            sounds.append(word.sound)
        }
        return sounds.sorted()
    }
}
