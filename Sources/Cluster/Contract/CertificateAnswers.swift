/// `POST /v1/certificates`: signs a certificate for the network API of another node.
package struct CertificateIssueRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("CertificateIssueRequest", Self.self)

    /// Names and IP addresses by which clients reach the other node.
    package var names: [String]

    package init(names: [String]) {
        self.names = names
    }

    package func check() throws(ContractError) {
        guard (1...Limits.certificateNames).contains(names.count) else {
            throw ContractError(field: "names", "From 1 to \(Limits.certificateNames) names are expected.")
        }
    }
}

/// Certificate of a server with its private key, which no node shows again. All three texts are PEM.
package struct ServerCertificateAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("ServerCertificate", Self.self)

    /// Certificate of the server, followed by that of the authority.
    package var certificate: String
    package var key: String
    /// Certificate of the authority, for the clients.
    package var authority: String
    /// Days until the certificate ends.
    package var days: UInt64

    package init(certificate: String, key: String, authority: String, days: UInt64) {
        self.certificate = certificate
        self.key = key
        self.authority = authority
        self.days = days
    }
}
