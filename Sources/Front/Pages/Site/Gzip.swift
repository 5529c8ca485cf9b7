import CZlib

/// Packs whole answers for slow lines (RFC 1952).
///
/// `HTTPResponseCompressor` of swift-nio-extras is not used: it ends the process if an answer comes without a request,
/// and the server answers a malformed request in this way.
package enum Gzip {
    /// Returns the packed bytes; nil if packing would not make them shorter.
    package static func pack(_ bytes: [UInt8]) -> [UInt8]? {
        guard bytes.count < 1 << 30 else { return nil }
        var stream = z_stream()
        // 15 is the largest window; 16 more writes the head and the end of a gzip file.
        let code = deflateInit2_(
            &stream, 6, Z_DEFLATED, 15 + 16, 8, Z_DEFAULT_STRATEGY, zlibVersion(), Int32(MemoryLayout<z_stream>.size))
        guard code == Z_OK else { return nil }
        defer { deflateEnd(&stream) }
        // zlib declares its input as mutable, but does not change it.
        var source = bytes
        var isWhole = false
        let packed = [UInt8](unsafeUninitializedCapacity: bytes.count) { room, count in
            source.withUnsafeMutableBufferPointer { source in
                stream.next_in = source.baseAddress
                stream.avail_in = UInt32(source.count)
                stream.next_out = room.baseAddress
                stream.avail_out = UInt32(room.count)
                isWhole = deflate(&stream, Z_FINISH) == Z_STREAM_END
            }
            count = isWhole ? Int(stream.total_out) : 0
        }
        return isWhole ? packed : nil
    }
}
