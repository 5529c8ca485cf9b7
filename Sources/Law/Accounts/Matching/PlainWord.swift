import Alphabets
import Law
import Synchronization

/// How much two words, or two parts of names, resemble each other.
struct WordLikeness: Sendable {
    /// The lowest `percent` of words that differ only as the usual spellings of one name do (`Names.spell`).
    static let same = 100
    /// The lowest `percent` that few other names reach.
    static let strong = 80
    /// The lowest `percent` of a word with a mistake.
    static let near = 68
    /// The lowest `percent` that does not contradict. Some languages are spelled far from their sound.
    static let weak = 55
    /// The lowest `percent` that does not contradict beside the same birthday.
    static let faint = 40

    var percent = 0
    /// The highest `percent` of words that share an anchor. Only such words can be found by an index.
    var anchored = 0
    /// True if the words are equal up to alphabet.
    var isExact = false
    /// True if the question has only an initial.
    var isInitial = false

    /// Keeps the better of each value.
    mutating func improve(by other: WordLikeness) {
        (percent, anchored) = (max(percent, other.percent), max(anchored, other.anchored))
        isExact = isExact || other.isExact
    }
}

/// A word of a name, prepared for comparison. Persons share the objects of equal words, because ICU is slow.
final class PlainWord: Sendable {
    private struct Text: Hashable {
        var text: String
        var isPatronymic: Bool
    }

    /// Hash of the wide key (`Names.spell` or `Names.father`).
    let spelling: UInt64
    /// Hashes of the consonants: those of `Names.sound`, then those of the readings. Unused places are 0.
    let anchors: SIMD8<UInt32>
    /// The letters and sounds with which the word can begin, one bit each.
    let initials: UInt64
    /// Hash of the narrow key (`Names.exact` or `Names.exactFather`).
    private let exact: UInt64
    /// The wide key, then the sounds of each reading without the ending. Each is preceded by its length.
    private let bytes: [UInt8]
    /// The ending of a surname, which strangers share and which is therefore not measured; 0 for none.
    private let ending: UInt8

    /// A full cache is emptied. The persons keep their words.
    private static let maxCached = 100_000
    private static let cache = Mutex<[Text: PlainWord?]>([:])

    /// Returns nil for a text without letters, and for one that stands for a missing name.
    static func word(_ text: String, isPatronymic: Bool = false) -> PlainWord? {
        guard !text.isEmpty else { return nil }
        let key = Text(text: text, isPatronymic: isPatronymic)
        if let known = cache.withLock({ $0[key] }) { return known }
        let word = PlainWord(text, isPatronymic: isPatronymic)
        cache.withLock { cache in
            if cache.count >= maxCached { cache = [:] }
            cache.updateValue(word, forKey: key)
        }
        return word
    }

    static func emptyCache() { cache.withLock { $0 = [:] } }

    private init?(_ text: String, isPatronymic: Bool) {
        let isForeign = text.unicodeScalars.contains(where: \.isForeignLetter)
        guard isForeign || !Names.isMissing(text) else { return nil }
        let readings = WordReadings(text)
        let known = isForeign ? String(decoding: readings.latin, as: UTF8.self) : text
        let key = isPatronymic ? Names.father(known) : Names.spell(known)
        // Many Chinese characters have the same Latin spelling, so other scripts are equal only to themselves.
        let own = isForeign || key.isEmpty ? Alphabets.composed(text).lowercased() : nil
        exact = UInt64(hashing: own ?? (isPatronymic ? Names.exactFather(text) : Names.exact(text)))
        spelling = key.isEmpty ? exact : UInt64(hashing: key)
        let stems = readings.all.map { Self.stem(of: $0, isPatronymic: isPatronymic) }
        ending = stems.first?.ending ?? 0
        let sound = key.isEmpty ? exact : UInt64(hashing: Names.sound(ofKey: key))
        anchors = Self.anchors(sound: sound, stems.map(\.sounds))
        let letters = (readings.latin.prefix(1) + key.utf8.prefix(1)).map { 32 + ($0 & 0x1F) }
        initials = (letters + readings.all.map { $0[0].rawValue }).reduce(0) { $0 | 1 << UInt64($1) }
        // Турсун has two equal vowels in Russian and two different ones in Kazakh. That is no mistake.
        let wide = key.utf8.prefix(SoundDistance.maxSounds).map { $0 == UInt8(ascii: "I") ? UInt8(ascii: "U") : $0 }
        var parts = [wide]
        for stem in stems.map({ $0.sounds.map(\.rawValue) }) where !parts.contains(stem) { parts.append(stem) }
        bytes = [UInt8](parts.map { [UInt8($0.count)] + $0 }.joined())
    }

    /// Endings of surnames, each with a number that its spellings share.
    private static let surnameEndings = endings(["ova eva", "ov ev of ef", "skaia Ckaia ska Cka", "ski Cki"])
    private static let patronymicEndings = endings(["oviT eviT ovna evna iniTna iTna uli ulu kizi gizi ogli oglu ugli"])

    private static func endings(_ groups: [String]) -> [(sounds: [NameSound], number: UInt8)] {
        zip(groups, 1...).flatMap { group, number in group.split(separator: " ").map { (NameSound.all(in: $0), number) }
        }
    }

    private static func stem(of sounds: [NameSound], isPatronymic: Bool) -> (sounds: [NameSound], ending: UInt8) {
        let ending = (isPatronymic ? patronymicEndings : surnameEndings).first {
            sounds.count >= $0.sounds.count + 3 && sounds.suffix($0.sounds.count).elementsEqual($0.sounds)
        }
        guard let ending else { return (sounds, 0) }
        return (sounds.dropLast(ending.sounds.count), isPatronymic ? 0 : ending.number)
    }

    /// The first four consonants of a reading make its anchor, so that a mistake behind them does not matter.
    private static func anchors(sound: UInt64, _ readings: [[NameSound]]) -> SIMD8<UInt32> {
        var anchors = SIMD8<UInt32>(repeating: 0)
        anchors[0] = UInt32(truncatingIfNeeded: sound) | 1 << 31
        var count = 1
        for reading in readings where count < anchors.scalarCount {
            var anchor: UInt32 = 8
            for family in reading.lazy.compactMap(\.family) where anchor < 1 << 15 && anchor & 7 != family {
                anchor = anchor << 3 | family
            }
            guard !any(anchors .== anchor) else { continue }
            anchors[count] = anchor
            count += 1
        }
        return anchors
    }

    func likeness(to other: PlainWord) -> WordLikeness {
        if spelling == other.spelling {
            return WordLikeness(percent: WordLikeness.same, anchored: WordLikeness.same, isExact: exact == other.exact)
        }
        let hasSameSound = anchors[0] == other.anchors[0]
        var percent = hasSameSound ? WordLikeness.strong : likenessByOneMistake(to: other)
        let penalty = ending == other.ending ? 1 : 12
        forEachReading { own in
            other.forEachReading { theirs in
                let least = max(percent, WordLikeness.faint) + penalty
                percent = max(percent, SoundDistance.percent(own, theirs, least: least) - penalty)
            }
        }
        guard percent >= WordLikeness.faint else { return WordLikeness() }
        let isAnchored = anchors.indices.contains { anchors[$0] != 0 && any(other.anchors .== anchors[$0]) }
        return WordLikeness(percent: percent, anchored: isAnchored ? percent : 0)
    }

    private var wideKey: ArraySlice<UInt8> { bytes[1..<1 + Int(bytes[0])] }

    private func forEachReading(_ body: (ArraySlice<UInt8>) -> Void) {
        var at = 1 + Int(bytes[0])
        while at < bytes.count {
            let end = at + 1 + Int(bytes[at])
            body(bytes[at + 1..<end])
            at = end
        }
    }

    /// Rates a letter that was mistyped, omitted, added or moved. It easily makes another name of a short word.
    private func likenessByOneMistake(to other: PlainWord) -> Int {
        var (one, two) = (wideKey, other.wideKey)
        let length = max(one.count, two.count)
        guard length > 1, abs(one.count - two.count) < 2 else { return 0 }
        while let first = one.first, first == two.first { (one, two) = (one.dropFirst(), two.dropFirst()) }
        while let last = one.last, last == two.last { (one, two) = (one.dropLast(), two.dropLast()) }
        let isOneMistake =
            one.count == two.count
            ? one.dropFirst() == two.dropLast() || one.dropLast() == two.dropFirst() : one.isEmpty || two.isEmpty
        return !isOneMistake ? 0 : length > 3 ? WordLikeness.near : WordLikeness.weak
    }
}

extension UInt64 {
    /// Creates the FNV-1a hash of a text. Such hashes stay in memory, so they need no key.
    init(hashing text: String) {
        self = text.utf8.reduce(0xCBF2_9CE4_8422_2325) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 }
    }
}
