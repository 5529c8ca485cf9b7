import Consensus
import Law
import Records
import Roles
import Uplink
import Vault
import Wire

/// Applies acts about seats and bodies. `Registry` decides whether an act takes effect.
struct RegistryActs: ApplyComponent {
    let apply: CentreApply

    private var rows: RegistryRows { RegistryRows(connection) }

    /// Leader's clock in the proposal that is applied, in milliseconds since 1970.
    private var now: UInt64 { apply.leaderMilliseconds }

    // MARK: Seats

    /// Seats a new node by its token.
    func seat(
        _ name: String, role: String, territory: String, token hash: [UInt8], seed: UInt32, at: LogAddress
    ) throws -> OwnOutcome {
        let registry = try apply.registry()
        let token = try rows.token(hash)
        do throws(Registry.Refusal) {
            try registry.checkJoin(role: role, territory: territory, token: token, now: now)
        } catch {
            return OwnOutcome(error)
        }
        let (number, seat) = try newAuthor(name, role: role, territory: territory, seed: seed)
        for author in registry.orphans(of: territory) { try succeed(author, by: number) }
        try rows.useToken(hash, by: number)
        if role == "territory" { try endTokens(of: territory) }
        if !registry.isSeated(territory), apply.hasDownlink(territory) { try apply.decisions.sendAll(to: territory) }
        return .seated(at: at, author: number, seat: seat)
    }

    /// Gives a territory's node a new author number. From here on the centre rejects batches of the former authors.
    func reseat(
        _ name: String, territory: String, former: AuthorNumber, cause: ReseatCause, secret hash: [UInt8],
        seed: UInt32, at: LogAddress
    ) throws -> OwnOutcome {
        let token = try rows.token(hash)
        let registry = try apply.registry()
        let replaced: [AuthorNumber]
        do throws(Registry.Refusal) {
            switch try registry.reseat(territory, former: former, cause: cause, token: token, now: now) {
            case .repeated(let author, let seat): return .seated(at: at, author: author, seat: seat)
            case .new(let replacing): replaced = replacing
            }
        } catch {
            return OwnOutcome(error)
        }
        let (number, seat) = try newAuthor(name, role: "territory", territory: territory, seed: seed)
        for author in replaced { try succeed(author, by: number) }
        try rows.insertUsedToken(hash, territory: territory, milliseconds: now, by: number)
        if cause == .rebuilt { try endTokens(of: territory) }
        try rows.insertReseat(number, former: former, cause: cause)
        return .seated(at: at, author: number, seat: seat)
    }

    /// Ends the other tokens of a territory that a node has joined. Operators can issue several before the first node
    /// joins, and an unused token would let another machine replace this node.
    private func endTokens(of territory: String) throws {
        try rows.endTokens(of: territory)
    }

    /// Creates an author with the next number and with the next seat of its territory.
    private func newAuthor(
        _ name: String, role: String, territory: String, seed: UInt32
    ) throws -> (author: AuthorNumber, seat: UInt32) {
        let number = AuthorNumber((apply.authors.keys.max() ?? .centre).number + 1)
        let seat = try nextSeat(of: territory, skipping: role == "territory" ? skippedSeats() : 0)
        let genesis = LogChain.genesis(cluster: store.cluster, author: number.number)
        let author = CentreAuthor(number: number, territory: territory, last: 0, digest: genesis.digest, salt: nil)
        try rows.insert(author, name: name, role: role, seat: seat, seed: seed)
        apply.seated(author)
        return (number, seat)
    }

    /// Returns the first free seat after the skipped ones. An earlier generation can have skipped more.
    private func nextSeat(of territory: String, skipping skipped: UInt32) throws -> UInt32 {
        let used = try rows.seats(of: territory)
        var seat = UInt32(used.count) + 1 + skipped
        while skipped > 0, used.contains(seat) { seat += 1 }
        return seat
    }

    /// Number of seats that the centre leaves out after its recoveries. A lost seat has assigned provisional numbers,
    /// and they contain the number of the seat. So a new seat must not have the same one.
    private func skippedSeats() throws -> UInt32 {
        // A provisional number has room for 2047 seats. The generation of a restored centre is a time, so it wraps.
        let generation = try CentreStore.generation(connection)
        return (generation <= 128 ? generation : 1 + generation % 127) * 8
    }

    private func succeed(_ author: AuthorNumber, by successor: AuthorNumber) throws {
        guard var known = apply.authors[author] else { return }
        known.successor = successor
        apply.seated(known)
        try rows.setSuccessor(of: author, to: successor)
    }

    func certify(_ author: AuthorNumber, key: String) throws {
        guard let digest = Hex.decode(key), digest.count == Digest.byteCount, apply.authors[author] != nil else {
            return
        }
        try rows.setKey(of: author, to: digest)
        apply.changed(author)
    }

    // MARK: Bodies

    func take(_ act: TerritoryAct, at: LogAddress, index: LogIndex) throws -> OwnOutcome {
        let registry = try apply.registry()
        do throws(Registry.Refusal) { try registry.check(act) } catch { return OwnOutcome(error) }
        let territory = act.territory
        let basis = "act \(act.act.number) of \(act.act.date.text)"
        switch act.verb {
        case .added:
            try rows.save(
                TerritoryOffice(code: territory, name: act.name, closedBy: nil, successor: "", handed: nil))
        case .retired, .closing, .abandoned:
            if !registry.isClosed(territory) { try closeOffice(act, by: basis) }
            if act.verb == .closing { break }
            let closure = try closure(of: territory, act.verb == .abandoned ? .abandoned : nil)
            for seat in try seats(of: act) where seat.closed.isEmpty || seat.isCutOff {
                try set(closure, of: seat.author)
            }
        case .drained:
            let closure = try closure(of: territory, .drained)
            for seat in try seats(of: act) where seat.isInUse { try set(closure, of: seat.author) }
        case .resumed:
            for seat in try seats(of: act) where seat.isResumable { try set(nil, of: seat.author) }
        case .reseated:
            for seat in try seats(of: act) where seat.closed.isEmpty || seat.isResumable {
                try set(.node(territory: territory, act: basis), of: seat.author)
            }
        case .handed:
            return try apply.sharing.handOver(act, at: at, index: index)
        case .capped:
            let cap = BandwidthCap(bytesPerSecond: act.rate, from: act.from, to: act.to)
            guard registry.isKnown(territory), cap.isWellFormed else {
                return .refused(code: "cap", reason: "\(territory) is not known, or the cap is out of range")
            }
            try rows.save(cap, of: territory)
            for (number, author) in apply.authors where author.territory == territory { apply.changed(number) }
        }
        return .recorded(at: at, index: index)
    }

    private func closeOffice(_ act: TerritoryAct, by basis: String) throws {
        let code = act.territory
        let name = try CentreStore.bodies(connection).first { $0.code == code }?.name ?? ""
        try rows.save(TerritoryOffice(code: code, name: name, closedBy: basis, successor: act.successor, handed: 0))
        apply.retired.insert(code)
        for (number, author) in apply.authors where author.territory == code { apply.changed(number) }
    }

    /// Returns the reason for which the seats of a closed office end.
    private func closure(of territory: String, _ ending: SeatClosure.Ending?) throws -> SeatClosure {
        let body = try CentreStore.bodies(connection).first { $0.code == territory }
        let act = (body?.closedBy ?? "") + (ending?.rawValue ?? "")
        return .body(territory: territory, act: act, successor: body?.successor ?? "")
    }

    /// Returns the seats of the act's territory: all of them, or those that the act names.
    private func seats(of act: TerritoryAct) throws -> [CentreSeat] {
        try CentreSeats(connection: connection).all().filter {
            $0.territory == act.territory && (act.name.isEmpty || $0.isCalled(act.name))
        }
    }

    /// Repeats a closure that the centre has lost. The signed copy of a closure that is in force changes nothing.
    func repeatClosure(in decision: Decision, at: LogAddress, index: LogIndex) throws {
        if case .seatClosed(let closed) = decision.matter {
            let open = try CentreSeats(connection: connection).all().filter {
                $0.isInUse && closed.covers($0.author, of: $0.territory, key: $0.key?.bytes)
            }
            let closure = SeatClosure(closed.reason) ?? .node(territory: closed.territory, act: decision.act.number)
            for seat in open { try set(closure, of: seat.author) }
        }
        guard case .officeClosed(let territory, let named) = decision.matter else { return }
        let registry = try apply.registry()
        guard !registry.isClosed(territory) else { return }
        let heir = registry.isClosed(named) ? registry.heir(of: named) : named
        let successor = heir == territory ? "" : heir
        // The opening of either office can be lost, too.
        for code in [territory, successor] where !code.isEmpty && !registry.isKnown(code) {
            try rows.save(TerritoryOffice(code: code, name: "", closedBy: nil, successor: "", handed: nil))
        }
        let act = TerritoryAct(verb: .closing, territory: territory, successor: successor, act: decision.act)
        _ = try take(act, at: at, index: index)
    }

    /// Closes a seat, or opens it again for nil. A closure ends the node's sessions, and the centre also rejects its
    /// batches that are not applied yet.
    private func set(_ closure: SeatClosure?, of number: AuthorNumber) throws {
        guard var author = apply.authors[number] else { return }
        author.closed = closure?.sentence
        try rows.close(number, because: author.closed)
        apply.seated(author)
    }
}

extension CentreApply {
    /// Returns authors and bodies as they are before this entry.
    func registry() throws -> Registry {
        let bodies = try CentreStore.bodies(connection).map {
            ($0.code, Registry.Body(isClosed: $0.closedBy != nil, successor: $0.successor))
        }
        return Registry(
            authors: authors.mapValues(\.registered), bodies: Dictionary(uniqueKeysWithValues: bodies))
    }
}

extension OwnOutcome {
    init(_ refusal: Registry.Refusal) {
        self = .refused(code: refusal.code, reason: refusal.reason)
    }
}
