import Records
import StoreBase

/// Marks of the entries that ask for a cancellation, or undo one (`HeldCancellation`).
extension ShownRecord {
    func askingForCancellation(_ writes: [Write]) -> [Write] {
        marking([], at: HeldCancellation.placeOfRequest, markingNoEffect(writes))
    }

    /// A confirmed request ends, too. It would otherwise be held again.
    func endingCancellation(_ writes: [Write]) -> [Write] {
        marking(documents.cancellationRequests.map(\.at), at: HeldCancellation.placeOfEnd, writes)
    }

    private func marking(_ others: [LogAddress], at place: UInt16, _ writes: [Write]) -> [Write] {
        let opening = documents.filter(\.entry.act.opens).prefix(1).map(\.at)
        let dots = (opening + others).map { Dot(at: $0, place: place) }.sorted()
        return writes + [Write(field: RecordField.cancelled, place: UInt16(writes.count), value: nil, replaces: dots)]
    }
}
