import Storage
import StoreBase
import Synchronization
import Vault

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// File beside the store with the last log index that this node has acknowledged. It detects a store that was replaced
/// by an older copy or lost its write-ahead log, because such a store has a shorter log.
///
///     offset  bytes  what, little-endian
///          0      8  author
///          8      8  index of the last acknowledged entry
///         16     16  the first half of SHA-256 over the 16 bytes before
///
/// The file has two such slots, written alternately, so a torn write leaves one intact. The file is not synced. After a
/// power loss it may hold an older index, which only weakens the check.
final class AcknowledgedIndexFile: Sendable {
    private let descriptor: Int32
    private let path: String
    private let lastSlot = Mutex(0)
    private static let slotBytes = 32

    /// Opens the file `told` in the folder of a store.
    ///
    /// - Parameter isReadOnly: true for a command that only reads: the file is opened read-only and not created.
    init(beside store: String, isReadOnly: Bool) throws(StorageError) {
        let path = (store.lastIndex(of: "/").map { String(store[...$0]) } ?? "") + "told"
        self.path = path
        descriptor = open(path, (isReadOnly ? O_RDONLY : O_RDWR | O_CREAT) | O_CLOEXEC, 0o600)
        guard descriptor >= 0 || isReadOnly && errno == ENOENT else { throw SmallFile.failure(path) }
    }

    deinit {
        close(descriptor)
    }

    /// Returns the last acknowledged index of this author. 0 if there is none.
    func lastAcknowledged(by author: UInt32) -> UInt64 {
        var last: UInt64 = 0
        for slot in 0..<2 {
            var bytes = [UInt8](repeating: 0, count: Self.slotBytes)
            let count = bytes.withUnsafeMutableBytes { pread(descriptor, $0.baseAddress, $0.count, slot * $0.count) }
            guard count == Self.slotBytes, bytes == Self.slot(author: author, last: Self.index(bytes)) else { continue }
            last = max(last, Self.index(bytes))
        }
        return last
    }

    /// Stores the last acknowledged index. Ignores write errors, because they only weaken the check.
    func store(author: UInt32, last: UInt64) {
        let bytes = Self.slot(author: author, last: last)
        lastSlot.withLock { slot in
            slot = 1 - slot
            _ = bytes.withUnsafeBytes { pwrite(descriptor, $0.baseAddress, $0.count, slot * $0.count) }
        }
    }

    private static func index(_ bytes: [UInt8]) -> UInt64 {
        littleEndianWords(bytes)[1]
    }

    private static func slot(author: UInt32, last: UInt64) -> [UInt8] {
        let words = littleEndianBytes([UInt64(author), last])
        return words + Digest.of(words).bytes.prefix(16)
    }
}
