package import Accounts
import CentreState
package import Consensus
import Contract
package import Law
package import NodeBase
package import Records
package import Roles
import Storage
import Synchronization
import Wire

/// A query for the audit log.
package struct AuditedRead: Sendable {
    /// Subjects that the answer shows, ascending.
    package var subjects: [SubjectNumber]
    package var terms: String

    package init(subjects: [SubjectNumber], terms: String) {
        self.subjects = subjects
        self.terms = terms
    }
}

/// Commits the administrative operations (*acts*) and audit log entries of this centre node. A query that returns
/// persons has three steps (design, "National query"): read applied state, commit an audit log entry that lists the
/// subjects, then respond.
package struct CentreActs: Sendable {
    package let node: CentreNode
    let drafters: DrafterPool

    package init(node: CentreNode, drafters: DrafterPool) {
        self.node = node
        self.drafters = drafters
    }

    /// Commits administrative operations of the centre. Returns one outcome for each operation. Throws if the dry run
    /// of an operation fails.
    package func commit(_ acts: [OwnAct]) async throws(NodeError) -> [OwnOutcome] {
        let outcomes =
            acts.contains(where: \.needsTrial) ? try await commitAfterTrial(acts) : await node.act(acts).value()
        let hasDocument = acts.contains { if case .document = $0 { true } else { false } }
        guard outcomes.count == acts.count else { throw hasDocument ? .stoppedWithDocument : .stopping }
        if case .refused(OwnOutcome.diskFull, _)? = outcomes.first {
            throw hasDocument ? NodeError(Unavailability.diskFull) : .diskFull
        }
        if case .refused(OwnOutcome.draining, _)? = outcomes.first { throw .draining }
        return outcomes
    }

    /// Returns the outcomes that `commit` would return now for administrative operations. Changes nothing.
    package func dryRun(_ acts: [OwnAct]) async throws(NodeError) -> [OwnOutcome] {
        guard try await isReadyForTrial() else { throw .noLeader }
        try requireWritable()
        return try await node.trials.outcomes(of: acts)
    }

    /// Throws if the leader refuses every new entry now, also one of the audit log.
    package func requireWritable() throws(NodeError) {
        let published = node.published
        if published.isWaitingForSpace { throw .diskFull }
        if published.isDraining { throw .draining }
    }

    /// A dry run proves something only on a store that has the entries of all earlier leaders.
    private func isReadyForTrial() async throws(NodeError) -> Bool {
        let published = node.published
        if published.isWaitingForSpace { throw .diskFull }
        if published.openTerm != nil { return true }
        return await node.readable(.cards) != nil
    }

    private func commitAfterTrial(_ acts: [OwnAct]) async throws(NodeError) -> [OwnOutcome] {
        guard try await isReadyForTrial() else { return acts.map { _ in .notLeading } }
        // An access entry records something that has happened, so no later change can make it wrong.
        let isConditional = !Preconditions.isEmpty && acts.allSatisfy { if case .control = $0 { true } else { false } }
        return try await node.trials.runAlone { () async throws(NodeError) -> [OwnOutcome] in
            let tried = try await node.trials.outcomes(of: acts)
            if isConditional {
                guard try await checkPreconditions() else { return acts.map { _ in .notLeading } }
            }
            return await propose(acts, exceptRefusedIn: tried)
        }
    }

    /// Proposes the operations that their dry run has not refused. The audit log would list the others as done.
    private func propose(_ acts: [OwnAct], exceptRefusedIn tried: [OwnOutcome]) async -> [OwnOutcome] {
        guard tried.count == acts.count else { return await node.act(acts).value() }
        let places = tried.indices.filter { if case .refused = tried[$0] { false } else { true } }
        guard !places.isEmpty else {
            // A leader that was cut off can refuse what its successor would accept, such as a new token.
            guard await node.readable(.cards) != nil else { return acts.map { _ in .notLeading } }
            return tried
        }
        let results = await node.act(places.map { acts[$0] }).value()
        // A node that stops returns no outcomes.
        guard results.count == places.count else { return [] }
        var outcomes = tried
        for (place, result) in zip(places, results) { outcomes[place] = result }
        return outcomes
    }

    /// Submits a membership change or a leadership transfer, in one order with all other administrative operations.
    package func changeGroup(_ input: (Ticket) -> CentreInput) async throws(NodeError) -> GroupOutcome {
        try await node.trials.runAlone { () async throws(NodeError) -> GroupOutcome in
            guard try await checkPreconditions() else { return .refused(.notLeader(leader: nil)) }
            return await node.change(input).value()
        }
    }

    /// Throws if a precondition of the request fails. Returns false if this node cannot know, because it does not lead.
    private func checkPreconditions() async throws(NodeError) -> Bool {
        guard !Preconditions.isEmpty else { return true }
        // Leadership can have moved and returned during the wait. The store then lacks operations of the other leader.
        if node.published.openTerm == nil, await node.readable(.cards) == nil { return false }
        try Preconditions.require()
        return true
    }

    // MARK: Read index

    /// Returns an applied index from which an answer may be read. A leader has confirmed with a quorum that it still
    /// leads.
    package func confirmedReadIndex(_ scope: ReadScope = .journal) async throws(NodeError) -> UInt64 {
        if scope == .cards, let read = FollowerReads.current { return read.confirmed.index }
        guard let index = await node.readable(scope) else {
            throw NodeError(
                .noLeader, "The centre has no leader now, so it cannot answer.",
                remedy: "Try again in a moment. `esep cluster status` shows the group.")
        }
        return index.number
    }

    /// Returns the applied index for an audited read, and the term in which this node leads.
    ///
    /// A leader has applied every acknowledged write. The audit log entry commits only if the node still leads in the
    /// same term (design, "National query"), so the read needs no other quorum check. A node that does not lead returns
    /// a confirmed index and no term.
    package func leaderPosition() async throws(NodeError) -> (position: UInt64, term: Term?) {
        if let read = FollowerReads.current { return (read.confirmed.index, nil) }
        let published = node.published
        guard let term = published.openTerm else { return (try await confirmedReadIndex(), nil) }
        return (published.applied.number, term)
    }

    /// Throws if this node no longer leads in `term`. Call this after the commit of the audit log entry: otherwise a
    /// newer leader could have committed newer data before the read.
    package func requireLeadership(in term: Term?) throws(NodeError) {
        guard let term, node.published.openTerm != term else { return }
        throw NodeError(
            .noLeader, "The centre's leader changed during the query, so there is no answer.",
            remedy: "Repeat the query.",
            isDefinite: false)
    }

    /// The leader's contacts with the territories, for deciding whether their data are complete.
    package var contacts: [AuthorNumber: CentreContact] {
        FollowerReads.current?.confirmed.contacts ?? node.published.contacts
    }

    // MARK: Audit log entries

    /// Commits the audit log entries of a query before its answer is sent. One entry holds a limited number of
    /// subjects. A query with more subjects makes several entries with the same basis, purpose and terms.
    package func journal(
        _ action: String, _ subjects: [SubjectNumber], at position: UInt64, terms: String, _ caller: Caller
    ) async throws(NodeError) {
        if subjects.isEmpty, let read = FollowerReads.current {
            return try await read.reads.audit(action, at: position, terms: terms, caller)
        }
        try await journal(action, [AuditedRead(subjects: subjects, terms: terms)], at: position, caller)
    }

    /// Commits the audit log entries of several queries in one proposal, unless they exceed its size. Only the leader
    /// can call this.
    package func journal(
        _ action: String, _ reads: [AuditedRead], at position: UInt64, _ caller: Caller
    ) async throws(NodeError) {
        if reads.contains(where: { !$0.subjects.isEmpty }) || AccessEntry.searches.contains(action) {
            try requireLostActsRestored()
        }
        var (entries, size): ([AccessEntry], Int) = ([], 0)
        for read in reads {
            for subjects in AuditEntrySplit.divide(read.subjects) {
                if size >= Self.proposalBytes {
                    try await commit(access: entries)
                    (entries, size) = ([], 0)
                }
                let entry = try access(action, subjects, at: position, terms: read.terms, caller)
                entries.append(entry)
                size += 8 * subjects.count + entry.officer.utf8.count
                size += (entry.block?.sealed.count ?? 0) + (entry.terms?.sealed.count ?? 0)
            }
        }
        try await commit(access: entries)
    }

    /// Size of audit log entries from which on the next ones go into a further proposal.
    private static let proposalBytes = CentreTurnLimits.ownBytes / 2

    /// Throws while a reset or recovered centre does not know which data were destroyed after its last entry.
    package func requireLostActsRestored() throws(NodeError) {
        // The leader has checked this before it gave a read index.
        guard FollowerReads.current == nil else { return }
        guard try NodeError.translated(node.store.rollback()) == nil else { throw .rolledBack }
        let isAwaiting = try NodeError.translating { () throws(StorageError) in try node.awaitsLostActs() }
        guard isAwaiting else { return }
        throw NodeError(
            .starting,
            """
            The centre has lost data, and does not know yet which persons' data were blocked or destroyed since. It \
            answers questions about persons as soon as one territory has reported.
            """,
            remedy: """
                Connect a territory or exchange bundles with it, then repeat the query. `esep cluster status` names \
                the territories. If none can come back: `esep centre recover go-on`.
                """)
    }

    /// Throws while a reset or recovered centre can have officers who were dismissed after its last entry.
    package func requireCurrentOfficers() throws(NodeError) {
        let store = node.store
        guard try NodeError.translated(store.rollback()) == nil else { throw .rolledBack }
        guard node.knownLostActs.withLock({ $0 }) != false else { return }
        let examined = node.published.openTerm == nil ? Int.max : node.examinedLostActs.withLock { $0 }
        let isAwaiting = try NodeError.translating { () throws(StorageError) in
            if try store.awaitsLostDecisions() { return true }
            return try store.returnedActCount() > examined
        }
        guard isAwaiting else { return }
        throw NodeError(
            .starting,
            "The centre has lost data, and cannot verify user accounts until a territory reports. Nothing was done.",
            remedy: """
                Operators can work with --data on a machine of the centre. Connect a territory or exchange bundles \
                with it, then repeat the query. If none can come back: `esep centre recover go-on`.
                """)
    }

    private func commit(access entries: [AccessEntry]) async throws(NodeError) {
        guard let refusal = await node.look(entries).value() else { return }
        switch refusal {
        case .refused(OwnOutcome.diskFull, _): throw .diskFull
        case .refused(OwnOutcome.stopping, _): throw .stopping
        case .refused(OwnOutcome.draining, _): throw .draining
        case .refused(OwnOutcome.unreadable, let reason):
            throw NodeError(.refused, "The audit log cannot store this query, so the result is withheld: \(reason).")
        default:
            throw NodeError(
                .noLeader, "The audit log entry could not be committed, so the result is withheld.",
                remedy: "Repeat the query.", isDefinite: false)
        }
    }

    /// Returns an audit log entry with encrypted notes.
    package func access(
        _ action: String, _ subjects: [SubjectNumber], at position: UInt64, terms: String,
        adding values: [FieldValue] = [], _ caller: Caller
    ) throws(NodeError) -> AccessEntry {
        try caller.requireJournalable()
        let own = AccessNote.writes(of: action, by: caller, terms: terms)
        let first = Int(own.map(\.place).max() ?? 0) + 1
        let notes = own + zip(first..., values).map { Write(field: $1.field, place: UInt16($0), value: $1.value) }
        let sealed = try NodeError.translating { () throws(StorageError) in
            try drafters.using { drafter throws(StorageError) in try drafter.seal(notes, of: action) }
        }
        let officer = AuditedOfficer(officer: caller.officer, territory: caller.territory)
        return AccessEntry(
            officer: officer.text, action: action, subjects: subjects.map(\.number), position: position,
            block: sealed.notes, terms: sealed.terms)
    }
}

extension NodeError {
    package static let draining = NodeError(
        .starting, "The centre is being stopped for an upgrade. Nothing was done.",
        remedy: "Try again in two minutes. Territories continue to register documents.")

    package static let rolledBack = NodeError(
        .readOnly,
        """
        The centre was reset to an older state and has lost confirmed data. Until it is recovered, it assigns no \
        number, accepts no bundle and answers no query about persons.
        """, remedy: "Stop all nodes of the centre, then run `esep centre recover plan`.")
}

extension CentreNode {
    /// Returns true while a recovered centre can have readable data that were restricted or destroyed after its last
    /// entry. Call this only after the node has confirmed a position to read from.
    nonisolated func awaitsLostActs() throws(StorageError) -> Bool {
        if let known = knownLostActs.withLock({ $0 }) { return known }
        let lacksDecisions = try store.awaitsLostDecisions()
        let isAwaiting = try store.seats().contains(where: \.isAwaited) || lacksDecisions
        return knownLostActs.withLock { known in
            known = known ?? isAwaiting
            return known ?? isAwaiting
        }
    }
}
