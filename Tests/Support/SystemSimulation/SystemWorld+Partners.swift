import Records
import Roles
import Simulation
import StoreBase
import TerritoryShard
import Uplink
import Wire

/// Connections between the two nodes of a territory, in seeds of `withPartners`.
extension SystemWorld {
    /// Seeds in which every second territory has partners. Even ones are like the seeds from `withAllEvents` on in all
    /// else, and odd ones like those from `withPersonalActs` on.
    package static let withPartners: Range<UInt64> = 40_000_000_000..<50_000_000_000
    /// The first of these seeds in which files also bring an amendment before its opening in the partner's log.
    package static let withEarlyAmendments: UInt64 = 45_000_000_000

    enum PartnerItem {
        case tick(TerritoryHost, run: Int)
        case give(TerritoryHost, run: Int, PartnerInput)
        case read(TerritoryHost, run: Int, Session, after: EntryIndex, maximumBytes: Int)
        case dialEnds(TerritoryHost, run: Int)
        case arrives(PartnerLine, to: Int, PartnerInput)
        case programReplaced(TerritoryHost)
    }

    /// Connection between two nodes of a territory. Messages arrive in order or not at all.
    final class PartnerLine {
        let session: Session
        let ends: [(host: TerritoryHost, run: Int)]
        /// True if the end of a process closes the connection. A machine without power falls silent.
        let showsEnd: Bool
        /// Time of the last arrival at each end.
        var arrival: [UInt64] = [0, 0]
        /// Ends that receive nothing any more.
        var deaf: Set<Int> = []

        init(_ session: Session, _ hosts: [TerritoryHost], showsEnd: Bool) {
            self.session = session
            self.showsEnd = showsEnd
            ends = hosts.map { ($0, $0.run) }
        }

        func isRunning(_ end: Int) -> Bool { ends[end].host.isUp && ends[end].host.run == ends[end].run }

        func end(of host: TerritoryHost) -> Int? { ends.firstIndex { $0.host === host && $0.run == host.run } }
    }

    /// Time of a message on the local network, in virtual microseconds.
    private static let localDelay = 100...3_000

    func isPaired(_ place: Int) -> Bool { hasPartners && place % 2 == 0 }

    /// Returns the settings of a node. One of two partners dials, or both. Some territories require two copies.
    func partnerSettings(at site: Site) -> PartnerSettings? {
        guard isPaired(site.place) else { return nil }
        var dice = SplitMix(seed: seed ^ UInt64(site.place) << 40)
        return PartnerSettings(dials: dice.next(below: 3) != site.side, requiresCopy: dice.next(below: 4) == 0)
    }

    /// Returns the machines at the other site of a territory.
    func partners(of host: TerritoryHost) -> [TerritoryHost] { active.filter { $0.site == host.site.other } }

    func execute(_ item: PartnerItem) throws {
        switch item {
        case .tick(let host, let run):
            guard host.run == run, host.isUp else { return }
            agenda.add(.partner(item), after: Int(PartnerLimits.tickMilliseconds) * 1_000)
            noticeEnds(at: host)
            try paired.callersAreAnswered(at: host, now: now)
            countLateDestruction(at: host)
            give(.partner(.tick), to: host)
        case .give(let host, let run, let input): if host.run == run { give(.partner(input), to: host) }
        case .read(let host, let run, let session, let index, let maximumBytes):
            guard host.run == run, let store = host.store else { return }
            let most = min(maximumBytes, mix.batchBytes)
            give(.partner(try store.partnerRead(session, after: index, maximumBytes: most)), to: host)
        case .dialEnds(let host, let run): if host.run == run, host.isUp { endPartnerDial(of: host) }
        case .arrives(let line, let end, let input):
            if line.isRunning(end) { give(.partner(input), to: line.ends[end].host) }
        case .programReplaced(let host):
            try crash(host, restartAfter: 100_000, losesPower: false)
        }
    }

    func release(_ effect: PartnerEffect, _ host: TerritoryHost) {
        switch effect {
        case .call:
            let time = isCut(host.site) ? Self.connectLimit : 6 * chance.next(in: Self.localDelay)
            agenda.add(.partner(.dialEnds(host, run: host.run)), after: time)
        case .send(let session, let message):
            if let line = partnerConnections[session] { send(.received(session, message), on: line, from: host) }
        case .close(let session, let reason):
            guard let line = partnerConnections.removeValue(forKey: session) else { return }
            say("\(host.label) closes the connection to its partner: \(reason)")
            send(.down(session), on: line, from: host)
        case .read(let session, let index, let maximumBytes):
            agenda.add(
                .partner(.read(host, run: host.run, session, after: index, maximumBytes: maximumBytes)),
                after: chance.next(in: 0...mix.turn))
        }
    }

    /// True if a handshake between the sites of a territory fails. It needs both directions.
    private func isCut(_ site: Site) -> Bool { [site, site.other].contains { now < mutedUntil[$0] ?? 0 } }

    /// Connects a node to the machine that has its partner's address. Copies of a machine take turns in having it.
    private func endPartnerDial(of host: TerritoryHost) {
        let running = partners(of: host).filter(\.isUp)
        guard !isCut(host.site), !running.isEmpty else { return give(.partner(.callFailed("no answer")), to: host) }
        let hosts = [host, chance.pick(running)]
        let line = PartnerLine(Session(nextSession), hosts, showsEnd: chance.next(below: 2) == 0)
        nextSession += 1
        partnerConnections[line.session] = line
        for one in hosts {
            let up = PartnerInput.up(line.session, key: nil, isDialled: one === host)
            give(.partner(up), to: one)
        }
    }

    /// Sends to the other end. A cut direction holds its messages until it is mended, or loses all further ones.
    private func send(_ input: PartnerInput, on line: PartnerLine, from host: TerritoryHost) {
        guard let end = line.end(of: host).map({ 1 - $0 }), !line.deaf.contains(end) else { return }
        let mended = mutedUntil[host.site] ?? 0
        if now < mended, line.arrival[end] < mended, chance.next(below: 3) == 0 {
            line.deaf.insert(end)
            return
        }
        line.arrival[end] = max(line.arrival[end], max(now, mended) + UInt64(chance.next(in: Self.localDelay)))
        agenda.add(.partner(.arrives(line, to: end, input)), after: Int(line.arrival[end] - now))
    }

    /// Closes the connections of a node whose other process has ended, if the node can notice that.
    private func noticeEnds(at host: TerritoryHost) {
        for line in partnerConnections.values.sorted(by: { $0.session.number < $1.session.number }) {
            guard let end = line.end(of: host), !line.isRunning(1 - end), line.showsEnd, !isCut(host.site) else {
                continue
            }
            partnerConnections[line.session] = nil
            let wait = line.arrival[end] - min(line.arrival[end], now)
            agenda.add(.partner(.give(host, run: host.run, .down(line.session))), after: Int(wait) + 1)
        }
    }

    /// Returns what partners still lack after the last fault, or nil.
    func missingToPairing() -> String? {
        for host in active where isPaired(host.place) {
            guard let role = host.role, role.pairing?.phase == .paired else {
                return "\(host.label) is not paired: \(host.role?.pairing?.reason ?? "no reason")"
            }
            for (author, territory) in archive.territories.sorted(by: { $0.key < $1.key })
            where territory == host.name && author != host.seat.author.number {
                let held = role.state.formers.first { $0.author.number == author }?.local ?? 0
                guard held != archive.last(of: author) else { continue }
                return "\(host.label) has \(held) of the \(archive.last(of: author)) entries of author \(author)"
            }
        }
        return nil
    }
}

/// Place of one node in a territory. The machine there can be replaced.
struct Site: Hashable {
    var place: Int
    /// 0, or 1 for the second of two partners.
    var side = 0

    var other: Site { Site(place: place, side: 1 - side) }
    var nodeName: String { "\(Papers.territories[place].lowercased())-\(side + 1)" }
}
