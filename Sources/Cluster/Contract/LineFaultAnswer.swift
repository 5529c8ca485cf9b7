/// Reason why a node has no line to an address of the centre, and the time since which this is so. It is an element of
/// the member `line_faults`, which a node omits while it needs no other line.
package struct LineFaultAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("LineFault", Self.self)

    package enum Cause: String, Hashable, Sendable, CaseIterable {
        /// No program listens at the port.
        case refused
        case unknownHost = "unknown-host"
        /// The machine does not answer, or no network leads there.
        case noAnswer = "no-answer"
        /// The program at the address is no node of this centre.
        case notOfCentre = "not-of-centre"
        case certificate
        /// The clocks of the two nodes differ too much.
        case clock
        /// The node answers, but does not lead the centre. Territories need the leader.
        case notLeader = "not-leader"
        /// The centre refuses this node.
        case rejected
    }

    /// Name of the node at the address; empty if it is not known.
    package var node: String
    /// `HOST:PORT`.
    package var address: String
    /// Raw value of `Cause`. A later release can send others.
    package var cause: String
    /// The reason as a clause, such as "no program listens there".
    package var reason: String
    /// ISO 8601 (UTC).
    package var since: String

    package init(node: String, address: String, cause: Cause, reason: String, since: String) {
        self.node = node
        self.address = address
        self.cause = cause.rawValue
        self.reason = reason
        self.since = since
    }
}
