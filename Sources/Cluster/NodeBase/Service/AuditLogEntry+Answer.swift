package import Contract
package import Law
package import Records

extension AuditLogEntry {
    package var answer: JournalAnswer {
        var answer = JournalAnswer(
            author: author, index: index, at: Moments.text(milliseconds: atMilliseconds), officer: officer,
            action: action, subjects: subjects.map { String($0) }, basis: basis, purpose: purpose, position: position)
        answer.seat = seat > 1 ? UInt64(seat) : nil
        answer.records = records
        answer.isUnusual = isUnusual
        answer.cursor = cursor.text
        return answer
    }
}

extension [AuditLogEntry] {
    /// Marks the looks of officers on days on which they looked unusually often.
    ///
    /// - Parameter isUnusual: returns true if this officer looked unusually often on this day.
    package func marked(where isUnusual: (AuditedOfficer, Day) -> Bool) -> [AuditLogEntry] {
        map { line in
            var line = line
            line.isUnusual = line.isLook && isUnusual(line.person, line.day)
            return line
        }
    }

    /// Days whose looks must be counted before the lines can be marked; nil if no line is a look.
    package var comparedDays: ClosedRange<Day>? {
        let days = filter(\.isLook).map(\.day)
        guard let first = days.min(), let last = days.max() else { return nil }
        return first.adding(days: -Int(AuditedReadCounts.comparedDays))...last
    }
}

extension AuditLogEntry {
    package var isLook: Bool { AuditedReadCounts.actions.contains(action) }
    package var day: Day { Day(milliseconds: atMilliseconds) }
    package var person: AuditedOfficer { AuditedOfficer(officer).person(in: author) }
}
