import Crypto
import Foundation
import SwiftASN1
package import Vault
import X509

/// A certificate from a file, with the data that the centre registers. The library reads no certificate with a key
/// that it does not know, so this type reads the few members itself. A `VerifyingKey` is then enough for a new kind.
package struct X509File: Hashable, Sendable {
    /// First 16 hexadecimal digits of the certificate's SHA-256.
    package let id: String
    /// DER.
    package let bytes: [UInt8]
    /// Public key that verifies signatures made with this certificate.
    package let signer: SenderKey
    /// Start and end of validity, in seconds since 1970 (UTC).
    package let notBefore: UInt64
    package let notAfter: UInt64

    /// SubjectPublicKeyInfo in DER.
    package var key: [UInt8] { signer.subjectPublicKeyInfo }

    /// - Throws: if the PEM holds no certificate, or one whose key is of no supported kind.
    package init(pem: String) throws(TransportError) {
        let document = try CertificateBytes.rethrowing { try PEMDocument(pemString: pem) }
        guard document.discriminator == Certificate.defaultPEMDiscriminator else {
            throw .badCertificate("the PEM holds a \(document.discriminator)")
        }
        try self.init(der: document.derBytes)
    }

    package init(der: [UInt8]) throws(TransportError) {
        bytes = der
        id = String(Hex.encode(Array(Vault.Digest.of(der).bytes.prefix(8))))
        let members = try CertificateBytes.rethrowing { try Members(der) }
        (notBefore, notAfter) = (members.notBefore, members.notAfter)
        do {
            let signer = try SenderKey(subjectPublicKeyInfo: members.key)
            self.signer = signer
        } catch {
            throw .badCertificate("its key is not \(SenderKey.supported)")
        }
    }
}

extension X509File {
    /// Members of a certificate (RFC 5280 §4.1) that do not depend on the kind of its key.
    private struct Members {
        var notBefore: UInt64
        var notAfter: UInt64
        /// SubjectPublicKeyInfo in DER.
        var key: [UInt8]

        init(_ der: [UInt8]) throws {
            self = try DER.sequence(try DER.parse(der), identifier: .sequence) { certificate in
                guard let signed = certificate.next(), certificate.next() != nil, certificate.next() != nil else {
                    throw ASN1Error.invalidASN1Object(reason: "it is no X.509 certificate")
                }
                return try DER.sequence(signed, identifier: .sequence) { try Members(&$0) }
            }
        }

        /// Reads version, serial number, algorithm, issuer, validity, subject and key. Skips the rest.
        private init(_ nodes: inout ASN1NodeCollection.Iterator) throws {
            _ = try DER.optionalExplicitlyTagged(&nodes, tagNumber: 0, tagClass: .contextSpecific) { $0 }
            for _ in 0..<3 { _ = nodes.next() }
            guard let validity = nodes.next(), nodes.next() != nil, let key = nodes.next() else {
                throw ASN1Error.invalidASN1Object(reason: "it is no X.509 certificate")
            }
            (notBefore, notAfter) = try DER.sequence(validity, identifier: .sequence) { times in
                (try Self.seconds(times.next()), try Self.seconds(times.next()))
            }
            self.key = Array(key.encodedBytes)
            while nodes.next() != nil {}
        }

        /// Returns the seconds since 1970 (UTC); 0 for earlier times.
        private static func seconds(_ node: ASN1Node?) throws -> UInt64 {
            guard let node else { throw ASN1Error.invalidASN1Object(reason: "it has no validity") }
            if node.identifier == .utcTime {
                let time = try UTCTime(derEncoded: node)
                return seconds(time.year, time.month, time.day, time.hours, time.minutes, time.seconds)
            }
            let time = try GeneralizedTime(derEncoded: node)
            return seconds(time.year, time.month, time.day, time.hours, time.minutes, time.seconds)
        }

        private static func seconds(
            _ year: Int, _ month: Int, _ day: Int, _ hours: Int, _ minutes: Int, _ seconds: Int
        ) -> UInt64 {
            var time = tm()
            (time.tm_year, time.tm_mon, time.tm_mday) = (Int32(year - 1900), Int32(month - 1), Int32(day))
            (time.tm_hour, time.tm_min, time.tm_sec) = (Int32(hours), Int32(minutes), Int32(seconds))
            return UInt64(max(0, timegm(&time)))
        }
    }
}

extension Authority {
    /// Signs a decision of the centre: ECDSA with SHA-256, in DER.
    package func signature(over bytes: [UInt8]) throws(TransportError) -> [UInt8] {
        let pem = try keyPEM()
        return try CertificateBytes.rethrowing {
            Array(try P256.Signing.PrivateKey(pemRepresentation: pem).signature(for: bytes).derRepresentation)
        }
    }
}

extension Identity {
    /// Keys of the authorities that this node trusts.
    package var authorityKeys: [SenderKey] {
        get throws(TransportError) { try authorityKeys(after: []) }
    }
}
