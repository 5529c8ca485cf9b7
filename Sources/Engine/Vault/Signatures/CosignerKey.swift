import Crypto

/// Key with which a territory's node countersigns heads of the centre's tree. It signs nothing else.
package struct CosignerKey: Sendable {
    private let key: Curve25519.Signing.PrivateKey

    package init(_ secret: Secret) {
        guard let key = try? Curve25519.Signing.PrivateKey(rawRepresentation: secret.bytes) else {
            preconditionFailure("every 32 bytes are an Ed25519 key")
        }
        self.key = key
    }

    /// 32 bytes (RFC 8032).
    package var publicKey: [UInt8] { Array(key.publicKey.rawRepresentation) }

    /// Returns 64 bytes.
    package func signature(over bytes: [UInt8]) throws -> [UInt8] { Array(try key.signature(for: bytes)) }

    /// Returns true if the owner of this public key has signed exactly these bytes.
    package static func verifies(_ signature: [UInt8], over bytes: [UInt8], by publicKey: [UInt8]) -> Bool {
        guard let key = try? Curve25519.Signing.PublicKey(rawRepresentation: publicKey) else { return false }
        return key.isValidSignature(signature, for: bytes)
    }
}
