import CentreState
import Records
import Roles
import Simulation
import StoreBase
import TerritoryShard
import Uplink

/// Receipts of destructions, given as `PersonalHolders` gives them: once every node of the centre has carried out the
/// orders, and every territory has confirmed in its log.
struct ErasureReceipts {
    static let action = "personal.erased"

    /// Matters whose receipt was checked.
    private(set) var given: Set<UInt32> = []
    /// Time at which the destruction of each matter was ordered.
    var orderedAt: [UInt64: UInt64] = [:]
    /// Entries of the archive, with the time at which the centre applied them.
    var applied: [(at: LogAddress, time: UInt64)] = []
    /// For each confirmation: how far the confirming node had to know the other logs. It can lack later entries.
    var arrived: [LogAddress: [AuthorNumber: EntryIndex]] = [:]

    mutating func give(_ matter: UInt32) -> Bool { given.insert(matter).inserted }
}

/// Sealed block of a destroyed person.
struct ClosedBlock: Hashable {
    var at: LogAddress
    var leaf: UInt64
    var slot: UInt16

    /// Returns the blocks of an entry that destructions have closed.
    static func all(
        of document: DocumentEntry, at: LogAddress, _ matters: [PersonalRegister.Matter]
    ) -> [ClosedBlock] {
        document.blocks.filter { block in
            matters.contains {
                $0.state == .destroyed
                    && $0.includes(block.slot, of: document.record, in: at, opens: document.act.opens)
            }
        }.map { ClosedBlock(at: at, leaf: $0.leaf, slot: $0.slot) }
    }
}

extension SystemWorld {
    func noteConfirmation(_ appended: AppendedEntry, by host: TerritoryHost) {
        guard case .access(let access) = appended.entry.body, access.action == ErasureReceipts.action else { return }
        var arrived = [appended.at.author: appended.at.index, AuthorNumber.centre: EntryIndex.max]
        let orderedAt = receipts.orderedAt[access.position] ?? now
        for author in archive.territories.keys.map({ AuthorNumber($0) }) where author != appended.at.author {
            let copy = host.role?.state.copy(of: author)
            // A node learns with the keep-alives how far the centre has its partner's log.
            let delay = copy == nil ? 0 : UplinkLimits.keepAliveMilliseconds * 1_000
            let known = receipts.applied.last { $0.at.author == author && $0.time + delay <= orderedAt }
            arrived[author] = max(known?.at.index ?? 0, copy?.held ?? 0)
        }
        receipts.arrived[appended.at] = arrived
    }

    /// Gives due receipts, and checks that each is true when it is given: no key at a counted node opens the data.
    func receiptsAreTrue() throws {
        guard hasPersonalActs, let leader, let store = leader.store else { return }
        for matter in store.lawInForce.current.personal.destructions where !receipts.given.contains(matter.number) {
            guard let confirmations = try confirmations(of: matter, store), receipts.give(matter.number) else {
                continue
            }
            say("the destruction in matter \(matter.number) is complete at all nodes")
            let blocks = try store.entries(of: matter).filter { block in
                // Data that a node wrote after its confirmation are destroyed in its next round.
                confirmations[block.at.author].map { block.at.index < $0 } ?? true
            }
            try opensNowhere(blocks, confirmations, by: "after the receipt of matter \(matter.number)")
        }
    }

    /// Returns the entries that confirm a destruction, by author. Returns nil while one is missing.
    private func confirmations(
        of matter: PersonalRegister.Matter, _ store: CentreStore
    ) throws -> [AuthorNumber: EntryIndex]? {
        let last = try store.erasures.last(of: matter.number)?.number ?? 0
        for host in members {
            guard let erased = try host.keys?.erased().number, erased >= last else { return nil }
        }
        let rows = try store.journal.rows(action: ErasureReceipts.action, limit: .max)
            .filter { $0.position == UInt64(matter.number) }
        let confirmed = Set(rows.compactMap { $0.author?.territory })
        let seats = try store.seats().filter { $0.closed.isEmpty && $0.successor == nil }
        let counted = nodeBug == .receiptWithoutNewSeats ? seats.filter { $0.seat == 1 } : seats
        guard counted.allSatisfy({ confirmed.contains($0.territory) }) else { return nil }
        // Each of two partners confirms for itself.
        guard !hasPartners || counted.allSatisfy({ seat in rows.contains { $0.at.author == seat.author } }) else {
            return nil
        }
        return Dictionary(rows.map { ($0.at.author, $0.at.index) }) { min($0, $1) }
    }

    /// Checks that no node with a place in the group or a seat has a key of these blocks. A machine whose files were
    /// copied or restored can still have one until it has the whole downlink. A restarted one can have one until its
    /// first round through the destroyed data that it knows of.
    private func opensNowhere(
        _ blocks: [ClosedBlock], _ confirmations: [AuthorNumber: EntryIndex], by moment: String
    ) throws {
        for host in members {
            guard let keys = host.keys else { continue }
            try keys.mustNotOpen(blocks, "centre-\(host.id)", moment)
        }
        for host in active where !host.isSuspect && !host.isExcused {
            let knowsNone = hasLastActs && host.law.current.personal.destroyed.isEmpty
            guard host.erasure.nextRound > 0 || knowsNone else { continue }
            guard let keys = host.keys, host.role?.state.awaitsDownlink == false else { continue }
            // Data that arrive after this node's confirmation also wait for its next round.
            let author = host.seat.author
            let arrived = confirmations[author].flatMap { receipts.arrived[LogAddress(author: author, index: $0)] }
            let earlier = blocks.filter { $0.at.index <= arrived?[$0.at.author, default: 0] ?? .max }
            try keys.mustNotOpen(earlier, host.label, moment)
        }
    }

    /// Checks at the end that no secret of any node opens a destroyed block, nor an old copy of it in a territory's
    /// files.
    func destroyedDataStayClosed() throws {
        guard hasPersonalActs, let store = leader?.store else { return }
        let destroyed = store.lawInForce.current.personal.destructions
        let blocks = try destroyed.flatMap { try store.entries(of: $0) }
        for host in members { try host.keys?.mustNotOpen(blocks, "centre-\(host.id)", "at the end") }
        let needed = Set(archive.order.flatMap { $0.appended.openLeaves(destroyed) })
        for host in active {
            guard host.law.current.personal == store.lawInForce.current.personal else {
                throw Violation("decisions", "\(host.label) has other blocks, holds or destructions than the centre")
            }
            guard try host.erase(destroyed, planted: nodeBug) else {
                throw Violation("keys", "\(host.label) keeps keys for entries that were set aside")
            }
            let copies = try host.store?.oldCopies() ?? []
            let old = copies.flatMap { ClosedBlock.all(of: $0.document, at: $0.at, destroyed) }
                .filter { !needed.contains(Leaf(author: $0.at.author, leaf: $0.leaf)) }
            try host.keys?.mustNotOpen(blocks + old, host.label, "at the end")
        }
    }
}

/// Number of a key in the tree of an author.
struct Leaf: Hashable {
    var author: AuthorNumber
    var leaf: UInt64
}

extension AppendedEntry {
    /// Keys of blocks that no destruction has closed.
    fileprivate func openLeaves(_ destroyed: [PersonalRegister.Matter]) -> [Leaf] {
        guard case .document(let document) = entry.body else { return [] }
        let closed = Set(ClosedBlock.all(of: document, at: at, destroyed).map(\.leaf))
        return document.blocks.filter { !closed.contains($0.leaf) }.map { Leaf(author: at.author, leaf: $0.leaf) }
    }
}

extension NodeKeys {
    fileprivate func mustNotOpen(_ blocks: [ClosedBlock], _ node: String, _ moment: String) throws {
        guard !blocks.isEmpty else { return }
        var keys = try SurvivingKeys(self)
        for block in blocks where keys.open(block.at.author, block.leaf) {
            throw Violation(
                "destroyed", "\(node) can open the destroyed block \(block.slot) of entry \(block.at) \(moment)")
        }
    }
}

extension CentreStore {
    /// Returns the destroyed blocks of a matter in all entries that the centre has.
    fileprivate func entries(of matter: PersonalRegister.Matter) throws -> [ClosedBlock] {
        try Set(matter.parts.map(\.record)).sorted().flatMap { record in
            try records.find(record)?.documents.flatMap { ClosedBlock.all(of: $0.entry, at: $0.at, [matter]) } ?? []
        }
    }
}

extension TerritoryStore {
    /// Returns the documents that were set aside and moved. Their old bytes stay in the store.
    fileprivate func oldCopies() throws -> [ReadEntry] {
        try aside.moved(limit: .max).entries.compactMap { ReadEntry($0.from, bytes: $0.bytes) }
    }
}
