import Accounts
import Consensus
import Law
import Records
import Storage
import Synchronization

/// Keeps the holds of a record equal to its findings, and derives again what follows from them.
struct HoldWork: ApplyComponent {
    let apply: CentreApply

    var rows: HoldRows { HoldRows(connection: connection) }
    private var index: Int64 { Int64(apply.index.number) }

    // MARK: Causes

    /// Stores the holds that the preparer has found in a new card. Its facts and claims lack the held values already.
    func begin(_ record: DescribedRecord, anchor: Int64) throws {
        guard !record.holdRows.isEmpty, let stored = try apply.reading.record(anchor) else { return }
        _ = try update(record, stored)
    }

    /// Notes a record whose values have changed, for the end of the proposal.
    func noteChange(of record: DescribedRecord, anchor: Int64) {
        guard !record.holdRows.isEmpty || !apply.preparer.doubts(about: record).isEmpty else { return }
        apply.judging.holding.insert(anchor)
    }

    /// Notes a correction. A supervisor who has read the card before it must read the card again.
    func noteCorrection(of record: DescribedRecord, anchor: Int64) throws {
        noteChange(of: record, anchor: anchor)
        guard !record.holdRows.isEmpty else { return }
        try connection.statement("UPDATE hold SET version = ? WHERE record = ?").run(index, anchor)
    }

    /// Derives the noted records again whose holds have changed.
    func deriveNoted() throws {
        let anchors = apply.judging.holding.sorted()
        apply.judging.holding = []
        for anchor in anchors {
            guard let stored = try apply.reading.record(anchor),
                let record = try apply.reading.describe(stored, apply.preparer),
                let changed = try update(record, stored)
            else { continue }
            try derive(changed, stored, previous: record)
        }
    }

    // MARK: Confirmations

    /// Returns true if a finding must not be raised, because the card was confirmed as it is now.
    func isConfirmed(_ finding: Law.Finding, of anchor: Int64) throws -> Bool {
        let isAny = try connection.holds("SELECT 1 FROM hold WHERE record = ? AND +state <> 0", anchor)
        guard try isAny || apply.inheritedCards.includes(anchor),
            let stored = try apply.reading.record(anchor),
            let record = try apply.reading.describe(stored, apply.preparer), let hold = record.hold(for: finding)
        else { return false }
        var row = HoldRow(finding)
        row.basis = apply.preparer.basis(of: hold, in: record.written)
        if stored.holds.contains(where: { $0.confirms(finding, basis: row.basis) }) { return true }
        guard !stored.holds.contains(where: { $0.finding.isSame(as: finding) }),
            try apply.inheritedCards.confirms(row, of: record, stored)
        else { return false }
        (row.state, row.isByUpgrade, row.day, row.version) = (.confirmed, true, today, index)
        try rows.insert(
            row, of: anchor, record, region: apply.countedRegion(of: record, openedBy: stored.territory),
            isSearch: isSearch(record))
        return true
    }

    /// Hashes the doubted values again after a destruction, so that the rows apply as before and no hash of destroyed
    /// data stays.
    func carryOver(_ anchor: Int64) throws {
        guard let stored = try apply.reading.record(anchor),
            var record = try apply.reading.describe(stored, apply.preparer)
        else { return }
        record.holdRows = record.holdRows.compactMap { [record] row in
            guard let hold = record.hold(for: row.finding) else { return nil }
            guard record.kind.hasPersonalData(in: hold.doubtedFields) else { return row }
            var row = row
            row.basis = apply.preparer.basis(of: hold, in: record.written)
            return row.state == .lapsed ? nil : row
        }
        try store(record, stored)
    }

    // MARK: Rows and findings

    /// Stores the holds that a record must have now, and raises or withdraws their findings.
    ///
    /// - Parameters:
    ///   - record: the record with the holds by which its facts and events were derived.
    ///   - isConfirming: returns true for an open hold that a supervisor confirms.
    /// - Returns: the record with its new holds, which the caller must derive; nil if they have the same effect.
    func update(
        _ record: DescribedRecord, _ stored: CentreReading.Record, isConfirming: (HoldRow) -> Bool = { _ in false }
    ) throws -> DescribedRecord? {
        let anchor = stored.anchor
        let (before, open) = (try rows.all(of: anchor), try apply.judge.openFindings(of: anchor))
        var after = apply.preparer.holdRows(of: record, stored: before, findings: open.map(\.finding))
        for (place, row) in after.enumerated() where row.state == .open {
            let isNew = !before.contains { $0.finding.isSame(as: row.finding) && $0.basis == row.basis }
            if isNew { after[place].version = index }
            if row.day == Day(0) { after[place].day = today }
            let isByUpgrade = try row.day == Day(0) && apply.inheritedCards.confirms(row, of: record, stored)
            guard isByUpgrade || isConfirming(row) else { continue }
            (after[place].state, after[place].isByUpgrade, after[place].day) = (.confirmed, isByUpgrade, today)
        }
        defer { apply.judging.holding.remove(anchor) }
        if before.isEmpty && after.isEmpty && record.holdRows.isEmpty { return nil }
        let isSame = Set(after.map(\.effect)) == Set(record.holdRows.map(\.effect))
        guard var changed = isSame ? record : try describe(stored, with: after) else { return nil }
        changed.holdRows = after
        try store(changed, stored)
        try updateFindings(open, from: before, to: after, of: record, stored)
        return isSame ? nil : changed
    }

    private func describe(_ stored: CentreReading.Record, with rows: [HoldRow]) throws -> DescribedRecord? {
        var stored = stored
        (stored.holds, stored.prepared) = (rows, nil)
        return try apply.reading.describe(stored, apply.preparer)
    }

    private func store(_ record: DescribedRecord, _ stored: CentreReading.Record) throws {
        let isAnyNamed = record.holds.contains { $0.extent != .reference }
        let names = record.heldTargets.union(isAnyNamed ? record.references.map(\.name) : [])
        let scopes =
            record.heldClaims.map { apply.sealed($0.scope) } + names.map { AccountScope(type: "", key: "=" + $0) }
        apply.watchChanges.note(holdsOf: record, anchor: stored.anchor)
        for scope in scopes { apply.watchChanges.note(.scope(scope.key)) }
        try rows.replace(
            of: stored.anchor, by: record, region: apply.countedRegion(of: record, openedBy: stored.territory),
            isSearch: isSearch(record), scopes: Set(scopes))
    }

    private func isSearch(_ record: DescribedRecord) -> Bool {
        (record.claims + record.heldClaims).contains { law.holding.searchTypes.contains($0.scope.type) }
    }

    private func updateFindings(
        _ open: [OpenFinding], from before: [HoldRow], to after: [HoldRow], of record: DescribedRecord,
        _ stored: CentreReading.Record
    ) throws {
        let held = after.filter { $0.state == .open }.map(\.finding)
        let released = after.filter { $0.state == .confirmed } + before.filter { $0.isOfDocument && $0.state == .open }
        for one in open where !held.contains(where: one.finding.isSame) {
            guard released.contains(where: { $0.finding.isSame(as: one.finding) }) else { continue }
            try apply.judge.withdraw(one, of: stored.anchor, isTold: true)
        }
        // The sender of the last document is told, because that document can have caused the doubt.
        guard let at = stored.documents.max(by: { ($0.stamp, $0.at) < ($1.stamp, $1.at) })?.at else { return }
        for finding in held where !open.contains(where: { $0.finding.isSame(as: finding) }) {
            try apply.judge.raise(finding, of: stored.anchor, body: record.sender, at: at.packed, waits: [])
            apply.judging.reports.append(FindingReport(at: at, finding: finding, isWithdrawn: false))
        }
    }

    // MARK: Consequences

    /// Derives the facts and events of a record whose holds have changed, and everything that reads the record.
    func derive(_ record: DescribedRecord, _ stored: CentreReading.Record, previous: DescribedRecord) throws {
        let (anchor, subjects) = (stored.anchor, try apply.subjects(of: stored.anchor))
        store.recent.withLock { $0.drop(anchor) }
        try FactRows(apply: apply).rewrite(record, stored, subjects: subjects)
        try apply.accounts.update(
            record, anchor: anchor, number: stored.number, subjects: subjects,
            formerScopes: previous.claims.map(\.scope))
        try apply.accounts.deriveAwaiting(record, anchor: anchor)
        try apply.accounts.deriveCaused(by: record, anchor: anchor, previous: previous, subjects: Set(subjects.values))
        try apply.judge.noteTests(affectedBy: record, anchor: anchor, subjects: subjects, previous: previous)
        try apply.judge.noteTestsOfLaterRecords(affectedBy: record)
        try apply.proceedings.update(after: record, previous: previous, anchor: anchor)
    }
}

extension CentreApply {
    var holds: HoldWork { HoldWork(apply: self) }
}
