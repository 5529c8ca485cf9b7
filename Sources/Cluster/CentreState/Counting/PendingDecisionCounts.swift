import Accounts
package import Law
import Records
package import Storage

/// Counts the cases that await a decision, using tables and indexes that hold only such cases. Only the date of a
/// discrepancy is read from a card.
package struct PendingDecisionCounts {
    let store: CentreStore
    /// Number of cases at which a count ends.
    let limit: Int
    /// Subjects of blocked persons. Lists leave their cases out, so a count with them would show that there are some.
    let blocked: Set<SubjectNumber>

    package struct Count: Hashable, Sendable {
        package var number: Int
        /// Day since which the oldest case waits; nil if it is not known.
        package var since: Day?
        /// True if only a part was examined, so that more cases can wait.
        package var isPartial = false

        package init(number: Int, since: Day? = nil) {
            self.number = number
            self.since = since
        }
    }

    /// Counts open proceedings whose last day was before `day`.
    ///
    /// - Parameters:
    ///   - first: earliest last day that counts; nil for all.
    ///   - codes: codes of the proceedings that count; nil for all.
    ///   - territory: territory that opened the records; nil for all.
    package func lateProceedings(
        on day: Day, from first: Day? = nil, codes: [String]? = nil, of territory: String?
    ) throws(StorageError) -> Count {
        try store.file.read { connection in
            let select = try connection.statement(
                """
                SELECT COUNT(*), MIN(until) FROM (
                    SELECT until FROM proceeding
                    WHERE closed = 0 AND until < ?2 AND (?3 IS NULL OR until >= ?3)
                        AND \(CentreProceedings.isOfCodes("?4")) AND \(Self.isOfTerritory)
                    ORDER BY until LIMIT ?5)
                """)
            select.bind(
                territory, Int64(day.number), first.map { Int64($0.number) }, CentreProceedings.text(of: codes),
                Int64(limit))
            return try Self.count(select)
        }
    }

    /// Counts fields with several different values.
    package func discrepancies(of territory: String?) throws(StorageError) -> Count {
        try store.file.read { connection in
            var hidden: Set<Int64> = []
            let linked = try connection.statement("SELECT record FROM link WHERE subject = ?")
            for subject in blocked {
                linked.bind(Int64(subject.number))
                while try linked.next() { hidden.insert(linked.integer(0)) }
            }
            let select = try connection.statement("SELECT record FROM discrepancy WHERE \(Self.isOfTerritory)")
            select.bind(territory)
            defer { select.reset() }
            let reading = CentreReading(store: store, connection: connection)
            var count = Count(number: 0)
            while count.number < limit, try select.next() {
                let record = select.integer(0)
                guard !hidden.contains(record) else { continue }
                count.number += 1
                if let day = try Self.lastChange(of: record, reading) { count.since = min(count.since ?? day, day) }
            }
            return count
        }
    }

    /// Returns the day of the last document that changed a record; nil if there is none.
    private static func lastChange(of record: Int64, _ reading: CentreReading) throws -> Day? {
        let select = try reading.connection.statement(
            "SELECT at FROM amendment WHERE record = ? ORDER BY place DESC, at DESC LIMIT 1")
        select.bind(record)
        defer { select.reset() }
        guard try select.next() else { return nil }
        return Day(milliseconds: try reading.entry(LogAddress(packed: select.integer(0))).stamp.milliseconds)
    }

    /// Counts findings of national rules that are not withdrawn and need work.
    package func findings(of territory: String?) throws(StorageError) -> Count {
        try store.file.read { connection in
            let rules = store.catalogue.all(\.rules, by: \.code, on: try CentreStore.day(connection))
            let notes = rules.filter(\.isNote).map(\.code)
            return try count(Self.findings(except: notes), connection, territory)
        }
    }

    /// Returns the rows of open findings as `count` takes them. The index `finding_open` has all their columns.
    ///
    /// - Parameter notes: codes of rules for which nobody has to do anything.
    package static func findings(except notes: [String]) -> String {
        // Stored findings can lack the day.
        """
        NULLIF(raised, 0) AS day FROM finding
        WHERE withdrawn IS NULL AND code NOT IN (\(notes.map { "'\($0)'" }.joined(separator: ", ")))
            AND \(isOfTerritory)
        ORDER BY raised
        """
    }

    /// Counts questions whether two persons are one.
    package func persons() throws(StorageError) -> Count {
        try store.file.read { connection in
            let select = try connection.statement("SELECT first, second, day FROM question ORDER BY day")
            defer { select.reset() }
            var count = self.count(try store.subjects.unclearPairs(limit: limit, connection))
            while count.number < limit, try select.next() {
                let pair = [select.integer(0), select.integer(1)].map { SubjectNumber(UInt64($0)) }
                guard blocked.isDisjoint(with: pair) else { continue }
                count.number += 1
                let day = Day(Int32(clamping: select.integer(2)))
                count.since = min(count.since ?? day, day)
            }
            return count
        }
    }

    /// Counts the pairs of persons with an open search about which an official must decide. Returns nil while the
    /// persons are derived.
    package func searchPairs() throws(StorageError) -> Count? {
        guard try store.file.read({ try PersonLinkingState.areInForce($0) }) else { return nil }
        let pairs = try store.subjects.waitingPairs(limit: limit)
        var count = count(pairs.sought)
        count.isPartial = pairs.uncompared > 0
        return count
    }

    private func count(_ pairs: [CentreSubjects.Conflict]) -> Count {
        let shown = pairs.filter { blocked.isDisjoint(with: [$0.pair.first, $0.pair.second]) }
        return Count(number: min(limit, Set(shown.map(\.pair)).count), since: shown.map(\.day).min())
    }

    /// Counts account entries whose state new rules have changed. Returns none if the last change was before `day`.
    package func changedAccounts(since day: Day) throws(StorageError) -> Count {
        let changed: Day = try store.file.read { connection in
            var counters = CentreCounters(connection: connection)
            return Day(milliseconds: UInt64(try counters.value(CentreCounters.rulesSince)))
        }
        guard changed >= day else { return Count(number: 0) }
        return Count(number: try store.accounts.changes(except: blocked, limit: limit).count, since: changed)
    }

    /// The address of a record contains the author of its first entry.
    private static let isOfTerritory =
        "(?1 IS NULL OR record >> 40 IN (SELECT number FROM author WHERE territory = ?1))"

    /// - Parameter rows: rest of a `SELECT` with the column `day`.
    private func count(_ rows: String, _ connection: Connection, _ territory: String?) throws -> Count {
        let select = try connection.statement("SELECT COUNT(*), MIN(day) FROM (SELECT \(rows) LIMIT ?2)")
        select.bind(territory, Int64(limit))
        return try Self.count(select)
    }

    private static func count(_ select: Statement) throws -> Count {
        defer { select.reset() }
        guard try select.next() else { return Count(number: 0) }
        return Count(
            number: Int(select.integer(0)), since: select.optionalInteger(1).map { Day(Int32(clamping: $0)) })
    }
}
