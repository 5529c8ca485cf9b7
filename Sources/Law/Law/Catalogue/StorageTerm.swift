/// Time for which cards of one kind keep the data of persons (Law 94-V Art. 12(2), 18).
package struct StorageTerm: Hashable, Sendable {
    package var kind: String
    /// Condition on the records to which the term applies.
    package var condition: Condition
    /// Unsealed day from which the years count.
    package var start: FieldNumber
    package var years: Int
    /// Act that sets the term.
    package var law: String
}

/// The storage terms of an edition. The program's own editions have none, so nothing expires until the nation enacts a
/// term.
package struct StorageTerms: Hashable, Sendable {
    package let terms: [StorageTerm]
    /// Defect in the file. No term is in force then.
    package let defect: CatalogueDefect?

    static let none = StorageTerms(terms: [], defect: nil)
}

extension Edition {
    /// Returns the last day on which a record keeps the data of persons. If several terms apply, the longest counts.
    ///
    /// - Parameter received: day from which the record counts.
    /// - Returns: nil if no term applies, or if one of them has not begun.
    package func storageEnd(of kind: String, _ values: Values, received: Day) -> Day? {
        let context = ConditionContext(edition: self, received: received)
        var end: Day?
        for term in storage.terms where term.kind == kind && term.condition.holds(over: values, in: context) {
            guard case .day(let start)? = values.first(term.start) else { return nil }
            let own = start.adding(months: 12 * term.years)
            end = max(end ?? own, own)
        }
        return end
    }
}
