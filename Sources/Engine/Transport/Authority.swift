import Crypto
import Foundation
import SwiftASN1
package import Vault
import X509

/// The cluster's own certificate authority. It signs the certificates of nodes, decisions, and receipts on files. Its
/// key is in the keyring of the centre.
package struct Authority: Sendable {
    /// Validity of the authority: ten years. Validity of a node: 13 months, to outlast the longest absence of a
    /// territory.
    package static let authorityLifeSeconds: UInt64 = 10 * 366 * 86_400
    package static let nodeLifeSeconds: UInt64 = 13 * 31 * 86_400
    /// Certificates are valid from this long before they are signed, because the clocks of other nodes can be behind.
    package static let backdateSeconds: UInt64 = 30 * 86_400

    package let cluster: [UInt8]
    /// DER.
    package let certificate: [UInt8]
    private let parsed: Certificate
    private let key: Certificate.PrivateKey

    /// Makes a new authority with a new key.
    package init(cluster: [UInt8], nowSeconds: UInt64) throws(TransportError) {
        let key = Certificate.PrivateKey(P256.Signing.PrivateKey())
        let certificate = try CertificateBytes.rethrowing {
            let name = try DistinguishedName {
                OrganizationName(Hex.encode(cluster))
                CommonName("esep authority")
            }
            return try Certificate(
                version: .v3, serialNumber: Certificate.SerialNumber(), publicKey: key.publicKey,
                notValidBefore: Self.begin(nowSeconds),
                notValidAfter: CertificateBytes.date(nowSeconds + Self.authorityLifeSeconds),
                issuer: name, subject: name, signatureAlgorithm: .ecdsaWithSHA256,
                extensions: Certificate.Extensions {
                    // The web addresses of a node have an authority below this one (see `WebAuthority`).
                    Critical(BasicConstraints.isCertificateAuthority(maxPathLength: 1))
                    Critical(KeyUsage(keyCertSign: true, cRLSign: true))
                    SubjectKeyIdentifier(hash: key.publicKey)
                }, issuerPrivateKey: key)
        }
        try self.init(cluster: cluster, parsed: certificate, key: key)
    }

    /// Creates an authority from the contents of the keyring.
    package init(cluster: [UInt8], certificate: [UInt8], keyPEM: String) throws(TransportError) {
        let parsed = try CertificateBytes.parse(certificate)
        let key = try CertificateBytes.rethrowing { try Certificate.PrivateKey(pemEncoded: keyPEM) }
        guard parsed.publicKey == key.publicKey else {
            throw .badCertificate("the key does not belong to the certificate")
        }
        try self.init(cluster: cluster, parsed: parsed, key: key)
    }

    private init(cluster: [UInt8], parsed: Certificate, key: Certificate.PrivateKey) throws(TransportError) {
        self.cluster = cluster
        self.parsed = parsed
        self.key = key
        let certificate = try CertificateBytes.der(of: parsed)
        self.certificate = certificate
    }

    /// Digest of the certificate, as contained in join tokens.
    package var fingerprint: Vault.Digest { Vault.Digest.of(certificate) }

    /// The private key, for the keyring.
    package func keyPEM() throws(TransportError) -> String {
        try CertificateBytes.rethrowing { try key.serializeAsPEM().pemString }
    }

    /// Signs a certificate for the key of the next authority.
    func sign(_ next: Authority) throws(TransportError) -> [UInt8] {
        let named = try CertificateBytes.rethrowing {
            try Certificate(
                version: .v3, serialNumber: Certificate.SerialNumber(), publicKey: next.parsed.publicKey,
                notValidBefore: next.parsed.notValidBefore, notValidAfter: next.parsed.notValidAfter,
                issuer: parsed.subject, subject: next.parsed.subject, signatureAlgorithm: .ecdsaWithSHA256,
                extensions: next.parsed.extensions, issuerPrivateKey: key)
        }
        return try CertificateBytes.der(of: named)
    }

    /// Signs a node's certificate request. Only the key comes from the request. The caller determines the name.
    package func sign(
        request der: [UInt8], as name: PeerName, nowSeconds: UInt64, lifeSeconds: UInt64 = nodeLifeSeconds
    ) throws(TransportError) -> [UInt8] {
        guard name.cluster == cluster, name.isWellFormed else { throw .badCertificate("\(name.uri) is no valid name") }
        let request = try CertificateBytes.rethrowing { try CertificateSigningRequest(derEncoded: der) }
        guard request.publicKey.isValidSignature(request.signature, for: request) else {
            throw .badCertificate("the request is not signed by its own key")
        }
        return try sign(request.publicKey, as: name, nowSeconds: nowSeconds, lifeSeconds: lifeSeconds)
    }

    func sign(
        _ key: Certificate.PublicKey, as name: PeerName, nowSeconds: UInt64, lifeSeconds: UInt64
    ) throws(TransportError) -> [UInt8] {
        try sign(key, called: name.name, nowSeconds: nowSeconds, lifeSeconds: lifeSeconds) {
            try Certificate.Extensions {
                Critical(BasicConstraints.notCertificateAuthority)
                Critical(KeyUsage(digitalSignature: true))
                try ExtendedKeyUsage([.serverAuth, .clientAuth])
                SubjectAlternativeNames([.uniformResourceIdentifier(name.uri)])
            }
        }
    }

    func sign(
        _ key: Certificate.PublicKey, for hosts: [HostName], nowSeconds: UInt64, lifeSeconds: UInt64
    ) throws(TransportError) -> [UInt8] {
        // A common name has at most 64 characters. Clients read only the alternative names. Without the space, OpenSSL
        // would take an IP address for a domain, and compare it with the limits of a `WebAuthority`.
        let name = String("esep \(hosts[0])".prefix(64))
        return try sign(key, called: name, nowSeconds: nowSeconds, lifeSeconds: lifeSeconds) {
            try Certificate.Extensions {
                Critical(BasicConstraints.notCertificateAuthority)
                Critical(KeyUsage(digitalSignature: true))
                try ExtendedKeyUsage([.serverAuth])
                SubjectAlternativeNames(hosts.map(\.generalName))
                SubjectKeyIdentifier(hash: key)
                // Python refuses a certificate without it from release 3.13 on.
                AuthorityKeyIdentifier(keyIdentifier: try parsed.extensions.subjectKeyIdentifier?.keyIdentifier)
            }
        }
    }

    func sign(
        _ key: Certificate.PublicKey, called name: String, nowSeconds: UInt64, lifeSeconds: UInt64,
        _ extensions: () throws -> Certificate.Extensions
    ) throws(TransportError) -> [UInt8] {
        let signed = try CertificateBytes.rethrowing {
            try Certificate(
                version: .v3, serialNumber: Certificate.SerialNumber(), publicKey: key,
                notValidBefore: Self.begin(nowSeconds),
                notValidAfter: CertificateBytes.date(nowSeconds + lifeSeconds),
                issuer: parsed.subject,
                subject: DistinguishedName {
                    OrganizationName(Hex.encode(cluster))
                    CommonName(name)
                },
                signatureAlgorithm: .ecdsaWithSHA256, extensions: try extensions(), issuerPrivateKey: self.key)
        }
        return try CertificateBytes.der(of: signed)
    }

    /// Returns the start of validity. A machine with an empty clock battery can report 1970, so the result is limited
    /// to that.
    private static func begin(_ nowSeconds: UInt64) -> Date {
        CertificateBytes.date(nowSeconds - min(nowSeconds, backdateSeconds))
    }
}

/// Creates the key of a node. The private key never leaves the machine.
package enum NodeKey {
    /// Returns a new P-256 key as PEM, and the request for its certificate in DER.
    package static func make(name: String) throws(TransportError) -> (keyPEM: String, signingRequest: [UInt8]) {
        try CertificateBytes.rethrowing {
            let key = P256.Signing.PrivateKey()
            let request = try CertificateSigningRequest(
                version: .v1, subject: DistinguishedName { CommonName(name) },
                privateKey: Certificate.PrivateKey(key), attributes: CertificateSigningRequest.Attributes(),
                signatureAlgorithm: .ecdsaWithSHA256)
            var serializer = DER.Serializer()
            try serializer.serialize(request)
            return (key.pemRepresentation, serializer.serializedBytes)
        }
    }
}

/// Converts certificates and dates. All errors become a `TransportError`.
enum CertificateBytes {
    static func rethrowing<Answer>(_ body: () throws -> Answer) throws(TransportError) -> Answer {
        do {
            return try body()
        } catch {
            throw .badCertificate("\(error)")
        }
    }

    static func parse(_ der: [UInt8]) throws(TransportError) -> Certificate {
        try rethrowing { try Certificate(derEncoded: der) }
    }

    static func der(of certificate: Certificate) throws(TransportError) -> [UInt8] {
        try rethrowing {
            var serializer = DER.Serializer()
            try serializer.serialize(certificate)
            return serializer.serializedBytes
        }
    }

    static func date(_ seconds: UInt64) -> Date {
        Date(timeIntervalSince1970: TimeInterval(seconds))
    }
}
