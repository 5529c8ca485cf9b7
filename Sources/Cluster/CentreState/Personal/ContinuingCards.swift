import Accounts
import Law
import Records
package import Storage

/// Cards that continue the card of a person, such as the end of a search. They name that card and describe nobody, so
/// their texts are about its persons.
extension CentrePersonalData {
    /// Returns the texts of the cards that continue these records, directly or through others, ascending by number.
    ///
    /// A card that also continues the matter of somebody else stays in use. Its line names only its present documents.
    package func continuing(_ lines: [Line]) throws(StorageError) -> [Line] {
        try store.file.read { connection in
            let reading = CentreReading(store: store, connection: connection)
            var seen = Set(lines.map(\.anchor))
            var waiting = try lines.map { (anchor: $0.anchor, isShared: try hasOthers($0, reading)) }[...]
            // A card can name two of the records. It stays in use if one of them does.
            waiting.sort { $0.isShared && !$1.isShared }
            var found: [Line] = []
            while let (anchor, isShared) = waiting.popFirst() {
                for card in try cards(naming: anchor, reading) where seen.insert(card.anchor).inserted {
                    guard var line = try line(card.anchor, connection, isWanted: { _ in false }), !line.namesOthers
                    else { continue }
                    if isShared { line.parts = line.parts.flatMap { $0.apart(in: card.documents) } }
                    line.namesOthers = isShared
                    found.append(line)
                    waiting.append((card.anchor, isShared))
                }
            }
            return found.sorted { $0.confirmed.packed < $1.confirmed.packed }
        }
    }

    /// True if the record describes somebody else whose data are not destroyed.
    private func hasOthers(_ line: Line, _ reading: CentreReading) throws -> Bool {
        let rows = store.subjectRows(reading.connection)
        return try reading.subjects(of: line.anchor).values.contains { subject in
            try !line.subjects.contains(subject) && rows.place(of: subject)?.matter == nil
        }
    }

    private func cards(naming anchor: Int64, _ reading: CentreReading) throws -> [CentreReading.Record] {
        guard let named = try reading.record(anchor).flatMap(store.describe) else { return [] }
        return try Set(store.index.values(of: named.referring).joined()).sorted().compactMap { value in
            // The index also has the names that a card stated before a correction.
            guard let card = try reading.record(Int64(value)), store.describe(card)?.named.contains(named.name) == true
            else { return nil }
            return card
        }
    }
}
