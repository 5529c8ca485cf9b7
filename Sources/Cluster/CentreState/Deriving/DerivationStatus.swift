import Law
import Records
package import Storage

/// Progress of a pass that has not ended.
package struct DerivationProgress: Equatable, Sendable {
    package var pass: DerivationPass
    package var percent: UInt64
    /// Estimate from the pace so far; nil until the pass has listed its cards and derived some of them.
    package var remainingSeconds: UInt64?
}

/// Reads how far the derived rows follow the rules in force.
private struct DerivationStatus {
    let store: CentreStore
    let connection: Connection

    /// Deferred work that derives the accounts of single records.
    private static let single: Set<String> = [DeferredWork.accounts.rawValue, DeferredWork.moved.rawValue]
    /// Deferred work that finds the persons and accounts of a migrated store without persons.
    private static let walks = Set([DeferredWork.records, .persons, .answers].map(\.rawValue))
    private static let tasks = "due.day = \(DeferredWork.day.number) AND code IN"

    private func value(_ counter: String) throws -> Int64 {
        var counters = CentreCounters(connection: connection)
        return try counters.value(counter)
    }

    private func isSet(_ counter: String) throws -> Bool { try value(counter) != 0 }

    private func isWalking() throws -> Bool {
        try !PersonLinkingState.areInForce(connection)
            || connection.holds("SELECT 1 FROM due WHERE \(Self.tasks) \(Self.walks.sqlList)")
    }

    /// True if the accounts of a search card wait, for example because its person has many cards and got another one.
    private func hasDeferredSearch() throws -> Bool {
        guard try connection.holds("SELECT 1 FROM due WHERE \(Self.tasks) \(Self.single.sqlList)") else { return false }
        return try connection.holds(
            """
            SELECT 1 FROM due CROSS JOIN record ON record.at = due.record
            WHERE \(Self.tasks) \(Self.single.sqlList) AND kind IN \(SearchInputs(store.catalogue).kinds.sqlList)
            """)
    }

    func isDerivingSearches() throws -> Bool {
        try isSet(InPlaceDerivation.Counter.isFirstRunning) || isSet(InPlaceDerivation.Counter.renewsSubjects)
            || isWalking() || hasDeferredSearch()
    }

    func passes() throws -> [DerivationProgress] {
        guard let percent = try percent() else { return [] }
        let isWalking = try isWalking()
        guard !isWalking, try isSet(InPlaceDerivation.Counter.isRunning) else {
            let other = DerivationProgress(pass: .other, percent: isWalking ? 0 : percent)
            return try isDerivingSearches() ? [DerivationProgress(pass: .search, percent: percent), other] : [other]
        }
        let other = try progress(of: .other)
        var search = other
        search.pass = .search
        // With other name keys, the search registers depend on the cards of the second pass, too.
        if try isSet(InPlaceDerivation.Counter.renewsSubjects) { return [search, other] }
        if try isSet(InPlaceDerivation.Counter.isFirstRunning) { return [try progress(of: .search), other] }
        return try hasDeferredSearch() ? [DerivationProgress(pass: .search, percent: 99), other] : [other]
    }

    private func progress(of pass: DerivationPass) throws -> DerivationProgress {
        let names = PassCounters(pass)
        let (listed, done) = (try value(names.listed), try value(names.done))
        let (spent, timed) = (try value(names.spent), try value(names.timed))
        var progress = DerivationProgress(pass: pass, percent: PassCounters.percent(done, of: listed))
        if timed > 0, try !isSet(names.position) {
            let seconds = Double(max(0, listed - done)) * Double(spent) / Double(timed) / 1000
            progress.remainingSeconds = UInt64(seconds.rounded(.up))
        }
        return progress
    }

    private func isJudging() throws -> Bool {
        let judging = Set([DeferredWork.findings, .staleFindings, .senders].map(\.rawValue))
        return try connection.holds("SELECT 1 FROM due WHERE \(Self.tasks) \(judging.sqlList)")
    }

    func percentOfChanges() throws -> UInt64? { try percent() ?? (isJudging() ? 99 : nil) }

    func isRecomputing() throws -> Bool { try isSet(InPlaceDerivation.Counter.isRunning) || isWalking() || isJudging() }

    /// A walk takes the records in the order of their addresses, so the next one shows the progress without a count.
    /// If the persons are derived, too, they are the first half.
    func percent() throws -> UInt64? {
        let waiting = try connection.rows(
            """
            SELECT code, COUNT(*), MIN(record) FROM due
            WHERE \(Self.tasks) \(Self.single.union(Self.walks).sqlList) GROUP BY code
            """
        ) { (work: DeferredWork(rawValue: $0.text(0)), count: $0.integer(1), first: $0.integer(2)) }
        var (single, next): (Int64, LogAddress?) = (0, nil)
        var isOfPersons = false
        for (work, count, first) in waiting {
            switch work {
            case .accounts, .moved: single += count
            case .answers: return 50
            default: (next, isOfPersons) = (LogAddress(packed: first), work == .persons)
            }
        }
        if next == nil, let percent = try InPlaceDerivation.percent(connection) { return percent }
        guard single > 0 || next != nil else { return try PersonLinkingState.areInForce(connection) ? nil : 0 }
        let entries = try connection.row(
            "SELECT SUM(last), SUM(CASE WHEN number < ?1 THEN last WHEN number = ?1 THEN ?2 ELSE 0 END) FROM author",
            next.map { Int64($0.author.number) } ?? .max, next.map { max(0, Int64($0.index) - 1) } ?? 0
        ) { (all: $0.integer(0), done: $0.integer(1)) }
        guard let entries, entries.all > 0 else { return 0 }
        let done = UInt64(min(99, max(0, entries.done - single) * 100 / entries.all))
        guard try PersonLinkingState(readingFrom: connection) == .deriving else { return done }
        return done / 2 + (isOfPersons ? 0 : 50)
    }
}

extension InPlaceDerivation {
    /// Returns the progress in percent; nil if no derivation runs. The second pass has nearly all of the work.
    static func percent(_ connection: Connection) throws -> UInt64? {
        var counters = CentreCounters(connection: connection)
        guard try counters.value(Counter.isRunning) != 0 else { return nil }
        let names = PassCounters(.other)
        return PassCounters.percent(try counters.value(names.done), of: try counters.value(names.listed))
    }
}

extension CentreStore {
    /// Returns how far all registers and facts follow the rules in force, in percent; nil if they all do.
    package func derivedPercent() throws(StorageError) -> UInt64? {
        try file.read { try DerivationStatus(store: self, connection: $0).percent() }
    }

    /// Returns the same, but has a value until all records are judged, too. A finding can still hold a card until then.
    package func percentOfChanges() throws(StorageError) -> UInt64? {
        try file.read { try DerivationStatus(store: self, connection: $0).percentOfChanges() }
    }

    /// True while stored cards are derived or judged by other rules, or a sender's cards are held or released. The
    /// deferred accounts of single new cards do not count, because a busy centre nearly always has some.
    package func isRecomputing() throws(StorageError) -> Bool {
        try file.read { try DerivationStatus(store: self, connection: $0).isRecomputing() }
    }

    /// Returns the number of steps in which any derivation has opened records. It only grows.
    package func derivationSteps() throws(StorageError) -> Int64 {
        try file.read { connection in
            var counters = CentreCounters(connection: connection)
            return try counters.value(CentreCounters.derived) + counters.value(SenderHolds.steps)
        }
    }

    /// True while a search entry can be missing, or belong to another person. `derivedPercent` then has a value.
    package func isDerivingSearches() throws(StorageError) -> Bool {
        try file.read { try DerivationStatus(store: self, connection: $0).isDerivingSearches() }
    }

    /// Returns the passes that have not ended, in their order.
    package func derivationPasses() throws(StorageError) -> [DerivationProgress] {
        try file.read { try DerivationStatus(store: self, connection: $0).passes() }
    }
}
