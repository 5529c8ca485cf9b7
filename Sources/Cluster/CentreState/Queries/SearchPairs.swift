import Accounts
import Law
import Records
package import Storage
import Synchronization

/// Caches the possible matches of wanted persons. Possible matches are never stored, and comparing all wanted notices
/// takes too long for a request, so a background job compares them.
final class WantedMatchCache: Sendable {
    /// Possible changes to persons in a transaction.
    enum Change: Comparable { case nothing, cards, decisions }

    fileprivate struct Comparison {
        /// Value of `version` before the comparison.
        var version: UInt64
        var others: [SubjectNumber]
    }

    fileprivate struct State {
        /// Counts the transactions that can have changed a comparison.
        var version: UInt64 = 1
        /// Version of the last one with a decision.
        var decided: UInt64 = 0
        var nextDue: Day?
        /// Has only persons with an open search.
        var persons: [SubjectNumber: Comparison] = [:]
        /// Persons whom the job compares next, and the version at which they were listed.
        var queue: ArraySlice<SubjectNumber> = []
        var listed: UInt64 = 0

        /// Returns the persons who need a comparison, the longest uncompared first.
        func stale(among sought: some Sequence<SubjectNumber>) -> [SubjectNumber] {
            sought.map { (persons[$0]?.version ?? 0, $0) }.filter { $0.0 < version }.sorted { $0 < $1 }.map(\.1)
        }
    }

    fileprivate let state = Mutex(State())

    /// Called when the store and the index have a transaction. Any transaction can also process deadlines.
    func note(_ change: Change, nextDue: Day?) {
        state.withLock {
            if change > .nothing || nextDue?.number ?? .max > $0.nextDue?.number ?? .max { $0.version += 1 }
            $0.nextDue = nextDue
            if change == .decisions { $0.decided = $0.version }
        }
    }
}

/// Lists the pairs of persons that have no stored question, and still need an official.
extension CentreSubjects {
    /// Rule whose words explain a pair that is only perhaps the same.
    private static let perhapsCode = "R323"

    /// Greatest number of comparisons that a request makes itself.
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

    /// Compares the next sought persons with others. Returns true if the next one was never compared.
    @discardableResult
    package func compareSearches(_ count: Int) throws(StorageError) -> Bool {
        guard store.index.lacks == 0 else { return false }
        let memory = store.searchPairs
        if let version = memory.state.withLock({ $0.queue.isEmpty && $0.listed < $0.version ? $0.version : nil }) {
            let searches = try store.file.readDerived { try self.searches($0) }
            memory.state.withLock { state in
                state.persons = state.persons.filter { searches[$0.key] != nil }
                let stale = state.stale(among: searches.keys)
                // The queue is short, so that a new notice does not wait for a whole round.
                state.queue = stale.prefix(20 * count)
                if state.queue.count == stale.count { state.listed = version }
            }
        }
        for _ in 0..<count {
            guard let person = memory.state.withLock({ $0.queue.popFirst() }) else { break }
            do throws(StorageError) {
                try compare(person)
            } catch {
                memory.state.withLock { $0.listed = 0 }
                throw error
            }
        }
        return memory.state.withLock { state in state.queue.first.map { state.persons[$0] == nil } ?? false }
    }

    private func compare(_ person: SubjectNumber) throws(StorageError) {
        // A comparison with an incomplete index would have to be repeated.
        guard store.index.lacks == 0 else { return }
        let version = store.searchPairs.state.withLock { $0.version }
        let compared = WantedMatchCache.Comparison(version: version, others: try matches(of: person))
        store.searchPairs.state.withLock {
            if $0.persons[person]?.version ?? 0 < version { $0.persons[person] = compared }
        }
    }

    /// Returns the pairs in which one person has an open search and is perhaps the other, and the number of sought
    /// persons who were not compared since the last change.
    func possiblePairs(
        of searches: [SubjectNumber: Day]
    ) throws(StorageError) -> (pairs: [Conflict], uncompared: Int) {
        let before = store.searchPairs.state.withLock { $0 }
        var urgent = searches.keys.filter { before.persons[$0]?.version != before.version }
        if urgent.count > Self.comparedAtOnce {
            urgent = urgent.filter {
                before.persons[$0].map { !$0.others.isEmpty && $0.version < before.decided } ?? false
            }
        }
        // The list begins with the oldest notices.
        urgent.sort { (searches[$0]?.number ?? 0, $0) < (searches[$1]?.number ?? 0, $1) }
        for person in urgent.prefix(Self.comparedAtOnce) { try compare(person) }
        let known = store.searchPairs.state.withLock { $0.persons }
        var pairs: [Conflict] = []
        let matched = known.filter { !$0.value.others.isEmpty }.sorted { $0.key < $1.key }
        let notices = try firstNotices(of: matched.map(\.key))
        for (person, compared) in matched {
            guard let day = searches[person], let record = notices[person] else { continue }
            let others =
                compared.version < before.decided ? try undecided(compared.others, of: person) : compared.others
            pairs += others.map {
                Conflict(
                    pair: SubjectBonds.Bond(person, $0), code: Self.perhapsCode, record: record, day: day)
            }
        }
        return (pairs, searches.keys.count { known[$0]?.version ?? 0 < before.version })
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
