package import Records
package import Storage

/// Index of the documents in the territory's logs by kind. No query names it, so a read-only shard works without it.
enum KindIndex {
    /// The kind's bits in a `ProvisionalKey`.
    fileprivate static let kind = "number >> 40 & 4095"

    static func isMissing(_ connection: Connection) throws -> Bool {
        try !connection.holds("SELECT 1 FROM sqlite_schema WHERE name = ?", "numbers_of_kind")
    }

    static func make(_ connection: Connection) throws {
        try connection.execute("CREATE INDEX numbers_of_kind ON numbers(\(kind), at)")
    }
}

extension TerritoryStore {
    /// Returns the next entries of one of the territory's logs that may be documents of a kind.
    ///
    /// - Parameter last: end of the previous page, in any log.
    package func candidates(
        ofKind kind: String, in log: AuthorNumber, after last: LogAddress?, isNewestFirst: Bool, limit: Int
    ) throws(StorageError) -> [LogAddress] {
        var low = LogAddress(author: log, index: 0).packed
        var high = LogAddress(author: log, index: 1 << 40 - 1).packed
        if let last {
            if isNewestFirst { high = min(high, last.packed) } else { low = max(low, last.packed) }
        }
        // An entry that a transfer brings before the copy of its log has no row in `numbers`, but has its own salt.
        // `+ 0` drops the column affinity, with which SQLite would not use the index.
        let query = """
            SELECT at FROM numbers
            WHERE \(KindIndex.kind) = (SELECT number + 0 FROM kinds WHERE code = ?1) AND at > ?2 AND at < ?3
            UNION SELECT at FROM salts WHERE at > ?2 AND at < ?3
            ORDER BY at \(isNewestFirst ? "DESC" : "") LIMIT ?4
            """
        return try file.read { [low, high] connection in
            try connection.rows(query, kind, low, high, Int64(limit)) { LogAddress(packed: $0.integer(0)) }
        }
    }
}
