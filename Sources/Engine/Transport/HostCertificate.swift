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
        hosts = Set(try Self.hosts(of: certificate))
        life = CertificateLife(certificate)
        bytes = der
    }

    /// Returns the distinguished name of a certificate's issuer, without verifying the certificate.
    package static func issuer(ofDER der: [UInt8]) -> String? { try? CertificateBytes.parse(der).issuer.description }

    fileprivate static func hosts(of certificate: Certificate) throws(TransportError) -> [HostName] {
        let names = try CertificateBytes.rethrowing {
            try certificate.extensions.subjectAlternativeNames.map { Array($0) }
        }
        let hosts = names?.compactMap { HostName($0) } ?? []
        guard !hosts.isEmpty, hosts.count == names?.count else {
            throw .badCertificate("the certificate names no host, or not only hosts")
        }
        return hosts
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

    /// Signs the next certificate of a server, with the same key, names and authority, so that its clients notice
    /// nothing. Returns it with the link to the cluster's authority.
    ///
    /// - Returns: nil unless the certificate is due, and this authority or the limited one below it has signed it.
    package func renewed(ofServer der: [UInt8], nowSeconds: UInt64) throws(TransportError) -> [[UInt8]]? {
        guard let held = try? CertificateBytes.parse(der), CertificateLife(held).isDue(at: nowSeconds),
            let hosts = try? HostCertificate.hosts(of: held)
        else { return nil }
        let signers = [try WebAuthority(of: self, limitedTo: hosts), WebAuthority(unlimited: self)]
        guard
            let web = signers.first(where: { (try? HostCertificate(der: der, authority: $0.signer.certificate)) != nil }
            )
        else { return nil }
        let next = try web.signer.issue(
            to: hosts, for: held.publicKey, nowSeconds: nowSeconds, lifeSeconds: Self.nodeLifeSeconds)
        return [next.bytes, web.link]
    }

    private func issue(
        to hosts: [HostName], for key: Certificate.PublicKey, nowSeconds: UInt64, lifeSeconds: UInt64
    ) throws(TransportError) -> HostCertificate {
        guard !hosts.isEmpty else { throw .badCertificate("no host is named") }
        let signed = try sign(key, for: hosts, nowSeconds: nowSeconds, lifeSeconds: lifeSeconds)
        return try HostCertificate(der: signed, authority: certificate)
    }
}
