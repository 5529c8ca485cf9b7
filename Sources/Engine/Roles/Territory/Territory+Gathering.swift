import Records
import Uplink

/// Answers to a centre that was recovered with loss (design, "Centre behind").
extension Territory {
    /// Reports the received numbers to the centre. If the node has downlink items that the centre has lost, it first
    /// discards them, continues from the last valid position, and restarts. Decisions that it follows and entries in
    /// its index can be among the lost ones.
    mutating func take(_ recovered: RecoveryNotice, on session: Session, _ work: inout TurnContext) {
        askedForReport = session
        if state.downlink <= recovered.downlink {
            work.turn.effectsAfterCommit.append(.readReceivedNumbers(session, after: recovered.frontier))
        }
        discardLost(recovered, &work)
    }

    mutating func discardLost(_ recovered: RecoveryNotice, _ work: inout TurnContext) {
        guard state.downlink > recovered.downlink else { return }
        work.turn.remarks.append(
            """
            the centre was recovered with loss (generation \(recovered.generation)): the downlink, received up to \
            position \(state.downlink), starts again after position \(recovered.downlink)
            """)
        work.turn.taken.append(.givenUp(after: LogAddress(author: .centre, index: recovered.own)))
        state.downlink = recovered.downlink
        state.mustRebuildIndex = true
        work.turn.isDurable = true
        work.turn.effectsAfterCommit.append(.restartProcess)
    }

    /// Sends lost decisions to a centre that has not asked for them. It does not ask a node that has joined since and
    /// adopted an older directory. The report is read before any batch, so an edition arrives before its cards.
    func reportLostDecisions(on session: Session, _ work: inout TurnContext) {
        guard state.hasLostDecisions, askedForReport != session else { return }
        work.turn.effectsAfterCommit.append(.readReceivedNumbers(session, after: state.last))
    }
}
