package import Transport

/// Names of a member's HTTPS certificate, and the names from which its CA is derived.
///
/// Other names give another CA, which every client would have to install. A member therefore keeps a known CA as long
/// as that CA permits the names that the operator gave.
package struct CertificateNames: Equatable {
    package let authority: [HostName]
    package let certificate: [HostName]

    /// - Parameters:
    ///   - given: the operator's names.
    ///   - all: those and the host of the node's address.
    ///   - known: names of the CAs that this node has used or has inherited at its join, the oldest first.
    package init(given: [HostName], all: [HostName], known: [[HostName]]) {
        let needed = given.isEmpty ? all : given
        let kept = needed.isEmpty ? nil : known.first { names in needed.allSatisfy { Self.permits(names, $0) } }
        let authority = kept ?? all
        self.authority = authority
        certificate = authority + all.filter { !authority.contains($0) && Self.permits(authority, $0) }
    }

    /// An X.509 name constraint permits a domain together with its subdomains.
    private static func permits(_ names: [HostName], _ host: HostName) -> Bool {
        names.contains { name in
            guard case .domain(let parent) = name, case .domain(let child) = host else { return name == host }
            return child == parent || child.hasSuffix("." + parent)
        }
    }
}

extension NodeConfiguration {
    private static let maxAuthorities = 8

    func certificateNames(given names: [String]) throws(NodeError) -> CertificateNames {
        CertificateNames(
            given: try ServerCertificates.hosts(names), all: try APICertificate.hosts(names, address: http),
            known: (httpAuthorityNames ?? []).map { $0.compactMap { HostName($0) } })
    }

    /// Stores the names of the present CA, so that it outlasts a change of the address.
    package mutating func keepWebAuthority() {
        guard let httpNames, let names = try? certificateNames(given: httpNames).authority.map(\.description) else {
            return
        }
        var known = httpAuthorityNames ?? []
        if !known.contains(names) { known.append(names) }
        if known.count > Self.maxAuthorities { known.remove(at: 1) }
        httpAuthorityNames = known
    }
}
