import Accounts
import Law
import Records
import Storage
import StoreBase

/// Rows that reports and lists read: the facts of a record and its discrepancies.
struct FactRows: ApplyComponent {
    let apply: CentreApply

    /// Replaces the facts of a record in all sets that are written. A record that does not count has none.
    ///
    /// - Parameters:
    ///   - territory: territory under which reports count the record.
    ///   - isNew: true if the record has no row yet.
    func write(
        _ record: DescribedRecord, anchor: Int64, to table: FactTable, territory: String,
        subjects: [UInt16: SubjectNumber], isNew: Bool
    ) throws {
        let row = StoredFactRow(record: record, anchor: anchor, table: table, territory: territory, subjects: subjects)
        if !isNew, statements.sets == [.present] {
            if try row.isStored(connection, token: apply.numberToken) { return }
            try apply.pastRows.keepFacts(of: anchor, in: table)
        }
        try replace(row, isNew: isNew)
    }

    private func replace(_ row: StoredFactRow, isNew: Bool) throws {
        let isCounted = row.exists
        if !isCounted && isNew { return }
        if statements.sets.contains(.present) {
            apply.factNotes.noteRow(row.anchor, of: row.table)
            try apply.feedChanges.note(row.anchor)
        }
        for set in statements.sets {
            let statement = try statements.facts(row.table, in: set)
            if !isNew { try statement.deletion.run(row.anchor) }
            guard isCounted else { continue }
            row.bind(to: statement.insertion, token: apply.numberToken)
            try statement.insertion.run()
        }
    }

    /// Writes the facts of a stored record again, if its kind has a table.
    func rewrite(_ record: DescribedRecord, _ stored: CentreReading.Record, subjects: [UInt16: SubjectNumber]) throws {
        guard let table = law.tables[record.kind.code] else { return }
        try write(
            record, anchor: stored.anchor, to: table,
            territory: apply.countedRegion(of: record, openedBy: stored.territory), subjects: subjects, isNew: false)
    }

    /// Replaces the facts of a stored record if new rules give others than the table has. Returns true if they did.
    func correct(
        _ record: DescribedRecord, _ stored: CentreReading.Record, subjects: [UInt16: SubjectNumber]
    ) throws -> Bool {
        guard let table = law.tables[record.kind.code] else { return false }
        let territory = apply.countedRegion(of: record, openedBy: stored.territory)
        let row = StoredFactRow(
            record: record, anchor: stored.anchor, table: table, territory: territory, subjects: subjects)
        if try row.isStored(connection, token: apply.numberToken) { return false }
        // Published breakdowns are counted from the earlier facts.
        if law.nation.placed != FiledReports() {
            try apply.pastRows.keepFacts(of: row.anchor, in: table)
        } else {
            try apply.pastRows.restart()
        }
        try replace(row, isNew: false)
        return true
    }

    /// Replaces the discrepancies of a record.
    ///
    /// - Parameter previous: the record before this entry, or nil if the entry is its first.
    func writeDiscrepancies(
        of record: DescribedRecord, anchor: Int64, territory: String, previous: DescribedRecord?
    ) throws {
        if !record.discrepancies.isEmpty || previous?.discrepancies.isEmpty == false {
            store.conflictIndex.noteChange(of: anchor)
        }
        // After a migration, the stored rows can follow other merge rules than `previous` does.
        if previous != nil {
            let delete = try statements[.deleteDiscrepancies]
            try delete.run(anchor)
        }
        for field in record.discrepancies {
            let insert = try statements[.insertDiscrepancy]
            try insert.run(anchor, Int64(field), record.kind.code, territory)
        }
    }
}
