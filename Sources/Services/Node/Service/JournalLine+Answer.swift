import Contract
import Law
import Records

extension JournalLine {
    var answer: JournalAnswer {
        var answer = JournalAnswer(
            author: author, index: index, at: Moments.text(milliseconds: atMilliseconds), officer: officer,
            action: action, subjects: subjects.map { String($0) }, basis: basis, purpose: purpose, position: position)
        answer.records = records
        answer.isUnusual = isUnusual
        return answer
    }
}

extension [JournalLine] {
    /// Marks the looks of officers on days on which they looked unusually often.
    ///
    /// - Parameter isUnusual: returns true if this officer looked unusually often on this day.
    func marked(where isUnusual: (JournalName, Day) -> Bool) -> [JournalLine] {
        map { line in
            var line = line
            line.isUnusual = line.isLook && isUnusual(line.person, line.day)
            return line
        }
    }

    /// Days whose looks must be counted before the lines can be marked; nil if no line is a look.
    var comparedDays: ClosedRange<Day>? {
        let days = filter(\.isLook).map(\.day)
        guard let first = days.min(), let last = days.max() else { return nil }
        return first.adding(days: -Int(LookCounts.comparedDays))...last
    }
}

extension JournalLine {
    var isLook: Bool { LookCounts.actions.contains(action) }
    var day: Day { Day(milliseconds: atMilliseconds) }
    var person: JournalName { JournalName(officer).person(in: author) }
}
