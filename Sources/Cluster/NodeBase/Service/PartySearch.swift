package import Accounts
package import Law
import Records
import StoreBase

/// Search for a person or organisation in single cards. A number or the name is enough, because a card can lack either.
package struct PartySearch: Sendable {
    package let names: NameSearch
    private let hasFirstName: Bool
    private let exactTerms: Set<SearchTerm>
    /// Index terms of the numbers, and of an organisation's name.
    package let terms: Set<SearchTerm>

    /// - Parameter year: year of birth, if the query has no date.
    package init(_ party: PartyIdentity, year: Int? = nil) {
        hasFirstName = party.name?.name.isEmpty == false
        (names, exactTerms) = (NameSearch(party, year: year), Set(party.exactTerms))
        terms = exactTerms.union(party.wideTerms)
    }

    package func match(_ party: PartyIdentity) -> NameSearch.Match {
        guard exactTerms.isDisjoint(with: party.exactTerms) else {
            // The number can be on a card with another name.
            return hasFirstName ? max(.compatible, names.match(party)) : .exact
        }
        // Another legal form, or another series of a document, can mean somebody else.
        return max(terms.isDisjoint(with: party.wideTerms) ? .none : .compatible, names.match(party))
    }
}

extension ReadRecord {
    /// The displayed values, and then the values as each author of a conflicting value intended them.
    package var readings: [Values] { merged.readings }

    /// Persons and organisations of all readings.
    package var possibleParties: [PartyIdentity] { readings.flatMap(kind.parties) }
}
