import Crypto

/// ECDSA on P-256 with SHA-256. A signature is in DER, or r ‖ s of 64 bytes.
struct P256Key: VerifyingKey {
    static let name = "P-256"

    private let key: P256.Signing.PublicKey

    init(_ key: P256.Signing.PublicKey) {
        self.key = key
    }

    init?(subjectPublicKeyInfo der: [UInt8]) {
        guard let key = try? P256.Signing.PublicKey(derRepresentation: der) else { return nil }
        self.key = key
    }

    var subjectPublicKeyInfo: [UInt8] { Array(key.derRepresentation) }

    func verifies(_ signature: [UInt8], over bytes: [UInt8]) -> Bool {
        let read =
            signature.count == 64
            ? try? P256.Signing.ECDSASignature(rawRepresentation: signature)
            : try? P256.Signing.ECDSASignature(derRepresentation: signature)
        return read.map { key.isValidSignature($0, for: bytes) } ?? false
    }
}
