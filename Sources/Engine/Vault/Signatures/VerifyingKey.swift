/// A public key of one kind, such as P-256, with the check of its signatures.
///
/// To accept a further kind, such as a national algorithm, add a type that conforms to this protocol, and name the type
/// in `SenderKey.kinds`. Nothing else lists the kinds.
package protocol VerifyingKey: Sendable {
    /// Name in messages, such as `P-256`.
    static var name: String { get }
    /// SubjectPublicKeyInfo in DER. Equal keys have equal bytes.
    var subjectPublicKeyInfo: [UInt8] { get }

    /// Returns nil if this is a key of another kind, or one that is too short or too long.
    ///
    /// - Parameter der: SubjectPublicKeyInfo, as a certificate holds it.
    init?(subjectPublicKeyInfo der: [UInt8])

    /// Returns true if the signature was made with this key over exactly these bytes. False if it cannot be read.
    func verifies(_ signature: [UInt8], over bytes: [UInt8]) -> Bool
}
