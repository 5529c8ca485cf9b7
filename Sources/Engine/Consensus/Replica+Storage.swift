/// Effect that must wait until a write is stored. No response, vote or acknowledgement is sent before the write that it
/// depends on.
struct DeferredEffect: Hashable, Sendable {
    enum Action: Hashable, Sendable {
        case send(RaftMessage)
        /// Count this replica's own vote, if the election of this term is still open.
        case ownVote(Term)
    }

    var after: WriteToken
    var action: Action
}

/// Write that was passed to the host and is not yet reported as stored.
struct WriteInFlight: Hashable, Sendable {
    var token: WriteToken
    /// Last index of the log after this write.
    var last: LogIndex
    /// Lowest index that this write removes; nil if it removes none.
    var removesFrom: LogIndex?
}

/// Changes of a step that are not yet part of a write.
struct Unwritten: Hashable, Sendable {
    var hardState = false
    var install: SnapshotHead?
    var truncateFrom: LogIndex?
    var appendFrom: LogIndex?
    var compact: SnapshotHead?

    var isDirty: Bool {
        hardState || install != nil || truncateFrom != nil || appendFrom != nil || compact != nil
    }

    /// Lowest stored index that the next write removes.
    var removesFrom: LogIndex? { install == nil ? truncateFrom : 0 }
}

/// Storage of the log and the hard state:
///
/// 1. All changes of a step are emitted as one write with the next token. Writes are stored in the order of their
///    tokens.
/// 2. Some messages wait for the last write of their step: votes (§3.6.1), acknowledgements (§3.5), and requests for
///    votes, which name a term that must survive a crash. The candidate's own vote waits, too.
/// 3. The response to a heartbeat depends only on the term and the vote. It is sent at once if both are stored.
/// 4. The log is durable up to the end of the newest stored write, without the entries that a later write removes,
///    stored or not. An entry that was removed and received again is durable only after its second write.
extension Replica {
    mutating func write() {
        guard unwritten.isDirty else { return }
        lastToken = WriteToken(lastToken.number + 1)
        if unwritten.hardState { hardStateToken = lastToken }
        let entries: [RaftEntry]
        if let first = unwritten.appendFrom, first <= log.last {
            guard let slice = log.cache.slice(from: first, through: log.last) else {
                preconditionFailure("entries \(first) to \(log.last) must be in memory until they are written")
            }
            entries = slice
        } else {
            entries = []
        }
        let write = LogWrite(
            token: lastToken, install: unwritten.install, truncateFrom: unwritten.truncateFrom, entries: entries,
            hardState: HardState(term: term, vote: vote, last: log.last), compact: unwritten.compact)
        writesInFlight.append(
            WriteInFlight(token: lastToken, last: log.last, removesFrom: unwritten.removesFrom))
        unwritten = Unwritten()
        effects.append(.persist(write))
    }

    /// Sends `body` to `peer` after all changes of this step are stored.
    mutating func sendOnceStored(_ body: RaftMessage.Body, to peer: ReplicaID) {
        deferUntilStored(.send(RaftMessage(from: id, to: peer, term: term, body: body)))
    }

    /// Rule 3. If the response waited for the disk, followers with slow disks would make their leader step down.
    mutating func answer(_ heartbeat: RaftMessage.Heartbeat, of leader: ReplicaID) {
        let answer = RaftMessage.Body.heartbeatResponse(round: heartbeat.round)
        if isHardStateStored {
            send(answer, to: leader)
        } else {
            sendOnceStored(answer, to: leader)
        }
    }

    var isHardStateStored: Bool { !unwritten.hardState && hardStateToken <= storedToken }

    mutating func deferUntilStored(_ action: DeferredEffect.Action) {
        deferredEffects.append(
            DeferredEffect(after: WriteToken(lastToken.number + (unwritten.isDirty ? 1 : 0)), action: action))
    }

    mutating func releaseDeferredEffects() {
        let kept = deferredEffects.prefix { $0.after <= storedToken }
        deferredEffects.removeFirst(kept.count)
        for deferred in kept {
            perform(deferred.action)
        }
    }

    private mutating func perform(_ action: DeferredEffect.Action) {
        switch action {
        case .send(let message): effects.append(.send(message))
        case .ownVote(let term): countVote(from: id, granted: true, in: term)
        }
    }

    mutating func stored(_ token: WriteToken) {
        guard token > storedToken, token <= lastToken else { return }
        storedToken = token
        guard let newest = writesInFlight.last(where: { $0.token <= token }) else { return }
        writesInFlight.removeAll { $0.token <= token }
        var durable = newest.last
        for removed in writesInFlight.compactMap(\.removesFrom) + [unwritten.removesFrom].compactMap({ $0 }) {
            durable = min(durable, removed.previous)
        }
        stable = max(stable, min(durable, log.last))
        releaseDeferredEffects()
        advanceCommit()
    }

    // MARK: - Changes of the log

    mutating func append(_ entry: RaftEntry) {
        log.append(entry)
        unwritten.appendFrom = min(unwritten.appendFrom ?? entry.index, entry.index)
        if case .membership(let membership, _) = entry.payload {
            memberships.append(membership, at: entry.index)
            membershipChanged()
        }
    }

    /// Removes uncommitted entries that differ from the leader's (§3.5).
    mutating func truncate(from index: LogIndex) {
        log.truncate(from: index)
        stable = min(stable, index.previous)
        unwritten.truncateFrom = min(unwritten.truncateFrom ?? index, index)
        if let first = unwritten.appendFrom, first >= index {
            unwritten.appendFrom = nil
        }
        memberships.truncate(from: index)
        membershipChanged()
    }

    /// Removes the beginning of the log. The store at its applied index is the snapshot, so nothing is copied (§5.1).
    mutating func compact(through index: LogIndex) {
        guard index > log.base.index, index <= releasedForApply, let mark = log.mark(at: index) else { return }
        let head = SnapshotHead(mark: mark, membership: memberships.membership(at: index))
        log.compact(through: index)
        memberships.compact(through: index)
        unwritten.compact = head
    }

    mutating func membershipChanged() {
        let newest = memberships.newest.membership
        let next = log.last.next
        leading?.follow(newest, except: id, next: next)
    }
}
