package import Accounts
package import Law
package import Records
package import Storage

/// Card that describes a person: what it says, and who sent it.
package struct PersonCard: Hashable, Sendable {
    package var number: Serial
    package var kind: String
    package var territory: String
    package var sender: String
    package var identity: PartyIdentity
}

/// Reads what officials compare before they decide who is who.
extension CentreSubjects {
    /// Returns the newest cards of a person, one for each different description; at most `limit`.
    ///
    /// - Parameter isAlone: true to leave out the cards of the person's other subjects.
    package func cards(
        of person: SubjectNumber, isAlone: Bool = false, limit: Int
    ) throws(StorageError) -> [PersonCard] {
        let subject = try subject(person)
        return try store.file.read { connection in
            let members = isAlone ? [try PersonNumbers.present(person, connection) ?? person] : subject.members
            let reading = CentreReading(store: store, connection: connection)
            var cards: [PersonCard] = []
            for line in subject.records.reversed().prefix(Self.comparedCards) where cards.count < limit {
                let parties = try parties(
                    of: line.anchor, subjects: members, connection, showsBlocked: false)
                guard !line.isCancelled, var identity = parties.first else { continue }
                identity.slot = 0
                guard !cards.contains(where: { $0.identity == identity }) else { continue }
                let sender = try reading.record(line.anchor)?.documents.first?.entry.sender
                cards.append(
                    PersonCard(
                        number: line.confirmed, kind: line.kind, territory: line.territory, sender: sender ?? "",
                        identity: identity))
            }
            return cards
        }
    }

    /// Returns a record of a person whose cards are tied to those of too many others (`Persons.maxUnlike`); nil if
    /// there is none.
    package func crowded() throws(StorageError) -> Serial? {
        try store.file.read { connection in
            let select = try connection.statement(
                """
                SELECT record.year, record.serial FROM counter JOIN link ON link.subject = counter.value
                JOIN record ON record.at = link.record WHERE counter.name = ? ORDER BY record.at DESC LIMIT 1
                """)
            select.bind(CentreCounters.crowd)
            defer { select.reset() }
            guard try select.next() else { return nil }
            return Serial(year: UInt16(select.integer(0)), serial: UInt32(select.integer(1)))
        }
    }

    /// Number of records whose blocks are opened to find different descriptions of one person.
    private static let comparedCards = 32

    /// Returns the facts that two persons share, and those in which they differ.
    package func comparison(of pair: SubjectBonds.Bond) throws(StorageError) -> PersonComparison? {
        try store.file.read { connection in
            let persons = try store.persons(connection)
            var lookup = SearchRows(store, connection).lookup
            var facts = try lookup.group(pair.first).comparison(with: lookup.group(pair.second))
            facts.noteDetails(try subject(pair.first, persons).identities, try subject(pair.second, persons).identities)
            return facts
        }
    }
}
