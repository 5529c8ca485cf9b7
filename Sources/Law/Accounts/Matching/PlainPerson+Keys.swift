import Law

/// Keys for an index in memory. If a card fits a question, the card's `keys` and the question's `probes` have a common
/// element. Each kind of key serves a part of `fit`, so the two must change together.
extension PlainPerson {
    private enum KeyKind: UInt64 {
        case number = 1
        case paper, entityName
        /// The same birthday, beside which words need no common anchor.
        case birthday
        /// An anchor and a date, for a mistaken date, 1 January or a year.
        case datedWord
        /// An anchor of any card, for a question that states no birth.
        case word
        /// An anchor of a card that states no birth.
        case undatedWord
        /// Patronymic and surname, for three equal words beside another birth date.
        case fullName
    }

    /// The keys under which an index must have this card.
    package var keys: [UInt64] {
        let anchors = anchors
        var keys = commonKeys + (isEntity ? entityKeys : []) + fullNameKeys(with: [.surname])
        keys += anchors.map { Self.key(.word, $0) } + Self.datedKeys(anchors, birth.indexedDays)
        if !birth.isStated { keys += anchors.map { Self.key(.undatedWord, $0) } }
        return Self.distinct(keys)
    }

    /// The keys under which an index has all cards that fit this question.
    package var probes: [UInt64] {
        let (anchors, isStated) = (anchors, birth.isStated)
        var keys = commonKeys + entityKeys + anchors.map { Self.key(isStated ? .undatedWord : .word, $0) }
        if isStated { keys += fullNameKeys(with: [.surname, .name]) }
        keys = Self.distinct(keys)
        return isStated && !anchors.isEmpty ? keys + Self.datedKeys(anchors, Self.distinct(birth.soughtDays)) : keys
    }

    private var commonKeys: [UInt64] {
        let birthdays = names.isEmpty ? [] : birth.days.filter { !$0.isFirstOfYear }
        return (number.map { [Self.key(.number, UInt64(hashing: $0))] } ?? [])
            + papers.map { Self.key(.paper, UInt64(hashing: $0.digits)) }
            + birthdays.map { Self.key(.birthday, UInt64(truncatingIfNeeded: $0.number)) }
    }

    private var entityKeys: [UInt64] { entityNames.map { Self.key(.entityName, $0) } }

    private var anchors: [UInt64] {
        var anchors: [UInt64] = []
        for name in names {
            for term in name.terms { anchors += term.word.anchors.lazy.map(UInt64.init) }
        }
        return Self.distinct(anchors)
    }

    private func fullNameKeys(with places: [PlainName.Place]) -> [UInt64] {
        var keys: [UInt64] = []
        for name in names {
            for father in name.terms where father.place == .patronymic {
                for term in name.terms where places.contains(term.place) {
                    keys.append(Self.key(.fullName, father.word.spelling &* 31 &+ term.word.spelling))
                }
            }
        }
        return keys
    }

    private static func datedKeys(_ anchors: [UInt64], _ days: [Day]) -> [UInt64] {
        var keys: [UInt64] = []
        keys.reserveCapacity(anchors.count * days.count)
        for day in days {
            for anchor in anchors {
                keys.append(key(.datedWord, UInt64(truncatingIfNeeded: day.number) << 32 | anchor))
            }
        }
        return keys
    }

    private static func key(_ kind: KeyKind, _ value: UInt64) -> UInt64 {
        value &* 0x9E37_79B9_7F4A_7C15 ^ kind.rawValue
    }

    private static func distinct<Value: Comparable>(_ values: [Value]) -> [Value] {
        var distinct: [Value] = []
        for value in values.sorted() where distinct.last != value { distinct.append(value) }
        return distinct
    }
}
