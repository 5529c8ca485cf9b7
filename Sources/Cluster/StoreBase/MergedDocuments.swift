package import Law
package import Records
import Vault

extension NationLaw {
    /// Merges the stored documents of a record.
    package func view<Document: OpenedDocument>(
        of documents: [Document], as kind: CardKind, isSuspect: (Document) -> Bool
    ) -> Records.RecordView {
        guard let memory = documents.first?.memory, documents.count > 1 else {
            return documents.resolvingNames.merged(as: kind, isSuspect: isSuspect)
        }
        let plain = documents.plain(in: documents.orderByStamp, isSuspect: isSuspect)
        return documents.view(of: memory.merge(plain, as: kind, resolves: true), as: kind)
    }
}

extension OpenedDocument {
    /// The sender and the document id.
    package var name: String { entry.sender + "/" + entry.document }
    var allWrites: [Write] { entry.writes + opened.flatMap(\.writes) }
    var contentDigest: Digest? { opened.first { $0.slot == 0 }?.content }
}

extension RecordMerge.Document {
    init(_ one: some OpenedDocument, isSuspect: Bool) {
        self.init(
            at: one.at, act: one.entry.act, stamp: one.stamp, isSuspect: isSuspect, name: one.name,
            digest: one.contentDigest?.bytes, writes: one.allWrites)
    }
}

extension RecordMerge {
    init<Opened: OpenedDocument>(_ documents: [Opened], as kind: CardKind, isSuspect: (Opened) -> Bool) {
        self.init(documents.map { Document($0, isSuspect: isSuspect($0)) }) { number in
            guard kind.accumulates(number), let field = kind.field(number) else { return .single }
            if field.isOfAct { return .note }
            return field.placement == .clear ? .list : .encryptedList
        }
    }
}

extension Array where Element: OpenedDocument {
    /// Returns the values after each stored document of a record but the last, in the order of the stamps.
    package func formerValues(as kind: CardKind, isSuspect: (Element) -> Bool) -> [Values] {
        let former = plain(in: orderByStamp.dropLast(), isSuspect: isSuspect)
        if former.count == 1,
            let values = former[0].entry.plainValues(opened: former[0].opened.map(\.writes), isSet: kind.accumulates)
        {
            return [Values(values)]
        }
        return (first?.memory ?? RecordMemory()).versions(former, as: kind)
    }
}

/// The documents are those of one record, after `resolvingNames`.
extension Array where Element: OpenedDocument {
    package func merge(as kind: CardKind, isSuspect: (Element) -> Bool = { _ in false }) -> RecordMerge {
        guard count > 1, let memory = first?.memory else { return RecordMerge(self, as: kind, isSuspect: isSuspect) }
        return memory.merge(plain(in: orderByStamp, isSuspect: isSuspect), as: kind, resolves: false)
    }

    /// Returns the merged record. A cancellation and a concurrent correction are two values of the document kind.
    /// Two entries that list one person with different values are a conflict of the list.
    package func merged(as kind: CardKind, isSuspect: (Element) -> Bool = { _ in false }) -> Records.RecordView {
        view(of: merge(as: kind, isSuspect: isSuspect), as: kind)
    }

    fileprivate func view(of merge: RecordMerge, as kind: CardKind) -> Records.RecordView {
        var view = merge.view
        view.fieldsOfUnknownOrder = merge.fieldsOfUnknownOrder
        for (place, list) in view.fields.enumerated() where list.isSet && list.versions.count > 1 {
            view.fields[place].markExclusive(kind.repeatedPersons(among: list.versions.map(\.value), in: list.field))
        }
        let sender = first(where: \.entry.act.opens)?.entry.sender
        view.sendersConflicts = view.fields.filter { field in
            field.isDiscrepancy
                && field.candidates.allSatisfy { one in contains { $0.at == one.at && $0.entry.sender == sender } }
        }.map(\.field)
        guard var cancellation = view.cancellations.last, let field = kind.field(role: .act),
            let correction = merge.correction(unseenBy: view.cancellations, as: .text(DocumentKind.correction.rawValue))
        else { return view }
        cancellation.value = .text(DocumentKind.cancellation.rawValue)
        view.disputedCancellation = FieldState(field: field.number, isSet: false, versions: [cancellation, correction])
        return view
    }
}
