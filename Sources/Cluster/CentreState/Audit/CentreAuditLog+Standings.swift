package import Accounts
package import Records
package import Storage

/// Reads the audit log entries about standings. The same action in a territory's log means nothing.
extension CentreAuditLog {
    /// Returns the entries about a person, the latest first. The index spares a scan of all reads of that person.
    ///
    /// - Parameter action: an element of `AccessEntry.standingActions`.
    package func standingRows(
        _ action: String, about subjects: [SubjectNumber], limit: Int
    ) throws(StorageError) -> [Row] {
        let indexed = try store.file.read { connection in
            let terms = subjects.map { AuditTerm.standing(action: action, subject: $0.number) }
            var cursor = try AuditCursor([terms], store.blind, connection)
            return try cursor?.next(limit).map { LogAddress(packed: $0.at) }
        }
        func isWanted(_ row: Row) -> Bool {
            row.at.author == .centre && row.action == action
                && row.subjects.contains { subjects.contains(SubjectNumber($0)) }
        }
        let found: [Row]
        if let indexed {
            found = try indexed.map { at throws(StorageError) in try row(at: at) }.filter(isWanted)
        } else {
            found = try rows(action: action, subjects: subjects, limit: limit, isWanted)
        }
        return found.sorted { $0.at > $1.at }
    }

    /// Returns true if an officer has linked one of these subjects, or parted cards from one, after an entry of the
    /// centre. Every way to change a person's cards and to change them back includes one of these two acts.
    package func hasRegrouped(_ subjects: [SubjectNumber], after at: LogAddress) throws(StorageError) -> Bool {
        let end = LogAddress(author: .centre, index: (1 << 40) - 1)
        return try store.file.read { connection in
            try subjects.contains { subject in
                try connection.holds(
                    """
                    SELECT 1 FROM journal_subject CROSS JOIN journal ON journal.at = journal_subject.at
                    WHERE journal_subject.subject = ? AND journal_subject.at > ? AND journal_subject.at <= ?
                        AND (action = 'person.link' OR action LIKE 'person.part %')
                    """, Int64(subject.number), at.packed, end.packed)
            }
        }
    }
}

extension CentreSubjects {
    /// Returns the anchors of the records that described these subjects before a correction.
    package func formerRecords(of subjects: [SubjectNumber]) throws(StorageError) -> [Int64] {
        try store.file.read { connection in
            try subjects.flatMap { subject in
                try connection.rows("SELECT record FROM former WHERE subject = ?", Int64(subject.number)) {
                    $0.integer(0)
                }
            }
        }
    }
}
