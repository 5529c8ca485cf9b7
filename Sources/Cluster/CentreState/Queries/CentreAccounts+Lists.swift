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
            // The last two forms let SQLite seek to the first row of the page. `+` prevents the use of an index.
            let range =
                if try isNarrow(filter, connection) {
                    Self.byDay + " AND (+type, scope, subject) > (?8, ?9, ?10) ORDER BY +type"
                } else if filter.type == nil {
                    byState(filter) + "(type, scope, subject) > (?8, ?9, ?10) ORDER BY type"
                } else {
                    byState(filter) + "type = ?1 AND (scope, subject) > (?9, ?10) ORDER BY type"
                }
            let rows = try select(
                "\(Self.columns), coalesce(\(Self.territory), '')", filter, and: range + ", scope, subject LIMIT ?11",
                connection)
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
            let range = try isNarrow(filter, connection) ? Self.byDay : byType
            let all = try select("count(*)", filter, and: range, connection)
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

    /// Returns a condition for the index of states. It is empty for a state that entries also reach by expiry,
    /// because that state is not stored.
    private func byState(_ filter: AccountFilter) -> String {
        let isStored = !law.nation.catalogue.allAccountTypes.contains {
            $0.termState == filter.state && (filter.type ?? $0.code) == $0.code
        }
        return filter.state != nil && isStored ? "state || '' = ?2 AND " : ""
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

    private static let territory = """
        (SELECT record.territory FROM confirmed CROSS JOIN record ON record.at = confirmed.record
            WHERE confirmed.number = (account.year << 32 | account.serial))
        """

    /// Prepares a query with the filter in parameters 1 to 7. The caller's condition must test the type, which is `?1`.
    private func select(
        _ columns: String, _ filter: AccountFilter, and rest: String, _ connection: Connection
    ) throws -> Statement {
        let termed = Set(law.nation.catalogue.allAccountTypes.filter { $0.termState == filter.state }.map(\.code))
        let types = termed.sorted().map { "'\($0)'" }.joined(separator: ",")
        let day = try CentreStore.day(connection)
        let rows = try connection.statement(
            """
            SELECT \(columns) FROM account
            WHERE (?2 IS NULL OR state = ?2 AND (is_ended OR until IS NULL OR until >= ?3)
                    OR is_ended = 0 AND until < ?3 AND type IN (\(types)))
                AND (NOT ?4 OR is_ended = 0 AND (until IS NULL OR until >= ?3)) AND +opened BETWEEN ?5 AND ?6
                AND \(filter.territory == nil ? "?7 IS NULL" : Self.territory + " = ?7") AND \(rest)
            """)
        rows.bind(
            filter.type, filter.state, Int64(day.number), filter.isOpen, Int64(filter.from?.number ?? .min),
            Int64(filter.to?.number ?? .max), filter.territory)
        return rows
    }
}
