import Foundation
import NodeBase
import Storage
package import Transport
import Vault

/// Keys of a certificate authority (CA) that a rotation created. Each centre node stores them as one keyring secret.
package struct AuthorityKeys: Codable, Sendable {
    /// Private key of the CA.
    var keyPEM: String
    /// Certificates in DER: the CA's own, and the one that the previous CA cross-signed.
    package var certificates: [[UInt8]]
    /// Secret from which the keys of future blocks and the key for officers' session tokens are derived.
    package var seed: [UInt8]
    /// Number of the rotation, counted from 1.
    var number: UInt32
    /// Last author at the time of the rotation. Later ones bring seeds of their own.
    var lastAuthor: UInt32

    /// Maximum number of rotations that also replace block keys. Each halves the remaining key numbers, and a node
    /// needs enough of them for its restarts until the next rotation.
    private static let mostNodes: UInt32 = 4

    /// Makes the next CA.
    package init(after authority: Authority, number: UInt32, lastAuthor: UInt32) throws(TransportError) {
        let (next, named) = try authority.successor(nowSeconds: SystemClock.wallSeconds)
        keyPEM = try next.keyPEM()
        certificates = [next.certificate, named]
        seed = SystemRandom.secret().bytes
        (self.number, self.lastAuthor) = (number, lastAuthor)
    }

    /// Returns the keys of an author's later blocks; nil if the author keeps the present ones.
    func node(of author: UInt32) -> KeyNode? {
        guard author <= lastAuthor, number <= Self.mostNodes, let seed = Secret(seed) else { return nil }
        return KeyNode(replacing: author, number: UInt8(number), from: seed)
    }

    init(bytes: [UInt8]) throws { self = try JSONDecoder().decode(Self.self, from: Data(bytes)) }

    /// Reads the keys that came with the CA of this certificate. Returns nil for the first CA.
    package init?(of certificate: [UInt8], secret: (String) throws -> [UInt8]?) throws {
        guard let bytes = try secret(Self.name(of: X509File(der: certificate).key)) else { return nil }
        try self.init(bytes: bytes)
    }

    package func bytes() throws -> [UInt8] { [UInt8](try JSONEncoder().encode(self)) }

    /// Name of the secret that holds the keys of the CA with this public key.
    package static func name(of key: [UInt8]) -> String { "\(CentreNode.authorityKeyName) \(Digest.of(key).hex)" }
}

extension CentreKeys {
    /// Replaces the keys of later blocks in the trees of all authors.
    func replaceTrees(by next: AuthorityKeys) throws(StorageError) {
        let nodes = try keyring.authors().sorted().compactMap { author in
            next.node(of: author).map { (author: author, node: $0) }
        }
        try LeafCounter.replaceKeys(by: nodes, in: keyring)
    }
}

extension Authority {
    /// Returns the CA that a node trusts, with its private key. Returns nil if the key is not among the secrets.
    package static func held(
        _ identity: Transport.Identity, secret: (String) throws -> [UInt8]?
    ) throws -> Authority? {
        let certificate = identity.authorities[0]
        let first = try secret(CentreNode.authorityKeyName).map { String(decoding: $0, as: UTF8.self) }
        let keyPEM = try AuthorityKeys(of: certificate, secret: secret)?.keyPEM ?? first
        return try keyPEM.map { try Authority(cluster: identity.cluster, certificate: certificate, keyPEM: $0) }
    }
}
