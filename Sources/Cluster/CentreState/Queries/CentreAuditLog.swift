package import Accounts
import Law
package import Records
package import Storage
import StoreBase

/// Reads the audit log entries of all logs at the centre: who did what, to which subject.
package struct CentreAuditLog {
    let store: CentreStore

    package struct Row: Sendable {
        package var at: LogAddress
        package var author: CentreStore.AuthorLine?
        package var stamp: Stamp
        package var officer: String
        package var action: String
        package var subjects: [UInt64]
        /// Raft index at which the answer was read. 0 if there was no answer.
        package var position: UInt64
        /// Basis, purpose and search terms. Empty if their block cannot be opened.
        package var opened: [Write]
        /// True if basis and purpose were destroyed with the data of a person.
        package var isDestroyed = false
        /// True if the block with basis and purpose does not open, although no act has closed it.
        package var isUnread = false
        /// Act behind a decision, a change of a body, or a transfer of a record. Nil for other entries.
        package var act: Decision.Act?
        /// Entry of the Raft log that a recovery has left out, with the reason. Nil for other entries.
        package var leftOut: String?
        /// Entry of an administrative operation. Nil for other entries.
        package var control: ControlEntry?
    }

    /// Part of the journal that a search reads.
    package struct Part: Hashable, Sendable {
        /// Times of the entries, in Unix milliseconds. `to` is not included.
        package var from: UInt64
        package var to: UInt64
        /// Only the log of this territory, and what the centre did for its officers. Nil for all logs.
        package var territory: String?

        package init(from: UInt64 = 0, to: UInt64 = .max, territory: String? = nil) {
            self.from = from
            self.to = to
            self.territory = territory
        }

        var firstStamp: Int64 { Self.stamp(from) }
        /// Stamp after the last one.
        var endStamp: Int64 { Self.stamp(to) }

        private static func stamp(_ milliseconds: UInt64) -> Int64 {
            Int64(clamping: Stamp(milliseconds: min(milliseconds, 1 << 47)).bits)
        }
    }

    /// Returns the latest matching rows, the oldest of them first.
    ///
    /// - Parameter isWanted: condition on values that an entry holds in sealed form.
    package func rows(
        officer: String? = nil, action: String? = nil, subjects: [SubjectNumber]? = nil, in part: Part = Part(),
        limit: Int, _ isWanted: (Row) -> Bool = { _ in true }
    ) throws(StorageError) -> [Row] {
        try store.file.read { connection in
            let authors = try part.territory.map { try Self.authors(of: [$0], connection) }
            var found: [LogAddress: Row] = [:]
            // Entries can name several of the subjects, and are listed once.
            for (subject, end) in try Self.numbers(of: subjects, connection) {
                var left = limit
                func take(_ at: LogAddress, _ name: AuditedOfficer) throws -> Bool {
                    let isOfTerritory = authors?.contains(at.author) ?? true || name.territory == part.territory
                    guard isOfTerritory, officer.map(name.matches) ?? true else { return true }
                    let row = try row(at, connection)
                    guard isWanted(row) else { return true }
                    found[at] = row
                    left -= 1
                    return left > 0
                }
                guard let subject else {
                    try visit(officer: officer, action: action, in: part, connection, take)
                    continue
                }
                let select = try connection.statement(Self.entriesAboutSubject)
                select.bind(action, part.firstStamp, min(part.endStamp, end), Int64(subject.number))
                _ = try Self.visit(select, take)
            }
            return found.values.sorted { ($0.stamp, $0.at) < ($1.stamp, $1.at) }.suffix(limit)
        }
    }

    /// Receives an entry and its officer, and returns true to continue.
    typealias Visitor = (LogAddress, AuditedOfficer) throws -> Bool

    /// Visits the entries of an action and a period, the latest first. The visitor checks officer and territory, which
    /// only narrow the search.
    func visit(
        officer: String? = nil, action: String?, in part: Part = Part(), _ connection: Connection, _ visitor: Visitor
    ) throws {
        let condition = action == Self.namingActs ? Self.isOrder : Self.isOfAction
        let terms = Self.terms(officer: officer, action: action, territory: part.territory)
        if try visitIndexed(terms, where: condition, action: action, in: part, connection, visitor) { return }
        let select = try connection.statement(
            """
            SELECT at, officer FROM journal WHERE \(condition) AND stamp >= ?2 AND stamp < ?3
            ORDER BY stamp DESC, at DESC
            """)
        select.bind(action, part.firstStamp, part.endStamp)
        _ = try Self.visit(select, visitor)
    }

    /// Returns false, without a visit, if the index cannot serve the search.
    ///
    /// - Parameter condition: SQL on a row of `journal`, in which `?1` is the action.
    private func visitIndexed(
        _ terms: [[AuditTerm]], where condition: String, action: String?, in part: Part, _ connection: Connection,
        _ visitor: Visitor
    ) throws -> Bool {
        let end = (stamp: part.endStamp, at: Int64(0))
        guard var cursor = try AuditCursor(terms, from: part.firstStamp, before: end, store.blind, connection) else {
            return false
        }
        let select = try connection.statement("SELECT at, officer FROM journal WHERE \(condition) AND at = ?2")
        while let position = try cursor.next() {
            select.bind(action, position.at)
            guard try Self.visit(select, visitor) else { break }
        }
        return true
    }

    /// Returns false if the visitor has ended the search.
    private static func visit(_ select: Statement, _ visitor: Visitor) throws -> Bool {
        defer { select.reset() }
        while try select.next() {
            guard try visitor(LogAddress(packed: select.integer(0)), AuditedOfficer(select.text(1))) else {
                return false
            }
        }
        return true
    }

    private static func terms(officer: String?, action: String?, territory: String?) -> [[AuditTerm]] {
        var groups: [[AuditTerm]] = []
        if let officer {
            groups.append(AuditedOfficer.officers(matching: officer).map(AuditTerm.officer))
        }
        if let action { groups.append([action == namingActs ? .order : .action(action)]) }
        if let territory { groups.append([.territory(territory)]) }
        return groups
    }

    /// Returns the numbers under which the journal has these subjects, each with the stamp before which it counts. An
    /// officer who read a person before a `PersonDerivation` saw all cards that the number had then.
    ///
    /// - Returns: nil in place of a number if entries about nobody are wanted, too.
    private static func numbers(
        of subjects: [SubjectNumber]?, _ connection: Connection
    ) throws -> [(subject: SubjectNumber?, end: Int64)] {
        guard let subjects else { return [(nil, .max)] }
        var counters = CentreCounters(connection: connection)
        let since = try counters.value(CentreCounters.personsSince)
        var numbers: [(subject: SubjectNumber?, end: Int64)] = subjects.map { ($0, .max) }
        guard since > 0 else { return numbers }
        let end = Part(to: UInt64(since) + 1).endStamp
        let select = try connection.statement("SELECT number FROM earlier WHERE subject = ? ORDER BY number")
        var earlier: Set<SubjectNumber> = []
        for subject in subjects {
            select.bind(Int64(subject.number))
            while try select.next() { earlier.insert(SubjectNumber(UInt64(select.integer(0)))) }
        }
        numbers += earlier.subtracting(subjects).sorted().map { ($0, end) }
        return numbers
    }

    /// Stands for an action in a search for acts that name a person. Stored entries can have them.
    package static let namingActs = "act.naming"
    /// First word of the action of an operation that was committed, but refused when it was applied. The attempted
    /// action follows.
    package static let refusedActs = "act.refused"
    private static let isOrder = """
        ?1 IS NOT NULL AND (+at IN (SELECT at FROM decision) OR action = 'record.transferred'
            OR action LIKE 'territory.%' OR action LIKE '\(refusedActs) %')
        """
    private static let isOfAction = """
        (?1 IS NULL OR action = ?1 OR (?1 LIKE 'hold.%' OR ?1 = '\(refusedActs)') AND instr(action, ?1 || ' ') = 1)
        """
    /// The signs before `stamp` keep SQLite from the index of all entries: a subject has few.
    private static let entriesAboutSubject = """
        SELECT at, officer FROM journal
        WHERE \(isOfAction) AND +stamp >= ?2 AND +stamp < ?3
            AND at IN (SELECT at FROM journal_subject WHERE subject = ?4) ORDER BY +stamp DESC, at DESC
        """

    private static func authors(of territories: Set<String>, _ connection: Connection) throws -> Set<AuthorNumber> {
        Set(try CentreAuthor.all(connection).values.filter { territories.contains($0.territory) }.map(\.number))
    }

    // MARK: Looks

    /// Returns true if a search of this officer for persons has found one of these subjects since a moment.
    ///
    /// - Parameter officer: name in the journal, without a territory.
    package func hasFound(
        _ subjects: [SubjectNumber], by officer: String, since milliseconds: UInt64
    ) throws(StorageError) -> Bool {
        try store.file.read { connection in
            // Only the centre searches for persons. A territory's log proves nothing here.
            let select = try connection.statement(
                """
                SELECT journal.officer FROM journal_subject JOIN journal ON journal.at = journal_subject.at
                WHERE journal_subject.subject = ?1 AND journal_subject.at >> 40 = ?2 AND journal.action = 'person.find'
                    AND journal.stamp >= ?3
                """)
            defer { select.reset() }
            for subject in subjects {
                select.bind(
                    Int64(subject.number), Int64(AuthorNumber.centre.number), Part(from: milliseconds).firstStamp)
                while try select.next() {
                    if AuditedOfficer(select.text(0)).officer == officer { return true }
                }
            }
            return false
        }
    }

    /// Returns the records whose confirmations a supervisor has ever taken back.
    package func reopenedRecords() throws(StorageError) -> Set<Serial> {
        try store.file.read { connection in
            let reading = CentreReading(store: store, connection: connection)
            var records: Set<Serial> = []
            try visit(action: "hold.reopen", connection) { at, _ in
                guard at.author == .centre, case .access(let access) = try reading.entry(at).body else { return true }
                if case .reopen(let record)? = HoldAct(access) { records.insert(record) }
                return true
            }
            return records
        }
    }

    /// Returns the officer who issued the join token with this hash; nil if it was issued before this moment.
    package func issuer(ofToken hash: [UInt8], since milliseconds: UInt64) throws(StorageError) -> String? {
        try store.file.read { connection -> String? in
            let reading = CentreReading(store: store, connection: connection)
            var issuer: String?
            try visit(action: "token.issued", in: Part(from: milliseconds), connection) { at, _ in
                guard at.author == .centre, case .control(let control) = try reading.entry(at).body,
                    case .tokenIssued(let held, _, _, _, let officer) = control, held == hash
                else { return true }
                issuer = officer
                return false
            }
            return issuer
        }
    }

    /// Returns the provisional numbers of these records, and all territories that ever held one of them.
    package func knownAtTerritories(
        _ anchors: [Int64]
    ) throws(StorageError) -> (numbers: Set<String>, territories: Set<String>) {
        try store.file.read { connection in
            var numbers: Set<String> = []
            var territories: Set<String> = []
            let reading = CentreReading(store: store, connection: connection)
            let holding = try connection.statement("SELECT territory FROM holding WHERE record = ?")
            for anchor in anchors {
                for entry in try CentreStore.entries(of: anchor, reading) where entry.opens {
                    guard let author = try CentreStore.line(of: entry.at.author, connection) else { continue }
                    territories.insert(author.territory)
                    numbers.insert(
                        ProvisionalNumber(
                            territory: author.territory, kind: entry.kind, number: entry.number, seat: author.seat
                        ).text)
                }
                holding.bind(anchor)
                while try holding.next() { territories.insert(holding.text(0)) }
            }
            return (numbers, territories)
        }
    }

    /// Returns the latest reads of records by officers of territories, in no order.
    ///
    /// - Parameter numbers: provisional numbers of the records. They only narrow the search, so `isWanted` checks them.
    package func looks(
        of numbers: Set<String>, at territories: Set<String>, officer: String?, action: String?,
        in part: Part = Part(), limit: Int, _ isWanted: (Row) -> Bool
    ) throws(StorageError) -> [Row] {
        try store.file.read { connection in
            let searched = part.territory.map { territories.intersection([$0]) } ?? territories
            let authors = try Self.authors(of: searched, connection).subtracting([.centre])
            let actions = AuditedReadCounts.recordActions.map { "action LIKE '\($0)%'" }.joined(separator: " OR ")
            let condition = "\(Self.isOfAction) AND (\(actions))"
            var found: [Row] = []
            var left = limit
            func take(_ at: LogAddress, _ name: AuditedOfficer) throws -> Bool {
                guard left > 0 else { return false }
                guard authors.contains(at.author), officer.map(name.matches) ?? true else { return true }
                let row = try row(at, connection)
                guard isWanted(row) else { return true }
                found.append(row)
                left -= 1
                return left > 0
            }
            let terms = numbers.map(AuditTerm.record) + [.unindexedNotes, .unindexedSearch]
            if try visitIndexed([terms], where: condition, action: action, in: part, connection, take) { return found }
            let select = try connection.statement(
                """
                SELECT at, officer FROM journal
                WHERE \(condition) AND at BETWEEN ?2 AND ?3 AND stamp >= ?4 AND stamp < ?5 ORDER BY at DESC
                """)
            for author in authors {
                select.bind(
                    action, LogAddress(author: author, index: 0).packed,
                    LogAddress(author: author, index: (1 << 40) - 1).packed, part.firstStamp, part.endStamp)
                left = limit
                _ = try Self.visit(select, take)
            }
            return found
        }
    }

    /// Returns the row of one entry.
    package func row(at: LogAddress) throws(StorageError) -> Row {
        try store.file.read { try row(at, $0) }
    }

    private func row(_ at: LogAddress, _ connection: Connection) throws -> Row {
        let reading = CentreReading(store: store, connection: connection)
        let entry = try reading.entry(at)
        var row = Row(
            at: at, author: try CentreStore.line(of: at.author, connection), stamp: entry.stamp, officer: "",
            action: "",
            subjects: [], position: 0, opened: [], act: nil)
        switch entry.body {
        case .access(var access):
            if let terms = access.terms, try CentreErasures.isErased(terms, by: at.author, connection) {
                access.terms = nil
            }
            if let block = access.block, try CentreErasures.isErased(block, by: at.author, connection) {
                (access.block, row.isDestroyed) = (nil, true)
            }
            row.officer = access.officer
            row.action = access.action
            if at.author == .centre, access.isAct {
                let stored = try connection.row("SELECT action FROM journal WHERE at = ?", at.packed) { $0.text(0) }
                row.action = stored ?? access.action
            }
            row.subjects = access.subjects
            row.position = access.position
            let salt = try reading.salt(of: at)
            row.opened = store.opening.open(access, at: at, salt: salt) ?? []
            access.terms = nil
            row.isUnread = !store.opening.unopened(in: access, at: at, salt: salt).isEmpty
        case .control, .document:
            if case .control(let control) = entry.body { row.control = control }
            switch entry.body {
            case .control(.decision(let decision)): row.act = decision.act
            case .control(.territory(let act)): row.act = act.act
            case .control(.transferred(let transfer)): row.act = transfer.act
            case .control(.member(MemberAction.entryLeftOut, let index, let what, let reason, _)):
                row.leftOut = "entry \(index) (\(what)): \(reason)"
            default: break
            }
            let select = try connection.statement("SELECT officer, action FROM journal WHERE at = ?")
            select.bind(at.packed)
            if try select.next() { (row.officer, row.action) = (select.text(0), select.text(1)) }
            select.reset()
        }
        return row
    }
}
