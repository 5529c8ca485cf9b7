/// Peer that forwarded a request, as identified by its certificate.
package enum ForwardingPeer: Hashable, Sendable {
    case territory(String)
    /// Member of the centre's group. It has already checked the rights of the officer who asks.
    case centre(String)
    /// Node of the centre that was not added to the group yet or was removed. It gets no answer.
    case stranger(String)
}
