import Consensus
import Records
import Roles
import Storage

/// Reads facts, persons and frontiers as they were at an earlier position of the log (`PastRows`).
///
/// A row had the values that the first change after the position has replaced. Without such a change, it had its
/// present values.
struct PastFacts {
    let index: LogIndex
    /// Last entry of each author that was seated at the position.
    let frontiers: [AuthorNumber: EntryIndex]
    /// Leader's clock at the position.
    let milliseconds: UInt64
    /// Names of the tables of earlier facts. A kind gets one with its first change.
    private let tables: Set<String>

    var number: Int64 { Int64(index.number) }

    init(at index: LogIndex, _ connection: Connection) throws {
        let authors = try connection.rows(
            """
            SELECT author, past_position.last, idx, leader FROM author CROSS JOIN past_position ON author = number
            AND idx = (SELECT max(idx) FROM past_position WHERE author = number AND idx <= ?)
            """, Int64(index.number)
        ) { (number: $0.integer(0), last: $0.integer(1), index: $0.integer(2), leader: $0.integer(3)) }
        self.index = index
        frontiers = Dictionary(
            uniqueKeysWithValues: authors.map { (AuthorNumber(UInt32($0.number)), EntryIndex($0.last)) })
        milliseconds = UInt64(bitPattern: authors.max { $0.index < $1.index }?.leader ?? 0)
        tables = Set(
            try connection.rows("SELECT name FROM sqlite_schema WHERE type = 'table' AND name GLOB 'past_fact*'") {
                $0.text(0)
            })
    }

    /// True if the entry at this address was applied at the position.
    func includes(_ at: LogAddress) -> Bool { at.index <= frontiers[at.author] ?? 0 }

    /// Returns today's seats as they were at the position.
    func seats(among present: [CentreSeat]) -> [CentreSeat] {
        present.compactMap { seat in
            guard let frontier = frontiers[seat.author] else { return nil }
            var seat = seat
            if seat.frontier > frontier { seat.closed = "" }
            seat.frontier = frontier
            if let successor = seat.successor, frontiers[successor] == nil { seat.successor = nil }
            return seat
        }
    }

    func hasChanges(of table: FactTable) -> Bool { tables.contains(table.pastName) }

    // MARK: Parts of queries, with the position in the parameter ?1

    /// Subquery with the subjects that belonged to the person of another subject.
    static let subjects = """
        (SELECT number, person FROM subject WHERE person <> number
            AND NOT EXISTS(SELECT 1 FROM past_person WHERE past_person.subject = number AND until > ?1)
        UNION ALL SELECT subject, person FROM past_person AS own
            WHERE until = (SELECT min(until) FROM past_person WHERE subject = own.subject AND until > ?1))
        """

    /// Subquery with the rows of `handed`. Its `zeros` tell only whether there were zero reports.
    static let handed = """
        (SELECT month, sender, kind, max(is_zero) AS zeros
        FROM handed CROSS JOIN (SELECT 0 AS is_zero UNION SELECT 1) AS sort
        WHERE iif(is_zero, handed.zeros, documents) > 0 AND NOT EXISTS(
            SELECT 1 FROM past_handed AS kept WHERE (kept.month, kept.sender, kept.kind, kept.is_zero)
                = (handed.month, handed.sender, handed.kind, sort.is_zero) AND since > ?1)
        GROUP BY month, sender, kind)
        """

    /// Returns a subquery with the rows of a fact table.
    func rows(of table: FactTable) -> String {
        let applied = """
            (SELECT number << 40 AS first_at, number << 40 | (SELECT last FROM past_position
                WHERE author = number AND idx <= ?1 ORDER BY idx DESC LIMIT 1) AS last_at FROM author)
            """
        let columns = (["record"] + table.valueColumns).map { "own.\($0) AS \($0)" }.joined(separator: ", ")
        func select(_ name: String) -> String {
            "SELECT \(columns) FROM \(applied) CROSS JOIN \(name) AS own WHERE own.record BETWEEN first_at AND last_at"
        }
        guard hasChanges(of: table) else { return "(\(select(table.name)))" }
        let change = Self.firstChange(in: table)
        return """
            (\(select(table.name)) AND \(change) IS NULL
            UNION ALL \(select(table.pastName)) AND own.day IS NOT NULL AND own.until = \(change))
            """
    }

    /// Returns an expression for the first proposal after the position that has changed the facts of `own.record`.
    static func firstChange(in table: FactTable) -> String {
        "(SELECT min(until) FROM \(table.pastName) WHERE record = own.record AND until > ?1)"
    }

    /// Returns an expression for the person of a subject at the position.
    static func person(of subject: String) -> String {
        """
        IFNULL((SELECT person FROM past_person AS kept WHERE kept.subject = \(subject) AND until > ?1
            ORDER BY until LIMIT 1), \(presentPerson(of: subject)))
        """
    }

    static func presentPerson(of subject: String) -> String {
        "(SELECT person FROM subject AS stored WHERE stored.number = \(subject))"
    }
}
