/// Lanes for each code of a column, packed into as few bits as they need. A join's keys have millions of codes, and
/// most filters have one lane.
struct LaneTable {
    private let words: StepMemory.Buffer<UInt64>
    private let count: Int
    /// Bits for each code. It is a power of two, so no code spans two words.
    private let width: Int
    private let mask: Lanes

    /// Makes a table in which no code has a lane.
    init(codes: Int, lanes: Int, _ memory: StepMemory) {
        count = codes
        width = 1 << (Int.bitWidth - (lanes - 1).leadingZeroBitCount)
        mask = .max >> Lanes(Lanes.bitWidth - width)
        words = memory.zeros(codes * width / 64 + 1)
    }

    @inline(__always) subscript(code: Int) -> Lanes {
        let bit = code &* width
        return (words[bit &>> 6] &>> UInt64(truncatingIfNeeded: bit)) & mask
    }

    @inline(__always) func insert(_ lanes: Lanes, at code: Int) {
        let bit = code &* width
        words[bit &>> 6] |= lanes &<< UInt64(truncatingIfNeeded: bit)
    }

    /// Removes the lanes of code 0, because an empty column matches nothing.
    func excludeEmpty() { words[0] &= ~mask }

    func invert(_ lanes: Lanes) {
        let repeated = lanes * (.max / mask)
        for word in 0..<words.count { words[word] ^= repeated }
    }

    /// Forms the intersection or the union with a table of the same column and lanes.
    func combine(with other: LaneTable, isAll: Bool) {
        precondition(count == other.count && width == other.width, "the tables differ in codes or lanes")
        for word in 0..<words.count {
            words[word] = isAll ? words[word] & other.words[word] : words[word] | other.words[word]
        }
    }

    /// Share of the codes that have a lane, from a sample of about a thousand.
    var estimatedShare: Double {
        var (sampled, passing) = (0, 0)
        for code in stride(from: 0, to: count, by: (count / 1_024) | 1) {
            sampled += 1
            passing += self[code] == 0 ? 0 : 1
        }
        return Double(passing) / Double(sampled)
    }
}
