import Contract
import JSON
package import Law
import Transport
import Vault

/// Signer of documents, for senders that are registered with a certificate (V003).
///
/// The signature covers the **canonical bytes** of a document. These are the JSON object without `signature`:
///
/// - The members of every object are sorted by the bytes of their names.
/// - There is no white space.
/// - Strings contain only the necessary escapes: `\"`, `\\`, and `\u00XX` for control characters.
/// - Numbers, arrays and everything else are unchanged.
///
/// `cert_id` is included, so that a signature cannot be used with another certificate. The signature is in
/// base64. `SenderPrivateKey` describes the signature of each kind of key.
package struct SenderSigning: Sendable {
    /// Identifier of the certificate at the centre: the first 16 hexadecimal digits of its SHA-256.
    package let certificateID: String
    /// Last day of the certificate.
    package let lastDay: Day
    private let key: SenderPrivateKey

    /// - Parameters:
    ///   - keyPEM: private key of a kind that `SenderKey` supports.
    ///   - certificatePEM: certificate that is registered for this key.
    package init(keyPEM: String, certificatePEM: String) throws(NodeError) {
        do {
            let certificate = try X509File(pem: certificatePEM)
            let key = try SenderPrivateKey(pem: keyPEM)
            self.key = key
            certificateID = certificate.id
            lastDay = Day(milliseconds: certificate.notAfter * 1_000)
            guard certificate.signer == key.publicKey else {
                throw NodeError(
                    .invalid, "The key does not belong to the certificate.",
                    remedy: "Give the certificate that was issued for this key.")
            }
        } catch let error as NodeError {
            throw error
        } catch {
            throw NodeError(
                .invalid, "The key or the certificate cannot be used: \(error).",
                remedy: "Give PEM files: a private key of \(SenderKey.supported), and its X.509 certificate.")
        }
    }

    /// Returns a warning if the certificate ends soon or has ended.
    package func warning(on today: Day) -> String? {
        guard lastDay.adding(days: -ExpiryWarning.days) <= today else { return nil }
        return "The last day of this certificate is \(lastDay.text). Send the next one to the centre before."
    }

    /// Returns the document with `cert_id` and `signature`, in canonical form.
    package func sign(_ document: [UInt8]) throws(NodeError) -> [UInt8] {
        try sign(document, naming: certificateID)
    }

    /// - Parameters:
    ///   - id: identifier of the certificate that the document names. Nil means the certificate of the key.
    ///   - change: changes the bytes before they are signed, to make a wrong signature for tests.
    func sign(
        _ document: [UInt8], naming id: String? = nil, over change: ([UInt8]) -> [UInt8] = { $0 }
    ) throws(NodeError) -> [UInt8] {
        let named = try Self.canonical(document, omitting: "cert_id")
        var bytes = Array("{\"cert_id\":\"\(id ?? certificateID)\"".utf8)
        let rest = try Self.canonical(named, omitting: "signature").dropFirst()
        if rest.first != UInt8(ascii: "}") { bytes.append(UInt8(ascii: ",")) }
        bytes += rest
        let canonical = try Self.canonical(bytes, omitting: "signature")
        let signature = Base64.encode(key.signature(over: change(canonical)))
        return canonical.dropLast() + Array(",\"signature\":\"\(signature)\"}".utf8)
    }

    private static func canonical(_ document: [UInt8], omitting name: StaticString) throws(NodeError) -> [UInt8] {
        var tape = Tape()
        var canonical: [UInt8] = []
        let problem = document.withUnsafeBufferPointer { bytes -> String? in
            do throws(ScanProblem) {
                try tape.scan(bytes)
            } catch {
                return "\(error.code.rawValue) at byte \(error.offset)"
            }
            guard tape.nodes[0].kind == .object else { return "it is no JSON object" }
            tape.appendCanonical(0, in: bytes, omitting: name, to: &canonical)
            return nil
        }
        if let problem {
            throw NodeError(.invalid, "The document cannot be signed: \(problem).", remedy: "Correct the document.")
        }
        return canonical
    }
}
