import CSQLite

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#endif

/// Cause of a failed call of the system or of SQLite. The cause determines what the operator should do.
package enum FailureCause: Hashable, Sendable {
    /// The disk or its file system reported an error of input or output.
    case disk
    /// This account may not use the file, or the file system is mounted read-only.
    case rights
    /// The file or its folder does not exist, or the path leads to something else.
    case path
    /// SQLite could not open the file and does not say why.
    case opening
    case openFiles
    case memory
    case fileSize
    /// The file system does not support locks or shared memory.
    case locks
    /// Any other code.
    case unknown

    package init(errno code: Int32) {
        switch code {
        case EIO, ENXIO, ENODEV, EUCLEAN, EBADMSG, ESTALE: self = .disk
        case EACCES, EPERM, EROFS: self = .rights
        case ENOENT, ENOTDIR, EISDIR, ELOOP, ENAMETOOLONG, EEXIST, ENOTEMPTY: self = .path
        case EMFILE, ENFILE: self = .openFiles
        case ENOMEM: self = .memory
        case EFBIG: self = .fileSize
        case ENOLCK: self = .locks
        default: self = .unknown
        }
    }

    /// - Parameter code: extended result code. Its first byte is the primary code, and its second one the detail.
    package init(sqlite code: Int32) {
        switch (code & 0xFF, code >> 8) {
        // SQLITE_IOERR_NOMEM
        case (SQLITE_NOMEM, _), (SQLITE_IOERR, 12): self = .memory
        // SQLITE_IOERR_UNLOCK, _RDLOCK, _CHECKRESERVEDLOCK, _LOCK, _SHMOPEN, _SHMLOCK, _SHMMAP
        case (SQLITE_PROTOCOL, _), (SQLITE_IOERR, 8), (SQLITE_IOERR, 9), (SQLITE_IOERR, 14), (SQLITE_IOERR, 15),
            (SQLITE_IOERR, 18), (SQLITE_IOERR, 20), (SQLITE_IOERR, 21):
            self = .locks
        case (SQLITE_IOERR, _): self = .disk
        case (SQLITE_PERM, _), (SQLITE_READONLY, _): self = .rights
        case (SQLITE_CANTOPEN, _): self = .opening
        case (SQLITE_NOLFS, _): self = .fileSize
        default: self = .unknown
        }
    }

    var remedy: String {
        switch self {
        case .disk:
            """
            After a failed sync, Linux can refuse to read the pages that it could not write. Nothing that the node has \
            acknowledged is in these pages. Check the disk (`dmesg`). Then mount the file system again, or restart the \
            machine, and start the node. If the error stays, the disk is damaged: restore or replace the node.
            """
        case .rights:
            "Use the account that owns the file, and check that its file system is not mounted read-only."
        case .path:
            "Check the path, and that its disk is mounted."
        case .opening:
            "Check the path, the rights to the file and its folder, and the limit of open files (`LimitNOFILE`)."
        case .openFiles:
            "Raise the limit of open files (`LimitNOFILE`, `ulimit -n`), then try again."
        case .memory:
            "Free memory or raise its limit (`MemoryMax`), then try again."
        case .fileSize:
            "Raise the limit of a file's size (`ulimit -f`), or use a file system that stores larger files."
        case .locks:
            "Put the directory on a local file system that supports locks, such as ext4 or XFS."
        case .unknown:
            "Try again. If the error stays, send the file of `esep node report` to the maintainers."
        }
    }
}
