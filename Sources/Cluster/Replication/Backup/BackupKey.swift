import Contract
import Foundation
package import NodeBase
package import Vault

/// Half of the key pair of backups, as a line of text. Nodes hold only the public half. The private half, which
/// decrypts backups, is kept elsewhere.
package enum BackupKey: Hashable, Sendable {
    case shared([UInt8])
    case secret(Secret)

    private static let heads = (shared: "esep-backup-public", secret: "esep-backup-private")

    /// Draws a new key pair and returns its private half.
    package static func draw() -> BackupKey { .secret(SystemRandom.secret()) }

    /// Public key of the pair.
    package var publicKey: [UInt8] {
        switch self {
        case .shared(let key): key
        case .secret(let secret): Envelope.publicKey(of: secret)
        }
    }

    package var publicHalf: BackupKey { .shared(publicKey) }

    /// The last part is a checksum. A backup under a mistyped public key could never be decrypted.
    package var text: String {
        let (head, bytes) =
            switch self {
            case .shared(let key): (Self.heads.shared, key)
            case .secret(let secret): (Self.heads.secret, secret.bytes)
            }
        return "\(head) \(Hex.encode(bytes)) \(Self.sum(head, bytes))"
    }

    package init?(text: String) {
        let words = text.split(whereSeparator: \.isWhitespace).map(String.init)
        guard words.count == 3, let bytes = Hex.decode(words[1]), Self.sum(words[0], bytes) == words[2].lowercased(),
            let key = Secret(bytes)
        else { return nil }
        switch words[0] {
        case Self.heads.shared: self = .shared(bytes)
        case Self.heads.secret: self = .secret(key)
        default: return nil
        }
    }

    private static func sum(_ head: String, _ bytes: [UInt8]) -> String {
        Hex.encode(Digest.of(Array(head.utf8) + bytes).bytes.prefix(4))
    }

    /// Reads the public key for new backups.
    static func readPublic(_ path: String) throws(NodeError) -> [UInt8] {
        switch try read(path, field: "key_file") {
        case .shared(let key): return key
        case .secret:
            throw NodeError(
                .refused,
                "\(path) holds the private key, which opens all backups. The node needs only the public one. Nothing "
                    + "was done.",
                remedy: "Move the private key to another machine. `esep backup key` prints the public key.",
                field: "key_file")
        }
    }

    /// Reads the private key for a restore.
    package static func readSecret(_ path: String) throws(NodeError) -> Secret {
        guard case .secret(let secret) = try read(path, field: "key") else {
            throw NodeError(
                .refused, "\(path) holds a public key, which opens no backup. Nothing was done.",
                remedy: "Give the file that `esep backup key --to FILE` wrote.", field: "key")
        }
        return secret
    }

    private static func read(_ path: String, field: String) throws(NodeError) -> BackupKey {
        let file = try BackupFile(reading: path, field: field)
        // A longer file is no key.
        let bytes = try file.read(at: 0, count: Int(min(file.length, 1024)))
        guard let key = BackupKey(text: String(decoding: bytes, as: UTF8.self)) else {
            throw NodeError(
                .invalid, "\(path) holds no key of backups, or the key was changed. Nothing was done.",
                remedy: "Give a file with a line that `esep backup key` has written.", field: field)
        }
        return key
    }
}
