import Crypto
import CryptoExtras

/// The private key with which a sender signs documents on its own machine. No node ever has such a key.
package struct SenderPrivateKey: Sendable {
    private enum Key: Sendable {
        case p256(P256.Signing.PrivateKey)
        case ed25519(Curve25519.Signing.PrivateKey)
        case rsa(_RSA.Signing.PrivateKey)
    }

    package enum Failure: Error, Hashable, Sendable {
        /// The text is no private key of a supported kind in PEM.
        case unknownKey
    }

    /// Fixed bytes of PKCS #8 in front of the 32 bytes of an Ed25519 key (RFC 8410).
    private static let ed25519Prefix: [UInt8] = [
        0x30, 0x2E, 0x02, 0x01, 0x00, 0x30, 0x05, 0x06, 0x03, 0x2B, 0x65, 0x70, 0x04, 0x22, 0x04, 0x20,
    ]

    private let key: Key
    package let publicKey: SenderKey

    /// Reads PEM: PKCS #8, or SEC 1 for P-256, or PKCS #1 for RSA.
    package init(pem: String) throws(Failure) {
        if let found = try? P256.Signing.PrivateKey(pemRepresentation: pem) {
            (key, publicKey) = (.p256(found), SenderKey(P256Key(found.publicKey)))
            return
        }
        guard let der = Self.der(of: pem) else { throw .unknownKey }
        if der.count == Self.ed25519Prefix.count + 32, der.starts(with: Self.ed25519Prefix),
            let found = try? Curve25519.Signing.PrivateKey(rawRepresentation: der[Self.ed25519Prefix.count...])
        {
            (key, publicKey) = (.ed25519(found), SenderKey(Ed25519Key(found.publicKey)))
            return
        }
        guard let found = try? _RSA.Signing.PrivateKey(derRepresentation: der), let known = RSAKey(found.publicKey)
        else { throw .unknownKey }
        (key, publicKey) = (.rsa(found), SenderKey(known))
    }

    /// Signs the bytes. For P-256: ECDSA with SHA-256, in DER. For Ed25519: 64 bytes. For RSA: PKCS #1 v1.5 with
    /// SHA-256.
    package func signature(over bytes: [UInt8]) -> [UInt8] {
        switch key {
        case .p256(let key): (try? Array(key.signature(for: bytes).derRepresentation)) ?? []
        case .ed25519(let key): (try? Array(key.signature(for: bytes))) ?? []
        case .rsa(let key): (try? Array(key.signature(for: bytes, padding: .insecurePKCS1v1_5).rawRepresentation)) ?? []
        }
    }

    /// Returns the bytes between the marker lines of a PEM text.
    private static func der(of pem: String) -> [UInt8]? {
        let letters = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8)
        var bytes: [UInt8] = []
        var word: UInt32 = 0
        var bits: UInt32 = 0
        for line in pem.split(whereSeparator: \.isNewline) where !line.hasPrefix("-----") {
            for letter in line.utf8 where letter != UInt8(ascii: "=") {
                guard let value = letters.firstIndex(of: letter) else { return nil }
                word = word << 6 | UInt32(value)
                bits += 6
                if bits >= 8 {
                    bits -= 8
                    bytes.append(UInt8(truncatingIfNeeded: word >> bits))
                }
            }
        }
        return bytes
    }
}
