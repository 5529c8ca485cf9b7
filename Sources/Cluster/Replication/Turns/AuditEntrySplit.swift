package import Accounts
import Wire

/// Splits a query's subjects into audit log entries, because one entry holds a limited number of subjects.
package enum AuditEntrySplit {
    /// Number of audit log entries in one proposal: 2 MiB if all are full.
    private static let entriesAtOnce = 16

    /// Returns the subjects by proposal and entry. A query that finds nobody still makes one entry, without subjects.
    package static func divide(_ subjects: [SubjectNumber]) -> [[[SubjectNumber]]] {
        guard !subjects.isEmpty else { return [[[]]] }
        let entries = stride(from: 0, to: subjects.count, by: Limits.subjects).map { start in
            Array(subjects[start..<min(start + Limits.subjects, subjects.count)])
        }
        return stride(from: 0, to: entries.count, by: entriesAtOnce).map { start in
            Array(entries[start..<min(start + entriesAtOnce, entries.count)])
        }
    }
}
