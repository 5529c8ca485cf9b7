/// A way to sign a valid document wrongly. The caller does it, because this module has neither keys nor signatures.
package enum SignatureFault: Hashable, Sendable, CaseIterable {
    /// The document has no signature.
    case unsigned
    /// The signature is over other bytes.
    case otherBytes
    /// The document names another sender's certificate.
    case otherSender
    /// The document names a certificate of the sender that expired years ago.
    case expired

    package var code: String {
        switch self {
        case .unsigned, .otherBytes: "V003"
        case .otherSender, .expired: "V002"
        }
    }
}

extension Fault {
    /// True if the line is no valid JSON and so cannot be signed.
    var isText: Bool {
        switch self {
        case .text, .duplicateKey: true
        default: false
        }
    }
}
