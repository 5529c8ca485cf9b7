import CentreState
package import Consensus
package import Contract
package import Logging
package import NodeBase
import Law
import Roles
import Storage
import Synchronization
import Transport
import Wire

/// Repair of a member whose store is damaged: it fetches a Raft snapshot from another member, and installs it.
///
/// The store stays closed and in place until the snapshot replaces it. The member takes no part in Raft meanwhile, so
/// its log, term and vote are as after a stop. It reads the members from its log, and they dial it.
package final class StoreFetch: Sendable {
    package let peers: Peers
    private let files: OpenedFiles
    private let own: OwnCertificate
    private let order: StoreRepairOrder
    private let log: StoredState
    private let staging: StagedStore
    private let receiver: SnapshotReceiver
    private let keys: KeyImport
    private let stopping: StopSignal
    private let logger: Logger
    private let begun = ContinuousClock.now
    /// Last offer, until the keys that belong to it have arrived.
    private let offered = Mutex<(copy: StoreSnapshot, sender: ReplicaID)?>(nil)
    private let hasOffer = Atomic(false)

    /// Time in which the other members usually elect a leader. Afterwards, members without a leader are asked, too.
    private static let electionTime = Duration.seconds(5)
    /// Time without an offer after which the log names the ways to continue without one.
    private static let patience = Duration.seconds(60)

    /// Time without a sound member after which a member that can run on its store does so again.
    private static let returnTime = Duration.seconds(15)

    package init(
        _ files: OpenedFiles, own: OwnCertificate, order: StoreRepairOrder, stopping: StopSignal, logger: Logger
    ) throws(NodeError) {
        self.files = files
        self.own = own
        self.order = order
        self.stopping = stopping
        self.logger = logger
        let place = CentreDirectoryTrust(directory: files.directory, configuration: files.configuration)
        try place.check()
        log = try place.opening { () throws(StorageError) in
            try StoredState(ofLogIn: files.directory, owner: files.owner)
        }
        // The snapshot needs the space.
        SnapshotSender.clean(files.directory)
        let (peers, staging) = (Peers(files, certificate: own, logger: logger), StagedStore(files.directory))
        (self.peers, self.staging) = (peers, staging)
        receiver = SnapshotReceiver(staging: staging, peers: peers, logger: logger) { stopping.fail($0) }
        keys = KeyImport(keyring: files.keyring)
    }

    package var damage: DamageAnswer? {
        order.damage.map {
            DamageAnswer(
                foundAt: Moments.text(milliseconds: $0.foundSeconds * 1_000), file: "store.sqlite", finding: $0.finding)
        }
    }

    /// Describes the damage, the state of the repair, and the next steps if it cannot succeed.
    package var report: String {
        let wait = (order.pause - (.now - begun)).components.seconds
        let state =
            wait > 0
            ? "After \(order.repairs) repairs in a row, the next one begins in \(wait) seconds: check the disk."
            : "The node repairs it from a Raft snapshot of another member."
        return "\(files.directory.store) is damaged: \(order.damage?.finding ?? ""). \(state) "
            + "That fails if no other member has a sound store. \(StoreDamageWatch.remedy)"
    }

    /// Runs until the node stops, a snapshot has arrived, or the repair is postponed. The node must then start again,
    /// unless it was stopped.
    ///
    /// - Parameter onListening: called when other members can connect.
    package func run(onListening: () -> Void) async throws {
        logger.error("\(report)")
        peers.begin(handlers)
        let last = log.last.number
        let listener = try await Listener.ofMember(files, own, peers, groupLevel: { .first }, logEnd: { last })
        onListening()
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { await self.accept(listener) }
            group.addTask { await self.peers.run { self.ownState() } }
            group.addTask { try await self.waitForSnapshot() }
            group.addTask { try await self.stopping.wait() }
            let end = await group.nextResult()
            group.cancelAll()
            await listener.close()
            try end?.get()
        }
        await receiver.finishWork()
        // Throws if a sync has failed meanwhile.
        try await stopping.wait()
        if stopping.allowsRestart, let head = receiver.head { try install(head) }
    }

    private func waitForSnapshot() async throws(StorageError) {
        var isLogged = false
        var lastSource = begun
        while (try? await Task.sleep(for: .milliseconds(100))) != nil {
            if let head = receiver.head {
                if try fit(head) != .tooOld { return }
                receiver.discard()
            }
            if SnapshotSources(membership: log.membership, first: firstUsable).isConnected(to: peers) {
                lastSource = .now
            } else if order.damage?.need == .preferred, .now - lastSource > Self.returnTime {
                return try postpone()
            }
            if !isLogged, .now - begun > order.pause + Self.patience, !hasOffer.load(ordering: .relaxed) {
                isLogged = true
                logger.error("no member has offered a Raft snapshot yet. \(report)")
            }
        }
    }

    private func postpone() throws(StorageError) {
        var order = order
        order.postpone()
        try order.save(files.directory)
        logger.error("no member with a sound store is connected: this node serves the sound pages of its own meanwhile")
    }

    /// Lowest index of a snapshot after which this member can apply its log.
    private var firstUsable: LogIndex {
        // A keyring that cannot be read stops the node with the first offer.
        min(max(log.base.mark.index, (try? keys.firstReplayable()) ?? 0), log.last)
    }

    private func fit(_ head: SnapshotHead) throws(StorageError) -> SnapshotFit {
        SnapshotFit(head, log: log, keysFrom: try keys.firstReplayable())
    }

    private func install(_ head: SnapshotHead) throws(StorageError) {
        let fit = try fit(head)
        do throws(StorageError) {
            switch fit {
            case .tooOld: return
            case .keepingLog: try staging.prepareKeepingLog(head, owner: files.owner)
            case .replacingLog(let hardState): try staging.prepare(head, hardState: hardState, owner: files.owner)
            }
        } catch .damaged(_, let what) {
            logger.error("the received Raft snapshot is damaged, and the node fetches another: \(what)")
            try SmallFile.remove(staging.files)
            var order = order
            order.countAttempt(nowSeconds: SystemClock.wallSeconds)
            return try order.save(files.directory)
        }
        try staging.carryOutPlan()
        logger.notice("a Raft snapshot has replaced the damaged store", metadata: ["index": "\(head.mark.index)"])
    }

    // MARK: Other members

    private func accept(_ listener: Listener) async {
        await withDiscardingTaskGroup { group in
            for await connection in listener.connections {
                guard let peer = connection.peer, peer.role == .centre, let replica = peer.replica,
                    replica != peers.own.replica
                else {
                    connection.close("this node repairs its store")
                    continue
                }
                group.addTask { await self.peers.serve(connection, replica, name: peer.name) }
            }
        }
    }

    private var handlers: Peers.Handlers {
        Peers.Handlers(
            raft: { _ in }, message: { self.take($0, from: $1) }, up: { _ in }, down: { _ in },
            question: { _, _, _ in [] },
            greeting: { greeting, peer in
                self.log.membership.isRetired(peer)
                    ? "its number is no member of the centre" : greeting.refusalOfMember(release: Release.software)
            }, groupLevel: { .first }, logEnd: { self.log.last.number })
    }

    private var wantsSnapshot: Bool { receiver.head == nil && .now - begun >= order.pause }

    private func ownState() -> PeerState {
        var state = PeerState(
            replica: peers.own.replica, name: peers.own.name, address: peers.own.address, applied: firstUsable,
            term: log.hardState.term, leader: nil)
        let hasLeader = peers.connected().contains { peers.lastState(of: $0)?.leader == $0 }
        state.wantsCopy = wantsSnapshot && (hasLeader || .now - begun > Self.electionTime)
        (state.hasDamagedStore, state.isStalled) = (true, true)
        return state
    }

    private func take(_ message: PeerMessage, from peer: ReplicaID) {
        do throws(StorageError) {
            switch message {
            case .copyOffered(let offer) where wantsSnapshot:
                hasOffer.store(true, ordering: .relaxed)
                guard try fit(offer.head) != .tooOld else { return }
                // A snapshot never contains keys, and can have authors that this member does not know.
                offered.withLock { $0 = (offer, peer) }
                peers.post(.keysWanted, to: peer)
            case .keys(let number, let part): try take(part, number: number, from: peer)
            case .copyPart(let digest, let offset, let bytes): receiver.part(digest, offset: offset, bytes, from: peer)
            case .copyGone(let digest): receiver.gone(digest)
            case .refused(let refusal) where refusal.code == .removed:
                let sentence = AskedVoters.removed(peers.own.name, at: refusal.milliseconds)
                try SmallFile.replace(files.directory.givenUp, with: Array(sentence.text.utf8))
                stopping.fail("\(sentence)\n  \(EndMark.remedy)")
            default: break
            }
        } catch {
            logger.error("a message of another node of the centre could not be processed: \(error)")
            if error.isFatal { stopping.fail("\(error)") }
        }
    }

    private func take(_ part: KeyringCopy, number: UInt64, from peer: ReplicaID) throws(StorageError) {
        guard let copy = keys.gathered(part) else { return }
        _ = try keys.merge(copy)
        peers.post(.keysKept(number: number), to: peer)
        guard copy.isLastPart, let (offer, sender) = offered.withLock({ $0 }), sender == peer else { return }
        offered.withLock { $0 = nil }
        // The sender can have deleted keys since it made the snapshot.
        if wantsSnapshot, try fit(offer.head) != .tooOld { receiver.offered(offer, by: peer) }
    }
}

extension Peers {
    /// Says that a connected member has a damaged store; nil for any other member.
    package func repairNotice(of member: ReplicaID) -> String? {
        guard let state = lastState(of: member) else { return nil }
        if state.report?.damagedFile == SnapshotSources.storeName {
            return "\(state.name) has a damaged store, and has not begun its repair: see `esep node status` there"
        }
        guard state.hasDamagedStore else { return nil }
        return "\(state.name) has a damaged store, and does not vote until it has repaired it from a Raft snapshot: "
            + "see `esep node status` there"
    }
}
