import Law
import Records
import Storage
import StoreBase

/// Findings about records that corrections have made invalid. Intake refuses such a correction, but two concurrent ones
/// can each be valid.
extension NationalRuleEvaluator {
    /// Returns the rules that the merged values of a record break.
    func problems(of record: DescribedRecord, with values: Values) -> [Problem] {
        let problems = record.edition.problems(ofMerged: values, kind: record.kind, received: today)
        return errors(of: record, with: values).reduce(problems) { $0 + [$1].added(to: $0) }
    }

    func errors(of record: DescribedRecord, with values: Values) -> [Problem] {
        record.edition.errors(
            ofRecord: values, kind: record.kind, received: today, isLegacy: record.legacyDay != nil,
            rules: .ofVoters)
    }

    static let unknownOrderCode = "R370"
    static let sendersConflictCode = "R372"

    /// Returns a finding for each field in which an older correction may have replaced a newer one, or in which the
    /// sender's documents contradict each other.
    func unknownOrder(in record: DescribedRecord) -> [Law.Finding] {
        func findings(_ code: String, _ fields: [FieldNumber]) -> [Law.Finding] {
            fields.compactMap(record.kind.field).map { Law.Finding(code: code, severity: .warning, path: $0.path) }
        }
        guard !record.isCancelled else { return [] }
        return findings(Self.unknownOrderCode, record.fieldsOfUnknownOrder)
            + findings(Self.sendersConflictCode, record.sendersConflicts)
    }

    func heldCancellation(of record: DescribedRecord) -> [Law.Finding] {
        guard record.hasHeldCancellation, let field = record.kind.field(role: .act) else { return [] }
        return [Law.Finding(code: HeldCancellation.code, severity: .warning, path: field.path)]
    }

    /// Stores and reports the findings about a stored record that are not open yet.
    func raiseNew(_ findings: [Law.Finding], _ record: DescribedRecord, _ anchor: Int64) throws {
        for finding in findings {
            let open = try openFindings(of: anchor)
            if open.contains(where: { $0.finding.code == finding.code && $0.finding.path == finding.path }) { continue }
            guard try raise(finding, of: anchor, body: record.sender, at: anchor, waits: []) else { continue }
            apply.judging.reports.append(
                FindingReport(at: LogAddress(packed: anchor), finding: finding, isWithdrawn: false))
        }
    }
}
