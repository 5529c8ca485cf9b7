import CentreState
import Consensus
import Law
import Records
import Roles
import Simulation
import StoreBase
import TerritoryShard
import Wire

/// Blocks, holds and destroys personal data, in seeds from `withPersonalActs` on.
///
/// The officers do what `RestrictionOrders` does for a command. The nodes delete keys as `runErasures` does.
extension SystemWorld {
    /// The first seed with acts about personal data. Earlier seeds keep the events that they had.
    package static let withPersonalActs: UInt64 = 4_000_000_000

    /// True if officers can destroy data, during the faults or after them.
    var hasPersonalActs: Bool { has(.personalActs) || hasLastActs }

    /// The first seed whose territories keep used reply keys while they have no line, until the next destruction, as
    /// real nodes do. In earlier seeds, each round deletes them, so that these seeds keep the events that they had.
    package static let withKeptReplyKeys: UInt64 = 7_000_000_000

    private var keepsReplyKeys: Bool { seed >= Self.withKeptReplyKeys }

    /// Time between two rounds of a territory's node through all destroyed data. A real node takes an hour.
    private static let roundPause: UInt64 = 5_000_000

    // MARK: - Officers

    func judgePersons() throws {
        guard !isHealing else { return }
        agenda.add(.judgePersons, after: personalDice.next(in: 200_000...1_500_000))
        guard !isQuiet, let leader, let store = leader.store else { return }
        isolateSometimes(leader)
        let register = store.lawInForce.current.personal
        let blocked = register.list.filter { $0.state == .blocked }
        reach(.personalActs, if: !blocked.isEmpty)
        let held = register.list.filter { $0.state == .held }
        switch personalDice.next(below: 8) {
        case 0...2: try begin(.block, register, leader, store)
        case 3 where hasCases && !blocked.isEmpty:
            decide(.hold, register.next, personalDice.pick(blocked).parts, at: leader)
        case 3: try begin(.hold, register, leader, store)
        case 4 where !held.isEmpty: decide(.release, personalDice.pick(held).number, at: leader)
        case 5 where !blocked.isEmpty: decide(.unblock, personalDice.pick(blocked).number, at: leader)
        case 6... where !blocked.isEmpty:
            let matter = personalDice.pick(blocked)
            let isWhole = try store.personalData.omitted(from: store.personalData.lines(of: matter.parts)).isEmpty
            decide(isWhole ? .destroy : .unblock, matter.number, at: leader)
            if isWhole { delaySome(matter, at: leader) }
        default: break
        }
    }

    /// Blocks or holds the data of one person in all records, or sometimes in one record.
    private func begin(
        _ verb: PersonalAct.Verb, _ register: PersonalRegister, _ leader: CentreHost, _ store: CentreStore
    ) throws {
        let acknowledged = active.flatMap { (oracle.latest[$0.number] ?? [:]).keys }.sorted()
        guard !acknowledged.isEmpty,
            let record = try store.records.find(difficultRecord() ?? personalDice.pick(acknowledged)),
            !record.documents.contains(where: { oracle.isReused($0.entry.record) })
        else { return }
        let subjects = try store.records.subjects(of: record.anchor)
        guard !subjects.isEmpty else { return }
        let person = try store.subjects.subject(personalDice.pick(subjects)).members
        var lines = try store.personalData.lines(of: person)
        if personalDice.next(below: 4) == 0 { lines = lines.filter { $0.anchor == record.anchor } }
        let parts = lines.flatMap(\.parts).filter { verb == .hold || !register.isDestroyed($0) }
        guard !parts.isEmpty else { return }
        decide(verb, register.next, parts, at: leader)
    }

    func decide(
        _ verb: PersonalAct.Verb, _ number: UInt32, _ parts: [PersonalAct.Part] = [], at leader: CentreHost
    ) {
        nextSeating += 1
        let today = Day(milliseconds: moment(0).wallMilliseconds)
        let act = PersonalAct(
            verb, number: number, parts: parts, ground: "94-V/25/2/8", day: today,
            until: verb == .hold ? Day(today.number + 3_650) : nil)
        say("an officer decides in matter \(number): \(verb), \(parts.count) parts")
        if verb == .destroy { receipts.orderedAt[UInt64(number)] = now }
        let decision = PersonalActs.decision(act, paper: "\(nextSeating)")
        give(.submit(Ticket(nextSeating), [.control(.decision(decision))]), to: leader)
    }

    /// Unblocks half of the blocked data after the last fault. Corrections that arrived during the block must then be
    /// visible.
    func unblockSome() {
        guard hasPersonalActs, isHealing, let leader, let register = leader.store?.lawInForce.current.personal else {
            return
        }
        for matter in register.list where mustUnblock(matter) { decide(.unblock, matter.number, at: leader) }
    }

    private func mustUnblock(_ matter: PersonalRegister.Matter) -> Bool {
        matter.state == .blocked && matter.number % 2 == 0
    }

    // MARK: - Keys at the nodes

    /// Returns true if a node must not accept entries after this index, because it cannot open what they describe.
    func lacksKeys(_ host: CentreHost, before index: LogIndex) throws -> Bool {
        guard hasPersonalActs, nodeBug != .oldStoreWithNewKeys else { return false }
        return try host.lacksKeys(before: index)
    }

    /// Deletes keys at a node of the centre, and cuts its log behind the acts, as `KeyErasure.runErasures` does.
    func erase(_ host: CentreHost) throws {
        agenda.add(.eraseCentre(host, run: host.run), after: 500_000)
        guard agenda.now >= max(host.pausedUntil, host.fullUntil) else { return }
        let before = try host.keys?.erased().number
        try host.eraseKeys(planted: nodeBug)
        if hasLastActs { try receiptsAreTrue() }
        // The act must be on the disk before its keys are deleted.
        if hasCases, !isHealing, try host.keys?.erased().number != before, personalDice.next(below: 6) == 0 {
            return try crash(host, restartAfter: 100_000, losesPower: true)
        }
        guard let erased = try host.keys?.erased() else { return }
        let others = members.filter { $0 !== host }
        let isApplied = others.allSatisfy { other in
            other.role.map { $0.applied == 0 || $0.applied >= erased.index } ?? false
        }
        // No copy counts as in use, because that can take longer than the whole run.
        if host.erasureCut.isDue(through: erased.index, isSnapshotInUse: false, isApplied: isApplied, now: instant) {
            give(.cutLog(through: erased.index), to: host)
        }
    }

    /// Deletes keys at a territory's node and confirms each destruction in the node's log.
    func erase(_ host: TerritoryHost) throws {
        agenda.add(.eraseTerritory(host, run: host.run), after: 1_000_000)
        let destroyed = host.law.current.personal.destructions
        guard host.erasure.isSettled, agenda.now >= max(host.pausedUntil, host.fullUntil), !destroyed.isEmpty else {
            return
        }
        if agenda.now >= host.erasure.nextRound, try host.erase(destroyed, planted: nodeBug) {
            host.erasure.nextRound = agenda.now + Self.roundPause
            if !keepsReplyKeys || lines.values.contains(where: { $0.territory === host }) { try host.dropReplyKeys() }
        }
        if let last = host.erasure.confirming, agenda.now < last.at + 5_000_000 { return }
        guard host.role?.lacksCopiedEntries == false else { return }
        let confirmed = try host.confirmedErasures()
        guard confirmed < destroyed.count, try host.erase([destroyed[confirmed]], planted: nodeBug) else { return }
        if keepsReplyKeys { try host.dropReplyKeys() }
        acts += 1
        let ticket = Ticket(1 << 62 | acts)
        host.erasure.confirming = (ticket, confirmed + 1, agenda.now)
        let entry = AccessEntry(
            officer: "node", action: ErasureReceipts.action, subjects: [],
            position: UInt64(destroyed[confirmed].number),
            block: nil)
        give(.access(ticket, entry), to: host)
    }

    /// Notes that an access entry is durable. The node has then confirmed the destruction.
    func recorded(_ ticket: Ticket, at host: TerritoryHost) throws {
        guard let confirming = host.erasure.confirming, confirming.ticket == ticket else { return }
        try host.keys?.confirm(confirming.count)
        host.erasure.confirming = nil
        say("\(host.label) confirms destruction \(confirming.count)")
    }

    /// Returns the node with a key that waits for its deletion, or the block that waits for its end, or nil.
    func missingToErasure() throws -> String? {
        guard hasPersonalActs, let register = leader?.store?.lawInForce.current.personal else { return nil }
        if let matter = register.list.first(where: mustUnblock) { return "matter \(matter.number) is blocked" }
        for host in members {
            let erased = try host.keys?.erased().number ?? 0
            if try host.store?.erasures.orders(after: erased, limit: 1).isEmpty == false {
                return "centre-\(host.id) has deleted keys of \(erased) destructions"
            }
        }
        return try active.first { try $0.confirmedErasures() < register.destroyed.count }.map {
            "\($0.label) has not confirmed every destruction"
        }
    }
}
