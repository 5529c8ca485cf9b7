/// The leader's state for one other member.
package struct Progress: Hashable, Sendable {
    /// Phase of the replication to this member.
    ///
    /// - `probe`: the last common entry is unknown. One message at a time is sent, none while `waiting`. An
    ///   acknowledgement → `replicate`.
    /// - `replicate`: messages are streamed within the window. A refusal or a lost connection → `probe`.
    /// - `snapshot`: the log no longer has the next entry. `upTo` is nil until a snapshot is ready. The acknowledgement
    ///   of the snapshot → `replicate`, its failure → `probe`.
    package enum Mode: Hashable, Sendable {
        case probe(waiting: Bool)
        case replicate
        case snapshot(upTo: LogIndex?)
    }

    package let id: ReplicaID
    /// Last index up to which the member has acknowledged that it stores the leader's log.
    package private(set) var match: LogIndex
    /// Index of the next entry to send.
    package private(set) var next: LogIndex
    package private(set) var mode: Mode
    /// True if the member has answered since the last quorum check (thesis §6.2).
    var active = false
    /// True if bytes from the member have arrived since the last quorum check.
    var isReachable = false
    /// Number of quorum checks since the member last responded.
    private var checksWithoutAnswer = 0
    /// Value of `countsForQuorum` at the last check. It starts as true, because no member has answered a new leader
    /// yet.
    private var wasCounted = true
    /// Latest round of reads that the member has answered.
    private(set) var round: UInt64 = 0
    /// First index of the entries that are being read from the store for this member; nil if there are none.
    var loading: LogIndex?
    /// True if an append must be sent even without new entries, because the last ones may be lost.
    var needsEmptyAppend = false
    /// Answered heartbeats since the last append or acknowledgement.
    private var silentHeartbeats = 0
    /// True if the next probe repeats an unanswered one. It then contains no entries, because those of the first may
    /// have arrived and wait for a slow disk.
    private(set) var repeatsProbe = false
    private var window = FlightWindow()
    /// Maximum number of messages in flight after a refusal; nil if only the general limits apply. If the network
    /// reorders messages, earlier ones can be refused one by one. With a full window after each refusal, every refusal
    /// would cause a window of messages and more refusals.
    private var burst: Int?
    /// Maximum cost of a message since the connection was lost; nil if only the general limit applies.
    var reducedCost: Int?

    init(id: ReplicaID, next: LogIndex) {
        self.id = id
        self.match = 0
        self.next = next
        self.mode = .probe(waiting: false)
    }

    /// True if the leader keeps the log for this member. The previous check-quorum interval counts as well, because
    /// right after a check no member has answered yet.
    var isRecentlyActive: Bool { active || wasCounted }

    /// True if the member has answered Raft within the last three seconds. An open connection proves less: it stays
    /// open even if the member's disk hangs. A member that has acknowledged nothing to this leader has one check-quorum
    /// interval to answer.
    package var isAnswering: Bool { active || checksWithoutAnswer < (match > 0 ? 6 : 1) }

    /// True if the leader still reaches this member (rules 5 and 9 of elections).
    func countsForQuorum(_ limits: ReplicaLimits) -> Bool {
        active || isReachable && checksWithoutAnswer * limits.electionTicks < limits.messageTicks
    }

    /// Starts a new check-quorum interval.
    mutating func beginPeriod(_ limits: ReplicaLimits) {
        wasCounted = countsForQuorum(limits)
        checksWithoutAnswer = active ? 0 : checksWithoutAnswer + 1
        active = false
        isReachable = false
    }

    /// True if another message with entries can be sent now.
    func mayStream(_ limits: ReplicaLimits) -> Bool {
        mode == .replicate && loading == nil && window.hasRoom(limits, burst: burst)
    }

    /// Returns the maximum cost of the entries in the next message.
    func room(_ limits: ReplicaLimits) -> Int {
        min(limits.messageCost, reducedCost ?? .max, max(1, limits.costInFlight - window.cost))
    }

    mutating func sentProbe() {
        mode = .probe(waiting: true)
        silentHeartbeats = 0
    }

    mutating func streamed(through last: LogIndex, cost: Int) {
        next = last.next
        window.add(last: last, cost: cost)
        silentHeartbeats = 0
    }

    mutating func accepted(_ index: LogIndex, logReaches: Bool) {
        silentHeartbeats = 0
        if index > match, let held = burst {
            burst = held < FlightWindow.burstMax ? held * 2 : nil
        }
        if index > match, let cost = reducedCost { reducedCost = cost < Int32.max ? cost * 2 : nil }
        match = max(match, index)
        next = max(next, match.next)
        window.release(through: match)
        switch mode {
        case .probe: replicate()
        case .snapshot: if logReaches { replicate() }
        case .replicate: break
        }
    }

    /// Handles a refused append. Returns false if the refusal is outdated. `agreement` is the last index at which both
    /// logs can agree.
    mutating func refused(at index: LogIndex, agreement: LogIndex) -> Bool {
        switch mode {
        case .replicate:
            // A refusal at `match` itself comes from a restarted follower that requests an append to verify its log.
            guard index >= match else { return false }
            probe()
            burst = 1
        case .probe:
            guard index == next.previous else { return false }
            next = max(min(index, agreement.next), match.next)
            mode = .probe(waiting: false)
            repeatsProbe = false
        case .snapshot: return false
        }
        return true
    }

    /// Handles the response to a heartbeat, which can overtake an acknowledgement. After two responses without an
    /// acknowledgement, a message is lost or the disk is slow. A probe is then repeated, and a stream is followed by an
    /// empty append, to which the follower answers with what it lacks. Neither contains entries.
    mutating func receivedHeartbeatResponse(last: LogIndex) {
        silentHeartbeats += 1
        guard silentHeartbeats >= 2 else { return }
        silentHeartbeats = 0
        switch mode {
        case .probe:
            mode = .probe(waiting: false)
            repeatsProbe = true
        case .replicate: needsEmptyAppend = match < last
        case .snapshot: break
        }
    }

    mutating func answered(round: UInt64) {
        self.round = max(self.round, round)
    }

    /// Restarts the replication after the last acknowledged entry.
    mutating func probe(waiting: Bool = false) {
        next = match.next
        mode = .probe(waiting: waiting)
        repeatsProbe = false
        window = FlightWindow()
        loading = nil
    }

    mutating func needsSnapshot() {
        mode = .snapshot(upTo: nil)
        window = FlightWindow()
        loading = nil
    }

    mutating func sentSnapshot(upTo index: LogIndex) {
        mode = .snapshot(upTo: index)
    }

    private mutating func replicate() {
        next = match.next
        mode = .replicate
        window = FlightWindow()
        loading = nil
        needsEmptyAppend = false
    }
}

/// Append messages in flight to one member, oldest first.
struct FlightWindow: Hashable, Sendable {
    private struct Flight: Hashable, Sendable {
        var last: LogIndex
        var cost: Int
    }

    private var flights: [Flight] = []
    private(set) var cost = 0

    /// Value from which `burst` no longer limits the messages.
    static let burstMax = 64

    func hasRoom(_ limits: ReplicaLimits, burst: Int?) -> Bool {
        flights.count < min(limits.messagesInFlight, burst ?? .max) && (flights.isEmpty || cost < limits.costInFlight)
    }

    mutating func add(last: LogIndex, cost: Int) {
        flights.append(Flight(last: last, cost: cost))
        self.cost += cost
    }

    mutating func release(through index: LogIndex) {
        let arrived = flights.prefix { $0.last <= index }
        cost -= arrived.reduce(0) { $0 + $1.cost }
        flights.removeFirst(arrived.count)
    }
}
