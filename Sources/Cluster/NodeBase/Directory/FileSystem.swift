import CFiles

/// File system of a path, as far as a node depends on its kind.
package struct FileSystem {
    private static let btrfs: UInt64 = 0x9123_683E
    private static let zfs: UInt64 = 0x2FC1_2FC1

    private let kind: UInt64
    private let identity: UInt64

    /// - Parameter path: path of a file or folder that exists.
    package init(of path: String) {
        var (kind, identity): (UInt64, UInt64) = (0, 0)
        // Without an answer, the file system counts as one without snapshots.
        _ = esep_file_system(path, &kind, &identity)
        self.kind = kind
        self.identity = identity
    }

    /// Number of the volume, if its snapshots keep the inodes of all files; otherwise nil. A snapshot has another
    /// number. A volume keeps its number after a restart of the machine.
    var volume: UInt64? { [Self.btrfs, Self.zfs].contains(kind) ? identity : nil }

    /// True if a write to a block that exists needs free space. A full disk then ends a process that writes to a file
    /// through memory (`SIGBUS`), because such a write cannot return an error.
    package var copiesOnWrite: Bool { kind == Self.btrfs }
}
