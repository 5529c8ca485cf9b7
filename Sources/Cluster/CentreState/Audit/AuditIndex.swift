import Law
import Records
import Storage
import StoreBase
import Vault
import Wire

/// Writes the index of the audit log. Its rows are replicated state, so a change of the terms needs a migration with a
/// new backfill.
struct AuditIndex: ApplyComponent {
    let apply: CentreApply

    /// Counter with the address up to which entries are indexed; `Int64.max` after the backfill.
    static let progress = "audit indexed"
    /// Greatest number of terms for one block. A territory names up to 500 records in one entry.
    private static let maxTerms = 2_000

    /// `audit_block` lists the tokens of each encrypted block, so that they can be deleted without its key.
    /// `audit_count.place` is empty for a name that means the same officer in all logs.
    static let tables = """
        CREATE TABLE audit_term(
            token INTEGER NOT NULL, stamp INTEGER NOT NULL, at INTEGER NOT NULL,
            PRIMARY KEY(token, stamp, at)) WITHOUT ROWID;
        CREATE TABLE audit_block(
            at INTEGER NOT NULL, leaf INTEGER NOT NULL, tokens BLOB NOT NULL, PRIMARY KEY(at, leaf)) WITHOUT ROWID;
        CREATE TABLE audit_count(
            day INTEGER NOT NULL, officer TEXT NOT NULL, place TEXT NOT NULL, reads INTEGER NOT NULL,
            PRIMARY KEY(day, officer, place)) WITHOUT ROWID;
        """

    /// Row of the table `journal`.
    struct Line {
        var at: LogAddress
        var stamp: Int64
        var officer: String
        var action: String
    }

    /// Returns true if the index covers the whole audit log. Until then, queries scan the log.
    static func isComplete(_ connection: Connection) throws -> Bool {
        var counters = CentreCounters(connection: connection)
        return try counters.value(progress) == .max
    }

    /// Indexes a new entry, unless the backfill has yet to reach its address.
    func add(_ line: Line, _ body: Entry.Body) throws {
        if try covers(line.at) { try index(line, body) }
    }

    /// Replaces the terms of a new entry's action by those that the backfill would write for `action`.
    func changeAction(of line: Line, to action: String) throws {
        guard try covers(line.at) else { return }
        let delete = try connection.statement("DELETE FROM audit_term WHERE token = ? AND stamp = ? AND at = ?")
        for term in Self.terms(ofDetailedAction: line.action) {
            try delete.run(term.token(store.blind), line.stamp, line.at.packed)
        }
        try insert(Self.terms(ofDetailedAction: action), line)
    }

    /// Returns terms for the whole action and for its first word.
    private static func terms(ofDetailedAction action: String) -> [AuditTerm] {
        [.action(action), .action(String(action.prefix { $0 != " " }))]
    }

    /// Deletes the tokens of a block that is being destroyed.
    func delete(_ block: SealedBlock, at: LogAddress) throws {
        guard try covers(at) else { return }
        let lists: [[UInt8]] = try connection.rows(
            "DELETE FROM audit_block WHERE at = ? AND leaf = ? RETURNING tokens", at.packed,
            Int64(bitPattern: block.leaf)
        ) { $0.bytes(0) }
        guard let bytes = lists.first else { return }
        let delete = try connection.statement(
            "DELETE FROM audit_term WHERE token = ?1 AND stamp = (SELECT stamp FROM journal WHERE at = ?2) AND at = ?2")
        for start in stride(from: 0, to: bytes.count, by: 8) {
            try delete.run(bytes[start...].prefix(8).reduce(Int64(0)) { $0 << 8 | Int64($1) }, at.packed)
        }
    }

    private func covers(_ at: LogAddress) throws -> Bool { try at.packed <= apply.counters.value(Self.progress) }

    /// - Parameter body: nil if the entry cannot be decoded.
    func index(_ line: Line, _ body: Entry.Body?) throws {
        let name = AuditedOfficer(line.officer)
        let place = apply.authors[line.at.author]?.territory ?? ""
        var terms: [AuditTerm] = [.officer(name.officer), .action(line.action), .territory(place)]
        if let territory = name.territory { terms.append(.territory(territory)) }
        if line.action.hasPrefix(CentreOutbox.collection) { terms.append(.collection) }
        if line.action.hasPrefix(CentreAuditLog.refusedActs + " ") {
            terms += Self.terms(ofDetailedAction: line.action)
        }
        switch body {
        case .access(let access):
            // The action continues with a card's number, and an auditor asks for the decisions about all cards.
            if HoldAct(access) != nil { terms += Self.terms(ofDetailedAction: line.action) }
            if line.action == "record.transferred" || line.action.hasPrefix("territory.") { terms.append(.order) }
            if line.at.author == .centre, AccessEntry.standingActions.contains(line.action) {
                terms += access.subjects.map { .standing(action: line.action, subject: $0) }
            }
            try indexBlocks(of: access, line)
        case .control, .document: terms.append(.order)
        case nil: terms += [.order, .unindexedNotes, .unindexedSearch]
        }
        try insert(terms, line)
        guard AuditedReadCounts.actions.contains(line.action) else { return }
        let person = name.person(in: place)
        let day = Day(milliseconds: Stamp(bits: UInt64(bitPattern: line.stamp)).milliseconds)
        let count = try connection.statement(
            """
            INSERT INTO audit_count(day, officer, place, reads) VALUES(?, ?, ?, 1)
            ON CONFLICT(day, officer, place) DO UPDATE SET reads = reads + 1
            """)
        try count.run(Int64(day.number), person.officer, person.territory ?? "")
    }

    private func indexBlocks(of access: AccessEntry, _ line: Line) throws {
        let at = line.at
        let namesRecords =
            at.author != .centre && AuditedReadCounts.recordActions.contains(where: access.action.hasPrefix)
        let salt = try apply.reading.salt(of: at)
        var (notes, search) = (access, access)
        (notes.terms, search.block) = (nil, nil)
        var byLeaf: [UInt64: [AuditTerm]] = [:]
        // Voters delete a destroyed block's key at different times, so the key's presence must not decide.
        if let block = access.block, try !CentreErasures.isErased(block, by: at.author, connection) {
            let terms = store.opening.open(notes, at: at, salt: salt)
                .flatMap { Self.terms(ofNotes: $0, namesRecords: namesRecords) }
            byLeaf[block.leaf] = Self.bounded(terms) ?? [.unindexedNotes]
        }
        if let block = access.terms, namesRecords || at.author == .centre && access.subjects.isEmpty,
            try !CentreErasures.isErased(block, by: at.author, connection)
        {
            // Territories normally write record numbers into the first block.
            let texts = namesRecords ? nil : store.opening.open(search, at: at, salt: salt)?.texts
            let terms = texts?.flatMap { AuditedPersonMatcher.indexTerms(ofSearch: $0, store.blind) }
            byLeaf[block.leaf, default: []] += Self.bounded(terms) ?? [.unindexedSearch]
        }
        for (leaf, terms) in byLeaf.sorted(by: { $0.key < $1.key }) where !terms.isEmpty {
            let bytes = try insert(terms, line).flatMap { bigEndianBytes(UInt64(bitPattern: $0)) }
            try connection.statement("INSERT INTO audit_block(at, leaf, tokens) VALUES(?, ?, ?)")
                .run(at.packed, Int64(bitPattern: leaf), bytes)
        }
    }

    private static func terms(ofNotes notes: [Write], namesRecords: Bool) -> [AuditTerm]? {
        var terms: [AuditTerm] = []
        for text in notes.texts {
            guard let found = PersonMarks.indexTerms(of: text, limit: maxTerms) else { return nil }
            terms += found.map(AuditTerm.reason)
        }
        guard namesRecords else { return terms }
        let numbers = notes.filter { $0.field == AuditedReadCounts.termsField }.texts.flatMap {
            $0.split(separator: " ")
        }
        return terms + numbers.map { .record(String($0)) }
    }

    private static func bounded(_ terms: [AuditTerm]?) -> [AuditTerm]? {
        terms.flatMap { $0.count <= maxTerms ? $0 : nil }
    }

    /// Returns the inserted tokens, ascending.
    @discardableResult
    private func insert(_ terms: [AuditTerm], _ line: Line) throws -> [Int64] {
        let tokens = Set(terms.map { $0.token(store.blind) }).sorted()
        let insert = try connection.statement("INSERT OR IGNORE INTO audit_term(token, stamp, at) VALUES(?, ?, ?)")
        for token in tokens { try insert.run(token, line.stamp, line.at.packed) }
        return tokens
    }
}

extension [Write] {
    /// Values that are texts.
    var texts: [String] {
        compactMap { write in
            if case .text(let text)? = write.value { text } else { nil }
        }
    }
}
