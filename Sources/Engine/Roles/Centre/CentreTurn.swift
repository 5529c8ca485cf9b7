package import Consensus
package import Basics
package import Records
package import Uplink
package import Vault
package import Wire

/// Identity of a territory's node, taken from its certificate alone.
package struct CentrePeer: Hashable, Sendable {
    /// The node's name (`kz-75-1`).
    package var name: String
    package var territory: String
    /// Digest of the public key; nil if keys are not compared.
    package var key: Digest?

    package init(name: String, territory: String, key: Digest? = nil) {
        self.name = name
        self.territory = territory
        self.key = key
    }
}

/// Operation that the centre appends to its own log, before it has a number, a timestamp and an index.
package enum OwnAct: Sendable {
    /// A correction, cancellation or resolution made at the centre. `Draft.record` names the record itself, not a
    /// document.
    case document(Draft)
    /// An action of a user or operator, for the audit log. The caller is answered when the entry is applied.
    case access(AccessEntry)
    /// A read of personal data that is complete but not shown yet (design, "National query").
    /// `ImmediateEffect.committed` releases the answer at commit, without waiting for the applier.
    case look(AccessEntry)
    /// Issues a token, assigns a seat, or records a start. The author number and the seat are assigned when the entry
    /// is applied.
    case control(ControlEntry)
}

/// Result of one operation of the centre.
package enum OwnOutcome: Hashable, Sendable {
    /// Committed and applied, with the address, the provisional number and the confirmed number.
    case document(at: LogAddress, provisional: Serial, confirmed: Serial)
    /// An access or control entry, committed and applied at this Raft index.
    case recorded(at: LogAddress, index: LogIndex)
    /// A node has a seat. `frontier` is the last index of its log.
    case seated(at: LogAddress, author: AuthorNumber, seat: UInt32)
    /// Refused when applied, for example because of a used token or an unknown record. Only the entry of the attempt
    /// exists.
    case refused(code: String, reason: String)
    /// This node lost leadership. The operation may or may not be in the log: check before retrying.
    case indefinite(reason: String)

    /// Code of a refusal of an entry that a voter could not decode. Nothing was proposed.
    package static let unreadable = "unreadable"
}

/// Data from which a query is answered.
package enum ReadScope: Sendable {
    /// Everything except the audit log. The leader has applied every write that was acknowledged, so such a query does
    /// not wait for the backlogs that territories are sending.
    case cards
    /// Also the audit log, whose entries are acknowledged at commit, before they are applied.
    case journal
}

/// Input of the centre's role. One turn receives all waiting inputs, in order of arrival.
package enum CentreInput: Sendable {
    case submit(Ticket, [OwnAct])
    /// A query that waits for no audit entry. `EffectAfterCommit.readable` answers it (Raft thesis §6.4).
    case read(Ticket, ReadScope = .journal)
    /// A territory's node has connected with a valid certificate. `pass` is 16 random bytes for this session.
    case linkUp(Session, CentrePeer, pass: [UInt8])
    case linkDown(Session)
    /// `digests` are the digests of a batch's entries, if they are computed already.
    case received(Session, UplinkMessage, digests: ChainDigests? = nil)
    /// Entries have arrived that the voters cannot read. `copyOf` is their author, or nil for the session's own log.
    case unreadable(Session, copyOf: AuthorNumber?, reason: String)
    /// Part of a message has arrived.
    case partialMessage(Session)
    /// Bytes that the socket of a session has sent so far, with the handshake. They count against the connection's cap.
    case traffic(Session, sent: Int)
    /// A batch of a log that arrived in a bundle, with verified digests. It is proposed like a batch from a connection
    /// and answered by `EffectAfterCommit.carried`. `previous` is the digest before its first entry. `downlinkTaken` is
    /// the downlink position that its node reported.
    case carried(Ticket, Batch, previous: Digest, downlinkTaken: DownlinkPosition)
    /// A report of received numbers that arrived in a bundle. `EffectAfterCommit.carried` answers.
    case carriedReport(Ticket, ReceivedNumbers)
    /// A message from another member of the group. The shell keeps those connections.
    case peer(RaftMessage)
    case electionTicks(Int)
    /// The log writes of this turn and all before it are durable.
    case stored(WriteToken)
    /// Progress of the applier within a transaction. A report can be lost.
    case progress(ApplyProgress)
    /// Results of the applier for entries of `CentreTurn.apply`, in the same order.
    case applied(CentreApplied)
    /// A batch has failed. The applier applies the entries before it, and then waits for `Centre.rejections`.
    case applyFailed(BatchRejection)
    case applierReported(ReplicaID, ApplierReport)
    /// Entries of the Raft log for a follower. Answers `ImmediateEffect.loadLog`.
    case loaded(to: ReplicaID, entries: [RaftEntry])
    /// Downlink items from `first` on. Answers `ImmediateEffect.readDownlink`.
    case downlinkRead(Session, first: DownlinkPosition, items: [[UInt8]])
    /// The chained digest after an entry, nil if the centre does not have the entry. Answers
    /// `ImmediateEffect.readDigest`.
    case digestRead(Session, author: AuthorNumber, index: EntryIndex, digest: Digest?)
    /// The last connection to this member is closed. Messages in flight may be lost.
    case unreachable(ReplicaID)
    /// Bytes of this member arrive. Passed to the replica.
    case reachable(ReplicaID)
    /// A node of the centre has connected, or the state of its store has changed.
    case greeted(ReplicaID, UpgradeState)
    /// Request to change the group's members, all steps as one change. `EffectAfterCommit.changed` answers it.
    /// The entries of `audit` share the Raft entry of the change, so the audit log has them exactly if it is made.
    case change(Ticket, [MembershipStep], plannedOn: Membership? = nil, audit: [ControlEntry] = [])
    /// Request to transfer leadership, by default to the follower with the longest log. `EffectAfterCommit.changed`
    /// answers it.
    case transfer(Ticket, to: ReplicaID?, plannedOn: Membership? = nil)
    /// The follower has a complete, verified snapshot at this head.
    case snapshotReady(to: ReplicaID, SnapshotHead)
    case snapshotFailed(to: ReplicaID)
    /// True retains the log while a snapshot is created or sent, starting at `from` or by default at the last applied
    /// entry. Holds for earlier snapshots remain. They survive a loss of leadership, because this node may lead again
    /// while a follower still fetches the snapshot. False releases all holds.
    case holdLog(Bool, from: LogIndex? = nil)
    /// This node's store has diverged, so it waits for the leader's snapshot. It retains its log, to continue from it
    /// after the snapshot.
    case awaitsCopy
    /// Request to delete the log up to this applied entry. The keys of data that were destroyed there no longer exist,
    /// so a new member must begin with a snapshot.
    case cutLog(through: LogIndex)
    /// Answers to `ImmediateEffect.reseat`: the new seat, or the reason for none.
    case reseated(Session, Reseated)
    case reseatRefused(Session, Refusal)
    /// Entries of a former log. Answers `ImmediateEffect.readFormer`.
    case formerRead(Session, Batch)
    /// Time of the clock of another node of the centre.
    case clockHeard(ReplicaID, wallMilliseconds: UInt64)
    /// Report of another node of the centre about itself: its worst obstacle to leading, and its applied index if it
    /// lags.
    case reported(ReplicaID, LeadershipObstacle?, laggingAt: LogIndex? = nil)
    /// Members whose derived tables differ from those of most voters (`StateComparison`).
    case strays([ReplicaID])
    /// The operator confirms this machine's clock against all other clocks.
    case clockTrusted
    /// The search index is complete. It was not at the start (`CentreStart.hasIndex`).
    case indexed
    /// Request to propose nothing new for two minutes. Only a leader follows it.
    case drain
    case tick
}

/// Result of a change of members or of a transfer of leadership.
package enum GroupOutcome: Hashable, Sendable {
    /// The change is applied at this index, or another node leads.
    case done(LogIndex)
    case refused(Replica.Refusal)
    /// Leadership changed during the request, or the target did not take over in time. Check before retrying.
    case indefinite
}

/// Result of a batch or a report that arrived in a bundle.
package enum BundledBatchOutcome: Hashable, Sendable {
    /// Committed and applied. This is the new frontier.
    case taken(Frontier)
    /// The report of received numbers is committed and applied.
    case reported
    /// The batch does not continue this frontier, usually because the connection or another bundle was faster.
    case repeated(Frontier)
    /// The bytes are invalid and will never be accepted.
    case rejected(String)
    /// This node does not lead, or lost leadership before the commit.
    case notNow
}

/// Seat of one node as the centre's store holds it.
package struct CentreSeat: Hashable, Sendable {
    package var author: AuthorNumber
    package var name: String
    package var territory: String
    package var seat: UInt32
    package var frontier: EntryIndex
    package var digest: Digest
    /// The latest session token and the one before. Empty before the first session token.
    package var pass: [UInt8]
    package var previousPass: [UInt8]
    /// True if the node has shown the latest session token. Then the previous session token is no longer valid.
    package var passUsed: Bool
    /// Last position of the territory's downlink, and the position up to which the node has acknowledged it.
    package var downlinkLast: DownlinkPosition
    package var downlinkTaken: DownlinkPosition
    /// Seat that replaces this one; nil if none does.
    package var successor: AuthorNumber?
    /// Highest index that the node has reported. Its log has at least that many entries.
    package var told: EntryIndex = 0
    /// Reason why the node is refused permanently; empty while it is admitted.
    package var closed: String
    /// Closure of the seat's office, as a `SeatClosure.sentence`; nil while the office is open.
    package var officeClosure: String?
    /// State of this author after a recovery of the centre with loss; nil without such a recovery.
    package var gathering: NumberRecovery?
    /// Bandwidth cap for the connection to this territory.
    package var cap = BandwidthCap.none
    /// Digest of the node's public key; nil before the log contains the key.
    package var key: Digest?

    /// True if no new confirmed number may be assigned until this node has sent its entries again.
    package var holdsNumbersBack: Bool { isAwaited && gathering?.isSkipped != true }

    package init(
        author: AuthorNumber, name: String, territory: String, seat: UInt32, frontier: EntryIndex, digest: Digest,
        pass: [UInt8] = [], previousPass: [UInt8] = [], passUsed: Bool = true, downlinkLast: DownlinkPosition = 0,
        downlinkTaken: DownlinkPosition = 0, closed: String = ""
    ) {
        self.closed = closed
        self.author = author
        self.name = name
        self.territory = territory
        self.seat = seat
        self.frontier = frontier
        self.digest = digest
        self.pass = pass
        self.previousPass = previousPass
        self.passUsed = passUsed
        self.downlinkLast = downlinkLast
        self.downlinkTaken = downlinkTaken
    }
}

extension [CentreSeat] {
    /// True from a recovery until the first report of a territory, unless operators have ended the wait.
    package var awaitsFirstReport: Bool {
        // A closed seat keeps its report of an earlier recovery.
        let recoveries = compactMap(\.gathering)
        let last = recoveries.map(\.generation).max()
        return contains(where: \.isAwaited) && !recoveries.contains { $0.generation == last && $0.told != nil }
    }

    /// Seats whose nodes have lost access. A node that continues under a new seat with the same key has not.
    package var closures: [ClosedSeat] {
        let open = filter(\.isInUse)
        return compactMap { seat in
            // The key of a new seat reaches the log after the seat does.
            let mayContinue = open.contains {
                $0.territory == seat.territory && ($0.key == nil ? seat.closed.isEmpty : $0.key == seat.key)
            }
            guard !seat.isInUse, !mayContinue else { return nil }
            let replaced = SeatClosure.node(territory: seat.territory, act: "a replacement").sentence
            return ClosedSeat(
                territory: seat.territory, author: seat.author.number, key: seat.key?.bytes ?? [],
                reason: seat.closed.isEmpty ? replaced : seat.closed)
        }
    }

    /// Seats that lists show and reports wait for: all that are in use, and the newest one of a territory that has none
    /// in use. Sorted by territory, and there the newest first.
    package var watched: [CentreSeat] {
        Dictionary(grouping: self, by: \.territory).sorted { $0.key < $1.key }.flatMap { _, seats in
            let newestFirst = seats.sorted { $0.author > $1.author }
            let inUse = newestFirst.filter(\.isInUse)
            return inUse.isEmpty ? Array(newestFirst.prefix(1)) : inUse
        }
    }

    /// Returns the seats whose logs an author continues, directly or through others, in ascending order.
    package func succeeded(by author: AuthorNumber) -> [CentreSeat] {
        var line: Set = [author]
        // A successor has a higher number than the seat that it replaces.
        let newestFirst = sorted { $0.author > $1.author }
        return newestFirst.filter { $0.successor.map(line.contains) ?? false && line.insert($0.author).inserted }
            .reversed()
    }
}

/// Recovery of the confirmed numbers of one author after the centre has lost data.
package struct NumberRecovery: Hashable, Sendable {
    package var generation: UInt32
    /// Last position of the territory's downlink, and last entry of the centre's own log, at the recovery.
    package var downlink: DownlinkPosition
    package var own: EntryIndex
    /// True if the recovery has skipped all numbers that can be lost. Other nodes then need not wait for this one.
    package var isSkipped = false
    /// Last entry for which the node had received a number; nil until the node has reported it.
    package var told: EntryIndex?
    /// True if an operator has decided not to wait for this node.
    package var isWaived: Bool

    package init(
        generation: UInt32, downlink: DownlinkPosition, own: EntryIndex, told: EntryIndex?, isWaived: Bool
    ) {
        self.generation = generation
        self.downlink = downlink
        self.own = own
        self.told = told
        self.isWaived = isWaived
    }
}

extension CentreSeat {
    /// True if no other seat has replaced this one, and its office is open.
    package var isInUse: Bool { successor == nil && closed.isEmpty }

    /// True if the office is closed, and the centre still accepts this log because its node has not acknowledged that.
    package var isClosing: Bool { isInUse && officeClosure != nil }

    /// True if only the closure of its office has ended this log, and no order has abandoned its entries. The centre
    /// can accept such a log again.
    package var isResumable: Bool { successor == nil && SeatClosure(closed)?.isResumable == true }

    /// True if an earlier program has closed this seat with its office, without waiting for the node's last entries.
    package var isCutOff: Bool { isResumable && SeatClosure(closed)?.ending == nil }

    /// True if an operator's argument identifies this seat, by its node's name or by its number in the territory.
    package func isCalled(_ word: String) -> Bool { word == name || word == String(seat) }

    /// True if the centre still waits for this node: for its report, or for the entries that the report names.
    package var isAwaited: Bool {
        guard let gathering, !gathering.isWaived, isInUse else { return false }
        return gathering.told.map { frontier < $0 } ?? true
    }
}

/// Results of the applier for entries of the Raft log.
package struct CentreApplied: Sendable {
    package struct One: Sendable {
        package var mark: LogPosition
        package var result: Result

        package init(mark: LogPosition, result: Result) {
            self.mark = mark
            self.result = result
        }
    }

    package enum Result: Sendable {
        /// A no-op, or a change of members.
        case nothing
        /// The author's frontier after the batch.
        case advanced(Frontier)
        /// The batch was applied before or does not continue the frontier, which is given. Nothing changed.
        case repeated(Frontier)
        /// The bytes do not match their digest or cannot be decoded or applied. The frontier is unchanged.
        case rejected(Frontier, reason: String)
        case own([OwnOutcome])
    }

    package var entries: [One]
    /// Seats that were created or changed, ascending by author.
    package var seats: [CentreSeat]
    /// Last serial of each of the centre's provisional series that changed.
    package var counters: [SerialCounter]
    /// Highest timestamp of the applied entries. The centre's next timestamp is later.
    package var stamp: Stamp
    /// Earliest pending deadline, such as the last day of a grace period; nil if there is none.
    package var nextDue: Day?
    /// Last applied index that survives a loss of power. The log may be compacted up to here.
    package var durable: LogIndex = 0
    /// State of the store after these entries.
    package var upgrade = UpgradeState.current

    package init(
        entries: [One], seats: [CentreSeat], counters: [SerialCounter], stamp: Stamp, nextDue: Day? = nil
    ) {
        self.nextDue = nextDue
        self.entries = entries
        self.seats = seats
        self.counters = counters
        self.stamp = stamp
    }
}

/// Decisions of one turn. The shell executes them in this order:
/// 1. `immediateEffects` can start at once.
/// 2. `persist` and `seats` are stored in one transaction.
/// 3. `effectsAfterCommit` are released, and `apply` goes to the applier, which runs concurrently.
/// 4. The next turn follows at once with the input `stored`. The results of the applier arrive later as `applied`.
package struct CentreTurn: Sendable {
    /// Writes of the Raft log, in order.
    package var persist: [LogWrite] = []
    /// Committed entries to apply, in order.
    package var apply: [Replica.CommittedRange] = []
    /// Seats with changed session tokens or downlink positions, stored in the same transaction.
    package var seats: [CentreSeat] = []
    package var effectsAfterCommit: [EffectAfterCommit] = []
    package var immediateEffects: [ImmediateEffect] = []
    /// False if the commit needs no sync, because the territory will report the same position again.
    package var isDurable = false
    /// Messages for the operator's log.
    package var remarks: [String] = []

    package var storesNothing: Bool { persist.isEmpty && seats.isEmpty }
}

extension CentreTurn {
    /// Effect that must wait until the turn is committed.
    package enum EffectAfterCommit: Sendable {
        case answer(Ticket, [OwnOutcome])
        /// The query of this ticket can be answered from the store, which has applied at least this index. Nil: no
        /// leader could confirm an index.
        case readable(Ticket, LogIndex?)
        /// The start entry of this leader is applied.
        case opened
        case send(Session, UplinkMessage)
        case changed(Ticket, GroupOutcome)
        case carried(Ticket, BundledBatchOutcome)
    }
}

extension CentreTurn {
    /// Effect that does not depend on the turn's commit.
    package enum ImmediateEffect: Sendable {
        case sendPeer(RaftMessage)
        /// Read downlink items from `first` on, as many as fit. `downlinkRead` returns them.
        case readDownlink(Session, territory: String, first: DownlinkPosition, maximumBytes: Int)
        case readDigest(Session, author: AuthorNumber, index: EntryIndex)
        case loadLog(Replica.Load)
        case snapshotNeeded(to: ReplicaID)
        /// Draw a random number from the range. `electionTicks` returns it.
        case drawElectionTicks(ClosedRange<Int>)
        /// The audited reads of this ticket are committed in this leader's term: show their answers.
        case committed(Ticket)
        /// A message about entries that are already applied and on a quorum, or about no entries.
        case send(Session, UplinkMessage)
        /// Work on this entry that can start on another core before the commit. The order of the entries must be kept.
        case prepare(LogPosition, payload: [UInt8])
        /// Assign a new seat to this node, because its log cannot continue. `reseated` or `reseatRefused` answers.
        case reseat(Session, CentrePeer, Reseat)
        /// Bind the seat, which has no key yet, to the key of the node that was just admitted.
        case certify(AuthorNumber, name: String, key: Digest)
        /// Read entries of a former log after the requested one. `formerRead` returns them.
        case readFormer(Session, FormerLogRequest)
        /// A territory's national query, with the identity from the session's certificate. `CentreNode` answers on the
        /// session.
        case question(Session, CentrePeer, number: UInt64, bytes: [UInt8])
        case close(Session, reason: String)
        /// A message from another node of the centre was refused. It changed nothing.
        case refusedPeer(ReplicaID, reason: String)
        /// The centre refuses this log from the entry `first` on.
        case logRefused(AuthorNumber, first: EntryIndex, reason: String)
        case became(Replica.RoleStatus)
        case membership(Membership)
        /// The node must stop, because its own data are damaged.
        case damaged(Replica.Damage)
    }
}

/// Contact with a territory's node since this process started. It is not stored.
package struct CentreContact: Hashable, Sendable {
    package var isConnected: Bool
    /// Time of the last message, by the centre's clock.
    package var heardMilliseconds: UInt64
    /// Time at which the present connection was admitted, by the centre's clock. Nil without a connection.
    package var connectedMilliseconds: UInt64?
    /// Last entry of its log, by its last report on this connection. Nil before the first report.
    package private(set) var last: EntryIndex?
    /// Time of its last report that nothing was left to send, by the centre's wall clock.
    package private(set) var completeMilliseconds: UInt64?
    /// True if it was restored and may still add earlier entries with their old timestamps, by its last report.
    package private(set) var isRestoring = false
    /// True if it registers nothing more because its office is closed, by its last report.
    package var hasStopped = false
    package private(set) var watch = BacklogWatch()
    /// Why its last session was refused; nil while it is admitted.
    package var refusal: Refusal?
    /// Time at which the centre last refused a copy of this node while the node was connected.
    package var copyMilliseconds: UInt64?

    /// Notes the number of entries that the node still had to send when the centre held its log up to `frontier`.
    package mutating func report(
        backlog: UInt64?, isRestoring: Bool = false, after frontier: EntryIndex, cap: BandwidthCap = .none,
        _ moment: Moment
    ) {
        last = backlog.map { frontier + $0 }
        // A hello has no backlog and says nothing about a restore.
        guard let backlog else { return }
        self.isRestoring = isRestoring
        watch.note(
            backlog: backlog, frontier: frontier, cap: cap, now: moment.steadyMilliseconds,
            wallMilliseconds: moment.wallMilliseconds)
        if backlog == 0, !isRestoring { completeMilliseconds = moment.wallMilliseconds }
    }

    /// Returns true if the node has stopped for the closure of its office, and the centre has its last entry.
    package func acknowledgesClosure(of seat: CentreSeat) -> Bool {
        seat.isClosing && hasStopped && !isRestoring && last == seat.frontier
    }

    /// Returns the number of entries that the node still has to send, now that the centre holds its log up to
    /// `frontier`. Nil if that is not known: the node is not connected, or has not reported yet.
    package func backlog(at frontier: EntryIndex) -> UInt64? {
        guard isConnected, let last else { return nil }
        return last - min(last, frontier)
    }
}

extension CentreContact {
    /// Creates a follower's copy of the leader's contact, with only the values that decide completeness.
    package init(isConnected: Bool, last: EntryIndex?, completeMilliseconds: UInt64?, isRestoring: Bool) {
        self.init(isConnected: isConnected, heardMilliseconds: 0, refusal: nil)
        self.last = last
        self.completeMilliseconds = completeMilliseconds
        self.isRestoring = isRestoring
    }
}
