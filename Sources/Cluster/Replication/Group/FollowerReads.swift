import CentreState
import Consensus
import Contract
import Law
package import NodeBase
import Roles
import Storage
import Wire

/// Linearizable reads from the store of a follower or learner (thesis §6.4), and the leader's part in them.
package struct FollowerReads: Sendable {
    /// Read that the current task runs at a follower. `CentreActs` consults it, so handlers are equal on all members.
    @TaskLocal static var current: (confirmed: ReadIndex, reads: FollowerReads)?

    /// Longest wait for a read index, and then for this node's applier.
    private static let timeout = Duration.seconds(3)
    /// Time in which a read that cannot be forwarded is retried. It outlasts an election.
    private static let retryPeriod = Duration.seconds(6)

    private let acts: CentreActs
    private let peers: Peers
    private let lead: GroupLeadership
    private let states: DivergenceWatch
    private var node: CentreNode { acts.node }
    private var member: ReplicaID { peers.own.replica }

    package init(acts: CentreActs, peers: Peers, lead: GroupLeadership, states: DivergenceWatch) {
        self.acts = acts
        self.peers = peers
        self.lead = lead
        self.states = states
    }

    // MARK: Follower

    /// Runs `body` once this follower's store is current. Returns nil if the leader must respond instead.
    package func read<Value: Sendable>(_ body: @Sendable () async -> Value?) async -> Value? {
        guard let confirmed = await readIndex(), confirmed.today == SystemClock.today.text else { return nil }
        return await read(at: confirmed, body)
    }

    /// Runs `body` once this member's store is current, whether the member leads or follows.
    package func readWithoutForwarding<Value: Sendable>(
        _ body: @Sendable () async -> Value
    ) async throws(NodeError) -> Value {
        let deadline = ContinuousClock.now + Self.retryPeriod
        while ContinuousClock.now < deadline {
            if await !lead.asksLeader() {
                if await node.readable(.cards) != nil {
                    try acts.requireLostActsRestored()
                    return await body()
                }
            } else if let confirmed = await readIndex(), let value = await read(at: confirmed, { await body() }) {
                return value
            }
            guard (try? await Task.sleep(for: .milliseconds(200))) != nil else { break }
        }
        throw NodeError(
            .noLeader, "This node cannot confirm that its data are current, so it refused the request.",
            remedy: "Try again in a moment, or use the leader. `esep cluster status` shows the members.")
    }

    private func read<Value: Sendable>(at confirmed: ReadIndex, _ body: @Sendable () async -> Value?) async -> Value? {
        guard isSound, await hasApplied(confirmed.index) else { return nil }
        let value = await Self.$current.withValue((confirmed, self)) { await body() }
        guard let value, isSound, let seen = try? node.store.applied().number else { return nil }
        // A follower can apply an entry before the leader does. No later read may miss an entry that this one saw.
        if seen > confirmed.index, await readIndex(minimum: seen) == nil { return nil }
        Instruments.noteFollowerRead()
        return value
    }

    private var isSound: Bool {
        node.store.upgrade == .current && !states.wantsCopy && !hasDiverged(member) && node.store.index.lacks == 0
    }

    private func hasDiverged(_ member: ReplicaID) -> Bool { states.finding?.members.contains(member) ?? false }

    private func hasApplied(_ index: UInt64) async -> Bool {
        let deadline = ContinuousClock.now + Self.timeout
        while node.published.applied.number < index {
            guard .now < deadline, (try? await Task.sleep(for: .milliseconds(10))) != nil else { return false }
        }
        return true
    }

    private func readIndex(minimum: UInt64 = 0) async -> ReadIndex? {
        let response = await send(ReadIndexRequest(member: member.number, minimum: minimum), timeout: Self.timeout)
        return response.flatMap { try? ReadIndex(bytes: $0) }
    }

    /// Returns after the leader has committed an audit log entry.
    func audit(_ action: String, at position: UInt64, terms: String, _ caller: Caller) async throws(NodeError) {
        try caller.requireJournalable()
        let entry = ReadIndexRequest.Audit(
            action: action, position: position, terms: terms, officer: caller.officer, basis: caller.basis,
            purpose: caller.purpose)
        let response = await send(ReadIndexRequest(member: member.number, audit: entry), timeout: nil)
        guard response == ReadIndexRequest.committed else { throw .noLeader }
    }

    private func send(_ request: ReadIndexRequest, timeout: Duration?) async -> [UInt8]? {
        guard let leader = node.published.standing?.leader else { return nil }
        return await peers.ask(leader, ReadIndexRequest.prefix + request.bytes, timeout: timeout)
    }

    // MARK: Leader

    /// Responds to another member. An empty response is a refusal. Returns nil for a request of another kind.
    package func respond(to bytes: [UInt8]) async -> [UInt8]? {
        guard bytes.starts(with: ReadIndexRequest.prefix) else { return nil }
        do {
            let request = try ReadIndexRequest(bytes: Array(bytes.dropFirst(ReadIndexRequest.prefix.count)))
            guard lead.isOpen, !hasDiverged(ReplicaID(request.member)) else { return [] }
            guard let entry = request.audit else { return try await confirm(minimum: request.minimum)?.bytes ?? [] }
            try await acts.journal(entry.action, [], at: entry.position, terms: entry.terms, entry.caller)
            return ReadIndexRequest.committed
        } catch {
            // The member then forwards the whole request, and the caller gets the leader's own error.
            return []
        }
    }

    private func confirm(minimum: UInt64) async throws -> ReadIndex? {
        _ = try await acts.confirmedReadIndex(node.published.applied.number < minimum ? .journal : .cards)
        // Only the leader knows whether a recovery has restored the lost restrictions and dismissals.
        try acts.requireLostActsRestored()
        try acts.requireCurrentOfficers()
        // The contacts come first, so that the index covers each entry that they report as delivered.
        let (contacts, refused) = (node.published.contacts, try acts.refusedTerritories())
        // Readers see a transaction before the event loop publishes its index.
        let index = try node.store.applied().number
        guard index >= minimum else { return nil }
        return ReadIndex(index: index, today: SystemClock.today.text, contacts: contacts, refused: refused)
    }
}
