import Records
import Uplink
import Vault

/// State of the partnership between turns. Only the copy and the acknowledged index are stored.
struct Partnership: Sendable {
    let settings: PartnerSettings
    var pairing = Pairing()
    /// Random number that identifies this run of the process.
    var life: UInt64 = 0
    /// Connections that wait for the other side's hello.
    var greetings: [PartnerConnection] = []
    var link: PartnerLink?
    var held = HeldAnswers()
    /// Time of the partner's last message by the monotonic clock; before the first one, the time of the start.
    var heardAt: UInt64 = 0
    /// Time of the next dial; nil during a dial.
    var callAt: UInt64? = 0
    /// True from the start until a known partner has compared its copy with this log, or the wait has ended. These
    /// files can be an older image, whose next numbers are already issued.
    var isStarting = false
    /// Explanation for the operator if the partner has entries of this node's log that this node lacks; otherwise nil.
    var outrun: String?
    /// Last own entry that the partner must acknowledge before the node is paired. Answers wait from then on.
    var goal: EntryIndex?
    /// Phases recorded in the audit log since the node was last paired. While paired, only `paired`.
    var journalled: Set<Pairing.Phase> = []
    /// Last reason in the operator's log. A dial that fails for the same reason is not logged again.
    var remarked: String?
    var rest = PairingBackoff()

    var isBehindPartner: Bool { outrun != nil }

    /// True if answers with numbers wait for the partner.
    var holdsAnswers: Bool { pairing.phase == .paired || goal != nil || isStarting }
}

struct PartnerConnection: Sendable {
    var session: Session
    var key: Digest?
    var isDialled: Bool
    var openedAt: UInt64
}

/// Session with the partner. It also tracks the stream of this node's log to the partner.
struct PartnerLink: Sendable {
    var connection: PartnerConnection
    var author: AuthorNumber
    var life: UInt64
    /// Last entry of the partner's log at its hello.
    var last: EntryIndex
    var heardAt: UInt64
    var aliveAt: UInt64 = 0
    /// End of the copy in this node's last request.
    var asked: EntryIndex?
    /// Position of the partner's request while the own digest there is read.
    var unchecked: Frontier?
    /// Last own entry that was sent; nil until the partner's copy is known to be a prefix of this node's log.
    var sent: Frontier?
    /// Ends and sizes of the batches without an acknowledgement.
    var underWay: [(end: Frontier, bytes: Int)] = []
    /// Size of the next read of the store. It grows with each acknowledgement.
    var batchSize = BatchSize(most: PartnerLimits.batchBytes)
    /// End of this node's log when the running read of the store was requested; nil without one.
    var readsUpTo: EntryIndex?
    /// True if the last read has reached that end, so that only the turns since then are left to send.
    var isNearEnd = false

    var session: Session { connection.session }
    var hasRoom: Bool { underWay.reduce(0) { $0 + $1.bytes } < PartnerLimits.windowBytes }
}

/// Exponential backoff before the next pairing. Each loss of the partner delays callers by two seconds and adds three
/// audit entries. A flapping link therefore waits longer each time: one second, two, four, and so on.
struct PairingBackoff: Sendable {
    private(set) var until: UInt64 = 0
    private var losses = 0
    private var lostAt: UInt64 = 0
    private var life: UInt64?

    mutating func noteLoss(now: UInt64) {
        if now >= max(lostAt, until) + PartnerLimits.longestPairingBackoffMilliseconds { losses = 0 }
        losses += 1
        lostAt = now
        until = now + min(500 << min(losses, 16), PartnerLimits.longestPairingBackoffMilliseconds)
    }

    /// Forgets the losses if the partner is a new process: a restart is no fault of the link.
    mutating func noteHello(life new: UInt64) {
        if life != new { self = PairingBackoff(life: new) }
    }
}

extension PairingBackoff {
    fileprivate init(life: UInt64) {
        self.init()
        self.life = life
    }
}
