import Glibc

/// Free space of a file system.
package enum DiskSpace {
    /// Bytes that must be free before a node with a full disk tries again: enough for a turn, its index rows and a
    /// checkpoint.
    package static let needed: UInt64 = 32 << 20

    /// Returns the free bytes for this user at `path`; nil if the system call fails.
    package static func free(at path: String) -> UInt64? {
        var answer = statvfs()
        guard statvfs(path, &answer) == 0 else { return nil }
        return UInt64(answer.f_bavail) * UInt64(answer.f_frsize)
    }

    package static func isEnough(at path: String) -> Bool {
        (free(at: path) ?? 0) >= needed
    }
}
