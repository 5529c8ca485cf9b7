package import Consensus
import Records
import Uplink
import Wire

/// Raft membership changes, leadership transfers and log compaction.
extension Centre {
    /// Passes a Raft message to the replica, unless its sender is retired or unknown. Only the committed membership can
    /// retire a sender: the removed node itself may become leader and undo an uncommitted removal.
    mutating func takePeer(_ message: RaftMessage, _ events: inout [Replica.Event], _ turn: inout CentreTurn) {
        if replica.committedMembership.isRetired(message.from) {
            refuse(message.from, "the group has retired this member number", &turn)
        } else if isUnknown(message.from) {
            refuse(message.from, "the group never had this member number", &turn)
        } else {
            if case .requestPreVote(let last) = message.body, !last.isAtLeastAsUpToDate(as: replica.lastMark) {
                candidacy.hasLongerLog = true
            }
            events.append(.received(message))
        }
    }

    mutating func refuse(_ peer: ReplicaID, _ reason: String, _ turn: inout CentreTurn) {
        refusedMessages += 1
        turn.immediateEffects.append(.refusedPeer(peer, reason: reason))
    }

    /// True if the group never had this member number, as far as this node can know. Without contact to a leader the
    /// number may be that of a later leader, so the answer is false.
    package func isUnknown(_ peer: ReplicaID) -> Bool {
        let membership = replica.membership
        guard !membership.isEmpty, peer > membership.highest, replica.hasActiveLeader else { return false }
        return standing.leader != peer
    }

    mutating func takeGroup(
        _ input: CentreInput, _ events: inout [Replica.Event], _ turn: inout CentreTurn, _ moment: Moment
    ) {
        switch input {
        case .unreachable(let peer):
            upgrades.peers[peer] = nil
            handover.forget(peer)
            voterLag.forget(peer)
            appliers[peer] = nil
            events.append(.unreachable(peer))
        case .reachable(let peer): events.append(.reachable(peer))
        case .greeted(let peer, let state): upgrades.peers[peer] = state
        case .reported(let peer, let obstacle, let laggingAt):
            handover.note(obstacle, of: peer)
            voterLag.note(replica.membership.voters.contains(peer) ? laggingAt : nil, of: peer)
        case .applierReported(let peer, let report): appliers[peer] = report
        case .applyFailed(let failure): appliers.failure = failure
        case .electionTicks(let ticks):
            candidacy.drawnTicks = ticks
            events.append(.electionTicks(ticks + candidacy.extraTicks))
        case .strays(let members): handover.strays = members
        case .change(let ticket, let steps, let planned, let audit):
            guard !isLeader || !isDraining && upgrade == .current, let proposal = proposal(of: audit, moment) else {
                return turn.effectsAfterCommit.append(.changed(ticket, .refused(.busy)))
            }
            let context = group.ask(ticket, &nextContext)
            events.append(.change(context: context, steps: steps, plannedOn: planned, proposal: proposal))
        case .transfer(let ticket, let target, let planned):
            let context = group.ask(ticket, &nextContext, isTransfer: true)
            events.append(.transfer(context: context, to: target, plannedOn: planned))
        case .snapshotReady(let peer, let head): events.append(.snapshotReady(to: peer, head))
        case .snapshotFailed(let peer): events.append(.snapshotFailed(to: peer))
        case .holdLog(true, let first): if isLeader { cutting.held.insert(min(applied, first ?? applied)) }
        case .holdLog(false, _): cutting.held = []
        case .awaitsCopy: cutting.held.insert(replica.baseMark.index)
        case .cutLog(let index): events.append(.compact(through: index))
        default: return
        }
    }

    /// Encodes the audit log entries of a membership change. Returns nil if the log must not receive them now.
    private mutating func proposal(of audit: [ControlEntry], _ moment: Moment) -> [UInt8]? {
        guard !audit.isEmpty else { return [] }
        // Until its start entry, a leader does not know the last timestamp.
        guard lead.isReady else { return nil }
        let (entries, refusal) = ownActs.encode(audit.map(OwnAct.control), by: clock, moment)
        guard refusal == nil else { return nil }
        return Proposal(leaderMilliseconds: moment.wallMilliseconds, payload: .own(entries)).encoded()
    }

    /// True if a member lacks at most the entries of one election timeout.
    package func isCaughtUp(_ id: ReplicaID) -> Bool { isLeader && group.isCaughtUp(id, replica) }
}

/// Pending membership changes and leadership transfers, with the callers that wait for them.
struct PendingGroupChanges: Sendable {
    /// Tickets by context, until the log has accepted or refused the request.
    private var asked: [UInt64: Ticket] = [:]
    /// Tickets by index of the entry, until it is applied.
    private var underWay: [LogIndex: (term: Term, ticket: Ticket)] = [:]
    /// Contexts of transfers, which have no entry in the log.
    private var transfers: [UInt64] = []
    /// Last index of the log at each recent tick, oldest first. The list covers one election timeout.
    private var lastAtTicks: [LogIndex] = []

    /// True if no membership change is waiting in the log to be applied.
    var isEmpty: Bool { underWay.isEmpty }

    /// Notes a request, and returns its context.
    mutating func ask(_ ticket: Ticket, _ nextContext: inout UInt64, isTransfer: Bool = false) -> UInt64 {
        defer { nextContext += 1 }
        asked[nextContext] = ticket
        if isTransfer { transfers.append(nextContext) }
        return nextContext
    }

    /// Answers the caller of a refused request. Returns false if the context belongs to another proposal.
    mutating func refused(_ context: UInt64, _ refusal: Replica.Refusal, _ turn: inout CentreTurn) -> Bool {
        guard let ticket = asked.removeValue(forKey: context) else { return false }
        turn.effectsAfterCommit.append(.changed(ticket, .refused(refusal)))
        return true
    }

    /// Notes the entry of a membership change. Returns false if the context belongs to another proposal.
    mutating func proposed(_ context: UInt64, _ mark: LogPosition) -> Bool {
        guard let ticket = asked.removeValue(forKey: context) else { return false }
        underWay[mark.index] = (mark.term, ticket)
        return true
    }

    /// Answers the caller of a membership change whose entry is applied. Other entries are ignored.
    mutating func apply(_ mark: LogPosition, _ turn: inout CentreTurn) {
        guard let (term, ticket) = underWay.removeValue(forKey: mark.index) else { return }
        turn.effectsAfterCommit.append(.changed(ticket, term == mark.term ? .done(mark.index) : .indefinite))
    }

    /// - Parameter asksTransfer: true if this turn requests a transfer, which the replica has not begun yet.
    mutating func tick(_ replica: Replica, asksTransfer: Bool, _ turn: inout CentreTurn) {
        lastAtTicks.append(replica.lastMark.index)
        if lastAtTicks.count > replica.limits.electionTicks { lastAtTicks.removeFirst() }
        // The replica has ended the transfer by itself, so its caller still needs an answer.
        if replica.standing.role == .leader, replica.transferTarget == nil, !asksTransfer {
            endTransfers(.indefinite, &turn)
        }
    }

    func isCaughtUp(_ id: ReplicaID, _ replica: Replica) -> Bool {
        guard let oldest = lastAtTicks.first, let follower = replica.followers.first(where: { $0.id == id }),
            follower.mode == .replicate
        else { return false }
        return follower.match >= oldest
    }

    /// Answers the callers of changes whose entries are lost.
    mutating func endLost(where isLost: (LogPosition) -> Bool, _ turn: inout CentreTurn) {
        for (index, change) in underWay.sorted(by: { $0.key < $1.key })
        where isLost(LogPosition(index: index, term: change.term)) {
            underWay[index] = nil
            turn.effectsAfterCommit.append(.changed(change.ticket, .indefinite))
        }
    }

    private mutating func endTransfers(_ outcome: GroupOutcome, _ turn: inout CentreTurn) {
        for context in transfers {
            if let ticket = asked.removeValue(forKey: context) {
                turn.effectsAfterCommit.append(.changed(ticket, outcome))
            }
        }
        transfers = []
    }

    mutating func leadershipMoved(_ applied: LogIndex, _ turn: inout CentreTurn) {
        endTransfers(.done(applied), &turn)
        for context in asked.keys.sorted() {
            if let ticket = asked[context] { turn.effectsAfterCommit.append(.changed(ticket, .indefinite)) }
        }
        asked = [:]
    }
}

/// Decides how far to compact the Raft log. It measures the log in steps, each a fixed number of applied bytes.
struct LogCompactionPolicy: Sendable {
    /// Bytes of applied proposals in one step.
    private let step: Int
    private var bytes = 0
    /// Last applied index of each step, oldest first. The values survive a restart. Otherwise a node that restarts
    /// often would never compact its log.
    private var steps: [LogIndex]
    /// Last applied index that is on the disk. Later entries are applied again from the log after a restart.
    private var durable: LogIndex = 0
    private let stepsForAbsent: Int
    /// First index that each snapshot needs while it is made or sent.
    var held: Set<LogIndex> = []

    private static let stepsForFollowers = CentreTurnLimits.logBytesForFollowers / CentreTurnLimits.logBytes
    private static let stepsToLead = CentreTurnLimits.logBytesToLead / CentreTurnLimits.logBytes
    private static let stepsForSnapshots = CentreTurnLimits.logBytesForSnapshots / CentreTurnLimits.logBytes

    init(_ start: CentreStart.Log) {
        step = max(1, start.step)
        steps = start.steps
        stepsForAbsent = start.stepsForAbsent
    }

    mutating func add(_ cost: Int) { bytes += cost }

    /// Returns the last index before the newest `count` steps; 0 if the log has no older step.
    private func end(beforeLast count: Int) -> LogIndex {
        steps.count > count ? steps[steps.count - 1 - count] : 0
    }

    /// Returns the index up to which to compact the log now, or nil. A leader keeps the log for the slowest follower,
    /// up to a limit. A follower also keeps some, because it may lead next.
    ///
    /// - Parameter isWhole: true if all members are connected to this node.
    mutating func point(
        applied: LogIndex, durable: LogIndex, _ replica: Replica, isWhole: Bool
    ) -> LogIndex? {
        if bytes > step {
            bytes = 0
            steps.append(applied)
            if steps.count > Self.stepsForSnapshots { steps.removeFirst() }
        }
        guard durable > self.durable else { return nil }
        self.durable = durable
        var point = durable
        if replica.membership.members.count > 1 {
            let floor = end(beforeLast: Self.stepsForFollowers)
            let slowest = replica.compactionPoint(entriesMax: floor.distance(to: replica.releasedForApplyIndex))
            // The replica ignores offline followers, but the log is cheaper than a snapshot for them, too.
            let absent = replica.followers.map(\.match).min() ?? (isWhole ? slowest : 0)
            point = min(slowest, max(absent, end(beforeLast: stepsForAbsent)), end(beforeLast: Self.stepsToLead))
        }
        let base = replica.baseMark.index
        let oldest = steps.count < Self.stepsForSnapshots ? base : max(base, steps[0])
        // A snapshot from before `oldest` is replaced, so the log is no longer kept for it.
        held = held.filter { $0 >= oldest }
        point = min(point, durable, held.min() ?? point)
        return point > base ? point : nil
    }
}
