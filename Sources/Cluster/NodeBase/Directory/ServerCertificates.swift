package import Contract
package import Transport

/// Signs certificates for the network API of this node and of others.
package struct ServerCertificates: Sendable {
    /// Authority of the cluster.
    let authority: Authority
    /// True if clients trust a limited authority, false if they trust that of the cluster.
    let isLimited: Bool

    package init(_ authority: Authority, _ configuration: NodeConfiguration) {
        self.authority = authority
        isLimited = configuration.httpAuthority.map { $0 == .limited } ?? authority.allowsLimited
    }

    /// Returns the authority that signs for servers with these names.
    func signer(for hosts: [HostName]) throws(TransportError) -> WebAuthority {
        guard isLimited else { return WebAuthority(unlimited: authority) }
        return try WebAuthority(of: authority, limitedTo: hosts)
    }

    /// Returns the names for a certificate, or throws the reason why one of them cannot be in it.
    package static func hosts(_ names: [String]) throws(NodeError) -> [HostName] {
        var hosts: [HostName] = []
        for name in names {
            guard let host = HostName(name), !host.isWildcard else { throw .noHostName(name) }
            if !hosts.contains(host) { hosts.append(host) }
        }
        return hosts
    }

    package func issue(to hosts: [HostName]) throws(NodeError) -> ServerCertificateAnswer {
        do throws(TransportError) {
            let now = SystemClock.wallSeconds
            let web = try signer(for: hosts)
            let (key, certificate) = try web.signer.issue(to: hosts, nowSeconds: now)
            func text(_ certificates: [[UInt8]]) -> String {
                String(decoding: NodeCertificates.text(of: certificates), as: UTF8.self)
            }
            return ServerCertificateAnswer(
                certificate: text([certificate.bytes, web.link]), key: key,
                authority: text([web.signer.certificate]), days: UInt64(max(0, certificate.life.daysLeft(at: now))))
        } catch {
            throw NodeError(.inner, "The certificate could not be signed: \(error).")
        }
    }
}
