package import Accounts
package import Law
package import Records
package import Storage

/// Lists what officials have to decide about subjects.
extension CentreSubjects {
    /// Returns the links that make two subjects one person. Empty if they are two persons.
    package func bonds(joining pair: SubjectBonds.Bond) throws(StorageError) -> [SubjectBonds.Bond] {
        try store.file.read { connection in
            let persons = try store.persons(connection)
            guard try persons.person(of: pair.first) == persons.person(of: pair.second) else { return [] }
            return try persons.bonds(of: pair.first)
        }
    }

    /// Two subjects that may be one person, according to a finding on the record with this number.
    package struct Conflict: Hashable, Sendable {
        package var pair: SubjectBonds.Bond
        /// Rule of the finding; empty for persons whom a `PersonDerivation` has divided.
        package var code: String
        package var record: Serial
        package var day: Day
    }

    /// Returns pairs that wait for a decision; at most `limit`. Those with an open search come first.
    /// The list can lack possible matches of `uncompared` wanted persons.
    package func conflictList(limit: Int) throws(StorageError) -> (pairs: [Conflict], uncompared: Int) {
        let (sought, others, uncompared) = try waitingPairs(limit: limit)
        return (Array((sought + others).prefix(limit)), uncompared)
    }

    /// Returns the pairs with an open search, the oldest first, and the other pairs. Each pair comes once.
    ///
    /// - Parameter limit: largest number of contradictions, and of unclear decisions, that are read.
    func waitingPairs(limit: Int) throws(StorageError) -> (
        sought: [Conflict], others: [Conflict], uncompared: Int
    ) {
        let (searches, unclear) = try store.file.readDerived {
            (try self.searches($0), try unclearPairs(limit: limit, $0))
        }
        var seen: Set<SubjectBonds.Bond> = []
        let possible = try possiblePairs(of: searches)
        let all = try (unclear + questions(limit: limit) + possible.pairs).filter { seen.insert($0.pair).inserted }
        func isSought(_ one: Conflict) -> Bool { searches[one.pair.first] != nil || searches[one.pair.second] != nil }
        return (all.filter(isSought).sorted { $0.day < $1.day }, all.filter { !isSought($0) }, possible.uncompared)
    }

    /// Returns pairs whose cards contradict each other, the oldest first; at most `limit`. Persons with an open search,
    /// accusation or conviction come before others.
    private func questions(limit: Int) throws(StorageError) -> [Conflict] {
        // Accounts that can also name organisations are about fines and debts.
        let types = store.catalogue.allAccountTypes.filter { $0.subject == .person }.map { "'\($0.code)'" }
        return try store.file.readDerived { connection in
            let rows = try connection.statement(
                """
                SELECT first, second, reason, record.year, record.serial, question.day
                FROM question JOIN record ON record.at = question.record
                ORDER BY NOT EXISTS(
                    SELECT 1 FROM account WHERE subject > 0 AND subject IN (first, second)
                        AND is_ended = 0 AND type IN (\(types.sorted().joined(separator: ", ")))),
                    question.day, first, second LIMIT ?
                """)
            rows.bind(Int64(limit))
            return try conflicts(in: rows)
        }
    }

    private func conflicts(in rows: Statement) throws -> [Conflict] {
        var found: [Conflict] = []
        while try rows.next() {
            found.append(
                Conflict(
                    pair: SubjectBonds.Bond(
                        SubjectNumber(UInt64(rows.integer(0))), SubjectNumber(UInt64(rows.integer(1)))),
                    code: PersonQuestion.code(ofReason: rows.text(2)),
                    record: Serial(year: UInt16(rows.integer(3)), serial: UInt32(rows.integer(4))),
                    day: Day(Int32(rows.integer(5)))))
        }
        return found
    }
}
