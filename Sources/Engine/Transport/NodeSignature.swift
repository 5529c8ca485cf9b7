import Crypto
import Foundation

extension Identity {
    /// Signs with the key of this node's certificate: ECDSA with SHA-256, in DER.
    package func signature(over bytes: [UInt8]) throws(TransportError) -> [UInt8] {
        let pem = keyPEM
        return try CertificateBytes.rethrowing {
            Array(try P256.Signing.PrivateKey(pemRepresentation: pem).signature(for: bytes).derRepresentation)
        }
    }
}
