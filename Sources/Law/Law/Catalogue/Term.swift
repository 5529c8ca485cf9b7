/// Rule V006: a document must arrive within the term of its card, in working days after the act that it reports.
extension Edition {
    package func isLate(_ kind: CardKind, since start: Day, received: Day) -> Bool {
        // A term in working days is never shorter than the same number of days. So most documents need no calendar.
        guard received > start.adding(days: kind.termWorkingDays) else { return false }
        return received > calendar.adding(workingDays: kind.termWorkingDays, to: start)
    }

    /// Returns the same for a new card or a zero report; false if its values lack every day.
    package func isLate(_ kind: CardKind, values: Values, zeroOf duty: ZeroPeriod.Duty? = nil, received: Day) -> Bool {
        let start = termStart(of: kind, values: values, zeroOf: duty)?.day ?? kind.documentDay(in: values)
        return start.map { isLate(kind, since: $0, received: received) } ?? false
    }

    /// Returns the day of the reported act, or the end of the first period for which a zero report was owed.
    func termStart(of kind: CardKind, values: Values, zeroOf duty: ZeroPeriod.Duty?) -> (field: FieldNumber, day: Day)?
    {
        if let duty, !kind.termStarts.isEmpty, let field = kind.field(path: ZeroPeriod.path) {
            return ZeroPeriod(in: values, of: kind).map { (field.number, $0.firstEnd(under: duty)) }
        }
        for field in kind.termStarts {
            switch values.first(field) {
            case .day(let day)?: return (field, day)
            case .time(let moment)?: return (field, day(of: moment, on: values))
            case .unknown? where field == kind.eventDayNumber:
                if let end = kind.field(role: .eventTo)?.number, let day = values.day(end) { return (end, day) }
            default: break
            }
        }
        return nil
    }
}
