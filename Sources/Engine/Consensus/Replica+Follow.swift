/// Replication at a follower (§3.5):
///
/// 1. Entries are accepted only if the log has the entry before them, with the same index and term.
/// 2. Equal entries remain. The first that differs is removed with all after it. A committed entry is never removed.
/// 3. The commit index follows the leader's, but not beyond the entries that this message matches with the leader's
///    log.
/// 4. The acknowledgement names the last entry that this message matches, and is sent after that entry is stored.
/// 5. A heartbeat commits only entries that an append of this term, received since the process started, has matched. A
///    disk that was restored to an earlier state may have other entries at acknowledged indices. A follower that cannot
///    commit as far as the heartbeat says requests such an append.
/// 6. A follower that lacks an entry that it acknowledged to this leader has lost data, and reports that.
extension Replica {
    mutating func receive(_ append: RaftMessage.Append, from message: RaftMessage) {
        guard isWellFormed(append, term: message.term) else {
            return drop(message, .impossibleEntries)
        }
        var previous = append.previous
        var entries = append.entries[...]
        // Every leader has the entries that are committed here. They are skipped, because this log may no longer have
        // their terms.
        while let entry = entries.first, entry.index <= commit {
            previous = entry.mark
            entries.removeFirst()
        }
        if previous.index < commit {
            return sendOnceStored(.appended(match: commit), to: message.from)
        }
        guard log.holds(previous) else {
            guard previous.index > commit else { return drop(message, .contradictsCommitted) }
            guard previous.index > append.acknowledged else { return fail(.logNotAsTold(at: previous)) }
            let hint = log.furthestAgreement(index: previous.index.previous, term: previous.term)
            return sendOnceStored(.appendRefused(at: previous.index, hint: hint), to: message.from)
        }
        take(entries)
        let proven = entries.last?.index ?? previous.index
        self.proven = max(self.proven, proven)
        learn(commit: min(append.commit, proven))
        sendOnceStored(.appended(match: proven), to: message.from)
    }

    private func isWellFormed(_ append: RaftMessage.Append, term: Term) -> Bool {
        var previous = append.previous
        for entry in append.entries {
            guard entry.index == previous.index.next, entry.term >= previous.term, entry.term <= term else {
                return false
            }
            previous = entry.mark
        }
        return append.previous.term <= term
    }

    /// Rule 2. The entries are consecutive, and the log has the entry before the first.
    private mutating func take(_ entries: ArraySlice<RaftEntry>) {
        for entry in entries where !log.holds(entry.mark) {
            if entry.index <= log.last {
                truncate(from: entry.index)
            }
            append(entry)
        }
    }

    /// Rule 3, at the follower.
    mutating func learn(commit index: LogIndex) {
        commit = max(commit, min(index, log.last))
    }

    mutating func receive(_ heartbeat: RaftMessage.Heartbeat, from leader: ReplicaID) {
        learn(commit: min(heartbeat.commit, proven))
        answer(heartbeat, of: leader)
        if heartbeat.commit > commit, heartbeat.acknowledged > proven, heartbeat.acknowledged > log.base.index {
            let hint = log.furthestAgreement(index: heartbeat.acknowledged.previous, term: term)
            sendOnceStored(.appendRefused(at: heartbeat.acknowledged, hint: hint), to: leader)
        }
    }

    /// Processes the head of a snapshot (§5). If it contains nothing new, only the acknowledgement follows. If the log
    /// has the snapshot's last entry, that entry is committed, and the log remains.
    mutating func receive(_ head: SnapshotHead, from leader: ReplicaID) {
        if head.mark.index > commit {
            if log.holds(head.mark) {
                commit = head.mark.index
                proven = max(proven, commit)
            } else {
                install(head)
            }
        }
        sendOnceStored(.appended(match: commit), to: leader)
    }

    private mutating func install(_ head: SnapshotHead) {
        unwritten.install = head
        unwritten.truncateFrom = nil
        unwritten.appendFrom = nil
        unwritten.compact = nil
        log.reset(to: head.mark)
        memberships.reset(to: head)
        commit = head.mark.index
        proven = head.mark.index
        releasedForApply = head.mark.index
        stable = 0
    }
}
