package import Records
package import Storage

/// Join token. Only the centre's log issues and spends tokens.
package struct StoredToken: Hashable, Sendable {
    package var role: String
    package var territory: String
    /// End of validity in Unix milliseconds.
    package var expiresMilliseconds: UInt64
    /// Node that the token has seated; nil while the token is unused.
    package var user: User?

    package struct User: Hashable, Sendable {
        package var author: AuthorNumber
        package var name: String
        package var seat: UInt32
    }
}

/// Reads join tokens.
package struct CentreTokens {
    let file: DatabaseFile

    /// Returns the token with this hash. Nil if no such token was issued.
    package func find(hash: [UInt8]) throws(StorageError) -> StoredToken? {
        try file.read { connection in
            let select = try connection.statement(
                """
                SELECT token.role, token.territory, expires, number, name, seat
                FROM token LEFT JOIN author ON number = used_by WHERE hash = ?
                """)
            select.bind(hash)
            defer { select.reset() }
            guard try select.next() else { return nil }
            return StoredToken(
                role: select.text(0), territory: select.text(1),
                expiresMilliseconds: UInt64(bitPattern: select.integer(2)),
                user: select.optionalInteger(3).map {
                    .init(
                        author: AuthorNumber(UInt32(clamping: $0)), name: select.text(4),
                        seat: UInt32(clamping: select.integer(5)))
                })
        }
    }

    /// Returns the hash of the token or secret that seated this author, and the number of the seed that belongs to the
    /// author's key tree. Several seeds can come with one token; the number is 0 for a single seed.
    package func seed(of author: AuthorNumber) throws(StorageError) -> (tokenHash: [UInt8], name: UInt32)? {
        try file.read { connection in
            return try connection.row(
                "SELECT hash, seed FROM token JOIN author ON number = used_by WHERE used_by = ?",
                Int64(author.number)
            ) { ($0.bytes(0), UInt32(clamping: $0.integer(1))) }
        }
    }
}
