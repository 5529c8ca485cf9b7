/// Responds to heartbeats for a follower while its host waits for the disk and cannot step the replica.
///
/// The response depends on stored state: the term, the vote and the leader that the replica follows. No vote of a later
/// term can be sent before the next step. So the response is as valid as the replica's own.
package struct HeartbeatResponder: Hashable, Sendable {
    fileprivate var id: ReplicaID
    fileprivate var leader: ReplicaID
    fileprivate var term: Term
    fileprivate var last: LogIndex

    /// Returns the response to a heartbeat of this leader in this term, otherwise nil. The result is also nil if the
    /// heartbeat names entries after the end of this log: only the replica can detect a loss of data.
    package func answer(to message: RaftMessage) -> RaftMessage? {
        guard case .heartbeat(let heartbeat) = message.body, message.from == leader, message.to == id,
            message.term == term, heartbeat.acknowledged <= last
        else { return nil }
        return RaftMessage(from: id, to: leader, term: term, body: .heartbeatResponse(round: heartbeat.round))
    }
}

extension Replica {
    /// Heartbeat responder that is valid until the next step. Nil if this replica follows no leader, or while a new
    /// term or vote is being stored.
    package var heartbeatResponder: HeartbeatResponder? {
        guard role == .follower, let leader, isHardStateStored else { return nil }
        return HeartbeatResponder(id: id, leader: leader, term: term, last: log.last)
    }
}
