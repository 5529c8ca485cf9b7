/// Hash of something that an arriving card must share with a stored subject to change the matches of a watched person.
package struct MatchKey: Hashable, Sendable {
    fileprivate enum Domain: UInt64 {
        case subject = 1
        case tie
        /// Facts that count even between different IINs.
        case strong
        /// A birth date or two words of a statement with an IIN, and of one without.
        case numbered, numberless
    }

    fileprivate let bits: UInt64

    fileprivate init(_ domain: Domain, _ words: UInt64...) {
        bits = words.reduce(domain.rawValue) { bits, word in
            let mixed = (bits &* 0xBF58_476D_1CE4_E5B9 ^ word) &* 0x9E37_79B9_7F4A_7C15
            return mixed ^ mixed >> 32
        }
    }

    package init(_ subject: SubjectNumber) { self.init(.subject, subject.number) }

    init(tie: PersonTie) { self.init(.tie, tie.high, tie.low) }
}

/// Subjects by their keys, in eight bytes for each pair. It keeps 40 bits of a key, so a lookup can return a stranger.
package struct MatchIndex: Sendable {
    /// An element has 24 bits of the key above the subject. Further bits of the key choose the bucket.
    private var buckets: [UInt16: [UInt64]] = [:]
    package private(set) var count = 0

    private static let subjectMask: UInt64 = 1 << 40 - 1

    package init() {}

    package mutating func insert(_ subject: SubjectNumber, at key: MatchKey) {
        let (bucket, element) = (UInt16(truncatingIfNeeded: key.bits), key.bits & ~Self.subjectMask | subject.number)
        guard buckets[bucket]?.contains(element) != true else { return }
        buckets[bucket, default: []].append(element)
        count += 1
    }

    package func subjects(at keys: some Sequence<MatchKey>) -> Set<SubjectNumber> {
        var found: Set<SubjectNumber> = []
        for key in keys {
            for element in buckets[UInt16(truncatingIfNeeded: key.bits)] ?? []
            where (element ^ key.bits) & ~Self.subjectMask == 0 {
                found.insert(SubjectNumber(element & Self.subjectMask))
            }
        }
        return found
    }

    package mutating func remove(_ subject: SubjectNumber, at key: MatchKey) {
        let (bucket, element) = (UInt16(truncatingIfNeeded: key.bits), key.bits & ~Self.subjectMask | subject.number)
        guard let place = buckets[bucket]?.firstIndex(of: element) else { return }
        buckets[bucket]?.remove(at: place)
        count -= 1
    }

    package mutating func keep(where isKept: (SubjectNumber) -> Bool) {
        buckets = buckets.mapValues { $0.filter { isKept(SubjectNumber($0 & Self.subjectMask)) } }
        count = buckets.values.reduce(0) { $0 + $1.count }
    }
}

/// Two statements can match if `watchedKeys` of one and `arrivingKeys` of the other have a common element.
extension StatedIdentity {
    var watchedKeys: [MatchKey] { strongKeys + weakKeys(in: number == nil ? .numberless : .numbered) }

    var arrivingKeys: [MatchKey] {
        strongKeys + weakKeys(in: .numberless) + (number == nil ? weakKeys(in: .numbered) : [])
    }

    /// True if the two share a number, a document's digits, a birth date or two words. With different IINs, they must
    /// share the birth date and two words together.
    func canMatch(_ other: StatedIdentity) -> Bool {
        guard !isOfAnother, !other.isOfAnother else { return false }
        let probes = other.arrivingKeys
        return watchedKeys.contains(where: probes.contains)
    }

    func hasOtherNumber(than other: StatedIdentity) -> Bool { hasOther(than: other.number.map { [$0] } ?? []) }

    private var pairKeys: [PersonTie] { wordKeys + repeatedWordKeys }

    private var strongKeys: [MatchKey] {
        let pairs = pairKeys
        return (numberKeys + paperDigitKeys).map { MatchKey(.strong, $0.high, $0.low) }
            + births.flatMap { birth in pairs.map { MatchKey(.strong, $0.high | UInt64(birth.day), $0.low) } }
    }

    private func weakKeys(in domain: MatchKey.Domain) -> [MatchKey] {
        (birthKeys + pairKeys).map { MatchKey(domain, $0.high, $0.low) }
    }
}
