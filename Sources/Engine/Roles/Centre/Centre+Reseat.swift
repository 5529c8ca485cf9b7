import Consensus
import Records
import Uplink
import Wire

/// New seats for territories whose log cannot continue, and the return of their former logs. The centre deletes nothing
/// to reconcile logs. The former log stays unchanged and receives no more entries.
extension Centre {
    /// Requests a new seat for a node.
    mutating func reseat(_ reseat: Reseat, _ session: Session, _ turn: inout CentreTurn, _ moment: Moment) {
        guard let link = links[session] else { return }
        guard isLeader else {
            return with(session, &turn, moment) {
                $0.refuseSeat(
                    .notLeader, "this node does not lead the centre now: try the other nodes, or this one again later")
            }
        }
        let former = AuthorNumber(reseat.author)
        let isConnected = !links.sessions(of: former).isEmpty
        if let refusal = seats.refusal(of: reseat, by: link.peer, isConnected: isConnected) {
            if refusal == .copyOfConnected { links.noteCopy(of: former, moment) }
            if refusal == .replaced { return refuseAndClose(session, refusal, &turn) }
            return with(session, &turn, moment) { $0.refuseSeat(refusal.code, refusal.reason) }
        }
        guard !isConnected, !awaitsCopy(before: reseat, on: session, now: moment.steadyMilliseconds) else {
            return with(session, &turn, moment) { $0.wait(now: moment.steadyMilliseconds) }
        }
        seats.keepReported(reseat.last, of: former, &turn)
        turn.immediateEffects.append(.reseat(session, link.peer, reseat))
    }

    mutating func handleReseatInput(_ input: CentreInput, _ turn: inout CentreTurn, _ moment: Moment) {
        switch input {
        case .reseated(let session, let answer):
            let wasAdmitted = seats.wasAdmitted(AuthorNumber(answer.author))
            with(session, &turn, moment) { receiver in
                guard wasAdmitted else { return receiver.reseated(answer) }
                return receiver.refuseSeat(
                    .cloned,
                    "a copy of this node already has the new seat, author \(answer.author): this one is read-only")
            }
        case .reseatRefused(let session, let refusal):
            with(session, &turn, moment) { $0.refuseSeat(refusal.code, refusal.reason) }
        case .formerRead(let session, let batch):
            with(session, &turn, moment) { $0.formerRead(batch, now: moment.steadyMilliseconds) }
        default: return
        }
    }

    /// Reads entries of a former log, or of a seat in use. Only the territory that wrote the log
    /// receives them.
    mutating func readFormer(
        _ ask: FormerLogRequest, _ session: Session, _ turn: inout CentreTurn, _ moment: Moment
    ) {
        guard let link = links[session], let former = seats[AuthorNumber(ask.author)],
            former.territory == link.peer.territory, ask.after < former.frontier
        else { return with(session, &turn, moment) { $0.formerRead(nil, now: moment.steadyMilliseconds) } }
        turn.immediateEffects.append(.readFormer(session, ask))
    }
}
