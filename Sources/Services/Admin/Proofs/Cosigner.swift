import Foundation
import Vault

/// Public key with which the node of a territory countersigns heads. The text is a verifier key of C2SP `signed-note`:
/// `NAME+KEY ID+BASE64`.
package struct Cosigner: Hashable, Sendable {
    var name: String
    /// 32 bytes.
    var publicKey: [UInt8]

    /// Type of a signature with time by Ed25519, in C2SP `tlog-cosignature`.
    private static let type: UInt8 = 4
    private static let timeBytes = 8

    init(name: String, publicKey: [UInt8]) {
        self.name = name
        self.publicKey = publicKey
    }

    var text: String {
        "\(name)+\(Hex.encode(identifier))+\(Data([Self.type] + publicKey).base64EncodedString())"
    }

    init?(_ text: String) {
        // Base64 can contain the separator.
        let parts = text.split(separator: "+", maxSplits: 2, omittingEmptySubsequences: false)
        guard parts.count == 3, let key = Data(base64Encoded: String(parts[2])), key.count == 33,
            key.first == Self.type
        else { return nil }
        self.init(name: String(parts[0]), publicKey: Array(key.dropFirst()))
        guard self.text == text else { return nil }
    }

    private var identifier: [UInt8] {
        Array(Digest.of(Array((name + "\n").utf8) + [Self.type] + publicKey).bytes.prefix(NoteSignature.keyBytes))
    }

    private static func signed(_ head: TreeHead, _ seconds: UInt64) -> [UInt8] {
        Array("cosignature/v1\ntime \(seconds)\n\(head.body)".utf8)
    }

    func signature(
        on head: TreeHead, atSeconds seconds: UInt64, by key: CosignerKey
    ) throws -> NoteSignature {
        let signature = try key.signature(over: Self.signed(head, seconds))
        return NoteSignature(name: name, key: identifier, signature: bigEndianBytes(seconds) + signature)
    }

    /// Returns true if one of the head's signatures is a valid one of this cosigner.
    func hasSigned(_ head: TreeHead) -> Bool {
        head.signatures.contains { line in
            guard line.name == name, line.key == identifier, line.signature.count > Self.timeBytes else { return false }
            let seconds = line.signature.prefix(Self.timeBytes).reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
            return CosignerKey.verifies(
                Array(line.signature.dropFirst(Self.timeBytes)), over: Self.signed(head, seconds), by: publicKey)
        }
    }
}
