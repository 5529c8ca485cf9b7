/// Pairs of codes, numbered from 1. Most first codes occur with few second codes, which a short list holds.
///
/// All insertions must be in the `StepMemory` scope that made the value.
struct PairNumbers {
    /// Number of the last listed pair with each first code. Empty if the codes are too many for so few pairs.
    private let direct: StepMemory.Buffer<UInt32>
    /// Lists that begin in `direct`, by the number of each pair. 0 ends a list.
    private let links: StepMemory.Buffer<(second: UInt32, next: UInt32)>
    /// Hash table of the other pairs, with open addressing. It is at most half full.
    private var others: StepMemory.Buffer<Slot>
    private var otherCount = 0
    private let memory: StepMemory
    private(set) var count = 0

    private static let longestList = 8

    private struct Slot {
        var first = 0
        var second: UInt32 = 0
        /// 0 in a free slot.
        var number: UInt32 = 0
    }

    /// - Parameters:
    ///   - firsts: number of possible first codes.
    ///   - most: greatest number of pairs.
    init(firsts: Int, most: Int, _ memory: StepMemory) {
        self.memory = memory
        direct = memory.zeros(firsts <= 4_096 + 64 * most ? firsts : 0)
        links = memory.buffer(most + 1)
        others = memory.buffer(4)
        others.initialize(repeating: Slot())
    }

    @inline(__always) mutating func insert(_ first: Int, _ second: Int) -> Int {
        guard first < direct.count else { return insertOther(first, second) }
        let (known, length) = search(first, second)
        if known != 0 { return known }
        guard length < Self.longestList else { return insertOther(first, second) }
        count += 1
        links[count] = (UInt32(second), direct[first])
        direct[first] = UInt32(count)
        return count
    }

    /// Returns 0 for a pair without a number.
    @inline(__always) func find(_ first: Int, _ second: Int) -> Int {
        if first < direct.count {
            let (known, length) = search(first, second)
            if length < Self.longestList { return known }
        }
        return Int(others[slot(of: first, second)].number)
    }

    /// Returns the number of a pair in its list, or 0, and the count of the other pairs that were compared.
    @inline(__always) private func search(_ first: Int, _ second: Int) -> (number: Int, skipped: Int) {
        var (number, skipped) = (Int(direct[first]), 0)
        while number != 0, links[number].second != second {
            (number, skipped) = (Int(links[number].next), skipped &+ 1)
        }
        return (number, skipped)
    }

    private mutating func insertOther(_ first: Int, _ second: Int) -> Int {
        let slot = slot(of: first, second)
        guard others[slot].number == 0 else { return Int(others[slot].number) }
        count += 1
        otherCount += 1
        others[slot] = Slot(first: first, second: UInt32(second), number: UInt32(count))
        if otherCount * 2 > others.count { widen() }
        return count
    }

    private mutating func widen() {
        let narrow = others
        others = memory.buffer(narrow.count * 2)
        others.initialize(repeating: Slot())
        for pair in narrow where pair.number != 0 { others[slot(of: pair.first, Int(pair.second))] = pair }
    }

    /// Finds the slot of a pair, or the free slot for it.
    @inline(__always) private func slot(of first: Int, _ second: Int) -> Int {
        let mask = others.count - 1
        var slot = ValueCodes.hash(Int64(first ^ (second &<< 32))) & mask
        while others[slot].number != 0, others[slot].first != first || others[slot].second != second {
            slot = (slot + 1) & mask
        }
        return slot
    }
}
