import Accounts
import Law
import Storage
import Synchronization
import Vault

extension SearchRows: MatchSource {
    /// Cards of one subject differ only in their alphabet, and in the name as in the identity document.
    private static let openedCards = 2
    private static let openedDocumentNames = 4

    /// Includes restricted data, which stay searchable.
    func cards(of subject: SubjectNumber) throws -> [PartyIdentity] {
        let cards = try connection.rows(
            """
            SELECT min(link.record), kind, name.subject IS NOT NULL FROM link
            CROSS JOIN record ON record.at = link.record
            LEFT JOIN document_name AS name ON name.record = link.record
            WHERE link.subject = ? AND link.event IS NOT NULL GROUP BY kind, name.subject ORDER BY 1
            """, Int64(subject.number)
        ) { (anchor: $0.integer(0), kind: $0.text(1), hasDocumentName: $0.integer(2) != 0) }
        .filter { !store.personalData.isOwnData($0.kind) }
        let opened = cards.prefix(Self.openedCards) + cards.filter(\.hasDocumentName).prefix(Self.openedDocumentNames)
        return try Set(opened.map(\.anchor)).sorted().flatMap { anchor -> [PartyIdentity] in
            do {
                return try store.subjects.parties(of: anchor, subjects: [subject], connection, showsBlocked: true)
            } catch let error as StorageError where error.isRowDamage {
                // A damaged card must not stop the queue and every check. Its hashes are still compared.
                return []
            }
        }
    }

    func hasOtherCards(_ subject: SubjectNumber) throws -> Bool {
        try store.personalData.hasOtherCards([subject], connection)
    }

    func found(_ person: SubjectNumber, as kind: PersonMatch.Kind) throws -> FoundPerson {
        FoundPerson(person, open: try openEntry(of: person), fit: kind == .close ? .close : .loose)
    }
}

/// Reads the possible matches. These functions change nothing, so they can run in any snapshot.
extension CentreSubjects {
    /// Returns the subjects whose statements the watch list keeps beside those of a watched person.
    func matchedSubjects(
        of person: SubjectNumber, _ connection: Connection
    ) throws -> [(subject: SubjectNumber, person: SubjectNumber, source: WatchedPerson.Source)] {
        let matches = store.possibleMatches.state.withLock { $0.ledger.results[person]?.matches } ?? []
        guard !matches.isEmpty else { return [] }
        let rows = SearchRows(store, connection)
        return try matches.flatMap { match in
            try match.subjects.compactMap { subject in
                // The subject can have been destroyed or linked since the comparison.
                guard let other = try rows.person(describedAs: subject), other != person else { return nil }
                return (subject, other, match.kind == .parted ? .parted(other) : .possible(other))
            }
        }
    }

    /// Returns the watched persons who are perhaps this person. For a watched person, it adds the matches that are
    /// close or have an open entry. Pending comparisons are done for this answer.
    ///
    /// - Parameter query: the question that has found the person.
    func matched(
        with person: SubjectNumber, for query: SubjectQuery? = nil, _ connection: Connection
    ) throws -> [FoundPerson] {
        let rows = SearchRows(store, connection)
        var finder = MatchFinder(rows, hash: store.blind.short)
        let subjects = try finder.subjects(around: person)
        let uncertain = try MatchUpkeep(store: store).uncertainPersons(near: person, subjects, &finder)
        var (watched, own) = store.possibleMatches.state.withLock { state in
            let ledger = state.ledger
            let watched = ledger.persons(dependingOn: subjects).map { ($0, ledger.results[$0]?.matches ?? []) }
            let isKnown = state.isSettled && !ledger.cut.contains(person)
            return (Dictionary(uniqueKeysWithValues: watched), isKnown ? ledger.results[person]?.matches ?? [] : nil)
        }
        for other in uncertain where other != person {
            watched[other] = try finder.matches(of: other, only: subjects)?.matches
        }
        if own == nil { own = try finder.matches(of: person)?.matches }
        var kinds = Dictionary((own ?? []).map { ($0.person, $0.kind) }, uniquingKeysWith: max)
        for (other, matches) in watched where kinds[other] == nil {
            kinds[other] = matches.first { $0.person == person }?.kind
        }
        return try kinds.compactMap { other, kind in
            // The stored results can be newer than the snapshot.
            guard kind != .parted, try rows.person(describedAs: other) == other else { return nil }
            if kind == .close { return try rows.found(other, as: kind) }
            if let query, try finder.excludes(other, byNumberOf: query.party, about: person) { return nil }
            let found = try rows.found(other, as: kind)
            return found.isUrgent ? found : nil
        }
    }
}
