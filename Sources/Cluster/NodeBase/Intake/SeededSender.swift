import Contract
import Law
import Transport
import Vault

/// Sender of synthetic documents that signs them. Key, certificates and signatures are derived from the seed of a
/// generator run, so the same seed gives the same bytes. The key is not secret.
package struct SeededSender: Sendable {
    /// Correct signature, or one of several errors.
    package enum Way: Hashable, Sendable {
        /// The signature is correct.
        case soundly
        /// The signature covers other bytes than those of the document.
        case overOtherBytes
        /// The document names the certificate of another sender.
        case underAnother
        /// The document names a certificate that ended long before its date.
        case underExpired
    }

    package let code: String
    package let keyPEM: String
    package let certificatePEM: String
    /// Expired certificate for the same key.
    package let expiredPEM: String
    private let signing: SenderSigning
    private let expiredID: String
    private let anotherID: String

    package init(code: String, seed: UInt64) throws(NodeError) {
        self.code = code
        do {
            let own = try Self.made(code, seed, 2020...2099)
            let expired = try Self.made(code, seed, 2000...2009)
            (keyPEM, certificatePEM, expiredPEM) = (own.keyPEM, own.certificatePEM, expired.certificatePEM)
            let expiredID = try X509File(pem: expired.certificatePEM).id
            self.expiredID = expiredID
            let anotherID = try X509File(pem: Self.made(code + "*", seed, 2020...2099).certificatePEM).id
            self.anotherID = anotherID
        } catch {
            throw NodeError(.inner, "The key of \(code) cannot be made: \(error).")
        }
        let signing = try SenderSigning(keyPEM: keyPEM, certificatePEM: certificatePEM)
        self.signing = signing
    }

    /// Returns the document with `cert_id` and `signature`, in canonical form.
    package func sign(_ document: [UInt8], _ way: Way) throws(NodeError) -> [UInt8] {
        switch way {
        case .soundly: try signing.sign(document)
        case .overOtherBytes: try signing.sign(document, over: { $0 + [UInt8(ascii: " ")] })
        case .underAnother: try signing.sign(document, naming: anotherID)
        case .underExpired: try signing.sign(document, naming: expiredID)
        }
    }

    private static func made(
        _ code: String, _ seed: UInt64, _ years: ClosedRange<Int>
    ) throws(TransportError) -> SeededCertificate {
        let bytes = Vault.Digest.of(Array("esep generate/\(seed)/\(code)".utf8)).bytes
        func seconds(_ year: Int) -> UInt64 { UInt64(max(0, Day(year: year, month: 1, day: 1).number)) * 86_400 }
        let valid = seconds(years.lowerBound)...seconds(years.upperBound + 1) - 1
        return try SeededCertificate(seed: Array(bytes), name: code, valid: valid)
    }
}
