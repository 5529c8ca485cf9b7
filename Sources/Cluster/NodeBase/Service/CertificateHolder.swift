import Contract
import Law
import Transport
import Vault

extension OfficerService {
    /// Returns the officer with this client certificate. Nil if there is none, or if the certificate is unreadable or
    /// not valid now. Throws after its last day if officers are required. Until then, callers keep the rights of those
    /// who have not signed in.
    ///
    /// - Parameter certificate: X.509 in DER. The caller has proved to hold its private key.
    package func officer(withCertificate certificate: [UInt8]) throws(NodeError) -> KnownOfficer? {
        try officer(withCertificate: certificate, atSeconds: SystemClock.wallMilliseconds / 1000)
    }

    package func officer(withCertificate certificate: [UInt8], atSeconds now: UInt64) throws(NodeError) -> KnownOfficer?
    {
        // TLS checks these times only if the node requires certificates of a known authority.
        guard let file = try? X509File(der: certificate), file.notBefore <= now,
            var known = officer(withCertificateKey: Digest.of(file.key).bytes)
        else { return nil }
        let last = Day(milliseconds: file.notAfter * 1_000)
        guard now <= file.notAfter else {
            if areRequired { throw .certificateEnded(last) }
            return nil
        }
        if last <= Day(milliseconds: now * 1_000).adding(days: ExpiryWarning.days) { known.lastDay = last.text }
        return known
    }
}

extension NodeError {
    /// Refusal of a client certificate after its last day. Only the holder of its key can see it.
    static func certificateEnded(_ last: Day) -> NodeError {
        NodeError(
            .notSignedIn, "The last day of this client certificate was \(last.text). Nothing was done.",
            remedy: "An operator registers the next one: `esep officer reset --cert`.")
    }
}
