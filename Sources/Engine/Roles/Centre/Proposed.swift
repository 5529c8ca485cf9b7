import Consensus
import Records
import Uplink
import Wire

/// Proposal together with its origin, which decides who receives the result.
struct Proposed: Sendable {
    enum Origin: Sendable {
        case batch(Session)
        /// A batch that arrived in a bundle.
        case carried(Ticket)
        /// A batch that another node of the author's territory has sent on its connection.
        case copy(Session)
        /// Operations of the centre. The shares assign the outcomes to the tickets, in order.
        case own([Share])
        /// The start entry of this leader, and the upgrade entry of a pending one.
        case start
        /// Proposal that contains only the time.
        case time
        /// Confirmed numbers that a node received from the lost centre.
        case numberReport(Session)
    }

    /// Number of outcomes of a proposal that belong to one ticket.
    struct Share: Sendable {
        var ticket: Ticket
        var acts: Int
        /// True if the client is answered at commit, before the entry is applied.
        var isAuditedRead: Bool
    }

    var origin: Origin
    /// Last serial that the proposal drew from each series.
    let numbers: [String: UInt32]
    /// Last entry of the batch; nil if the proposal holds no batch.
    let last: BatchEnd?
    private(set) var payload: [UInt8]
    let bytes: Int

    init(origin: Origin, numbers: [String: UInt32] = [:], last: BatchEnd? = nil, payload: [UInt8]) {
        self.origin = origin
        self.numbers = numbers
        self.last = last
        self.payload = payload
        bytes = payload.count
    }

    /// True if the payload is large enough to prepare it on another thread.
    var isLong: Bool { bytes > CentreTurnLimits.preparedBytes }

    /// Number of callers that wait for the result.
    var tickets: Int { if case .own(let shares) = origin { shares.count } else { 0 } }

    /// Time of the proposal, in monotonic milliseconds.
    var askedAt: UInt64 = 0
    var isCommitted = false
    /// True once the applier has processed the proposal, in a transaction that is still open.
    var isWorked = false

    /// Releases the payload. `bytes` keeps its size.
    mutating func release() {
        payload = []
    }
}

/// Operations of one turn that will share a proposal.
struct TurnActs: Sendable {
    var shares: [Proposed.Share] = []
    var entries: [[UInt8]] = []
    var bytes = 0
    /// Last serial drawn from each series.
    var numbers: [String: UInt32] = [:]
}
