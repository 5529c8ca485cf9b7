package import Accounts
package import Storage

/// Person who is perhaps the same as another one. Only an official can decide it.
package struct PossiblePerson: Hashable, Sendable {
    package var number: SubjectNumber
    package var members: [SubjectNumber]
    /// Facts that both persons' cards state.
    package var facts: PersonComparison
    package var accounts: [StoredAccount]
}

/// Persons who are perhaps the same as another one, and about whom no official has decided.
package struct PossiblePersons: Hashable, Sendable {
    /// Those with open account entries come first; at most `FoundPerson.maxShown`.
    package var shown: [PossiblePerson] = []
    /// True if too many others have the same name and birth date to compare all of them, or if one with an open account
    /// entry is not among `shown`.
    package var areTooMany = false

    package var isEmpty: Bool { shown.isEmpty && !areTooMany }
}

/// Compares persons for one answer. "Perhaps the same" is never stored, because old rows would be wrong.
extension CentreSubjects {
    /// Subjects of one person whose facts are compared with those of others.
    static let comparedMembers = 64

    /// Returns persons who are perhaps the same as this one.
    package func perhaps(_ person: SubjectNumber) throws(StorageError) -> PossiblePersons {
        try store.file.read { connection in
            let members = try store.persons(connection).members(of: person)
            let rows = store.subjectRows(connection)
            var finder = PersonFinder(rows)
            let person = try finder.person(Array(members.prefix(Self.comparedMembers)))
            var found: [PossiblePerson] = []
            for other in try finder.related(to: person, isForAnswer: true) where person.mayBe(other) {
                guard !members.contains(where: other.subjects.contains),
                    let number = try shownNumber(of: other, rows)
                else { continue }
                let accounts = try connection.statement(
                    CentreAccounts.select + " WHERE subject = ? AND subject > 0 ORDER BY type, year, serial, part")
                accounts.bind(Int64(number.number))
                found.append(
                    PossiblePerson(
                        number: number, members: other.subjects, facts: person.comparison(with: other),
                        accounts: try CentreAccounts.all(accounts)))
            }
            // Ties keep the order of the numbers.
            let open = found.filter { $0.accounts.contains { !$0.isEnded } }
            let rest = found.filter { !$0.accounts.contains { !$0.isEnded } }
            return PossiblePersons(
                shown: Array((open + rest).prefix(FoundPerson.maxShown)),
                areTooMany: finder.hasTooMany || open.count > FoundPerson.maxShown)
        }
    }

    /// Returns the number of a person; nil if all data of the person are destroyed.
    private func shownNumber(of person: PersonGroup, _ rows: SubjectRows) throws -> SubjectNumber? {
        for subject in person.subjects {
            if let place = try rows.place(of: subject), place.matter == nil { return place.person }
        }
        return nil
    }
}
