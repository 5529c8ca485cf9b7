package import Vault

/// The centre's view of a log of the node's territory that the node neither writes nor continues (design, "Partners").
/// The node keeps a copy of each such log.
package struct TerritoryLog: Hashable, Sendable {
    package enum State: UInt8, Hashable, Sendable, CaseIterable {
        /// The centre accepts entries of this log only from its own node, which is connected or expected.
        case connected = 1
        /// The log's node has no session. The centre accepts the entries of a copy.
        case absent = 2
        /// The log's node has no session, and the centre has lost data. It needs the confirmed numbers before the
        /// entries.
        case unreported = 3
        /// The seat was replaced or closed. The log ends at the frontier.
        case ended = 4
    }

    package var frontier: Frontier
    package var seat: UInt32
    /// Name of the seat's node, and the digest of its public key if the centre knows it.
    package var name: String
    package var key: Digest?
    package var state: State
    /// True if `keys` holds the author's key tree. A node begins a copy only then.
    package var hasKeys = false
    package var keys: [Reseated.Key] = []

    package var author: UInt32 { frontier.author }

    package init(frontier: Frontier, seat: UInt32, name: String, key: Digest?, state: State) {
        self.frontier = frontier
        self.seat = seat
        self.name = name
        self.key = key
        self.state = state
    }
}

/// A node's report on its copy of another log of its territory.
package struct LogCopy: Hashable, Sendable {
    package var author: UInt32
    /// Last entry of the copy.
    package var last: UInt64
    /// True if the node knows that the log's own node is absent, and has nothing more to deliver for it.
    package var isDelivered: Bool

    package init(author: UInt32, last: UInt64, isDelivered: Bool) {
        self.author = author
        self.last = last
        self.isDelivered = isDelivered
    }
}
