import NIOCore
import Wire

/// The format of a frame. Integers are big-endian:
///
///     offset  bytes  content
///          0      4  length of the body on the line
///          4      1  codec: 0 uncompressed, 1 LZ4 with references to earlier frames
///          5      4  length of the expanded body
///          9         body
///
/// A frame is valid if the expanded length is from 1 to the limit. An uncompressed body has the same length on the
/// line. A compressed one is shorter, but has at least a 255th of the expanded length, because LZ4 cannot compress
/// further.
///
/// The header is enough for these checks. So a false header is refused after nine bytes, and memory is allocated
/// only for bytes that have arrived and for an expansion that is possible.
enum Frame {
    static let headLength = 9
    static let stored: UInt8 = 0
    static let linked: UInt8 = 1
    /// LZ4 expands one byte to at most 255 bytes, apart from a few bytes at the start.
    static let greatestExpansion = 255
}

/// Turns bytes from the line into the bytes of whole messages.
final class FrameDecoder: ByteToMessageDecoder {
    typealias InboundOut = [UInt8]

    /// Limit for an expanded frame. Low until the peer's certificate is verified.
    var limit = Limits.strangerFrameBytes
    /// Called with the number of bytes that have arrived of an incomplete frame.
    var onPart: (@Sendable (Int) -> Void)?
    private var expander = LinkedDecompressor()
    private let count: @Sendable (_ raw: Int) -> Void

    /// - Parameter count: called with the expanded length of each frame.
    init(count: @escaping @Sendable (_ raw: Int) -> Void) {
        self.count = count
    }

    func decode(context: ChannelHandlerContext, buffer: inout ByteBuffer) throws -> DecodingState {
        guard let frame = try next(&buffer) else {
            onPart?(buffer.readableBytes)
            return .needMoreData
        }
        context.fireChannelRead(wrapInboundOut(frame))
        return .continue
    }

    func decodeLast(
        context: ChannelHandlerContext, buffer: inout ByteBuffer, seenEOF: Bool
    ) throws -> DecodingState {
        while try decode(context: context, buffer: &buffer) == .continue {}
        return .needMoreData
    }

    /// Returns the next whole frame, or nil if it has not arrived completely.
    func next(_ buffer: inout ByteBuffer) throws(TransportError) -> [UInt8]? {
        let start = buffer.readerIndex
        guard let head = buffer.getInteger(at: start, as: UInt32.self),
            let codec = buffer.getInteger(at: start + 4, as: UInt8.self),
            let raw = buffer.getInteger(at: start + 5, as: UInt32.self)
        else { return nil }
        let length = Int(head)
        let rawLength = Int(raw)
        guard 1...limit ~= rawLength else { throw .badFrame("\(rawLength) bytes, but the limit is \(limit)") }
        switch codec {
        case Frame.stored:
            guard length == rawLength else {
                throw .badFrame("an uncompressed body with two lengths, \(length) and \(rawLength)")
            }
        case Frame.linked:
            guard length > 0, length < rawLength, rawLength <= length * Frame.greatestExpansion else {
                throw .badFrame("\(length) bytes cannot expand to \(rawLength)")
            }
        default: throw .badFrame("unknown codec \(codec)")
        }
        guard buffer.readableBytes >= Frame.headLength + length else { return nil }
        buffer.moveReaderIndex(forwardBy: Frame.headLength)
        let plain = try expand(buffer, codec: codec, length: length, rawLength: rawLength)
        buffer.moveReaderIndex(forwardBy: length)
        count(rawLength)
        return plain
    }

    private func expand(
        _ buffer: ByteBuffer, codec: UInt8, length: Int, rawLength: Int
    ) throws(TransportError) -> [UInt8] {
        let result = buffer.withUnsafeReadableBytes { readable -> Result<[UInt8], TransportError> in
            let body = UnsafeRawBufferPointer(rebasing: readable[..<length])
            guard codec == Frame.linked else { return .success(expander.store(body)) }
            do throws(TransportError) {
                return .success(try expander.expand(body, rawLength: rawLength))
            } catch {
                return .failure(error)
            }
        }
        return try result.get()
    }
}

/// Turns the bytes of messages into frames.
struct FrameEncoder: ~Copyable {
    private var compressor: LinkedCompressor

    init(_ density: CompressionEffort) {
        compressor = LinkedCompressor(density)
    }

    /// Returns the frame of a message. Leaves the message uncompressed if LZ4 does not make it shorter. Both ends add
    /// it to their history in either case.
    mutating func encode(_ plain: [UInt8], allocator: ByteBufferAllocator) -> ByteBuffer {
        precondition(1...Limits.frameBytes ~= plain.count, "a frame of \(plain.count) bytes")
        let bound = LinkedCompressor.bound(plain.count)
        var buffer = allocator.buffer(capacity: Frame.headLength + bound)
        buffer.writeRepeatingByte(0, count: Frame.headLength)
        let packed = plain.withUnsafeBytes { plain in
            buffer.writeWithUnsafeMutableBytes(minimumWritableBytes: bound) { target in
                compressor.compress(plain, into: UnsafeMutableRawBufferPointer(rebasing: target[..<bound]))
            }
        }
        // The receiver refuses a frame that expands too much, so such a message is sent uncompressed, too.
        let shrank = packed < plain.count && plain.count <= packed * Frame.greatestExpansion
        if !shrank {
            buffer.moveWriterIndex(to: Frame.headLength)
            buffer.writeBytes(plain)
        }
        buffer.setInteger(UInt32(shrank ? packed : plain.count), at: 0)
        buffer.setInteger(shrank ? Frame.linked : Frame.stored, at: 4)
        buffer.setInteger(UInt32(plain.count), at: 5)
        return buffer
    }
}
