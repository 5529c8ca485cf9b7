import Law
import Records
import Storage
import StoreBase

/// Values of a record before each amendment, in the order in which the entries were applied.
struct EarlierValues {
    private let stored: CentreReading.Record
    private let record: DescribedRecord
    private let preparer: CentrePreparer
    /// Place of each amendment in that order, by address.
    private let places: [Int64: Int64]
    private let versions: [Values]
    /// Position in `versions` of the record before a place. A place is missing if the stamps have another order.
    private var positions: [Int64: Int] = [:]
    /// Position of the first amendment that writes each field.
    private var firstChanges: [FieldNumber: Int] = [:]

    init(_ card: WatchedCards.Card, _ preparer: CentrePreparer, _ connection: Connection) throws {
        let documents = card.stored.documents
        let rows = try connection.rows("SELECT at, place FROM amendment WHERE record = ?", card.stored.anchor) {
            ($0.integer(0), $0.integer(1))
        }
        let places = Dictionary(rows) { first, _ in first }
        (stored, record, self.preparer, self.places) = (card.stored, card.merged, preparer, places)
        let order = documents.orderByStamp
        guard order.first == 0, documents[0].entry.act.opens else {
            versions = []
            return
        }
        versions = documents.formerValues(as: card.merged.kind, isSuspect: \.isSuspect)
        let applied = order.map { places[documents[$0].at.packed] ?? .min }
        var least = applied
        for position in least.indices.dropLast().reversed() {
            least[position] = min(least[position], least[position + 1])
        }
        var greatest = Int64.min
        for position in order.indices.dropFirst() {
            greatest = max(greatest, applied[position - 1])
            if greatest < least[position] { positions[least[position]] = position - 1 }
            for field in documents[order[position]].writtenFields where firstChanges[field] == nil {
                firstChanges[field] = position
            }
        }
    }

    /// Places of the amendments, the last one first.
    var placesFromLast: [Int64] { Set(places.values).sorted(by: >) }

    /// Returns the parties before the amendments from this place on.
    func parties(before place: Int64) -> [PartyIdentity] {
        guard let position = positions[place] else {
            let earlier = stored.documents.filter { places[$0.at.packed] ?? .min < place }
            return preparer.merge(earlier, accounted: stored.day).map { $0.kind.parties(in: $0.values) } ?? []
        }
        var values = versions[position]
        if position > 0 {
            let changed = Set(firstChanges.filter { $0.value <= position }.keys)
            values = record.kind.recomputed(values, changed: changed, in: record.edition)
        }
        return record.kind.parties(in: record.kind.compared(values))
    }
}
