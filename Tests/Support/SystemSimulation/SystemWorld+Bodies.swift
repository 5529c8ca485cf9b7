import CentreState
import Law
import Records
import Roles
import Simulation

/// Closes bodies or gives them another node, as `OfficeOperations.changeBody` and `handOverClosed` do, and removes the
/// machines of closed bodies.
extension SystemWorld {
    /// Returns the bodies that are closed in the leader's applied state, each with its successor or an empty string.
    func closed() throws -> [String: String] {
        guard let store = leader?.store else { return [:] }
        return try store.bodies().reduce(into: [:]) { closed, body in
            if body.closedBy != nil { closed[body.code] = body.successor }
        }
    }

    func isHandedOver() throws -> Bool {
        guard let store = leader?.store else { return false }
        return try store.bodies().allSatisfy { $0.handed == nil } && store.closingTerritories().isEmpty
    }

    /// True if the centre has closed the seat of this node.
    func isClosed(_ host: TerritoryHost) -> Bool {
        guard let seat = leader?.role?.seats[host.identity.seat.author] else { return false }
        return !seat.closed.isEmpty
    }

    /// Submits one act that closes a body or gives it another node. The act can be lost with the leader, and the node
    /// can learn of it late or never. At least one body stays open.
    func askClosing(of place: Int, _ kind: SystemFault.Kind, _ dice: inout SplitMix) {
        let others = (0..<places).filter { $0 != place && closings[$0] != .retireBody }
        guard let leader, has(.closings), !others.isEmpty, closings[place] != .retireBody else { return }
        // Operators replace partners one at a time (`authorToReplace`).
        guard kind == .retireBody || !isPaired(place) else { return }
        let territory = Papers.territories[place]
        let successor = kind == .retireBody && dice.next(below: 4) > 0 ? Papers.territories[dice.pick(others)] : ""
        closings[place] = kind
        for host in territories where host.place == place { host.isSuspect = true }
        if !successor.isEmpty { archive.heirs[territory, default: []].insert(successor) }
        say("\(territory) is to be \(kind == .retireBody ? "closed, for \(successor)" : "given another node")")
        decide(kind == .retireBody ? .closing : .reseated, territory, successor: successor, at: leader)
        // Sometimes the successor is closed as well, before it received any records.
        guard let next = Papers.territories.firstIndex(of: successor), dice.next(below: 3) == 0 else { return }
        agenda.add(.closing(next, dice), after: dice.next(in: 0...2_000_000))
    }

    private func decide(
        _ verb: TerritoryAct.Verb, _ territory: String, successor: String, node: String = "", at host: CentreHost
    ) {
        nextSeating += 1
        let words = Decision.Act(
            number: "\(nextSeating)", date: Day(year: 2026, month: 4, day: 1), basis: "2022", officer: "operator")
        let act = TerritoryAct(verb: verb, territory: territory, successor: successor, name: node, act: words)
        give(.submit(Ticket(nextSeating), [.control(.territory(act))]), to: host)
    }

    /// Hands over the records of closed bodies, and ends the logs of nodes that have acknowledged the closure. Their
    /// machines are switched off some time later. Operators then abandon the entries that such a machine had not sent.
    func tendBodies() throws {
        guard let leader, let store = leader.store else { return }
        for body in try store.bodies() where body.closedBy != nil {
            for host in active where host.name == body.code && (isHealing || chance.next(below: 4) == 0) {
                say("\(host.label) is switched off: its body is closed")
                try host.close()
                breakLines { $0.territory === host }
                oracle.wasRestored(host.number, to: 0, archive)
                paired.loses(host.site, archive, now: now)
                reach(.closings)
                host.isRetired = true
                host.removeDisk()
            }
            for seat in try store.seats() where seat.territory == body.code && seat.isClosing {
                if leader.role?.contacts[seat.author]?.acknowledgesClosure(of: seat) == true {
                    decide(.drained, body.code, successor: "", node: String(seat.seat), at: leader)
                } else if !active.contains(where: { $0.name == body.code }) {
                    decide(.abandoned, body.code, successor: "", at: leader)
                }
            }
            if body.handed != nil { decide(.handed, body.code, successor: body.successor, at: leader) }
        }
    }
}
