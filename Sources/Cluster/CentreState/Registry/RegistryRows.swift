import Records
import Roles
import Storage
import Uplink
import Vault

/// Rows of authors, tokens and bodies. `Registry` decides what they shall say.
struct RegistryRows {
    let connection: Connection

    init(_ connection: Connection) {
        self.connection = connection
    }

    // MARK: Authors

    /// - Parameter seed: the number of its key tree's seed among the seeds that came with its token.
    func insert(
        _ author: CentreAuthor, name: String, role: String, seat: UInt32, seed: UInt32
    ) throws {
        let insert = try connection.statement(
            """
            INSERT INTO author(number, role, territory, name, seat, last, digest, seed)
            VALUES(?, ?, ?, ?, ?, 0, ?, ?)
            """)
        try insert.run(
            Int64(author.number.number), role, author.territory, name, Int64(seat), author.digest.bytes, Int64(seed))
    }

    func setSuccessor(of author: AuthorNumber, to successor: AuthorNumber) throws {
        let update = try connection.statement("UPDATE author SET successor = ? WHERE number = ?")
        try update.run(Int64(successor.number), Int64(author.number))
    }

    /// - Parameter reason: nil to accept the author's log again.
    func close(_ author: AuthorNumber, because reason: String?) throws {
        let update = try connection.statement("UPDATE author SET closed = ? WHERE number = ?")
        try update.run(reason, Int64(author.number))
    }

    /// Stores the digest of the key by which the centre recognises the author's node.
    func setKey(of author: AuthorNumber, to digest: [UInt8]) throws {
        let update = try connection.statement("UPDATE author SET key = ? WHERE number = ?")
        try update.run(digest, Int64(author.number))
    }

    /// Stores why the author was seated in place of another.
    func insertReseat(_ author: AuthorNumber, former: AuthorNumber, cause: ReseatCause) throws {
        let reason = try connection.statement("INSERT INTO reseat(author, former, cause) VALUES(?, ?, ?)")
        try reason.run(Int64(author.number), Int64(former.number), Int64(cause.rawValue))
    }

    func seats(of territory: String) throws -> [UInt32] {
        return try connection.rows("SELECT seat FROM author WHERE territory = ?", territory) {
            UInt32(clamping: $0.integer(0))
        }
    }

    // MARK: Tokens

    func token(_ hash: [UInt8]) throws -> Registry.Token? {
        let select = try connection.statement("SELECT role, territory, expires, used_by FROM token WHERE hash = ?")
        select.bind(hash)
        guard try select.next() else { return nil }
        var token = Registry.Token(
            role: select.text(0), territory: select.text(1), expiresMilliseconds: UInt64(bitPattern: select.integer(2)),
            user: select.optionalInteger(3).map { AuthorNumber(UInt32($0)) })
        select.reset()
        token.seat = try token.user.flatMap { try CentreSeats(connection: connection).seat(of: $0) }?.seat
        return token
    }

    /// Stores a token that was issued. A token that the centre has already stays as it is.
    func insertToken(_ hash: [UInt8], role: String, territory: String, expires: UInt64) throws {
        let insert = try connection.statement(
            "INSERT OR IGNORE INTO token(hash, role, territory, expires, used_by) VALUES(?, ?, ?, ?, NULL)")
        try insert.run(hash, role, territory, Int64(bitPattern: expires))
    }

    func useToken(_ hash: [UInt8], by author: AuthorNumber) throws {
        let use = try connection.statement("UPDATE token SET used_by = ? WHERE hash = ?")
        try use.run(Int64(author.number), hash)
    }

    /// Ends the tokens of a territory that seated no node yet.
    func endTokens(of territory: String) throws {
        let end = try connection.statement(
            "UPDATE token SET expires = 0 WHERE role = 'territory' AND territory = ? AND used_by IS NULL")
        try end.run(territory)
    }

    func endUnusedTokens() throws { try connection.execute("UPDATE token SET expires = 0 WHERE used_by IS NULL") }

    /// Stores the token or secret of a new seat as used, so that a repeated request gets the same answer.
    func insertUsedToken(
        _ hash: [UInt8], territory: String, milliseconds: UInt64, by author: AuthorNumber
    ) throws {
        let token = try connection.statement(
            "INSERT OR REPLACE INTO token(hash, role, territory, expires, used_by) VALUES(?, 'territory', ?, ?, ?)")
        try token.run(hash, territory, Int64(bitPattern: milliseconds), Int64(author.number))
    }

    // MARK: Bodies

    func save(_ body: TerritoryOffice) throws {
        let insert = try connection.statement(
            "INSERT OR REPLACE INTO body(code, name, closed_by, successor, handed) VALUES(?, ?, ?, ?, ?)")
        try insert.run(body.code, body.name, body.closedBy, body.successor, body.handed)
    }

    /// Stores the last record that a closed body has passed on. Nil: the body has passed on all records.
    func setHanded(_ anchor: Int64?, of territory: String) throws {
        let update = try connection.statement("UPDATE body SET handed = ? WHERE code = ?")
        try update.run(anchor, territory)
    }

    /// Makes a closed body pass on a record that has arrived after the closure.
    func handAgain(_ anchor: Int64, of territory: String) throws {
        let update = try connection.statement("UPDATE body SET handed = min(IFNULL(handed, ?1), ?1) WHERE code = ?2")
        try update.run(anchor - 1, territory)
    }

    func save(_ cap: BandwidthCap, of territory: String) throws {
        let insert = try connection.statement(
            "INSERT OR REPLACE INTO line_cap(territory, rate, open_from, open_to) VALUES(?, ?, ?, ?)")
        try insert.run(territory, Int64(cap.bytesPerSecond), Int64(cap.from), Int64(cap.to))
    }
}
