package import Records
import Roles
package import Storage
import StoreBase
import Wire

/// Finds the sealed blocks of destroyed data in a territory's shard.
package struct DestroyedBlocks {
    private typealias Part = PersonalAct.Part
    private typealias Parts = [RecordID: [Part]]

    private let store: TerritoryStore
    private let index: NodeIndex

    package init(in store: TerritoryStore, _ index: NodeIndex) {
        self.store = store
        self.index = index
    }

    /// Returns the keys of all blocks that these parts name, by author.
    ///
    /// Returns nil while entries that were set aside wait to be moved. They need their old keys, and two copies of a
    /// directory can have drawn the same key numbers.
    ///
    /// - Parameter rewritten: returns the blocks in which corrections of a record have written destroyed persons anew.
    package func keys(
        of parts: [PersonalAct.Part], rewritten: ([StoredEntry]) -> [RewrittenPersons.Block] = { _ in [] }
    ) throws(StorageError) -> [UInt32: Set<UInt64>]? {
        guard try store.aside.moved(limit: 0).waiting == 0 else { return nil }
        let parts = Dictionary(grouping: parts, by: \.record)
        guard !parts.isEmpty else { return [:] }
        var keys: [UInt32: Set<UInt64>] = [:]
        for record in parts.keys.sorted() {
            guard let known = try index.known([record])[record] else { continue }
            let entries = try store.record(opening: known.opening)
            let later = rewritten(entries).map { Part(record: record, slot: $0.slot, scope: .entry($0.at)) }
            let closed = later.isEmpty ? parts : [record: (parts[record] ?? []) + later]
            for stored in entries {
                let own = try Self.keys(of: stored.bytes, as: stored.at, closed).closed
                keys[stored.at.author.number, default: []].formUnion(own)
            }
        }
        for at in (parts[.none] ?? []).compactMap(\.look) {
            guard let stored = try store.entry(at),
                case .access(let access) = try Entry(stored: stored.bytes, at: at).body, let block = access.block
            else { continue }
            keys[at.author.number, default: []].insert(block.leaf)
        }
        for (author, own) in try store.file.read({ try keysOfCopies(parts, $0) }) {
            keys[author.number, default: []].formUnion(own)
        }
        return keys.filter { !$0.value.isEmpty }
    }

    /// Returns the keys of the copies that moved entries have left under their old author. A key stays if an entry of
    /// the same log needs it.
    private func keysOfCopies(_ parts: Parts, _ connection: Connection) throws -> [AuthorNumber: Set<UInt64>] {
        var keys: [AuthorNumber: Set<UInt64>] = [:]
        var first: [AuthorNumber: LogAddress] = [:]
        // A control entry has no new place, but the two logs can differ from it on: a restored machine can write its
        // start entry where the centre has a document, and then use the key number of that document again.
        let copies = try connection.statement("SELECT at, moved, bytes FROM aside WHERE moved IS NOT NULL ORDER BY at")
        while try copies.next() {
            let at = LogAddress(packed: copies.integer(0))
            let closed = try Self.keys(of: copies.bytes(2), as: LogAddress(packed: copies.integer(1)), parts).closed
            if first[at.author] == nil { first[at.author] = at }
            if !closed.isEmpty { keys[at.author, default: []].formUnion(closed) }
        }
        // The two logs were equal up to the first entry that was set aside.
        let log = try connection.statement("SELECT at, bytes FROM entries WHERE at BETWEEN ? AND ?")
        for author in keys.keys.sorted() {
            log.bind(first[author]?.packed ?? 0, LogAddress(author: author, index: (1 << 40) - 1).packed)
            while try log.next() {
                let needed = try Self.keys(of: log.bytes(1), as: LogAddress(packed: log.integer(0)), parts).open
                keys[author]?.subtract(needed)
            }
        }
        return keys
    }

    /// Returns the key numbers of an entry's blocks: those that the parts close, and the others.
    ///
    /// - Parameter place: address by which an act names the entry.
    private static func keys(
        of bytes: [UInt8], as place: LogAddress, _ parts: Parts
    ) throws(StorageError) -> (closed: Set<UInt64>, open: Set<UInt64>) {
        // An entry that cannot be decoded would keep its keys, and the destruction would be confirmed.
        let entry = try Entry(stored: bytes, at: place)
        guard case .document(let document) = entry.body else { return ([], Set(entry.leaves)) }
        let named = parts[document.record] ?? []
        let closed = document.blocks.filter { block in
            named.contains { $0.slot == block.slot && $0.scope.includes(place, opens: document.act.opens) }
        }
        let keys = Set(closed.map(\.leaf))
        return (keys, Set(entry.leaves).subtracting(keys))
    }
}
