import Crypto
import SwiftASN1
import Vault
import X509

/// CA of the client certificates with which the centre calls other bodies' systems.
///
/// These systems must not trust the cluster's CA, which also signs for every territory. The key of this CA is derived
/// from the cluster's key, so it is the same at all members, and changes with a rekey.
package struct ExchangeAuthority: Sendable {
    private let signer: Authority

    /// DER.
    package var certificate: [UInt8] { signer.certificate }

    package init(of cluster: Authority) throws(TransportError) {
        let (parent, pem) = (try CertificateBytes.parse(cluster.certificate), try cluster.keyPEM())
        let made = try CertificateBytes.rethrowing {
            // No host name has a slash, so no web CA has this key.
            let key = WebAuthority.key(from: try P256.Signing.PrivateKey(pemRepresentation: pem), for: ["/exchange"])
            let publicKey = Certificate.PublicKey(key.publicKey)
            let name = try DistinguishedName {
                OrganizationName(Hex.encode(cluster.cluster))
                CommonName("esep exchange")
            }
            let certificate = try Certificate(
                version: .v3, serialNumber: Certificate.SerialNumber(), publicKey: publicKey,
                notValidBefore: parent.notValidBefore, notValidAfter: parent.notValidAfter, issuer: name, subject: name,
                signatureAlgorithm: .ecdsaWithSHA256,
                extensions: Certificate.Extensions {
                    Critical(BasicConstraints.isCertificateAuthority(maxPathLength: 0))
                    Critical(KeyUsage(keyCertSign: true))
                    try ExtendedKeyUsage([.clientAuth])
                    SubjectKeyIdentifier(hash: publicKey)
                }, issuerPrivateKey: Certificate.PrivateKey(key))
            return (certificate: certificate, keyPEM: key.pemRepresentation)
        }
        let signer = try Authority(
            cluster: cluster.cluster, certificate: try CertificateBytes.der(of: made.certificate), keyPEM: made.keyPEM)
        self.signer = signer
    }

    /// Creates a key and a client certificate (DER) that is valid for a day.
    package func issue(nowSeconds: UInt64) throws(TransportError) -> (keyPEM: String, certificate: [UInt8]) {
        let (key, parent) = (P256.Signing.PrivateKey(), try CertificateBytes.parse(certificate))
        let signed = try signer.sign(
            Certificate.PublicKey(key.publicKey), called: "esep centre", nowSeconds: nowSeconds, lifeSeconds: 86_400
        ) {
            try Certificate.Extensions {
                Critical(BasicConstraints.notCertificateAuthority)
                Critical(KeyUsage(digitalSignature: true))
                try ExtendedKeyUsage([.clientAuth])
                AuthorityKeyIdentifier(keyIdentifier: try parent.extensions.subjectKeyIdentifier?.keyIdentifier)
            }
        }
        return (key.pemRepresentation, signed)
    }
}
