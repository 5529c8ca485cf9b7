package import Vault
import X509

/// Rotation of the certificate authority (CA). The old CA cross-signs the new CA's key, so a node that knows only the
/// old CA can trust the new one.
enum AuthorityRotation {
    /// Returns the known authorities, and the presented ones that have followed them. All certificates are in DER.
    static func authorities(
        after known: [[UInt8]], among presented: ArraySlice<[UInt8]>
    ) throws(TransportError) -> [[UInt8]] {
        var rest: [(der: [UInt8], certificate: Certificate)] = []
        for der in presented where !known.contains(der) { rest.append((der, try CertificateBytes.parse(der))) }
        guard !rest.isEmpty else { return known }
        var trusted: [Certificate] = []
        for der in known { trusted.append(try CertificateBytes.parse(der)) }
        var found = known
        while let place = rest.firstIndex(where: { next in trusted.contains { $0.hasNamed(next.certificate) } }) {
            let next = rest.remove(at: place)
            trusted.append(next.certificate)
            found.append(next.der)
        }
        return found
    }
}

extension Certificate {
    /// True if the key of this authority has signed the other certificate, and that one is an authority's, too. The
    /// authority of web addresses is none: it allows no other authority below it, and must not name nodes.
    fileprivate func hasNamed(_ next: Certificate) -> Bool {
        guard case .isCertificateAuthority(let length)? = try? next.extensions.basicConstraints, length != 0 else {
            return false
        }
        return next.issuer == subject && publicKey.isValidSignature(next.signature, for: next)
    }
}

extension Authority {
    /// Makes the authority that follows this one.
    ///
    /// - Returns: the new authority, and the certificate by which this one names it, in DER.
    package func successor(nowSeconds: UInt64) throws(TransportError) -> (authority: Authority, named: [UInt8]) {
        let next = try Authority(cluster: cluster, nowSeconds: nowSeconds)
        return (next, try sign(next))
    }

    /// Returns true if this authority, and not an earlier one, has signed the certificate.
    package func hasSigned(_ certificate: PeerCertificate) -> Bool {
        (try? PeerCertificate(der: certificate.bytes, cluster: cluster, authorities: [self.certificate])) != nil
    }
}

extension Identity {
    /// Number of authorities before the present one. Each replacement adds two certificates to the chain.
    package var replacements: Int { max(0, certificates.count / 2 - 1) }

    /// Longest chain that a peer may send: its own certificate, the authority's, and two for each replacement of it.
    package static let longestChain = 24

    /// Largest number of replacements. Peers refuse the longer chains after another one.
    package static let replacementsMost = longestChain / 2 - 1

    /// Certificates of earlier authorities, in DER.
    package var earlierAuthorities: [[UInt8]] { Array(certificates.dropFirst(2)) }

    /// Certificates by which each authority has named the next one, the last one first, in DER.
    package var successions: [[UInt8]] { stride(from: 2, to: certificates.count, by: 2).map { certificates[$0] } }

    /// Keys of the authorities that this node trusts, and of those that have followed them.
    ///
    /// - Parameter successions: certificates as in `successions`, from anywhere.
    package func authorityKeys(after successions: [[UInt8]]) throws(TransportError) -> [SenderKey] {
        var keys: [SenderKey] = []
        for authority in try AuthorityRotation.authorities(after: authorities, among: successions[...]) {
            keys.append(try X509File(der: authority).signer)
        }
        return keys
    }

    /// Keys that signed the nation's decisions before the first replacement of the authority.
    package var firstAuthorityKeys: [SenderKey] {
        get throws(TransportError) {
            guard certificates.count > 1, let first = certificates.last else { return try authorityKeys }
            return [try X509File(der: first).signer]
        }
    }
}
