import Contract
import Foundation
import NodeBase
import Storage
import Vault

/// Checked request for a backup.
struct BackupOrder: Sendable {
    let folder: BackupFolder
    let owner: BackupOwner
    let sealing: PieceSealing
    let publicKey: [UInt8]
    let keysFolder: String?
    /// Number of backups that remain; nil to delete none.
    let keep: Int?
    /// True if the operator accepts a backup that no backup of the keys opens.
    private let acceptsNoKeys: Bool

    init(_ request: BackupRequest, _ files: OpenedFiles) throws(NodeError) {
        let own = files.directory.root.path
        for (path, field) in [(request.to, "to"), (request.keyFile, "key_file"), (request.keysTo ?? "/", "keys_to")]
        where !path.hasPrefix("/") {
            throw NodeError(.invalid, "\(field) is \(path).", remedy: "Give an absolute path.", field: field)
        }
        guard !files.awaitsKeys else {
            throw NodeError(
                .starting, "This node has no data yet. Nothing was done.",
                remedy: "Add it to the centre first: `esep centre member add \(files.configuration.name)`.")
        }
        for (path, field) in [(request.to, "to"), (request.keysTo, "keys_to")] {
            guard let path, BackupFolder.contains(own, path) else { continue }
            throw NodeError(
                .refused, "\(path) lies in the node's own directory, and would be lost with it. Nothing was done.",
                remedy: "Give a folder on another disk.", field: field)
        }
        if let keys = request.keysTo,
            BackupFolder.contains(request.to, keys) || BackupFolder.contains(keys, request.to)
        {
            throw NodeError(
                .refused, "The keys would lie with the data that they open. Nothing was done.",
                remedy: "Give --keys-to a folder that does not contain --to and is not in it, on another medium.",
                field: "keys_to")
        }
        if let keep = request.keep, !(1...10_000).contains(keep) {
            throw NodeError(
                .invalid, "keep is \(keep).", remedy: "Give a number from 1 to 10000.", field: "keep")
        }
        let publicKey = try BackupKey.readPublic(request.keyFile)
        self.publicKey = publicKey
        let secret = try NodeError.translated(files.keyring.lastingSecret(PieceSealing.secretName))
        sealing = PieceSealing(secret)
        owner = BackupOwner(files.configuration, sealing)
        folder = BackupFolder(request.to)
        keysFolder = request.keysTo
        keep = request.keep.map { Int($0) }
        acceptsNoKeys = request.withoutKeys ?? false
        let last = LastBackup.load(files.directory)
        try Self.checkDisks(of: request, owner, last, note: files.directory.lastBackup)
        let mark: KeyringFingerprint
        do {
            mark = try files.keyMark()
        } catch {
            throw error as? NodeError ?? (error as? StorageError).map { NodeError($0) } ?? NodeError(.inner, "\(error)")
        }
        try requireKeys(last, for: mark)
        try folder.claim(for: owner)
    }

    /// Returns why the last backup of the keys would not open data with this mark; nil if it would.
    func lack(of keys: LastBackup.Keys?, for mark: KeyringFingerprint) -> String? {
        guard let keys else { return "The keys of this node were never backed up" }
        guard keys.mark == mark.text else { return "The last backup of the keys lacks later keys or passwords" }
        guard let head = try? KeysFile(keys.place).head, head.owner.mark == owner.mark else {
            return "The last backup of the keys, \(keys.place), cannot be read"
        }
        // A restore opens the data and the keys with one private key.
        return head.publicKey == Hex.encode(publicKey) ? nil : "The last backup of the keys has another public key"
    }

    /// Throws if nothing could restore a backup of data with this mark, unless the operator accepts that.
    func requireKeys(_ last: LastBackup, for mark: KeyringFingerprint) throws(NodeError) {
        guard keysFolder == nil, !acceptsNoKeys, let lack = lack(of: last.keys, for: mark) else { return }
        throw NodeError(
            .refused, "\(lack), so nothing could restore this backup. Nothing was written.",
            remedy: "Add --keys-to with a folder on another medium. Or accept a backup without keys: --without-keys.",
            field: "keys_to")
    }

    /// Throws if a folder that held the last backup holds none. If its disk is not mounted, the backup would go to the
    /// disk below, often that of the node, and would be lost with the node.
    private static func checkDisks(
        of request: BackupRequest, _ owner: BackupOwner, _ last: LastBackup, note: String
    ) throws(NodeError) {
        func wasIn(_ folder: String, _ place: String?) -> Bool {
            guard let place else { return false }
            let parent = URL(fileURLWithPath: place).deletingLastPathComponent().path
            return BackupFolder.real(parent) == BackupFolder.real(folder)
        }
        let isDataGone =
            wasIn(request.to, last.data?.place) && !SmallFile.exists("\(request.to)/\(BackupFolder.ownerFile)")
        if isDataGone { throw .unmounted(request.to, field: "to", note: note) }
        guard let keys = request.keysTo, wasIn(keys, last.keys?.place),
            try !KeysFile.isAny(in: keys, of: owner.mark)
        else { return }
        throw .unmounted(keys, field: "keys_to", note: note)
    }
}

extension NodeError {
    /// - Parameter note: file in which the node remembers its last backup.
    fileprivate static func unmounted(_ folder: String, field: String, note: String) -> NodeError {
        NodeError(
            .refused,
            "\(folder) held the last backup of this node, and now it holds none. Is its disk mounted? "
                + "Nothing was done.",
            remedy: "Mount the disk, then repeat the command. If the backups were deleted on purpose, give another "
                + "folder, or delete \(note) first.", field: field)
    }
}
