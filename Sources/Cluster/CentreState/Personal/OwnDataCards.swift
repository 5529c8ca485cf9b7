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

    /// Returns the persons without these cards, and without those persons who have no others.
    package func withoutOwnData(_ persons: [StoredSubject]) -> [StoredSubject] {
        persons.compactMap { person in
            var person = person
            person.records.removeAll { isOwnData($0.kind) }
            return person.records.isEmpty ? nil : person
        }
    }

    package func withoutOwnData(_ persons: PossiblePersons) throws(StorageError) -> PossiblePersons {
        try store.file.read { connection in
            var persons = persons
            persons.shown = try persons.shown.filter { person in
                try person.members.contains { member in
                    try !connection.rows(
                        "SELECT DISTINCT kind FROM link CROSS JOIN record ON record.at = link.record WHERE subject = ?",
                        Int64(member.number)
                    ) { $0.text(0) }.allSatisfy(isOwnData)
                }
            }
            return persons
        }
    }
}
