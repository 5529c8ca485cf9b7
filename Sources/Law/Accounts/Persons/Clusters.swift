/// Positions in a list, divided into groups that grow together.
struct Clusters {
    /// For each position another one of its cluster, or itself. The first of a cluster leads to itself.
    private var leaders: [Int]

    init(count: Int) {
        leaders = Array(0..<count)
    }

    mutating func join(_ one: Int, _ other: Int) {
        let (first, second) = (leader(of: one), leader(of: other))
        leaders[max(first, second)] = min(first, second)
    }

    /// The clusters in the order of their first positions. Each is ascending.
    var all: [[Int]] {
        mutating get {
            var places: [Int: Int] = [:]
            var all: [[Int]] = []
            for position in leaders.indices {
                let leader = leader(of: position)
                if let place = places[leader] {
                    all[place].append(position)
                } else {
                    places[leader] = all.count
                    all.append([position])
                }
            }
            return all
        }
    }

    private mutating func leader(of position: Int) -> Int {
        var position = position
        while leaders[position] != position {
            leaders[position] = leaders[leaders[position]]
            position = leaders[position]
        }
        return position
    }
}

/// A set of positions in a list. Comparing two sets of a thousand positions takes 16 steps.
struct Positions {
    private var words: [UInt64]

    init(_ positions: [Int], of count: Int) {
        words = [UInt64](repeating: 0, count: (count + 63) / 64)
        for position in positions { insert(position) }
    }

    mutating func insert(_ position: Int) { words[position / 64] |= 1 << UInt64(position % 64) }

    func isDisjoint(with other: Positions) -> Bool {
        for place in words.indices where words[place] & other.words[place] != 0 { return false }
        return true
    }

    /// Returns all positions of the sets at these positions.
    func union(of sets: [Positions]) -> Positions {
        var union = Positions([], of: words.count * 64)
        for place in words.indices {
            var left = words[place]
            while left != 0 {
                let position = place * 64 + left.trailingZeroBitCount
                for word in words.indices { union.words[word] |= sets[position].words[word] }
                left &= left - 1
            }
        }
        return union
    }
}
