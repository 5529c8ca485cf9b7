/// Elections (§3.4, §3.6.1), with pre-vote (§9.6) and check-quorum (§6.2):
///
/// 1. A follower whose election timeout expires sends pre-votes, which change nothing. It raises its term only if a
///    quorum grants them. So a member that was cut off does not return with a higher term.
/// 2. A sole voter asks no other member.
/// 3. A candidate votes for itself and requests the votes of others, both only after its term and vote are stored.
/// 4. A voter gives one vote per term, to a candidate whose log is at least as up to date as its own. The vote is
///    stored before it is sent.
/// 5. A leader that has not heard from a quorum for one election timeout steps down.
/// 6. A member that the newest membership removes as a voter can still become a candidate while that membership is
///    uncommitted and the committed one has it as a voter. It may be the only member with the entry that ends the joint
///    phase (§4.2.2).
/// 7. A replica without a membership (an empty disk) neither votes nor becomes a candidate.
/// 8. If a follower loses its last connection to the leader, the minimum election timeout counts as expired. A process
///    that ends closes its connections at once, and only a failed machine is detected by silence. The random remainder
///    of the timeout still separates candidates. Any message from the leader restarts the timeout, and voters with a
///    connection to the leader refuse the pre-vote.
/// 9. On a slow link, heartbeats and their responses wait behind a long append. So bytes received from a member count
///    in rule 5, and bytes from the leader restart the timeout, but only for `ReplicaLimits.messageTicks` after its
///    last message. They never count for a vote, a commit or a read.
extension Replica {
    mutating func tick() {
        if leading != nil {
            tickAsLeader()
            return
        }
        electionElapsed += 1
        // A member that must not lead starts no election, but must not name a silent leader for ever.
        if !mayLead, leader != nil, electionElapsed >= electionTicks { return follow(nil, in: term) }
        let alone = membership.isSoleVoter(id) && role == .follower
        if alone || electionElapsed >= electionTicks, !awaitsOwnVote {
            campaign()
        }
    }

    /// Rule 8.
    mutating func lostConnection(to peer: ReplicaID) {
        guard role == .follower, leader == peer else { return }
        electionElapsed = max(electionElapsed, limits.electionTicks)
    }

    /// Rule 9.
    mutating func reachable(_ peer: ReplicaID) {
        if let place = leading?.place(of: peer) {
            leading?.followers[place].isReachable = true
        } else if role == .follower, leader == peer, ticksOfLongMessage < limits.messageTicks {
            ticksOfLongMessage += electionElapsed
            electionElapsed = 0
        }
    }

    /// True while a candidate with a slow disk waits for its own vote. Another election would only add a write before
    /// it.
    private var awaitsOwnVote: Bool { deferredEffects.contains { $0.action == .ownVote(term) } }

    private mutating func tickAsLeader() {
        leading?.ticksSinceHeartbeat += 1
        leading?.ticksSinceQuorumCheck += 1
        if let leading, leading.ticksSinceQuorumCheck >= limits.electionTicks {
            guard isQuorumActive else {
                return follow(nil, in: term)
            }
            self.leading?.ticksSinceQuorumCheck = 0
            for place in leading.followers.indices {
                self.leading?.followers[place].beginPeriod(limits)
            }
        }
        tickTransfer()
        if let leading, leading.ticksSinceHeartbeat >= limits.heartbeatTicks {
            self.leading?.ticksSinceHeartbeat = 0
            sendHeartbeats()
        }
    }

    var isQuorumActive: Bool {
        guard let leading else { return false }
        return Quorum.holds(membership) { member in
            member == id || leading.followers.contains { $0.id == member && $0.countsForQuorum(limits) }
        }
    }

    // MARK: - Candidacy

    /// Starts an election with the pre-vote.
    mutating func campaign() {
        guard canBeCandidate, leading == nil else { return }
        if membership.isSoleVoter(id) {
            startElection(transfer: false)
            return
        }
        follow(nil, in: term)
        var ballot = Ballot()
        ballot.count(id, granted: true)
        role = .preCandidate(ballot)
        for peer in otherVoters {
            sendOnceStored(.requestPreVote(last: log.lastMark), to: peer)
        }
    }

    /// Rule 6.
    var canBeCandidate: Bool {
        guard mayLead else { return false }
        return membership.isVoter(id)
            || memberships.newest.index > commit && memberships.membership(at: commit).isVoter(id)
    }

    /// Rule 3.
    mutating func startElection(transfer: Bool) {
        follow(nil, in: term.next)
        vote = id
        role = .candidate(Ballot())
        deferUntilStored(.ownVote(term))
        for peer in otherVoters {
            sendOnceStored(.requestVote(last: log.lastMark, transfer: transfer), to: peer)
        }
    }

    private var otherVoters: [ReplicaID] { membership.members.filter { $0 != id && membership.isVoter($0) } }

    // MARK: - Pre-vote

    mutating func answerPreVote(to message: RaftMessage, last: LogPosition) {
        // A leader that asks for votes has stepped down, although bytes of its last long message may still arrive.
        if message.from == leader, message.term >= term, ticksOfLongMessage > 0 {
            ticksOfLongMessage = limits.messageTicks
            lostConnection(to: message.from)
        }
        guard !membership.isEmpty, !hasActiveLeader else { return }
        if memberships.membership(at: commit).isRetired(message.from) {
            return drop(message, .retiredSender)
        }
        let granted = message.term >= term && isUpToDate(last)
        let answer = RaftMessage.Body.preVote(granted: granted)
        deferUntilStored(
            .send(RaftMessage(from: id, to: message.from, term: granted ? message.term.next : term, body: answer)))
    }

    mutating func countPreVote(_ message: RaftMessage, granted: Bool) {
        if !granted, message.term > term {
            return follow(nil, in: message.term)
        }
        guard case .preCandidate(var ballot) = role, !granted || message.term == term.next else { return }
        ballot.count(message.from, granted: granted)
        role = .preCandidate(ballot)
        switch ballot.outcome(membership) {
        case .won: startElection(transfer: false)
        case .lost: follow(nil, in: term)
        case .pending: break
        }
    }

    // MARK: - Vote

    /// Rule 4. A follower that knows the leader of this term has no vote left in it.
    mutating func answerVote(to message: RaftMessage, last: LogPosition) {
        guard !membership.isEmpty else { return }
        let free = vote == message.from || (vote == nil && leader == nil)
        guard free, isUpToDate(last) else {
            return sendOnceStored(.vote(granted: false), to: message.from)
        }
        if vote != message.from {
            vote = message.from
            unwritten.hardState = true
        }
        electionElapsed = 0
        sendOnceStored(.vote(granted: true), to: message.from)
    }

    private func isUpToDate(_ last: LogPosition) -> Bool {
        last.isAtLeastAsUpToDate(as: log.lastMark)
    }

    mutating func countVote(from voter: ReplicaID, granted: Bool, in votedTerm: Term) {
        guard votedTerm == term, case .candidate(var ballot) = role else { return }
        ballot.count(voter, granted: granted)
        role = .candidate(ballot)
        switch ballot.outcome(membership) {
        case .won: lead()
        case .lost: follow(nil, in: term)
        case .pending: break
        }
    }

    /// Becomes the leader and appends a no-op in the new term. Its commit also commits the entries of earlier terms
    /// (§3.6.2, §6.4).
    private mutating func lead() {
        role = .leader
        leader = id
        leading = Leadership(firstOfTerm: log.last.next)
        membershipChanged()
        append(RaftEntry(index: log.last.next, term: term, payload: .nothing))
        sendHeartbeats()
        advanceCommit()
    }
}
