import Accounts
package import Law
import Storage
import StoreBase
import Vault

/// Answer of a search for persons or organisations.
package struct FoundSubjects: Sendable {
    /// Persons with an open search come first, then the likeliest.
    package var subjects: [StoredSubject]
    /// True if more subjects match than the answer has, or if there were too many to compare all.
    package var isCut = false
    /// Persons who fit as well and are left out.
    package var leftOut = 0
    /// Those of `leftOut` who have an open search.
    package var searchesLeftOut = 0
    /// True if somebody who fits may be missing and uncounted, because there were too many to compare.
    package var isPartlyCompared = false
    /// True if the answer may lack somebody who fits and has an open search or a conviction.
    package var mayLackConviction = false
}

/// Searches for persons. Any two facts find, and so does a number or a paper alone (`PersonLookup`).
extension CentreSubjects {
    /// Returns the persons who fit best.
    ///
    /// - Parameter limit: the largest number of persons with a number. Of those with a name, `FoundPerson.maxShown` are
    ///   enough.
    func searchPersons(_ query: SubjectQuery, limit: Int, _ connection: Connection) throws -> FoundSubjects {
        let rows = SearchRows(store, connection)
        var lookup = rows.lookup
        let party = query.party
        let sought = query.isNumber ? nil : SoughtPerson(party, year: query.year, hash: store.blind.short)
        let byKeys = try sought.map { try lookup.persons(for: $0) } ?? numbered(party, rows)
        let (found, byName) = try addingDecrypted(to: byKeys, for: party, rows, connection)
        let choice = found.choice(of: sought == nil ? limit : min(limit, FoundPerson.maxShown))
        let persons = try store.persons(connection)
        let subjects = try choice.shown.map { person in
            var subject = try subject(person.number, persons, only: person.mentions)
            subject.canBeSought = person.fit > .none
            guard !byName.contains(person.number) else {
                let cards = subject.identities.map { PlainPerson($0) }
                subject.facts = PlainPerson(party).comparison(with: cards)
                subject.isApproximate = person.fit < .close
                return subject
            }
            subject.isApproximate = sought?.isMet(by: person) == false
            subject.facts = try sought?.comparison(with: lookup.group(of: person)) ?? .init(same: [.number])
            subject.hasUnknownBirth = party.birthDay != nil && !subject.facts.states(.birth)
            return subject
        }
        return FoundSubjects(
            subjects: subjects, isCut: choice.isCut,
            leftOut: choice.leftOut.count, searchesLeftOut: choice.searchesLeftOut,
            isPartlyCompared: found.isPartlyCompared,
            mayLackConviction: found.isPartlyCompared || choice.leftOut.contains { $0.urgency >= .conviction })
    }

    /// Adds the organisations of the name, and the persons of the birth date whose names fit by distance. Only the
    /// cards of persons with an open entry are opened.
    private func addingDecrypted(
        to found: FoundPersons, for party: PartyIdentity, _ rows: SearchRows, _ connection: Connection
    ) throws -> (all: FoundPersons, added: Set<SubjectNumber>) {
        guard !party.entityNames.isEmpty || party.name != nil else { return (found, []) }
        let fitting = Set(found.all.filter { $0.fit > .none }.map(\.number))
        let holders = found.all.filter { $0.hasNumber && $0.mentions.isEmpty }.map(\.number)
        let similar = try similar(to: [party], holders: holders, rows, connection) { person in
            try !fitting.contains(person) && rows.openEntry(of: person) > .none
        }
        let named = try organisations(named: party, rows, connection)
        let added = (similar.found + named.found).filter { !fitting.contains($0.number) }
        let numbers = Set(added.map(\.number))
        let all = FoundPersons(
            asked: found.all.filter { !numbers.contains($0.number) } + added,
            isPartlyCompared: found.isPartlyCompared || similar.isCut,
            isCut: found.choice(of: found.all.count).isCut || named.isCut)
        return (all, numbers)
    }

    /// Returns all persons and organisations with a number.
    private func numbered(_ party: PartyIdentity, _ rows: SearchRows) throws -> FoundPersons {
        guard (party.iin ?? party.bin) != nil else { return FoundPersons(asked: []) }
        let keys =
            PersonFacts(party).map { StatedIdentity($0, hash: store.blind.short).numberKeys.map(store.blind.token) }
            ?? [StatedSubject(party, of: "", store.blind).core]
        let limit = PersonLookup<SearchRows>.maxCompared
        let bearers = try store.index.values(of: keys, limit: limit + 1).joined()
        var persons: Set<SubjectNumber> = []
        for subject in bearers.prefix(limit) {
            // A number that was corrected belongs to somebody else.
            if let person = try rows.person(describedAs: SubjectNumber(subject)) { persons.insert(person) }
        }
        var found = try persons.map { FoundPerson($0, open: try rows.openEntry(of: $0), fit: .close) }
        if found.isEmpty,
            let line = try rows.lookup.line(ofMentionsAmong: bearers.prefix(limit).map { SubjectNumber($0) })
        {
            found = [line]
        }
        // The holder of a BIN comes before other organisations of the name.
        if !party.entityNames.isEmpty { for place in found.indices { found[place].hasNumber = true } }
        return FoundPersons(asked: found, isPartlyCompared: bearers.count > limit)
    }
}

extension SubjectQuery {
    /// The question in the form of a card about the person.
    package var party: PartyIdentity {
        var party = PartyIdentity(slot: 0, isEntity: false)
        switch self {
        case .iin(let number): party.iin = number
        case .bin(let number): (party.bin, party.isEntity) = (number, true)
        case .organisation(let name, let bin): (party.entityNames, party.bin, party.isEntity) = ([name], bin, true)
        case .name(let surname, let name, let birth, let patronymic, let document, let iin, _, let organisation):
            party.name = PartyIdentity.Name(surname: surname, name: name, patronymic: patronymic)
            party.birthDay = birth
            party.documentNumbers = document.isEmpty ? [] : [document]
            party.iin = iin
            party.entityNames = organisation.isEmpty ? [] : [organisation]
        }
        return party
    }

    package var year: Int? { if case .name(_, _, _, _, _, _, let year, _) = self { year } else { nil } }
}
