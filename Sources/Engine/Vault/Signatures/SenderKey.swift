/// The public key of a sender's certificate. It verifies the signatures on the sender's documents (rules V002, V003).
package struct SenderKey: Hashable, Sendable {
    package enum Failure: Error, Hashable, Sendable {
        /// The bytes are no public key of a supported kind in SubjectPublicKeyInfo form.
        case unknownKey
    }

    /// Supported kinds of keys. A further kind is added here.
    private static let kinds: [any VerifyingKey.Type] = [P256Key.self, Ed25519Key.self, RSAKey.self]

    /// Names of the supported kinds, for messages: `P-256, Ed25519 or …`.
    package static var supported: String {
        let names = kinds.map { $0.name }
        return names.dropLast().joined(separator: ", ") + " or " + (names.last ?? "")
    }

    private let key: any VerifyingKey

    /// Reads SubjectPublicKeyInfo in DER, as a certificate holds it.
    package init(subjectPublicKeyInfo der: [UInt8]) throws(Failure) {
        for kind in Self.kinds {
            guard let key = kind.init(subjectPublicKeyInfo: der) else { continue }
            self.init(key)
            return
        }
        throw .unknownKey
    }

    init(_ key: any VerifyingKey) {
        self.key = key
    }

    package var subjectPublicKeyInfo: [UInt8] { key.subjectPublicKeyInfo }

    /// True for the kinds of key that nodes make.
    package var isOfNodeKind: Bool { key is P256Key || key is Ed25519Key }

    /// Returns true if the signature was made with this key over exactly these bytes.
    package func verifies(_ signature: [UInt8], over bytes: [UInt8]) -> Bool {
        key.verifies(signature, over: bytes)
    }

    package static func == (left: SenderKey, right: SenderKey) -> Bool {
        left.subjectPublicKeyInfo == right.subjectPublicKeyInfo
    }

    package func hash(into hasher: inout Hasher) {
        hasher.combine(subjectPublicKeyInfo)
    }
}
