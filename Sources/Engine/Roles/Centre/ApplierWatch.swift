package import Consensus
import Records
package import Wire

/// State of a member's applier, as the member reports it to the others.
package struct ApplierReport: Hashable, Sendable {
    package var term: Term = 0
    package var applied: LogIndex = 0
    /// The remaining properties are those of `PeerState`.
    package var isSlow = false
    package var failedBatch: LogIndex = 0
    package var lastRejection: LogIndex = 0

    package init() {}

    package init(_ state: PeerState) {
        (term, applied, isSlow) = (state.term, state.applied, state.isSlow)
        (failedBatch, lastRejection) = (state.failedBatch, state.lastRejection)
    }

    /// Leaves the term unchanged, because it must match the leader that the state names.
    package func write(into state: inout PeerState) {
        (state.applied, state.isSlow) = (applied, isSlow)
        (state.failedBatch, state.lastRejection) = (failedBatch, lastRejection)
    }
}

/// Recent reports of other appliers, the failure of this node's applier, and the logs that wait after a failure.
struct ApplierWatch: Sendable {
    /// Age at which a report expires: one second.
    private static let reportTicks = 20
    /// Longest wait for a connected voter that has not reached a failed batch: three seconds.
    private static let patienceTicks = 60
    /// Pause before a rejected log is retried under the same leader: one hour.
    private static let retryTicks = 72_000

    private var ticks = 0
    private var reports: [ReplicaID: (report: ApplierReport, tick: Int)] = [:]
    private var holds: [AuthorNumber: (reason: String, tick: Int)] = [:]
    private var failedAt = 0
    var failure: BatchRejection? { didSet { failedAt = ticks } }

    var awaitsSlowVoters: Bool { ticks - failedAt < Self.patienceTicks }

    subscript(peer: ReplicaID) -> ApplierReport? {
        get { reports[peer].flatMap { ticks - $0.tick < Self.reportTicks ? $0.report : nil } }
        set { reports[peer] = newValue.map { ($0, ticks) } }
    }

    mutating func hold(after rejection: BatchRejection) {
        holds[rejection.author] = (rejection.refusal, ticks)
    }

    func reasonToHold(_ author: AuthorNumber) -> String? { holds[author]?.reason }

    mutating func endLeadership() { holds = [:] }

    /// Returns the authors whose logs are retried from now on.
    mutating func tick() -> [AuthorNumber] {
        ticks += 1
        let due = holds.filter { ticks - $0.value.tick >= Self.retryTicks }.keys.sorted()
        for author in due { holds[author] = nil }
        return due
    }
}
