import Contract
import Glibc
package import NodeBase

/// Rules of the network API: the open routes, and the callers that may use them.
package struct NetworkAccess: Hashable, Sendable {
    package var routes: NodeIdentity.Routes
    /// PEM file of the authority that signed the clients' certificates; nil if clients need no certificate.
    package var clientAuthorityFile: String?
    /// Certificate that contains the host name of the address; nil for the one that the node has signed itself.
    package var certificate: CertificateFiles?
    /// IP address of the web server in front of the node, whose field `X-Forwarded-For` names the callers.
    package var webServer: String?
    /// Time for the body of a request, without the second that each kilobyte adds.
    package var bodySeconds: Int = Limits.bodySeconds

    package init(
        routes: NodeIdentity.Routes, clientAuthorityFile: String? = nil, certificate: CertificateFiles? = nil,
        webServer: String? = nil
    ) {
        self.routes = routes
        self.clientAuthorityFile = clientAuthorityFile
        self.certificate = certificate
        self.webServer = webServer
    }
}

/// PEM file of a certificate chain, and its private key.
package struct CertificateFiles: Hashable, Sendable {
    enum Key: Hashable, Sendable {
        case file(String)
        /// Key of the node itself, in PEM. Only the keyring holds it.
        case own(String)
    }

    package var chain: String
    var key: Key
    /// PEM file in which a territory's node stores the renewal of the chain.
    var renewed: String?

    /// - Parameter key: PEM file, which can be the file of the chain.
    package init(chain: String, key: String) {
        self.init(chain: chain, .file(key))
    }

    init(chain: String, _ key: Key) {
        self.chain = chain
        self.key = key
    }
}

/// Network address of the HTTP API. It uses TLS unless only this machine can reach it.
struct Network {
    var host: String
    var port: Int
    /// True if only programs on this machine can reach the address.
    let isLocal: Bool
    /// True if the certificate contains no host name, so that clients cannot verify the node.
    let isNameless: Bool
    /// Nil if the address is served without TLS.
    let tls: NetworkTLS?
    /// True if clients need a certificate.
    let requiresCertificates: Bool

    /// Returns nil if the node serves only its socket.
    init?(
        _ identity: NodeIdentity, _ access: NetworkAccess, officers: any OfficerService
    ) throws(NodeError) {
        guard let http = identity.http else { return nil }
        guard let colon = http.lastIndex(of: ":"), let port = Int(http[http.index(after: colon)...]),
            (0...65535).contains(port), colon != http.startIndex
        else {
            throw NodeError(
                .invalid, "The address \(http) does not have the form HOST:PORT.",
                remedy: "Write it like 127.0.0.1:8080.")
        }
        host = String(http[..<colon]).trimming("[", "]")
        self.port = port
        isLocal = Self.isLoopback(host)
        requiresCertificates = access.clientAuthorityFile != nil
        func own(_ chain: String?) -> CertificateFiles? {
            guard let chain, let key = identity.keyPEM else { return nil }
            return CertificateFiles(chain: chain, .own(key))
        }
        var files = access.certificate ?? own(identity.hostCertificateFile)
        if identity.role != .centre { files?.renewed = NodeDirectory(identity.directory).apiCertificate }
        isNameless = files == nil && (!isLocal || requiresCertificates)
        if isNameless {
            files = own(identity.certificateFile)
            guard files != nil else {
                throw NodeError(
                    .invalid, "\(http) can be reached from the network, but the node has no certificate for TLS.",
                    remedy: "Listen on 127.0.0.1, or join the node first.")
            }
        }
        if let files {
            let tls = try NetworkTLS(files, clientAuthority: access.clientAuthorityFile, officers: officers)
            self.tls = tls
        } else {
            tls = nil
        }
    }

    /// True if other machines can reach the address and clients need no certificate.
    var isOpenToStrangers: Bool { !isLocal && !requiresCertificates }

    var url: String {
        let shown = host.contains(":") ? "[\(host)]" : host
        return "\(tls == nil ? "http" : "https")://\(shown):\(port)"
    }

    /// True for `localhost` and for loopback addresses. Any other name can resolve to another machine.
    static func isLoopback(_ host: String) -> Bool {
        if host == "localhost" { return true }
        guard let address = address(host) else { return false }
        return address.count == 4 ? address[0] == 127 : address.dropLast().allSatisfy { $0 == 0 } && address.last == 1
    }

    /// Returns the 4 or 16 bytes of an IP address, or nil for any other text.
    static func address(_ text: String) -> [UInt8]? {
        for (family, length) in [(AF_INET, 4), (AF_INET6, 16)] {
            var bytes = [UInt8](repeating: 0, count: length)
            if inet_pton(family, text, &bytes) == 1 { return bytes }
        }
        return nil
    }
}

extension String {
    fileprivate func trimming(_ open: Character, _ close: Character) -> String {
        first == open && last == close ? String(dropFirst().dropLast()) : self
    }
}
