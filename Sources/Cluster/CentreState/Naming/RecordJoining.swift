import Accounts
import Law
import Records
import Roles
import Storage
import Synchronization
import Wire

/// Joins two records that have one sender and document id, after an official or a late opening has shown that they are
/// one.
///
/// The entries of one record become entries of the other, as if its territory had held it. All numbers stay valid.
struct RecordJoining: ApplyComponent {
    let apply: CentreApply

    private var reading: CentreReading { CentreReading(store: store, connection: connection) }

    /// Returns a refusal, or nil if the records are one now.
    func join(_ first: Serial, _ second: Serial) throws -> OwnOutcome? {
        let found = try [first, second].compactMap(record)
        guard found.count == 2, found[0].anchor != found[1].anchor else {
            return .refused(code: "no-record", reason: "these are not the numbers of two records")
        }
        // The record that keeps the common id stays. Of two others, the one with the smaller number stays.
        let ordered = found.sorted {
            ($0.hasCommonID ? 0 : 1, $0.number.packed) < ($1.hasCommonID ? 0 : 1, $1.number.packed)
        }
        let (kept, joined) = (ordered[0], ordered[1])
        guard let common = kept.common, common == joined.common, kept.kind == joined.kind, !joined.hasCommonID else {
            return .refused(
                code: "other-id", reason: "the two records do not have the same sender, document id and card kind")
        }
        guard try [kept, joined].allSatisfy({ try apply.standing($0.anchor)?.isAccounted == true }) else {
            return .refused(code: "cancelled", reason: "one of the records is cancelled, and would cancel the other")
        }
        // A shard separates such records by their numbers, and would not learn of the join.
        guard found.allSatisfy({ apply.placing.separateOpener(of: $0.anchor, named: common) == nil }) else {
            return .refused(
                code: "one-territory", reason: "one territory has two cards with this id")
        }
        guard kept.closure == nil, joined.closure == nil else {
            return .refused(code: "destroyed", reason: "personal data of one of the records are destroyed")
        }
        try withdrawFindings(between: kept, joined)
        let before = apply.preparer
        let lacking = try apply.sharing.holdersLacking(kept.anchor, afterJoining: joined.anchor)
        try remove(joined, into: kept.anchor)
        let territories = try apply.placing.unite(
            common, openedBy: territory(of: joined), with: kept.hasCommonID ? nil : territory(of: kept))
        for document in joined.documents { try move(document, to: kept) }
        try RestrictionPropagation(apply: apply).noteRelinked(joined.anchor, into: kept.anchor)
        if let opening = joined.documents.first(where: { $0.entry.act.opens }) {
            for territory in territories { try apply.placing.follow(opening.entry, in: territory, before) }
        }
        try apply.sharing.sendKept(kept, to: lacking)
        return nil
    }

    /// Moves the entries of a record without an opening into another record (`EarlyAmendments`).
    func join(early anchor: Int64, to other: Int64) throws {
        guard let early = try reading.record(anchor), let kept = try reading.record(other) else {
            throw StorageError.damaged(file: connection.file, what: "record \(anchor) or \(other) is missing")
        }
        try remove(early, into: other)
        for document in early.documents { try move(document, to: kept) }
        try RestrictionPropagation(apply: apply).noteRelinked(anchor, into: other)
    }

    private func record(_ number: Serial) throws -> CentreReading.Record? {
        return try connection.row("SELECT record FROM confirmed WHERE number = ?", number.packed) {
            try reading.record($0.integer(0))
        }
    }

    private func territory(of record: CentreReading.Record) -> String {
        apply.authors[LogAddress(packed: record.anchor).author]?.territory ?? ""
    }

    /// Withdraws the findings by which each of the two records names the other.
    private func withdrawFindings(between one: CentreReading.Record, _ other: CentreReading.Record) throws {
        for (record, named) in [(one, other), (other, one)] {
            for open in try apply.judge.openFindings(of: record.anchor)
            where open.finding.code == RecordAssignment.code && open.finding.other == ConfirmedNumber(named.number).text
            {
                try apply.judge.withdraw(open, of: record.anchor, isTold: true)
            }
        }
    }

    /// Adds an entry of the former record to the one that stays.
    private func move(_ document: CentreDocument, to kept: CentreReading.Record) throws {
        guard let author = apply.authors[document.at.author], let bytes = try reading.bytes(document.at),
            let known = try apply.known(kept.id)
        else { return }
        var preparer = store.preparer(salts: try AuthorSalts.all(connection))
        preparer.adopt(law)
        preparer.names = RecordNames()
        var entry = try preparer.prepare(bytes, at: document.at, leaderMilliseconds: document.stamp.milliseconds)
        entry.isSuspect = document.isSuspect
        guard case .document(let prepared) = entry.body else { return }
        let receipt = try apply.amend(
            kept.anchor, with: prepared, of: entry, author: author, place: .init(id: kept.id, known: known),
            known: known, joined: document.confirmed)
        for finding in receipt.findings {
            apply.judging.reports.append(FindingReport(at: document.at, finding: finding, isWithdrawn: false))
        }
    }

    // MARK: The record that ends

    /// Removes everything that was derived from a record, and makes its numbers lead to the one that stays.
    private func remove(_ record: CentreReading.Record, into kept: Int64) throws {
        let anchor = record.anchor
        let subjects = try apply.subjects(of: anchor)
        let terms = try IndexReading(store: store, connection: connection, preparer: apply.preparer).terms(of: anchor)
        if var described = try reading.describe(record, apply.preparer) {
            let scopes = described.claims.map(\.scope)
            (described.claims, described.isOpened) = ([], false)
            try apply.accounts.update(
                described, anchor: anchor, number: record.number, subjects: subjects, formerScopes: scopes)
            if let table = law.tables[record.kind] {
                try FactRows(apply: apply).write(
                    described, anchor: anchor, to: table, territory: record.territory, subjects: subjects, isNew: false)
            }
        }
        for open in try apply.judge.openFindings(of: anchor) {
            try apply.judge.withdraw(open, of: anchor, isTold: true)
        }
        try apply.personLinker.unlink(anchor)
        try moveNumbers(of: record, to: kept)
        for statement in Self.moving + Self.deleting {
            let change = try connection.statement(statement)
            change.bind(anchor)
            if Self.moving.contains(statement) { change.bind(at: 2, kept) }
            try change.run()
        }
        apply.recordChange -= 1
        try apply.deferredTasks.forgetAll(about: anchor)
        // The index goes on leading to the former record. A rebuilt index must do the same.
        try PersonalDataErasure(apply: apply).keepTerms(terms, of: anchor)
        store.recent.withLock { $0.drop(anchor) }
        store.conflictIndex.noteChange(of: anchor)
        // Findings and numbers of the record now belong to another one.
        apply.watchChanges.renewsVersions = true
        apply.watchChanges.note(.record(anchor))
        apply.judging.came[anchor] = nil
        apply.likeness.gone.insert(anchor)
    }

    /// Makes the numbers of a record lead to another one. No index has them by record, and the whole tables have a row
    /// for each document of the country.
    private func moveNumbers(of record: CentreReading.Record, to kept: Int64) throws {
        let confirmed = try connection.statement("UPDATE confirmed SET record = ?3 WHERE number = ?1 AND record = ?2")
        for document in record.documents { try confirmed.run(document.confirmed.packed, record.anchor, kept) }
        if try !record.documents.contains(where: wasMoved) {
            let own = try connection.statement(
                "UPDATE provisional SET record = ? WHERE author = ? AND kind = ? AND year = ? AND serial = ?")
            for document in record.documents {
                let (author, number) = (document.at.author.number, document.entry.number)
                try own.run(kept, Int64(author), document.entry.kind, Int64(number.year), Int64(number.serial))
            }
            return
        }
        // A document that was moved to another log has a number from each. Only the latest one is in the record.
        let provisional = try connection.statement(
            """
            UPDATE provisional SET record = ?3
            WHERE author IN (SELECT number FROM author) AND kind = ?1 AND record = ?2
            """)
        for kind in Set(record.documents.map(\.entry.kind)).sorted() {
            try provisional.run(kind, record.anchor, kept)
        }
    }

    /// Returns true if a document can have numbers from other logs, too.
    private func wasMoved(_ document: CentreDocument) throws -> Bool {
        try connection.holds(
            "SELECT 1 FROM origin WHERE at = ? OR author = ? AND idx = ?", document.at.packed,
            Int64(document.at.author.number), Int64(document.at.index))
    }

    /// Statements that give the rows of a record (?1) to another one (?2).
    private static let moving = [
        "UPDATE former_number SET record = ?2 WHERE record = ?1",
        "UPDATE OR IGNORE holding SET record = ?2 WHERE record = ?1",
        "UPDATE OR IGNORE released SET record = ?2 WHERE record = ?1",
        "UPDATE OR IGNORE finding SET record = ?2 WHERE record = ?1",
        "UPDATE conflict SET record = ?2 WHERE record = ?1", "UPDATE question SET record = ?2 WHERE record = ?1",
    ]

    private static let deleting =
        [
            "holding", "released", "finding", "party", "former", "discrepancy", "awaited", "proceeding",
            "amendment", "parted", "replaced_person", "hold", "hold_scope",
        ]
        .map { "DELETE FROM \($0) WHERE record = ?1" } + [
            "DELETE FROM candidate WHERE first = ?1 OR second = ?1", "DELETE FROM record WHERE at = ?1",
        ]
}

extension CentreReading.Record {
    /// Id that the entries name.
    fileprivate var common: RecordID? { documents.first?.entry.record }

    /// True if the id in the entries leads to this record, unless a territory holds another one.
    fileprivate var hasCommonID: Bool { id == common }
}
