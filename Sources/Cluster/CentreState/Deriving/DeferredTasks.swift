import Law
import Records
import Storage
import Wire

/// Work that no receipt waits for. Each task is a row of `due`, before the rows of all days on which a grace ends.
///
/// While tasks exist, the leader makes proposals that hold only its time (`Centre.proposeTime`). With each of them the
/// centre does some of the tasks, so the work delays no territory and no official.
enum DeferredWork: String {
    /// Derive the record's accounts again.
    case accounts
    /// Find the persons of all records from this address on (`PersonDerivation`).
    case persons
    /// Take over the decisions of officials about subjects, from this pair on.
    case answers
    /// Note the persons who fell apart, from this number on.
    case divided
    /// Note whose data earlier acts have closed, after this matter (`RestrictionPropagation`).
    case acts
    /// Note the late ones among the cards that arrived before the end of `acts`.
    case arrived
    /// Derive the accounts of the record and of cards that name it again, because its persons have other numbers.
    case moved
    /// Derive all records from this address on (`Derivation`).
    case records
    /// Judge all records from this address on, after all of them were derived.
    case findings
    /// Do the next step of the `InPlaceDerivation`.
    case stale
    /// Judge the next of the records that it has derived.
    case staleFindings = "stale findings"
    /// Delete the tables that were replaced.
    case replaced
    /// Send the record to every holder of the record whose address is in `path`.
    case holders
    /// Derive the record again, because an id in it has got another meaning.
    case names
    /// Pack the downlink of the territory in `path`, from this span on.
    case packing
    /// Read the record again, because the blocks in `path` did not open (`UnreadableRecordRetry`).
    case unread
    /// Delete the fingerprints of this destroyed matter (`FingerprintErasure`).
    case fingerprints
    /// Index the next entries of the audit log (`AuditIndex`).
    case audit
    /// Index the register scopes after the one in `path` (`AccountTerritoryIndex`).
    case places
    /// Index the next records (`RecordTermIndex`).
    case recordTerms = "record terms"
    /// Validate the corrected records from this address on.
    case corrected
    /// Hold or release the cards of the senders in `path`, those of the first one from this address on (`SenderHolds`).
    case senders
    /// Judge the record by the test whose code and field are in `path`.
    case test

    /// Work whose `record` is a position in a walk over a table, and not the record that the work is about.
    static let walks: [DeferredWork] = [
        .persons, .answers, .divided, .acts, .records, .findings, .packing, .corrected, .senders,
    ]

    static let day = Day(0)
    /// Tasks done with one proposal.
    static let taskLimit = 200
}

/// Stores and does deferred work.
struct DeferredTasks: ApplyComponent {
    let apply: CentreApply

    private var rows: DueRows { DueRows(statements: statements) }

    func put(off work: DeferredWork, on anchor: Int64, _ path: String = "") throws {
        try rows.insert(PendingRuleChecks.Key(anchor: anchor, code: work.rawValue, path: path), on: DeferredWork.day)
    }

    func put(off test: PendingRuleChecks.Key) throws {
        try put(off: .test, on: test.anchor, test.code + " " + test.path)
    }

    /// Deletes all tasks of a kind, because another one replaces them. Returns their paths.
    func forget(_ work: DeferredWork) throws -> [String] {
        return try connection.rows(
            "DELETE FROM due WHERE day = ? AND code = ? RETURNING path", Int64(DeferredWork.day.number), work.rawValue
        ) { $0.text(0) }
    }

    /// Deletes the tasks and the scheduled tests of a record that ends.
    func forgetAll(about anchor: Int64) throws {
        let kept = DeferredWork.walks.map { "'\($0.rawValue)'" }.joined(separator: ", ")
        // The key begins with the day, so this seeks once for each day that has tasks.
        try connection.statement(
            """
            WITH RECURSIVE days(one) AS (SELECT min(day) FROM due
                UNION ALL SELECT (SELECT min(day) FROM due WHERE day > one) FROM days WHERE one NOTNULL)
            DELETE FROM due WHERE day IN days AND record = ? AND code NOT IN (\(kept))
            """
        ).run(anchor)
    }

    func waits(_ work: DeferredWork) throws -> Bool {
        try connection.holds(
            "SELECT 1 FROM due WHERE day = ? AND code = ?", Int64(DeferredWork.day.number), work.rawValue)
    }

    /// Does the next tasks. Returns the tests that must be judged now.
    func run() throws -> [PendingRuleChecks.Key] {
        var tests: Set<PendingRuleChecks.Key> = []
        for (day, key) in try rows.due(from: DeferredWork.day, to: DeferredWork.day, limit: DeferredWork.taskLimit) {
            // The row is deleted first, because the work can store more tasks of its kind.
            try rows.delete(key, on: day)
            let work = DeferredWork(rawValue: key.code)
            if try work == .stale || work == .staleFindings || apply.inPlaceDerivation.isRunning() {
                apply.beginNotingChanges()
            }
            switch work {
            case .accounts: try apply.accounts.deriveAgain(key.anchor)
            case .moved: try apply.personLinker.grouping.deriveAccounts(of: key.anchor)
            case .persons: try apply.personDerivation.derive(from: key.anchor)
            case .answers: try apply.personDerivation.takeAnswers(after: key.anchor, key.path)
            case .divided: try apply.personDerivation.noteDivided(after: key.anchor)
            case .acts: try RestrictionPropagation(apply: apply).noteFormerActs(after: key.anchor)
            case .arrived: try RestrictionPropagation(apply: apply).noteArrived()
            case .records: try apply.derivation.derive(from: key.anchor, key.path)
            case .findings: tests.formUnion(try apply.derivation.judge(from: key.anchor, key.path))
            case .stale: tests.formUnion(try apply.inPlaceDerivation.step())
            case .staleFindings: tests.formUnion(try apply.inPlaceDerivation.judge())
            case .replaced: try apply.derivation.deleteReplaced()
            case .holders:
                if let other = Int64(key.path) { try apply.sharing.share(key.anchor, withHoldersOf: other) }
            case .names: try apply.placing.deriveAgain(key.anchor)
            case .packing: try apply.downlinkPacking.pack(former: key.anchor, of: key.path)
            case .unread: try apply.unread.readAgain(key.anchor, key.path)
            case .fingerprints: try apply.fingerprints.deleteIfDelivered(UInt32(clamping: key.anchor))
            case .audit: try AuditIndex(apply: apply).backfill()
            case .recordTerms: try RecordTermIndex(apply: apply).backfill()
            case .corrected: try apply.judge.validateCorrected(from: key.anchor)
            case .senders: try apply.senderHolds.review(key.path, from: key.anchor)
            case .places: try AccountTerritoryIndex(apply: apply).backfill(after: key.path)
            case .test:
                let code = String(key.path.prefix { $0 != " " })
                let field = String(key.path.dropFirst(code.count + 1))
                tests.insert(PendingRuleChecks.Key(anchor: key.anchor, code: code, path: field))
            case nil: throw StorageError.damaged(file: connection.file, what: "a deferred task \(key.code)")
            }
        }
        return tests.sorted()
    }
}

/// Rows of `due`: tests to be judged after a day, and deferred work.
struct DueRows {
    let statements: CentreStatements

    func insert(_ key: PendingRuleChecks.Key, on day: Day) throws {
        let insert = try statements[.insertDue]
        bind(key, on: day, to: insert)
        try insert.run()
    }

    func delete(_ key: PendingRuleChecks.Key, on day: Day) throws {
        let delete = try statements[.deleteDue]
        bind(key, on: day, to: delete)
        try delete.run()
    }

    private func bind(_ key: PendingRuleChecks.Key, on day: Day, to statement: Statement) {
        statement.bind(Int64(day.number), key.anchor, key.code, key.path)
    }

    /// Moves the tests of a rule about records that an author opened from one day to the day before.
    func advance(_ code: String, of author: AuthorNumber, from day: Day) throws {
        let first = LogAddress(author: author, index: 0).packed
        let update = try statements[.advanceDue]
        try update.run(Int64(day.number), first, first + 1 << 40, code)
    }

    func due(from first: Day, to last: Day, limit: Int) throws -> [(day: Day, key: PendingRuleChecks.Key)] {
        let select = try statements[.selectDue]
        select.bind(Int64(first.number), Int64(last.number), Int64(limit))
        var due: [(day: Day, key: PendingRuleChecks.Key)] = []
        while try select.next() {
            let key = PendingRuleChecks.Key(anchor: select.integer(1), code: select.text(2), path: select.text(3))
            due.append((Day(Int32(select.integer(0))), key))
        }
        return due
    }
}
