/// Times in ticks and sizes in bytes. The host determines the length of a tick. With 50 ms, an election takes about a
/// second.
package struct ReplicaLimits: Hashable, Sendable {
    /// Minimum election timeout. The host draws a value between this and twice this, less one. A follower ignores
    /// requests for votes for this time after the leader's last message (thesis §4.2.3), and a leader must get
    /// responses from a quorum within this time (§6.2).
    package var electionTicks = 10
    /// Time between two heartbeats of a leader. Must be much less than `electionTicks`.
    package var heartbeatTicks = 1
    /// Time for which one long message may delay all others on a slow link. Until then, a member whose bytes arrive
    /// counts as reachable. A link with a megabit per second carries an append of `messageCost` in this time.
    package var messageTicks = 200
    /// Maximum cost of entries in one append message. A single entry above it is sent alone.
    package var messageCost = 1 << 20
    /// The same limit after a lost connection. It doubles with each acknowledgement, so a flapping link makes progress.
    package var firstMessageCost = 32 << 10
    /// Maximum number of append messages in flight to one follower.
    package var messagesInFlight = 64
    /// Maximum cost of entries in flight to one follower.
    package var costInFlight = 8 << 20
    /// Maximum cost of the leader's own uncommitted entries. A proposal above it is refused as `busy`, unless there are
    /// none.
    package var uncommittedCost = 32 << 20
    /// Maximum cost of stored and applied entries that are kept in memory for followers.
    package var cacheCost = 8 << 20
    /// Maximum size of one payload. A batch of the uplink has at most 4 MiB; the rest is room for its envelope.
    package var payloadBytes = 5 << 20
    /// Maximum distance of a message's term from this replica's term. No sequence of elections leads further ahead.
    package var termJump: UInt64 = 1 << 20

    package init() {}

    /// Checks that the limits are consistent.
    package func check() {
        precondition(
            heartbeatTicks >= 1 && electionTicks >= 3 * heartbeatTicks,
            "an election timeout must cover three heartbeats")
        precondition(messageCost > 0 && costInFlight >= messageCost, "one message must fit into what may be in flight")
        precondition(messagesInFlight >= 1 && uncommittedCost > 0 && payloadBytes > 0, "each limit must be positive")
    }
}
