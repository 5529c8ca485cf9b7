import Storage

/// Creates the shadow set of derived tables, and swaps it in for the live set.
struct ShadowTables {
    let connection: Connection

    /// Prefix of tables that were replaced. Their rows are deleted in small steps.
    static let replaced = "old_"

    /// Creates an empty table for each of these, with the same columns and indexes. Tables that another derivation has
    /// left are deleted, but not the next ones of `kept`.
    func make(for tables: [String], keeping kept: [String] = []) throws {
        connection.endReads()
        let kept = kept.map(TableSet.next.name)
        for left in try names(TableSet.next.name("")) + names(Self.replaced) where !kept.contains(left) {
            try connection.execute("DROP TABLE \(left)")
        }
        for table in tables {
            let parts: [(isIndex: Bool, name: String, text: String)] = try connection.rows(
                """
                SELECT type = 'index', name, substr(sql, instr(sql, '(')) FROM sqlite_schema
                WHERE tbl_name = ? AND sql IS NOT NULL ORDER BY type DESC, name
                """,
                table
            ) { ($0.integer(0) != 0, $0.text(1), $0.text(2)) }
            let name = TableSet.next.name(table)
            for part in parts {
                try connection.execute(
                    part.isIndex
                        ? "CREATE INDEX \(try freeName(like: part.name)) ON \(name)\(part.text)"
                        : "CREATE TABLE \(name)\(part.text)")
            }
        }
    }

    /// Returns a free name for the same index of the other set. An index keeps its name when its table is renamed.
    private func freeName(like index: String) throws -> String {
        let prefix = TableSet.next.name("")
        let other = index.hasPrefix(prefix) ? String(index.dropFirst(prefix.count)) : prefix + index
        return try SchemaNames.freeIndex(other, in: connection)
    }

    /// Makes the second set the one that answers.
    func replacePresent() throws {
        for next in try names(TableSet.next.name("")) {
            let present = String(next.dropFirst(TableSet.next.name("").count))
            let isEmpty = try [present, next].allSatisfy(isEmpty)
            connection.endReads()
            if isEmpty {
                // SQLite reads the whole schema for each new name, so a table without rows stays.
                try connection.execute("DROP TABLE \(next)")
                continue
            }
            try connection.execute("ALTER TABLE \(present) RENAME TO \(Self.replaced)\(present)")
            try connection.execute("ALTER TABLE \(next) RENAME TO \(present)")
        }
    }

    /// Gives the second set up. `deleteReplaced` deletes its rows.
    func abandon() throws {
        let prefix = TableSet.next.name("")
        for next in try names(prefix) {
            connection.endReads()
            try connection.execute("ALTER TABLE \(next) RENAME TO \(Self.replaced)\(next.dropFirst(prefix.count))")
        }
    }

    private func isEmpty(_ table: String) throws -> Bool {
        let select = try connection.statement("SELECT 1 FROM \(table) LIMIT 1")
        return try !select.next()
    }

    /// Deletes some rows of the replaced tables, and the tables without rows. Returns true if any are left.
    func deleteReplaced(rows limit: Int) throws -> Bool {
        var left = limit
        for table in try names(Self.replaced) {
            var columns: [String] = []
            let info = try connection.statement(
                "SELECT name FROM pragma_table_info('\(table)') WHERE pk > 0 ORDER BY pk")
            while try info.next() { columns.append(info.text(0)) }
            let key = columns.joined(separator: ", ")
            try connection.execute(
                "DELETE FROM \(table) WHERE (\(key)) IN (SELECT \(key) FROM \(table) ORDER BY \(key) LIMIT \(left))")
            left -= connection.changes
            if left == 0 { return true }
            connection.endReads()
            try connection.execute("DROP TABLE \(table)")
        }
        return false
    }

    private func names(_ prefix: String) throws -> [String] {
        return try connection.rows(
            "SELECT name FROM sqlite_schema WHERE type = 'table' AND substr(name, 1, ?) = ? ORDER BY name",
            prefix.count, prefix
        ) { $0.text(0) }
    }
}
