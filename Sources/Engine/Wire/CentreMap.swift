import Consensus

/// Addresses of the centre. Sent to every territory when its session opens, and after each change.
package struct CentreMap: Hashable, Sendable {
    /// HOST:PORT of each node of the centre, the leader's first where it is known.
    package var addresses: [String]
    /// True if the node that sends this map leads the centre.
    package var isLeader: Bool
    /// Number of times that the centre was recovered after a lost quorum, as this node knows it. A node that knows a
    /// later generation does not talk to a node of an earlier one.
    package var generation: UInt32
    /// Ticket with which the sender, a follower, passes one new connection on to the leader. Empty if the sender knows
    /// no leader.
    package var relayTicket: [UInt8] = []

    package init(addresses: [String], isLeader: Bool, generation: UInt32 = 0) {
        self.addresses = addresses
        self.isLeader = isLeader
        self.generation = generation
    }
}

extension CentreMap: WireMessage {
    static var blank: CentreMap { CentreMap(addresses: [], isLeader: false) }

    mutating func fields(_ coder: inout some FieldCoder) throws(WireError) {
        try coder.list(1, &addresses, "addresses", most: Membership.membersMax)
        try coder.value(2, &isLeader, "leader")
        try coder.value(3, &generation, "generation")
        try coder.value(4, &relayTicket, "ticket")
    }
}
