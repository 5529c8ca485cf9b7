package import Law

/// Days on which an offence has the same facts, by the cards entered up to each of these days.
package struct OffenceSpan: Sendable {
    package var from: Day { Day(status.from) }
    /// The last day; nil for the present facts.
    package let until: Day?
    let status: OffenceStatus
    let values: [OffenceFact: [FactValue]]
    let article: FactValue

    /// Returns a fact that depends on no period. `outcome` and `term` are absent.
    package subscript(fact: OffenceFact) -> FactValue {
        if fact == .article { return article }
        let number = fact == .outcome ? 0 : Int(status.number(of: fact))
        return number == 0 ? .absent : values[fact]?[number - 1] ?? .absent
    }
}

extension OffenceHistories {
    /// Returns the spans of a row, from its accounting day on. Neighbours can have equal facts.
    ///
    /// - Parameter values: `OffenceWords.values` of each fact.
    package func spans(of row: Int, values: [OffenceFact: [FactValue]], article: FactValue) -> [OffenceSpan] {
        let own = statuses(of: row)
        return own.indices.map { place in
            OffenceSpan(
                until: place + 1 < own.endIndex ? Day(own[place + 1].from - 1) : nil, status: own[place],
                values: values, article: article)
        }
    }
}
