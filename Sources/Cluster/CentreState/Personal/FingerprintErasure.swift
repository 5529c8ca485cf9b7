import Accounts
import Law
import Records
import Roles
package import Storage
import StoreBase
import Synchronization
import Vault
import Wire

/// Deletes the fingerprints of persons whose data was destroyed: the keyed hashes of their cards' values.
///
/// Fingerprints identify cards that were registered before the order but arrive after it. A node acknowledges a
/// destruction in its own log, so no such card remains once every active seat has acknowledged. Until then, the
/// restriction case has rows in `due` that never become due. Their paths name the subjects of the destroyed records.
struct FingerprintErasure: ApplyComponent {
    let apply: CentreApply

    private var rows: SubjectRows { apply.subjectRows(in: .present) }

    /// Condition on the rows of `due` that stand for kept fingerprints.
    static let isKept = "day = \(UnreadableRecordRetry.never.number) AND code = '\(DeferredWork.fingerprints.rawValue)'"
    /// Subjects of a person to which each other one is bound. The cards of one of them can be cancelled later.
    private static let boundMost = 8

    // MARK: Waiting

    /// Notes that a destruction has left fingerprints.
    ///
    /// - Parameter former: subjects that the records described before the act.
    func note(_ matter: UInt32, former: Set<SubjectNumber> = []) throws {
        let path = former.sorted().map { String($0.number) }.joined(separator: " ")
        try DueRows(statements: statements).insert(
            PendingRuleChecks.Key(anchor: Int64(matter), code: DeferredWork.fingerprints.rawValue, path: path),
            on: UnreadableRecordRetry.never)
        try schedule([matter])
    }

    /// Schedules the deletions that wait for nothing any more. Call this when a seat may have ended.
    func scheduleAll() throws {
        try schedule(
            try connection.rows("SELECT DISTINCT record FROM due WHERE \(Self.isKept)") { UInt32($0.integer(0)) })
    }

    private func schedule(_ matters: [UInt32]) throws {
        for matter in try delivered(matters) { try apply.deferredTasks.put(off: .fingerprints, on: Int64(matter)) }
    }

    /// Returns the matters of which no late card can arrive or wait to be compared.
    private func delivered(_ matters: [UInt32]) throws -> [UInt32] {
        guard !matters.isEmpty, law.persons == .present, try apply.counters.value(CentreCounters.unreadActs) == 0,
            try !apply.deferredTasks.waits(.arrived)
        else { return [] }
        let seats = try CentreSeats(connection: connection).all()
        return try matters.filter { try CentreErasures.confirmations(of: $0, among: seats, connection).awaited.isEmpty }
    }

    // MARK: Deleting

    /// Deletes the fingerprints of a matter if every seat in use has delivered its log past the act.
    func deleteIfDelivered(_ number: UInt32) throws {
        let own = "FROM due WHERE \(Self.isKept) AND record = ?"
        let paths = try connection.rows("SELECT path \(own)", Int64(number)) { $0.text(0) }
        guard !paths.isEmpty, let matter = law.nation.personal.matters[number], try delivered([number]) == [number]
        else { return }
        try connection.statement("DELETE \(own)").run(Int64(number))
        let former = paths.flatMap { $0.split(separator: " ") }.compactMap { UInt64($0) }.map { SubjectNumber($0) }
        let (destroyed, others) = try subjects(of: matter)
        let persons = try persons(beside: destroyed)
        let unused = try others.union(former).filter(isUnused)
        try apply.matters().keepingMeanings(in: try scopes(of: matter)) {
            for subject in destroyed.union(unused).sorted() { try erase(subject) }
        }
        try deleteTermsOfLevelThree()
        for members in persons { try keepTogether(members) }
        try apply.personLinker.grouping.settle(persons.flatMap(\.self).sorted(), by: nil)
    }

    /// Returns the subjects that stand for the destroyed persons, and others that can have their fingerprints. Deletes
    /// the rows that tie the latter to the matter.
    private func subjects(
        of matter: PersonalRegister.Matter
    ) throws -> (destroyed: Set<SubjectNumber>, others: Set<SubjectNumber>) {
        func read(_ row: Statement) -> SubjectNumber { SubjectNumber(UInt64(row.integer(0))) }
        var destroyed: Set<SubjectNumber> = []
        var others = try connection.rows(
            "DELETE FROM restricted_person WHERE matter = ? AND subject > 0 RETURNING subject", Int64(matter.number),
            read: read)
        for record in try RestrictionPropagation(apply: apply).records(of: matter) {
            others += try connection.rows("SELECT subject FROM former WHERE record = ?", record.anchor, read: read)
            for (slot, subject) in try apply.parties(of: record.anchor)
            where try rows.place(of: subject)?.matter == Int64(matter.number) {
                destroyed.insert(subject)
                others += try connection.rows(
                    "DELETE FROM document_name WHERE record = ? AND slot = ? RETURNING subject", record.anchor,
                    Int64(slot), read: read)
            }
        }
        return (destroyed, Set(others))
    }

    /// Returns the scopes in which the records of a matter have account events, as the tables name them.
    private func scopes(of matter: PersonalRegister.Matter) throws -> Set<AccountScope> {
        let records = try RestrictionPropagation(apply: apply).records(of: matter).compactMap {
            try apply.describe($0.anchor)
        }
        return Set(records.flatMap(\.claims).map { apply.sealed($0.scope) })
    }

    /// True if only destroyed data have stated what a subject says.
    private func isUnused(_ subject: SubjectNumber) throws -> Bool {
        try !connection.holds(
            """
            SELECT 1 FROM link WHERE subject = ?1
            UNION ALL SELECT 1 FROM document_name WHERE subject = ?1
            UNION ALL SELECT 1 FROM former WHERE subject = ?1 AND NOT \(CentreSchema.isFormerClosed)
            """, Int64(subject.number))
    }

    private func erase(_ subject: SubjectNumber) throws {
        let number = Int64(subject.number)
        let stored = try connection.row(
            "SELECT core, matter, facts FROM subject LEFT JOIN said ON said.subject = number WHERE number = ?", number
        ) { row in
            try Token(row.bytes(0)).map { core in
                StatedSubject(
                    core: core, said: row.isNull(2) ? nil : try rows.said(row.bytes(2)), store.blind,
                    isFound: row.isNull(1))
            }
        }
        let tokens = stored.map { $0.keys + [$0.wideCore(store.blind)].compactMap(\.self) } ?? []
        apply.indexing.deleted += tokens.map { NodeIndex.Term(token: $0, value: subject.number) }
        try connection.statement("UPDATE subject SET core = zeroblob(16) WHERE number = ?").run(number)
        try connection.statement("DELETE FROM said WHERE subject = ?").run(number)
        try connection.statement("DELETE FROM answer WHERE first = ?1 OR second = ?1").run(number)
    }

    // MARK: Persons

    /// Returns the subjects of each stored person that the fingerprints can hold together, also of living ones.
    private func persons(beside destroyed: Set<SubjectNumber>) throws -> [[SubjectNumber]] {
        var finder = PersonFinder(rows)
        let tied = try finder.members(changedBy: destroyed.sorted().compactMap(rows.known)).flatMap(\.self)
        return try Dictionary(grouping: tied) { try rows.place(of: $0)?.person ?? $0 }.sorted { $0.key < $1.key }
            .map(\.value)
    }

    /// Binds the subjects of a person if they would fall apart. Otherwise more persons would be counted, and a search
    /// could miss an entry.
    private func keepTogether(_ members: [SubjectNumber]) throws {
        guard members.count > 1 else { return }
        var finder = PersonFinder(rows)
        let found = try finder.members(changedBy: members.compactMap(rows.known))
        if found.contains(where: { Set($0).isSuperset(of: members) }) { return }
        let insert = try connection.statement(
            "INSERT OR IGNORE INTO answer(first, second, same, at, is_named) VALUES(?, ?, ?, 0, 0)")
        for (place, first) in members.prefix(Self.boundMost).enumerated() {
            for second in members[(place + 1)...] {
                let pair = SubjectBonds.Bond(first, second)
                try insert.run(Int64(pair.first.number), Int64(pair.second.number), PersonDecisions.same)
            }
        }
    }
}

extension CentreApply {
    var fingerprints: FingerprintErasure { FingerprintErasure(apply: self) }
}

extension CentreSchema {
    /// The index leads to subjects and to records. Numbers of subjects are less than this, and anchors are not.
    static let subjectsEnd: UInt64 = 1 << 40

    /// Condition that an act has destroyed the data behind a row of `former`. Slots of a list change with each
    /// correction, so any destruction in the list counts.
    static let isFormerClosed = """
        EXISTS(SELECT 1 FROM closed WHERE closed.record = former.record
            AND (closed.slot = former.slot OR closed.field IS NOT NULL))
        """
}

extension CentreStore {
    /// Returns values of the index without the subjects whose fingerprints are deleted. A crash can leave their rows in
    /// the index of one voter, and all voters must find the same.
    func withoutErased(_ values: [UInt64], _ connection: Connection) throws -> [UInt64] {
        guard !values.isEmpty, hasClosures.withLock({ $0 }) else { return values }
        return try values.filter { value in
            try value >= CentreSchema.subjectsEnd
                || !connection.holds("SELECT 1 FROM subject WHERE number = ? AND core = zeroblob(16)", Int64(value))
        }
    }
}

extension CentreErasures {
    /// Returns the nodes for which the centre keeps the fingerprints of a destroyed matter; nil if these are deleted.
    package func nodesAwaited(forFingerprintsOf matter: UInt32) throws(StorageError) -> [String]? {
        try store.file.read { connection in
            let isKept =
                try connection.holds(
                    "SELECT 1 FROM due WHERE \(FingerprintErasure.isKept) AND record = ?", Int64(matter))
            guard isKept else { return nil }
            let seats = try CentreSeats(connection: connection).all()
            return try Self.confirmations(of: matter, among: seats, connection).awaited.map(\.name)
        }
    }
}
