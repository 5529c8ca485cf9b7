/// Cards or account entries that state where a person is. `whereabouts` in `rules.json` lists them.
package struct WhereaboutsSource: Hashable, Sendable {
    package enum Fact: String, Hashable, Sendable, CaseIterable {
        case dead
        /// In custody before a verdict.
        case held
        /// Sentenced to imprisonment. A court can do that in the person's absence, so the fact is weaker than `held`.
        case sentenced
        /// Sentenced to another penalty. The fact counts only for a search in the same case.
        case tried
        case found
        /// Ends `held` and `sentenced` in the same case.
        case released
        /// Refutes an earlier death.
        case alive
        /// Ends all earlier facts except a death, because a new search has begun.
        case lost
    }

    /// Account entries of the person in one of some states.
    package struct Entries: Hashable, Sendable {
        package var types: [String]
        package var states: [String]
    }

    package var fact: Fact
    /// The card kind; empty if the end of one of `entries` states the fact.
    package var kind = ""
    package var condition: Condition = .always
    /// Day fields. The first one with a value is the day of the fact.
    package var days: [FieldNumber] = []
    /// The field with the last day of the fact.
    package var until: FieldNumber?
    /// The field with the length of the fact in months.
    package var months: FieldNumber?
    /// The field with the number of the case.
    package var key: FieldNumber?
    /// A card's fact holds only while the entry of its case is one of these. Without `key`, the card's own entry.
    package var entries: Entries?

    /// The fields that the source reads.
    var fields: [FieldNumber] { condition.fields + days + [until, months, key].compactMap(\.self) }
}
