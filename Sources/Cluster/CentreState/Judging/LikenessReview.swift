package import Accounts
package import Law
package import Records
import Roles
package import Storage

/// A transaction's changes that affect similarity matching: the derived scopes, and the table if it was loaded.
struct LikenessChanges {
    var touched: Set<AccountScope> = []
    /// Records that were joined to others, or that open no such account any more.
    var gone: Set<Int64> = []
    var table: LikenessTable?
}

/// Proposes pairs of records that may describe one unnamed person, and stores what officials decide about them.
struct LikenessReview: ApplyComponent {
    let apply: CentreApply

    /// Compares records whose accounts were derived in this transaction. An open record is compared with the open
    /// records of other kinds. A record whose accounts have ended leaves the table and the list of pairs.
    func compareTouched() throws {
        guard !apply.likeness.touched.isEmpty || !apply.likeness.gone.isEmpty else { return }
        var table = try takeTable()
        let select = try connection.statement(
            """
            SELECT DISTINCT record, (SELECT COUNT(*) FROM account
                WHERE account.type = ?1 AND account.scope = ?2 AND is_ended = 0)
            FROM account_event WHERE type = ?1 AND scope = ?2 AND effect = ?3 ORDER BY record
            """)
        for anchor in apply.likeness.gone.sorted() {
            table.remove(anchor)
            try forget(anchor, except: [])
        }
        apply.likeness.gone = []
        var open: [Int64: Bool] = [:]
        for scope in apply.likeness.touched.sorted() {
            select.bind(scope.type, apply.sealed(scope).key, Int64(AccountEvent.Effect.open.rawValue))
            while try select.next() { open[select.integer(0), default: false] = select.integer(1) > 0 }
        }
        apply.likeness.touched.removeAll()
        for (anchor, isOpen) in open.sorted(by: { $0.key < $1.key }) {
            guard isOpen, let record = try apply.describe(anchor) else {
                table.remove(anchor)
                try forget(anchor, except: [])
                continue
            }
            let traits = LikenessTraits(of: record.values, kind: record.kind.code, rules: table.rules)
            let alike = table.candidates(for: anchor, kind: record.kind.code, traits)
            try forget(anchor, except: Set(alike.map(\.record)))
            for one in alike { try propose(anchor, one) }
            table.insert(anchor, kind: record.kind.code, traits)
        }
        apply.likeness.table = table
    }

    /// Takes the table out of the transaction. If two variables had it, its first change would copy all records.
    private func takeTable() throws -> LikenessTable {
        // The rules of today apply, so a table by older rules is replaced.
        let rules = law.edition(decidingOn: today).likeness
        let isStored = apply.likeness.table == nil
        let held = try apply.likeness.table.take() ?? store.likeness.take()
        // A trial stores no table, and the next transaction would have to decrypt all open records again.
        if let held, apply.isTrial, isStored { store.likeness.keep(held) }
        if let held, held.rules == rules { return held }
        return try store.likenessTable(connection, rules: rules, preparer: apply.preparer)
    }

    /// Notes a record to be compared again, because its accounts follow new rules.
    func noteAgain(_ anchor: Int64) throws {
        let types = law.edition(decidingOn: today).likeness.accounts
        let scopes = try apply.describe(anchor)?.claims.map(\.scope).filter { types.contains($0.type) } ?? []
        apply.likeness.touched.formUnion(scopes)
        if scopes.isEmpty { apply.likeness.gone.insert(anchor) }
    }

    /// Stores a proposed pair. A pair that an official has reviewed keeps its verdict.
    private func propose(_ anchor: Int64, _ candidate: LikenessTable.Candidate) throws {
        let insert = try connection.statement(
            """
            INSERT INTO candidate(first, second, likeness, day) VALUES(?, ?, ?, ?)
            ON CONFLICT(first, second) DO UPDATE SET likeness = excluded.likeness RETURNING day, verdict
            """)
        insert.bind(
            min(anchor, candidate.record), max(anchor, candidate.record), Int64(candidate.likeness), Int64(today.number)
        )
        defer { insert.reset() }
        guard try insert.next(), insert.isNull(1) else { return }
        let day = Day(Int32(insert.integer(0)))
        for record in [anchor, candidate.record] { try scheduleReview(of: record, proposed: day) }
    }

    /// Deletes the pairs of a record that are no longer alike and that no official has reviewed.
    private func forget(_ anchor: Int64, except alike: Set<Int64>) throws {
        let select = try connection.statement(
            "SELECT first, second FROM candidate WHERE (first = ?1 OR second = ?1) AND verdict IS NULL")
        select.bind(anchor)
        var gone: [(Int64, Int64)] = []
        while try select.next() {
            let (first, second) = (select.integer(0), select.integer(1))
            if !alike.contains(first == anchor ? second : first) { gone.append((first, second)) }
        }
        let delete = try connection.statement("DELETE FROM candidate WHERE first = ? AND second = ?")
        for (first, second) in gone {
            try delete.run(first, second)
            noteReview(of: [first, second])
        }
    }

    /// Stores the verdict of an official on a proposed pair. Returns a refusal if there is no such pair.
    func judge(
        _ first: Serial, _ second: Serial, _ verdict: SubjectAct.Verdict, at: LogAddress
    ) throws -> OwnOutcome? {
        let find = try connection.statement("SELECT record FROM confirmed WHERE number = ?")
        var anchors: [Int64] = []
        for number in [first, second] {
            find.bind(number.packed)
            if try find.next() { anchors.append(find.integer(0)) }
            find.reset()
        }
        let update = try connection.statement(
            "UPDATE candidate SET verdict = ?, decided = ? WHERE first = ? AND second = ? RETURNING 1")
        update.bind(verdict.rawValue, at.packed, anchors.min() ?? 0, anchors.max() ?? 0)
        defer { update.reset() }
        guard anchors.count == 2, try update.next() else {
            return .refused(code: "no-candidate", reason: "these two records are not proposed as alike")
        }
        noteReview(of: anchors)
        return nil
    }
}

extension CentreStore {
    /// Begins to read the table of open records as the store is now.
    func beginLikeness() {
        let (law, preparer) = (law, preparer(salts: AuthorSalts()))
        likeness.begin { [self] hasSnapshot throws(StorageError) in
            try file.read { connection in
                // SQLite takes the snapshot with the first query.
                _ = try Self.applied(connection)
                hasSnapshot()
                let rules = law.edition(decidingOn: try Self.day(connection)).likeness
                return try likenessTable(connection, rules: rules, preparer: preparer)
            }
        }
    }

    /// Reads the open records of all kinds that are compared. Their distinguishing marks are sealed on disk, and only
    /// this table in memory has them in clear.
    func likenessTable(
        _ connection: Connection, rules: LikenessRules, preparer: CentrePreparer
    ) throws -> LikenessTable {
        var table = LikenessTable(rules: rules)
        let select = try connection.statement(
            """
            SELECT DISTINCT account_event.record FROM account JOIN account_event
                ON account_event.type = account.type AND account_event.scope = account.scope
                    AND account_event.effect = ?
            WHERE account.type = ? AND account.is_ended = 0
            """)
        var anchors: Set<Int64> = []
        for type in rules.accounts.sorted() {
            select.bind(Int64(AccountEvent.Effect.open.rawValue), type)
            while try select.next() { anchors.insert(select.integer(0)) }
        }
        let reading = CentreReading(store: self, connection: connection)
        for anchor in anchors.sorted() {
            guard let record = try reading.record(anchor), let described = preparer.describe(record) else { continue }
            let traits = LikenessTraits(of: described.values, kind: described.kind.code, rules: rules)
            table.insert(anchor, kind: described.kind.code, traits)
        }
        return table
    }

    /// Two records that may describe one person.
    package struct CandidatePair: Hashable, Sendable {
        package var kinds: [String]
        package var numbers: [Serial]
        /// Likeness in percent.
        package var likeness: Int
        package var day: Day
        package var verdict: SubjectAct.Verdict?
        /// Likeness and the addresses of both records.
        package var sortKey: [Int64] = []
    }

    /// Returns the pairs that were not rejected, the most alike first.
    ///
    /// - Parameter number: record whose pairs are returned. Nil for the pairs of all records.
    package func candidates(of number: Serial?, after key: [Int64]? = nil, limit: Int) throws(StorageError)
        -> [CandidatePair]
    {
        try file.read { connection in
            var anchor: Int64?
            if let number {
                let record = try connection.statement("SELECT record FROM confirmed WHERE number = ?")
                record.bind(number.packed)
                defer { record.reset() }
                guard try record.next() else { return [] }
                anchor = record.integer(0)
            }
            let ofRecord = anchor == nil ? "" : "AND (first = ?1 OR second = ?1)"
            // The few pairs of one record are found by its anchor, and then sorted.
            let likeness = anchor == nil ? "likeness" : "+likeness"
            // The inner query chooses the pairs, so that only their records are read.
            let rows = try connection.statement(
                """
                SELECT one.kind, one.year, one.serial, other.kind, other.year, other.serial,
                    pair.likeness, pair.day, pair.verdict, pair.first, pair.second
                FROM (SELECT * FROM candidate
                        WHERE (verdict IS NULL OR verdict <> ?3) \(ofRecord)
                            AND \(likeness) <= ?4 AND (+likeness < ?4 OR (first, second) > (?5, ?6))
                        ORDER BY \(likeness) DESC, first, second LIMIT ?2) AS pair
                    CROSS JOIN record AS one ON one.at = pair.first CROSS JOIN record AS other ON other.at = pair.second
                ORDER BY pair.likeness DESC, pair.first, pair.second
                """)
            let key = key ?? [.max, 0, 0]
            rows.bind(anchor, Int64(limit), SubjectAct.Verdict.rejected.rawValue, key[0], key[1], key[2])
            var found: [CandidatePair] = []
            while try rows.next() {
                func serial(_ column: Int32) -> Serial {
                    Serial(year: UInt16(rows.integer(column)), serial: UInt32(rows.integer(column + 1)))
                }
                found.append(
                    CandidatePair(
                        kinds: [rows.text(0), rows.text(3)], numbers: [serial(1), serial(4)],
                        likeness: Int(rows.integer(6)), day: Day(Int32(rows.integer(7))),
                        verdict: rows.isNull(8) ? nil : SubjectAct.Verdict(rawValue: rows.text(8)),
                        sortKey: [rows.integer(6), rows.integer(9), rows.integer(10)]))
            }
            return found
        }
    }
}
