import CZlib

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// Layout of the pages of a database file, as its header states it.
///
/// A page with a checksum ends with the CRC-32 of its other bytes. The CRC starts from the page's number, so a page in
/// the wrong place does not match.
package struct PageFormat: Hashable, Sendable {
    /// Bytes that SQLite leaves unused at the end of each page. The header stores this number, and 0 means that the
    /// file has no checksums. Six has two set bits, so no flipped bit turns the checksums off.
    static let reservedBytes: Int32 = 6
    static let headerLength = 100
    /// Offset of the page that SQLite keeps for its locks, and never writes.
    private static let lockOffset: Int64 = 1 << 30

    let size: Int
    let hasChecksums: Bool

    init(size: Int, hasChecksums: Bool) {
        self.size = size
        self.hasChecksums = hasChecksums
    }

    /// Returns nil if the header states no valid page size.
    init?(header: UnsafeRawBufferPointer) {
        guard header.count >= Self.headerLength else { return nil }
        let size = Int(header[16]) << 8 | Int(header[17]) << 16
        guard size >= 512, size <= 65_536, size.nonzeroBitCount == 1 else { return nil }
        self.init(size: size, hasChecksums: header[20] != 0)
    }

    /// Returns false for a database without checksums, and true for a missing or empty file.
    ///
    /// - Precondition: this process has no connection to the file. Closing a descriptor would release its locks.
    package static func hasChecksums(_ path: String) throws(StorageError) -> Bool {
        guard try SmallFile.length(path) > 0 else { return true }
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw SmallFile.failure(path) }
        defer { close(descriptor) }
        var header = [UInt8](repeating: 0, count: headerLength)
        guard pread(descriptor, &header, headerLength, 0) >= 0 else { throw SmallFile.failure(path) }
        // Opening the file reports an invalid header.
        return header.withUnsafeBytes { PageFormat(header: $0) }?.hasChecksums ?? true
    }

    /// True if a range of the file consists of whole pages.
    func isAligned(offset: Int64, count: Int) -> Bool { offset % Int64(size) == 0 && count % size == 0 }

    /// Writes the checksum of the page at `offset`.
    func seal(_ page: UnsafeMutableRawBufferPointer, at offset: Int64) {
        let sum = checksum(of: UnsafeRawBufferPointer(page), at: offset)
        page.storeBytes(of: sum.bigEndian, toByteOffset: size - 4, as: UInt32.self)
    }

    /// Returns the number of the first page that does not match its checksum.
    ///
    /// - Parameter pages: whole pages that begin at `offset`.
    func firstMismatch(in pages: UnsafeRawBufferPointer, at offset: Int64) -> Int? {
        for start in stride(from: 0, to: pages.count, by: size) {
            let place = offset + Int64(start)
            let page = UnsafeRawBufferPointer(rebasing: pages[start..<start + size])
            let stored = UInt32(bigEndian: page.loadUnaligned(fromByteOffset: size - 4, as: UInt32.self))
            if stored != checksum(of: page, at: place), place != Self.lockOffset { return number(at: place) }
        }
        return nil
    }

    private func number(at offset: Int64) -> Int { Int(offset) / size + 1 }

    private func checksum(of page: UnsafeRawBufferPointer, at offset: Int64) -> UInt32 {
        let bytes = page.baseAddress?.assumingMemoryBound(to: UInt8.self)
        return UInt32(truncatingIfNeeded: crc32(UInt(number(at: offset)), bytes, UInt32(size - 4)))
    }
}
