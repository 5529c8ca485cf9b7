#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// Lock on a data directory for one process. The system releases the lock when the process ends, whatever the reason.
///
/// The lock's file records whether the last holder closed all files in order. If it did not, a sync may have failed.
/// The page cache is then dropped before the first read, so that the node continues from what the disk holds.
package final class DirectoryLock: Sendable {
    package let path: String
    /// File descriptor. Negative if the lock was opened read-only and no node has ever run in the directory.
    private let descriptor: Int32

    private static let closed = Array("closed in order\n".utf8)

    /// Locks the directory. Throws `.locked` if another process, or another holder in this process, has the lock.
    ///
    /// - Parameter isReadOnly: true for a shared lock that changes nothing, so that it works on a read-only copy.
    ///   Several holders may share it.
    package init(directory: String, isReadOnly: Bool = false) throws(StorageError) {
        let path = directory + "/lock"
        let descriptor = open(path, (isReadOnly ? O_RDONLY : O_RDWR | O_CREAT) | O_CLOEXEC, 0o600)
        guard descriptor >= 0 || isReadOnly && errno == ENOENT else { throw SmallFile.failure(path) }
        do throws(StorageError) {
            if descriptor >= 0, flock(descriptor, (isReadOnly ? LOCK_SH : LOCK_EX) | LOCK_NB) != 0 {
                throw errno == EWOULDBLOCK ? .locked(file: directory) : SmallFile.failure(path)
            }
            if !Self.wasClosedInOrder(descriptor) { try PageCache.drop(under: directory) }
            // The mark is removed durably before any other write, so that the next holder notices a crash of this one.
            guard isReadOnly || ftruncate(descriptor, 0) == 0 else { throw SmallFile.failure(path) }
            guard isReadOnly || fsync(descriptor) == 0 else { throw .failedSync(file: path) }
        } catch {
            close(descriptor)
            throw error
        }
        self.path = path
        self.descriptor = descriptor
    }

    private static func wasClosedInOrder(_ descriptor: Int32) -> Bool {
        var bytes = [UInt8](repeating: 0, count: closed.count)
        return bytes.withUnsafeMutableBytes { pread(descriptor, $0.baseAddress, $0.count, 0) } == bytes.count
            && bytes == closed
    }

    /// Records that all files of the directory are closed and that no sync failed. Nothing may write to the directory
    /// afterwards.
    package func closeInOrder() {
        // An error is harmless: the next holder then reads from the disk, which only takes longer.
        _ = Self.closed.withUnsafeBytes { pwrite(descriptor, $0.baseAddress, $0.count, 0) }
    }

    deinit {
        close(descriptor)
    }
}
