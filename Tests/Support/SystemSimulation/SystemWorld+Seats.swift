import CentreState
import Records
import Roles
import Simulation
import Uplink
import Vault
import Wire

/// Assigns seats. A territory joins with a token for its first seat. It gets another seat if its log cannot continue,
/// or if it lost its disk and an operator issued a new token.
extension SystemWorld {
    /// Seat that an operator requested, without an answer so far.
    struct Seating {
        var ticket: UInt64
        var site: Site
        var isRebuild: Bool
        var askedAt: UInt64
    }

    /// Request of a node for a new seat, with the session that carried it.
    struct SeatQuestion {
        var host: CentreHost
        var run: Int
        var session: Session
        var peer: CentrePeer
        var former: AuthorNumber
    }

    // MARK: - By tokens

    /// Requests a seat for the next territory, and repeats the request until all territories have seats.
    func seatNext() {
        guard seatedSites < sites.count else { return }
        agenda.add(.seatNext, after: 1_500_000)
        guard !isQuiet else { return }
        askSeat(at: sites[seatedSites], isRebuild: false)
    }

    /// Requests a seat. A rebuilt node repeats its request only after 10 seconds without an answer.
    func askSeat(at site: Site, isRebuild: Bool) {
        guard let leader else { return }
        if let seating, seating.isRebuild, seating.site == site, agenda.now < seating.askedAt + 10_000_000 { return }
        guard let former = isRebuild ? authorToReplace(at: site) : AuthorNumber(0) else { return }
        nextSeating += 1
        let territory = Papers.territories[site.place]
        let hash = Array("token \(territory) \(nextSeating)".utf8)
        let name = site.nodeName
        let issued = ControlEntry.tokenIssued(
            hash: hash, role: "territory", territory: territory, expires: Papers.noon * 2, officer: "operator")
        let seated: ControlEntry =
            isRebuild
            ? .reseated(
                secretHash: hash, name: name, territory: territory, former: former, cause: .rebuilt,
                author: AuthorNumber(0), seat: 0)
            : .seated(
                tokenHash: hash, name: name, role: "territory", territory: territory, author: AuthorNumber(0), seat: 0)
        seating = Seating(ticket: nextSeating, site: site, isRebuild: isRebuild, askedAt: agenda.now)
        give(.submit(Ticket(nextSeating), [.control(issued), .control(seated)]), to: leader)
    }

    func answered(_ ticket: Ticket, _ outcomes: [OwnOutcome], by host: CentreHost) throws {
        guard ticket.number > Self.firstSeating else { return try oracle.answered(ticket, outcomes) }
        if let question = questions.removeValue(forKey: ticket.number) {
            return try answer(question, outcomes[0])
        }
        guard let asked = seating, asked.ticket == ticket.number else { return }
        for case .seated(_, let author, let number) in outcomes {
            seating = nil
            let territory = Papers.territories[asked.site.place]
            let seat = TerritorySeat(cluster: CentreHost.cluster, territory: territory, author: author, seat: number)
            let formers = asked.isRebuild ? try host.store?.seating.formers(of: territory, before: author) ?? [] : []
            let formerKeys = formers.isEmpty ? nil : try host.keys?.copy(of: Set(formers.map(\.author)))
            let node = try TerritoryHost(
                number: nextMachine, site: asked.site, identity: NodeIdentityFile(seat: seat, formers: formers),
                sealing: keys, copyOf: nil, formerKeys: formerKeys ?? KeyringCopy())
            say("\(node.label) is seated as author \(author.number)\(asked.isRebuild ? ", on a bare disk" : "")")
            add(node)
            guard !asked.isRebuild else {
                // The rebuild also replaces a seat that an old node has received since the operator's request.
                for old in active where formers.contains(where: { $0.author == old.identity.seat.author.number }) {
                    if old.site == node.site { old.isSuspect = true }
                }
                // An operator may let the new node adopt the entries of fenced nodes, even before its first start.
                let left = active.filter { $0 !== node && $0.site == node.site && isFencedForGood($0) }
                if let one = left.last, chance.next(below: 2) == 0 { try adopt(one, into: node) }
                continue
            }
            seatedSites += 1
            agenda.add(.seatNext, after: 10_000)
            try copyBeforeFirstStart(node)
        }
    }

    /// Adds a machine. Its node starts, and its clerks begin to work.
    func add(_ node: TerritoryHost) {
        nextMachine += 1
        // A closing that was requested earlier may close this seat as well.
        if closings[node.place] != nil { node.isSuspect = true }
        node.shard.countsLeaves = hasPersonalActs
        (node.storesAsNode, node.partnerSettings) = (hasPartners || isMixed, partnerSettings(at: node.site))
        node.skew = Int64(chance.next(in: -mix.skew...mix.skew))
        node.mayDoubtClock = territories.contains(where: \.mayDoubtClock)
        archive.territories[node.identity.seat.author.number] = node.name
        territories.append(node)
        agenda.add(.startTerritory(node), after: 1_000)
        agenda.add(.work(node), after: chance.next(in: 1_000...mix.workInterval))
    }

    // MARK: - In place of a log that cannot continue

    /// Submits a request for a new seat, as `SeatAssignment.reseat` does. Every voter has the key tree of the new
    /// author.
    func reseat(_ session: Session, _ peer: CentrePeer, _ reseat: Reseat, at host: CentreHost) {
        nextSeating += 1
        questions[nextSeating] = SeatQuestion(
            host: host, run: host.run, session: session, peer: peer, former: AuthorNumber(reseat.author))
        let act = ControlEntry.reseated(
            secretHash: Digest.of(reseat.treeSeed.bytes).bytes, name: peer.name, territory: peer.territory,
            former: AuthorNumber(reseat.author), cause: reseat.cause == .behind ? .behind : .diverged,
            author: AuthorNumber(0), seat: 0)
        give(.submit(Ticket(nextSeating), [.control(act)]), to: host)
    }

    private func answer(_ question: SeatQuestion, _ outcome: OwnOutcome) throws {
        let host = question.host
        guard host.run == question.run, host.isUp, let store = host.store else { return }
        switch outcome {
        case .seated(_, let author, let seat):
            let formers = try store.seating.formers(of: question.peer.territory, before: author)
            archive.territories[author.number] = question.peer.territory
            if let closed = try store.seat(of: question.former)?.closed, !closed.isEmpty,
                try store.seat(of: author)?.closed.isEmpty == true
            {
                throw Violation("seats", "a closed node of \(question.peer.territory) is seated as \(author.number)")
            }
            give(
                .reseated(question.session, Reseated(author: author.number, seat: seat, formers: formers)), to: host)
        case .refused("succeeded", let reason):
            give(.reseatRefused(question.session, Refusal(code: .cloned, reason: reason)), to: host)
        case .refused("closed", let reason):
            give(.reseatRefused(question.session, Refusal(code: .retired, reason: reason)), to: host)
        case .refused(_, let reason), .indefinite(let reason):
            give(.reseatRefused(question.session, Refusal(code: .overloaded, reason: reason)), to: host)
        case .document, .recorded: throw Violation("seats", "a seating is answered as an act of another kind")
        }
    }

    // MARK: - At the node

    /// Draws the seed of the next author's key tree once. A node that knows that its files were copied draws its own
    /// seed.
    func drawSeed(_ host: TerritoryHost) {
        if let seed = seatSeed(of: host) { give(.seed(seed), to: host) }
    }

    func seatSeed(of host: TerritoryHost) -> Secret? {
        let name = SeedName(author: host.seat.author.number, place: host.isInPlace ? nil : host.placeFile)
        if host.seeds[name] == nil {
            host.seeds[name] = Secret((0..<32).map { _ in UInt8(truncatingIfNeeded: chance.next()) })
        }
        return host.seeds[name]
    }

    /// Stores the new identity of a node. Then the node restarts under it.
    func seated(_ host: TerritoryHost, _ answer: Reseated) throws {
        guard host.identity.seat == host.seat else { return }
        var seat = host.seat
        (seat.author, seat.seat) = (AuthorNumber(answer.author), answer.seat)
        try host.begin(as: NodeIdentityFile(seat: seat, formers: answer.formers))
        say("\(host.label) has a new seat: author \(answer.author), seat \(answer.seat)")
        // From now on, the centre may refuse every other machine of this territory.
        let isClosing = closings[host.place] != nil
        for other in territories where other.site == host.site { other.isSuspect = other !== host || isClosing }
        let twins = active.filter { $0 !== host && $0.identity.seat == seat }
        guard twins.isEmpty || host.isExcused else {
            throw Violation("seats", "\(host.label) and \(twins[0].label) are both author \(answer.author)")
        }
        // These machines were copied as a whole, and both sent their request before the centre answered one. Nobody can
        // tell them apart.
        for twin in twins { (twin.isExcused, host.isSuspect) = (true, true) }
        // A restored machine can import the receipt for a seat that it has used before. The centre then fences it.
        let isUsed = host.isExcused && written.hasEntries(of: seat.author)
        // An operator can replace the seat while its receipt is still on the way.
        let isReplaced = territories.contains { other in
            other.site == host.site && other.identity.formers.contains { $0.author == answer.author }
        }
        if isUsed || isReplaced { host.isSuspect = true }
        host.isExcused = isUsed || !twins.isEmpty
        scheduleRestart(host)
        try copySeatedDirectory(host)
    }

    /// Schedules a restart. The node can run more turns until then.
    func scheduleRestart(_ host: TerritoryHost) {
        agenda.add(.restart(host, run: host.run), after: chance.next(in: 0...reopenPause))
    }

    func restart(_ host: TerritoryHost, _ run: Int) throws {
        guard host.run == run, host.isUp else { return }
        try host.close()
        breakLines { $0.territory === host }
        agenda.add(.startTerritory(host), after: chance.next(in: 1_000...100_000))
    }
}
