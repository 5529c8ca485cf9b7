import Accounts
import Law
package import Records
import Storage
import StoreBase
import Synchronization
import Vault
import Wire

/// Tracks records that were derived without some of their blocks, and derives them again when decryption may succeed.
///
/// The centre applies the readable part of such an entry, so one block cannot stall the log. The
/// record gets a row in `due` that never becomes due. The row lists the missing blocks. A new edition, a destruction or
/// a new leader turns these rows into deferred work.
struct UnreadableRecordRetry: ApplyComponent {
    let apply: CentreApply

    /// 31 December 9999.
    static let never = Day(2_932_896)

    /// Notes a stored record if it cannot be read in full.
    func note(_ anchor: Int64) throws {
        if let record = try apply.reading.record(anchor) { try note(record.documents, of: anchor) }
    }

    /// - Parameter documents: all documents from which the record's rows were derived.
    /// - Returns: true if the record cannot be read in full.
    @discardableResult
    func note(_ documents: [CentreDocument], of anchor: Int64) throws -> Bool {
        let blocks = documents.flatMap { document in document.unread.map { Self.name($0.slot, in: document) } }
        let isKnown = documents.haveKind(in: law.catalogue)
        guard !blocks.isEmpty || !isKnown else { return false }
        store.unread.see(anchor)
        // A record of an unknown kind has no derived rows at all.
        try park(anchor, isKnown ? blocks.joined(separator: " ") : "")
        return true
    }

    private func park(_ anchor: Int64, _ path: String) throws {
        let delete = try connection.statement("DELETE FROM due WHERE day IN (?, ?) AND record = ? AND code = ?")
        try delete.run(Int64(DeferredWork.day.number), Int64(Self.never.number), anchor, DeferredWork.unread.rawValue)
        try DueRows(statements: statements)
            .insert(
                PendingRuleChecks.Key(anchor: anchor, code: DeferredWork.unread.rawValue, path: path), on: Self.never)
    }

    private static func name(_ slot: UInt16, in document: CentreDocument) -> String { "\(document.at.packed):\(slot)" }

    /// Returns true if a record has no derived rows and search terms, because no edition has its kind.
    static func hasUnknownKinds(_ connection: Connection) throws -> Bool {
        try connection.holds(
            "SELECT 1 FROM due WHERE day IN (?, ?) AND code = ? AND path = ''", Int64(DeferredWork.day.number),
            Int64(never.number), DeferredWork.unread.rawValue)
    }

    /// Makes all noted records due.
    func retryAll() throws {
        let update = try connection.statement("UPDATE OR REPLACE due SET day = ? WHERE day = ? AND code = ?")
        try update.run(Int64(DeferredWork.day.number), Int64(Self.never.number), DeferredWork.unread.rawValue)
    }

    /// Derives a noted record again if more of it can be read now.
    ///
    /// - Parameter path: blocks without which the present rows were derived; empty if there are no rows.
    func readAgain(_ anchor: Int64, _ path: String) throws {
        guard law.persons == .present else { return try park(anchor, path) }
        guard let stored = try apply.reading.record(anchor) else { return }
        let missed = Set(path.split(separator: " ").map(String.init))
        var before = stored
        for (place, document) in stored.documents.enumerated() {
            before.documents[place].opened.removeAll { missed.contains(Self.name($0.slot, in: document)) }
        }
        before.prepared = nil
        let gained = zip(stored.documents, before.documents).filter { $0.opened.count > $1.opened.count }.map(\.0)
        if path.isEmpty || !gained.isEmpty, let record = try apply.reading.describe(stored, apply.preparer) {
            let previous = path.isEmpty ? nil : try apply.reading.describe(before, apply.preparer)
            try index(gained, of: anchor)
            try derive(record, stored, previous: previous)
        }
        try note(stored.documents, of: anchor)
    }

    /// Gives the index the rows that a rebuilt index would have.
    private func index(_ documents: [CentreDocument], of anchor: Int64) throws {
        let reading = IndexReading(store: store, connection: connection, preparer: apply.preparer)
        for document in documents {
            apply.indexing.learn(try reading.indexed(document.entry, at: document.at).documents)
        }
        for term in try reading.terms(of: anchor) { apply.indexing.learn(term.token, leadsTo: term.value) }
        // The index has counted the entries already, so a start after a kill must learn of these terms.
        try apply.noteDerived([anchor], isLast: false)
    }

    private func derive(_ record: DescribedRecord, _ stored: CentreReading.Record, previous: DescribedRecord?) throws {
        let anchor = stored.anchor
        try RecordRows(statements: statements)
            .update(anchor, status: RecordStatus(record), day: stored.day, territory: stored.territory)
        store.recent.withLock { $0.drop(anchor) }
        let held = try apply.subjects(of: anchor)
        let cause = PersonLinker.Cause(anchor: anchor, at: LogAddress(packed: anchor), place: nil)
        apply.destroyedBeside = [:]
        let subjects = try apply.personLinker.link(record, previous: previous ?? record, by: cause)
        let rows = FactRows(apply: apply)
        try rows.rewrite(record, stored, subjects: subjects)
        try rows.writeDiscrepancies(of: record, anchor: anchor, territory: stored.territory, previous: previous)
        try apply.placing.noteNumbers(in: record)
        try apply.accounts.update(
            record, anchor: anchor, number: stored.number, subjects: subjects,
            formerScopes: previous?.claims.map(\.scope) ?? [])
        if record.isOpened { try apply.accounts.deriveAwaiting(record, anchor: anchor) }
        try apply.accounts.deriveCaused(
            by: record, anchor: anchor, previous: previous, subjects: Set(subjects.values).union(held.values))
        try apply.sharing.shareReferences(record, anchor: anchor, previous: previous)
        try apply.judge.noteTests(affectedBy: record, anchor: anchor, subjects: subjects, previous: previous)
        try apply.judge.judgeAgain(record, anchor: anchor, subjects: subjects)
        try apply.proceedings.update(after: record, previous: nil, anchor: anchor)
        // An act on a person could not reach the card before.
        try RestrictionPropagation(apply: apply).note(record, anchor: anchor, id: stored.id)
        try RestrictionPropagation(apply: apply).noteRelinked(anchor)
    }
}

extension CentreApply {
    var unread: UnreadableRecordRetry { UnreadableRecordRetry(apply: self) }
}

extension CentreDocument {
    /// Blocks that did not open, and that no act has closed.
    package var unread: [SealedBlock] {
        entry.unopened(besides: opened).filter { !(closure?.closes($0.slot, in: at, opens: entry.act.opens) ?? false) }
    }
}

extension [CentreDocument] {
    /// True if the catalogue has the kind of the record.
    func haveKind(in catalogue: Catalogue) -> Bool {
        guard let first = first(where: { $0.entry.act.opens }) ?? first else { return true }
        return catalogue.edition(on: first.entry.edition).kind(first.entry.kind) != nil
    }
}
