import Contract
import NodeBase
import Transport
package import Vault

/// Names, compresses and encrypts the pieces of a store.
package struct PieceSealing: Sendable {
    /// Name of the secret in the keyring under which pieces are named and heads are signed.
    package static let secretName = "backup"
    private static let dictionary = LZ4Dictionary([])

    private let names: BlindIndexKey

    package init(_ secret: Secret) { names = BlindIndexKey(secret) }

    func name(of piece: [UInt8]) -> Token { names.token("backup piece", bytes: piece) }

    /// Returns the MAC that proves that a node with this keyring has written these bytes.
    func proof(of head: [UInt8]) -> String { names.token("backup head", bytes: head).hex }

    /// Returns a value that all backups under this keyring share.
    var mark: String { Hex.encode(bigEndianBytes(names.token("backup owner", "").high)) }

    /// - Parameters:
    ///   - key: key of this backup, which encrypts nothing else.
    ///   - offset: offset in the backup's file of pieces. It serves as nonce, because no two pieces share it.
    static func seal(
        _ piece: [UInt8], _ name: Token, key: Secret, offset: UInt64
    ) throws(NodeError) -> [UInt8] {
        do throws(SealingError) {
            return try EpochKey(number: 0, key: key)
                .wrap(LZ4Block.compress(piece, dictionary: dictionary), name: label(name), nonce: nonce(offset))
        } catch {
            throw NodeError(.inner, "A piece of the backup could not be encrypted: \(error).")
        }
    }

    /// Returns the piece, or nil if key, name or offset are wrong or the bytes were changed.
    func open(_ stored: [UInt8], _ row: PieceRow, key: Secret, rawLength: Int) -> [UInt8]? {
        guard stored.starts(with: Self.nonce(row.offset)),
            let packed = try? EpochKey(number: 0, key: key).unwrap(stored, name: Self.label(row.name)),
            let piece = try? LZ4Block.expand(
                packed, rawLength: rawLength, limit: PieceRow.pieceBytes, dictionary: Self.dictionary),
            name(of: piece) == row.name
        else { return nil }
        return piece
    }

    private static func label(_ name: Token) -> String { "piece \(name.high) \(name.low)" }

    private static func nonce(_ offset: UInt64) -> [UInt8] { [0, 0, 0, 0] + bigEndianBytes(offset) }
}
