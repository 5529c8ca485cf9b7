import Alphabets
import Law
import Synchronization

/// A word of a name, prepared for comparison. Persons share the objects of equal words, because ICU is slow.
final class PlainWord: Sendable {
    private struct Text: Hashable {
        var text: String
        var isPatronymic: Bool
    }

    /// Hash of the wide key (`Names.spell` or `Names.father`).
    let spelling: UInt64
    /// Hashes of the consonants: those of `Names.sound`, then those of the readings.
    let anchors: [UInt32]
    /// A bit for each anchor, and for each letter of the wide key. These bits tell most words apart at once.
    private let anchorBits: UInt64
    private let letterBits: UInt32
    /// The letters and sounds with which the word can begin, one bit each.
    let initials: UInt64
    /// Hash of the narrow key (`Names.exact` or `Names.exactFather`).
    private let exact: UInt64
    /// Hash of `Names.cyrillicMarks`; 0 for a patronymic, and for a word in another alphabet.
    private let marks: UInt64
    /// The wide key, then the sounds of each reading without the ending. Each is preceded by its length.
    private let bytes: [UInt8]
    /// The ending of a surname, which strangers share and which is therefore not measured; 0 for none.
    private let ending: UInt8
    private let isASCII: Bool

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
        isASCII = text.utf8.allSatisfy { $0 < 0x80 }
        let readings = WordReadings(text)
        let known = isForeign ? String(decoding: readings.latin, as: UTF8.self) : text
        let key = isPatronymic ? Names.father(known) : Names.spell(known)
        // Many Chinese characters have the same Latin spelling, so other scripts are equal only to themselves.
        let own = isForeign || key.isEmpty ? Alphabets.composed(text).lowercased() : nil
        exact = UInt64(hashing: own ?? (isPatronymic ? Names.exactFather(text) : Names.exact(text)))
        marks = isPatronymic ? 0 : Names.cyrillicMarks(text).map { UInt64(hashing: $0) | 1 } ?? 0
        spelling = key.isEmpty ? exact : UInt64(hashing: key)
        let stems = readings.all.map { Self.stem(of: $0, isPatronymic: isPatronymic) }
        ending = stems.first?.ending ?? 0
        let sound = key.isEmpty ? exact : UInt64(hashing: Names.sound(ofKey: key))
        anchors = Self.anchors(sound: sound, stems.map(\.sounds))
        anchorBits = anchors.reduce(0) { $0 | 1 << UInt64(($1 &* 0x9E37_79B9) >> 26) }
        let letters = (readings.latin.prefix(1) + key.utf8.prefix(1)).map { 32 + ($0 & 0x1F) }
        // Ukrainian passports write Г as H.
        let other = readings.latin.first == UInt8(ascii: "h") ? [NameSound.g.rawValue] : []
        initials = (letters + other + readings.all.map { $0[0].rawValue }).reduce(0) { $0 | 1 << UInt64($1) }
        // Турсун has two equal vowels in Russian and two different ones in Kazakh. That is no mistake.
        let wide = key.utf8.prefix(SoundDistance.maxSounds).map { $0 == UInt8(ascii: "I") ? UInt8(ascii: "U") : $0 }
        letterBits = wide.reduce(0) { $0 | 1 << UInt32($1 & 0x1F) }
        var parts = [wide]
        for stem in stems.map({ $0.sounds.map(\.rawValue) }) where !parts.contains(stem) { parts.append(stem) }
        bytes = [UInt8](parts.map { [UInt8($0.count)] + $0 }.joined())
    }

    /// Endings of surnames, each with a number that its spellings share.
    private static let surnameEndings = endings(["ova eva", "ov ev", "skaia Ckaia ska Cka", "ski Cki"])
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
    private static func anchors(sound: UInt64, _ readings: [[NameSound]]) -> [UInt32] {
        var anchors = [UInt32(truncatingIfNeeded: sound) | 1 << 31]
        for reading in readings {
            var anchor: UInt32 = 8
            for family in reading.lazy.compactMap(\.family) where anchor < 1 << 15 && anchor & 7 != family {
                anchor = anchor << 3 | family
            }
            if !anchors.contains(anchor) { anchors.append(anchor) }
        }
        return anchors
    }

    func likeness(to other: PlainWord) -> WordLikeness {
        if spelling == other.spelling {
            let isExact = exact == other.exact && (marks == other.marks || marks == 0 || other.marks == 0)
            return WordLikeness(percent: WordLikeness.same, anchored: WordLikeness.same, isExact: isExact)
        }
        let hasOneMistake = hasOneMistake(against: other)
        let isShort = max(bytes[0], other.bytes[0]) < 4
        var percent = !hasOneMistake ? 0 : isShort ? WordLikeness.weak : WordLikeness.mistyped
        if anchors[0] == other.anchors[0] { percent = WordLikeness.strong }
        percent = likenessOfReadings(to: other, above: max(percent, WordLikeness.faint - 1)) ?? percent
        if differsByHalf(from: other) { percent = min(percent, WordLikeness.mistyped - 1) }
        return WordLikeness(
            percent: percent, anchored: sharesAnchor(with: other) ? percent : 0, hasOneMistake: hasOneMistake)
    }

    /// True if the words share an anchor or differ by one mistake. This test is much faster than `likeness`.
    func isRelated(to other: PlainWord) -> Bool { sharesAnchor(with: other) || hasOneMistake(against: other) }

    /// True if two of at most four Latin letters differ, and are not just swapped. Such words are different names as
    /// often as not, so they need an agreeing birth.
    private func differsByHalf(from other: PlainWord) -> Bool {
        guard isASCII, other.isASCII, bytes[0] <= 4, bytes[0] == other.bytes[0], letterBits != other.letterBits
        else { return false }
        return (0...Int(bytes[0])).count { bytes[$0] != other.bytes[$0] } > 1
    }

    private func sharesAnchor(with other: PlainWord) -> Bool {
        anchorBits & other.anchorBits != 0 && anchors.contains(where: other.anchors.contains)
    }

    /// Returns the percent of the best pair of readings; nil unless it is above `floor`.
    private func likenessOfReadings(to other: PlainWord, above floor: Int) -> Int? {
        let (ownBytes, theirBytes) = (bytes, other.bytes)
        let own = ownBytes.span
        let theirs = theirBytes.span
        let (ownFirst, theirFirst) = (1 + Int(own[0]), 1 + Int(theirs[0]))
        var (best, ownAt) = (floor, ownFirst)
        while ownAt < own.count {
            let ownEnd = ownAt + 1 + Int(own[ownAt])
            var theirAt = theirFirst
            while theirAt < theirs.count {
                let theirEnd = theirAt + 1 + Int(theirs[theirAt])
                // Among many readings, one resembles a stranger's by chance. So all but the likeliest cost a little.
                let penalty =
                    (ending == other.ending ? 1 : 12) + (ownAt > ownFirst ? 4 : 0) + (theirAt > theirFirst ? 4 : 0)
                if best + penalty < 100 {
                    let percent = SoundDistance.percent(
                        own.extracting(ownAt + 1..<ownEnd), theirs.extracting(theirAt + 1..<theirEnd),
                        least: best + penalty)
                    best = max(best, percent - penalty)
                }
                theirAt = theirEnd
            }
            ownAt = ownEnd
        }
        return best > floor ? best : nil
    }

    /// True if one letter of the wide key was mistyped, omitted, added or moved.
    private func hasOneMistake(against other: PlainWord) -> Bool {
        guard (letterBits ^ other.letterBits).nonzeroBitCount <= 2 else { return false }
        let (one, two) = (bytes, other.bytes)
        var (start, oneLast, twoLast) = (1, Int(one[0]), Int(two[0]))
        guard max(oneLast, twoLast) > 1, abs(oneLast - twoLast) < 2 else { return false }
        while start <= min(oneLast, twoLast), one[start] == two[start] { start += 1 }
        while start <= min(oneLast, twoLast), one[oneLast] == two[twoLast] {
            (oneLast, twoLast) = (oneLast - 1, twoLast - 1)
        }
        if oneLast != twoLast || start >= oneLast { return start >= max(oneLast, twoLast) }
        var (isMovedBack, isMovedOn) = (true, true)
        for place in start..<oneLast where isMovedBack || isMovedOn {
            isMovedBack = isMovedBack && one[place] == two[place + 1]
            isMovedOn = isMovedOn && one[place + 1] == two[place]
        }
        return isMovedBack || isMovedOn
    }
}

extension UInt64 {
    /// Creates the FNV-1a hash of a text. Such hashes stay in memory, so they need no key.
    init(hashing text: String) {
        self = text.utf8.reduce(0xCBF2_9CE4_8422_2325) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 }
    }
}
