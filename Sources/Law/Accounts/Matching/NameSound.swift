/// A sound of a name. The order of the cases is that of `NameSound.signs`.
enum NameSound: UInt8, CaseIterable, Sendable {
    case a, e, i, o, u, b, p, v, f, d, t, g, k, h, z, s, ts, sh, ch, zh, l, r, m, n

    /// The signs by which rules name the sounds. C is Ц, S is Ш, T is Ч, and Z is Ж.
    private static let signs = Array("aeioubpvfdtgkhzsCSTZlrmn".utf8)

    /// Returns the sounds of a text of signs.
    static func all(in text: some StringProtocol) -> [NameSound] { text.utf8.compactMap(NameSound.init(sign:)) }

    init?(sign: UInt8) {
        guard let place = Self.signs.firstIndex(of: sign) else { return nil }
        self.init(rawValue: UInt8(place))
    }

    /// The cost of adding or omitting the sound. Alphabets differ most in their vowels.
    var weight: Int {
        switch self {
        case .i: 4
        case .a, .e, .o, .u, .h: 5
        default: 10
        }
    }

    /// A number from 1 to 7 that consonants share if spellings often exchange them; nil for a vowel.
    var family: UInt32? {
        switch self {
        case .a, .e, .i, .o, .u: nil
        case .b, .p, .v, .f: 1
        case .d, .t: 2
        case .g, .k, .h: 3
        case .z, .s, .ts, .sh, .ch, .zh: 4
        case .l: 5
        case .r: 6
        case .m, .n: 7
        }
    }
}

/// An edit distance in which similar sounds cost less than others.
enum SoundDistance {
    /// Sounds of a reading that are compared. No name is longer.
    static let maxSounds = 48

    private static let width = NameSound.allCases.count
    private static let weights = NameSound.allCases.map { UInt8($0.weight) }

    /// The cost of each sound in the place of each other one.
    private static let costs: [UInt8] = {
        var costs = NameSound.allCases.flatMap { one in
            NameSound.allCases.map { other -> UInt8 in
                one == other ? 0 : one.family == nil && other.family == nil ? 6 : 12
            }
        }
        let similar: [(cost: UInt8, pairs: String)] = [
            (3, "ae ei ou ao iu uv sz sS sC zZ zC ST kh vf"), (4, "eo bp dt gk gh CT ZT ZS"),
            (6, "iZ ov bv pf tC tT dZ gZ mn"),
        ]
        for (cost, pairs) in similar {
            for pair in pairs.split(separator: " ") {
                let places = NameSound.all(in: pair).map { Int($0.rawValue) }
                costs[places[0] * width + places[1]] = cost
                costs[places[1] * width + places[0]] = cost
            }
        }
        return costs
    }()

    /// Returns the share of the longer reading that needs no change, from 0 to 100.
    ///
    /// - Parameters:
    ///   - one: raw values of sounds, like `other`. Each has at most `maxSounds`.
    ///   - least: a lower result is of no interest, and can be returned as 0.
    static func percent(_ one: Span<UInt8>, _ other: Span<UInt8>, least: Int) -> Int {
        let (costs, weights) = (costs, weights)
        return withUnsafeTemporaryAllocation(of: Int.self, capacity: other.count + 1) { row in
            row[0] = 0
            for place in other.indices { row[place + 1] = row[place] + Int(weights[Int(other[place])]) }
            var total = 0
            for place in one.indices { total += Int(weights[Int(one[place])]) }
            total = max(total, row[other.count], 1)
            let allowed = total * (100 - least) / 100
            for own in one.indices {
                let (omitted, start) = (Int(weights[Int(one[own])]), Int(one[own]) * weights.count)
                var (diagonal, left) = (row[0], row[0] + omitted)
                var lowest = left
                row[0] = left
                for place in other.indices {
                    let sound = Int(other[place])
                    let replaced = diagonal &+ Int(costs[start &+ sound])
                    diagonal = row[place &+ 1]
                    left = min(min(replaced, diagonal &+ omitted), left &+ Int(weights[sound]))
                    row[place &+ 1] = left
                    lowest = min(lowest, left)
                }
                if lowest > allowed { return 0 }
            }
            return max(0, 100 - (row[other.count] * 100 + total - 1) / total)
        }
    }
}
