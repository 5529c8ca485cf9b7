import Consensus
package import Logging
package import NodeBase
package import Replication
import Roles
import Storage
package import StoreBase

/// Background tasks of a node of the centre for the sign-in of officers at other nodes.
package struct OfficerRounds {
    let files: OpenedFiles
    let law: LawInForce
    let node: CentreNode
    let peers: Peers
    let keys: CentreKeys
    let secrets: OfficerSecrets
    let signIns: SignIns
    let delivery: CredentialDelivery
    let logger: Logger

    package init(
        files: OpenedFiles, law: LawInForce, node: CentreNode, peers: Peers, keys: CentreKeys, secrets: OfficerSecrets,
        signIns: SignIns, delivery: CredentialDelivery, logger: Logger
    ) {
        self.files = files
        self.law = law
        self.node = node
        self.peers = peers
        self.keys = keys
        self.secrets = secrets
        self.signIns = signIns
        self.delivery = delivery
        self.logger = logger
    }

    /// Sends credentials to the territories, and deletes those that are no longer needed, until the task is cancelled.
    package func tendOfficers() async {
        var rounds = 0
        while !Task.isCancelled {
            do {
                try await Task.sleep(for: .milliseconds(250))
                // A node that is not a member yet has no officers' secrets and cannot ask for them.
                guard !files.awaitsKeys else { continue }
                try delivery.deliver(law, to: node.lines.all) { [keys] name throws(StorageError) in
                    try keys.secret(name)
                }
                if rounds % Self.roundsOfTidying == 0 { try secrets.tidy() }
                rounds += 1
            } catch is CancellationError {
                return
            } catch {
                logger.error("officers' passwords cannot be sent or deleted now: \(error)")
                rounds += 1
            }
        }
    }

    private static let roundsOfTidying = 20

    /// Tells the other nodes of the centre each second of wrong one-time codes, until the task is cancelled. A node
    /// that has just connected or started learns of them in this way, too.
    package func spreadWrongCodes() async {
        while !Task.isCancelled {
            if let codes = signIns.wrongCodes?.bytes {
                await withDiscardingTaskGroup { group in
                    for peer in peers.connected() where node.published.isMember(peer) {
                        group.addTask { _ = await self.peers.ask(peer, codes) }
                    }
                }
            }
            do { try await Task.sleep(for: .seconds(1)) } catch { return }
        }
    }
}
