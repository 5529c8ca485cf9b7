import Vault

/// Fingerprint of the keys that a node cannot obtain again. It changes with every new seat and every CA rotation. At
/// the centre, it also changes with every new password and bundle key. Destroying personal data does not change it.
package struct KeyringFingerprint: Hashable, Sendable {
    static let byteCount = 16

    /// The fingerprint in hexadecimal. It reveals no key.
    package let text: String

    package init(text: String) { self.text = text }

    /// Part for the key trees and the authorities. Only these keys open stored data.
    package var dataPart: Substring { text.prefix(2 * Self.byteCount) }
}

extension Keyring {
    /// Beginning of the names of the secrets that hold the keys of authorities.
    package static let authorityName = "authority"
    /// Beginning of the names of officers' credentials.
    package static let credentialPrefix = "officer "
    /// Beginning of the names of the private keys that open bundles.
    package static let bundlePrefix = "bundle "
    /// Name of the secret with the marks of all backups of data.
    package static let marksName = "marks of backups"
    /// Number of remembered marks. A centre gets a new mark with each seat and each password.
    private static let marksMost = 10_000

    /// Returns the present mark.
    ///
    /// - Parameter replacements: number of authorities before the one that signed the node's certificate.
    package func mark(replacements: UInt32) throws(StorageError) -> KeyringFingerprint {
        var digest = RunningDigest()
        let authorities = try names(withPrefix: Self.authorityName)
        digest.add(Array("esep key mark \(replacements) \(authorities)".utf8))
        // No block uses the last leaf of a tree, and every replacement changes its key.
        let leaf = KeyTree.leafCount - 1
        for author in try plantedAuthors() {
            let node = try file.read { try covering(author: author, leaf: leaf, $0) }
            var tree = node.flatMap { KeyTree(nodes: [$0]) }
            digest.add(Array(" \(author) ".utf8) + (tree?.leafKey(leaf)?.bytes ?? []))
        }
        let text = String(digest.digest.hex.prefix(2 * KeyringFingerprint.byteCount))
        // A territory gets its credentials from the centre again.
        guard !authorities.isEmpty else { return KeyringFingerprint(text: text) }
        // A new secret always has a new name.
        let others = try names(withPrefix: Self.credentialPrefix) + names(withPrefix: Self.bundlePrefix)
        return KeyringFingerprint(
            text: text + Digest.of(Array(others.joined(separator: "\n").utf8)).hex.prefix(KeyringFingerprint.byteCount))
    }

    /// Remembers the mark of a backup of data. All later backups of this keyring then open that data.
    package func noteMark(_ mark: KeyringFingerprint) throws(StorageError) {
        let marks = try notedMarks()
        guard !marks.contains(mark) else { return }
        let text = (marks + [mark]).suffix(Self.marksMost).map(\.text).joined(separator: " ")
        try store(Array(text.utf8), name: Self.marksName)
    }

    /// Returns the marks of all data that these keys open: the present mark and the remembered ones.
    package func coveredMarks(replacements: UInt32) throws(StorageError) -> Set<KeyringFingerprint> {
        Set(try notedMarks() + [mark(replacements: replacements)])
    }

    private func notedMarks() throws(StorageError) -> [KeyringFingerprint] {
        let text = String(decoding: try secret(Self.marksName) ?? [], as: UTF8.self)
        return text.split(separator: " ").map { KeyringFingerprint(text: String($0)) }
    }
}
