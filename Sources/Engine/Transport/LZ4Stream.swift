import CLZ4

/// Sliding window with the last 64 KiB of a connection's data, plus free space. Blocks up to that size are contiguous,
/// so LZ4 finds earlier data without copying. When the buffer is full, the last 64 KiB move to the front.
///
/// It is a class because of a Swift 6.3 bug without whole-module optimisation: releasing a private noncopyable struct
/// with a `deinit` never returns if another file owns it.
private final class CompressionWindow {
    static let window = 64 << 10
    static let capacity = 4 * window

    let bytes: UnsafeMutablePointer<CChar>
    var end = 0

    init() {
        bytes = .allocate(capacity: Self.capacity)
    }

    deinit {
        bytes.deallocate()
    }

    /// Returns the place for the next `count` bytes, at most `window`.
    func room(for count: Int) -> UnsafeMutablePointer<CChar> {
        if end + count > Self.capacity {
            bytes.update(from: bytes + (end - Self.window), count: Self.window)
            end = Self.window
        }
        return bytes + end
    }

    /// Replaces the history by the end of a block that is stored elsewhere. The block is at least as long as the
    /// window.
    func replace(with block: UnsafeRawBufferPointer) {
        let tail = block.suffix(Self.window)
        UnsafeMutableRawBufferPointer(start: bytes, count: tail.count)
            .copyMemory(from: UnsafeRawBufferPointer(rebasing: tail))
        end = tail.count
    }
}

/// Compression effort of one connection. A receiver decodes both settings.
package enum CompressionEffort: Hashable, Sendable {
    /// Takes 16 KiB of state and compresses 0.7 GB/s. For lines between nodes of the centre, and from the centre to its
    /// many territories.
    case quick
    /// Takes 256 KiB of state, is eight times slower and sends an eighth less. For the line of a territory, which is
    /// often slow.
    case dense
}

/// The state of an LZ4 stream, for one of the two encoders.
private enum Encoder {
    case quick(UnsafeMutablePointer<LZ4_stream_t>)
    case dense(UnsafeMutablePointer<LZ4_streamHC_t>)

    /// Level of compression. The highest level takes three times as long and saves only another hundredth of the bytes.
    private static let level: Int32 = 4

    init(_ density: CompressionEffort) {
        switch density {
        case .quick:
            let stream = UnsafeMutablePointer<LZ4_stream_t>.allocate(capacity: 1)
            LZ4_initStream(stream, MemoryLayout<LZ4_stream_t>.size)
            self = .quick(stream)
        case .dense:
            let stream = UnsafeMutablePointer<LZ4_streamHC_t>.allocate(capacity: 1)
            LZ4_initStreamHC(stream, MemoryLayout<LZ4_streamHC_t>.size)
            LZ4_resetStreamHC_fast(stream, Self.level)
            self = .dense(stream)
        }
    }

    func free() {
        switch self {
        case .quick(let stream): stream.deallocate()
        case .dense(let stream): stream.deallocate()
        }
    }

    func compress(
        _ plain: UnsafePointer<CChar>?, _ count: Int, into output: UnsafeMutablePointer<CChar>?, room: Int
    ) -> Int32 {
        switch self {
        case .quick(let stream):
            LZ4_compress_fast_continue(stream, plain, output, Int32(count), Int32(room), 1)
        case .dense(let stream): LZ4_compress_HC_continue(stream, plain, output, Int32(count), Int32(room))
        }
    }

    /// Copies the end of the compressed data to a place where it is not overwritten.
    func keep(_ window: Int, at place: UnsafeMutablePointer<CChar>) -> Int {
        switch self {
        case .quick(let stream): Int(LZ4_saveDict(stream, place, Int32(window)))
        case .dense(let stream): Int(LZ4_saveDictHC(stream, place, Int32(window)))
        }
    }
}

/// Compresses the frames that one end sends. Each frame can refer to earlier frames.
struct LinkedCompressor: ~Copyable {
    private let encoder: Encoder
    private let history = CompressionWindow()

    init(_ density: CompressionEffort) {
        encoder = Encoder(density)
    }

    deinit {
        encoder.free()
    }

    static func bound(_ count: Int) -> Int {
        Int(LZ4_compressBound(Int32(count)))
    }

    /// Writes at most `bound(plain.count)` bytes and returns their number. The history contains `plain` from now on,
    /// even if the caller sends it uncompressed.
    mutating func compress(_ plain: UnsafeRawBufferPointer, into target: UnsafeMutableRawBufferPointer) -> Int {
        let output = target.baseAddress?.assumingMemoryBound(to: CChar.self)
        let written: Int32
        if plain.count <= CompressionWindow.window {
            if history.end + plain.count > CompressionWindow.capacity {
                history.end = encoder.keep(CompressionWindow.window, at: history.bytes)
            }
            let place = history.bytes + history.end
            UnsafeMutableRawBufferPointer(start: place, count: plain.count).copyMemory(from: plain)
            written = encoder.compress(place, plain.count, into: output, room: target.count)
            history.end += plain.count
        } else {
            written = encoder.compress(
                plain.baseAddress?.assumingMemoryBound(to: CChar.self), plain.count, into: output, room: target.count)
            history.end = encoder.keep(CompressionWindow.window, at: history.bytes)
        }
        precondition(written > 0, "LZ4 failed within its own bound: \(plain.count) bytes")
        return Int(written)
    }
}

/// Decompresses received frames. All frames, including uncompressed ones, must arrive in compression order.
struct LinkedDecompressor: ~Copyable {
    private let history = CompressionWindow()

    /// - Parameter rawLength: length of the result. The caller must check it against the limit, because memory is
    ///   allocated for it.
    mutating func expand(_ packed: UnsafeRawBufferPointer, rawLength: Int) throws(TransportError) -> [UInt8] {
        let input = packed.baseAddress?.assumingMemoryBound(to: CChar.self)
        if rawLength <= CompressionWindow.window {
            let place = history.room(for: rawLength)
            let known = min(history.end, CompressionWindow.window)
            let written = LZ4_decompress_safe_usingDict(
                input, place, Int32(packed.count), Int32(rawLength), place - known, Int32(known))
            guard Int(written) == rawLength else { throw .badCompression }
            history.end += rawLength
            return Array(UnsafeRawBufferPointer(start: place, count: rawLength))
        }
        let known = min(history.end, CompressionWindow.window)
        var written: Int32 = 0
        let plain = [UInt8](unsafeUninitializedCapacity: rawLength) { target, count in
            written = target.withMemoryRebound(to: CChar.self) { target in
                LZ4_decompress_safe_usingDict(
                    input, target.baseAddress, Int32(packed.count), Int32(rawLength),
                    history.bytes + (history.end - known), Int32(known))
            }
            count = max(0, Int(written))
        }
        guard plain.count == rawLength else { throw .badCompression }
        plain.withUnsafeBytes { history.replace(with: $0) }
        return plain
    }

    /// Adds an uncompressed frame to the history and returns its bytes.
    mutating func store(_ plain: UnsafeRawBufferPointer) -> [UInt8] {
        if plain.count <= CompressionWindow.window {
            let place = history.room(for: plain.count)
            UnsafeMutableRawBufferPointer(start: place, count: plain.count).copyMemory(from: plain)
            history.end += plain.count
        } else {
            history.replace(with: plain)
        }
        return Array(plain)
    }
}
