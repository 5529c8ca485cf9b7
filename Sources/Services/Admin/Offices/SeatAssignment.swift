package import CentreState
import Consensus
package import Logging
package import Records
package import Replication
package import Roles
package import Uplink
package import Vault

/// Assignment of a new seat to a territory's node (design, "Lost data"). As in a join, a quorum stores the seed of the
/// key tree before the author exists. The node keeps its certificate.
package struct SeatAssignment {
    let store: CentreStore
    let node: CentreNode
    let acts: CentreActs
    let keys: CentreKeys
    let peers: Peers
    let logger: Logger

    package init(store: CentreStore, node: CentreNode, acts: CentreActs, keys: CentreKeys, peers: Peers, logger: Logger)
    {
        self.store = store
        self.node = node
        self.acts = acts
        self.keys = keys
        self.peers = peers
        self.logger = logger
    }

    package func reseat(_ session: Session, _ peer: CentrePeer, _ reseat: Reseat) {
        Task {
            do {
                let answer = try await assignSeat(peer, reseat)
                node.give(.reseated(session, answer))
            } catch let refusal as Refusal {
                node.give(.reseatRefused(session, refusal))
            } catch {
                node.give(
                    .reseatRefused(session, Refusal(code: .overloaded, reason: "\(error)")))
            }
        }
    }

    /// Stores the seed of a new author's key tree on a quorum. The name of the seed contains the hash of the secret
    /// that the node presents for its seat.
    ///
    /// - Returns: Name of the seed; nil if too few nodes are reachable. In that case the author must not be created.
    package func spread(_ seed: Secret, secret hash: [UInt8]) async throws -> SeedName? {
        let name = SeedName(tokenHash: hash, seed: SeedName.number(of: seed))
        let isKept = try await keys.spread(
            seed.bytes, named: name.text, to: node.published.membership ?? .empty, by: peers)
        return isKept ? name : nil
    }

    /// Logs the key that identifies the node of a new seat. If the entry fails, the centre logs the key when the node
    /// first connects under that seat.
    package func certify(_ author: AuthorNumber, name: String, key: Digest) {
        _ = node.act([.certified(author, name: name, key: key)])
    }

    private func assignSeat(_ peer: CentrePeer, _ reseat: Reseat) async throws -> Reseated {
        let secret = JoinToken.hash(of: reseat.treeSeed).bytes
        guard let seed = try await spread(reseat.treeSeed, secret: secret) else {
            throw Refusal(
                code: .overloaded, reason: "too few nodes of the centre are reachable to store the key: try again")
        }
        let cause: ReseatCause = reseat.cause == .behind ? .behind : .diverged
        let outcome = try await acts.commit([
            .control(
                .reseated(
                    secretHash: secret, name: peer.name, territory: peer.territory,
                    former: AuthorNumber(reseat.author), cause: cause, author: AuthorNumber(0), seat: seed.seed))
        ])[0]
        switch outcome {
        case .seated(_, let author, let seat):
            logger.notice(
                "\(peer.name) has a new seat as author \(author.number), in place of author \(reseat.author): \(cause)")
            if let key = peer.key { certify(author, name: peer.name, key: key) }
            return try keys.reseated(author, seat: seat, of: peer.territory)
        case .refused("succeeded", let reason): throw Refusal(code: .cloned, reason: reason)
        case .refused("closed", let reason): throw Refusal(code: .retired, reason: reason)
        case .refused(_, let reason), .indefinite(let reason): throw Refusal(code: .overloaded, reason: reason)
        case .document, .recorded: preconditionFailure("a seating was answered as an act of another kind")
        }
    }
}
