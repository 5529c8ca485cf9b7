/// Limits for one turn of a territory's node. A turn is one transaction with one sync, and all its callers wait for it.
package enum TerritoryLimits {
    /// Maximum number of drafts in a turn. A larger submission gets a turn of its own.
    package static let turnDrafts = 4_096
    /// Bytes of entries after which a turn accepts no further submission: about 30 ms on a slow disk.
    package static let turnBytes = 2 << 20
    /// Time between two checks of a full disk for free space.
    package static let probeMilliseconds: UInt64 = 1_000
    /// Maximum time that a node waits for the centre after a start before it assigns numbers. A hello on a connection
    /// with a round trip of 600 ms takes less, and a clerk can wait that long.
    package static let startupWaitMilliseconds: UInt64 = 5_000
    /// Lag of the clock behind the last timestamp from which the operator is warned.
    package static let clockRemarkMilliseconds: UInt64 = 5_000
    /// Time without an answer after which quarantined entries are requested again.
    package static let moveAgainMilliseconds: UInt64 = 5_000
}
