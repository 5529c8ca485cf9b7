import Synchronization
import Vault
import Wire

/// Second copy of the few secrets that no other node has, such as the node's private key (`keyring.spare`). A member of
/// the centre needs that key to request all other keys from its peers.
///
/// The file is one block, encrypted under the epoch key. Each line of it has a name and a value in hexadecimal. It
/// never contains a key of personal data, so a destruction does not concern it.
struct KeyringSpare: Sendable {
    let path: String
    var names: [String] = []

    private static let label = "spare secrets"
    private static let bytesMost = 4 << 20

    init(keyring: String) { path = KeyringRepair.path(beside: keyring, "spare") }

    /// Returns the secrets in the file. Nil if the file is missing or damaged.
    func read(_ epoch: EpochKey) throws(StorageError) -> [KeyringCopy.Named]? {
        let length = Int(clamping: try SmallFile.length(path))
        guard length <= Self.bytesMost, let wrapped = try SmallFile.read(path, limit: length),
            let text = try? epoch.unwrap(wrapped, name: Self.label)
        else { return nil }
        return String(decoding: text, as: UTF8.self).split(separator: "\n").compactMap { line in
            let words = line.split(separator: " ", omittingEmptySubsequences: false).compactMap { Hex.decode($0) }
            return words.count == 2 ? .init(name: String(decoding: words[0], as: UTF8.self), bytes: words[1]) : nil
        }
    }

    /// Writes the file, unless it has the keyring's present secrets.
    func update(from keyring: Keyring) throws(StorageError) {
        var secrets: [KeyringCopy.Named] = []
        for name in names {
            if let bytes = try keyring.secret(name) { secrets.append(.init(name: name, bytes: bytes)) }
        }
        guard try read(keyring.epoch) != secrets else { return }
        let lines = secrets.map { Hex.encode(Array($0.name.utf8)) + " " + Hex.encode($0.bytes) }
        let wrapped = try keyring.wrap(Array(lines.joined(separator: "\n").utf8), name: Self.label)
        try SmallFile.replace(path, with: wrapped)
    }
}

extension Keyring {
    /// Writes a second copy of these secrets, and updates it whenever one of them is stored.
    package func keepSpare(of names: [String]) throws(StorageError) {
        var kept = KeyringSpare(keyring: file.path)
        kept.names = names
        spare.withLock { [kept] in $0 = kept }
        try updateSpare(changed: nil)
    }

    /// - Parameter name: secret that was stored; nil to compare all.
    func updateSpare(changed name: String?) throws(StorageError) {
        do throws(StorageError) {
            try spare.withLock { spare throws(StorageError) in
                guard let spare, name.map(spare.names.contains) ?? true else { return }
                try spare.update(from: self)
            }
        } catch .full {
            // A node must work on a full disk. The keyring has the secret, and the next start writes the copy.
        }
    }
}
