import CLZ4
import Synchronization

/// A dictionary that is prepared once. Even the first bytes of a short block can refer to it.
package final class LZ4Dictionary: Sendable {
    /// Limit for the length. LZ4 looks back at most 64 KiB, so only the end of a longer dictionary counts.
    package static let limit = 64 << 10

    // Only `init` writes these two. Compression copies the stream first.
    private nonisolated(unsafe) let bytes: UnsafeMutableBufferPointer<CChar>
    private nonisolated(unsafe) let prepared: UnsafeMutablePointer<LZ4_stream_t>
    /// Working memory of earlier compressions, 16 KiB each, which later ones use again. The allocator joins all its
    /// free pieces before it gives such a large one. LZ4 needs the alignment of `UInt64`.
    private static let unused = Mutex<[[UInt64]]>([])

    package init(_ dictionary: [UInt8]) {
        let used = dictionary.suffix(Self.limit)
        let copy = UnsafeMutableBufferPointer<CChar>.allocate(capacity: max(1, used.count))
        used.withUnsafeBytes { UnsafeMutableRawBufferPointer(copy).copyMemory(from: $0) }
        bytes = copy
        prepared = .allocate(capacity: 1)
        LZ4_initStream(prepared, MemoryLayout<LZ4_stream_t>.size)
        count = Int32(used.count)
        if count > 0 { LZ4_loadDict(prepared, bytes.baseAddress, count) }
    }

    deinit {
        bytes.deallocate()
        prepared.deallocate()
    }

    private let count: Int32

    /// Returns the number of bytes written to `target`, or 0 if they do not fit.
    fileprivate func compress(_ plain: UnsafeRawBufferPointer, into target: UnsafeMutableBufferPointer<UInt8>) -> Int {
        let size = MemoryLayout<LZ4_stream_t>.size
        var memory =
            Self.unused.withLock { $0.popLast() }
            ?? [UInt64](repeating: 0, count: size / MemoryLayout<UInt64>.size)
        defer { Self.unused.withLock { $0.append(memory) } }
        return memory.withUnsafeMutableBytes { copy in
            copy.copyMemory(from: UnsafeRawBufferPointer(start: prepared, count: size))
            let stream = copy.baseAddress?.assumingMemoryBound(to: LZ4_stream_t.self)
            return target.withMemoryRebound(to: CChar.self) { target in
                Int(
                    LZ4_compress_fast_continue(
                        stream, plain.baseAddress?.assumingMemoryBound(to: CChar.self), target.baseAddress,
                        Int32(plain.count), Int32(target.count), 1))
            }
        }
    }

    fileprivate func expand(_ packed: UnsafeRawBufferPointer, into target: UnsafeMutableBufferPointer<UInt8>) -> Int {
        target.withMemoryRebound(to: CChar.self) { target in
            Int(
                LZ4_decompress_safe_usingDict(
                    packed.baseAddress?.assumingMemoryBound(to: CChar.self), target.baseAddress,
                    Int32(packed.count), Int32(target.count), bytes.baseAddress, count))
        }
    }
}

/// Compresses blocks before they are sealed. A block that LZ4 does not make shorter stays uncompressed. So only an
/// uncompressed block is as long as the plaintext.
package enum LZ4Block {
    package static func compress(_ plain: [UInt8], dictionary: LZ4Dictionary) -> [UInt8] {
        guard plain.count > 1 else { return plain }
        var written = 0
        let packed = [UInt8](unsafeUninitializedCapacity: plain.count - 1) { target, count in
            written = plain.withUnsafeBytes { dictionary.compress($0, into: target) }
            count = written
        }
        return written > 0 ? packed : plain
    }

    /// - Parameter rawLength: length that the block states. Above `limit` nothing is allocated.
    package static func expand(
        _ packed: [UInt8], rawLength: Int, limit: Int, dictionary: LZ4Dictionary
    ) throws(TransportError) -> [UInt8] {
        guard rawLength <= limit, packed.count <= rawLength else { throw .badCompression }
        guard packed.count < rawLength else { return packed }
        var written = 0
        let plain = [UInt8](unsafeUninitializedCapacity: rawLength) { target, count in
            let whole = UnsafeMutableBufferPointer(rebasing: target[..<rawLength])
            written = packed.withUnsafeBytes { dictionary.expand($0, into: whole) }
            count = max(0, written)
        }
        guard written == rawLength else { throw .badCompression }
        return plain
    }
}
