package import Accounts
import Wire

/// Splits a query's subjects into audit log entries, because one entry holds a limited number of subjects.
package enum AuditEntrySplit {
    /// Returns the subjects by entry. A query that finds nobody still makes one entry, without subjects.
    package static func divide(_ subjects: [SubjectNumber]) -> [[SubjectNumber]] {
        guard !subjects.isEmpty else { return [[]] }
        return stride(from: 0, to: subjects.count, by: Limits.subjects).map { start in
            Array(subjects[start..<min(start + Limits.subjects, subjects.count)])
        }
    }
}
