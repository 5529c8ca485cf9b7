import Accounts
package import Law
import Records
package import Storage
import StoreBase

/// Conditions on register entries. States are those on the day of the log.
package struct AccountFilter: Hashable, Sendable {
    package var type: String?
    package var state: String?
    /// Territory of the card that opened the entry.
    package var territory: String?
    package var isOpen = false
    /// Inclusive bounds for the day on which the entry was opened.
    package var from: Day?
    package var to: Day?

    package init(type: String? = nil, state: String? = nil) {
        self.type = type
        self.state = state
    }
}

/// Row of a register's list.
package struct ListedAccount: Sendable {
    /// Primary key, by which the list is sorted.
    package typealias Key = (type: String, scope: String, subject: Int64)

    package var account: StoredAccount
    package var key: Key
    package var territory: String
}

extension CentreAccounts {
    package func list(
        _ filter: AccountFilter, after key: ListedAccount.Key?, limit: Int
    ) throws(StorageError) -> [ListedAccount] {
        try file.readDerived { connection in
            let (table, range) = try pageSource(filter, connection)
            let rows = try select(
                "\(Self.columns), coalesce(\(Self.territory), '')", from: table, filter,
                and: range + ", scope, subject LIMIT ?11", connection)
            rows.bind(at: 8, key?.type ?? "")
            rows.bind(at: 9, key?.scope ?? "")
            rows.bind(at: 10, key?.subject ?? Int64.min)
            rows.bind(at: 11, Int64(limit))
            var found: [ListedAccount] = []
            while let account = try Self.next(rows) {
                let key = (rows.text(0), rows.text(1), rows.integer(2))
                found.append(ListedAccount(account: account, key: key, territory: rows.text(12)))
            }
            return found
        }
    }

    /// Counts the entries that a list shows. Counting those of restricted persons would reveal their registers.
    package func total(_ filter: AccountFilter) throws(StorageError) -> UInt64 {
        let restricted = try store.personalData.blockedSubjects()
        return try file.readDerived { connection in
            let byType = (filter.type == nil ? "1" : "type = ?1") + (filter.isOpen ? " AND is_ended = 0" : "")
            var (table, range) = ("account", byType)
            if try isNarrow(filter, connection) {
                range = Self.byDay
            } else if let keys = try fewKeys(filter, connection) {
                range = keys
            } else if try isByPlace(filter, connection) {
                (table, range) = (Self.byPlace, "place = ?7 AND " + (filter.type == nil ? "1" : "type = ?1"))
            }
            let all = try select("count(*)", from: table, filter, and: range, connection)
            defer { all.reset() }
            var total = try all.next() ? all.integer(0) : 0
            for subject in restricted {
                let own = try select(
                    Self.columns, filter, and: "subject > 0 AND subject = ?8 AND (?1 IS NULL OR type = ?1)", connection)
                own.bind(at: 8, Int64(subject.number))
                total -= Int64(try Self.all(own).count { !$0.isOpenSearch })
            }
            return UInt64(clamping: total)
        }
    }

    /// Returns the codes of the territories that have or had a node.
    package func territories() throws(StorageError) -> Set<String> {
        try file.read { Set(try CentreAuthor.all($0).values.map(\.territory)) }
    }

    /// Chooses the index for a page after the key in parameters 8 to 10. `+` prevents the use of another index.
    private func pageSource(_ filter: AccountFilter, _ connection: Connection) throws -> (table: String, range: String)
    {
        let following = " AND (+type, scope, subject) > (?8, ?9, ?10)"
        if let few = try isNarrow(filter, connection) ? Self.byDay : fewKeys(filter, connection) {
            return ("account", few + following + " ORDER BY +type")
        }
        if try isByPlace(filter, connection) {
            // With `scope >= ?9`, SQLite would read a range of entries for each scope.
            let start = filter.type == nil ? "(type, scope) >= (?8, ?9)" : "(type, scope) >= (?1, ?9) AND type <= ?1"
            return (Self.byPlace, "place = ?7 AND " + start + following + " ORDER BY type")
        }
        let state = filter.state != nil && expiringTypes(filter).isEmpty ? "state || '' = ?2 AND " : ""
        let start =
            filter.type == nil ? "(type, scope, subject) > (?8, ?9, ?10)" : "type = ?1 AND (scope, subject) > (?9, ?10)"
        return ("account", state + start + " ORDER BY type")
    }

    private static let byPlace = "account_place CROSS JOIN account USING(type, scope)"

    private func isByPlace(_ filter: AccountFilter, _ connection: Connection) throws -> Bool {
        try filter.territory != nil && AccountTerritoryIndex.isComplete(connection)
    }

    /// Returns the filter's registers whose entries reach its state by expiry, as an SQL list.
    private func expiringTypes(_ filter: AccountFilter) -> String {
        types(of: filter) { filter.state != nil && $0.termState == filter.state }
    }

    private func types(of filter: AccountFilter, where isIncluded: (AccountType) -> Bool) -> String {
        let types = law.nation.catalogue.allAccountTypes.filter {
            (filter.type ?? $0.code) == $0.code && isIncluded($0)
        }
        return Set(types.map { "'\($0.code)'" }).sorted().joined(separator: ",")
    }

    /// Greatest number of candidates for a state that are sorted for one page.
    private static let candidatesMost = 10_000

    /// Returns a condition that lists the candidates for the filter's state. Nil if there are too many, or if the
    /// index of states alone gives the page. Expiry is a range of days, so no index has these entries in key order.
    private func fewKeys(_ filter: AccountFilter, _ connection: Connection) throws -> String? {
        let keys = "SELECT type, scope, subject FROM account WHERE"
        let expiring = expiringTypes(filter)
        var queries: [String] = []
        if filter.state != nil, !expiring.isEmpty || filter.territory != nil {
            // With `type = ?1`, SQLite would prefer the primary key.
            let stored = "\(keys) state || '' = ?2" + (filter.type == nil ? "" : " AND type BETWEEN ?1 AND ?1")
            let expired = " UNION ALL \(keys) is_ended = 0 AND type IN (\(expiring)) AND until < ?3"
            queries.append(stored + (expiring.isEmpty ? "" : expired))
        }
        if filter.isOpen {
            let open = "\(keys) is_ended = 0 AND type IN (\(types(of: filter) { _ in true }))"
            queries.append("\(open) AND until IS NULL UNION ALL \(open) AND until >= ?3")
        }
        let day = Int64(try CentreStore.day(connection).number)
        let few = try queries.first {
            try !connection.holds($0 + " LIMIT 1 OFFSET ?4", filter.type, filter.state, day, Self.candidatesMost)
        }
        return few.map { "(type, scope, subject) IN (SELECT * FROM (\($0) LIMIT \(Self.candidatesMost)))" }
    }

    private static let byDay = "opened BETWEEN ?5 AND ?6 AND (?1 IS NULL OR type = ?1)"
    /// Greatest number of entries that are sorted for one page. With more, a scan in key order soon fills the page.
    private static let sortedMost: Int64 = 50_000

    /// True if so few entries were opened in the filter's range of days that the index of days is the faster way.
    private func isNarrow(_ filter: AccountFilter, _ connection: Connection) throws -> Bool {
        guard filter.from != nil || filter.to != nil else { return false }
        return try !connection.holds(
            "SELECT 1 FROM account WHERE opened BETWEEN ? AND ? LIMIT 1 OFFSET ?", Int64(filter.from?.number ?? .min),
            Int64(filter.to?.number ?? .max), Self.sortedMost)
    }

    static let territory = """
        (SELECT record.territory FROM confirmed CROSS JOIN record ON record.at = confirmed.record
            WHERE confirmed.number = (account.year << 32 | account.serial))
        """

    /// Prepares a query with the filter in parameters 1 to 7. The caller's condition must test the type, which is `?1`.
    private func select(
        _ columns: String, from table: String = "account", _ filter: AccountFilter, and rest: String,
        _ connection: Connection
    ) throws -> Statement {
        let day = try CentreStore.day(connection)
        let rows = try connection.statement(
            """
            SELECT \(columns) FROM \(table)
            WHERE (?2 IS NULL OR state = ?2 AND (is_ended OR until IS NULL OR until >= ?3)
                    OR is_ended = 0 AND until < ?3 AND type IN (\(expiringTypes(filter))))
                AND (NOT ?4 OR is_ended = 0 AND (until IS NULL OR until >= ?3)) AND +opened BETWEEN ?5 AND ?6
                AND \(filter.territory == nil ? "?7 IS NULL" : Self.territory + " = ?7") AND \(rest)
            """)
        rows.bind(
            filter.type, filter.state, Int64(day.number), filter.isOpen, Int64(filter.from?.number ?? .min),
            Int64(filter.to?.number ?? .max), filter.territory)
        return rows
    }
}
