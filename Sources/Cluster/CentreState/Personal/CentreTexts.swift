package import Law
package import Records
package import Storage
import StoreBase

/// Reads the free texts of all records, blocked ones included. No index has them.
package struct CentreTexts {
    let store: CentreStore

    /// Returns the records whose texts fulfil a condition, by their anchors. New records have the greatest numbers, so
    /// a search in several parts misses none.
    ///
    /// - Parameters:
    ///   - last: only records with greater confirmed numbers are examined; nil for all.
    ///   - examined: number of records whose texts are opened.
    ///   - isWanted: condition on the card kind and on what all documents of a record have written into sealed fields,
    ///     also before corrections.
    /// - Returns: the records, the number of those examined, and the place from which the next call continues; nil at
    ///   the end.
    package func find(
        after last: Serial?, examined: Int, _ isWanted: (CardKind, [Write]) -> Bool
    ) throws(StorageError) -> (anchors: [Int64], count: Int, next: Serial?) {
        try scan(after: last, examined: examined) { anchor, reading in
            var (kind, editions, writes): (String, [Day], [Write]) = ("", [], [])
            let closure = try reading.closure(of: anchor)
            for (at, stored) in try documents(of: anchor, reading) {
                var document = stored
                kind = document.kind
                editions.append(document.edition)
                let isClosed = { closure?.closes($0, in: at, opens: stored.act.opens) ?? false }
                document.blocks.removeAll { isClosed($0.slot) }
                writes += store.opening.open(document, at: at, salt: try reading.salt(of: at)).flatMap(\.writes)
                if !isClosed(0) { writes += clearTexts(in: document).map(\.write) }
            }
            return store.catalogue.kind(kind, writtenUnder: editions).map { isWanted($0, writes) } ?? false
        }
    }

    /// Returns the records with free text in clear, in the same way as `find`. No block is opened.
    package func findClear(
        after last: Serial?, examined: Int
    ) throws(StorageError) -> (anchors: [Int64], count: Int, next: Serial?) {
        try scan(after: last, examined: examined) { anchor, reading in try !clearFields(of: anchor, reading).isEmpty }
    }

    /// Returns the paths of the fields that are sealed today, and that a document of the record has in clear. Neither a
    /// correction nor an act takes them out of the log.
    package func clearFields(of anchor: Int64) throws(StorageError) -> [String] {
        try store.file.read { try clearFields(of: anchor, CentreReading(store: store, connection: $0)) }
    }

    private func clearFields(of anchor: Int64, _ reading: CentreReading) throws -> [String] {
        Set(try documents(of: anchor, reading).flatMap { clearTexts(in: $0.document) }.map(\.path)).sorted()
    }

    private func clearTexts(in document: DocumentEntry) -> [(write: Write, path: String)] {
        let kinds = store.catalogue.editions.compactMap { $0.kind(document.kind) }
        return document.writes.compactMap { write in
            guard write.value != nil, let kind = kinds.first(where: { $0.placement(of: write.field) == .text }) else {
                return nil
            }
            return kind.field(write.field).map { (write, $0.path) }
        }
    }

    private func documents(
        of anchor: Int64, _ reading: CentreReading
    ) throws -> [(at: LogAddress, document: DocumentEntry)] {
        try CentreStore.addresses(of: anchor, reading).compactMap { at in
            if case .document(let document) = try reading.entry(at).body { (at, document) } else { nil }
        }
    }

    private func scan(
        after last: Serial?, examined: Int, _ isWanted: (_ anchor: Int64, CentreReading) throws -> Bool
    ) throws(StorageError) -> (anchors: [Int64], count: Int, next: Serial?) {
        try store.file.read { connection in
            // Corrections have confirmed numbers, too, which lead to the same record.
            let select = try connection.statement(
                """
                SELECT record.at, record.year, record.serial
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
                next = Serial(year: UInt16(select.integer(1)), serial: UInt32(select.integer(2)))
                if try isWanted(select.integer(0), reading) { found.append(select.integer(0)) }
            }
            return (found, count, count == examined ? next : nil)
        }
    }
}
