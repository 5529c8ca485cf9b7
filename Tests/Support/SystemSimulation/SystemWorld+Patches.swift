import Consensus
import Roles
import Simulation
import Wire

/// Installs a patch release on one member after another while the group works.
extension SystemWorld {
    /// The first seed with all events of the simulated world. Smaller seeds keep the events that they had when they
    /// were recorded.
    package static let withAllEvents: UInt64 = 1_000_000_000

    var hasAllEvents: Bool { seed >= Self.withAllEvents }

    /// Draws whether a new node lacks the patch release.
    func drawLacksPatch() -> Bool { has(.rollingUpgrade) && chance.next(below: 2) > 0 }

    /// Gives a starting node the patch release: by chance, or once the faults have ended.
    func replaceProgram(of host: CentreHost) {
        guard host.lacksPatch, isHealing || chance.next(below: 2) == 0 else { return }
        host.lacksPatch = false
        say("centre-\(host.id) has the new program")
    }

    /// Exchanges greetings with all running nodes.
    func greet(_ host: CentreHost) {
        for other in centres where other !== host && other.isUp {
            reach(.rollingUpgrade, if: other.lacksPatch != host.lacksPatch)
            give(.greeted(other.id, .current), to: host)
            give(.greeted(host.id, .current), to: other)
            if hasAllEvents { offerAgain(other, to: host) }
            guard judgesClocks else { continue }
            give(.clockHeard(other.id, wallMilliseconds: moment(other.skew).wallMilliseconds), to: host)
            give(.clockHeard(host.id, wallMilliseconds: moment(host.skew).wallMilliseconds), to: other)
        }
    }

    /// Restarts every node that lacks the patch release. `replaceProgram` then installs it.
    func replacePrograms() throws {
        for host in centres where host.lacksPatch {
            try crash(host, restartAfter: chance.next(in: 1_000...3_000_000), losesPower: false)
        }
    }
}
