import Consensus
import Records
import Vault

/// Request that waits until a quorum confirms that this replica leads.
enum LeadershipWaiter: Sendable {
    /// A read, with the monotonic time in milliseconds at which it arrived.
    case ticket(Ticket, ReadScope, since: UInt64)
    case hello(ComparedHello)

    /// Refuses a read. A hello needs no answer, because a node that loses leadership closes all sessions.
    fileprivate func refuse(_ turn: inout CentreTurn) {
        guard case .ticket(let ticket, _, _) = self else { return }
        turn.effectsAfterCommit.append(.readable(ticket, nil))
    }
}

/// Hello with the centre's digest at the hello's last entry. Nil if the centre has no such entry.
struct ComparedHello: Sendable {
    var session: Session
    var author: AuthorNumber
    var index: EntryIndex
    var digest: Digest?
    /// True if the store was asked for the digest.
    var isRead = false
}

/// Reads and hellos that need confirmed leadership (Raft's ReadIndex). Each one waits for an established leader, then
/// for the quorum. A read of the audit log also waits until the confirmed index is applied.
struct LeadershipReads: Sendable {
    private var waiting: [LeadershipWaiter] = []
    /// Requests that the replica is confirming, by context.
    private var asked: [UInt64: LeadershipWaiter] = [:]
    /// Confirmed reads that wait until their index is applied.
    private var confirmed: [(ticket: Ticket, index: LogIndex)] = []

    /// Least index that must be applied before a read is answered; nil if no read waits for the applier.
    var awaitedIndex: LogIndex? { confirmed.lazy.map(\.index).min() }

    mutating func add(_ waiter: LeadershipWaiter) { waiting.append(waiter) }

    /// Passes the waiting requests to the replica, which refuses them before a leader is established.
    mutating func request(_ events: inout [Replica.Event], context: inout UInt64) {
        for waiter in waiting {
            asked[context] = waiter
            events.append(.read(context: context))
            context += 1
        }
        waiting.removeAll()
    }

    /// Refuses the waiting requests if another node leads, and those that have waited too long for a leader.
    mutating func refuseWaiting(isLedElsewhere: Bool, _ turn: inout CentreTurn, _ moment: Moment) {
        waiting.removeAll { waiter in
            if case .ticket(_, _, let since) = waiter, !isLedElsewhere,
                moment.steadyMilliseconds < since + CentreTurnLimits.patienceMilliseconds
            {
                return false
            }
            waiter.refuse(&turn)
            return true
        }
    }

    /// Handles the confirmation of leadership. Returns the hello that can be validated now, if the request was a hello.
    ///
    /// - Parameter isOpen: true if this leader has applied every entry of earlier terms.
    mutating func confirm(
        _ context: UInt64, at index: LogIndex, applied: LogIndex, isOpen: Bool, _ turn: inout CentreTurn
    ) -> ComparedHello? {
        switch asked.removeValue(forKey: context) {
        case .hello(let compared): return compared
        case .ticket(let ticket, let scope, _):
            confirmed.append((ticket, scope == .cards && isOpen ? applied : index))
            answer(applied: applied, &turn)
            return nil
        case nil: return nil
        }
    }

    /// Handles a refusal by the replica. A request that came before the leader was established is repeated.
    ///
    /// - Returns: false if the context belongs to no read.
    mutating func refused(_ context: UInt64, mustRepeat: Bool, _ turn: inout CentreTurn) -> Bool {
        guard let waiter = asked.removeValue(forKey: context) else { return false }
        if mustRepeat { waiting.append(waiter) } else { waiter.refuse(&turn) }
        return true
    }

    /// Answers the confirmed reads whose index is applied.
    mutating func answer(applied: LogIndex, _ turn: inout CentreTurn) {
        confirmed.removeAll { read in
            guard read.index <= applied else { return false }
            turn.effectsAfterCommit.append(.readable(read.ticket, read.index))
            return true
        }
    }

    /// Refuses all requests that the replica has not confirmed, because it no longer leads.
    mutating func endLeadership(_ turn: inout CentreTurn) {
        for (_, waiter) in asked.sorted(by: { $0.key < $1.key }) { waiter.refuse(&turn) }
        asked.removeAll()
        waiting.removeAll { if case .hello = $0 { true } else { false } }
    }
}
