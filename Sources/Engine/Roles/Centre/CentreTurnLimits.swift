import Uplink

/// Limits on the work that the centre accepts at a time.
package enum CentreTurnLimits {
    /// Maximum bytes of proposals that the applier has not processed, however fast it is (`ApplyPace`). Prepared
    /// proposals need about ten times their size in memory.
    package static let proposedBytes = 1 << 20
    /// Maximum bytes of batches that one turn proposes. Other callers wait for the end of the turn.
    package static let pieceBytes = 128 << 10
    /// The same limit while operations of the centre wait for their commit.
    package static let pieceBytesBesideActs = 16 << 10
    /// Maximum bytes of proposals that are applied in one transaction. Batches are acknowledged only after the
    /// transaction, so a connection's window must be larger.
    package static let appliedBytes = 2 << 20
    /// Size from which the centre's own operations are prepared on another thread.
    static let preparedBytes = 16 << 10
    /// Bytes of committed entries that a follower collects before it applies them.
    package static let gatheredBytes = 64 << 10
    /// Milliseconds that callers wait for a new leader, and for the fate of entries from the previous one. An election
    /// takes one or two seconds.
    static let patienceMilliseconds: UInt64 = 5_000
    /// Maximum number of operations that wait for earlier ones. This many are enough to amortise the cost of an entry.
    package static let ticketsHeld = 256
    /// Maximum bytes of entries in flight on all connections together. They stay in memory until they are applied.
    package static let windowBytes = 16 << 20

    /// Returns the window of each connection for this number of connections. The welcome contains it.
    static func window(ofEach lines: Int) -> UInt32 {
        let share = UInt32(clamping: windowBytes / max(1, lines))
        return min(UplinkLimits.windowBytes, max(UplinkLimits.leastWindowBytes, share))
    }

    /// Bytes of applied proposals after which the Raft log is compacted. Such a compaction takes a few milliseconds of
    /// a turn.
    package static let logBytes = 2 << 20
    /// Bytes of the log that a follower keeps, because it may lead next.
    package static let logBytesToLead = 16 << 20
    /// Maximum bytes of the log that are kept for connected followers. A follower that lacks more receives a snapshot.
    package static let logBytesForFollowers = 256 << 20
    /// Maximum bytes of the log that are kept while a snapshot is made or sent. A longer log would make each start
    /// slow.
    package static let logBytesForSnapshots = 1 << 30

    /// Returns the maximum bytes of the log that are kept for members that are offline. Up to an eighth of the store,
    /// the log is applied sooner than a snapshot is made, checked and sent.
    static func logBytesForAbsent(store: UInt64) -> Int {
        min(logBytesForSnapshots - logBytes, max(logBytesForFollowers, Int(clamping: store / 8)))
    }

    /// Maximum bytes of the centre's own entries in one proposal.
    package static let ownBytes = 4 << 20
    /// Bytes of proposals in flight at which operations are refused. The limit is lower than the Raft log's own, so the
    /// log never refuses an operation that already has a number.
    package static let waitingBytes = 16 << 20
}
