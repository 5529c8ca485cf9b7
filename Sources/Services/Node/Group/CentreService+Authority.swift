import Consensus
import Contract
import Logging
import Records
import Storage
import Synchronization
import Transport
import Vault
import Wire

/// Change of this node to a new authority, after a decision has replaced the one before.
extension CentreService {
    /// Time for which a node waits until the other members know the decision.
    private static let longestWait = Duration.seconds(60)
    /// Time in which the officer gets the answer to the request, before the node restarts.
    private static let courtesy = Duration.seconds(1)

    /// Signs a certificate for this node with the key of the new authority, and restarts the node. Members with
    /// different authorities refuse each other. So each one waits until all connected members know the decision.
    func followAuthority() throws {
        guard let change = law.current.authority.last, change.number > own.identity.replacements, !wantsRestart else {
            return
        }
        let (index, begun) = replacedAuthority.withLock { noticed in
            let first = noticed ?? (at: node.said.applied, since: .now)
            noticed = first
            return first
        }
        let isAwaited = peers.connected().contains { peer in
            node.said.isMember(peer) && (peers.lastState(of: peer)?.applied ?? 0) < index
        }
        let waited = ContinuousClock.now - begun
        guard waited > Self.longestWait || !isAwaited && waited > Self.courtesy,
            let bytes = try keys.secret(AuthorityKeys.name(of: change.key))
        else { return }
        let next = try AuthorityKeys(bytes: bytes)
        let held = own.identity
        let authority = try Authority(
            cluster: held.cluster, certificate: next.certificates[0], keyPEM: next.keyPEM)
        let renewed = try authority.renewed(try held.certificate, nowSeconds: SystemClock.wallSeconds)
        let chain = [renewed] + next.certificates + held.certificates.dropFirst()
        _ = try held.following(chain)
        // The keys first: with a new certificate, this node gets entries that are sealed with them.
        try keys.replaceTrees(by: next)
        try own.follow(chain)
        logger.notice("the authority was replaced: restarting with a certificate of the new one")
        reopenWithKeys()
    }

    /// Notes in the log that a territory's node uses a certificate of the present authority. Its earlier certificate is
    /// refused from then on.
    func noteRenewal(of certificate: PeerCertificate) {
        let (name, key) = (certificate.name.name, certificate.keyDigest.hex)
        let register = law.current.authority
        // Until this node has followed the new authority, it knows peers by the earlier one.
        guard let last = register.last, (try? X509File(der: authority.certificate).key) == last.key,
            !register.hasRenewed(key)
        else { return }
        let act = ActRequest(number: "certificate", date: SystemClock.today, basis: "replacement of the authority")
        Task {
            do throws(NodeError) {
                try await decisions.decide([.certificateRenewed(node: name, key: key)], act, Caller(officer: name))
            } catch {
                logger.notice("the new certificate of \(name) will be noted at its next connection: \(error)")
            }
        }
    }
}
