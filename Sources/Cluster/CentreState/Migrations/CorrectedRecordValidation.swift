import Law
import Records
import Storage

/// Validates stored corrections in the background, because releases up to 6 applied fewer rules to them.
extension NationalRuleEvaluator {
    /// Begins to validate all corrected records.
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
}
