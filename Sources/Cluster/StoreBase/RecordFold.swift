import Law
import Records

/// The merge of documents in the order of their stamps. It always equals a new merge of its `documents`.
struct RecordFold: Sendable {
    let kind: CardKind
    private(set) var documents: [PlainDocument]
    private(set) var merge: RecordMerge
    /// Nil if the documents come with resolved names.
    private var names: ResolvedDocuments?

    init(_ documents: [PlainDocument], as kind: CardKind, resolves: Bool) {
        let names = resolves ? ResolvedDocuments(documents) : nil
        (self.kind, self.documents, self.names) = (kind, documents, names)
        merge = RecordMerge(names?.resolved ?? documents, as: kind, isSuspect: \.isSuspect)
    }

    /// Returns the number of documents that were merged: one, or all if the document changes what others mean.
    mutating func append(_ document: PlainDocument) -> Int {
        documents.append(document)
        let added = names == nil ? document : names?.append(document)
        if let added, merge.append(RecordMerge.Document(added, isSuspect: added.isSuspect)) { return 1 }
        merge = RecordMerge(names?.resolved ?? documents, as: kind, isSuspect: \.isSuspect)
        return documents.count
    }

    /// Replaces the documents by equal ones. Arrays that share their storage are compared without reading an element.
    mutating func adopt(equal documents: [PlainDocument]) { self.documents = documents }
}
