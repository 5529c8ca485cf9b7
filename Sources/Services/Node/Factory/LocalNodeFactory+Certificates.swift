package import Contract
import Foundation
package import NodeBase
import Storage
import Transport

package struct RenewedCertificate: Hashable, Sendable {
    package var node: String
    package var file: String
    package var daysLeft: Int
}

extension LocalNodeFactory {
    /// Signs a new certificate with the keys of a stopped node of the centre. The old certificate may have expired.
    ///
    /// - Parameter file: Certificate file of another node, which is replaced in place; nil for the node's own
    /// certificate.
    package func renewCertificate(_ options: OpenOptions, file: String?) async throws(NodeError) -> RenewedCertificate {
        let files = try Self.signing(options, for: .renewal)
        defer { try? files.keyring.close() }
        let cluster = files.configuration.clusterBytes
        let identity = try NodeCertificates.identity(files)
        let authority = try Authority.held(by: files, identity)
        let path = file ?? files.directory.certificate
        do {
            let chain = NodeCertificates.certificates(String(decoding: try files.directory.read(path), as: UTF8.self))
            guard let own = chain.first else {
                throw TransportError.badCertificate("the file contains no certificate in PEM form")
            }
            let held = try PeerCertificate(der: own, cluster: cluster, authorities: identity.authorities)
            let now = SystemClock.wallSeconds
            let next = try authority.renewed(held, nowSeconds: now)
            try files.directory.write(NodeCertificates.text(of: [next] + chain.dropFirst()), to: path)
            let renewed = try PeerCertificate(der: next, cluster: cluster, authorities: identity.authorities)
            return RenewedCertificate(node: held.name.name, file: path, daysLeft: renewed.life.daysLeft(at: now))
        } catch {
            throw NodeError(
                .refused, "The certificate \(path) was not renewed: \(error).",
                remedy: "Give the file tls/cert.pem of a node of this cluster.", field: "file")
        }
    }

    /// Signs a certificate for the network API of another node, with the keys of a stopped node of the centre. Throws
    /// `.conflict` if the node runs.
    ///
    /// - Parameter names: names by which clients reach the other node.
    package func issueCertificate(
        _ options: OpenOptions, names: [String]
    ) async throws(NodeError) -> ServerCertificateAnswer {
        let hosts = try ServerCertificates.hosts(names)
        let files = try Self.signing(options, for: .another)
        defer { try? files.keyring.close() }
        let authority = try Authority.held(by: files, NodeCertificates.identity(files))
        return try ServerCertificates(authority, files.configuration).issue(to: hosts)
    }

    /// Purpose of opening a node that can sign. The advice in a refusal depends on it.
    private enum Purpose {
        case renewal
        /// Certificate for the network API of another node.
        case another

        func isRunning(_ directory: String) -> NodeError {
            switch self {
            case .renewal:
                NodeError(
                    .conflict, "The node in \(directory) is running. It renews its own certificate without help.",
                    remedy: "To renew the certificate of another node here, stop this one first: `esep node stop`.",
                    field: "data")
            case .another:
                NodeError(
                    .conflict, "The node in \(directory) is running, so only it can use its keys. Nothing was signed.",
                    remedy: "Let the running node sign: `esep cert issue`.", field: "data")
            }
        }

        var atTerritory: Sentence {
            switch self {
            case .renewal:
                """
                Start the node with a connection to the centre. The centre then sends the next certificate, even if \
                the old one has ended. `esep cert renew --help` describes renewal without a connection.
                """
            case .another: "Run this command at a node of the centre, and carry the files to this node."
            }
        }
    }

    /// Opens the files of a stopped node that has the authority's key.
    private static func signing(_ options: OpenOptions, for purpose: Purpose) throws(NodeError) -> OpenedFiles {
        let files: OpenedFiles
        do throws(NodeError) {
            files = try OpenedFiles.open(options)
        } catch {
            throw error.code == .conflict ? purpose.isRunning(options.directory) : error
        }
        guard files.configuration.role == .centre else {
            throw NodeError(
                .wrongRole, "A territory's node cannot sign certificates: only the centre has the authority's key.",
                remedy: purpose.atTerritory, field: "data")
        }
        guard !files.awaitsKeys else {
            throw NodeError(
                .refused, "\(files.configuration.name) is not a member of the centre's group yet, so it has no keys.",
                remedy: "Run this command at a member.", field: "data")
        }
        return files
    }
}
