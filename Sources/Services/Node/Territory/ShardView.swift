import CentreState
import Law
import LegalServices
import NodeBase
import Records

/// The cards of a territory as national rules see them at intake. It has no persons and no registers.
final class ShardView: NationView {
    private let referenced: NationRecord
    private let cards: any ProceedingStore
    private var found: [String: ReadRecord] = [:]
    /// First error of a lookup. Rules cannot throw, so the caller throws it after they return.
    private(set) var failure: NodeError?

    init(referenced: NationRecord, cards: any ProceedingStore) { (self.referenced, self.cards) = (referenced, cards) }

    func record(sender: String, document: String) -> NationRecord? { referenced }

    func records(kind: String, keyPath: String, text: String) -> [NationRecord] {
        do throws(NodeError) {
            // The index has references as they were written, and also keeps former values.
            var texts = [text]
            if text == referenced.name { texts += try cards.record(of: RecordID(name: text))?.numbers ?? [] }
            var records: [ReadRecord] = []
            for text in texts { records += try cards.records(kind: kind, path: keyPath, text: text) }
            return records.compactMap { record in
                guard let card = NationRecord(held: record), let field = record.kind.field(path: keyPath),
                    texts.contains(record.kind.compared(card.values).text(field.number) ?? "")
                else { return nil }
                found[card.name] = record
                return card
            }
        } catch {
            failure = failure ?? error
            return []
        }
    }

    func formerValues(of record: NationRecord) -> [Values] {
        found[record.name]?.versions.dropLast().map(\.values) ?? []
    }

    func count(kind: String, keyPath: String, text: String) -> Int {
        records(kind: kind, keyPath: keyPath, text: text).count
    }

    func records(kind: String, sameSubjectAs record: NationRecord, slot: UInt16) -> [NationRecord] { [] }
    func accounts(type: String, of record: NationRecord, slot: UInt16) -> [NationAccount] { [] }
}

extension NationRecord {
    /// Returns nil for a cancelled record.
    init?(held record: ReadRecord) {
        let merged = record.merged
        guard !merged.isCancelled else { return nil }
        let opening = record.documents.first { $0.entry.act == .register } ?? record.documents[0]
        self.init(
            kind: record.kind.code, sender: opening.entry.sender, document: opening.entry.document,
            acceptedMilliseconds: opening.stamp.milliseconds, values: Values(merged.shownValues))
    }
}
