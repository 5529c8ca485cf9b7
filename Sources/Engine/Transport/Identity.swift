package import Vault
import X509

/// The certificate and key of a node, and the authorities that it trusts.
package struct Identity: Sendable {
    package let cluster: [UInt8]
    /// Certificates in DER: the node's own and the authority's. For each replacement of the authority follow the
    /// certificate by which the earlier one has named the later one, and that of the earlier one itself.
    package let certificates: [[UInt8]]
    package let keyPEM: String
    /// Trusted authorities in DER.
    package let authorities: [[UInt8]]

    package init(
        cluster: [UInt8], certificates: [[UInt8]], keyPEM: String, authorities: [[UInt8]]
    ) throws(TransportError) {
        guard let first = certificates.first, !authorities.isEmpty else {
            throw .badCertificate("an identity needs a certificate and an authority")
        }
        self.cluster = cluster
        self.certificates = certificates
        self.keyPEM = keyPEM
        self.authorities = authorities
        let own = try CertificateBytes.parse(first)
        guard let name = PeerVerifier.name(in: own), name.cluster == cluster else {
            throw .badCertificate("the node's own certificate does not name it in this cluster")
        }
        self.name = name
        life = CertificateLife(own)
        authorityLife = CertificateLife(try CertificateBytes.parse(authorities[0]))
    }

    /// Name of this node in its own certificate.
    package let name: PeerName
    package let life: CertificateLife
    /// Life of the authority that signs now. Nodes trust it longer, HTTPS clients do not.
    package let authorityLife: CertificateLife
}

/// The rule by which a dialing node accepts its peer.
package enum Trust: Sendable {
    /// The peer's certificate must be signed by one of these authorities (DER).
    case authorities([[UInt8]])
    /// Used before joining. The peer must also send the authority's certificate, which must have this SHA-256.
    case pinned(Digest)
}
