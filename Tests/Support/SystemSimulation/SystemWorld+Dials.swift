import Consensus
import Roles
import Simulation
import Storage
import Uplink

/// Dials of territories. In seeds from `withDials` on, `DialPlan` chooses each route, and the nodes of the centre
/// answer as `Sessions` does: also while their turns stand still.
extension SystemWorld {
    /// The first seed with these events. Earlier seeds keep the events that they had.
    package static let withDials: UInt64 = 20_000_000_000

    var hasDials: Bool { seed >= Self.withDials }

    /// Knowledge that the process of a territory has gained by dialling.
    struct Dials {
        /// Node whose address the last list of the centre had first.
        var first: CentreHost?
        /// Leader that each follower has named in its last answer.
        var tickets: [ReplicaID: CentreHost] = [:]
        /// Bytes of handshakes in each direction.
        var bytes = 0
    }

    /// Time limit of a connection attempt, in virtual microseconds.
    static let connectLimit = 2_000_000
    private static let handshakeBytes = 1_800

    /// Ends the pause before a round of dials.
    func dial(_ host: TerritoryHost, _ run: Int) {
        guard host.run == run, host.isUp else { return }
        guard hasDials else { return dialInTurn(host) }
        let first = members.filter { $0 === host.dialled.first }
        let addresses = (first + members.filter { $0 !== host.dialled.first }).map(\.address)
        give(.dialDue(DialPlan.Addresses(current: addresses)), to: host)
    }

    /// Dials as earlier seeds do. They know one name for the centre, which leads to each node in turn.
    private func dialInTurn(_ host: TerritoryHost) {
        let centre = centres[host.dials % centres.count]
        host.dials += 1
        guard centre.isUp, !cutLines.contains(Self.line(host.number, Int(centre.id.number))) else {
            return give(.called(.failed), to: host)
        }
        open(host, to: centre, through: nil)
    }

    /// Begins a dial. A handshake needs both directions, so it runs into its time limit if one is blocked.
    func begin(_ call: DialPlan.Call, from host: TerritoryHost) {
        guard let door = centres.first(where: { $0.address == call.route.address }) else { return }
        let target = call.route == .direct(door.address) ? door : host.dialled.tickets.removeValue(forKey: door.id)
        let isBlocked = [true, false].contains { isUpward in
            isClosed(host, door, isUpward: isUpward) || target.map { isCut(door, $0, isUpward: isUpward) } == true
        }
        let limit = call.hasShortTimeout ? Int(UplinkLimits.hurriedMilliseconds) * 1_000 : Self.connectLimit
        let time = isBlocked ? limit : 6 * chance.next(in: mix.delay)
        agenda.add(.dialEnds(host, run: host.run, door, target, isBlocked: isBlocked), after: time)
    }

    /// Ends a dial of `door`, which is the target or passes the connection on to it.
    func endDial(of host: TerritoryHost, _ door: CentreHost, _ target: CentreHost?, isBlocked: Bool) {
        guard !isBlocked else { return give(.called(.timedOut), to: host) }
        guard door.isUp, let target, let role = target.role else { return give(.called(.failed), to: host) }
        host.dialled.bytes += Self.handshakeBytes
        give(.traffic(sent: host.dialled.bytes, received: host.dialled.bytes), to: host)
        let claim = StallRule.claim(
            role.standing, standstill: (agenda.now - target.turnedAt) / 1_000,
            voters: role.replica.committedMembership.voters.count)
        let leader = centres.first { $0.id == claim.leader }
        host.dialled.first = leader ?? target
        guard claim.role != .leader else { return open(host, to: target, through: door === target ? nil : door) }
        host.dialled.tickets[target.id] = leader
        give(.called(.follows(leader: leader?.address, relays: leader != nil)), to: host)
    }

    private func open(_ host: TerritoryHost, to centre: CentreHost, through follower: CentreHost?) {
        if let follower { say("\(host.label) reaches centre-\(centre.id) through centre-\(follower.id)") }
        if follower != nil, isPaired(host.place) { relayedPartners += 1 }
        let line = Line(Session(nextSession), host, centre, through: follower)
        nextSession += 1
        lines[line.session] = line
        let pass = withUnsafeBytes(of: (chance.next(), chance.next())) { [UInt8]($0) }
        give(.linkUp(line.session), to: host)
        let peer = CentrePeer(name: host.site.nodeName, territory: host.name)
        give(.linkUp(line.session, peer, pass: pass), to: centre)
    }

    // MARK: - Half lines

    /// Direction of the way between a territory's node and a node of the centre.
    struct Direction: Hashable {
        /// Value of `line(_:_:)`.
        var line: Int
        var isUpward: Bool
    }

    private func isClosed(_ host: TerritoryHost, _ door: CentreHost, isUpward: Bool) -> Bool {
        let line = Self.line(host.number, Int(door.id.number))
        return cutLines.contains(line) || blocked.contains(Direction(line: line, isUpward: isUpward))
    }

    private func isCut(_ door: CentreHost, _ target: CentreHost, isUpward: Bool) -> Bool {
        let (from, to) = isUpward ? (door, target) : (target, door)
        return cutPeers.contains(Self.line(Int(from.id.number), Int(to.id.number)))
    }

    /// Returns true if a message is lost. The connection then delivers nothing more in this direction.
    func loses(_ line: Line, isUpward: Bool) -> Bool {
        let direction = Direction(line: Self.line(line.territory.number, Int(line.door.id.number)), isUpward: isUpward)
        let isRelayGone = line.door !== line.centre && (!line.door.isUp || line.door.run != line.doorRun)
        if blocked.contains(direction) || isRelayGone || isCut(line.door, line.centre, isUpward: isUpward) {
            line.lost.insert(isUpward)
        }
        return line.lost.contains(isUpward)
    }

    /// Closes a session at the centre. On a blocked line the territory does not learn of it.
    func closeAtCentre(_ session: Session) {
        guard hasDials, let line = lines[session], loses(line, isUpward: false) else { return close(session) }
        line.lost = [true, false]
    }

    /// Blocks the ways between a territory and some nodes of the centre.
    ///
    /// - Parameter directions: true for the way to the centre, false for the way back.
    func block(_ host: TerritoryHost, _ doors: [CentreHost], _ directions: [Bool]) -> Set<Direction> {
        let all = doors.flatMap { door in
            directions.map { Direction(line: Self.line(host.number, Int(door.id.number)), isUpward: $0) }
        }
        blocked.formUnion(all)
        return Set(all)
    }

    /// Injects one of the faults of these seeds among the others.
    func impair(_ kind: SystemFault.Kind, _ centre: CentreHost, _ territory: TerritoryHost, _ dice: inout SplitMix) {
        reach(.halfFaults)
        let time = dice.next(in: 3_000_000...30_000_000)
        switch kind {
        case .stallLeader: leader?.pausedUntil = agenda.now + UInt64(time)
        case .reachOneVoter:
            agenda.add(.unblock(block(territory, centres.filter { $0 !== centre }, [true, false])), after: time)
        default:
            let doors = dice.next(below: 2) == 0 ? centres : [leader ?? centre]
            agenda.add(.unblock(block(territory, doors, [dice.next(below: 2) == 0])), after: time)
        }
    }
}

extension CentreHost {
    var address: String { "centre-\(id)" }
}
