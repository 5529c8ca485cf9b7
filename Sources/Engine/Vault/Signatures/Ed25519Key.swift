import Crypto

/// Ed25519 (RFC 8032). A signature has 64 bytes.
struct Ed25519Key: VerifyingKey {
    static let name = "Ed25519"

    /// Fixed bytes in front of the 32 bytes of a key (RFC 8410).
    private static let prefix: [UInt8] = [0x30, 0x2A, 0x30, 0x05, 0x06, 0x03, 0x2B, 0x65, 0x70, 0x03, 0x21, 0x00]

    private let key: Curve25519.Signing.PublicKey

    init(_ key: Curve25519.Signing.PublicKey) {
        self.key = key
    }

    init?(subjectPublicKeyInfo der: [UInt8]) {
        guard der.count == Self.prefix.count + 32, der.starts(with: Self.prefix),
            let key = try? Curve25519.Signing.PublicKey(rawRepresentation: der[Self.prefix.count...])
        else { return nil }
        self.key = key
    }

    var subjectPublicKeyInfo: [UInt8] { Self.prefix + Array(key.rawRepresentation) }

    func verifies(_ signature: [UInt8], over bytes: [UInt8]) -> Bool {
        key.isValidSignature(signature, for: bytes)
    }
}
