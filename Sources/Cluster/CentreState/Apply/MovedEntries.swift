import Law
import Records
import Roles
import Storage
import StoreBase
import Vault
import Wire

/// Applies entries that a territory moved from a former log to its new one.
struct MovedEntries: ApplyComponent {
    let apply: CentreApply

    /// Stores the origin of an entry. Returns true if an entry with this origin was applied before.
    func isRepeated(_ origin: Origin, at: LogAddress, stamp: Stamp) throws -> Bool {
        let insert = try connection.statement(
            "INSERT OR IGNORE INTO origin(author, idx, digest, at) VALUES(?, ?, ?, ?)")
        try insert.run(Int64(origin.at.author.number), Int64(origin.at.index), origin.digest, at.packed)
        return try connection.changes == 0 || isArchived(origin, stamp: stamp)
    }

    /// Returns true if the centre holds the entry at its first address, too. A new node can adopt the directory of an
    /// earlier one without knowing which of its entries the centre has.
    private func isArchived(_ origin: Origin, stamp: Stamp) throws -> Bool {
        guard let author = apply.authors[origin.at.author], origin.at.index <= author.last else { return false }
        // A moved entry keeps its stamp. If the entry at this address has another stamp, no hashing is needed.
        let held = try CentreReading(store: store, connection: connection).bytes(origin.at)
        guard let held, (try? EntryCodec.decode(held))?.stamp == stamp else { return false }
        return try digest(of: held, at: origin.at)?.bytes == origin.digest
    }

    /// Returns the digest of an author's chain after a stored entry. Adopted entries usually follow each other, so each
    /// digest continues the last one.
    private func digest(of bytes: [UInt8], at: LogAddress) throws -> Digest? {
        if var last = apply.archivedChain, last.author == at.author, last.chain.index + 1 == at.index {
            last.chain.extend(bytes)
            apply.archivedChain = last
            return last.chain.digest
        }
        let digest = try CentreStore.digest(of: at.author, at: at.index, cluster: store.cluster, connection)
        apply.archivedChain = digest.map { (at.author, LogChain(index: at.index, digest: $0)) }
        return digest
    }

    /// Returns the address at which a repeated entry was applied. Its timestamp is not enough to find it, because a
    /// partner can have written another entry at the same moment.
    private func appliedAddress(of entry: PreparedEntry) throws -> LogAddress? {
        guard let origin = entry.origin else { return nil }
        let first = try connection.row(
            "SELECT at FROM origin WHERE author = ? AND idx = ? AND digest = ?", Int64(origin.at.author.number),
            Int64(origin.at.index), origin.digest
        ) { LogAddress(packed: $0.integer(0)) }
        return try first == entry.at || isArchived(origin, stamp: entry.stamp) ? origin.at : first
    }

    /// Makes the new provisional number of a repeated entry lead to its record. Nothing else of the entry is applied.
    /// Returns the confirmed number of the entry, or nil if it has none.
    func repeated(_ entry: PreparedEntry, author: CentreAuthor) throws -> DocumentReceipt? {
        guard case .document(let document) = entry.body else { return nil }
        let applied = try appliedAddress(of: entry)
        guard let known = try apply.placing.known(document.entry, at: applied, of: author) else { return nil }
        let anchor = known.opening.packed
        try RecordRows(statements: statements)
            .insertProvisional(document.entry, author: author.number, anchor: anchor)
        let record = try CentreReading(store: store, connection: connection).record(anchor)
        guard let confirmed = record?.number(ofEntryWith: entry.stamp, at: applied) else { return nil }
        try apply.numbers.keepFormer(of: entry, document.entry, in: author.territory, confirmed: confirmed, anchor)
        return DocumentReceipt(confirmed: confirmed, findings: [])
    }
}
