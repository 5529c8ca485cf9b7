import Consensus
import Records
import Roles
import Simulation

/// Checks that a node answers every request while its process runs.
extension SystemWorld {
    /// Run of a node's process.
    enum Process: Hashable, Sendable {
        case centre(ReplicaID, run: Int)
        case territory(Int, run: Int)
    }

    func note(_ input: CentreInput, at host: CentreHost) {
        switch input {
        case .submit(let ticket, _), .read(let ticket, _), .change(let ticket, _, _, _), .transfer(let ticket, _, _),
            .carried(let ticket, _, _, _):
            callers.asks(ticket.number, at: .centre(host.id, run: host.run), now: agenda.now)
        default: break
        }
    }

    func note(_ input: TerritoryInput, at host: TerritoryHost) {
        switch input {
        case .submit(let ticket, _), .access(let ticket, _):
            if host.partnerSettings != nil { paired.asks(ticket, at: host, now: agenda.now) }
        default: break
        }
        switch input {
        case .submit(let ticket, _), .access(let ticket, _), .carried(let ticket, _, _), .carriedMessage(let ticket, _):
            callers.asks(ticket.number, at: .territory(host.number, run: host.run), now: agenda.now)
        default: break
        }
    }

    /// - Parameter time: requests from before this time must have an answer.
    func callersAreAnswered(before time: UInt64) throws(Violation) {
        callers.ends { !isRunning($0) }
        try callers.check(before: time)
    }

    private func isRunning(_ process: Process) -> Bool {
        switch process {
        case .centre(let id, let run): centres.contains { $0.id == id && $0.run == run && $0.isUp }
        case .territory(let number, let run):
            territories.contains { $0.number == number && $0.run == run && $0.isUp }
        }
    }
}
