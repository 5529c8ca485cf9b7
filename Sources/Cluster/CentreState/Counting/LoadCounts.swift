package import Law
package import Storage

/// Uncancelled cards of a legacy register's sender, for the comparison with the source system.
package struct LoadCounts: Sendable {
    /// Cards of the load by kind and year.
    package var cards: [String: [Int: UInt64]] = [:]
    package var territories: Set<String> = []
    /// Cards that count on or after the cutover day.
    package var laterCards: UInt64 = 0
    /// Open findings of the sender by rule.
    package var findings: [String: UInt64] = [:]

    package var total: UInt64 { cards.values.flatMap(\.values).reduce(0, +) }
}

extension CentreStore {
    /// Scans every fact table in one snapshot. An index by sender would slow down each new card for this rare query.
    package func loadCounts(of sender: String, until: Day) throws(StorageError) -> LoadCounts {
        try file.readDerived { connection in
            var counts = LoadCounts()
            for (kind, table) in law.tables {
                let rows = try connection.statement("SELECT day, territory FROM \(table.name) WHERE sender = ?")
                rows.bind(sender)
                while try rows.next() {
                    let day = Day(Int32(clamping: rows.integer(0)))
                    if day < until {
                        counts.cards[kind, default: [:]][Int(day.civil.year), default: 0] += 1
                        counts.territories.insert(rows.text(1))
                    } else {
                        counts.laterCards += 1
                    }
                }
            }
            let findings = try connection.statement("SELECT code FROM finding WHERE withdrawn IS NULL AND body = ?")
            findings.bind(sender)
            while try findings.next() { counts.findings[findings.text(0), default: 0] += 1 }
            return counts
        }
    }
}
