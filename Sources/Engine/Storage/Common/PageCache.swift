#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// Page cache of the system. It differs from the disk after a write-back has failed.
///
/// Linux then keeps the pages and marks them as clean. The next process reads content that the disk never stored, and
/// its own sync reports success. Once these pages are dropped, some kernels read what the disk has. Others, such as
/// 7.3, answer `EIO` until the file system is mounted again: the start then fails with `FailureCause.disk`.
enum PageCache {
    /// Drops all files in this folder and its subfolders from the page cache, so that the next read comes from the
    /// disk.
    ///
    /// Unsynced writes of a killed process are written first, because the system drops only clean pages. Files that
    /// this user may not read are skipped, because the node cannot read them either. `lost+found` has such files.
    static func drop(under folder: String) throws(StorageError) {
        for name in try SmallFile.names(in: folder) {
            let path = folder + "/" + name
            var found = stat()
            // Sockets and links are skipped. A link may point outside the folder.
            guard lstat(path, &found) == 0 else { continue }
            switch found.st_mode & S_IFMT {
            case S_IFDIR where !isForbidden(path, X_OK): try drop(under: path)
            case S_IFREG where !isForbidden(path, R_OK): try drop(path)
            default: continue
            }
        }
    }

    private static func isForbidden(_ path: String, _ right: Int32) -> Bool {
        access(path, right) != 0 && errno == EACCES
    }

    private static func drop(_ path: String) throws(StorageError) {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw SmallFile.failure(path) }
        defer { close(descriptor) }
        let isSynced = fdatasync(descriptor) == 0
        let code = posix_fadvise(descriptor, 0, 0, POSIX_FADV_DONTNEED)
        guard isSynced else { throw .failedSync(file: path) }
        guard code == 0 else { throw SmallFile.failure(path, code: code) }
    }
}
