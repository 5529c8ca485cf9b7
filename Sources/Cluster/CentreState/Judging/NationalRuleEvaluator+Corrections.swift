import Law
import Records
import Storage
import Wire

/// Findings about records that corrections have made invalid. Intake refuses such a correction, but two concurrent ones
/// can each be valid, and releases up to 6 applied fewer rules.
extension NationalRuleEvaluator {
    /// Returns the rules that the merged values of a record break.
    func problems(of record: DescribedRecord, with values: Values) -> [Problem] {
        let problems = record.edition.problems(ofMerged: values, kind: record.kind, received: today)
        guard apply.level >= .seventh else { return problems }
        return errors(of: record, with: values).reduce(problems) { $0 + [$1].added(to: $0) }
    }

    private func errors(of record: DescribedRecord, with values: Values) -> [Problem] {
        record.edition.errors(
            ofRecord: values, kind: record.kind, received: today, isLegacy: record.legacyDay != nil,
            rules: .ofVoters)
    }

    /// Begins to validate the records that were corrected below level 7.
    func beginValidatingCorrected() throws {
        if try connection.holds("SELECT 1 FROM amendment") { try apply.deferredTasks.put(off: .corrected, on: 0) }
    }

    /// Validates the next of those records.
    func validateCorrected(from first: Int64) throws {
        let anchors = try connection.rows(
            "SELECT DISTINCT record FROM amendment WHERE record >= ? ORDER BY record LIMIT ?", first,
            Derivation.recordLimit
        ) { $0.integer(0) }
        for anchor in anchors { try validate(anchor) }
        if anchors.count == Derivation.recordLimit, let last = anchors.last {
            try apply.deferredTasks.put(off: .corrected, on: last + 1)
        }
    }

    private func validate(_ anchor: Int64) throws {
        guard let stored = try CentreReading(store: store, connection: connection).record(anchor),
            let record = apply.preparer.merge(stored.documents, accounted: stored.day),
            record.isCounted, record.isOpened, !record.isCancelled
        else { return }
        let found = errors(of: record, with: record.written)
        guard !found.isEmpty,
            let first = apply.preparer.merge(stored.documents.filter(\.entry.act.opens), accounted: stored.day)
        else { return }
        let added = found.added(to: errors(of: record, with: first.written))
        try raiseNew(added.map { Law.Finding(code: $0.code, severity: $0.severity, path: $0.path) }, record, anchor)
    }

    /// Stores and reports the findings about a stored record that are not open yet.
    func raiseNew(_ findings: [Law.Finding], _ record: DescribedRecord, _ anchor: Int64) throws {
        for finding in findings {
            let open = try openFindings(of: anchor)
            if open.contains(where: { $0.finding.code == finding.code && $0.finding.path == finding.path }) { continue }
            try raise(finding, of: anchor, body: record.sender, at: anchor, waits: [])
            apply.judging.reports.append(
                FindingReport(at: LogAddress(packed: anchor), finding: finding, isWithdrawn: false))
        }
    }
}
