import CentreState
import Consensus
import Law
import Records
import Roles
import Simulation
import Storage
import StoreBase
import TerritoryShard
import Uplink
import Vault
import Wire

/// Data loss at the centre after a run, and failures of territories' nodes meanwhile (design, "Centre behind").
///
/// The centre continues from a copy of its files. Some nodes report the confirmed numbers that they had received, some
/// fail after that, and some before. A new node adopts the directory of a failed one. Reports and batches reach the
/// centre in any order that `CentreSeats` allows. In the end, each number that people were given must lead to its
/// document again.
///
/// This part works with the stores directly, without lines and time: only the order of events matters.
final class LostCentre {
    /// Number that people have on paper, and its document.
    private struct Paper {
        var number: String
        var document: RecordID
    }

    /// Entries that one author sends to the centre, in order.
    private struct Backlog {
        var author: AuthorNumber
        var chain: LogChain
        var entries: ArraySlice<[UInt8]>
    }

    private let world: SystemWorld
    private let store: CentreStore
    private let keys: NodeKeys
    private var preparer: CentrePreparer
    private var dice: SplitMix
    private var next: LogIndex
    private var stamp: Stamp
    private var papers: [Paper] = []
    private var backlogs: [Backlog] = []

    private var moment: Moment { world.moment(0) }

    /// - Parameter disk: copy of the files of a node of the centre.
    init(_ world: SystemWorld, from disk: DiskImage) throws {
        self.world = world
        let keys = try NodeKeys(disk, owner: CentreHost.owner)
        let index = try NodeIndex(path: disk.file(CentreHost.indexFile), owner: CentreHost.owner, limits: .small)
        let store = try CentreStore(
            path: disk.file(CentreHost.file), owner: CentreHost.owner, centre: "centre-1", catalogue: Papers.catalogue,
            authorities: PersonalActs.authorities, blind: SimulatedKeys.blind, opening: keys, index: index)
        for seat in try store.seats() { try keys.plant(seat.author) }
        (self.keys, self.store) = (keys, store)
        preparer = try store.preparer()
        dice = SplitMix(seed: world.seed ^ 0xE3)
        next = try store.applied().next
        stamp = Stamp(milliseconds: world.moment(0).wallMilliseconds)
    }

    func close() throws {
        try store.close()
        try store.index.close()
        try keys.close()
    }

    func run() throws {
        let closed = try world.closed()
        var hosts = world.active.filter { closed[$0.name] == nil }
        for place in hosts.indices.reversed() { hosts.swapAt(place, dice.next(below: place + 1)) }
        let survivors = try chooseSurvivors(among: hosts)
        hosts.removeAll { world.isPaired($0.place) }
        for host in hosts + survivors { try notePapers(of: host) }
        while try apply(.own([])).nextDue == Day(0) {}
        try own(
            .recovered(
                Recovery(
                    generation: 1, number: 10_000, name: "centre-1", address: "centre", kept: next.number,
                    officer: "operator")))
        // All reports come before the first batch. A failed node may have reported, too.
        var failed: [(host: TerritoryHost, store: TerritoryStore)] = []
        for host in hosts {
            try host.close()
            let shard = try TerritoryStore(
                path: host.disk.file(TerritoryHost.file), seat: host.identity.seat, formers: host.identity.formers)
            let seat = try store.seat(of: host.seat.author)
            if let seat, dice.next(below: 3) > 0 {
                for report in try shard.told(after: seat.frontier) { try apply(.told(report)) }
                guard dice.next(below: 2) == 0 else {
                    try send(shard, after: seat)
                    try shard.close()
                    continue
                }
            }
            failed.append((host, shard))
        }
        for host in survivors { try reportBothLogs(of: host) }
        for (host, shard) in failed {
            try replace(host, shard)
            try shard.close()
        }
        while !backlogs.isEmpty { try sendNext() }
        try check()
    }

    // MARK: - Papers

    /// Notes the numbers of all documents that a territory has registered, also those from before a move.
    private func notePapers(of host: TerritoryHost) throws {
        let seats = [host.seat.author: host.seat.seat].merging(
            (host.store?.formers ?? []).map { ($0.author, $0.seat) }, uniquingKeysWith: { own, _ in own })
        for (author, seat) in seats.sorted(by: { $0.key < $1.key }) {
            for line in world.archive.logs[author.number] ?? [] {
                guard case .document(let document) = line.appended.entry.body else { continue }
                let identity = SimulatedKeys.identity(document)
                let here = FormerPlace(at: line.appended.at, seat: seat, provisional: document.number)
                for place in line.appended.entry.formerPlaces + [here] {
                    let number = ProvisionalNumber(
                        territory: host.name, kind: document.kind, number: place.provisional, seat: place.seat)
                    if world.given.isUnique(number) { papers.append(Paper(number: number.text, document: identity)) }
                }
                if let confirmed = try host.store?.entry(line.appended.at)?.confirmed {
                    papers.append(Paper(number: ConfirmedNumber(confirmed).text, document: identity))
                }
            }
        }
    }

    private func check() throws {
        for paper in papers {
            let found = try store.records.find(paper.number)?.documents.map { SimulatedKeys.identity($0.entry) } ?? []
            guard found.contains(paper.document) else {
                throw Violation("numbers", "\(paper.number) does not lead to its document after the centre lost data")
            }
        }
    }

    // MARK: - Territories

    /// Returns one node of each territory with partners, if the centre still knows both seats. The other node is lost.
    private func chooseSurvivors(among hosts: [TerritoryHost]) throws -> [TerritoryHost] {
        let known = Set(try store.seats().map(\.author))
        var seen: Set<Int> = []
        return hosts.filter { host in
            world.isPaired(host.place) && seen.insert(host.place).inserted
                && ([host] + world.partners(of: host)).allSatisfy { known.contains($0.seat.author) }
        }
    }

    /// Reports the numbers of the own log and of the partner's, and sends both logs.
    private func reportBothLogs(of host: TerritoryHost) throws {
        guard let shard = host.store else { return }
        for author in ([host] + world.partners(of: host)).map(\.seat.author) {
            guard let seat = try store.seat(of: author) else { continue }
            let other = author == host.seat.author ? nil : author
            for var report in try shard.told(of: other, after: seat.frontier) {
                report.isByPartner = other != nil
                try apply(.told(report))
            }
            world.count(.survivorReports, if: other != nil && world.archive.last(of: author.number) > seat.frontier)
            try send(shard, after: seat)
        }
    }

    /// Sends the entries that the centre lacks.
    private func send(_ shard: TerritoryStore, after seat: CentreSeat) throws {
        let entries = try shard.readLog(
            of: seat.author, from: seat.frontier + 1, maximumBytes: .max, maximumEntries: UplinkLimits.batchEntries)
        let chain = LogChain(index: seat.frontier, digest: seat.digest)
        if !entries.isEmpty { backlogs.append(Backlog(author: seat.author, chain: chain, entries: entries[...])) }
    }

    /// Sends a part of the next entries of any author.
    private func sendNext() throws {
        let place = dice.next(below: backlogs.count)
        var backlog = backlogs[place]
        let entries = backlog.entries.prefix(dice.next(in: 1...40))
        let before = backlog.chain
        for entry in entries { backlog.chain.extend(entry) }
        let batch = Proposal.Batch(
            author: backlog.author, first: before.index + 1, previous: before.digest, entries: Array(entries),
            digest: backlog.chain.digest)
        guard case .advanced = try apply(.batch(batch)).entries[0].result else {
            throw Violation("numbers", "the centre refuses entry \(before.index + 1) of \(backlog.author.number)")
        }
        backlog.entries = backlog.entries.dropFirst(entries.count)
        backlogs[place] = backlog
        if backlog.entries.isEmpty { backlogs.remove(at: place) }
    }

    /// Seats a new node in place of a failed one. The new node adopts the directory of the failed one.
    private func replace(_ host: TerritoryHost, _ failed: TerritoryStore) throws {
        let seat = try newSeat(of: host.name)
        let disk = try DiskImage.make("heir-of-\(host.name)")
        defer { disk.remove() }
        let formers = try store.seating.formers(of: host.name, before: seat.author)
        let heir = try TerritoryStore(path: disk.file(TerritoryHost.file), seat: seat, formers: formers)
        _ = try heir.adopt(failed, isTrial: false)
        var back = TerritoryTurn()
        for former in formers {
            let entries = try store.entries(of: AuthorNumber(former.author), from: 1, maximumBytes: .max)
            for (offset, bytes) in entries.enumerated() {
                let at = LogAddress(author: AuthorNumber(former.author), index: EntryIndex(offset + 1))
                let entry = AppendedEntry(at: at, entry: try EntryCodec.decode(bytes), bytes: bytes, indexed: nil)
                back.taken.append(.former(entry, seat: former.seat))
            }
        }
        try heir.commit(back)
        let keys = try NodeKeys(host.disk, owner: host.owner)
        try move(in: heir, openedBy: keys)
        try keys.close()
        if let seat = try store.seat(of: seat.author) { try send(heir, after: seat) }
        try heir.close()
    }

    private func newSeat(of territory: String) throws -> TerritorySeat {
        let hash = Array("heir \(territory)".utf8)
        let name = territory.lowercased() + "-heir"
        let isKnown = try store.seats().contains { $0.territory == territory }
        try own(
            .tokenIssued(
                hash: hash, role: "territory", territory: territory, expires: moment.wallMilliseconds + 1_000_000,
                officer: "operator"))
        let outcome = try own(
            isKnown
                ? .reseated(
                    secretHash: hash, name: name, territory: territory, former: AuthorNumber(0), cause: .rebuilt,
                    author: AuthorNumber(0), seat: 0)
                : .seated(
                    tokenHash: hash, name: name, role: "territory", territory: territory, author: AuthorNumber(0),
                    seat: 0))
        guard case .seated(_, let author, let seat) = outcome else {
            throw Violation("numbers", "no new node of \(territory) is seated: \(outcome)")
        }
        try keys.plant(author)
        return TerritorySeat(cluster: CentreHost.cluster, territory: territory, author: author, seat: seat)
    }

    /// Moves the adopted entries to the log of the new node.
    private func move(in heir: TerritoryStore, openedBy keys: NodeKeys) throws {
        let sealer = Sealer(author: heir.seat.author, salt: UInt64(heir.seat.author.number), leaves: Leaves(after: 0))
        let moving = QuarantineMover(
            store: heir, blind: SimulatedKeys.blind, catalogue: { Papers.catalogue }
        ) { entry, at, salt in
            guard case .document(let document) = entry.body else { return [] }
            return keys.plains(of: document, at: at, salt: salt)
        } seal: { [sealing = world.keys] plain, slot, document in
            let record = document.map { SimulatedKeys.identity($0) } ?? RecordID(high: 0, low: 0)
            return sealing.seal(
                plain, slot: slot, leaf: sealer.leaves.draw(), author: sealer.author, salt: sealer.salt, record: record)
        }
        var role = Territory(seat: heir.seat, state: heir.recovered)
        var known: [RecordID: KnownDocument] = [:]
        func run(_ inputs: [TerritoryInput]) throws {
            let rows = TerritoryRows(documents: known.filter { role.reads(for: inputs).contains($0.key) })
            let turn = role.step(inputs, rows: rows, at: moment)
            try heir.commit(turn)
            for case let indexed? in turn.appended.map(\.indexed) { known[indexed.identity] = indexed.document }
        }
        // The look makes the node write its start, which has the salt of the blocks.
        let look = AccessEntry(officer: "operator", action: "record.list", subjects: [], position: 0, block: nil)
        try run([.clockTrusted, .started(nonceSalt: sealer.salt, software: "simulated"), .access(Ticket(1), look)])
        while let moved = try moving.next(after: role.state.last) { try run([moved]) }
    }

    // MARK: - The centre

    @discardableResult
    private func apply(_ payload: Proposal.Payload) throws -> CentreApplied {
        let proposal = Proposal(leaderMilliseconds: moment.wallMilliseconds, payload: payload)
        let mark = LogPosition(index: next, term: 1)
        next = next.next
        return try store.apply([.proposal(mark, preparer.prepare(payload: proposal.encoded()))])
    }

    @discardableResult
    private func own(_ control: ControlEntry) throws -> OwnOutcome {
        stamp = stamp.next(now: moment.wallMilliseconds)
        let entry = EntryCodec.encode(Entry(stamp: stamp, seen: 0, body: .control(control)))
        guard case .own(let outcomes) = try apply(.own([entry])).entries[0].result, let first = outcomes.first else {
            throw Violation("numbers", "an act of the centre has no outcome")
        }
        return first
    }
}

extension SystemWorld {
    /// True if the centre loses data after the run. Personal data need the acts that the centre would lose.
    private var losesCentre: Bool { has(.lostCentre) && !hasPersonalActs }

    /// Copies the files of a node of the centre once, when the faults have ended.
    func copyCentre() throws {
        guard losesCentre, centreToLose == nil, let host = members.first else { return }
        centreToLose = try host.disk.copy(as: "centre-to-lose")
    }

    func loseCentre() throws {
        guard let disk = centreToLose else { return }
        say("the centre loses what it got since the faults ended, and some nodes fail")
        reach(.lostCentre)
        let lost = try LostCentre(self, from: disk)
        defer { try? lost.close() }
        try lost.run()
    }
}
