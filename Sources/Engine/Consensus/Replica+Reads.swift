/// Linearizable reads without an entry in the log (§6.4):
///
/// 1. A leader that has not committed an entry of its own term does not know the commit index. Its reads wait until it
///    has.
/// 2. A read notes the commit index. Then a quorum must answer a heartbeat that was sent after the read arrived, which
///    confirms leadership. Rounds are numbered, so an older response proves nothing (old responses can reach a leader
///    after a pause).
/// 3. The read can be answered once the state has applied that index.
extension Replica {
    mutating func read(context: UInt64) {
        guard let leading else {
            return effects.append(.refused(context: context, .notLeader(leader: leader)))
        }
        guard leading.reads.waiting.count < ReadRounds.waitingMax else {
            return effects.append(.refused(context: context, .busy))
        }
        self.leading?.reads.wait(context)
    }

    /// Starts the next round if reads wait. The round of a sole voter ends at once.
    mutating func beginReads() {
        guard isEstablished else { return }
        // All other members may have been removed during the open round. No response would then complete it.
        finishReads()
        while leading?.reads.begin(at: commit) == true {
            sendHeartbeats()
            finishReads()
        }
    }

    mutating func finishReads() {
        guard let leading, !leading.reads.open.isEmpty else { return }
        let round = leading.reads.round
        let proven = Quorum.reached(membership) { member in
            member == id ? round : leading.place(of: member).map { leading.followers[$0].round } ?? 0
        }
        guard proven >= round else { return }
        for context in self.leading?.reads.close() ?? [] {
            effects.append(.readReady(context: context, index: leading.reads.index))
        }
    }
}
