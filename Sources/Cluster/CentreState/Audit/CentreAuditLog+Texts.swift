package import Records
package import Storage
import StoreBase

/// Searches of a destruction in the encrypted texts of the audit log.
extension CentreAuditLog {
    /// Returns searches of the centre that had no result and whose terms fulfil a condition, the latest first.
    ///
    /// - Parameters:
    ///   - persons: persons of whom each wanted search names one; nil to examine all searches.
    ///   - last: only searches before this address are examined; nil for all.
    ///   - examined: number of searches whose terms are decrypted.
    /// - Returns: the searches, and the address from which the next call continues; nil at the end.
    package func unfound(
        for persons: AuditedPersonMatcher? = nil, before last: Int64?, examined: Int, _ isWanted: (String) -> Bool
    ) throws(StorageError) -> (searches: [EntryIndex], next: Int64?) {
        try store.file.read { connection in
            let terms = persons?.indexTerms(store.blind).map { [$0 + [.unindexedSearch]] } ?? []
            let end = try connection.row("SELECT stamp, at FROM journal WHERE at = ?", last) {
                (stamp: $0.integer(0), at: $0.integer(1))
            }
            var cursor = try AuditCursor(terms, before: end, store.blind, connection)
            let addresses: [Int64] =
                try cursor?.next(examined).map(\.at)
                ?? connection.rows(
                    "SELECT at FROM unfound_look WHERE at < ? ORDER BY at DESC LIMIT ?", last ?? .max, examined
                ) { $0.integer(0) }
            let found = try addresses.map(LogAddress.init(packed:)).filter { at in
                try at.author == .centre && texts(at, without: \.block, connection).contains(where: isWanted)
            }
            return (found.map(\.index), addresses.count == examined ? addresses.last : nil)
        }
    }

    /// Returns audited reads whose stated reasons fulfil a condition, from all logs.
    ///
    /// - Parameters:
    ///   - terms: terms of which each wanted reason has one (`PersonMarks.indexTerms`); nil to examine all reasons.
    ///   - last: only entries before this one are examined; nil for all.
    ///   - examined: number of entries whose reasons are decrypted, the latest first.
    /// - Returns: the entries, and the position from which the next call continues; nil at the end.
    package func reasons(
        with terms: Set<String>? = nil, before last: (stamp: Int64, at: Int64)?, examined: Int,
        _ isWanted: (String) -> Bool
    ) throws(StorageError) -> (looks: [LogAddress], next: (stamp: Int64, at: Int64)?) {
        try store.file.read { connection in
            let groups = terms.map { [$0.map(AuditTerm.reason) + [.unindexedNotes]] } ?? []
            var cursor = try AuditCursor(groups, before: last, store.blind, connection)
            let positions: [AuditCursor.Position] =
                try cursor?.next(examined)
                ?? connection.rows(
                    "SELECT stamp, at FROM journal WHERE (stamp, at) < (?, ?) ORDER BY stamp DESC, at DESC LIMIT ?",
                    last?.stamp ?? .max, last?.at ?? .max, examined
                ) { (stamp: $0.integer(0), at: $0.integer(1)) }
            let found = try positions.map { LogAddress(packed: $0.at) }.filter { at in
                try texts(at, without: \.terms, connection).contains(where: isWanted)
            }
            return (found, positions.count == examined ? positions.last : nil)
        }
    }

    /// Decrypts one of the two blocks of an access entry.
    private func texts(
        _ at: LogAddress, without other: WritableKeyPath<AccessEntry, SealedBlock?>, _ connection: Connection
    ) throws -> [String] {
        let reading = CentreReading(store: store, connection: connection)
        guard case .access(var access) = try reading.entry(at).body else { return [] }
        access[keyPath: other] = nil
        return store.opening.open(access, at: at, salt: try reading.salt(of: at))?.texts ?? []
    }
}
