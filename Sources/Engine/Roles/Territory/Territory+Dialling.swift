import Uplink

/// Connects to the centre. `DialPlan` chooses the routes, and the shell dials one at a time.
extension Territory {
    mutating func perform(_ step: DialPlan.Step, _ work: inout TurnContext) {
        switch step {
        case .call(let call): work.turn.immediateEffects.append(.call(call))
        case .pause(let range): work.turn.immediateEffects.append(.dial(after: range))
        case .giveUp:
            clock.lostConnection()
            work.turn.immediateEffects.append(.dial(after: uplink.disconnected()))
            startServing(unconfirmedBecause: "the centre cannot be reached", &work)
        }
    }

    /// Forgets the session, and requests the next round of dials.
    mutating func dialAgain(_ work: inout TurnContext) {
        let now = work.moment.steadyMilliseconds
        session = nil
        dialling.sessionEnded(
            hasDelivered: uplink.hasDelivered, wasSilent: uplink.isSilent(now: now), now: now, cap: cap)
        work.turn.immediateEffects.append(.dial(after: uplink.disconnected()))
    }
}
