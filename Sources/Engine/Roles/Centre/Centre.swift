package import Consensus
import Basics
package import Records
import Uplink
import Vault
import Wire

/// State machine of one centre node: its Raft replica, the centre's ends of all uplinks, and the order of their steps.
///
/// 1. A checked batch waits in `queue` until the appliers have little work left (`ApplyPace`, `VoterLag`). Another
///    thread prepares a proposed batch for the applier.
/// 2. A committed entry is applied. Only then does the territory receive the new frontier, and a caller the result of
///    an operation.
/// 3. A read without personal data is answered at an index that a quorum has confirmed.
/// 4. A territory's downlink continues after the position that its node reports.
/// 5. A grace period expires through a proposal with the leader's time, never by a replica's own clock. So all voters
///    agree.
/// 6. A new leader proposes its start entry, which names its salt, before any operation.
/// 7. After an upgrade, only a member whose store counts leads (`UpgradeWatch`).
///
/// The type holds no rows of the store. `CentreInput.applied` reports what the applier did.
package struct Centre: Sendable {
    package let cluster: [UInt8]
    package internal(set) var replica: Replica
    package internal(set) var seats: CentreSeats
    package internal(set) var applied: LogIndex
    package internal(set) var refusedMessages: UInt64 = 0
    package internal(set) var rejections: RejectionLog

    var links = TerritoryLinks()
    var queue = BatchQueue()
    /// Committed entries that no turn has handed out to be applied yet.
    var committedEntries: [Replica.CommittedRange] = []
    var underWay = InFlightProposals()
    var pace: ApplyPace
    var ownLag = OwnLag()
    var voterLag = VoterLag()
    var appliers = ApplierWatch()
    var candidacy = Candidacy()
    /// Time at which this replica last led, in monotonic milliseconds.
    var leadLostAt: UInt64 = 0
    var reads = LeadershipReads()
    /// Hellos that wait until earlier batches of the same log are applied.
    var heldHellos: [HeldHello] = []
    var ownActs: OwnActBatcher
    var clock = ClockWatch()
    var nextContext: UInt64 = 1
    var group = PendingGroupChanges()
    var upgrades: UpgradeWatch
    /// Monotonic time at which the drain ends; nil without a drain.
    var drainEnd: UInt64?
    var handover = LeadershipHandover()
    var cutting: LogCompactionPolicy
    var isStarting = true
    /// False until the search index is complete.
    private(set) var hasIndex: Bool
    /// Last result of `checkFitnessToLead`.
    private var mayLead = true
    let startEntry: ControlEntry
    var lead = LeadershipPhase.none
    /// Last index of the log when this replica became leader. Until it is applied, this replica does not know the last
    /// number or timestamp, and proposes no operations.
    var lastBeforeLead: LogIndex = 0
    /// Earliest pending deadline, which expires after this day; nil if there is none.
    var nextDue: Day?
    var isTimeProposed = false
    let doesOwnWork: Bool
    /// Reports of received numbers, to be proposed in this turn.
    var numberReports: [(session: Session, told: ReceivedNumbers)] = []

    /// Throws if the stored log is inconsistent. The node must not run on such a log.
    package init(_ start: CentreStart) throws(Replica.Damage) {
        cluster = start.cluster
        let replica = try Replica(id: start.replica, limits: start.limits, stored: start.stored)
        self.replica = replica
        seats = CentreSeats(start.seats)
        applied = start.stored.applied
        ownActs = OwnActBatcher(stamp: start.stamp, counters: start.counters)
        startEntry = start.opening
        nextDue = start.nextDue
        doesOwnWork = start.doesOwnWork
        hasIndex = start.hasIndex
        pace = start.pace
        rejections = start.rejections
        cutting = LogCompactionPolicy(start.log)
        upgrades = UpgradeWatch(own: start.upgrade, waitsForAbsentVoters: start.waitsForAbsentVoters)
    }

    package var standing: Replica.RoleStatus { replica.standing }

    package var contacts: [AuthorNumber: CentreContact] { links.contacts }

    package var downlinksTaken: [AuthorNumber: DownlinkPosition] { seats.downlinksTaken }

    /// Term in which this replica leads and has applied every entry of earlier terms; nil otherwise.
    package var openTerm: Term? { if case .ready(let term) = lead { term } else { nil } }

    /// Reason why this node must not lead now; nil if its clock is trusted.
    package var clockFault: String? { clock.fault }

    /// Returns how far this node's clock is ahead of the other members' clocks; nil if no other clock is known.
    package func clockAhead(_ moment: Moment) -> Int64? { clock.ahead(moment) }

    package var isLeader: Bool { replica.standing.role == .leader }

    /// Processes all waiting inputs. One call is one turn.
    package mutating func step(_ inputs: [CentreInput], moment: Moment) -> CentreTurn {
        var turn = CentreTurn()
        var events: [Replica.Event] = []
        if isStarting {
            isStarting = false
            judgeClock(&turn, moment)
            checkFitnessToLead(&events, moment)
            // A sole voter wins every election, so it does not wait for a timeout.
            if replica.membership.isSoleVoter(replica.id) { events.append(.campaign) }
        }
        proposeStart(&events, moment)
        for input in inputs { take(input, &events, &turn, moment) }
        checkFitnessToLead(&events, moment)
        proposeStart(&events, moment)
        proposeActs(&events, &turn, moment)
        validateHeldHellos(&turn)
        if isCurrentLeader {
            reads.request(&events, context: &nextContext)
        } else if !isLeader {
            reads.refuseWaiting(isLedElsewhere: standing.leader != nil, &turn, moment)
        }
        proposeNumberReports(&events, moment)
        proposeRejection(&events, moment)
        yieldToFasterVoter(&events)
        proposeQueued(&events, &turn, moment)
        let effects = replica.step(events)
        for case .persist(let write) in effects { rejections.note(write) }
        rejections.commit(through: replica.commitIndex)
        for effect in effects { perform(effect, &turn, moment) }
        endLost(&turn, moment)
        handOut(&turn, inputs)
        return turn
    }

    private mutating func take(
        _ input: CentreInput, _ events: inout [Replica.Event], _ turn: inout CentreTurn, _ moment: Moment
    ) {
        switch input {
        case .submit(let ticket, let acts):
            guard isLeader else { return turn.answer(ticket, .notLeading, acts: acts.count) }
            ownActs.hold(ticket, acts)
        case .read(let ticket, let scope):
            reads.add(.ticket(ticket, scope, since: moment.steadyMilliseconds))
        case .linkUp(let session, let peer, let pass):
            let receiver = UplinkReceiver(
                cluster: cluster, territory: peer.territory, now: moment.steadyMilliseconds)
            let carrier = LogDeliverySession(openedAt: moment.steadyMilliseconds)
            links.open(session, TerritorySession(peer: peer, receiver: receiver, pass: pass, carrier: carrier))
            queue.open(session)
        case .linkDown(let session):
            drop(session, keepingBatches: true)
        case .received(let session, let message, let digests):
            with(session, &turn, moment) { receiver in
                receiver.received(message, digests: digests, now: moment.steadyMilliseconds)
            }
        case .unreadable(let session, let copy, let reason): refuseUnreadable(session, copyOf: copy, reason, &turn)
        case .traffic(let session, let sent): with(session, &turn, moment) { $0.count(sent: sent) }
        case .partialMessage(let session):
            with(session, &turn, moment) { receiver in
                receiver.partialMessage(now: moment.steadyMilliseconds)
                return []
            }
        case .carried(let ticket, let batch, let previous, let downlinkTaken):
            let outcome = isCurrentLeader ? seats.judge(carried: batch, downlinkTaken: downlinkTaken, &turn) : .notNow
            guard let outcome else { return queue.add(batch, previous: previous, for: ticket) }
            turn.effectsAfterCommit.append(.carried(ticket, outcome))
        case .carriedReport(let ticket, let told):
            guard isCurrentLeader, !isDraining else { return turn.effectsAfterCommit.append(.carried(ticket, .notNow)) }
            propose(.told(told), from: .carried(ticket), &events, moment)
        case .peer(let message):
            takePeer(message, &events, &turn)
        case .unreachable, .reachable, .greeted, .change, .transfer, .snapshotReady, .snapshotFailed, .holdLog,
            .awaitsCopy, .cutLog, .reported, .strays, .electionTicks, .applierReported, .applyFailed:
            takeGroup(input, &events, &turn, moment)
        case .stored(let token):
            events.append(.stored(token))
        case .progress(let progress): take(progress)
        case .applied(let result):
            take(result, &events, &turn, moment)
        case .loaded(let peer, let entries):
            events.append(.loaded(to: peer, entries: entries))
        case .downlinkRead(let session, let first, let items):
            with(session, &turn, moment) {
                $0.downlinkRead(first: first, items: items, now: moment.steadyMilliseconds)
            }
        case .digestRead(let session, let author, let index, let digest):
            confirmLeadership(
                for: ComparedHello(session: session, author: author, index: index, digest: digest, isRead: true))
        case .reseated, .reseatRefused, .formerRead:
            handleReseatInput(input, &turn, moment)
        case .clockHeard(let peer, let wall):
            clock.heard(wall, from: peer.number, moment)
            judgeClock(&turn, moment)
        case .clockTrusted:
            clock.trust(moment)
            turn.remarks.append("an operator has confirmed this machine's clock")
        case .indexed: hasIndex = true
        case .drain: beginDrain(&turn, moment)
        case .tick:
            tick(&events, &turn, moment)
        }
    }

    private mutating func tick(_ events: inout [Replica.Event], _ turn: inout CentreTurn, _ moment: Moment) {
        judgeClock(&turn, moment)
        deferCandidacy(&events)
        events.append(.tick)
        ownLag.tick(committed: replica.commitIndex, applied: applied)
        voterLag.tick(replica)
        retryHeldLogs(&turn)
        endDrainIfDue(&turn, moment)
        proposeTime(&events, moment)
        let asksTransfer = events.contains { if case .transfer = $0 { true } else { false } }
        group.tick(replica, asksTransfer: asksTransfer, &turn)
        for session in links.sessions {
            with(session, &turn, moment) {
                $0.tick(now: moment.steadyMilliseconds, wallMilliseconds: moment.wallMilliseconds)
            }
            sendLogs(to: session, &turn, moment)
        }
    }

    private mutating func judgeClock(_ turn: inout CentreTurn, _ moment: Moment) {
        if let remark = clock.judge(last: ownActs.stamp.milliseconds, moment) { turn.remarks.append(remark) }
    }

    // MARK: Leader preference

    /// Obstacles to leading, of this node and of the connected ones. A node without any is absent.
    package var leadObstacles: [ReplicaID: LeadershipObstacle] { handover.obstacles }

    /// Transfers leadership to a healthier voter, and tells the replica whether it may lead. Only a wrong clock and an
    /// upgrade forbid leading. With another obstacle, this node can still be the best leader that the group has.
    private mutating func checkFitnessToLead(_ events: inout [Replica.Event], _ moment: Moment) {
        let may = clock.fault == nil && upgrades.allowsLeading(replica, hasLongerLog: candidacy.hasLongerLog)
        let obstacle = LeadershipObstacle(upgrade: upgrade, hasWrongClock: clock.fault != nil, lacksIndex: !hasIndex)
        handover.note(obstacle, of: replica.id)
        if let heir, !may && mayLead || handover.beginAttempt(at: moment.steadyMilliseconds) {
            events.append(.transfer(context: nextContext, to: heir))
            nextContext += 1
        }
        if may != mayLead { events.append(.mayLead(may)) }
        mayLead = may
    }

    /// Voter that should lead in place of this node; nil if there is none.
    private var heir: ReplicaID? {
        guard isLeader, replica.transferTarget == nil, leadObstacles[replica.id] != nil else { return nil }
        return handover.heir(of: replica.id, among: replica.membership.voters.filter(isCaughtUp))
    }
}

/// Progress of the start entry that a new leader appends before any operation.
enum LeadershipPhase: Hashable, Sendable {
    /// This replica does not lead.
    case none
    /// This replica leads. Its start entry is not proposed yet, so all operations wait.
    case beforeStart(Term)
    case startProposed(Term)
    case ready(Term)

    var term: Term? {
        switch self {
        case .none: nil
        case .beforeStart(let term), .startProposed(let term), .ready(let term): term
        }
    }

    var isReady: Bool { if case .ready = self { true } else { false } }
}

/// Hello that waits until earlier entries of the same log, up to `through`, are applied.
struct HeldHello: Sendable {
    var session: Session
    var hello: Hello
    var through: EntryIndex
}
