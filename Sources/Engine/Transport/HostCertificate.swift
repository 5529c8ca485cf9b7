import Crypto
import X509

/// Certificate that proves the names of a server to its HTTPS clients. Other nodes refuse it, because it names no node.
package struct HostCertificate: Sendable {
    package let hosts: Set<HostName>
    package let life: CertificateLife
    /// DER.
    package let bytes: [UInt8]

    /// - Throws: unless the authority signed the certificate and the certificate names only hosts.
    package init(der: [UInt8], authority: [UInt8]) throws(TransportError) {
        let (certificate, signer) = (try CertificateBytes.parse(der), try CertificateBytes.parse(authority))
        guard certificate.issuer == signer.subject,
            signer.publicKey.isValidSignature(certificate.signature, for: certificate)
        else { throw .badCertificate("another authority signed the certificate") }
        let names = try CertificateBytes.rethrowing {
            try certificate.extensions.subjectAlternativeNames.map { Array($0) }
        }
        let hosts = names?.compactMap { HostName($0) } ?? []
        guard !hosts.isEmpty, hosts.count == names?.count else {
            throw .badCertificate("the certificate names no host, or not only hosts")
        }
        self.hosts = Set(hosts)
        life = CertificateLife(certificate)
        bytes = der
    }
}

extension Authority {
    /// Makes a key and signs a certificate with which a server proves these names.
    package func issue(
        to hosts: [HostName], nowSeconds: UInt64, lifeSeconds: UInt64 = nodeLifeSeconds
    ) throws(TransportError) -> (keyPEM: String, certificate: HostCertificate) {
        let key = P256.Signing.PrivateKey()
        let issued = try issue(
            to: hosts, for: Certificate.PublicKey(key.publicKey), nowSeconds: nowSeconds, lifeSeconds: lifeSeconds)
        return (key.pemRepresentation, issued)
    }

    /// Signs a certificate with which a node proves these names by its own private key.
    package func issue(
        to hosts: [HostName], for node: Identity, nowSeconds: UInt64, lifeSeconds: UInt64 = nodeLifeSeconds
    ) throws(TransportError) -> HostCertificate {
        let key = try CertificateBytes.parse(node.certificates[0]).publicKey
        return try issue(to: hosts, for: key, nowSeconds: nowSeconds, lifeSeconds: lifeSeconds)
    }

    private func issue(
        to hosts: [HostName], for key: Certificate.PublicKey, nowSeconds: UInt64, lifeSeconds: UInt64
    ) throws(TransportError) -> HostCertificate {
        guard !hosts.isEmpty else { throw .badCertificate("no host is named") }
        let signed = try sign(key, for: hosts, nowSeconds: nowSeconds, lifeSeconds: lifeSeconds)
        return try HostCertificate(der: signed, authority: certificate)
    }
}
