import Contract
import Glibc
import NodeBase

/// File of a backup, written in order and read at any offset. Errors name the file.
final class BackupFile {
    let path: String
    private(set) var length: UInt64
    private let descriptor: Int32
    private var unsynced = 0
    /// Bytes between two syncs. If the backup is on the node's disk, syncs of the node's log wait for these bytes.
    private static let portion = 4 << 20

    /// Creates a file that only its owner can read.
    init(new path: String) throws(NodeError) {
        self.path = path
        descriptor = open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        length = 0
        guard descriptor >= 0 else { throw .unwritable(path) }
    }

    init(reading path: String, field: String = "") throws(NodeError) {
        self.path = path
        descriptor = open(path, O_RDONLY | O_CLOEXEC)
        var status = stat()
        guard descriptor >= 0, fstat(descriptor, &status) == 0 else { throw .unreadable(path, field: field) }
        length = UInt64(max(0, status.st_size))
    }

    deinit {
        if descriptor >= 0 { close(descriptor) }
    }

    func append(_ bytes: [UInt8]) throws(NodeError) {
        var done = 0
        while done < bytes.count {
            let count = bytes.withUnsafeBytes { rest in
                pwrite(descriptor, rest.baseAddress! + done, rest.count - done, off_t(length) + off_t(done))
            }
            guard count > 0 else { throw .unwritable(path) }
            done += count
        }
        length += UInt64(bytes.count)
        unsynced += bytes.count
        if unsynced >= Self.portion {
            guard fdatasync(descriptor) == 0 else { throw .unwritable(path) }
            unsynced = 0
        }
    }

    /// Returns exactly `count` bytes.
    func read(at offset: UInt64, count: Int) throws(NodeError) -> [UInt8] {
        var got = 0
        var isFailed = false
        let bytes = [UInt8](unsafeUninitializedCapacity: count) { buffer, filled in
            while got < count {
                let part = pread(descriptor, buffer.baseAddress! + got, count - got, off_t(offset) + off_t(got))
                guard part > 0 else {
                    isFailed = part < 0
                    break
                }
                got += part
            }
            filled = got
        }
        guard !isFailed else { throw .unreadable(path, field: "") }
        guard got == count else { throw .damagedBackup(path, "its end is missing") }
        return bytes
    }

    /// Makes the content durable, and drops it from memory, so that the next read comes from the disk.
    func sync() throws(NodeError) {
        guard fsync(descriptor) == 0 else { throw .unwritable(path) }
        unsynced = 0
        posix_fadvise(descriptor, 0, 0, POSIX_FADV_DONTNEED)
    }

    /// Writes a small file, which appears under its name only when it is complete.
    static func save(_ bytes: [UInt8], to path: String) throws(NodeError) {
        let new = path + ".new"
        unlink(new)
        let file = try BackupFile(new: new)
        try file.append(bytes)
        try file.sync()
        try move(new, to: path)
    }

    /// Renames a file or folder durably.
    static func move(_ path: String, to other: String) throws(NodeError) {
        guard rename(path, other) == 0 else { throw .unwritable(other) }
        try syncFolder(String(other[..<(other.lastIndex(of: "/") ?? other.startIndex)]))
    }

    /// Makes the names in a folder durable. Network file systems can refuse this (`EINVAL`), because they do it by
    /// themselves.
    static func syncFolder(_ path: String) throws(NodeError) {
        let descriptor = open(path.isEmpty ? "/" : path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard descriptor >= 0 else { throw .unwritable(path) }
        defer { close(descriptor) }
        guard fsync(descriptor) == 0 || errno == EINVAL else { throw .unwritable(path) }
    }
}

extension NodeError {
    /// Error of the last system call that wrote to `path`.
    static func unwritable(_ path: String) -> NodeError {
        let code = errno
        guard code != ENOSPC, code != EDQUOT else {
            return NodeError(
                .readOnly, "\(path): no space is left on this disk.",
                remedy: "Free space there, or give a folder on another disk. Then repeat the command.")
        }
        guard code != EFBIG else {
            return NodeError(
                .refused, "\(path) is too large for the file system of this disk.",
                remedy: "Give a folder on a disk with exFAT, ext4 or another file system that accepts large files.")
        }
        return NodeError(
            .refused, "\(path) cannot be written: \(String(cString: strerror(code))).",
            remedy: "Give a folder that the account of the node can write.")
    }

    static func unreadable(_ path: String, field: String) -> NodeError {
        let code = errno
        return NodeError(
            code == ENOENT ? .notFound : .refused, "\(path) cannot be read: \(String(cString: strerror(code))).",
            remedy: "Check the path and its permissions.", field: field)
    }

    static func damagedBackup(_ path: String, _ why: String) -> NodeError {
        NodeError(
            .damaged, "\(path) is not what was written: \(why).",
            remedy: "`esep backup verify` names the backups that are whole. Restore an earlier one with --to.")
    }
}
