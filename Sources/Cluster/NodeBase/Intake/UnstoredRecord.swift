package import Law
import Records
import StoreBase

/// Record as the earlier documents of an upload leave it, before they are stored.
package struct UnstoredRecord {
    package var card: NationRecord
    package var isCancelled = false

    init(_ document: CheckedDocument, now: UInt64) {
        card = NationRecord(
            kind: document.kind.code, sender: document.sender, document: document.document, acceptedMilliseconds: now,
            values: document.valuesByField)
    }

    init?(_ record: ShownRecord) {
        guard let first = record.documents.first else { return nil }
        card = NationRecord(
            kind: first.entry.kind, sender: first.entry.sender, document: first.entry.document,
            acceptedMilliseconds: first.stamp.milliseconds, values: Values(record.view.shownValues))
        isCancelled = record.view.isCancelled
    }
}
