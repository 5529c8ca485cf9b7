package import Law

extension PartyIdentity {
    /// Keys of an organisation's names, which ignore the legal form, quotes and the alphabet.
    package var entityKeys: [String] {
        entityNames.isEmpty ? [] : Set(entityNames.map(EntityName.key)).subtracting([""]).sorted()
    }

    /// Terms that find a card and do not identify its party: the digits of documents, and `entityKeys`.
    package var wideTerms: [SearchTerm] {
        documentNumbers.compactMap(Self.paperDigits).map { SearchTerm(domain: "document digits", text: $0) }
            + entityKeys.map { SearchTerm(domain: "entity key", text: $0) }
    }

    /// Terms that find a card by a number or by an organisation's name.
    package var lookupTerms: [SearchTerm] { exactTerms + wideTerms }
}

extension PersonGroup {
    /// True if an official has decided that the two are different persons.
    package func isRuledOut(by other: PersonGroup) -> Bool { isParted(from: other) }
}
