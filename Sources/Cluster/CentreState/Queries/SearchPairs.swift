import Accounts
import Law
import Records
import Storage
import Synchronization

/// Remembers which sought persons are perhaps the same as others. "Perhaps the same" is never stored, and comparing all
/// searches of the nation takes too long for one answer. So each answer compares some, the longest uncompared first.
final class SearchPairMemory: Sendable {
    fileprivate struct Comparison {
        /// Number of the call that compared the person last.
        var round: UInt64
        /// Value of `version` before the comparison.
        var version: UInt64
        var others: [SubjectNumber]
    }

    private let changes = Mutex<(count: UInt64, nextDue: Day?)>((0, nil))

    /// Number of the transactions that can have changed a comparison.
    fileprivate var version: UInt64 { changes.withLock { $0.count } }

    /// Called when the store and the index have a transaction. Audited reads change no person, unless their proposal
    /// has also processed deadlines.
    func noteTransaction(isOnlyReads: Bool, nextDue: Day?) {
        changes.withLock { if !isOnlyReads || nextDue != $0.nextDue { $0 = ($0.count + 1, nextDue) } }
    }

    /// Has only persons with an open search.
    fileprivate let state = Mutex<(round: UInt64, persons: [SubjectNumber: Comparison])>((0, [:]))
}

/// Lists the pairs of persons that have no stored question, and still need an official.
extension CentreSubjects {
    /// Rule whose words explain a pair that is only perhaps the same.
    private static let perhapsCode = "R323"

    /// Numbers of sought persons who are compared for one list, and for one view of the desk.
    package static let comparedSearches = (list: 2_000, desk: 100)

    /// Returns the first open search of each sought person.
    func searches(_ connection: Connection) throws -> [SubjectNumber: (record: Serial, day: Day)] {
        let types = store.catalogue.allAccountTypes.filter { $0.states.contains { $0.code == StoredAccount.wanted } }
        var found: [SubjectNumber: (record: Serial, day: Day)] = [:]
        for type in Set(types.map(\.code)).sorted() {
            let select = try connection.statement(
                """
                SELECT subject, year, serial, opened FROM account
                WHERE type = ? AND state = ? AND is_ended = 0 AND +subject > 0
                """)
            select.bind(type, StoredAccount.wanted)
            while try select.next() {
                let (person, day) = (SubjectNumber(UInt64(select.integer(0))), Day(Int32(select.integer(3))))
                guard found[person].map({ day < $0.day }) ?? true else { continue }
                found[person] = (Serial(year: UInt16(select.integer(1)), serial: UInt32(select.integer(2))), day)
            }
        }
        return found
    }

    /// Returns the pairs in which one person has an open search and is perhaps the other. The result is partial
    /// if some persons were not compared since the last change.
    ///
    /// - Parameter count: number of sought persons who are compared now. Those with a known pair are compared again,
    ///   too, because an official can have decided.
    func possiblePairs(
        of searches: [SubjectNumber: (record: Serial, day: Day)], comparing count: Int
    ) throws(StorageError) -> (pairs: [Conflict], isPartial: Bool) {
        guard store.catalogue.level >= 5 else { return ([], false) }
        let memory = store.searchPairs
        // A comparison with an incomplete index must be repeated.
        let (version, isIndexed) = (memory.version, store.index.lacks == 0)
        let (round, known) = memory.state.withLock { state in
            state.round += 1
            state.persons = state.persons.filter { searches[$0.key] != nil }
            return state
        }
        let order = searches.keys.filter { known[$0]?.version != version }
            .map { (round: known[$0]?.round ?? 0, person: $0) }.sorted { $0 < $1 }.map(\.person)
        let paired = order.filter { known[$0]?.others.isEmpty == false }
        var present = known
        for person in Set(order.prefix(count)).union(paired.prefix(count)) {
            let compared = SearchPairMemory.Comparison(round: round, version: version, others: try matches(of: person))
            present[person] = compared
            if isIndexed { memory.state.withLock { $0.persons[person] = compared } }
        }
        let matched = present.filter { !$0.value.others.isEmpty }.sorted { $0.key < $1.key }
        let pairs = matched.flatMap { person, compared -> [Conflict] in
            guard let search = searches[person] else { return [] }
            return compared.others.map {
                Conflict(
                    pair: SubjectBonds.Bond(person, $0), code: Self.perhapsCode, record: search.record, day: search.day)
            }
        }
        return (pairs, order.count > count)
    }

    /// Returns the persons whom `perhaps` shows, without decrypting their cards.
    private func matches(of person: SubjectNumber) throws(StorageError) -> [SubjectNumber] {
        try store.file.read { connection in
            var lookup = SearchRows(store, connection).lookup
            return try lookup.others(like: person).choice(of: FoundPerson.maxShown).shown.map(\.number)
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
