import Vault
import Wire

/// Replacement of a damaged keyring that no process has open. The process may end at any step.
///
/// 1. The new keyring is filled as `keyring.draft`. The damaged file stays unchanged, and a later attempt starts again.
/// 2. The complete draft is renamed to `keyring.repaired`. From here on, each opening finishes the replacement.
/// 3. The damaged file is overwritten, because it can hold keys that are destroyed later. The new file takes its name.
package struct KeyringRepair: Sendable {
    private let path: String
    private let owner: FileOwner
    private let epoch: EpochKey
    private let draw: @Sendable (Int) -> [UInt8]

    /// The parameters are those of `Keyring.init`. The epoch slot must exist.
    package init(
        path: String, slot: String, owner: FileOwner, secret: [UInt8], draw: @escaping @Sendable (Int) -> [UInt8]
    ) throws(StorageError) {
        guard SmallFile.exists(slot) else { throw .damaged(file: slot, what: "it is missing") }
        epoch = try Keyring.openSlot(slot, keyring: path, secret: secret, cost: .standard, draw: draw)
        (self.path, self.owner, self.draw) = (path, owner, draw)
    }

    static func path(beside keyring: String, _ ending: String) -> String {
        (keyring.hasSuffix(".sqlite") ? String(keyring.dropLast(6)) : keyring + ".") + ending
    }

    // MARK: Mark

    /// Records that a running node has met damage. The next start may not find it again: SQLite can silently drop the
    /// transactions from a damaged frame of its write-ahead log on.
    package static func mark(_ keyring: String) throws(StorageError) {
        try SmallFile.replace(path(beside: keyring, "damaged"), with: [])
    }

    package static func unmark(_ keyring: String) throws(StorageError) {
        try SmallFile.remove([path(beside: keyring, "damaged")])
    }

    package static func isMarked(_ keyring: String) -> Bool { SmallFile.exists(path(beside: keyring, "damaged")) }

    // MARK: Replacing

    /// Returns the readable rows, and the secrets of the spare file that they lack. Changes nothing.
    package func salvage() throws(StorageError) -> KeyringSalvage {
        var found = KeyringSalvage()
        do throws(StorageError) {
            guard try SmallFile.length(path) > 0 else { throw .damaged(file: path, what: "it is missing or empty") }
            let old = try Keyring(path: path, epoch: epoch, owner: owner, isReadOnly: true, draw: draw)
            defer { try? old.close() }
            found = try old.salvage()
            // A read-only file silently lacks the transactions behind a damaged frame.
            try LeftWAL.check(database: path)
        } catch .damaged(_, let what) {
            (found.damage, found.isComplete) = (what, false)
        }
        let held = Set(found.rows.secrets.map(\.name))
        let lost = (try KeyringSpare(keyring: path).read(epoch) ?? []).filter { !held.contains($0.name) }
        found.rows.secrets += lost
        return found
    }

    /// Replaces the file by a new keyring. If `fill` throws, the file stays as it is.
    package func replace(_ fill: (Keyring) throws(StorageError) -> Void) throws(StorageError) {
        let draft = Self.path(beside: path, "draft")
        try Self.erase(draft)
        do throws(StorageError) {
            let keyring = try Keyring(path: draft, epoch: epoch, owner: owner, isReadOnly: false, draw: draw)
            defer { try? keyring.close() }
            try fill(keyring)
            guard try keyring.file.emptyLog() else { throw .locked(file: draft) }
            try keyring.check()
        } catch {
            try? Self.erase(draft)
            throw error
        }
        try SmallFile.sync(draft)
        try SmallFile.move(draft, to: Self.path(beside: path, "repaired"))
        try Self.finishSwap(at: path)
    }

    /// Finishes a replacement whose new file is complete, and erases an incomplete one.
    static func finishSwap(at keyring: String) throws(StorageError) {
        try erase(path(beside: keyring, "draft"))
        let repaired = path(beside: keyring, "repaired")
        guard SmallFile.exists(repaired) else { return }
        try erase(keyring)
        try unmark(keyring)
        try SmallFile.move(repaired, to: keyring)
    }

    private static func erase(_ database: String) throws(StorageError) {
        for path in ["-wal", "-shm", "-journal", ""].map({ database + $0 }) where SmallFile.exists(path) {
            try SmallFile.erase(path)
        }
    }
}
