import Consensus
import Vault

/// File `tag` in the folder of a Raft log. It separates frames of the log from content that looks like a frame, and a
/// lost end of the log from an interrupted write.
///
/// The entries of the log contain text from outside. So bytes behind the end of the log can look like the header of a
/// later frame. Each frame therefore ends with a random number of this log, which no text can contain on purpose.
///
/// Byte format, little-endian: u64 number, u64 last frame, u64 last entry, and the first eight bytes of SHA-256 over
/// them.
struct RaftTag: Hashable, Sendable {
    /// Random number at the end of each frame.
    var number: UInt64
    /// Number of the last frame at the last orderly stop. The log never ends before it, unless the disk has lost
    /// frames. Zero if no stop was orderly.
    var lastFrame: UInt64 = 0
    /// Index of the last entry at that stop.
    var lastEntry: LogIndex = 0

    private static let bytes = 32

    /// Draws the number of a new log. It is greater than any index of an entry (`RaftRecord.tag`).
    static func drawn() -> RaftTag { RaftTag(number: UInt64.random(in: 1 << 62..<1 << 63)) }

    static func path(in folder: String) -> String { folder + "/tag" }

    /// Reads the tag of a log. Nil for a stored log without one. A damaged file counts as missing, because an intact
    /// log can be read without it.
    static func read(in folder: String) throws(StorageError) -> RaftTag? {
        let path = path(in: folder)
        guard SmallFile.exists(path), let bytes = try? SmallFile.read(path, limit: bytes) else { return nil }
        return bytes.withUnsafeBytes { bytes in
            var rest = ByteCursor(bytes)
            guard let number: UInt64 = rest.number(), let frame: UInt64 = rest.number(),
                let entry: UInt64 = rest.number(), let sum: UInt64 = rest.number(), rest.isAtEnd
            else { return nil }
            let tag = RaftTag(number: number, lastFrame: frame, lastEntry: LogIndex(entry))
            return tag.sum == sum ? tag : nil
        }
    }

    func save(in folder: String) throws(StorageError) {
        var bytes = words
        bytes.put(sum)
        try SmallFile.replace(Self.path(in: folder), with: bytes)
    }

    private var words: [UInt8] {
        var bytes: [UInt8] = []
        for word in [number, lastFrame, lastEntry.number] { bytes.put(word) }
        return bytes
    }

    private var sum: UInt64 {
        Digest.of(words).withBytes { UInt64(littleEndian: $0.loadUnaligned(as: UInt64.self)) }
    }
}
