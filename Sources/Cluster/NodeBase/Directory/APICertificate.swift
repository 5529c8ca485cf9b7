import Contract
package import Logging
import Synchronization
package import Transport

/// Certificate of the network API at a node of the centre. It contains the names by which clients reach the node. The
/// node signs the certificate itself, and renews it after two thirds of its life.
///
/// The certificate belongs to the node's own private key, which is in no file. Another file has the certificate of the
/// limited authority, for the machines of offices. It is written even before that authority signs, so that they can
/// trust it first.
package final class APICertificate: Sendable {
    package let path: String
    /// Names from which the limited CA is derived; empty if the operator gave the centre no names.
    package let authorityNames: [String]
    private let directory: NodeDirectory
    private let hosts: [HostName]
    private let web: WebAuthority
    private let node: Transport.Identity
    /// Nil if there is no certificate with these names.
    private let life: Mutex<CertificateLife?>
    private let logger: Logger

    /// Signs a certificate unless the node has one with the same names.
    ///
    /// - Parameter names: names that the operator gave. Nil if the operator gave a certificate.
    /// - Returns: nil if clients need no certificate, because only this machine can reach the API, or if no name is
    ///   known.
    package static func make(
        _ files: OpenedFiles, names: [String]?, authority: Authority, node: Transport.Identity, logger: Logger
    ) throws(NodeError) -> APICertificate? {
        // A node without the group's keys cannot sign. It restarts when the keys arrive.
        guard let names, !files.awaitsKeys else { return nil }
        let signing = ServerCertificates(authority, files.configuration)
        let chosen = try files.configuration.certificateNames(given: names)
        let hosts = try signing.isLimited ? chosen.certificate : hosts(names, address: files.configuration.http)
        guard !hosts.isEmpty else { return nil }
        let web: WebAuthority
        let limited: WebAuthority
        do throws(TransportError) {
            web = try signing.signer(for: chosen.authority)
            limited = try WebAuthority(of: authority, limitedTo: chosen.authority)
        } catch {
            throw NodeError(.inner, "The authority of the web addresses could not be made: \(error).")
        }
        let shared =
            names.isEmpty && files.configuration.httpAuthorityNames == nil ? [] : chosen.authority.map(\.description)
        let certificate = try APICertificate(files.directory, hosts, shared, web, node, logger)
        do {
            try publish(limited.signer, files.directory)
        } catch {
            logger.error("\(files.directory.webAuthority) cannot be written: \(error)")
        }
        return certificate
    }

    /// Writes the certificate of the authority, unless the file has one with the same key.
    private static func publish(_ authority: Authority, _ directory: NodeDirectory) throws {
        let text = (try? directory.read(directory.webAuthority)).map { String(decoding: $0, as: UTF8.self) }
        let held = text.flatMap { NodeCertificates.certificates($0).first }.flatMap { try? X509File(der: $0) }
        guard try held?.key != X509File(der: authority.certificate).key else { return }
        try directory.write(NodeCertificates.text(of: [authority.certificate]), to: directory.webAuthority)
    }

    /// Stores the authority that the operator chose for this start and later ones.
    package static func choose(_ authority: SigningAuthority, _ files: inout OpenedFiles) throws(NodeError) {
        files.configuration = try change(files, field: "http-authority") { $0.httpAuthority = authority }
    }

    /// Returns the names that the operator gave at this start or at an earlier one, and stores new ones for later
    /// starts. Returns nil if the operator gave a certificate.
    ///
    /// - Parameter given: as in `OpenOptions.httpNames`. An empty text removes the stored names and CAs, and
    ///   makes the other texts the exact names of the CA.
    package static func names(_ given: [String]?, _ files: inout OpenedFiles) throws(NodeError) -> [String]? {
        guard let given else { return nil }
        guard !given.isEmpty else { return files.configuration.httpNames ?? [] }
        let names = given.filter { !$0.isEmpty }
        // Names that cannot be used would keep the node from every later start.
        _ = try hosts(names, address: files.configuration.http)
        files.configuration = try change(files, field: "http-name") { configuration in
            configuration.keepWebAuthority()
            configuration.httpNames = names.isEmpty ? nil : names
            if given.contains("") { configuration.httpAuthorityNames = names.isEmpty ? nil : [names] }
            configuration.keepWebAuthority()
        }
        return names
    }

    private static func change(
        _ files: OpenedFiles, field: String, _ body: (inout NodeConfiguration) -> Void
    ) throws(NodeError) -> NodeConfiguration {
        do {
            return try NodeConfiguration.change(files.directory, body)
        } catch {
            throw NodeError(
                .refused, "\(files.directory.configuration) cannot be changed: \(error). The node was not started.",
                remedy: "Run this command as the user of the node.", field: field)
        }
    }

    private init(
        _ directory: NodeDirectory, _ hosts: [HostName], _ authorityNames: [String], _ web: WebAuthority,
        _ node: Transport.Identity, _ logger: Logger
    ) throws(NodeError) {
        (self.directory, self.hosts, self.web, self.node, self.logger) = (directory, hosts, web, node, logger)
        path = directory.apiCertificate
        self.authorityNames = authorityNames
        let held = Self.held(directory, web.signer)
        let former = held?.hosts == Set(hosts) ? held?.life : nil
        life = Mutex(former)
        do throws(NodeError) {
            try renewIfDue()
        } catch {
            // The present certificate can still be used. The running node tries again.
            guard former?.isValid(at: SystemClock.wallSeconds) == true else { throw error }
            logger.error("\(error)")
        }
    }

    /// Returns the names for the certificate. A name that the operator gave requires a certificate even if only this
    /// machine can reach the address.
    static func hosts(_ names: [String], address: String?) throws(NodeError) -> [HostName] {
        let hosts = try ServerCertificates.hosts(names)
        guard let address else {
            guard hosts.isEmpty else { throw .noNetworkAddress }
            return []
        }
        guard let host = HostAndPort.parse(address).flatMap({ HostName($0.host) }), !host.isWildcard,
            !hosts.contains(host), !host.isLoopback || !hosts.isEmpty
        else { return hosts }
        return hosts + [host]
    }

    /// Returns the certificate in the file, or nil if there is none that this authority signed.
    private static func held(_ directory: NodeDirectory, _ authority: Authority) -> HostCertificate? {
        guard let text = try? directory.read(directory.apiCertificate),
            let first = NodeCertificates.certificates(String(decoding: text, as: UTF8.self)).first
        else { return nil }
        return try? HostCertificate(der: first, authority: authority.certificate)
    }

    /// Signs the next certificate if the present one is due. Call this at intervals.
    package func renewIfDue() throws(NodeError) {
        let now = SystemClock.wallSeconds
        guard life.withLock({ $0?.isDue(at: now) ?? true }) else { return }
        do {
            let certificate = try web.signer.issue(to: hosts, for: node, nowSeconds: now)
            try directory.write(NodeCertificates.text(of: [certificate.bytes, web.link]), to: path)
            life.withLock { $0 = certificate.life }
            logger.notice(
                "the network API has a new certificate",
                metadata: ["names": "\(hosts)", "days": "\(certificate.life.daysLeft(at: now))"])
        } catch {
            throw NodeError(
                .inner, "The certificate of the network API could not be signed or written to \(path): \(error).")
        }
    }
}

extension NodeError {
    static func noHostName(_ name: String) -> NodeError {
        NodeError(
            .invalid, "\(name) is neither a host name nor an IP address. Nothing was signed.",
            remedy: "Give a name like centre.example.kz or 10.0.0.1, without a port. Write other letters than a to z "
                + "in their ASCII form (xn--…).", field: "http-name")
    }

    fileprivate static let noNetworkAddress = NodeError(
        .invalid, "The node has no network API, so its certificate needs no name. The node was not started.",
        remedy: "Set the address first: `esep node address --http HOST:PORT --data DIR`.", field: "http-name")

    /// Refusal of names at a territory's node.
    package static let namesNeedAuthority = NodeError(
        .wrongRole,
        "A territory's node cannot sign a certificate: only the centre has the authority's key. The node was not "
            + "started.",
        remedy: """
            Make the files at a node of the centre: \
            `esep cert issue --name HOST --out FOLDER --data centre-1`. Then start this node with --http-cert and \
            --http-key.
            """, field: "http-name")
}
