import Law

extension CardKind {
    /// Slot of the first person in a list of persons; nil for kinds without such a list.
    var firstSlotOfList: UInt16? {
        fields.lazy.compactMap { if case .eachPerson(let first) = $0.placement { first } else { nil } }.first
    }

    /// Returns the path of the field with the number of a party. Findings on linking name this field.
    func numberPath(of slot: UInt16, isEntity: Bool) -> String {
        let role: FieldRole = isEntity ? .bin : .iin
        for field in fields {
            switch field.placement {
            case .person(slot) where field.role == role: return field.path
            case .eachPerson(let first) where slot >= first: return field.path
            default: continue
            }
        }
        return ""
    }
}
