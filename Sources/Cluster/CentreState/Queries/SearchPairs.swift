import Accounts
import Law
import Records
import Storage
import Synchronization

/// Lists the pairs of persons that have no stored question, and still need an official.
extension CentreSubjects {
    /// Rule whose words explain a pair that is only perhaps the same.
    private static let perhapsCode = "R323"

    /// Steps of the queued comparisons that a request does itself.
    private static let comparedAtOnce = 20

    /// Returns the day of each sought person's first open search. The index of open entries has all these columns.
    func searches(_ connection: Connection) throws -> [SubjectNumber: Day] {
        var found: [SubjectNumber: Day] = [:]
        let types = store.catalogue.allAccountTypes.filter { $0.states.contains { $0.code == StoredAccount.wanted } }
        for type in Set(types.map(\.code)) {
            let select = try connection.statement(
                "SELECT subject, opened FROM account WHERE type = ? AND state = ? AND is_ended = 0 AND +subject > 0")
            select.bind(type, StoredAccount.wanted)
            while try select.next() {
                let (person, day) = (SubjectNumber(UInt64(select.integer(0))), Day(Int32(select.integer(1))))
                if let other = found.updateValue(day, forKey: person), other < day { found[person] = other }
            }
        }
        return found
    }

    /// Returns the record of each person's first open search.
    private func firstNotices(of persons: [SubjectNumber]) throws(StorageError) -> [SubjectNumber: Serial] {
        let select = """
            SELECT year, serial FROM account WHERE subject > 0 AND subject = ? AND state = ? AND is_ended = 0
            ORDER BY +opened, type, scope LIMIT 1
            """
        return try store.file.readDerived { connection in
            var found: [SubjectNumber: Serial] = [:]
            for person in persons {
                found[person] = try connection.row(select, Int64(person.number), StoredAccount.wanted) {
                    Serial(year: UInt16($0.integer(0)), serial: UInt32($0.integer(1)))
                }
            }
            return found
        }
    }

    /// Returns the pairs in which one person has an open search and is perhaps the other, and the number of sought
    /// persons whose comparison is pending.
    func possiblePairs(
        of searches: [SubjectNumber: Day]
    ) throws(StorageError) -> (pairs: [Conflict], uncompared: Int) {
        try compareSearches(Self.comparedAtOnce)
        let (matched, uncompared) = store.possibleMatches.state.withLock { state in
            let ledger = state.ledger
            let matched = ledger.results.compactMap { person, result in
                result.matches.isEmpty ? nil : (person: person, matches: result.matches, isDue: ledger.isDue(person))
            }
            // A waiting card can resemble any of them.
            guard ledger.isListed, ledger.arrived.isEmpty else { return (matched, searches.count) }
            return (matched, searches.keys.count { ledger.isDue($0) || ledger.results[$0] == nil })
        }
        var pairs: [Conflict] = []
        let notices = try firstNotices(of: matched.map(\.person))
        for (person, matches, isDue) in matched.sorted(by: { $0.person < $1.person }) {
            guard let day = searches[person], let record = notices[person] else { continue }
            let others = try listed(matches)
            pairs += try (isDue ? undecided(others, of: person) : others).map {
                Conflict(pair: SubjectBonds.Bond(person, $0), code: Self.perhapsCode, record: record, day: day)
            }
        }
        return (pairs, uncompared)
    }

    /// Returns the most urgent matches. An official could not decide about a mere name, unless it has an open entry.
    private func listed(_ matches: [PersonMatch]) throws(StorageError) -> [SubjectNumber] {
        let undecided = matches.filter { $0.kind != .parted }
        if undecided.count < 2, undecided.allSatisfy({ $0.kind != .vague }) { return undecided.map(\.person) }
        return try store.file.read { connection in
            let rows = SearchRows(store, connection)
            let found = try undecided.compactMap { match in
                let found = try rows.found(match.person, as: match.kind)
                return match.kind == .vague && !found.isUrgent ? nil : found
            }
            return FoundPersons(others: found, isPartlyCompared: false).choice(of: FoundPerson.maxShown).shown
                .map(\.number)
        }
    }

    /// Returns earlier matches, except those that were since linked, separated or destroyed. This needs no search.
    private func undecided(_ others: [SubjectNumber], of person: SubjectNumber) throws(StorageError) -> [SubjectNumber]
    {
        try store.file.read { connection in
            let rows = SearchRows(store, connection)
            let members = try rows.person(of: person)
            let decided = Set(try members + members.flatMap { try rows.subject($0)?.others ?? [] })
            return try others.compactMap { other in
                let subjects = try rows.person(of: other)
                guard decided.isDisjoint(with: subjects) else { return nil }
                return try subjects.compactMap { try rows.person(describedAs: $0) }.first
            }
        }
    }

    /// Returns the persons of decisions with each person of their matter whom they can mean, the oldest first.
    func unclearPairs(limit: Int, _ connection: Connection) throws -> [Conflict] {
        guard let code = store.law.unclearCode else { return [] }
        let findings = try connection.rows(
            "SELECT record, raised FROM finding WHERE code = ? AND withdrawn IS NULL ORDER BY raised, record LIMIT ?",
            code, Int64(limit)
        ) { (anchor: $0.integer(0), day: Day(Int32($0.integer(1)))) }
        let (matter, rows) = (store.matters(connection), store.subjectRows(connection))
        let preparer = store.preparer(salts: AuthorSalts())
        var pairs: [Conflict] = []
        for (anchor, day) in findings {
            guard let stored = try matter.reading.record(anchor),
                let record = try matter.reading.describe(stored, preparer)
            else { continue }
            for scope in Set(record.claims.map { $0.scope.sealed(by: store.blind) }).sorted() {
                for case (let person, .unclear(let others)) in try matter.reaches(of: matter.events(of: scope))
                where try matter.records(about: person, in: scope).contains(anchor) {
                    // Persons whose data are destroyed cannot be compared.
                    for other in others where try [person, other].allSatisfy({ try rows.place(of: $0)?.matter == nil })
                    {
                        pairs.append(
                            Conflict(
                                pair: SubjectBonds.Bond(person, other), code: code, record: stored.number, day: day))
                    }
                }
            }
        }
        return pairs
    }
}
