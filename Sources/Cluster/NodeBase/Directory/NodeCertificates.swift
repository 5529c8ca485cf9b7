import Contract
import Foundation
package import Storage
package import Transport
package import Vault

/// Certificates of the node, stored as PEM files under `tls/`, and their private key, a secret of the keyring. The node
/// has this key for as long as its directory exists.
package enum NodeCertificates {
    /// Name of the private key in the keyring. The key is in PEM.
    package static let keyName = "tls key"

    /// Stores the key and the certificates of a new node.
    package static func save(
        _ directory: NodeDirectory, _ keyring: Keyring, keyPEM: String, certificates: [[UInt8]], authority: [UInt8]
    ) throws {
        try keyring.store(Array(keyPEM.utf8), name: keyName)
        try save(directory, chain: certificates)
        try directory.write(Array(pem(authority).utf8), to: directory.authority)
    }

    /// - Parameter certificates: the certificate of the node first, that of the authority last.
    package static func save(_ directory: NodeDirectory, chain certificates: [[UInt8]]) throws {
        try directory.write(text(of: certificates), to: directory.certificate)
    }

    /// Returns certificates in PEM form, one after another.
    package static func text(of certificates: [[UInt8]]) -> [UInt8] { Array(certificates.map(pem).joined().utf8) }

    package static func identity(_ files: OpenedFiles) throws(NodeError) -> Identity {
        try identity(files.directory, files.configuration) { try files.keyring.secret($0) }
    }

    /// - Parameter secret: returns a secret of the keyring by its name.
    package static func identity(
        _ directory: NodeDirectory, _ configuration: NodeConfiguration, secret: (String) throws -> [UInt8]?
    ) throws(NodeError) -> Identity {
        do {
            guard let key = try clearKey(directory) ?? secret(keyName) else {
                throw StorageError.damaged(file: directory.keyring, what: "the private key of the node is missing")
            }
            let chain = certificates(String(decoding: try directory.read(directory.certificate), as: UTF8.self))
            let anchors = certificates(String(decoding: try directory.read(directory.authority), as: UTF8.self))
            return try Identity(
                cluster: configuration.clusterBytes, certificates: chain,
                keyPEM: String(decoding: key, as: UTF8.self), authorities: anchors)
        } catch {
            throw NodeError(
                .damaged, "The node's certificate under \(directory.root.path)/tls cannot be used: \(error)",
                remedy: "Restore the files that `esep node init` or `esep node join` wrote.")
        }
    }

    /// Returns the identity of a stopped node, and changes nothing in its directory.
    package static func identity(ofStopped directory: String, secretFile: String?) throws(NodeError) -> Identity {
        let files = try OpenedFiles.open(OpenOptions(directory: directory, secretFile: secretFile), isReadOnly: true)
        defer { try? files.keyring.close() }
        return try identity(files)
    }

    /// Returns the public keys of the authorities that this node trusts. They sign heads, and receipts on files.
    ///
    /// - Parameter successions: certificates by which these authorities have named later ones, whose keys count, too.
    package static func authorityKeys(
        of identity: Identity, after successions: [[UInt8]] = []
    ) throws(NodeError) -> [SenderKey] {
        try read { () throws(TransportError) in try identity.authorityKeys(after: successions) }
    }

    /// Returns the public keys that signed the centre's first decisions. Each replacement of the authority is a
    /// decision, too.
    package static func firstAuthorityKeys(of identity: Identity) throws(NodeError) -> [SenderKey] {
        try read { () throws(TransportError) in try identity.firstAuthorityKeys }
    }

    private static func read(_ keys: () throws(TransportError) -> [SenderKey]) throws(NodeError) -> [SenderKey] {
        do throws(TransportError) {
            return try keys()
        } catch {
            throw NodeError(.damaged, "The cluster's authority cannot be read: \(error).")
        }
    }

    private static let head = "-----BEGIN CERTIFICATE-----"
    private static let tail = "-----END CERTIFICATE-----"

    private static func pem(_ der: [UInt8]) -> String {
        let base64 = Data(der).base64EncodedString(options: [.lineLength64Characters, .endLineWithLineFeed])
        return "\(head)\n\(base64)\n\(tail)\n"
    }

    /// Returns the DER form of each certificate in a PEM text.
    package static func certificates(_ pem: String) -> [[UInt8]] {
        pem.components(separatedBy: head).dropFirst().compactMap { part in
            let base64 = part.components(separatedBy: tail)[0].split(whereSeparator: \.isWhitespace).joined()
            return Data(base64Encoded: base64).map { [UInt8]($0) }
        }
    }
}
