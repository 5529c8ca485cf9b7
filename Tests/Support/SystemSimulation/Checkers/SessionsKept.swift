import Records
import Roles
import Simulation
import Uplink

/// Checks that the centre never ends a living session in favour of a copy (design, "Link").
struct SessionsKept {
    /// Author of each welcomed session that has given the centre no reason to end it.
    private var living: [Session: UInt32] = [:]
    /// Virtual time at which the centre closed such a session.
    private var closed: [Session: UInt64] = [:]

    mutating func isSent(_ message: UplinkMessage, on line: SystemWorld.Line, in world: SystemWorld) throws {
        switch message {
        case .welcome(let welcome):
            try isGiven(welcome.frontier.author, to: line, in: world)
            living[line.session] = welcome.frontier.author
        case .refused, .reseat: living[line.session] = nil
        default: return
        }
    }

    mutating func isClosed(_ session: Session, because reason: String, now: UInt64) {
        if reason.hasPrefix("the node has sent nothing") { living[session] = nil }
        closed[session] = closed[session] ?? now
    }

    /// Checks the other sessions of a log that the centre hands to a line, or ends at its request.
    func isGiven(_ author: UInt32, to line: SystemWorld.Line, in world: SystemWorld) throws {
        guard line.centre.role?.seats[AuthorNumber(author)]?.isInUse == true else { return }
        for (session, held) in living.sorted(by: { $0.key.number < $1.key.number }) where held == author {
            guard let other = world.lines[session], other.centre === line.centre, other.territory !== line.territory,
                world.carries(other), closed[session] ?? world.now == world.now
            else { continue }
            throw Violation("sessions", "\(line.territory.label) ends the living session of \(other.territory.label)")
        }
    }
}
