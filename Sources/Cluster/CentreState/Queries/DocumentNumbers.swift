import Records
import Storage

/// Finds documents at the centre by the numbers on papers: the present ones, and those that a document had before it
/// was moved to another log or got another confirmed number.
struct DocumentNumbers {
    let connection: Connection

    /// Returns the record that contains the document with this number. The present numbers come first.
    func anchor(of text: String) throws -> Int64? {
        try presentAnchor(of: text) ?? formerAnchors(of: text).first
    }

    private func presentAnchor(of text: String) throws -> Int64? {
        if let confirmed = ConfirmedNumber(text) {
            return try connection.row("SELECT record FROM confirmed WHERE number = ?", confirmed.number.packed) {
                $0.integer(0)
            }
        }
        guard let number = ProvisionalNumber(text) else { return nil }
        // A plain JOIN would read all provisional numbers.
        let select = try connection.statement(
            """
            SELECT provisional.record FROM author CROSS JOIN provisional ON provisional.author = author.number
            WHERE author.territory = ? AND author.seat = ? AND provisional.kind = ? AND provisional.year = ?
                AND provisional.serial = ?
            """)
        select.bind(
            number.territory, Int64(number.seat), number.kind, Int64(number.number.year), Int64(number.number.serial))
        defer { select.reset() }
        return try select.next() ? select.integer(0) : nil
    }

    func confirmedNumber(of anchor: Int64) throws -> Serial? {
        return try connection.row("SELECT year << 32 | serial FROM record WHERE at = ?", anchor) {
            Serial(packed: $0.integer(0))
        }
    }

    /// Returns the records with a document that had this number before.
    func formerAnchors(of text: String) throws -> [Int64] {
        try former(text).map(\.anchor).reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
    }

    private func former(_ text: String) throws -> [(anchor: Int64, at: LogAddress)] {
        guard let number = ConfirmedNumber(text)?.text ?? ProvisionalNumber(text)?.text else { return [] }
        return try connection.rows("SELECT record, at FROM former_number WHERE number = ? ORDER BY at", number) {
            ($0.integer(0), LogAddress(packed: $0.integer(1)))
        }
    }

    /// Returns the numbers that documents of a record had before.
    func formerNumbers(of anchor: Int64) throws -> [String] {
        return try connection.rows("SELECT number FROM former_number WHERE record = ? ORDER BY at, number", anchor) {
            $0.text(0)
        }
    }

    /// Returns the address of the document with this number.
    func address(of text: String, in reading: CentreReading) throws -> LogAddress? {
        guard let anchor = try presentAnchor(of: text) else { return try former(text).first?.at }
        if let confirmed = ConfirmedNumber(text) {
            let select = try connection.statement(
                "SELECT at FROM amendment WHERE record = ? AND year = ? AND serial = ?")
            select.bind(anchor, Int64(confirmed.number.year), Int64(confirmed.number.serial))
            defer { select.reset() }
            return LogAddress(packed: try select.next() ? select.integer(0) : anchor)
        }
        guard let number = ProvisionalNumber(text) else { return nil }
        return try CentreStore.entries(of: anchor, reading).first { entry in
            let author = try CentreStore.line(of: entry.at.author, connection)
            return entry.kind == number.kind && entry.number == number.number
                && author?.territory == number.territory && author?.seat == number.seat
        }?.at
    }

    /// Returns the address of a lost document for which a confirmed number is reserved.
    func lostDocument(with text: String) throws -> LogAddress? {
        guard let confirmed = ConfirmedNumber(text) else { return nil }
        return try connection.row("SELECT at FROM told WHERE number = ? ORDER BY at LIMIT 1", confirmed.number.packed) {
            LogAddress(packed: $0.integer(0))
        }
    }

    /// Counts the confirmed numbers that are reserved for lost documents of these authors.
    func lostDocuments(of authors: Set<AuthorNumber>) throws -> UInt64 {
        let select = try connection.statement(
            """
            SELECT count(*) FROM told WHERE at >= ? AND at < ?
                AND NOT EXISTS(SELECT 1 FROM confirmed WHERE confirmed.number = told.number)
            """)
        return try authors.sorted().reduce(0) { count, author in
            let first = LogAddress(author: author, index: 0).packed
            select.bind(first, first + 1 << 40)
            defer { select.reset() }
            return try select.next() ? count + UInt64(select.integer(0)) : count
        }
    }
}
