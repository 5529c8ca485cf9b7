package import CentreState
package import Consensus
import Contract
import Foundation
package import Law
package import Logging
package import NodeBase
import Records
package import Replication
import Roles
package import Storage
package import Transport
package import Vault
import Wire

/// Objects that a node of the centre makes from its files before it runs.
package struct CentreParts {
    package let store: CentreStore
    package let log: RaftStore
    let drafters: DrafterPool
    package let leaves: LeafCounter
    package let keys: CentreKeys

    package init(
        _ files: OpenedFiles, _ catalogue: Catalogue, authorities: [SenderKey], replica: ReplicaID, salt: UInt64,
        _ logger: Logger
    ) throws(StorageError) {
        let dictionaries = BlockDictionaries(catalogue)
        let trees = try files.keyring.trees()
        // The nodes of the centre seal as one author with one key tree. The start entry of each leader names its salt.
        let drawn = files.awaitsKeys ? KeyTree(seed: SystemRandom.secret()) : nil
        guard let tree = trees.first(where: { $0.author == AuthorNumber.centre.number })?.tree ?? drawn else {
            throw StorageError.damaged(file: files.directory.keyring, what: "the centre's own key tree is missing")
        }
        let opener = BlockOpener(dictionaries: dictionaries, trees: trees)
        let index = try NodeIndex(path: files.directory.index, owner: files.owner)
        index.reportDeletion(to: logger)
        let store = try CentreStore(
            path: files.directory.store, owner: files.owner, centre: AuthorName.centre.place, catalogue: catalogue,
            authorities: authorities, verified: files.verifiedDecisions,
            blind: files.blind, opening: opener, index: index, program: Release.version)
        let log = try RaftStore(
            path: files.directory.raftLog, owner: files.owner,
            founding: replica == CentreService.firstReplica ? .founding(voters: [replica]) : .joining,
            beside: store)
        self.log = log
        let leaves = try LeafCounter(keyring: files.keyring)
        drafters = DrafterPool(law: store.lawInForce) { [blind = files.blind] law in
            Drafter(
                law: law,
                sealer: BlockSealer(
                    author: .centre, tree: tree, salt: salt, leaves: leaves, dictionaries: dictionaries),
                blind: blind, territory: nil)
        }
        self.store = store
        self.leaves = leaves
        keys = CentreKeys(keyring: files.keyring, opener: opener, store: store, logger: logger)
        try CentreDirectoryTrust(directory: files.directory, configuration: files.configuration).take()
    }

    func node(
        _ files: OpenedFiles, salt: UInt64, _ replica: ReplicaID, _ wiring: Wiring, _ logger: Logger,
        _ stopping: StopSignal
    ) throws(NodeError) -> CentreNode {
        let (start, preparer) = try NodeError.translating { () throws(StorageError) in
            let opening = ControlEntry.started(nonceSalt: salt, software: Release.software)
            var start = try store.load(
                log, replica: replica, limits: ReplicaLimits(), opening: opening,
                logStep: files.configuration.logStepBytes ?? CentreTurnLimits.logBytes)
            start.doesOwnWork = files.doesOwnWork
            start.waitsForAbsentVoters = files.waitsForAbsentVoters
            start.pace = .unknown
            return (start, try store.preparer())
        }
        do {
            return CentreNode(
                role: try Centre(start), store: store, log: log, preparer: preparer,
                directory: files.directory.root.path, duties: wiring.duties(keys), logger: logger,
                onFatal: { stopping.fail($0) })
        } catch {
            throw NodeError(
                .damaged, "The Raft log is damaged or incomplete: \(error).",
                remedy:
                    "Run `esep node verify`. If entries are lost, remove this member and join it again as a new one.")
        }
    }
}

extension Authority {
    /// Returns the authority whose key is in the keyring. A node without the group's keys gets a new one, which signs
    /// nothing.
    package static func held(
        by files: OpenedFiles, _ certificate: Transport.Identity
    ) throws(NodeError) -> Authority {
        do {
            if files.awaitsKeys {
                return try Authority(cluster: files.configuration.clusterBytes, nowSeconds: SystemClock.wallSeconds)
            }
            guard let authority = try held(certificate, secret: { try files.keyring.secret($0) }) else {
                throw StorageError.damaged(file: files.directory.keyring, what: "the authority's key is missing")
            }
            return authority
        } catch let error as StorageError {
            throw NodeError(error)
        } catch {
            throw NodeError(.damaged, "The cluster's authority cannot be used: \(error).")
        }
    }
}
