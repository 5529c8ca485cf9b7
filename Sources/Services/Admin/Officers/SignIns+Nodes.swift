import Consensus
import Contract
package import Logging
package import NodeBase
package import Replication
import Roles
import Storage
package import StoreBase
import Synchronization
import TerritoryShard
package import Transport
import Vault
import Wire

extension SignIns {
    /// Desk of a node of the centre.
    package convenience init(
        centre files: OpenedFiles, _ authority: Authority, law: LawInForce, acts: CentreActs, peers: Peers,
        _ logger: Logger
    ) throws(NodeError) {
        let keyring = files.keyring
        let shared: [UInt8]?
        do {
            let later = try AuthorityKeys(of: authority.certificate) { try keyring.secret($0) }
            shared = try later?.seed ?? keyring.secret(OpenedFiles.blindKeyName)
        } catch {
            throw NodeError(.damaged, "The key of officers' passes cannot be read: \(error).")
        }
        let clock = SystemClock()
        self.init(
            Parts(
                law: law, territory: nil, secret: { name throws(StorageError) in try keyring.secret(name) },
                passKey: shared.flatMap { Secret($0) }.map(OfficerSessionToken.Key.init),
                journal: CentreSignInAuditLog(acts: acts, peers: peers),
                askCentre: nil,
                claimCode: { code in
                    guard let standing = acts.node.published.standing, standing.role != .leader,
                        let leader = standing.leader
                    else { return nil }
                    switch await peers.ask(leader, OfficerQuestion.code(code).bytes) {
                    case OfficerQuestion.done?: return true
                    case OfficerQuestion.used?: return false
                    default: return nil
                    }
                },
                catchUp: { await LeaderCommit.awaitApplied(at: acts.node, peers) }, logger: logger,
                moment: { clock.moment }))
        state.withLock { $0.sessions.salt = authority.certificate }
    }

    /// Desk of a territory's node.
    package convenience init(
        territory node: TerritoryNode, drafters: DrafterPool, _ logger: Logger
    ) throws(NodeError) {
        let keyring = node.keyring
        let suspended = try NodeError.translated(OfficerSuspension.logins(in: keyring))
        let clock = SystemClock()
        self.init(
            Parts(
                law: node.law, territory: node.seat.territory,
                secret: { name throws(StorageError) in try keyring.secret(name) }, passKey: nil,
                journal: TerritoryAuditLog(node: node, drafters: drafters),
                askCentre: { question throws(NodeError) in
                    try await node.askCentre(question.bytes, patience: .seconds(10))
                },
                claimCode: nil, logger: logger, moment: { clock.moment }))
        state.withLock { $0.suspended = suspended }
    }
}
