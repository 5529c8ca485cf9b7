import Records
import Roles
import Storage
import Vault

/// Document of the centre, as the index knows it.
///
/// Only this type makes rows of the index from documents: for an entry that is applied, and for one that a start
/// indexes again. So a voter that has restarted answers like one that ran on.
struct IndexedDocument {
    var at: LogAddress
    var entry: DocumentEntry
    /// Token of the document's content; nil if it could not be opened.
    var content: Token?
    /// Id by which the index finds the document's record.
    var record: RecordID
    /// Address of the record's first entry.
    var anchor: LogAddress
    /// True if no earlier entry of the record opens it.
    var isFirstOpening: Bool
    /// Id by which the index finds a correction or cancellation by its own document id. Openings do not use it.
    var identity: RecordID

    var rows: [NodeIndex.Document] {
        let opens = entry.act.opens
        if opens, !isFirstOpening { return [] }
        // A correction can arrive before the opening of its record. The content of the opening is then unknown.
        let hasContent = opens || at != anchor
        let known = KnownDocument(
            at: opens ? anchor : at, content: hasContent ? content : nil, record: record,
            opening: anchor, number: entry.number, kind: entry.kind)
        let ids = opens ? [record] : at == anchor ? [record, identity] : [identity]
        return ids.map { NodeIndex.Document(identity: $0, known: known, terms: []) }
    }
}
