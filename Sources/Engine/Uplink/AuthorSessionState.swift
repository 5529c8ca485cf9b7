package import Vault

/// The centre's state for the author (log writer) that a hello names. The centre role loads it before the hello is
/// validated.
package struct AuthorSessionState: Hashable, Sendable {
    /// Territory of the author's seat.
    package var territory: String
    /// Last entry of the author's log that is applied and on a quorum.
    package var frontier: Frontier
    /// The centre's digest at the last entry of the hello; nil if the centre does not have that entry.
    package var digestAtLast: Digest?
    package var pass: SessionTokenRecord?
    /// Last position of the territory's downlink.
    package var downlinkLast: UInt64
    /// Seat that replaces this author; nil while the author is in use.
    package var successor: UInt32?
    /// False if no node has connected under the successor's seat yet.
    package var isSuccessorInUse = true
    /// True if another session of this log is open.
    package var isConnected = false
    /// Reason why the author is closed; nil otherwise.
    package var closed: String?
    /// Value of `Welcome.closure`.
    package var closure: String?
    /// Request for the confirmed numbers that the node has received, sent before the welcome; nil if none is needed.
    package var recovered: RecoveryNotice?
    /// True if the downlink must wait, because the centre recovers confirmed numbers.
    package var downlinkWaits = false
    /// Value of `Welcome.logRefusal`.
    package var logRefusal: String?
    package var cap = BandwidthCap.none
    /// Maximum bytes of entries in flight from the node.
    package var windowBytes = UplinkLimits.windowBytes

    package init(
        territory: String, frontier: Frontier, digestAtLast: Digest?, pass: SessionTokenRecord?, downlinkLast: UInt64,
        successor: UInt32? = nil, closed: String? = nil
    ) {
        self.successor = successor
        self.closed = closed
        self.territory = territory
        self.frontier = frontier
        self.digestAtLast = digestAtLast
        self.pass = pass
        self.downlinkLast = downlinkLast
    }
}
