import Records

/// The result of `resolvingNames`, for documents that arrive one after another.
struct ResolvedDocuments: Sendable {
    private(set) var documents: [PlainDocument]
    private(set) var resolved: [PlainDocument]
    /// Nil while no document needs resolving.
    private var names: StableEntryNames?
    private var stamps: Set<Stamp> = []
    /// Names that documents refer to, and that no document has.
    private var awaited: Set<LogAddress> = []

    init(_ documents: [PlainDocument]) {
        (self.documents, resolved) = (documents, documents)
        guard documents.needResolving else {
            stamps = Set(documents.map(\.stamp))
            return
        }
        let names = StableEntryNames(documents)
        self.names = names
        resolved = documents.map { names.resolved($0) }
        awaited = Set(documents.flatMap { names.unknownNames(in: $0.allWrites) })
    }

    /// Returns the added document with resolved names; nil if the earlier documents were resolved again.
    @discardableResult
    mutating func append(_ document: PlainDocument) -> PlainDocument? {
        guard let added = resolve(last: document) else {
            self = ResolvedDocuments(documents + [document])
            return nil
        }
        documents.append(document)
        resolved.append(added)
        return added
    }

    /// Returns nil if the document can change the result for an earlier one.
    private mutating func resolve(last document: PlainDocument) -> PlainDocument? {
        guard let isNew = names?.isNew(document) else {
            stamps.insert(document.stamp)
            return document.hasNames || stamps.count <= documents.count ? nil : document
        }
        guard isNew, !awaited.contains(StableEntryNames.name(of: document)) else { return nil }
        names?.insert(document)
        awaited.formUnion(names?.unknownNames(in: document.allWrites) ?? [])
        return names?.resolved(document)
    }
}
