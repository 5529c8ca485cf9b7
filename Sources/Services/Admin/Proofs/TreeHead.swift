import Foundation
import Vault

/// Name of the tree over all logs. Each recovery of the centre after a lost quorum begins a new name, because entries
/// can be missing afterwards.
package struct TreeName: Hashable, Sendable {
    /// Cluster in hexadecimal digits.
    var cluster: String
    /// Generation of the centre.
    var recovery: UInt32

    private static let prefix = "esep/"
    private static let recoveryPrefix = "recovery-"

    var text: String { clusterText + (recovery == 0 ? "" : "/\(Self.recoveryPrefix)\(recovery)") }

    private var clusterText: String { Self.prefix + cluster }

    /// Returns the name under which the node of a territory countersigns.
    func cosigner(of territory: String) -> String { "\(clusterText)/\(territory)" }

    init(cluster: String, recovery: UInt32) {
        self.cluster = cluster
        self.recovery = recovery
    }

    init?(_ text: Substring) {
        let parts = text.split(separator: "/", omittingEmptySubsequences: false)
        guard (2...3).contains(parts.count), parts[0] + "/" == Self.prefix, Hex.decode(parts[1])?.count == 16 else {
            return nil
        }
        self.init(cluster: String(parts[1]), recovery: 0)
        guard parts.count == 3 else { return }
        guard parts[2].hasPrefix(Self.recoveryPrefix),
            let number = UInt32(parts[2].dropFirst(Self.recoveryPrefix.count)), number > 0
        else { return nil }
        recovery = number
    }
}

/// Size and root of the tree over all logs, with signatures. The text is a checkpoint as C2SP defines it
/// (`tlog-checkpoint`, `signed-note`), so tools of others can read it.
package struct TreeHead: Hashable, Sendable {
    var tree: TreeName
    package var size: UInt64
    var root: Digest
    var signatures: [NoteSignature] = []

    /// Greatest size of a head or proof in a file, and most signatures of a head. The standard asks for at least 16.
    static let textBytes = 64 << 10
    static let signatureLimit = 100

    init(tree: TreeName, size: UInt64, root: Digest) {
        self.tree = tree
        self.size = size
        self.root = root
    }

    /// Signed part of the text.
    var body: String { "\(tree.text)\n\(size)\n\(Data(root.bytes).base64EncodedString())\n" }

    var text: String { body + "\n" + signatures.map { $0.line + "\n" }.joined() }

    /// Returns nil if the text is no head in exactly the form that `text` gives.
    init?(_ text: some StringProtocol) {
        guard text.utf8.count <= Self.textBytes else { return nil }
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        guard lines.count > 5, lines.count <= 5 + Self.signatureLimit, let tree = TreeName(Substring(lines[0])),
            let size = UInt64(lines[1]), let root = Data(base64Encoded: String(lines[2])).flatMap({ Digest(Array($0)) })
        else { return nil }
        self.init(tree: tree, size: size, root: root)
        for line in lines[4..<lines.count - 1] {
            guard let signature = NoteSignature(String(line)) else { return nil }
            signatures.append(signature)
        }
        guard self.text == String(text) else { return nil }
    }

    // MARK: The authority's signature

    /// Adds the signature of the cluster's authority: ECDSA, type 2 of the standard.
    mutating func sign(by key: SenderKey, _ sign: ([UInt8]) throws -> [UInt8]) rethrows {
        signatures.append(
            NoteSignature(name: tree.text, key: Self.identifier(of: key), signature: try sign(Array(body.utf8))))
    }

    func isSigned(by authorities: [SenderKey]) -> Bool {
        authorities.contains { key in
            signatures.contains {
                $0.name == tree.text && $0.key == Self.identifier(of: key)
                    && key.verifies($0.signature, over: Array(body.utf8))
            }
        }
    }

    private static func identifier(of key: SenderKey) -> [UInt8] {
        Array(Digest.of(key.subjectPublicKeyInfo).bytes.prefix(NoteSignature.keyBytes))
    }
}

/// Signature line of a note: `— NAME BASE64`.
struct NoteSignature: Hashable, Sendable {
    var name: String
    /// Four bytes that identify the key.
    var key: [UInt8]
    var signature: [UInt8]

    static let keyBytes = 4
    private static let dash = "\u{2014} "

    var line: String { Self.dash + name + " " + Data(key + signature).base64EncodedString() }

    init(name: String, key: [UInt8], signature: [UInt8]) {
        self.name = name
        self.key = key
        self.signature = signature
    }

    init?(_ line: String) {
        let parts = line.dropFirst(Self.dash.count).split(separator: " ", omittingEmptySubsequences: false)
        guard line.hasPrefix(Self.dash), parts.count == 2, !parts[0].isEmpty,
            let bytes = Data(base64Encoded: String(parts[1])), bytes.count > Self.keyBytes
        else { return nil }
        self.init(
            name: String(parts[0]), key: Array(bytes.prefix(Self.keyBytes)), signature: Array(bytes[Self.keyBytes...]))
    }
}
