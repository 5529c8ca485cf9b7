import Consensus
package import Logging
package import NodeBase
package import Records
package import StoreBase
import Synchronization
import TerritoryShard
import Transport
import Wire

/// Switches this node to the new certificate authority (CA) after a decision has rotated it.
package final class AuthorityAdoption: Sendable {
    private let law: LawInForce
    private let own: OwnCertificate
    private let node: CentreNode
    private let peers: Peers
    private let keys: CentreKeys
    private let restart: CentreRestart
    private let logger: Logger
    /// Applied index and time at which this node noticed the CA rotation.
    private let replacedAuthority = Mutex<(at: LogIndex, since: ContinuousClock.Instant)?>(nil)

    package init(
        law: LawInForce, own: OwnCertificate, node: CentreNode, peers: Peers, keys: CentreKeys, restart: CentreRestart,
        logger: Logger
    ) {
        self.law = law
        self.own = own
        self.node = node
        self.peers = peers
        self.keys = keys
        self.restart = restart
        self.logger = logger
    }

    /// Time for which a node waits until the other members know the decision.
    private static let longestWait = Duration.seconds(60)
    /// Delay before the restart, so that the officer receives the response to the request.
    private static let courtesy = Duration.seconds(1)

    /// Signs a certificate for this node with the key of the new CA, and restarts the node. Members with different CAs
    /// refuse each other. So each one waits until all connected members know the decision.
    func followAuthority() throws {
        guard let change = law.current.authority.last, change.number > own.identity.replacements, !restart.wantsRestart
        else {
            return
        }
        let (index, begun) = replacedAuthority.withLock { noticed in
            let first = noticed ?? (at: node.published.applied, since: .now)
            noticed = first
            return first
        }
        let isAwaited = peers.connected().contains { peer in
            node.published.isMember(peer) && (peers.lastState(of: peer)?.applied ?? 0) < index
        }
        let waited = ContinuousClock.now - begun
        guard waited > Self.longestWait || !isAwaited && waited > Self.courtesy, try keys.follow(change, own) else {
            return
        }
        logger.notice("the authority was replaced: restarting with a certificate of the new one")
        restart.reopen()
    }
}

extension CentreKeys {
    /// Stores the keys of later blocks, and a certificate of a new CA for this node. The node must then restart.
    ///
    /// - Returns: false if this node lacks the CA's key. Nothing was changed then.
    package func follow(_ change: AuthorityChange, _ own: OwnCertificate) throws -> Bool {
        guard let bytes = try secret(AuthorityKeys.name(of: change.key)) else { return false }
        let next = try AuthorityKeys(bytes: bytes)
        let held = own.identity
        let authority = try Authority(
            cluster: held.cluster, certificate: next.certificates[0], keyPEM: next.keyPEM)
        let renewed = try authority.renewed(try held.certificate, nowSeconds: SystemClock.wallSeconds)
        let chain = [renewed] + next.certificates + held.certificates.dropFirst()
        _ = try held.following(chain)
        // The keys first: with a new certificate, this node gets entries that are encrypted with them.
        try replaceTrees(by: next)
        try own.follow(chain)
        return true
    }
}
