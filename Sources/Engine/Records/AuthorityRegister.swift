/// Replacement of the certificate authority (CA) that signs the cluster's certificates and decisions. The previous CA
/// signs this decision, and the new one signs all later ones.
package struct AuthorityChange: Hashable, Sendable {
    /// Number of the replacement, counted from 1 without a gap.
    package var number: UInt32
    /// Public key of the new CA, SubjectPublicKeyInfo in DER.
    package var key: [UInt8]
    /// Hexadecimal key digests of the territory nodes that get no new certificate, such as a stolen node.
    package var refused: [String]

    package init(number: UInt32, key: [UInt8], refused: [String]) {
        self.number = number
        self.key = key
        self.refused = refused
    }
}

/// The replacements of the CA, built by applying all decisions in order.
package struct AuthorityRegister: Hashable, Sendable {
    /// The last replacement; nil while the first CA signs.
    package private(set) var last: AuthorityChange?
    private var refused: Set<String> = []
    /// Keys of nodes that have a certificate of the present CA.
    private var renewed: Set<String> = []

    package init() {}

    /// The number of the next replacement.
    package var next: UInt32 { (last?.number ?? 0) + 1 }

    /// True if the node with this key has used a certificate of the present CA since the last replacement.
    package func hasRenewed(_ key: String) -> Bool { last == nil || renewed.contains(key) }

    /// True if the node with this key may use a certificate of an earlier CA, to get a new one. It may do so until it
    /// uses the new one.
    package func mayRenew(_ key: String) -> Bool { !hasRenewed(key) && !isRefused(key) }

    /// True if a replacement has named the node with this key, because it is stolen or lost.
    package func isRefused(_ key: String) -> Bool { refused.contains(key) }

    package mutating func apply(_ decision: Decision) {
        switch decision.matter {
        case .authorityReplaced(let change):
            last = change
            refused.formUnion(change.refused)
            renewed = []
        case .certificateRenewed(_, let key): renewed.insert(key)
        default: return
        }
    }
}
