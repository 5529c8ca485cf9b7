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
