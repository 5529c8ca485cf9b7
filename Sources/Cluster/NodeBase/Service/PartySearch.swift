package import Law
import Records

/// Search for a person or organisation in single cards. A number or the name is enough, because a card can lack either.
package struct PartySearch: Sendable {
    private let sought: PartyIdentity
    private let year: Int?
    /// Readings of the name. The surname's field can hold a whole name, in either order.
    private var names: [PartyIdentity.Name] = []
    /// Index terms of which each matching card has one.
    package private(set) var terms: Set<SearchTerm> = []

    /// - Parameter year: year of birth, if the query has no date.
    package init(_ party: PartyIdentity, year: Int? = nil) {
        (sought, self.year) = (party, year)
        var party = party
        if let name = party.name, !Names.fold(name.surname).isEmpty {
            names = [name]
            let words = name.surname.split { $0.isWhitespace || $0 == "." || $0 == "," }.map(String.init)
            if name.name.isEmpty { party.entityNames = [name.surname] }
            if name.name.isEmpty, (2...3).contains(words.count) {
                let hasThree = words.count == 3
                names += [
                    .init(surname: words[0], name: words[1], patronymic: hasThree ? words[2] : name.patronymic),
                    .init(surname: words[words.count - 1], name: words[0], patronymic: name.patronymic),
                ]
            }
        }
        (party.name, party.previousNames) = (nil, names)
        terms = Self.terms(of: party)
    }

    package static func terms(of party: PartyIdentity) -> Set<SearchTerm> {
        Set(party.searchTerms.map { SearchTerm(domain: $0.domain, text: $0.text) })
    }

    /// True if the card shares a number, or a name that its other details do not contradict.
    package func matches(_ party: PartyIdentity) -> Bool {
        let shared = Set(terms.intersection(Self.terms(of: party)).map(\.domain))
        if !shared.isDisjoint(with: ["iin", "bin", "document", "entity"]) { return true }
        guard !shared.isEmpty else { return false }
        let births = party.birthDay.map { [$0] + party.previousBirthDays } ?? []
        let hasBirth = births.contains { $0 == sought.birthDay ?? $0 && $0.civil.year == year ?? $0.civil.year }
        guard hasBirth || births.isEmpty else { return false }
        let hasFullName = shared != ["surname"]
        return names.contains { name in
            party.allNames.contains { stated in
                let isNamed = Names.fold(name.surname) == Names.fold(stated.surname) && Self.fit(name.name, stated.name)
                // Kazakh and Russian forms of a patronymic differ in their endings.
                return (hasFullName || isNamed) && Self.fit(String(name.patronymic.prefix(1)), stated.patronymic)
            }
        }
    }

    /// True if one name begins with the other. A name can be missing or an initial.
    private static func fit(_ one: String, _ other: String) -> Bool {
        let (first, second) = (Names.fold(one), Names.fold(other))
        return first.hasPrefix(second) || second.hasPrefix(first) || other.lowercased().hasPrefix(one.lowercased())
    }
}

extension ReadRecord {
    /// The displayed values, and then the values as each author of a conflicting value intended them.
    package var readings: [Values] {
        let merged = merged
        let shown = Values(merged.shownValues)
        let choices = merged.fields.filter(\.isDiscrepancy).flatMap { field in
            field.candidates.map { candidate in
                (
                    author: candidate.at.author,
                    values: candidate.values.map { FieldValue(field: field.field, value: $0) }
                )
            }
        }
        let intended = Set(choices.map(\.author)).sorted().map { author in
            choices.filter { $0.author == author }.flatMap(\.values)
        }
        return [shown] + (intended + choices.map(\.values)).map { shown.replacing(by: $0) }
    }

    /// Persons and organisations of all readings.
    package var possibleParties: [PartyIdentity] { readings.flatMap(kind.parties) }
}
