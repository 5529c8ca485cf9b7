import Consensus

/// Proposals of this node that are neither applied nor refused.
///
/// The type counts their bytes and tickets. Later batches wait for room, and later operations wait for earlier tickets.
/// Each proposal must be subtracted again, whatever its outcome.
struct InFlightProposals: Sendable {
    /// Proposals of this turn that the Raft log has not accepted yet, by context.
    private var asked: [UInt64: Proposed] = [:]
    /// Proposals that the Raft log has accepted, by the index of their entry. The Raft log holds the payloads.
    private var entries: [LogIndex: (term: Term, proposed: Proposed)] = [:]
    /// Bytes of all proposals in flight.
    private(set) var bytes = 0
    /// Bytes of those that the applier has not processed. A new operation waits for them.
    private(set) var waitingBytes = 0
    /// Tickets whose operations are not committed yet.
    private(set) var tickets = 0

    var isEmpty: Bool { asked.isEmpty && entries.isEmpty }

    var all: [Proposed] { asked.values + entries.values.map(\.proposed) }

    mutating func ask(_ context: UInt64, _ proposed: Proposed) {
        asked[context] = proposed
        bytes += proposed.bytes
        waitingBytes += proposed.bytes
        tickets += proposed.tickets
    }

    /// Removes a proposal that the log has refused. Returns nil if the context belongs to no proposal.
    mutating func refuse(_ context: UInt64) -> Proposed? {
        guard let proposed = asked.removeValue(forKey: context) else { return nil }
        end(proposed)
        return proposed
    }

    /// Moves a proposal that the log has accepted to its index. Returns nil if the context belongs to no proposal.
    mutating func take(_ context: UInt64, at mark: LogPosition) -> Proposed? {
        guard let proposed = asked.removeValue(forKey: context) else { return nil }
        precondition(entries[mark.index] == nil, "a lost proposal is removed in the step that loses its entry")
        var released = proposed
        released.release()
        entries[mark.index] = (mark.term, released)
        return proposed
    }

    /// Marks a proposal as committed. Returns nil if this node did not propose the entry, or if it was marked before.
    mutating func commit(_ mark: LogPosition) -> Proposed? {
        guard let (term, proposed) = entries[mark.index], term == mark.term, !proposed.isCommitted else { return nil }
        entries[mark.index]?.proposed.isCommitted = true
        tickets -= proposed.tickets
        return proposed
    }

    /// Marks the proposals up to an index as processed. After a rolled-back transaction they are reported again.
    mutating func work(through last: LogIndex) {
        for index in entries.compactMap({ $0.key <= last && !$0.value.proposed.isWorked ? $0.key : nil }) {
            entries[index]?.proposed.isWorked = true
            waitingBytes -= entries[index]?.proposed.bytes ?? 0
        }
    }

    /// Removes a proposal whose entry is applied. Returns nil if this node did not propose the entry.
    mutating func apply(_ mark: LogPosition) -> Proposed? {
        guard entries[mark.index]?.term == mark.term, let held = entries.removeValue(forKey: mark.index) else {
            return nil
        }
        end(held.proposed)
        return held.proposed
    }

    /// Removes the proposals whose entries are lost, and returns them in the order of the log.
    mutating func removeAll(where isLost: (LogPosition) -> Bool) -> [Proposed] {
        let lost = entries.filter { isLost(LogPosition(index: $0.key, term: $0.value.term)) }.keys.sorted()
        return lost.compactMap { index in
            guard let held = entries.removeValue(forKey: index) else { return nil }
            end(held.proposed)
            return held.proposed
        }
    }

    private mutating func end(_ proposed: Proposed) {
        bytes -= proposed.bytes
        if !proposed.isWorked { waitingBytes -= proposed.bytes }
        if !proposed.isCommitted { tickets -= proposed.tickets }
    }
}
