import Consensus
import Roles
import Simulation
import Wire

/// Replaces the programs of a group one after another while it works.
extension SystemWorld {
    /// The first seed with all events of the simulated world. Smaller seeds keep the events that they had when they
    /// were recorded: there all programs support the newest level.
    package static let withAllEvents: UInt64 = 1_000_000_000

    var hasAllEvents: Bool { seed >= Self.withAllEvents }

    /// Draws the level that a new node's program supports.
    func firstProgram() -> Level {
        guard has(.rollingUpgrade), chance.next(below: 2) > 0 else { return .newest }
        // Partners need the fifth level.
        return hasPartners || isMixed && seed % 2 == 0 ? .fifth : .oldest
    }

    /// Gives a starting node the new program: by chance, or if the group's level requires it.
    func replaceProgram(of host: CentreHost) {
        guard hasAllEvents, host.newest < .newest else { return }
        let inForce = centres.compactMap(\.role?.level).max() ?? .oldest
        guard isHealing || host.newest < inForce || chance.next(below: 2) == 0 else { return }
        host.newest = .newest
        say("centre-\(host.id) has the new program")
    }

    /// Exchanges greetings with all running nodes.
    func greet(_ host: CentreHost) {
        for other in centres where other !== host && other.isUp {
            reach(.rollingUpgrade, if: other.newest != host.newest)
            give(.greeted(other.id, other.newest), to: host)
            give(.greeted(host.id, host.newest), to: other)
            if hasAllEvents { offerAgain(other, to: host) }
            guard judgesClocks else { continue }
            give(.clockHeard(other.id, wallMilliseconds: moment(other.skew).wallMilliseconds), to: host)
            give(.clockHeard(host.id, wallMilliseconds: moment(host.skew).wallMilliseconds), to: other)
        }
    }

    /// Restarts every node that still has the old program. `replaceProgram` then gives it the new one.
    func replacePrograms() throws {
        guard hasAllEvents else { return }
        for host in centres where host.newest < .newest {
            try crash(host, restartAfter: chance.next(in: 1_000...3_000_000), losesPower: false)
        }
    }

    /// Checks that the group's level is supported by the node that applied an entry.
    func checkLevel(_ applied: CentreApplied, at host: CentreHost) throws {
        guard applied.level > host.newest else { return }
        throw Violation(
            "levels", "the group is at level \(applied.level.number), and centre-\(host.id) knows \(host.newest.number)"
        )
    }
}
