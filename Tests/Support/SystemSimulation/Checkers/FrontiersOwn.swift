import CentreState
import Records
import Roles
import Simulation
import TerritoryShard
import Uplink

/// Checks that a node accepts the centre's frontier only for its own log, and not for that of another copy.
enum FrontiersOwn {
    static func leaves(_ message: UplinkMessage, on line: SystemWorld.Line) throws {
        guard case .frontier(let frontier) = message, line.territory.seat.author.number == frontier.author,
            let own = try line.territory.store?.digest(at: frontier.index), own.digest != frontier.digest
        else { return }
        throw Violation("frontier", "\(line.territory.label) receives the frontier of another copy's entries")
    }

    /// Checks that the centre has the same entries up to a new frontier, and that a node stores items of the downlink
    /// only if both logs agree.
    static func took(
        _ turn: TerritoryTurn, after before: EntryIndex, _ host: TerritoryHost, _ line: SystemWorld.Line?,
        _ centre: CentreStore?
    ) throws {
        if let frontier = turn.state?.frontier, frontier > before,
            let theirs = try centre?.digest(of: host.seat.author, at: frontier),
            let own = try host.store?.digest(at: frontier), own.digest != theirs
        {
            throw Violation("frontier", "\(host.label) has frontier \(frontier), but another copy wrote those entries")
        }
        if let welcome = line?.frontier, turn.taken.contains(where: \.isOfDownlink),
            try host.store?.digest(at: welcome.index)?.digest != welcome.digest
        {
            throw Violation("frontier", "\(host.label) stores downlink items although its log is not the centre's")
        }
    }
}
