package import Vault
import Wire
import X509

/// A node's certificate that an authority of the cluster has signed. Its `life` says when it is valid.
package struct PeerCertificate: Sendable {
    package let name: PeerName
    package let key: SenderKey
    /// Digest of the public key. A renewal does not change the key.
    package let keyDigest: Digest
    package let life: CertificateLife
    /// DER.
    package let bytes: [UInt8]

    /// - Parameter authorities: trusted authorities in DER. There are no intermediate authorities.
    /// - Throws: unless one of them signed the certificate and it names one node of this cluster.
    package init(der: [UInt8], cluster: [UInt8], authorities: [[UInt8]]) throws(TransportError) {
        let certificate = try CertificateBytes.parse(der)
        var isSigned = false
        for authority in authorities {
            let authority = try CertificateBytes.parse(authority)
            isSigned =
                isSigned
                || (certificate.issuer == authority.subject
                    && authority.publicKey.isValidSignature(certificate.signature, for: certificate))
        }
        guard isSigned else { throw .badCertificate("another authority signed the certificate") }
        guard let name = PeerVerifier.name(in: certificate), name.cluster == cluster else {
            throw .badCertificate("the certificate names no node of this cluster")
        }
        self.name = name
        let file = try X509File(der: der)
        guard file.signer.isOfNodeKind else { throw .badCertificate("a node cannot use such a key") }
        key = file.signer
        keyDigest = Digest.of(file.key)
        life = CertificateLife(certificate)
        bytes = der
    }
}

extension Authority {
    /// Signs a new certificate for the same key.
    ///
    /// - Parameter name: new name of the node; nil for the same name.
    package func renewed(
        _ certificate: PeerCertificate, as name: PeerName? = nil, nowSeconds: UInt64,
        lifeSeconds: UInt64 = nodeLifeSeconds
    ) throws(TransportError) -> [UInt8] {
        try sign(
            try CertificateBytes.parse(certificate.bytes).publicKey, as: name ?? certificate.name,
            nowSeconds: nowSeconds, lifeSeconds: lifeSeconds)
    }
}

extension Identity {
    /// This node's own certificate, as its peers see it.
    package var certificate: PeerCertificate {
        get throws(TransportError) {
            // A node that stopped while it stored certificates of a later authority still has its earlier one.
            try PeerCertificate(
                der: certificates[0], cluster: cluster, authorities: authorities + certificates.dropFirst())
        }
    }

    /// Returns this identity with a renewed certificate.
    ///
    /// - Throws: an error unless the certificate has the name and the key of this node, and a trusted authority signed
    ///   it.
    package func renewed(by certificate: [UInt8]) throws(TransportError) -> Identity {
        try following([certificate] + certificates.dropFirst())
    }

    /// Returns this identity with certificates of the present authority, or of a later one.
    ///
    /// - Parameter chain: certificates as in `certificates`.
    /// - Throws: an error unless a trusted authority has named the one in the chain, and that one has signed the first
    ///   certificate for the name and the key of this node.
    package func following(_ chain: [[UInt8]]) throws(TransportError) -> Identity {
        guard chain.count > 1,
            try AuthorityRotation.authorities(after: authorities, among: chain[1...]).contains(chain[1])
        else { throw .badCertificate("no authority that this node trusts has named the new one") }
        let (held, next) = (
            try certificate, try PeerCertificate(der: chain[0], cluster: cluster, authorities: [chain[1]])
        )
        guard next.name == held.name, next.keyDigest == held.keyDigest else {
            throw .badCertificate("it belongs to \(next.name), but this node is \(held.name)")
        }
        return try Identity(cluster: cluster, certificates: chain, keyPEM: keyPEM, authorities: [chain[1]])
    }
}
