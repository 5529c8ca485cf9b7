import Accounts
import CentreState
import Law
import NodeBase
import Records
import Storage
import StoreBase
import TerritoryShard
import Vault

/// Versions of the cards on which a decision about an entry rests: all cards about the person, and those of the entry.
///
/// A cancelled card counts with a new version, so the cancellation cannot restore a lapsed decision. Cards of
/// proceedings, such as questions and claims, assert nothing about the person and do not count.
struct CardVersions {
    /// The part that a decision stores. It contains no values, so it confirms no guess of a person's data.
    struct Summary: Hashable {
        /// Stored state of the entry, which new rules can change without a card.
        var state: String
        var cards: String
        var holds: String
        /// Greatest confirmed number of a document, packed. It only serves to name the cause of a lapse.
        var newest: Int64
    }

    let summary: Summary
    /// Number of each record, with that of its newest document.
    private let documents: [(record: Serial, newest: Int64)]

    init(of account: StoredAccount, about person: StoredSubject, _ queries: RecordQueries) throws(NodeError) {
        let records = try NodeError.translated(Self.records(of: account, about: person, queries))
        let holds = try NodeError.translated(Self.holds(of: records, against: account.scope, queries.store))
        let cards = records.map { stored in
            let version = StepBasis(opening: .init(of: queries.readWhole(stored)?.documents ?? [])).text
            let cancellations = Set(stored.documents.filter { $0.entry.act == .cancel }.map(\.entry.document))
            // The id outlasts a recovery, unlike the confirmed number.
            return "\(stored.id.high) \(stored.id.low) \(version) \(cancellations.count)"
        }
        documents = records.map { ($0.confirmed, $0.documents.map(\.confirmed.packed).max() ?? 0) }
        summary = Summary(
            state: account.state, cards: Self.digest(cards), holds: Self.digest(holds),
            newest: documents.map(\.newest).max() ?? 0)
    }

    /// Returns the records that have gained a document since an earlier summary, ascending.
    func changed(since earlier: Summary) -> [Serial] {
        documents.filter { $0.newest > earlier.newest }.map(\.record).sorted { $0.packed < $1.packed }
    }

    /// Returns a digest that does not depend on the order of the lines.
    static func digest(_ lines: [String]) -> String {
        String(Digest.of(Array(lines.sorted().joined(separator: "\n").utf8)).hex.prefix(32))
    }

    private static func records(
        of account: StoredAccount, about person: StoredSubject, _ queries: RecordQueries
    ) throws(StorageError) -> [StoredRecord] {
        let store = queries.store
        func asserts(_ kind: String) -> Bool {
            !queries.law.catalogue.editions.contains {
                $0.proceeding(openedBy: kind) != nil || $0.proceeding(withStep: kind) != nil
            }
        }
        let linked = person.records.filter { asserts($0.kind) }.map(\.anchor)
        var records: [Int64: StoredRecord] = [:]
        for anchor in Set(linked + (try store.subjects.formerRecords(of: person.members))) {
            if let record = try store.records.record(at: anchor), asserts(record.kind) { records[anchor] = record }
        }
        // A card about a whole case names no person.
        let entry = try store.accounts.entries(in: account.scope).first { $0.number == account.number }
        for number in Set(entry?.basis ?? []).subtracting(records.values.map(\.confirmed)) {
            if let record = try store.records.find(ConfirmedNumber(number).text) { records[record.anchor] = record }
        }
        return Array(records.values)
    }

    /// Returns a line for each hold and each confirmation by an officer. A hold that begins again has a new version.
    private static func holds(
        of records: [StoredRecord], against scope: AccountScope, _ store: CentreStore
    ) throws(StorageError) -> [String] {
        var holds = try store.holds.against(scope: scope)
        for record in records {
            holds += try store.holds.of(record.anchor)
            holds += try store.holds.confirmations(of: record.anchor).filter { !$0.isByUpgrade }
        }
        return Set(holds).map { "\($0.anchor) \($0.finding.code) \($0.finding.path) \($0.version) \($0.isConfirmed)" }
    }
}
