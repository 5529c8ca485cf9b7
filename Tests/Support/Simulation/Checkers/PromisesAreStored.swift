import Consensus

/// Checks that votes, acknowledgements and heartbeat answers leave only after their content is durable, and that a node
/// votes once in a term.
struct PromisesAreStored {
    private struct Ballot: Hashable {
        var voter: ReplicaID
        var life: Int
        var term: Term
    }

    private var votes: [Ballot: ReplicaID] = [:]

    mutating func sends(_ message: RaftMessage, from node: SimulatedNode) throws(Violation) {
        let durable = node.store.durable
        switch message.body {
        case .vote(true):
            let ballot = Ballot(voter: message.from, life: node.life, term: message.term)
            if let other = votes[ballot], other != message.to {
                throw Violation(
                    "one vote a term", "\(message.from) votes for \(other) and \(message.to) in \(message.term)")
            }
            votes[ballot] = message.to
            let stored = durable.hardState
            guard stored.term > message.term || (stored.term == message.term && stored.vote == message.to) else {
                throw Violation("promises are stored", "\(message.from) votes in \(message.term) before storing it")
            }
        case .appended(let match) where message.term == node.standing.term:
            guard durable.last >= match else {
                throw Violation("promises are stored", "\(message.from) acknowledges \(match), stored \(durable.last)")
            }
        case .heartbeatResponse:
            guard durable.hardState.term >= message.term else {
                throw Violation("promises are stored", "\(message.from) speaks in \(message.term) before storing it")
            }
        default: break
        }
    }

    /// Checks that a new leader has the votes of a quorum. Its own vote must be on its disk.
    func leads(_ node: SimulatedNode, in term: Term) throws(Violation) {
        let (id, own) = (node.id, node.store.durable.hardState)
        let elected = Quorum.holds(node.membership) { voter in
            guard voter != id else { return own.term == term && own.vote == id }
            return (0...1).contains { votes[Ballot(voter: voter, life: $0, term: term)] == id }
        }
        guard elected else {
            throw Violation("elected by a quorum", "\(id) leads term \(term) without a quorum's stored votes")
        }
    }
}
