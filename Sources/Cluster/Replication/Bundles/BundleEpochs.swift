package import CentreState
import Consensus
import Contract
import NodeBase
import Records
import Roles
import Storage
import Vault

/// Keys to which territories encrypt their bundles. Each epoch has one. A quorum stores its private key before the
/// epoch begins.
package struct BundleEpochs {
    let store: CentreStore
    let node: CentreNode
    let acts: CentreActs
    let keys: CentreKeys
    let peers: Peers

    package init(store: CentreStore, node: CentreNode, acts: CentreActs, keys: CentreKeys, peers: Peers) {
        self.store = store
        self.node = node
        self.acts = acts
        self.keys = keys
        self.peers = peers
    }

    /// Returns the current epoch. The first call begins the first epoch.
    func current() async throws(NodeError) -> BundleEpoch {
        let held = try NodeError.translated(store.bundleEpochs())
        if let newest = held.last { return newest }
        do {
            return try await begin(after: nil, closing: false, officer: peers.own.name)
        } catch {
            // Another node that joins at the same time has begun the epoch.
            guard error.code == .conflict, let newest = try NodeError.translated(store.bundleEpochs()).last else {
                throw error
            }
            return newest
        }
    }

    func begin(
        after last: BundleEpoch?, closing: Bool, officer: String
    ) async throws(NodeError) -> BundleEpoch {
        let secret = SystemRandom.secret()
        let number = (last?.number ?? 0) + 1
        let epoch = BundleEpoch(
            number: number, key: Envelope.publicKey(of: secret), openFrom: closing ? number : last?.openFrom ?? 1,
            officer: officer)
        let isKept: Bool
        do throws(StorageError) {
            isKept = try await keys.spread(
                secret.bytes, named: CentreKeys.bundleName(epoch), to: node.published.membership ?? .empty, by: peers)
        } catch {
            throw NodeError(error)
        }
        guard isKept else {
            throw NodeError(
                .noLeader, "Too few nodes of the centre have stored the new key, so the old one stays in use.",
                remedy: "Try again.")
        }
        switch try await acts.commit([.control(.bundleEpoch(epoch))])[0] {
        case .recorded: break
        case .refused(_, let reason): throw NodeError(.conflict, "\(reason).", remedy: "Ask again.")
        case .indefinite(let reason): throw NodeError(.noLeader, Sentence(reason), isDefinite: false)
        case .document, .seated:
            throw NodeError(.inner, "The request for a new epoch got the answer to an act of another kind.")
        }
        return epoch
    }
}
