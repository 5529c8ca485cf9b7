import CentreState
import Law
import LegalServices
import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase
import TerritoryShard

/// Check of references against the shard: finds documents that name a record with the wrong kind or state. If the shard
/// does not hold the record, the node accepts the reference. The centre checks it when it applies the document.
extension TerritoryService {
    func refuted(_ documents: [CheckedDocument]) async throws(NodeError) -> [[Refutation]] {
        let named = try documents.map(identities)
        let identities = Set(named.flatMap { $0.map(\.identity) })
        let known = try NodeError.translated(
            node.index.known(identities.sorted { ($0.high, $0.low) < ($1.high, $1.low) }))
        var problems: [[Refutation]] = []
        for (document, references) in zip(documents, named) {
            var found: [Refutation] = []
            for (reference, identity) in references {
                guard var held = known[identity] else { continue }
                let isByNumber = PrintedNumbers.isNumber(reference.text)
                if isByNumber, let card = try record(numbered: reference.text)?.documents.first,
                    card.entry.record == identity
                {
                    // The number selects one of several records with this id.
                    (held.at, held.kind) = (card.at, card.entry.kind)
                }
                found += try refutations(of: document, reference, by: held).map {
                    Refutation($0, isByNumber: isByNumber)
                }
            }
            problems.append(found)
        }
        return problems
    }

    /// Returns the references of a document with the ids of the records that they mean.
    private func identities(
        namedIn document: CheckedDocument
    ) throws(NodeError) -> [(reference: CheckedDocument.Reference, identity: RecordID)] {
        try document.references.map { reference throws(NodeError) in
            guard PrintedNumbers.isNumber(reference.text), let field = document.kind.field(reference.field) else {
                return (reference, RecordID(name: reference.text))
            }
            return (reference, RecordID(name: try name(meantBy: reference.text, in: field)))
        }
    }

    private func refutations(
        of document: CheckedDocument, _ reference: CheckedDocument.Reference, by held: KnownDocument
    ) throws(NodeError) -> [Problem] {
        let plan = document.edition.nationPlan(of: document.kind.code)
        let missing = plan.absence.filter { $0.reference == reference.field }
        let isOfOtherKind = !reference.kinds.isEmpty && !reference.kinds.contains(held.kind)
        // A card that is held, but does not fulfil the condition of the search, is as good as missing.
        let tests = plan.presence.filter { $0.reference == reference.field } + missing.filter(\.isConditional)
        guard !isOfOtherKind else { return missing.map { problem($0, of: document) } }
        if tests.isEmpty, try !NodeError.translated(node.store.isCancelled(opening: held.opening)) { return [] }
        guard let record = try records(linkedTo: held.opening).containing(held.at) else { return [] }
        let merged = record.merged
        if merged.isCancelled { return missing.map { problem($0, of: document) } }
        let view = HeldRecord(record: record, kind: held.kind, values: Values(merged.shownValues))
        let own = NationRecord(
            kind: document.kind.code, sender: document.sender, document: document.document,
            acceptedMilliseconds: now(), values: document.valuesByField)
        return tests.filter { $0.severity == .error }.compactMap { test in
            NationalRules.finding(
                of: test, about: own, in: view, edition: document.edition, today: Day(milliseconds: now()))
        }.map { document.edition.problem($0.code, path: $0.path) }
    }

    private func problem(_ test: NationalTest, of document: CheckedDocument) -> Problem {
        document.edition.problem(test.code, path: test.path)
    }
}

extension NationalTest {
    /// True if the test searches for a card that fulfils a condition.
    fileprivate var isConditional: Bool {
        if case .missing(let search) = probe { search.condition != .always } else { false }
    }
}

/// View of the nation that contains only the record that a document names.
private struct HeldRecord: NationView {
    let held: NationRecord

    /// - Parameter values: merged values of the record.
    init(record: ReadRecord, kind: String, values: Values) {
        let opening = record.documents.first { $0.entry.act == .register } ?? record.documents[0]
        held = NationRecord(
            kind: kind, sender: opening.entry.sender, document: opening.entry.document,
            acceptedMilliseconds: opening.stamp.milliseconds, values: values)
    }

    func record(sender: String, document: String) -> NationRecord? { held }
    func records(kind: String, keyPath: String, text: String) -> [NationRecord] { [] }
    func count(kind: String, keyPath: String, text: String) -> Int { 0 }
    func records(kind: String, sameSubjectAs record: NationRecord, slot: UInt16) -> [NationRecord] { [] }
    func accounts(type: String, of record: NationRecord, slot: UInt16) -> [NationAccount] { [] }
}
