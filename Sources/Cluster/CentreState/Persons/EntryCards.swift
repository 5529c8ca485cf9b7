package import Accounts
package import Law
import Records
import Roles
package import Storage

/// Reads what the cards behind one account entry say about its person. Other cards of the person can say more.
extension CentreSubjects {
    /// Cards of one entry whose blocks are opened. A debt can have hundreds of payments.
    private static let openedCards = 8

    /// Returns the subjects of a person.
    package func members(of person: SubjectNumber) throws(StorageError) -> [SubjectNumber] {
        try store.file.read { try store.persons($0).members(of: person) }
    }

    /// Returns the descriptions of the entry's person, that of the opening card first. Empty if no card of the entry
    /// describes the person any more.
    ///
    /// - Parameter showsBlocked: true to read blocked data, too. They must not be shown.
    package func stated(in entry: AccountEntry, showsBlocked: Bool = false) throws(StorageError) -> [PartyIdentity] {
        guard let person = entry.subject else { return [] }
        var cards = [entry.number.serial]
        for step in entry.history where step.moved && !cards.contains(step.basis) { cards.append(step.basis) }
        return try store.file.read { connection in
            let members = try store.persons(connection).members(of: person)
            let numbers = DocumentNumbers(connection: connection)
            var anchors = try cards.prefix(Self.openedCards).compactMap {
                try numbers.anchor(of: ConfirmedNumber($0).text)
            }
            // The entry can rest on a card that its own cards only name, such as the decision behind an unpaid fine.
            if let named = entry.scope.record.map({ RecordID(name: $0) }),
                let anchor = try store.index.known([named])[named]?.opening.packed, !anchors.contains(anchor)
            {
                anchors.append(anchor)
            }
            let stated = try anchors.flatMap {
                try parties(of: $0, subjects: members, connection, showsBlocked: showsBlocked)
            }
            return stated.map { party in
                var plain = party
                plain.slot = 0
                return plain
            }
        }
    }
}
