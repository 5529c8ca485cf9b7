/// Memory for the steps of counts. Steps use the same blocks again, because the system takes longer to provide a new
/// page than a step takes to fill it.
///
/// Builds for tests check each access to a buffer. Optimised builds do not.
final class StepMemory {
    typealias Buffer<Element> = UnsafeMutableBufferPointer<Element>

    private var used: [UnsafeMutableRawBufferPointer] = []
    private var free: [UnsafeMutableRawBufferPointer] = []

    deinit {
        for block in used + free { block.deallocate() }
    }

    /// Returns a buffer with undefined elements. It is valid until the end of the innermost `scope`.
    func buffer<Element: BitwiseCopyable>(_ count: Int, of _: Element.Type = Element.self) -> Buffer<Element> {
        let wanted = max(64, count * MemoryLayout<Element>.stride)
        let size = 1 << (Int.bitWidth - (wanted - 1).leadingZeroBitCount)
        let known = free.lastIndex { $0.count == size }.map { free.remove(at: $0) }
        let block = known ?? .allocate(byteCount: size, alignment: 16)
        used.append(block)
        return Buffer(start: block.baseAddress?.bindMemory(to: Element.self, capacity: count), count: count)
    }

    func zeros<Element: BitwiseCopyable & FixedWidthInteger>(
        _ count: Int, of _: Element.Type = Element.self
    ) -> Buffer<Element> {
        let zeros: Buffer<Element> = buffer(count)
        zeros.initialize(repeating: 0)
        return zeros
    }

    /// Returns free blocks to the system, the largest first, until at most these bytes are left.
    func shrink(to limit: Int) {
        free.sort { $0.count < $1.count }
        while free.reduce(0, { $0 + $1.count }) > limit { free.removeLast().deallocate() }
    }

    /// Runs `body`, and frees the buffers that it has taken.
    func scope<Result>(_ body: () throws -> Result) rethrows -> Result {
        let first = used.count
        defer {
            free += used[first...].reversed()
            used.removeSubrange(first...)
        }
        return try body()
    }
}

/// Pairs of codes, numbered from 1. Most first codes occur with only one second code, which an array finds.
struct PairNumbers {
    /// Number of the first pair with each first code. Empty if the codes are too many for so few pairs.
    private let direct: StepMemory.Buffer<UInt32>
    /// Second code of each pair in `direct`, by its number.
    private let seconds: StepMemory.Buffer<UInt32>
    private var others: [Pair: Int] = [:]
    private(set) var count = 0

    private struct Pair: Hashable {
        var first: Int
        var second: Int
    }

    /// - Parameters:
    ///   - firsts: number of possible first codes.
    ///   - most: greatest number of pairs.
    init(firsts: Int, most: Int, _ memory: StepMemory) {
        direct = memory.zeros(firsts <= 4_096 + 128 * most ? firsts : 0)
        seconds = memory.buffer(most + 1)
    }

    @inline(__always) mutating func insert(_ first: Int, _ second: Int) -> Int {
        guard first < direct.count else { return insertOther(first, second) }
        let known = Int(direct[first])
        if known != 0 { return seconds[known] == second ? known : insertOther(first, second) }
        count += 1
        direct[first] = UInt32(count)
        seconds[count] = UInt32(second)
        return count
    }

    /// Returns 0 for a pair without a number.
    @inline(__always) func find(_ first: Int, _ second: Int) -> Int {
        if first < direct.count {
            let known = Int(direct[first])
            if known == 0 || seconds[known] == second { return known }
        }
        return others[Pair(first: first, second: second)] ?? 0
    }

    private mutating func insertOther(_ first: Int, _ second: Int) -> Int {
        let pair = Pair(first: first, second: second)
        if let known = others[pair] { return known }
        count += 1
        others[pair] = count
        return count
    }
}
