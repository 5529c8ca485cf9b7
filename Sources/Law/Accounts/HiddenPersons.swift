package import Law
package import Records

// Slots of persons in a card kind, for acts that block or destroy their data.

extension PersonalAct.Part {
    /// Returns true if the part hides the person in the whole record, and not only values that a correction has
    /// replaced.
    package func hidesPerson(of kind: CardKind) -> Bool {
        former == nil && scope.hidesPerson(in: slot, of: kind)
    }
}

extension PersonalAct.Scope {
    /// Returns true if a part with this scope hides the person in the whole record. Otherwise it hides only values
    /// that a correction has replaced. In a list of persons, each part without `former` hides a person.
    package func hidesPerson(in slot: UInt16, of kind: CardKind) -> Bool {
        slot > 0 && (self == .record || !kind.fields.contains { $0.placement == .person(slot: slot) })
    }
}

extension CardKind {
    /// True for a set whose elements are persons.
    package func isListOfPersons(_ number: FieldNumber) -> Bool {
        if case .eachPerson? = field(number)?.placement { true } else { false }
    }
}
