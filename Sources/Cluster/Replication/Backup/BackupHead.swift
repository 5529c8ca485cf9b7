import Consensus
import Contract
import Foundation
import Law
package import NodeBase
import Vault
import Wire

/// Node to which a folder of backups belongs.
package struct BackupOwner: Codable, Hashable, Sendable {
    package var node: String
    /// `centre` or `territory`.
    package var role: String
    /// Code of the territory, or `centre`.
    package var place: String
    package var cluster: String
    /// Value derived from the node's keyring. It stays after a restore and with a new seat.
    package var mark: String

    package init(_ configuration: NodeConfiguration, _ sealing: PieceSealing) {
        node = configuration.name
        role = configuration.role.rawValue
        place = configuration.place
        cluster = configuration.cluster
        mark = sealing.mark
    }
}

/// Plaintext header of a backup (`head.json`). A restore verifies that the node wrote it.
package struct BackupHead: Codable, Hashable, Sendable {
    static let format = 1

    package var format = Self.format
    /// Number among the backups of the folder.
    package var number: UInt32
    package var owner: BackupOwner
    /// Last entry of a territory's log, or last applied index of the centre's Raft log.
    package var position: UInt64
    /// Time of the backed-up state, in milliseconds since 1970.
    package var moment: UInt64
    package var program: String
    /// Major version whose formats the store has.
    package var level: UInt32
    /// Length of the store, and of the pieces that no earlier backup holds.
    package var bytes: UInt64
    package var newBytes: UInt64
    /// Numbers of the earlier backups whose pieces this one needs.
    package var uses: [UInt32]
    /// Search index of the node, so that a restored node need not make it again. Nil if it was not complete.
    package var index: Index?
    /// SHA-256 of the files `table` and `pieces`.
    var tableDigest: String
    var piecesDigest: String
    /// Public key to which `sealed` is encrypted.
    package var publicKey: String
    /// Key of the envelope, and the envelope with the `BackupContent`.
    var envelopeKey: String
    var sealed: Data
    var proof = ""

    package struct Index: Codable, Hashable, Sendable {
        package var bytes: UInt64
        /// SHA-256 of the file `index-table`.
        var tableDigest: String
    }

    package var madeAt: String { Moments.text(milliseconds: moment) }

    /// Bytes that `proof` covers.
    private var provenBytes: [UInt8] {
        get throws(NodeError) {
            var head = self
            head.proof = ""
            return try BackupJSON.bytes(head)
        }
    }

    mutating func sign(_ sealing: PieceSealing) throws(NodeError) { proof = sealing.proof(of: try provenBytes) }

    func isProven(by sealing: PieceSealing) throws(NodeError) -> Bool {
        try sealing.proof(of: provenBytes) == proof
    }

    private static func envelopeHead(_ owner: BackupOwner, _ number: UInt32) -> [UInt8] {
        Array("esep backup \(number) of \(owner.mark)".utf8)
    }

    /// Encrypts the content to the public key.
    static func seal(
        _ content: BackupContent, of owner: BackupOwner, number: UInt32, to publicKey: [UInt8]
    ) throws(NodeError) -> (key: String, sealed: Data) {
        let bytes = try BackupJSON.bytes(content)
        do throws(SealingError) {
            let (key, sealed) = try Envelope.seal(
                bytes, to: publicKey, drawn: SystemRandom.secret(), head: envelopeHead(owner, number))
            return (Hex.encode(key), Data(sealed))
        } catch {
            throw .badBackupKey
        }
    }

    func open(with secret: Secret, in path: String) throws(NodeError) -> BackupContent {
        guard publicKey == Hex.encode(Envelope.publicKey(of: secret)) else {
            throw .otherBackupKey(path, needed: publicKey)
        }
        guard
            let bytes = try? Envelope.open(
                [UInt8](sealed), key: Hex.decode(envelopeKey) ?? [], with: secret,
                head: Self.envelopeHead(owner, number)),
            let content: BackupContent = BackupJSON.value(bytes)
        else { throw .damagedBackup(path, "its head does not open") }
        return content
    }
}

/// Part of a backup's head that only the private key decrypts.
struct BackupContent: Codable, Sendable {
    /// Key of this backup's pieces, in hexadecimal.
    var key: String
    var configuration: NodeConfiguration
    /// Authors whose key trees the node had. Programs before the fifth release compare only these with the keys.
    var authors: [UInt32]
    /// Position and group in the Raft log; nil at a territory.
    var log: LogHead?
    /// Keys that the data need; nil in a backup of a program before the fifth release.
    var needs: Needs?
    /// Time of the last entry if the node was behind its group; otherwise nil.
    var behindSince: UInt64?

    struct Needs: Codable, Hashable, Sendable {
        /// Text of the `KeyringFingerprint`.
        var mark: String
        /// Number of CA rotations that the node had applied.
        var replacements: UInt32
    }

    /// `SnapshotHead` in the form of this file.
    struct LogHead: Codable, Hashable, Sendable {
        var index: UInt64
        var term: UInt64
        var membership: String

        init(_ head: SnapshotHead) {
            index = head.mark.index.number
            term = head.mark.term.number
            membership = Hex.encode(head.membership.bytes)
        }

        var head: SnapshotHead? {
            guard let membership = Hex.decode(membership).flatMap({ Membership(bytes: $0) }) else { return nil }
            return SnapshotHead(mark: LogPosition(index: LogIndex(index), term: Term(term)), membership: membership)
        }
    }

    var pieceKey: Secret? { Hex.decode(key).flatMap { Secret($0) } }
}

/// JSON of the files of a backup. Equal values give equal bytes.
enum BackupJSON {
    static func bytes(_ value: some Encodable) throws(NodeError) -> [UInt8] {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        encoder.keyEncodingStrategy = .convertToSnakeCase
        do {
            return [UInt8](try encoder.encode(value))
        } catch {
            throw NodeError(.inner, "The head of a backup could not be written: \(error).")
        }
    }

    static func value<Value: Decodable>(_ bytes: [UInt8]) -> Value? {
        let decoder = JSONDecoder()
        decoder.keyDecodingStrategy = .convertFromSnakeCase
        return try? decoder.decode(Value.self, from: Data(bytes))
    }
}

extension NodeError {
    static let badBackupKey = NodeError(
        .invalid, "The public key cannot encrypt a backup. Nothing was done.",
        remedy: "Make a new key pair: `esep backup key --to FILE`.", field: "key_file")

    static func otherBackupKey(_ path: String, needed: String) -> NodeError {
        NodeError(
            .forbidden, "\(path) was encrypted to another key. Nothing was changed.",
            remedy: "Give the private key that belongs to the public key \(needed.prefix(16))….", field: "key")
    }
}
