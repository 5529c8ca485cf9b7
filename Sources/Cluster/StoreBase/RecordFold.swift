import Law
import Records

/// The merge of documents in the order of their stamps. It always equals a new merge of its `documents`.
struct RecordFold: Sendable {
    let kind: CardKind
    private(set) var documents: [PlainDocument]
    private(set) var merge: RecordMerge
    /// Nil if the documents come with resolved names.
    private var names: ResolvedDocuments?

    /// Most values of a free-text note in a version. Without a limit, the versions would need quadratic space.
    private static let mostNotes = 32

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

    /// The values as an earlier version has them. Each amendment can add an official, a signature or a paper, and only
    /// the first of these texts are kept. All other values are complete, because a rule can test for any of them.
    var version: Values {
        let whole = merge.view.fields.filter { state in
            guard state.versions.count > Self.mostNotes, let field = kind.field(state.field), field.isOfAct else {
                return false
            }
            guard case .text = field.type else { return true }
            return field.isKey || !(field.provesAmendment || field.role == .official)
        }
        return Values(merge.shownValues(notes: Self.mostNotes))
            .replacing(by: whole.flatMap { one in one.distinctValues.map { FieldValue(field: one.field, value: $0) } })
    }

    /// Replaces the documents by equal ones. Arrays that share their storage are compared without reading an element.
    mutating func adopt(equal documents: [PlainDocument]) { self.documents = documents }
}
