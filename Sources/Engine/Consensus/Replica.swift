/// Member of a Raft group as a state machine: `step(events) -> [effect]`. It uses no clock, random source, disk or
/// network, so the same events give the same effects in every process.
///
/// Comments cite sections of D. Ongaro's thesis, *Consensus: Bridging Theory and Practice*.
package struct Replica: Sendable {
    enum Role: Hashable, Sendable {
        /// Follows a leader or waits for one. → `preCandidate` after the election timeout; → `candidate` if the leader
        /// transfers leadership.
        case follower
        /// Asks the voters if they would vote for it, without a change of its term. → `candidate`, → `follower`.
        case preCandidate(Ballot)
        /// Requests votes in a new term. → `leader`, → `follower`, → `preCandidate` after the election timeout.
        case candidate(Ballot)
        /// Leads its term; `leading` is set. → `follower`.
        case leader
        /// Has detected the loss of its own data. It sends nothing more.
        case damaged
    }

    package let id: ReplicaID
    package let limits: ReplicaLimits

    /// Current term. It is durable once the write that contains it is stored; see `deferredEffects`.
    private(set) var term: Term
    var vote: ReplicaID?
    var log: RaftLog
    var memberships: MembershipHistory

    var role = Role.follower
    /// State of a leader. Set only while `role` is `leader`.
    var leading: Leadership?
    /// Leader of the current term, if known.
    var leader: ReplicaID?
    var electionElapsed = 0
    /// Ticks since the last message of the leader that do not count for the election timeout (rule 9 of elections).
    var ticksOfLongMessage = 0
    /// Current randomised election timeout, in ticks.
    var electionTicks: Int

    /// Highest index that is known to be committed (§3.5).
    var commit: LogIndex
    /// Last index up to which this log is known to equal the leader's. Only an append of this term, received in this
    /// run, can raise it.
    var proven: LogIndex = 0
    /// Last index that is durable on this disk.
    var stable: LogIndex
    /// Last index that was released for applying.
    var releasedForApply: LogIndex

    /// Changes of this step that are not yet part of a write.
    var unwritten = Unwritten()
    var writesInFlight: [WriteInFlight] = []
    var lastToken: WriteToken = 0
    var storedToken: WriteToken = 0
    /// Value of the last `Event.mayLead`.
    private(set) var mayLead = true
    /// Write that contains the current term and vote.
    var hardStateToken: WriteToken = 0
    /// Effects that must wait for a write, in order.
    var deferredEffects: [DeferredEffect] = []

    var effects: [Effect] = []
    private var reportedStatus: RoleStatus?
    private var reportedMembership: Membership?

    /// Throws if the stored state is inconsistent. The node must not run on it.
    package init(id: ReplicaID, limits: ReplicaLimits, stored: StoredState) throws(Damage) {
        limits.check()
        try stored.check()
        self.id = id
        self.limits = limits
        term = stored.hardState.term
        vote = stored.hardState.vote
        log = RaftLog(base: stored.base.mark, last: stored.last, runs: stored.terms)
        memberships = MembershipHistory(base: stored.base, later: stored.memberships)
        electionTicks = 2 * limits.electionTicks - 1
        commit = stored.applied
        stable = stored.last
        releasedForApply = stored.applied
        drawElectionTicks()
    }

    /// Membership in force: the newest in the log, committed or not (§4.1).
    package var membership: Membership { memberships.newest.membership }

    package var standing: RoleStatus {
        let role: RoleStatus.Role =
            switch self.role {
            case .follower: .follower
            case .preCandidate: .preCandidate
            case .candidate: .candidate
            case .leader: .leader
            case .damaged: .damaged
            }
        return RoleStatus(role: role, term: term, leader: leader)
    }

    /// Processes all events of one event-loop iteration, in order, and returns the effects. All changes are emitted as
    /// one write, and each follower gets one message. So an iteration with a thousand proposals costs one transaction
    /// and one message.
    package mutating func step(_ events: [Event]) -> [Effect] {
        for event in events {
            handle(event)
        }
        settle()
        defer { effects.removeAll() }
        return effects
    }

    private mutating func handle(_ event: Event) {
        if case .damaged = role { return }
        switch event {
        case .tick: tick()
        case .electionTicks(let ticks): electionTicks = max(ticks, limits.electionTicks)
        case .received(let message): receive(message)
        case .stored(let token): stored(token)
        case .propose(let context, let payloads): propose(context: context, payloads: payloads)
        case .change(let context, _, let planned?, _) where isOutdated(planned),
            .transfer(let context, _, let planned?) where isOutdated(planned):
            effects.append(.refused(context: context, .outdatedPlan))
        case .change(let context, let steps, _, let proposal):
            change(context: context, steps: steps, proposal: proposal)
        case .transfer(let context, let target, _): transfer(context: context, to: target)
        case .read(let context): read(context: context)
        case .loaded(let to, let entries): loaded(to: to, entries: entries)
        case .snapshotReady(let to, let head): snapshotReady(to: to, head: head)
        case .snapshotFailed(let to): snapshotFailed(to: to)
        case .unreachable(let peer): unreachable(peer)
        case .reachable(let peer): reachable(peer)
        case .compact(let index): compact(through: index)
        case .campaign: campaign()
        case .mayLead(let may): setMayLead(may)
        }
    }

    /// Converts the changes into effects. A stored write can release an effect that changes more, such as a sole
    /// voter's own vote, hence the loop.
    private mutating func settle() {
        repeat {
            write()
            releaseDeferredEffects()
        } while unwritten.isDirty
        beginReads()
        replicate()
        releaseCommitted()
        log.shrinkCache(to: limits.cacheCost, through: min(stable, releasedForApply))
        if reportedStatus != standing {
            reportedStatus = standing
            effects.append(.became(standing))
        }
        if reportedMembership != membership {
            reportedMembership = membership
            effects.append(.membership(membership))
        }
    }

    /// Releases entries for applying, once each and in order (§3.5). They must be committed, and also stored here,
    /// because the host may read them from its log.
    private mutating func releaseCommitted() {
        let last = min(commit, stable)
        guard last > releasedForApply else { return }
        let first = releasedForApply.next
        releasedForApply = last
        let entries = log.cache.slice(from: first, through: last) ?? []
        effects.append(.apply(CommittedRange(first: first, last: last, entries: entries)))
    }

    private mutating func setMayLead(_ may: Bool) {
        mayLead = may
        if !may { giveUpLeadership() }
    }

    // MARK: - Term

    /// Enters a term that is not lower, and forgets the vote if the term is higher (§3.3).
    mutating func enter(_ newTerm: Term) {
        precondition(newTerm >= term, "terms only rise")
        guard newTerm > term else { return }
        term = newTerm
        vote = nil
        proven = 0
        unwritten.hardState = true
    }

    /// Becomes a follower in `newTerm`, of `leader` or of a leader that is still unknown. A leader that steps down
    /// refuses its pending reads.
    mutating func follow(_ leader: ReplicaID?, in newTerm: Term) {
        enter(newTerm)
        role = .follower
        if let leading {
            self.leading = nil
            for context in leading.reads.all {
                effects.append(.refused(context: context, .notLeader(leader: leader)))
            }
        }
        self.leader = leader
        electionElapsed = 0
        ticksOfLongMessage = 0
        drawElectionTicks()
    }

    /// Requests a new election timeout. The host draws it at random, so that two members seldom become candidates at
    /// once (§3.4).
    mutating func drawElectionTicks() {
        effects.append(.drawElectionTicks(limits.electionTicks...2 * limits.electionTicks - 1))
    }

    /// Stops this replica permanently after a loss of data.
    mutating func fail(_ damage: Damage) {
        follow(nil, in: term)
        role = .damaged
        deferredEffects.removeAll()
        effects.append(.damaged(damage))
    }
}
