import Foundation

extension NodeDirectory {
    /// Deletes the copy of the store that an interrupted backup of release 3 has left.
    func removeBackupCopy() {
        let copy = root.appendingPathComponent("store.backup").path
        for suffix in ["", "-wal", "-shm", "-journal"] { unlink(copy + suffix) }
    }
}
