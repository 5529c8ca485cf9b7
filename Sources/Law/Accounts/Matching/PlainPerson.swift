package import Law

/// One decrypted statement or question about a person or an organisation, prepared for comparison.
package struct PlainPerson: Sendable {
    /// The IIN or BIN.
    package let number: String?
    package let isEntity: Bool

    package init(_ party: PartyIdentity, year: Int? = nil) {
        (number, isEntity) = (party.isEntity ? party.bin : party.ownNumber, party.isEntity)
    }

    package var isSearchable: Bool { number != nil }
    package var wordCount: Int { 0 }
    package var keys: [UInt64] { [] }
    package var probes: [UInt64] { [] }
    package func fit(_ card: PlainPerson) -> PersonFit { number != nil && number == card.number ? .close : .none }
    package func comparison(with cards: [PlainPerson]) -> PersonComparison { PersonComparison() }
    package func points(for card: PlainPerson) -> Int { 0 }
    package static func forgetWords() {}
}

package enum EntityName {
    package static func key(_ name: String) -> String { Names.fold(name) }
}
