package import Law

/// The data of one record that is compared with other records: numbers and hashes of words. They exist only in memory.
package struct LikenessTraits: Hashable, Sendable {
    /// A range for each feature. A single code or day is a range of one value. Nil if the record has no value.
    fileprivate var numbers: [ClosedRange<Int32>?]
    /// Hashes of folded words for each feature, ascending.
    fileprivate var words: [[UInt32]]

    /// - Parameter kind: a card kind that the rules compare.
    package init(of values: Values, kind: String, rules: LikenessRules) {
        numbers = []
        words = []
        for feature in rules.features {
            let fields = feature.fields[kind] ?? []
            if feature.comparison == .words {
                numbers.append(nil)
                words.append(Self.words(fields.compactMap(values.text)))
                continue
            }
            let found = fields.compactMap { values.first($0) }.compactMap { Self.number($0, feature) }
            words.append([])
            numbers.append(found.min().flatMap { least in found.max().map { least...$0 } })
        }
    }

    private static func number(_ value: Value, _ feature: LikenessRules.Feature) -> Int32? {
        switch value {
        case .integer(let integer): Int32(truncatingIfNeeded: integer)
        case .day(let day): day.number
        case .flag(let flag): flag ? 1 : 0
        case .text(let text): feature.unknown.contains(text) ? nil : Int32(bitPattern: hash(text.utf8) >> 1)
        case .decimal, .time, .group, .unknown: nil
        }
    }

    private static func words(_ texts: [String]) -> [UInt32] {
        var found: Set<UInt32> = []
        for text in texts {
            for word in text.split(whereSeparator: { !$0.isLetter && !$0.isNumber }) where word.count > 2 {
                found.insert(hash(Names.fold(String(word)).utf8))
            }
        }
        return found.sorted()
    }

    /// Returns the FNV-1a hash, which is the same on every voter.
    private static func hash(_ bytes: String.UTF8View) -> UInt32 {
        bytes.reduce(2_166_136_261) { ($0 ^ UInt32($1)) &* 16_777_619 }
    }
}

/// The open records that may describe unnamed persons, stored by columns. One pass compares a new record with all
/// records of other kinds.
package struct LikenessTable: Sendable {
    /// A similar record that an official should compare.
    package struct Candidate: Hashable, Sendable {
        package var record: Int64
        /// The likeness in hundredths of the highest possible value. A feature without a value in one of the records
        /// adds nothing.
        package var likeness: Int32
    }

    package let rules: LikenessRules
    private let kinds: [String]
    private let total: Int32
    private var records: [Int64] = []
    private var kindOf: [UInt8] = []
    /// The lower ends of the ranges, by feature and row. A row without a value has a lower end above its upper end.
    private var least: [[Int32]]
    private var greatest: [[Int32]]
    private var words: [[[UInt32]]]
    private var rows: [Int64: Int] = [:]

    package init(rules: LikenessRules) {
        self.rules = rules
        kinds = rules.kinds
        total = max(1, rules.features.reduce(0) { $0 + $1.weight })
        least = rules.features.map { _ in [] }
        greatest = least
        words = rules.features.map { _ in [] }
    }

    package var count: Int { records.count }

    package func contains(_ record: Int64) -> Bool { rows[record] != nil }

    /// Inserts or replaces a record. Ignores card kinds that are not compared.
    package mutating func insert(_ record: Int64, kind: String, _ traits: LikenessTraits) {
        guard let kind = kinds.firstIndex(of: kind) else { return }
        remove(record)
        rows[record] = records.count
        records.append(record)
        kindOf.append(UInt8(kind))
        for feature in rules.features.indices {
            least[feature].append(traits.numbers[feature]?.lowerBound ?? 1)
            greatest[feature].append(traits.numbers[feature]?.upperBound ?? 0)
            words[feature].append(traits.words[feature])
        }
    }

    package mutating func remove(_ record: Int64) {
        guard let row = rows.removeValue(forKey: record) else { return }
        let last = records.count - 1
        records.swapAt(row, last)
        kindOf.swapAt(row, last)
        records.removeLast()
        kindOf.removeLast()
        for feature in rules.features.indices {
            least[feature].swapAt(row, last)
            greatest[feature].swapAt(row, last)
            words[feature].swapAt(row, last)
            least[feature].removeLast()
            greatest[feature].removeLast()
            words[feature].removeLast()
        }
        if row < last { rows[records[row]] = row }
    }

    /// Returns the most similar records of other kinds, in descending order of likeness. Equally similar records are in
    /// ascending order of records.
    package func candidates(for record: Int64, kind: String, _ traits: LikenessTraits) -> [Candidate] {
        guard let own = kinds.firstIndex(of: kind) else { return [] }
        var points = kindOf.map { $0 == UInt8(own) ? Self.refused : 0 }
        for (place, feature) in rules.features.enumerated() {
            if feature.comparison == .words {
                addWords(traits.words[place], place, feature, to: &points)
            } else if let range = traits.numbers[place] {
                let years = feature.grows ? years(from: traits, of: kind) : []
                addNumbers(range, place, feature, isEarlier: feature.earlier.contains(kind), years: years, to: &points)
            }
        }
        var found: [Candidate] = []
        for (row, points) in points.enumerated() where points > 0 && records[row] != record {
            let likeness = points / total
            if likeness >= rules.threshold { found.append(Candidate(record: records[row], likeness: likeness)) }
        }
        found.sort { ($1.likeness, $0.record) < ($0.likeness, $1.record) }
        return Array(found.prefix(rules.most))
    }

    /// The points of an excluded row. No sum of weights can make them positive.
    private static let refused = Int32.min / 2

    /// Returns the years between the day of a record and that of each row. They are positive if the record is of an
    /// earlier kind than the row, negative if it is of a later one, and zero if their kinds have no order.
    private func years(from traits: LikenessTraits, of kind: String) -> [Int32] {
        guard let place = rules.days, let own = traits.numbers[place] else { return [] }
        let isEarlier = rules.features[place].earlier.contains(kind)
        let earlier = kinds.map { rules.features[place].earlier.contains($0) }
        let (least, greatest) = (least[place], greatest[place])
        return records.indices.map { row in
            guard earlier[Int(kindOf[row])] != isEarlier, least[row] <= greatest[row] else { return 0 }
            return isEarlier
                ? max(0, greatest[row] &- own.lowerBound) / Self.daysOfYear
                : min(0, least[row] &- own.upperBound) / Self.daysOfYear
        }
    }

    private static let daysOfYear: Int32 = 365

    /// - Parameter years: years by which the upper end of the earlier range grows, by row. Empty if no range grows.
    private func addNumbers(
        _ range: ClosedRange<Int32>, _ place: Int, _ feature: LikenessRules.Feature, isEarlier: Bool, years: [Int32],
        to points: inout [Int32]
    ) {
        let (least, greatest) = (least[place], greatest[place])
        let earlier = kinds.map { feature.earlier.contains($0) }
        let weight = feature.weight * 100
        for row in points.indices where points[row] >= 0 && least[row] <= greatest[row] {
            let grown = years.isEmpty ? 0 : years[row]
            let gap = max(
                range.lowerBound &- greatest[row] &+ min(0, grown), least[row] &- range.upperBound &- max(0, grown))
            switch feature.comparison {
            case .same:
                if gap == 0 { points[row] += weight } else if feature.isVeto { points[row] = Self.refused }
            case .range:
                if gap <= 0 {
                    points[row] += weight
                } else if gap <= feature.margin {
                    points[row] += weight / 2
                } else if feature.isVeto {
                    points[row] = Self.refused
                }
            case .order:
                let other = earlier[Int(kindOf[row])]
                let isWrong =
                    isEarlier && !other && range.lowerBound > greatest[row]
                    || other && !isEarlier && least[row] > range.upperBound
                if isWrong {
                    if feature.isVeto { points[row] = Self.refused }
                } else if gap < feature.margin {
                    points[row] += weight * (feature.margin - max(0, gap)) / feature.margin
                }
            case .words: break
            }
        }
    }

    private func addWords(
        _ own: [UInt32], _ place: Int, _ feature: LikenessRules.Feature, to points: inout [Int32]
    ) {
        guard !own.isEmpty else { return }
        let words = words[place]
        let weight = feature.weight * 100
        for row in points.indices where points[row] > 0 && !words[row].isEmpty {
            let other = words[row]
            var (left, right, common) = (0, 0, 0)
            while left < own.count, right < other.count {
                if own[left] == other[right] {
                    common += 1
                    left += 1
                    right += 1
                } else if own[left] < other[right] {
                    left += 1
                } else {
                    right += 1
                }
            }
            points[row] += weight * Int32(common) / Int32(min(own.count, other.count))
        }
    }
}
