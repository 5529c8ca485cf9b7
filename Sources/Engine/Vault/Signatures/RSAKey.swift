import Crypto
import CryptoExtras

/// RSA with SHA-256. A signature has the padding of PKCS #1 v1.5, or PSS with a salt of 32 bytes.
struct RSAKey: VerifyingKey {
    static let name = "RSA of 2048 to 4096 bits"

    /// The time of a verification grows with the square of the length, and the sender chooses the length.
    static let bits = 2048...4096

    private let key: _RSA.Signing.PublicKey

    init?(_ key: _RSA.Signing.PublicKey) {
        guard Self.bits.contains(key.keySizeInBits) else { return nil }
        self.key = key
    }

    init?(subjectPublicKeyInfo der: [UInt8]) {
        // The library also reads a key that is only for PSS, and drops its conditions. Such a key has other bytes.
        guard let key = try? _RSA.Signing.PublicKey(derRepresentation: der), Array(key.derRepresentation) == der else {
            return nil
        }
        self.init(key)
    }

    var subjectPublicKeyInfo: [UInt8] { Array(key.derRepresentation) }

    func verifies(_ signature: [UInt8], over bytes: [UInt8]) -> Bool {
        let (digest, signature) = (SHA256.hash(data: bytes), _RSA.Signing.RSASignature(rawRepresentation: signature))
        return key.isValidSignature(signature, for: digest, padding: .insecurePKCS1v1_5)
            || key.isValidSignature(signature, for: digest, padding: .PSS)
    }
}
