package import CentreState
import Consensus
import Contract
import Foundation
package import Logging
package import NodeBase
import Roles
import Storage
package import Transport
import Wire

/// This node as a member of the centre's Raft group. It listens, dials the other members, ticks, and keeps its files.
package struct CentreMember {
    let files: OpenedFiles
    let own: OwnCertificate
    let store: CentreStore
    let node: CentreNode
    let peers: Peers
    let renewal: CertificateRenewal
    let messages: GroupMessages
    let sessions: Sessions
    let repair: StoreRepair
    let rivals: RivalCentres
    let adoption: AuthorityAdoption
    let erasure: KeyErasure
    let bundles: BundleMaintenance
    let backups: Backups
    let rewrite: MemberRewrite
    let damage: StoreDamageWatch
    let stopping: StopSignal
    let logger: Logger

    package init(
        files: OpenedFiles, own: OwnCertificate, store: CentreStore, node: CentreNode, peers: Peers,
        renewal: CertificateRenewal, messages: GroupMessages, sessions: Sessions, repair: StoreRepair,
        rivals: RivalCentres, adoption: AuthorityAdoption, erasure: KeyErasure, bundles: BundleMaintenance,
        backups: Backups, rewrite: MemberRewrite, damage: StoreDamageWatch, stopping: StopSignal, logger: Logger
    ) {
        self.files = files
        self.own = own
        self.store = store
        self.node = node
        self.peers = peers
        self.renewal = renewal
        self.messages = messages
        self.sessions = sessions
        self.repair = repair
        self.rivals = rivals
        self.adoption = adoption
        self.erasure = erasure
        self.bundles = bundles
        self.backups = backups
        self.rewrite = rewrite
        self.damage = damage
        self.stopping = stopping
        self.logger = logger
    }

    /// Returns the listener for other nodes. Throws if this node must not serve, or cannot listen.
    ///
    /// - Parameter answer: answers a query of another node; nil if this node cannot answer yet.
    package func open(answer: @escaping @Sendable ([UInt8], ForwardingPeer) async -> [UInt8]?) async throws -> Listener
    {
        do {
            try renewal.renewOwn()
        } catch {
            logger.error("the node's certificate cannot be renewed: \(error)")
        }
        try await rivals.askFormerVoters()
        peers.begin(messages.peerHandlers(answer: answer))
        node.completeIndex()
        return try await Listener.ofMember(
            files, own, peers, groupLevel: { [store] in store.groupLevel },
            logEnd: { [node] in node.published.last.number })
    }

    /// Starts the tasks of a member. The node stops when one of them ends.
    package func start(in group: inout ThrowingTaskGroup<Void, any Error>, _ listener: Listener) {
        group.addTask {
            await sessions.run(listener)
            try await stopping.wait()
        }
        group.addTask { try await watch(listener) }
        group.addTask { await renewal.keepCertificates(listener) { try adoption.followAuthority() } }
        group.addTask { await peers.run { ownState() } }
        group.addTask { await rewrite.run() }
        group.addTask { await rivals.watchGroup() }
        group.addTask { await repair.maintainSnapshots() }
        group.addTask { await bundles.maintainBundles() }
        group.addTask(executorPreference: BlockingThread.erasures) { await erasure.runErasures() }
        group.addTask {
            let place = CentreDirectoryTrust(directory: files.directory, configuration: files.configuration)
            do { try await place.keepTaking(logger) } catch { stopping.fail("\(error)") }
        }
        group.addTask {
            await IndexMaintenance(index: store.index, stopping: stopping) { () throws(StorageError) in
                try store.refolding.step()
            }.run()
        }
    }

    private func ownState() -> PeerState {
        var state = messages.ownState()
        state.report = NodeReport(files, own, backups)
        if damage.finding != nil { state.report?.damagedFile = SnapshotSources.storeName }
        rewrite.describe(in: &state)
        return state
    }

    /// Stops the node if the system has closed its port. No other node could connect, and the operator must see that.
    private func watch(_ listener: Listener) async throws {
        if await listener.closesByItself() {
            stopping.fail(
                "The system has closed port \(listener.port), so no other node can connect. Restart this node.")
        }
        try await stopping.wait()
    }

    /// Sends the role 20 ticks per second. An election then takes about a second.
    package func tick() async {
        var ticks = 0
        while !Task.isCancelled {
            // Reports of partly received messages are sent once per second.
            ticks = (ticks + 1) % 20
            if ticks % 4 == 0, let leader = node.published.standing?.leader, peers.isReceivingMore(from: leader) {
                node.give(periodic: .reachable(leader))
            }
            if ticks == 0 {
                for session in node.lines.partialMessage() { node.give(periodic: .partialMessage(session)) }
            }
            if ticks == 0 {
                for (session, line) in node.lines.all {
                    node.give(periodic: .traffic(session, sent: line.traffic.wireOut))
                }
            }
            node.give(periodic: .tick)
            do {
                try await Task.sleep(for: .milliseconds(50))
            } catch {
                return
            }
        }
    }
}
