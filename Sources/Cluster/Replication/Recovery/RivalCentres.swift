package import CentreState
import Consensus
import Contract
package import Logging
package import NodeBase
import Roles
import Storage
import Transport
import Wire

/// Choice between this node's centre and one that was recovered without it.
package struct RivalCentres {
    let files: OpenedFiles
    let own: OwnCertificate
    let store: CentreStore
    let node: CentreNode
    let peers: Peers
    let addresses: GroupAddresses
    let outside: OutsideNodes
    let stopping: StopSignal
    let logger: Logger

    package init(
        files: OpenedFiles, own: OwnCertificate, store: CentreStore, node: CentreNode, peers: Peers,
        addresses: GroupAddresses, outside: OutsideNodes, stopping: StopSignal, logger: Logger
    ) {
        self.files = files
        self.own = own
        self.store = store
        self.node = node
        self.peers = peers
        self.addresses = addresses
        self.outside = outside
        self.stopping = stopping
        self.logger = logger
    }

    private var replica: ReplicaID { peers.own.replica }

    /// Number of attempts to reach a verdict on a recovered node, and their interval. An election takes 1 to 2 seconds.
    private static let judgements = 40
    private static let pause = Duration.milliseconds(100)
    /// Number of initial attempts in which a leaderless voter does not yield to the recovered centre. After its start
    /// it needs this time to connect to the other voters. `OutsideNodes.withholdsVotes` prevents an election meanwhile.
    private static let patience = 5

    /// Judges a node of a recovered centre that this node's group does not know. Both centres have the same CA, so only
    /// one may continue.
    ///
    /// The sign: the other node has a later generation, and a number that this node's group never assigned. A node that
    /// joins or follows the recovered centre learns that number from its log before it becomes a voter.
    func heed(_ state: PeerState) {
        guard state.generation > addresses.generation, let membership = node.published.membership,
            membership.isVoter(replica), state.replica > membership.highest, outside.beginJudging(state.replica)
        else { return }
        Task {
            await judge(state)
            outside.endJudging(state.replica)
        }
    }

    private func judge(_ state: PeerState) async {
        for judgement in 0..<Self.judgements {
            do throws(StorageError) {
                let isEarly = judgement < Self.patience
                switch try evidence(at: state.recoveredMilliseconds, isEarly: isEarly).verdict {
                case .giveWay:
                    return stopPermanently(
                        """
                        The centre lost its quorum and was recovered from \(state.name), number \(state.replica), \
                        without this node. Entries that only this node held are given up.
                        """)
                case .voidRecovery: return refuse(state, PeerRefusal(.voidRecovery))
                case .keepQuorum: return refuse(state, PeerRefusal(.rivalQuorum))
                case .undecided: break
                }
            } catch {
                return logger.error("a recovered node of the centre cannot be judged now: \(error)")
            }
            do { try await Task.sleep(for: Self.pause) } catch { return }
        }
    }

    /// True if this node leads or is in contact with a leader.
    private var hasQuorum: Bool {
        let standing = node.published.standing
        return standing?.role == .leader || standing?.role == .follower && standing?.leader != nil
    }

    /// - Parameter recovery: time of the recovery in Unix milliseconds; 0 if the recovered node did not send it.
    private func evidence(at recovery: UInt64, isEarly: Bool) throws(StorageError) -> QuorumEvidence {
        let others = node.published.membership?.voters.filter { $0 != replica } ?? []
        var evidence = QuorumEvidence(
            hasQuorum: hasQuorum, now: SystemClock.wallMilliseconds, recovery: recovery > 0 ? recovery : nil)
        evidence.mayHaveQuorum =
            isEarly || outside.hadLeaderLately || others.contains { peers.lastState(of: $0)?.leader != nil }
        evidence.leads = node.published.openTerm != nil
        try store.complete(&evidence)
        return evidence
    }

    /// Refuses a recovered node, because this node's centre has its quorum.
    private func refuse(_ state: PeerState, _ refusal: PeerRefusal) {
        let sentence = """
            \(state.name) runs as a recovered centre of its own (number \(state.replica), \(state.address)), but this \
            centre has its quorum: stop that node, and join a new one in its place
            """
        outside.refused(sentence)
        peers.refuse(state.replica, sentence)
        peers.post(.refused(refusal), to: state.replica)
    }

    // MARK: Refusals of this node

    /// Handles a refusal by another node of the centre. A node that is in contact with a leader was not removed.
    func take(_ refusal: PeerRefusal, from peer: ReplicaID, name: String) {
        let own = files.configuration.name
        switch refusal.code {
        case .removed where !hasQuorum:
            stopPermanently(AskedVoters.removed(own, at: refusal.milliseconds))
        case .voidRecovery where addresses.generation > 0: stopPermanently(Self.voidRecovery(own, name))
        case .rivalQuorum where addresses.generation > 0:
            outside.end(because: "\(NodeError.rivalQuorum(own, name))")
            stopping.stop()
        default: peers.refuse(peer, "it refuses this node, which has a quorum")
        }
    }

    private static func voidRecovery(_ own: String, _ voter: String) -> Sentence {
        """
        The recovery of the centre from \(own) is void: the centre had its quorum all the time, and \(voter) belongs \
        to it. Entries that only \(own) has accepted since then are given up.
        """
    }

    /// Stops this node gracefully. It never starts again in this directory.
    private func stopPermanently(_ sentence: Sentence) {
        do throws(StorageError) {
            try SmallFile.replace(files.directory.givenUp, with: Array(sentence.text.utf8))
        } catch {
            // The other node repeats its message.
            logger.error("this node must stop for good, but its directory cannot be marked: \(error)")
            if error.isFatal { stopping.fail("\(error)") }
            return
        }
        outside.end(because: "\(sentence)\n  \(EndMark.remedy)")
        stopping.stop()
    }

    // MARK: Nodes that are not members

    /// Answers a node whose number is no member of the group and can never become one, then closes the connection.
    func dismiss(_ connection: Transport.Connection, _ peer: ReplicaID, name: String) async {
        peers.refuse(peer, "its number is no member of the centre and can never become one")
        if let removal = removal(of: peer) { connection.post(.peer(.refused(removal)), .control) }
        // The peer may not know that the centre was recovered without it. This state contains the generation.
        connection.report(addresses.ownState())
        if addresses.generation > 0, let refusal = await refusal(on: connection) {
            take(refusal, from: peer, name: name)
        }
        connection.close("number \(peer) is no member of the centre: join again with a new token")
    }

    /// Returns the refusal for a removed node. Nil for a node that a recovery excluded: that node checks the recovery
    /// itself.
    private func removal(of peer: ReplicaID) -> PeerRefusal? {
        guard node.published.committedMembership?.isRetired(peer) ?? false else { return nil }
        do throws(StorageError) {
            let time = try outside.removal(of: peer) { () throws(StorageError) in try store.removal(of: peer) }
            guard time != nil || addresses.generation == 0 else { return nil }
            return PeerRefusal(.removed, milliseconds: time ?? 0)
        } catch {
            logger.error("the audit log cannot be searched for the removal of number \(peer): \(error)")
            return nil
        }
    }

    /// Waits for the verdict of a voter from before the recovery. Returns nil if it yields or does not respond.
    private func refusal(on connection: Transport.Connection) async -> PeerRefusal? {
        let limit = Task {
            try await Task.sleep(for: Self.pause * Self.judgements)
            connection.close("no refusal came")
        }
        defer { limit.cancel() }
        var messages = connection.messages.makeAsyncIterator()
        while let message = try? await messages.next() {
            if case .peer(.refused(let refusal)) = message { return refusal }
        }
        return nil
    }

    // MARK: Voters from before a recovery

    /// Interval between two questions to the voters from before the last recovery.
    private static let formerPause = Duration.seconds(30)

    /// Asks the voters from before the last recovery whether the centre had its quorum all the time. Called before a
    /// recovered node serves requests, so that no territory follows a false centre. Throws if such a voter has a
    /// quorum.
    func askFormerVoters() async throws(NodeError) {
        let recovery = try NodeError.translated(store.lastRecovery(in: node.log))
        guard let recovery else { return }
        let members = try NodeError.translated(store.members())
        let present = Set(members.filter { $0.replica.number >= recovery.number }.map(\.address) + [peers.own.address])
        let former = members.filter { $0.replica.number < recovery.number && !present.contains($0.address) }
        guard !former.isEmpty else { return }
        let published = node.published
        let inquiry = VoterInquiry(
            identity: own.identity, logEnd: published.last.number,
            state: PeerState(
                replica: replica, name: peers.own.name, address: peers.own.address, applied: published.applied,
                term: published.standing?.term ?? 0, leader: replica, generation: recovery.generation,
                recoveredMilliseconds: recovery.milliseconds))
        let name = files.configuration.name
        for reply in await inquiry.ask(former.map(\.address)) where reply.answer.generation < recovery.generation {
            switch reply.refusal?.code {
            case .voidRecovery:
                stopPermanently(Self.voidRecovery(name, reply.answer.name))
                throw NodeError(.refused, Self.voidRecovery(name, reply.answer.name), remedy: EndMark.remedy)
            case .rivalQuorum: throw .rivalQuorum(name, reply.answer.name)
            // A voter with another major version sends no verdict.
            case nil where reply.isOfOtherRelease && reply.answer.leader != nil:
                throw .rivalQuorum(name, reply.answer.name)
            case .removed, nil: continue
            }
        }
    }

    /// Watches the members and their addresses, and the nodes from before the last recovery.
    func watchGroup() async {
        async let asking: Void = keepAskingFormerVoters()
        await addresses.watch()
        await asking
    }

    /// Repeats the question while this node leads. The connection to those voters may have been cut at the start.
    private func keepAskingFormerVoters() async {
        while !Task.isCancelled {
            do {
                try await Task.sleep(for: Self.formerPause)
                if node.published.standing?.role == .leader { try await askFormerVoters() }
            } catch let error as NodeError {
                outside.end(because: "\(error)")
                return stopping.stop()
            } catch {
                return
            }
        }
    }
}

extension NodeError {
    /// Two centres run, and neither can prove that it is the right one.
    fileprivate static func rivalQuorum(_ own: String, _ voter: String) -> NodeError {
        NodeError(
            .refused,
            """
            \(own) belongs to a recovered centre, but \(voter) has a quorum of the centre from before. Only one of the \
            two may run, so \(own) does not serve.
            """,
            remedy: """
                If \(voter) and its voters never lost their quorum, they are the centre: join a new node here, in an \
                empty directory. If they were lost and run again, stop them, then start \(own).
                """)
    }
}
