import Accounts
import Law
import Records
package import Storage

/// Claims and consents of persons about their own data. They stay after a destruction, so a search that found them
/// would tell that the centre had data of the person.
extension CentrePersonalData {
    /// Returns true for the kind of a claim or a consent.
    package func isOwnData(_ kind: String) -> Bool {
        store.catalogue.editions.contains { $0.proceeding(openedBy: kind)?.isAboutOwnData == true }
    }

    /// Returns found persons without these cards, each with those who are perhaps the same. A person without other
    /// cards is left out, unless an open search may be about the person.
    ///
    /// - Parameter question: query whose facts count for those who are perhaps the same.
    package func withoutOwnData(
        _ persons: [StoredSubject], for question: SubjectQuery?
    ) throws(StorageError) -> [(person: StoredSubject, perhaps: PossiblePersons)] {
        var found: [(person: StoredSubject, perhaps: PossiblePersons)] = []
        for var person in persons {
            person.records.removeAll { isOwnData($0.kind) }
            var perhaps = try store.subjects.perhaps(person.number, for: question)
            perhaps.shown = try store.file.read { connection in
                try perhaps.shown.filter { try hasOtherCards($0.members, connection) }
            }
            let mayBeSought = perhaps.searchesLeftOut > 0 || perhaps.shown.contains(where: \.hasOpenSearch)
            if !person.records.isEmpty || mayBeSought { found.append((person, perhaps)) }
        }
        return found
    }

    func hasOtherCards(_ subjects: [SubjectNumber], _ connection: Connection) throws -> Bool {
        try subjects.contains { subject in
            let select = try connection.statement(
                "SELECT kind FROM link CROSS JOIN record ON record.at = link.record WHERE subject = ?")
            select.bind(Int64(subject.number))
            defer { select.reset() }
            while try select.next() {
                if !isOwnData(select.text(0)) { return true }
            }
            return false
        }
    }
}
