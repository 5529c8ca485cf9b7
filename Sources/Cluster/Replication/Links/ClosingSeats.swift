import CentreState
import Contract
import Law
package import NodeBase
package import Records
package import Roles

/// Seats of closed offices whose logs the centre still accepts.
extension CentreActs {
    /// Ends the log of a closed office's node (`drained`), or accepts it again (`resumed`).
    package func commit(_ verb: TerritoryAct.Verb, of seat: CentreSeat, officer: String) async throws(NodeError) {
        let words = Decision.Act(
            number: "author \(seat.author.number)", date: SystemClock.today, basis: "closing of \(seat.territory)",
            officer: officer)
        let act = TerritoryAct(verb: verb, territory: seat.territory, name: String(seat.seat), act: words)
        guard case .recorded = try await commit([.control(.territory(act))])[0] else { throw .noLeader }
    }
}
