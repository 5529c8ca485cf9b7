#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// Check of the write-ahead log that a crash has left, before SQLite drops everything behind its first mismatch.
///
/// A power loss also causes a mismatch, and must not prevent a start. It tears whole sectors, so only a single flipped
/// bit counts as damage, and only if a later transaction follows.
enum LeftWAL {
    /// Throws if the log of a database has committed transactions behind a flipped bit.
    static func check(database: String) throws(StorageError) {
        let path = database + "-wal"
        guard try SmallFile.length(path) > WALFormat.headerLength else { return }
        // SQLite holds no lock on this file, so closing it releases none.
        guard let file = fopen(path, "rbe") else { throw SmallFile.failure(path) }
        defer { fclose(file) }
        let finding = damage { count in
            var bytes = [UInt8](repeating: 0, count: count)
            return fread(&bytes, 1, count, file) == count ? bytes : nil
        }
        guard ferror(file) == 0 else { throw SmallFile.failure(path, code: EIO) }
        if let finding { throw PageDamage.error("\(finding) of the write-ahead log has a flipped bit", in: database) }
    }

    /// - Parameter next: returns the next bytes of the log, or nil at its end.
    private static func damage(reading next: (Int) -> [UInt8]?) -> String? {
        guard let header = next(WALFormat.headerLength) else { return nil }
        let (format, computed, stored, salt) = header.withUnsafeBytes { bytes in
            (
                WALFormat(header: bytes), WALFormat.Checksum().adding(bytes[..<24]),
                WALFormat.Checksum(storedIn: bytes, at: 24), bytes.loadUnaligned(fromByteOffset: 16, as: UInt64.self)
            )
        }
        guard let format else { return computed.isOneBit(from: stored, count: 24) ? "the header" : nil }
        var previous = stored
        var number = 0
        var flipped: Int?
        var isCommitted = false
        while let bytes = next(format.frameLength) {
            number += 1
            let goesOn = bytes.withUnsafeBytes { bytes in
                let frame = WALFormat.Frame(bytes: bytes)
                if flipped != nil { return frame.salt == salt }
                let sum = frame.checksum(after: previous)
                previous = frame.stored
                if frame.salt == salt && sum == frame.stored { return true }
                flipped = number
                return sum == frame.stored
                    ? (frame.salt ^ salt).nonzeroBitCount == 1
                    : frame.salt == salt && sum.isOneBit(from: frame.stored, count: format.pageSize + 8)
            }
            guard goesOn else { return nil }
            guard let flipped else { continue }
            if isCommitted { return "frame \(flipped)" }
            isCommitted = bytes.withUnsafeBytes { WALFormat.Frame(bytes: $0).isCommit }
        }
        return nil
    }
}
