import Foundation
import Law
import Records
import Roles
import Storage
import StoreBase
import TerritoryShard
import TestSupport
import Testing
import Vault
import Wire

@testable import NodeBase

/// The real intake, over records in memory. A record is a value, so a test can continue it in several ways.
final class CorrectionFixture {
    enum Way: CaseIterable { case officer, field, wholeCard }

    struct Record {
        var documents: [ReadDocument] = []
        /// Code and field of the last document's errors, of its warnings V011, and of those about its values.
        var errors: [String] = []
        var warnings: [String] = []
        var doubts: [String] = []
    }

    private static let now: UInt64 = 1_797_724_800_000
    private let folder: TemporaryFolder
    private let kind: CardKind
    private let law: NationLaw
    private let example: [String: Any]
    private var drafter: Drafter
    private var count: UInt64 = 0
    var destroyedSlots: Set<UInt16> = []
    var listsWithDestroyed: [String] = []

    init(_ code: String) throws {
        let (catalogue, secret, folder) = (try Catalogue.embedded(), SystemRandom.secret(), try TemporaryFolder())
        let kind = try #require(catalogue.newest.kind(code))
        let example = try JSONSerialization.jsonObject(with: Data(kind.example.utf8)) as? [String: Any]
        (self.folder, self.kind, self.example) = (folder, kind, Self.flat(example ?? [:]))
        law = NationLaw(catalogue: catalogue, cluster: [UInt8](repeating: 3, count: 16), authorities: [])
        drafter = Drafter(
            law: law,
            sealer: BlockSealer(
                author: AuthorNumber(4), tree: KeyTree(seed: secret), salt: 1,
                leaves: try LeafCounter(keyring: try NodeKeyTests.keyring(in: folder)),
                dictionaries: BlockDictionaries(catalogue)),
            blind: BlindIndexKey(secret), territory: "KZ-39")
    }

    private static func flat(_ group: [String: Any], _ prefix: String = "") -> [String: Any] {
        var fields: [String: Any] = [:]
        for (name, value) in group {
            let inner = (value as? [String: Any]).map { flat($0, prefix + name + ".") }
            fields.merge(inner ?? [prefix + name: value]) { $1 }
        }
        return fields
    }

    func register(_ changes: [String: Any] = [:]) throws -> Record {
        try submit(example.merging(changes) { $1 }, to: Record()) { $0.open($1) }
    }

    /// - Parameter omitted: paths that a whole card leaves out.
    func correct(
        _ record: Record, by way: Way, _ changes: [String: Any], omitting omitted: [String] = [], restores: Bool = false
    ) throws -> Record {
        try amend(record, by: way, changes, omitting: omitted) { drafter, document, shown, opening in
            drafter.correct(document, target: shown.record, record: shown, opening: opening, restores: restores)
        }
    }

    func cancel(_ record: Record, on day: String) throws -> Record {
        try amend(record, by: .field, ["kind": "CAN", "doc_date": day]) { drafter, document, shown, _ in
            drafter.cancel(document, target: shown.record, record: shown)
        }
    }

    private func amend(
        _ record: Record, by way: Way, _ changes: [String: Any], omitting omitted: [String] = [],
        _ make: (inout Drafter, CheckedDocument, ShownRecord, LogAddress?) -> Drafter.Drafted
    ) throws -> Record {
        let first = try #require(record.documents.first, "\(record.errors)")
        var card = example.filter { way == .wholeCard || kind.field(path: $0.key)?.isOfAct == true }
        let head = [
            "kind": "COR", "doc_id": "c\(count)", "supersedes": first.entry.document, "correction_reason": "ERR",
        ]
        for (path, value) in head { card[path] = value }
        for path in omitted { card[path] = nil }
        if way == .officer { card["sender_subject"] = "KZ-39" }
        var shown = ShownRecord(record: first.entry.record, view: view(of: record), documents: record.documents)
        shown.destroyedSlots = destroyedSlots
        for path in listsWithDestroyed { shown.destroyedPersons[try #require(kind.field(path: path)).number] = [] }
        return try submit(card.merging(changes) { $1 }, to: record) {
            make(&$0, $1, shown, way == .officer ? first.at : nil)
        }
    }

    func view(of record: Record) -> Records.RecordView { record.documents.merged(as: kind) }

    /// Returns the codes and fields of the holds on a record.
    func holds(on record: Record) -> [String] {
        law.catalogue.newest.holds(
            in: Values(view(of: record).shownValues), of: kind, received: Day(milliseconds: Self.now)
        )
        .map { $0.code + " " + $0.path }
    }

    func paths(_ fields: [FieldNumber]) -> [String] { fields.compactMap { kind.field($0)?.path } }

    private func submit(
        _ card: [String: Any], to record: Record, _ make: (inout Drafter, CheckedDocument) -> Drafter.Drafted
    ) throws -> Record {
        func named(_ problems: [Problem]) -> [String] { problems.map { $0.code + " " + $0.path } }
        let checked = try Array(JSONSerialization.data(withJSONObject: card)).withUnsafeBufferPointer {
            drafter.check($0, kind: nil, receivedMilliseconds: Self.now)
        }
        let drafted: Drafter.Drafted =
            switch checked {
            case .success(let document): drafter.withoutSealing { make(&$0, document) }
            case .failure(let refusal): .refused(refusal.problems)
            }
        if case .refused(let problems) = drafted { return Record(documents: record.documents, errors: named(problems)) }
        guard case .draft(let draft, _, let warnings) = drafted else { throw Child.Failure(description: "\(drafted)") }
        count += 1
        let entry = DocumentEntry(
            act: draft.act, record: draft.record, kind: draft.kind, edition: draft.edition,
            number: Serial(year: 2026, serial: 1), sender: draft.sender, document: draft.document,
            writes: draft.writes, blocks: [])
        let stored = ReadDocument(
            at: LogAddress(author: AuthorNumber(4), index: count), stamp: Stamp(milliseconds: Self.now + count),
            isSuspect: false, entry: entry, opened: [])
        return Record(
            documents: record.documents + [stored], warnings: named(warnings.filter { $0.code == "V011" }),
            doubts: named(warnings.filter { !["V011", "V006"].contains($0.code) }))
    }

    /// Returns the shown content of a field, followed by the other candidates of its conflict.
    func contents(of path: String, in record: Record) throws -> [Set<Value>] {
        let number = try #require(kind.field(path: path)).number
        guard let field = record.documents.merged(as: kind)[number] else { return [[]] }
        return field.isDiscrepancy ? field.candidates.map { Set($0.values) } : [Set(field.distinctValues)]
    }

    func conflicts(in record: Record) -> [String] {
        record.documents.merged(as: kind).discrepancies.compactMap { kind.field($0.field)?.path }
    }

    /// Returns the record as an earlier release could have stored it.
    func storing(_ value: Value?, for path: String, in record: Record) throws -> Record {
        let number = try #require(kind.field(path: path)).number
        var record = record
        record.documents[0].entry.writes.removeAll { $0.field == number }
        if let value { record.documents[0].entry.writes.append(Write(field: number, place: 999, value: value)) }
        return record
    }

    /// Returns the record as a node reads a large one.
    func caching(_ record: Record, in memory: RecordMemory) -> Record {
        var record = record
        record.documents[0].memory = memory
        return record
    }

    func amendment(of record: Record) throws -> Amendment {
        let read = ReadRecord(documents: record.documents, confirmed: nil, findings: [], names: [:], law: law)
        return Amendment(
            record: try #require(read), body: "KZ-39", officer: "clerk", today: Day(milliseconds: Self.now))
    }
}
