/// Replication by the leader (§3.5, §3.6.2, §10.2.1):
///
/// 1. A proposal enters the leader's log at once. The leader's disk and the followers receive it at the same time. The
///    leader counts itself only for entries that its own disk has.
/// 2. An entry of the leader's own term is committed when a quorum has it. Entries of older terms are committed with
///    it, never by counting (figure 3.7 of the thesis, figure 8 of the paper).
/// 3. A follower is probed until a common entry is found. Then entries are streamed to it within a window of messages
///    and bytes.
/// 4. A new commit index needs no message of its own. The next append carries it, or else the next heartbeat. No client
///    waits for the commit at a follower, and a message would cost both ends an event-loop iteration.
/// 5. Entries that memory no longer holds are read from the store. A snapshot replaces entries that the log no longer
///    holds.
extension Replica {
    mutating func propose(context: UInt64, payloads: [[UInt8]]) {
        if let refusal = refusal(of: payloads) {
            return effects.append(.refused(context: context, refusal))
        }
        effects.append(
            .proposed(context: context, first: LogPosition(index: log.last.next, term: term), count: payloads.count))
        for payload in payloads {
            appendOwn(.proposal(payload))
        }
    }

    private func refusal(of payloads: [[UInt8]]) -> Refusal? {
        guard let leading else { return .notLeader(leader: leader) }
        if let transfer = leading.transfer { return .transferring(to: transfer.target) }
        guard !payloads.isEmpty, payloads.allSatisfy({ $0.count <= limits.payloadBytes }) else { return .wrongSize }
        let cost = payloads.reduce(0) { $0 + $1.count + RaftEntry.overhead }
        if leading.uncommittedCost > 0, leading.uncommittedCost + cost > limits.uncommittedCost { return .busy }
        return nil
    }

    mutating func appendOwn(_ payload: RaftEntry.Payload) {
        let entry = RaftEntry(index: log.last.next, term: term, payload: payload)
        leading?.uncommittedCost += entry.cost
        append(entry)
    }

    // MARK: - Commit

    /// Rule 2. Also continues a joint phase, or makes a removed leader step down, when its entry is committed.
    mutating func advanceCommit() {
        guard let leading else { return }
        let reached = LogIndex(
            Quorum.reached(membership) { member in
                member == id ? stable.number : leading.match(of: member).number
            })
        guard reached > commit, log.term(at: reached) == term else { return }
        for index in commit.next...reached {
            self.leading?.uncommittedCost -= log.cache.entry(at: index).map { $0.term == term ? $0.cost : 0 } ?? 0
        }
        commit = reached
        membershipCommitted()
    }

    /// True if the leader has committed an entry of its own term. Its commit index is then as high as that of any
    /// earlier leader (§6.4).
    var isEstablished: Bool {
        guard let leading else { return false }
        return commit >= leading.firstOfTerm
    }

    // MARK: - Responses

    mutating func appended(_ message: RaftMessage, match: LogIndex) {
        guard let place = leading?.place(of: message.from) else { return }
        guard match <= log.last else {
            return drop(message, .impossibleEntries)
        }
        leading?.followers[place].active = true
        let logReaches = match >= log.base.index
        leading?.followers[place].accepted(match, logReaches: logReaches)
        advanceCommit()
        finishTransfer()
    }

    mutating func appendRefused(_ message: RaftMessage, at index: LogIndex, hint: LogPosition) {
        guard let place = leading?.place(of: message.from) else { return }
        leading?.followers[place].active = true
        let agreement = log.furthestAgreement(index: hint.index, term: hint.term).index
        _ = leading?.followers[place].refused(at: index, agreement: agreement)
    }

    mutating func heartbeatResponse(_ message: RaftMessage, round: UInt64) {
        guard let place = leading?.place(of: message.from) else { return }
        leading?.followers[place].active = true
        let last = log.last
        leading?.followers[place].receivedHeartbeatResponse(last: last)
        leading?.followers[place].answered(round: round)
        finishReads()
    }

    mutating func unreachable(_ peer: ReplicaID) {
        lostConnection(to: peer)
        guard let place = leading?.place(of: peer) else { return }
        leading?.followers[place].isReachable = false
        leading?.followers[place].reducedCost = limits.firstMessageCost
        if leading?.followers[place].mode == .replicate { leading?.followers[place].probe() }
    }

    // MARK: - Sending

    mutating func sendHeartbeats() {
        guard let leading else { return }
        for follower in leading.followers {
            let bounded = min(commit, follower.match)
            send(
                .heartbeat(
                    RaftMessage.Heartbeat(commit: bounded, acknowledged: follower.match, round: leading.reads.round)),
                to: follower.id)
        }
    }

    /// Sends each follower the entries that it lacks, as far as its window allows. Idempotent: called once, at the end
    /// of a step.
    mutating func replicate() {
        guard let leading else { return }
        for place in leading.followers.indices {
            replicate(to: place)
        }
    }

    private mutating func replicate(to place: Int) {
        guard var follower = leading?.followers[place] else { return }
        defer { leading?.followers[place] = follower }
        switch follower.mode {
        case .probe(waiting: true), .snapshot: return
        case .probe(waiting: false):
            guard let previous = log.mark(at: follower.next.previous) else {
                return needSnapshot(&follower)
            }
            let entries =
                follower.repeatsProbe
                ? [] : log.cached(from: follower.next, through: log.last, costLimit: follower.room(limits)) ?? []
            sendAppend(after: previous, entries, to: &follower)
            follower.sentProbe()
        case .replicate:
            stream(to: &follower)
        }
    }

    private mutating func stream(to follower: inout Progress) {
        var sent = false
        while follower.next <= log.last, follower.mayStream(limits) {
            guard let previous = log.mark(at: follower.next.previous) else {
                return needSnapshot(&follower)
            }
            let room = follower.room(limits)
            guard let entries = log.cached(from: follower.next, through: log.last, costLimit: room) else {
                follower.loading = follower.next
                let last = log.cache.first.map(\.previous) ?? log.last
                effects.append(.load(Load(to: follower.id, first: follower.next, last: last, costLimit: room)))
                return
            }
            stream(entries, after: previous, to: &follower)
            sent = true
        }
        guard !sent, follower.needsEmptyAppend else { return }
        if let previous = log.mark(at: follower.next.previous) {
            sendAppend(after: previous, [], to: &follower)
        } else {
            // The messages in flight are lost, and the log no longer has their entries.
            needSnapshot(&follower)
        }
    }

    private mutating func stream(_ entries: [RaftEntry], after previous: LogPosition, to follower: inout Progress) {
        sendAppend(after: previous, entries, to: &follower)
        follower.streamed(through: entries[entries.count - 1].index, cost: entries.reduce(0) { $0 + $1.cost })
    }

    private mutating func sendAppend(after previous: LogPosition, _ entries: [RaftEntry], to follower: inout Progress) {
        follower.needsEmptyAppend = false
        send(
            .append(
                RaftMessage.Append(previous: previous, entries: entries, commit: commit, acknowledged: follower.match)),
            to: follower.id)
    }

    /// Sends entries that were read for a follower, if it still waits for them and the log still has them. Otherwise
    /// the end of the step decides again.
    mutating func loaded(to peer: ReplicaID, entries: [RaftEntry]) {
        guard let place = leading?.place(of: peer), var follower = leading?.followers[place] else { return }
        defer { leading?.followers[place] = follower }
        guard let first = follower.loading else { return }
        follower.loading = nil
        guard first == follower.next, first == entries.first?.index, follower.mode == .replicate,
            let previous = log.mark(at: first.previous)
        else { return }
        var expected = first
        for entry in entries {
            guard entry.index == expected, log.holds(entry.mark) else { return }
            expected = expected.next
        }
        stream(entries, after: previous, to: &follower)
    }

    // MARK: - Snapshots

    private mutating func needSnapshot(_ follower: inout Progress) {
        follower.needsSnapshot()
        effects.append(.snapshotNeeded(to: follower.id))
    }

    mutating func snapshotReady(to peer: ReplicaID, head: SnapshotHead) {
        guard let place = leading?.place(of: peer), case .snapshot = leading?.followers[place].mode else { return }
        guard log.holds(head.mark), head.mark.index <= commit else {
            return snapshotFailed(to: peer)
        }
        leading?.followers[place].sentSnapshot(upTo: head.mark.index)
        send(.snapshot(head), to: peer)
    }

    /// Ends the snapshot mode after a failed transfer. The next answered heartbeat starts a probe, so a transfer that
    /// fails at once causes no busy loop.
    mutating func snapshotFailed(to peer: ReplicaID) {
        guard let place = leading?.place(of: peer), case .snapshot = leading?.followers[place].mode else { return }
        leading?.followers[place].probe(waiting: true)
    }
}
