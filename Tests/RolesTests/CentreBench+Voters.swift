import Consensus
import Roles
import Testing

/// Simulates the second of three voters for a bench that is the first. The third voter is silent.
extension CentreBench {
    /// Answers the leader's messages to the second voter until there are no more.
    mutating func answerAsSecond() {
        for _ in 0..<50 {
            let replies = immediateEffects.compactMap { effect -> CentreInput? in
                guard case .sendPeer(let message) = effect, message.to == 2 else { return nil }
                let body: RaftMessage.Body
                var term = message.term
                switch message.body {
                case .requestPreVote: (term, body) = (term.next, .preVote(granted: true))
                case .requestVote: body = .vote(granted: true)
                case .append(let append):
                    body = .appended(match: append.entries.last?.index ?? append.previous.index)
                case .heartbeat(let heartbeat): body = .heartbeatResponse(round: heartbeat.round)
                default: return nil
                }
                return .peer(RaftMessage(from: 2, to: 1, term: term, body: body))
            }
            immediateEffects = []
            if replies.isEmpty { return }
            give(replies)
        }
    }

    /// Makes this replica the leader, with the vote of the second voter.
    mutating func lead() {
        for _ in 0..<200 where !centre.isLeader || centre.openTerm == nil {
            give(.tick)
            answerAsSecond()
        }
        #expect(centre.openTerm != nil)
    }

    /// Makes the second voter the leader. Its log has the entries up to `held` and one entry of its own.
    mutating func loseLead(after held: LogPosition) {
        let term = centre.standing.term.next
        let theirs = RaftEntry(index: held.index.next, term: term, payload: .proposal([]))
        let append = RaftMessage.Append(previous: held, entries: [theirs], commit: held.index, acknowledged: held.index)
        immediateEffects = []
        give(.peer(RaftMessage(from: 2, to: 1, term: term, body: .append(append))))
        #expect(centre.replica.lastMark == theirs.mark)
        immediateEffects = []
    }
}
