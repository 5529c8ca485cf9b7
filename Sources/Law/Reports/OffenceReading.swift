package import Law

extension FactColumn {
    /// True if decisions change the values. The article of an offence follows from its own card.
    package var followsDecisions: Bool { offence.map { $0.fact != .article } ?? false }
}

extension Indicator {
    /// True if later decisions change the figure, so that months do not add up to a year.
    package var readsOffenceState: Bool { sources.contains(where: \.readsOffenceState) }
}

extension Indicator.Source {
    package var readsOffenceState: Bool {
        func fields(_ join: Indicator.Join) -> [FieldNumber] {
            join.condition.fields + (join.joins + join.alternatives).flatMap(fields)
        }
        var read = condition.fields + joins.flatMap(fields)
        if case .share(let part, let join) = measure { read += part.fields + (join.map(fields) ?? []) }
        for case .fact(_, let path) in cuts { read.append(path.field) }
        return territory != nil || read.contains { OffenceFact(FieldPath(field: $0)).map { $0 != .article } ?? false }
    }
}

extension FactTest {
    /// Returns the same test of other columns. Comparisons stay, because derived fields and territories are no numbers.
    package func mappingColumns(_ change: (FactColumn) -> FactColumn) -> FactTest {
        switch self {
        case .always, .isLate, .compare: self
        case .all(let parts): .all(parts.map { $0.mappingColumns(change) })
        case .any(let parts): .any(parts.map { $0.mappingColumns(change) })
        case .not(let part): .not(part.mappingColumns(change))
        case .present(let column): .present(change(column))
        case .isOneOf(let column, let values): .isOneOf(change(column), values)
        }
    }
}

extension FactColumn {
    /// Returns the same derived column for other days. A stored column stays as it is.
    package func derived(for days: ClosedRange<Day>, today: Day) -> FactColumn {
        offence.map { $0.rules.column($0.fact, days: days, today: min(today, days.upperBound)) } ?? self
    }
}
