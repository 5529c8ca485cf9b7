import CentreState
package import NodeBase
import Records
import Roles
import Storage
import StoreBase
package import Transport
import Vault
package import Wire

/// Issues the certificates and keys that a territory's node needs under the centre's current CA.
package struct NextCertificates {
    private let own: OwnCertificate
    private let authority: Authority
    private let keys: CentreKeys
    private let awaitsKeys: Bool

    /// - Parameter awaitsKeys: true if this node has no key of the CA yet.
    package init(own: OwnCertificate, authority: Authority, keys: CentreKeys, awaitsKeys: Bool) {
        self.own = own
        self.authority = authority
        self.keys = keys
        self.awaitsKeys = awaitsKeys
    }

    /// Signs the next certificate of a node. Returns it with those of the present CA.
    func certificates(after held: PeerCertificate) throws -> KeyringCopy {
        let next = try authority.renewed(held, nowSeconds: SystemClock.wallSeconds)
        let chain = [next] + own.identity.certificates.dropFirst()
        return KeyringCopy(secrets: [.init(name: CertificateRenewal.chainName, bytes: NodeCertificates.text(of: chain))]
        )
    }

    /// Returns the certificates and future block keys that a territory's node needs after a CA rotation. Throws the
    /// reason if the node gets none.
    ///
    /// A stolen key of the earlier CA can certify any name. So the node is identified only by the key that the log
    /// records for it, which the peer has proved to hold.
    package func successor(of held: PeerCertificate) throws -> KeyringCopy {
        guard held.name.role == .territory else {
            throw NotRenewed(
                "it missed the replacement of the authority: join a new node, then `esep centre member replace`")
        }
        let known = try keys.store.seats().first { seat in
            seat.territory == held.name.place && seat.isInUse && seat.key == held.keyDigest
        }
        guard !awaitsKeys, let known, keys.store.lawInForce.current.authority.mayRenew(held.keyDigest.hex) else {
            throw NotRenewed(
                "the authority was replaced, and this node gets no new certificate. If it was restored, restore it "
                    + "with a later backup of the keys. Otherwise join a new node, and run `esep node adopt` there "
                    + "with this directory")
        }
        var copy = try certificates(after: held)
        let author = known.author.number
        let later = try AuthorityKeys(of: authority.certificate) { try keys.secret($0) }
        if let node = later?.node(of: author) {
            // The node's own key goes first: it names the least number of its later blocks.
            copy.nodes = [.init(author: author, depth: node.depth, place: node.place, key: node.key)]
            copy.nodes += try keys.replacedKeys(beside: known.author)
        }
        return copy
    }
}

/// Reason why a node gets no new certificate.
struct NotRenewed: Error, CustomStringConvertible {
    let description: String

    init(_ description: String) { self.description = description }
}
