/// Compares the persons and organisations of two cards by their values. An office can do that without the nation's
/// subjects, so it gets the same result as the centre.
extension [PartyIdentity] {
    /// Returns true if a party of one card is a party of the other, false if they differ, and nil if too little is
    /// stated to tell.
    func agree(with others: [PartyIdentity]) -> Bool? {
        let results = flatMap { own in others.compactMap(own.isSame) }
        return results.isEmpty ? nil : results.contains(true)
    }
}

extension PartyIdentity {
    /// True if the party has an IIN, a BIN, or a full name with a birth date.
    var isIdentifiable: Bool { ownNumber != nil || bin != nil || birthDay != nil && !fullNames.isEmpty }

    /// - Parameter record: the party of the earlier card.
    fileprivate func isSame(as record: PartyIdentity) -> Bool? {
        guard isEntity == record.isEntity else { return nil }
        if let own = bin ?? ownNumber, let other = record.bin ?? record.ownNumber { return own == other }
        let (births, otherBirths) = (birthDays, record.birthDays)
        let pairs = fullNames.flatMap { own in record.fullNames.map { (own, $0) } }
        let isBornAlike = births.contains(where: otherBirths.contains)
        if isBornAlike, pairs.contains(where: { $0.isEqual(to: $1) }) { return true }
        // The end of a search can tell the true identity of a person who was known only by an alias.
        if record.isUnproven, !isUnproven { return nil }
        if !births.isEmpty, !otherBirths.isEmpty, !isBornAlike { return false }
        return pairs.isEmpty || pairs.contains { $0.soundsLike($1) } ? nil : false
    }

    private var birthDays: [Day] { previousBirthDays + (birthDay.map { [$0] } ?? []) }

    private var fullNames: [Name] {
        allNames.filter { !Names.spell($0.surname).isEmpty && !Names.spell($0.name).isEmpty }
    }
}

extension PartyIdentity.Name {
    /// True if the names are equal up to their alphabet.
    package func isEqual(to other: Self) -> Bool {
        let fathers = [patronymic, other.patronymic].filter(Names.hasWord).map(Names.exactFather).filter { !$0.isEmpty }
        return Set(fathers).count < 2 && Names.areEqual(surname, other.surname) && Names.areEqual(name, other.name)
    }

    /// True if a mistake in spelling can explain the difference.
    fileprivate func soundsLike(_ other: Self) -> Bool {
        Names.sound(surname) == Names.sound(other.surname) && Names.sound(name) == Names.sound(other.name)
            || Names.key(surname: surname, name: name) == Names.key(surname: other.surname, name: other.name)
    }
}

extension CardKind {
    /// The fields that a comparison of parties reads, without those of lists of persons.
    package var identifyingFields: [Field] {
        let roles: Set<FieldRole?> = [
            .iin, .bin, .identityKind, .surname, .name, .patronymic, .birthDay, .previousNames, .previousBirths,
        ]
        return fields.filter { roles.contains($0.role) }
    }
}
