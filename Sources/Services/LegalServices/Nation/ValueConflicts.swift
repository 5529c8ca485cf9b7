import Accounts
import CentreState
import Contract
import Law
import NodeBase
import Records
import Storage
import StoreBase
import Synchronization
import TerritoryShard

/// Hashes of the search terms of records with conflicts, so that a query decrypts only its candidates.
package final class ConflictTerms: Sendable {
    fileprivate let hashes = Mutex<[ConflictRows.Version: [Int]]>([:])

    package init() {}
}

/// Finds the unresolved conflicts on which a result rests. Queries, registers and documents all get their marks here.
struct ValueConflicts {
    let queries: RecordQueries
    let terms: ConflictTerms

    /// Maximum number of records that a query compares. With more conflicts, its result is marked as incomplete.
    private static let limit = 50_000

    func marks(anchors: [Int64] = [], entries: [AccountEntry] = []) throws(NodeError) -> [ConflictMark] {
        let rows = try NodeError.translated(
            ConflictRows(queries.store).rows(anchors: anchors, numbers: entries.flatMap(\.basis)))
        return Dictionary(grouping: rows, by: \.number).map { number, rows in
            let kind = rows[0].kind
            let paths = rows.compactMap { row in
                queries.law.catalogue.find(on: SystemClock.today) { $0.kind(kind)?.field(row.field)?.path }
            }
            return ConflictMark(
                record: ConfirmedNumber(number).text, kind: kind, fields: paths, affectsWanted: affectsWanted(kind))
        }.sorted { $0.record < $1.record }
    }

    /// Returns the remark on a register entry; empty if its records have no conflict.
    func remarks(on entry: AccountEntry?) throws(NodeError) -> [RemarkAnswer] {
        var remark = RemarkAnswer(code: ConflictMark.code)
        remark.conflicts = try marks(entries: entry.map { [$0] } ?? [])
        return remark.conflicts.isEmpty ? [] : [remark]
    }

    /// Returns the registers that cards of a kind can change.
    func registers(of kind: String) -> [AccountType] {
        queries.law.catalogue.all(\.accountTypes, by: \.code).filter { $0.rules.contains { $0.kind == kind } }
    }

    private func affectsWanted(_ kind: String) -> Bool {
        registers(of: kind).contains { $0.states.contains { $0.code == "WANTED" } }
    }

    /// Returns the records with conflicts that match a query by any value. The index has only the displayed values.
    func anchors(matching query: SubjectQuery) throws(NodeError) -> (anchors: [Int64], isPartial: Bool) {
        let versions = try NodeError.translated(ConflictRows(queries.store).versions(limit: Self.limit))
        let known = terms.hashes.withLock { $0 }
        if versions.isEmpty, known.isEmpty { return ([], false) }
        let search = PartySearch(query.party, year: query.year)
        let sought = Set(search.terms.map(\.hashValue))
        var present = [ConflictRows.Version: [Int]](minimumCapacity: versions.count)
        var found: [Int64] = []
        for version in versions {
            if let hashes = known[version], sought.isDisjoint(with: hashes) {
                present[version] = hashes
                continue
            }
            let stored = try NodeError.translated(queries.store.records.record(at: version.anchor))
            guard let record = stored.flatMap(queries.read) else { continue }
            let parties = record.unrestricted.possibleParties
            if !record.documents.contains(where: \.isUnread) {
                present[version] = Set(parties.flatMap(PartySearch.terms)).map(\.hashValue)
            }
            // A restriction hides everything except a wanted notice.
            let visible = affectsWanted(record.kind.code) ? parties : record.possibleParties
            if visible.contains(where: search.matches) { found.append(version.anchor) }
        }
        terms.hashes.withLock { [present] in $0 = present }
        return (found, versions.count == Self.limit)
    }
}

extension [ConflictMark] {
    /// Returns the sentence for a document that rests on these records; empty if there are none.
    func notice(in language: Language) -> [String] { isEmpty ? [] : [ConflictMark.notice[language]] }
}
