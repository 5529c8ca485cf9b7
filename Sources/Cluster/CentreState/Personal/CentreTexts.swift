package import Law
package import Records
package import Storage
import TerritoryShard

/// Reads the free texts of all records, blocked ones included. No index has them.
package struct CentreTexts {
    let store: CentreStore

    /// Returns the records whose texts fulfil a condition, by their anchors. New records have the greatest numbers, so
    /// a search in several parts misses none.
    ///
    /// - Parameters:
    ///   - last: only records with greater confirmed numbers are examined; nil for all.
    ///   - examined: number of records whose texts are opened.
    ///   - isWanted: condition on the card kind and on what all documents of a record have written into sealed blocks,
    ///     also before corrections.
    /// - Returns: the records, the number of those examined, and the place from which the next call continues; nil at
    ///   the end.
    package func find(
        after last: Serial?, examined: Int, _ isWanted: (CardKind, [Write]) -> Bool
    ) throws(StorageError) -> (anchors: [Int64], count: Int, next: Serial?) {
        try store.file.read { connection in
            // Corrections have confirmed numbers, too, which lead to the same record.
            let select = try connection.statement(
                """
                SELECT record.at, record.kind, record.year, record.serial
                FROM confirmed CROSS JOIN record ON record.at = confirmed.record
                WHERE confirmed.number > ? AND confirmed.number = (record.year << 32 | record.serial)
                ORDER BY confirmed.number LIMIT ?
                """)
            select.bind(last?.packed ?? 0, Int64(examined))
            defer { select.reset() }
            let reading = CentreReading(store: store, connection: connection)
            var (found, count, next): ([Int64], Int, Serial?) = ([], 0, nil)
            while try select.next() {
                count += 1
                next = Serial(year: UInt16(select.integer(2)), serial: UInt32(select.integer(3)))
                let (editions, writes) = try texts(of: select.integer(0), reading)
                guard let kind = store.catalogue.kind(select.text(1), writtenUnder: editions) else { continue }
                if isWanted(kind, writes) { found.append(select.integer(0)) }
            }
            return (found, count, count == examined ? next : nil)
        }
    }

    /// Returns the editions of a record's documents, and the content of their blocks. Destroyed blocks are left out.
    private func texts(of anchor: Int64, _ reading: CentreReading) throws -> (editions: [Day], writes: [Write]) {
        var editions: [Day] = []
        let closure = try reading.closure(of: anchor)
        let writes = try CentreStore.addresses(of: anchor, reading).flatMap { at -> [Write] in
            guard case .document(var document) = try reading.entry(at).body else { return [] }
            editions.append(document.edition)
            let opens = document.act.opens
            document.blocks.removeAll { closure?.closes($0.slot, in: at, opens: opens) ?? false }
            return store.opening.open(document, at: at, salt: try reading.salt(of: at)).flatMap(\.writes)
        }
        return (editions, writes)
    }
}
