import CentreState
import NodeBase
import Records
import Roles
import Simulation
import StoreBase
import TerritoryShard

extension TerritoryHost {
    /// Deletion of keys by one process of the node.
    struct Erasure {
        /// True once the start check has decided whether the node may assign numbers.
        var isSettled = false
        /// Virtual time of the next round through all destroyed data.
        var nextRound: UInt64 = 0
        /// Confirmation that waits in the journal: its ticket, the number of destructions with it, and its time.
        var confirming: (ticket: Ticket, count: Int, at: UInt64)?
    }

    /// Deletes the keys of all blocks that these matters name, as `TerritoryErasure` does.
    ///
    /// - Returns: false if other data still need such keys. Nothing was deleted then.
    func erase(_ matters: [PersonalRegister.Matter], planted: PlantedNodeBug?) throws -> Bool {
        guard let store, let index, let keys else { return true }
        guard let leaves = try DestroyedBlocks(in: store, index).keys(of: matters.flatMap(\.parts)) else {
            return false
        }
        let needed = try readableAside()
        for (author, own) in leaves.sorted(by: { $0.key < $1.key }) {
            let held = own.filter { keys.leafKey(author: AuthorNumber(author), leaf: $0) != nil }.sorted()
            try keys.erase(author, held, planted: planted)
            storing?.opener.puncture(author: author, held)
            if author == seat.author.number { reusedKeys.deleted[author, default: []].formUnion(held) }
        }
        guard try readableAside() == needed else {
            throw Violation("keys", "\(label) deletes keys of entries that were set aside and wait to be moved")
        }
        return true
    }

    /// Returns the number of blocks that the node can open in entries that wait to be moved.
    private func readableAside() throws -> Int {
        guard let store, let keys else { return 0 }
        return try store.aside.next(limit: .max).reduce(0) { count, entry in
            let blocks = ReadEntry(entry.at, bytes: entry.bytes)?.document.blocks ?? []
            return count + blocks.count { keys.leafKey(author: entry.at.author, leaf: $0.leaf) != nil }
        }
    }

    /// Returns true if the text of a record may be destroyed here.
    func isDestroyed(_ record: RecordID, _ centres: [CentreHost]) -> Bool {
        let register = law.current.personal
        if register.closures(of: record).contains(where: { $0.state == .destroyed }) { return true }
        // A restored shard lacks decisions whose keys this node has deleted already.
        if ((try? confirmedErasures()) ?? 0) > register.destroyed.count { return true }
        // A read-only node deletes keys without confirming it.
        let closures = centres.flatMap { $0.store?.lawInForce.current.personal.closures(of: record) ?? [] }
        return closures.contains { $0.state == .destroyed }
            && (try? read(record))?.entries.contains { $0.opens && !$0.isOpen(except: []) } == true
    }

    /// Number of destructions that this node has confirmed.
    func confirmedErasures() throws -> Int { try keys?.confirmed() ?? 0 }
}
