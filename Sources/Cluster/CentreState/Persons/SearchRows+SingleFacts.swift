import Accounts
import Law
import Vault

/// Subjects with one fact, whatever their names. `lead(from:)` tells whether a card still states such a subject.
extension SearchRows {
    /// Returns the subjects with this present or previous birth date, at most `limit`.
    func subjects(bornOn day: Day, limit: Int) throws -> [SubjectNumber] {
        var party = PartyIdentity(slot: 0, isEntity: false)
        party.birthDay = day
        return try subjects(with: \.birthKeys, of: party, limit: limit)
    }

    /// Returns the subjects whose paper has the digits of this number, at most `limit`.
    func subjects(withDigitsOf paper: String, limit: Int) throws -> [SubjectNumber] {
        var party = PartyIdentity(slot: 0, isEntity: false)
        party.documentNumbers = [paper]
        return try subjects(with: \.paperDigitKeys, of: party, limit: limit)
    }

    private func subjects(
        with keys: (StatedIdentity) -> [PersonTie], of party: PartyIdentity, limit: Int
    ) throws -> [SubjectNumber] {
        guard let facts = PersonFacts(party) else { return [] }
        return try bearers(of: keys(StatedIdentity(facts, hash: store.blind.short)), limit: limit).flatMap(\.self)
    }
}
