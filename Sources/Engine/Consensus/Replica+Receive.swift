/// Checks that every message must pass (§3.3):
///
/// 1. A message for another replica, or with an impossible term, changes nothing.
/// 2. Pre-votes belong to no term and change none.
/// 3. A request for a vote is ignored while a leader is active, unless that leader transfers leadership. So a member
///    that was cut off or removed cannot depose the leader (§4.2.3).
/// 4. A message of a higher term makes the replica a follower in that term. The leader of a lower term is notified of
///    the higher one. Other messages of lower terms are dropped.
extension Replica {
    mutating func receive(_ message: RaftMessage) {
        guard message.to == id, message.from != id else {
            return drop(message, .notForMe)
        }
        guard message.term.number <= term.number + limits.termJump else {
            return drop(message, .impossibleTerm)
        }
        switch message.body {
        case .requestPreVote(let last): return answerPreVote(to: message, last: last)
        case .preVote(let granted): return countPreVote(message, granted: granted)
        default: break
        }
        if message.term > term {
            guard admits(message) else { return }
            follow(message.body.isFromLeader ? message.from : nil, in: message.term)
        } else if message.term < term {
            if message.body.isFromLeader {
                sendOnceStored(.staleTerm, to: message.from)
            }
            return
        }
        if message.body.isFromLeader, !accepts(leader: message) { return }
        dispatch(message)
    }

    private mutating func admits(_ message: RaftMessage) -> Bool {
        guard case .requestVote(_, let transfer) = message.body else { return true }
        if memberships.membership(at: commit).isRetired(message.from) {
            drop(message, .retiredSender)
            return false
        }
        return transfer || !hasActiveLeader
    }

    /// True if a leader has sent a message within the minimum election timeout. Always true at the leader itself.
    package var hasActiveLeader: Bool {
        switch role {
        case .leader: true
        case .follower: leader != nil && electionElapsed < limits.electionTicks
        case .preCandidate, .candidate, .damaged: false
        }
    }

    /// Accepts the sender as the leader of this term, which has only one (§3.2). Also checks that this log still has
    /// what the leader says it acknowledged.
    private mutating func accepts(leader message: RaftMessage) -> Bool {
        if case .leader = role {
            drop(message, .secondLeader)
            return false
        }
        if let leader, leader != message.from {
            drop(message, .secondLeader)
            return false
        }
        if role != .follower {
            follow(message.from, in: term)
        }
        leader = message.from
        electionElapsed = 0
        ticksOfLongMessage = 0
        if let acknowledged = message.body.acknowledged, acknowledged > log.last {
            fail(.logShorterThanTold(last: log.last, acknowledged: acknowledged))
            return false
        }
        return true
    }

    private mutating func dispatch(_ message: RaftMessage) {
        switch message.body {
        case .requestPreVote, .preVote, .staleTerm: break
        case .requestVote(let last, _): answerVote(to: message, last: last)
        case .vote(let granted): countVote(from: message.from, granted: granted, in: message.term)
        case .append(let append): receive(append, from: message)
        case .appended(let match): appended(message, match: match)
        case .appendRefused(let at, let hint): appendRefused(message, at: at, hint: hint)
        case .heartbeat(let heartbeat): receive(heartbeat, from: message.from)
        case .heartbeatResponse(let round): heartbeatResponse(message, round: round)
        case .snapshot(let head): receive(head, from: message.from)
        case .timeoutNow: timeoutNow()
        }
    }

    mutating func drop(_ message: RaftMessage, _ fault: MessageFault) {
        effects.append(.dropped(from: message.from, fault))
    }

    /// Sends a message that depends on no write.
    mutating func send(_ body: RaftMessage.Body, to peer: ReplicaID) {
        effects.append(.send(RaftMessage(from: id, to: peer, term: term, body: body)))
    }
}

extension RaftMessage.Body {
    /// True for messages that only the leader of a term sends.
    var isFromLeader: Bool {
        switch self {
        case .append, .heartbeat, .snapshot, .timeoutNow: true
        case .requestPreVote, .preVote, .requestVote, .vote, .appended, .appendRefused, .heartbeatResponse, .staleTerm:
            false
        }
    }

    /// Last index that the receiver has acknowledged to this leader.
    var acknowledged: LogIndex? {
        switch self {
        case .append(let append): append.acknowledged
        case .heartbeat(let heartbeat): heartbeat.acknowledged
        default: nil
        }
    }
}
