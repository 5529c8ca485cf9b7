package import Records
package import Uplink
package import Vault
package import Wire

/// Settings of a territory's node that has a partner, or listens for one.
package struct PartnerSettings: Hashable, Sendable {
    /// True if the node knows the partner's address. One of the two nodes must; both may.
    package var dials: Bool
    /// True if the node refuses documents while it is not paired (`--copies 2`).
    package var requiresCopy: Bool

    package init(dials: Bool, requiresCopy: Bool = false) {
        self.dials = dials
        self.requiresCopy = requiresCopy
    }
}

/// Input about the partner. A node without `PartnerSettings` gets none.
package enum PartnerInput: Sendable {
    /// Comes every `PartnerLimits.tickMilliseconds`.
    case tick
    /// A connection is open, and the other side has a valid certificate of a territory's node.
    ///
    /// `key` is the digest of that certificate's key.
    case up(Session, key: Digest?, isDialled: Bool)
    case down(Session)
    /// The dial of `call` has opened no session, for this reason.
    case callFailed(String)
    case received(Session, PartnerMessage)
    /// Answers `read`: the digest after the requested entry of this node's log, and the entries that follow.
    case read(Session, after: Frontier, entries: [[UInt8]])
    /// A read is about to show numbers of own entries up to this one. `recorded` permits it, and `answer` with the
    /// outcome `unavailable` forbids it, as for an audit entry.
    case shows(Ticket, upTo: EntryIndex)
}

/// Effect on the connection to the partner.
package enum PartnerEffect: Sendable {
    /// Dial the partner. `up` or `callFailed` must follow.
    case call
    case send(Session, PartnerMessage)
    /// Close the connection after its last message has left. `down` need not follow.
    case close(Session, reason: String)
    /// Read this node's log after this entry; no entries if `maximumBytes` is 0. `PartnerInput.read` returns the
    /// result.
    case read(Session, after: EntryIndex, maximumBytes: Int)
}

/// State of the second copy, for the operator.
package struct Pairing: Hashable, Sendable {
    package enum Phase: String, Hashable, Sendable {
        /// The partner answers, or the node has just started, and one of the two copies is not complete.
        case catchingUp = "catching-up"
        /// A number is shown only when both disks have its entry.
        case paired
        case alone
    }

    package var phase = Phase.catchingUp
    /// Time at which the number of copies last changed, by this node's clock; at first the time of the start.
    package var sinceMilliseconds: UInt64 = 0
    /// Reason why the node is not paired; nil if it is paired or no fault is known.
    package var reason: String?
    /// Author of the last partner; nil before the first session of this run.
    package var partner: AuthorNumber?
    /// Last own entry that a partner has acknowledged.
    package var acknowledged: EntryIndex = 0
    /// Time of the partner's last message. This node does not know what the partner has registered since.
    package var heardMilliseconds: UInt64?
    /// How far the partner's clock is ahead of this node's, in milliseconds; nil if they agree within some minutes.
    package var clockOffset: Int64?

    /// Number of disks that store an entry before its number is returned, in the current phase.
    package var copies: Int { phase == .paired ? 2 : 1 }
}

/// Limits of sizes and times between partners.
package enum PartnerLimits {
    package static let tickMilliseconds: UInt64 = 250
    /// Longest wait of a caller for the partner, and longest silence of a paired partner.
    package static let waitMilliseconds: UInt64 = 2_000
    /// Time between two keep-alives, and between two dials that fail.
    package static let aliveMilliseconds: UInt64 = 500
    /// Pause before the next dial after a refusal.
    package static let refusedMilliseconds: UInt64 = 2_000
    /// Bytes of one batch that is read from the store. Clerks of the partner wait for the turn that stores it.
    package static let batchBytes = UplinkLimits.batchBytes
    /// Bytes without an acknowledgement from which no further batch is sent.
    package static let windowBytes = 2 << 20
    /// Maximum number of connections that have not sent their hello yet.
    package static let greetings = 8
    /// Longest backoff after a loss of the partner. A pairing that lasts this long resets the count of losses.
    package static let longestPairingBackoffMilliseconds: UInt64 = 60_000
}
