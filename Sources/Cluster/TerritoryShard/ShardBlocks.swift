package import Records
import Roles
package import Storage
package import StoreBase
import Vault
import Wire

/// Tells destroyed blocks of a territory's shard from damaged ones. A block that does not open is damaged, unless an
/// act has closed it.
package struct ShardBlocks {
    private let store: TerritoryStore
    private let opener: any BlockDecryptor
    private let keyring: Keyring
    private let law: NationLaw

    /// Entries that one read returns.
    private static let entriesAtOnce = 1_000

    package init(in store: TerritoryStore, opener: any BlockDecryptor, keyring: Keyring, law: NationLaw) {
        self.store = store
        self.opener = opener
        self.keyring = keyring
        self.law = law
    }

    /// Returns the cause for the first of these blocks that no act has closed; nil if all are destroyed.
    ///
    /// - Parameters:
    ///   - unopened: blocks of the entry that did not open.
    ///   - document: nil for an access entry.
    package func damage(
        among unopened: [SealedBlock], of document: DocumentEntry?, at: LogAddress
    ) throws(StorageError) -> UnreadableCause? {
        for block in unopened {
            let cause = opener.cause(of: block, in: document, by: at.author, law.catalogue)
            guard try !isDestroyed(block, of: document, at: at, hasKey: cause != .missingKey) else { continue }
            let isCopy = store.formers.contains { $0.author == at.author && $0.kind != .continued }
            return isCopy && hasLaterKey(block) ? .missingKey : cause
        }
        return nil
    }

    /// True if the block was sealed after a replacement of the authority that this node has not received, as a partner
    /// can. The node's earlier tree then yields a key that is not the block's.
    private func hasLaterKey(_ block: SealedBlock) -> Bool {
        // Each replacement takes the upper half of the numbers that the one before it had.
        let replacement = (~(block.leaf << UInt64(UInt64.bitWidth - KeyTree.depth))).leadingZeroBitCount
        return replacement >= law.authority.next
    }

    private func isDestroyed(
        _ block: SealedBlock, of document: DocumentEntry?, at: LogAddress, hasKey: Bool
    ) throws(StorageError) -> Bool {
        if !hasKey, try keyring.isDeleted(author: at.author.number, leaf: block.leaf) { return true }
        guard let document else { return false }
        let matters = law.personal.closures(of: document.record).filter { $0.state == .destroyed }
        let opens = document.act.opens
        if matters.contains(where: { $0.includes(block.slot, of: document.record, in: at, opens: opens) }) {
            return true
        }
        // The centre sends no key of a correction that has written a destroyed person anew, and no act names its slot.
        let isCopied = store.formers.contains { $0.author == at.author && $0.kind != .continued }
        return !hasKey && !matters.isEmpty && !opens && (isCopied || !isOwn(at.author))
    }

    private func isOwn(_ author: AuthorNumber) -> Bool {
        author == store.seat.author || store.formers.contains { $0.author == author }
    }

    /// Opens the blocks of the entries at these addresses.
    package func census(of addresses: [LogAddress]) throws(StorageError) -> BlockCensus {
        var census = BlockCensus()
        for at in addresses {
            guard let stored = try store.entry(at) else { continue }
            try add(stored.bytes, at: at, salt: stored.nonceSalt ?? 0, to: &census)
        }
        return census
    }

    /// Opens every block of the shard, also those of entries that wait to be moved.
    package func census() throws(StorageError) -> BlockCensus {
        var census = BlockCensus()
        var last: Int64 = 0
        while true {
            let entries = try store.file.read { connection in
                try connection.rows(
                    "SELECT at, bytes FROM entries WHERE at > ? ORDER BY at LIMIT ?", last, Int64(Self.entriesAtOnce)
                ) { (at: LogAddress(packed: $0.integer(0)), bytes: $0.bytes(1)) }
            }
            guard let end = entries.last else { break }
            last = end.at.packed
            for (entry, sealing) in zip(entries, try store.sealings(of: entries.map(\.at))) {
                try add(entry.bytes, at: entry.at, salt: sealing.salt ?? 0, to: &census)
            }
        }
        var skipped = 0
        while true {
            let rows = try store.aside.next(limit: Self.entriesAtOnce, skipping: skipped)
            guard !rows.isEmpty else { return census }
            skipped += rows.count
            for row in rows { try add(row.bytes, at: row.at, salt: row.salt, to: &census) }
        }
    }

    private func add(
        _ bytes: [UInt8], at: LogAddress, salt: UInt64, to census: inout BlockCensus
    ) throws(StorageError) {
        let name = "entry \(at.index) of author \(at.author.number)"
        let entry: Entry
        do throws(WireError) {
            entry = try EntryCodec.decode(bytes)
        } catch {
            return census.unread.add(name, .undecodable("\(error)"))
        }
        var document: DocumentEntry?
        var unopened: [SealedBlock] = []
        switch entry.body {
        case .control: return
        case .access(let access):
            unopened = opener.unopened(in: access, at: at, salt: salt)
            census.opened += entry.leaves.count - unopened.count
        case .document(let held):
            let opened = opener.open(held, at: at, salt: salt)
            census.add(opened: opened.map(\.slot))
            (document, unopened) = (held, held.unopened(besides: opened))
        }
        guard !isAwaited(at.author), let cause = try damage(among: unopened, of: document, at: at) else {
            return census.skipped += unopened.count
        }
        census.unread.add(name, cause)
    }

    /// True if the centre has yet to send the keys and editions for this author's blocks, as after a restore.
    private func isAwaited(_ author: AuthorNumber) -> Bool {
        let state = store.recovered
        return state.awaitsDownlink ? author != store.seat.author : state.downlink == 0 && !isOwn(author)
    }
}
