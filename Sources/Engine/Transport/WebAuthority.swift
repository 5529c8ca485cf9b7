import Crypto
import Foundation
import SwiftASN1
import Vault
import X509

/// Authority that signs certificates for the web addresses of a node. X.509 name constraints limit it to these
/// addresses, so the machines of offices can trust it: a thief of its key can pose as no other web site.
///
/// The key is derived from the key of the cluster's authority and from the addresses. So every node of the centre has
/// the same authority for the same addresses, and no node stores the key.
package struct WebAuthority: Sendable {
    /// Signs the certificates of servers.
    package let signer: Authority
    /// Certificate that a server sends after its own. The cluster's authority has signed it, so a program that trusts
    /// only the cluster's authority accepts the server, too.
    package let link: [UInt8]

    /// Uses the cluster's authority itself. Clients that trust it accept its certificates for every web site.
    package init(unlimited cluster: Authority) {
        (signer, link) = (cluster, cluster.certificate)
    }

    package init(of cluster: Authority, limitedTo hosts: [HostName]) throws(TransportError) {
        let names = Set(hosts.map(\.description)).sorted()
        guard let first = names.first else { throw .badCertificate("no host is named") }
        let (parent, pem) = (try CertificateBytes.parse(cluster.certificate), try cluster.keyPEM())
        let made = try CertificateBytes.rethrowing {
            let parentKey = try P256.Signing.PrivateKey(pemRepresentation: pem)
            let key = Self.key(from: parentKey, for: names)
            let publicKey = Certificate.PublicKey(key.publicKey)
            // Clients look an authority up by its name, so each needs one of its own.
            let id = Hex.encode(Vault.Digest.of(Array(key.publicKey.rawRepresentation)).bytes.prefix(8))
            let name = try DistinguishedName {
                OrganizationName(Hex.encode(cluster.cluster))
                CommonName("esep \(first.prefix(40)) \(id)")
            }
            let common = try Certificate.Extensions {
                Critical(BasicConstraints.isCertificateAuthority(maxPathLength: 0))
                Critical(KeyUsage(keyCertSign: true, cRLSign: true))
                try ExtendedKeyUsage([.serverAuth])
                SubjectKeyIdentifier(hash: publicKey)
            }
            func certificate(
                signedBy issuer: DistinguishedName, _ issuerKey: P256.Signing.PrivateKey,
                _ extensions: Certificate.Extensions
            ) throws -> Certificate {
                try Certificate(
                    version: .v3, serialNumber: Certificate.SerialNumber(), publicKey: publicKey,
                    notValidBefore: parent.notValidBefore, notValidAfter: parent.notValidAfter, issuer: issuer,
                    subject: name, signatureAlgorithm: .ecdsaWithSHA256, extensions: extensions,
                    issuerPrivateKey: Certificate.PrivateKey(issuerKey))
            }
            let own = try certificate(
                signedBy: name, key,
                Certificate.Extensions {
                    common
                    Critical(Self.limits(to: hosts))
                })
            // Without limits, because some programs cannot check those for IP addresses. The cluster's authority, which
            // these programs trust, has no limits either.
            let link = try certificate(
                signedBy: parent.subject, parentKey,
                Certificate.Extensions {
                    common
                    AuthorityKeyIdentifier(keyIdentifier: try parent.extensions.subjectKeyIdentifier?.keyIdentifier)
                })
            return (own: own, link: link, keyPEM: key.pemRepresentation)
        }
        let signer = try Authority(
            cluster: cluster.cluster, certificate: try CertificateBytes.der(of: made.own), keyPEM: made.keyPEM)
        let link = try CertificateBytes.der(of: made.link)
        (self.signer, self.link) = (signer, link)
    }

    static func key(from parent: P256.Signing.PrivateKey, for names: [String]) -> P256.Signing.PrivateKey {
        let material = SymmetricKey(data: parent.rawRepresentation)
        var attempt = 0
        while true {
            let purpose = "esep web-authority \(attempt) \(names.joined(separator: " "))"
            let number = HKDF<SHA256>.deriveKey(
                inputKeyMaterial: material, info: Array(purpose.utf8), outputByteCount: 32)
            // A number beyond the order of the curve is no key. That is one in four billion.
            if let key = try? P256.Signing.PrivateKey(rawRepresentation: number) { return key }
            attempt += 1
        }
    }

    /// Permits the hosts, and excludes all names of a kind that no host has: a limit counts only for names of its kind.
    private static func limits(to hosts: [HostName]) -> NameConstraints {
        var domains: [String] = []
        var addresses: [[UInt8]] = []
        for host in hosts {
            switch host {
            case .domain(let name): domains.append(name)
            case .address(let bytes): addresses.append(bytes)
            }
        }
        /// Range of addresses that begin with the same bits: an address, followed by the mask of these bits.
        func range(_ address: [UInt8], mask: UInt8) -> ASN1OctetString {
            ASN1OctetString(contentBytes: (address + [UInt8](repeating: mask, count: address.count))[...])
        }
        // The empty domain stands for all domains.
        let excludedDomains: [String] = domains.isEmpty ? [""] : []
        let excludedLengths = [4, 16].filter { length in !addresses.contains { $0.count == length } }
        return NameConstraints(
            permittedDNSDomains: domains, excludedDNSDomains: excludedDomains,
            permittedIPRanges: addresses.map { range($0, mask: 255) },
            excludedIPRanges: excludedLengths.map { range([UInt8](repeating: 0, count: $0), mask: 0) })
    }
}

extension Authority {
    /// True if clients that trust this authority accept the certificates of a limited one, too. A stored authority
    /// can forbid all others below it.
    package var allowsLimited: Bool {
        guard let parsed = try? CertificateBytes.parse(certificate),
            case .isCertificateAuthority(let length)? = try? parsed.extensions.basicConstraints
        else { return false }
        return length != 0
    }
}
