/// Rule V006: a document must arrive within the term of its card, in working days after the day of the document.
extension Edition {
    package func isLate(_ kind: CardKind, written: Day, received: Day) -> Bool {
        // A term in working days is never shorter than the same number of days. So most documents need no calendar.
        guard received > written.adding(days: kind.termWorkingDays) else { return false }
        return received > calendar.adding(workingDays: kind.termWorkingDays, to: written)
    }

    /// Returns the same for a record's values; false if they lack the day of the document.
    package func isLate(_ kind: CardKind, values: Values, received: Day) -> Bool {
        guard let written = kind.documentDay(in: values) else { return false }
        return isLate(kind, written: written, received: received)
    }
}
