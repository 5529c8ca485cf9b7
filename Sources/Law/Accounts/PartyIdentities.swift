package import Law

extension PartyIdentity {
    /// Returns the names of a person as `SURNAME|NAME`, or those of an organisation.
    package func foldedNames(in terms: [SearchTerm]) -> [String] {
        terms.filter { $0.domain == (isEntity ? "entity" : "name") }.map(\.text)
    }
}

extension SubjectIdentity {
    /// - Parameter names: folded names of the party.
    package init(_ party: PartyIdentity, names: [String]) {
        self.init(
            number: party.isEntity ? party.bin : party.iin, names: names, birth: party.birthDay,
            isEntity: party.isEntity)
    }

    /// Creates the identity of a person in a list. Returns nil if the field is no such list.
    package init?(_ person: Value, of list: FieldNumber, _ kind: CardKind) {
        guard let party = kind.parties(in: Values([FieldValue(field: list, value: person)])).first else { return nil }
        self.init(party, names: party.foldedNames(in: party.searchTerms))
    }
}
