/// The resemblance of two words, or of two parts of names.
struct WordLikeness: Sendable {
    /// The `percent` of words that differ only as the usual spellings of one name do (`Names.spell`).
    static let same = 100
    /// The lowest `percent` that few other names reach. Words with the same consonants (`Names.sound`) have it.
    static let strong = 80
    /// The lowest `percent` of a word of at least four letters with one mistake.
    static let mistyped = 75
    /// The lowest `percent` that counts as similar.
    static let near = 65
    /// The lowest `percent` of a first name that does not contradict. Some languages are spelled far from their sound.
    static let weak = 50
    /// The lowest `percent` that does not contradict beside the same birthday.
    static let faint = 40

    var percent = 0
    /// The highest `percent` of words that share an anchor. Only such words can be found by an index.
    var anchored = 0
    /// True if the words are equal up to alphabet.
    var isExact = false
    /// True if one letter is wrong, which can change most of a short word.
    var hasOneMistake = false
    /// True if a side has only an initial.
    var isInitial = false

    var isSimilar: Bool { percent >= Self.near }

    /// Keeps the better of each value.
    mutating func improve(by other: WordLikeness) {
        (percent, anchored) = (max(percent, other.percent), max(anchored, other.anchored))
        (isExact, hasOneMistake) = (isExact || other.isExact, hasOneMistake || other.hasOneMistake)
    }
}
