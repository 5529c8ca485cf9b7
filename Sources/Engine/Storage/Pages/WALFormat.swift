/// Layout of SQLite's write-ahead log: a header, and frames that each hold a page.
///
/// Every frame has a checksum that continues the one before it. SQLite verifies them only after a crash, and then
/// silently ends the log at the first mismatch.
struct WALFormat {
    static let headerLength = 32
    static let frameHeaderLength = 24
    /// First word of a log whose checksums read little-endian words.
    private static let magic: UInt32 = 0x377F_0682

    struct Checksum: Equatable {
        var first: UInt32 = 0
        var second: UInt32 = 0

        init() {}

        init(storedIn bytes: UnsafeRawBufferPointer, at offset: Int) {
            first = WALFormat.word(bytes, offset)
            second = WALFormat.word(bytes, offset + 4)
        }

        func adding(_ bytes: Slice<UnsafeRawBufferPointer>) -> Checksum {
            guard let start = UnsafeRawBufferPointer(rebasing: bytes).baseAddress else { return self }
            var sum = self
            for pair in 0..<bytes.count / 8 {
                let words = UInt64(littleEndian: start.loadUnaligned(fromByteOffset: pair &* 8, as: UInt64.self))
                sum.first &+= UInt32(truncatingIfNeeded: words) &+ sum.second
                sum.second &+= UInt32(truncatingIfNeeded: words >> 32) &+ sum.first
            }
            return sum
        }

        /// True if one flipped bit, in `count` summed bytes or in the stored checksum, explains the difference.
        func isOneBit(from stored: Checksum, count: Int) -> Bool {
            if (first ^ stored.first).nonzeroBitCount + (second ^ stored.second).nonzeroBitCount == 1 { return true }
            // The sum is linear, so its steps can be undone on the difference until that is a single bit.
            var (one, two) = (first &- stored.first, second &- stored.second)
            for _ in 0..<count / 8 {
                if one == two || one == 0, two.nonzeroBitCount == 1 || (0 &- two).nonzeroBitCount == 1 { return true }
                two &-= one
                one &-= two
            }
            return false
        }
    }

    /// Frame with its header.
    struct Frame {
        let bytes: UnsafeRawBufferPointer

        var page: UInt32 { WALFormat.word(bytes, 0) }
        var isCommit: Bool { WALFormat.word(bytes, 4) != 0 }
        /// Value that changes whenever the log restarts. Frames with another one are leftovers.
        var salt: UInt64 { bytes.loadUnaligned(fromByteOffset: 8, as: UInt64.self) }
        var stored: Checksum { Checksum(storedIn: bytes, at: 16) }
        /// True if SQLite has postponed the checksum, because the transaction has overwritten an earlier frame.
        var lacksChecksum: Bool { page != 0 && salt == 0 && stored == Checksum() }

        func checksum(after previous: Checksum) -> Checksum {
            previous.adding(bytes[..<8]).adding(bytes[WALFormat.frameHeaderLength...])
        }
    }

    let pageSize: Int

    var frameLength: Int { Self.frameHeaderLength + pageSize }

    /// Returns nil unless the header is intact.
    init?(header: UnsafeRawBufferPointer) {
        guard header.count >= Self.headerLength, Self.word(header, 0) == Self.magic,
            Checksum().adding(header[..<24]) == Checksum(storedIn: header, at: 24)
        else { return nil }
        pageSize = Int(Self.word(header, 8))
    }

    /// True if a range of the log is exactly the page of a frame.
    func isPage(offset: Int64, count: Int) -> Bool {
        count == pageSize && (Int(offset) - Self.headerLength) % frameLength == Self.frameHeaderLength
    }

    private static func word(_ bytes: UnsafeRawBufferPointer, _ offset: Int) -> UInt32 {
        UInt32(bigEndian: bytes.loadUnaligned(fromByteOffset: offset, as: UInt32.self))
    }
}
