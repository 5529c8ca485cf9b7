import Accounts
import Consensus
import Law
import Records
import Roles
import Storage
import StoreBase
import Synchronization
import Uplink
import Vault
import Wire

/// Applies committed proposals within one transaction, and ends with it.
///
/// New entries of the index stay in `indexing` until the commit. Lookups include them, so every decision rests on all
/// entries before it. Rules are pure functions of the law. Each `ApplyComponent` loads rows, calls a rule and stores
/// its result.
final class CentreApply {
    let store: CentreStore
    let connection: Connection
    /// True if the transaction will be undone, so that it must leave nothing in the store's memory.
    let isTrial: Bool
    let statements: CentreStatements
    var counters: CentreCounters
    /// Chain of an author's log up to the last entry that `MovedEntries` has compared.
    var archivedChain: (author: AuthorNumber, chain: LogChain)?
    var preparer: CentrePreparer
    /// Law at this entry of the log. The store uses it after the commit.
    private(set) var law: CentreLaw
    private var isLawChanged = false
    /// Law after the commit. Nil if this transaction does not change it.
    var changedLaw: CentreLaw? { isLawChanged ? law : nil }
    /// State of the store at this entry of the log. The store uses it after the commit.
    var upgrade: StoredUpgrade
    var authors: [AuthorNumber: CentreAuthor]
    /// Cards of territories that this transaction has applied, by address.
    private(set) var newCards: [Int64: PreparedEntry] = [:]
    let knownPersons = KnownPersons()
    /// Cards about the persons of the present card; nil while an entry can change them.
    var linkedCards: LinkedCards?
    /// Rows that the columns of facts must read again.
    var factNotes = DirtyFactRows()
    var watchChanges = WatchChanges()
    var indexing: CentreIndexing
    var downlinks: Downlinks
    /// Closed bodies.
    var retired: Set<String>
    var handed = SubmissionCounts()
    /// Bits that `RecordTermIndex` has not stored yet.
    var termsByAnchor = TermBitmaps()
    var termsByNumber = TermBitmaps()
    /// Tokens of the numbers that this transaction has stored or looked up.
    var numberTokens: [String: String] = [:]
    /// Matters that have destroyed other data of these persons, as far as the present entry has grouped them.
    var destroyedBeside: [SubjectNumber: Set<UInt32>] = [:]
    /// Records that this transaction has inserted, less those that it has deleted.
    var recordChange: Int64 = 0
    var confirmedDocuments: Int64 = 0
    /// Open register entries that this transaction has inserted, less those that it has deleted.
    var entryChanges = OpenEntryCounts.Tally()
    /// Code that changes events without `AccountWork` must empty this cache.
    var largeCases = LargeCases()
    var judging = PendingRuleChecks()
    var likeness = LikenessChanges()
    var tree: MerkleTreeRows
    /// Leader's clock in the proposal that is applied.
    var leaderMilliseconds: UInt64 = 0
    /// Time of the centre: the greatest leader's clock so far, because the clock of a new leader may be behind. A
    /// clock that was far ahead of the next leader's is forgotten. The first value comes from the store, so the result
    /// does not depend on which proposals are applied in one transaction.
    private(set) var latestMilliseconds: UInt64
    var stamp: Stamp
    /// True if numbers are reserved for lost entries. Nil until this transaction has looked them up.
    var hasReservedNumbers: Bool?
    private var changedAuthors: Set<AuthorNumber> = []
    /// Log index of the proposal that is applied.
    private(set) var index: LogIndex = 0
    /// Last subject that existed before this proposal.
    private(set) var lastEarlierSubject = SubjectNumber(0)
    /// Sums over the derived tables that this transaction has computed.
    private(set) var sums: [StateSum] = []

    init(store: CentreStore, connection: Connection, isTrial: Bool = false) throws {
        self.store = store
        self.isTrial = isTrial
        self.connection = connection
        statements = CentreStatements(connection)
        counters = CentreCounters(connection: connection)
        tree = try MerkleTreeRows(statements)
        authors = try CentreAuthor.all(connection)
        retired = Set(try CentreStore.bodies(connection).filter { $0.closedBy != nil }.map(\.code))
        // This preparer only gets entries of the centre. Entries of territories arrive prepared.
        var salts = AuthorSalts()
        if let own = authors[.centre], let salt = own.salt {
            salts.learn(salt, at: LogAddress(author: .centre, index: 0))
        }
        law = store.law
        upgrade = store.upgradeRow
        indexing = CentreIndexing(store.index)
        downlinks = Downlinks(connection, statements)
        preparer = store.preparer(salts: salts)
        let state = try connection.statement("SELECT stamp, leader FROM applied WHERE id = 1")
        _ = try state.next()
        stamp = Stamp(bits: UInt64(bitPattern: state.integer(0)))
        latestMilliseconds = UInt64(bitPattern: state.integer(1))
        state.reset()
        statements.sets = try writtenSets()
    }

    /// Returns the sets of tables that get accounts and facts. The set that a `PersonDerivation` replaces gets
    /// nothing more.
    func writtenSets() throws -> [TableSet] {
        try TableSet.all(in: connection).filter { $0 == .next || law.persons == .present }
    }

    /// Puts new law in force for the entries after this one.
    func move(to nation: NationLaw) {
        let isEnacted = nation.enacted.count != law.nation.enacted.count
        law.move(to: nation)
        if isEnacted, !isTrial { store.opening.learn(nation.catalogue) }
        adoptLaw(hasNewRules: isEnacted)
    }

    /// Puts other rules about persons in force for the entries after this one.
    func change(persons: PersonLinkingState) {
        law.persons = persons
        counters.set(CentreCounters.persons, persons.rawValue)
        factNotes.noteEverything()
        adoptLaw(hasNewRules: false)
    }

    private func adoptLaw(hasNewRules: Bool) {
        isLawChanged = true
        watchChanges.renewsVersions = true
        preparer.adopt(law)
        // They were prepared by the former law.
        newCards = [:]
        largeCases = LargeCases()
        // New rules may need fields that the cached records lack.
        if hasNewRules { store.recent.withLock { $0.forget() } }
    }

    /// - Parameter more: returns a further entry after those given, or nil to end.
    func perform(
        _ applications: [CentreStore.Application], more: () throws -> CentreStore.Application? = { nil }
    ) throws -> CentreApplied {
        var entries: [CentreApplied.One] = []
        var given = applications[...]
        while let application = try given.popFirst() ?? more() {
            switch application {
            case .nothing(let mark):
                entries.append(.init(mark: mark, result: .nothing))
            case .proposal(let mark, let batch):
                if !isTrial { store.applying.begin(mark) }
                do {
                    entries.append(.init(mark: mark, result: try applyNotingPosition(batch, at: mark.index)))
                } catch {
                    throw StorageError.naming(batch, at: mark.index, in: error)
                }
                try downlinkPacking.packNext()
            }
            if RollingStateDigest.isDue(at: application.mark.index) {
                try finish(application.mark.index)
                sums.append(
                    try RollingStateDigest(connection: connection)
                        .step(at: application.mark.index, leaderMilliseconds: latestMilliseconds))
            }
        }
        if let last = entries.last { try finish(last.mark.index) }
        // Readers must know of the changes before they see them.
        if let last = entries.last, !isTrial { store.pendingNotes.add(factNotes, at: last.mark.index) }
        let rows = CentreSeats(connection: connection)
        var seats: [CentreSeat] = []
        for (number, author) in authors.sorted(by: { $0.key < $1.key })
        where changedAuthors.contains(number) || downlinks.ends[author.territory] != nil {
            if let seat = try rows.seat(of: number) { seats.append(seat) }
        }
        var applied = CentreApplied(
            entries: entries, seats: seats, counters: try counters.ownSeries(), stamp: stamp,
            nextDue: try PendingRuleChecks.nextDue(connection))
        applied.upgrade = upgrade.state
        return applied
    }

    /// Runs `body` at the index and the leader's time of the last applied entry, and stores the result.
    func extendLastEntry(_ body: () throws -> Void) throws {
        index = try CentreStore.applied(connection)
        leaderMilliseconds = latestMilliseconds
        lastEarlierSubject = try lastSubject()
        try body()
        try finish(index)
    }

    private func applyNotingPosition(_ batch: PreparedBatch, at index: LogIndex) throws -> CentreApplied.Result {
        lastEarlierSubject = try lastSubject()
        let seated = authors.count
        let result = try apply(batch, at: index)
        let author =
            if case .advanced(let frontier) = result { AuthorNumber(frontier.author) } else { AuthorNumber.centre }
        try pastRows.notePosition(of: author, hasNewAuthors: authors.count != seated, milliseconds: latestMilliseconds)
        return result
    }

    private func apply(_ batch: PreparedBatch, at index: LogIndex) throws -> CentreApplied.Result {
        self.index = index
        leaderMilliseconds = batch.leaderMilliseconds
        let isPastWrongClock = latestMilliseconds > leaderMilliseconds + UInt64(ClockWatch.wrongMilliseconds)
        let formerDay = Day(milliseconds: latestMilliseconds)
        latestMilliseconds = isPastWrongClock ? leaderMilliseconds : max(latestMilliseconds, leaderMilliseconds)
        if Day(milliseconds: latestMilliseconds) != formerDay { watchChanges.renewsVersions = true }
        if Day(milliseconds: latestMilliseconds) < formerDay { try accounts.revertEarlyEvents() }
        switch batch.content {
        case .own(let entries):
            return .own(try applyOwn(entries, at: index))
        case .told(let told):
            try numbers.take(told)
            return .nothing
        case .skipped(let logged):
            try RejectedBatches(connection: connection).insert(logged)
            return reject(logged.rejection.author, logged.rejection.refusal)
        case .rejection(let rejection):
            try RejectedBatches(connection: connection).checkSkipped(rejection)
            return .nothing
        case .rejected(let author, let reason): return reject(author, reason)
        case .unreadable(let author, let reason):
            try skipUnreadable(reason)
            return reject(author, reason)
        case .batch(let author, let first, let previous, let digest, let leaves, let entries):
            guard let known = authors[author] else {
                return .rejected(
                    Frontier(author: author.number, index: 0, digest: .zero),
                    reason: "author \(author.number) was never seated")
            }
            if let reason = known.registered.rejection(as: author) {
                return .rejected(known.frontier, reason: reason)
            }
            // The receiver has checked this, too. Here the check ensures that each entry is applied once and in order.
            guard first == known.last + 1, previous == known.digest else { return .repeated(known.frontier) }
            if let reason = try ReturnedActRows(apply: self).reasonToWait(entries) { return reject(author, reason) }
            try applyBatch(
                try current(entries, preparedFor: batch.editions), of: known, digest: digest, leaves: leaves)
            return .advanced(authors[author]?.frontier ?? known.frontier)
        }
    }

    private func reject(_ author: AuthorNumber?, _ reason: String) -> CentreApplied.Result {
        let frontier = author.flatMap { authors[$0]?.frontier }
        return .rejected(frontier ?? Frontier(author: author?.number ?? 0, index: 0, digest: .zero), reason: reason)
    }

    /// Prepares entries again if the editions have changed since, or if a block did not open.
    ///
    /// A leader prepares ahead of the store. So its preparer can know the start in a batch that was never applied, or
    /// lack the one in an earlier leader's batch. Only the stored salts are the same on all voters.
    private func current(_ entries: [PreparedEntry], preparedFor editions: Int) throws -> [PreparedEntry] {
        let areOpen = entries.allSatisfy {
            if case .document(let one) = $0.body { one.opened.count == one.entry.blocks.count } else { true }
        }
        guard editions != law.editions || !areOpen else { return entries }
        var again = store.preparer(salts: try AuthorSalts.all(connection))
        again.names = RecordNames()
        again.adopt(law)
        return try entries.map { entry in
            try again.prepare(entry.bytes, at: entry.at, leaderMilliseconds: leaderMilliseconds)
        }
    }

    private func applyBatch(
        _ entries: [PreparedEntry], of author: CentreAuthor, digest: Digest, leaves: [Digest]
    ) throws {
        var receipts = ReceiptWriter(author: author.number, first: author.last + 1)
        try indexing.prefetch(entries)
        for entry in entries {
            try archive(entry)
            let moved = MovedEntries(apply: self)
            if let origin = entry.origin, try moved.isRepeated(origin, at: entry.at, stamp: entry.stamp) {
                try receipts.addRepeated(moved.repeated(entry, author: author))
                continue
            }
            switch entry.body {
            case .document(let document):
                newCards[entry.at.packed] = entry
                let receipt = try take(document, of: entry, author: author)
                receipts.add(receipt)
            case .access(let access):
                try AuditLogRows(apply: self).insert(access, at: entry)
                if access.action == PersonalAct.erasedAction {
                    try fingerprints.deleteIfDelivered(UInt32(clamping: access.position))
                }
                receipts.addNothing()
            case .control(let control):
                try take(control, at: entry.at)
                try AuditLogRows(apply: self).insert(control, at: entry)
                receipts.addNothing()
            }
        }
        if let last = entries.last { try proceedings.hear(last, of: author) }
        try judge.judgeNoted()
        judge.report(into: &receipts)
        try advance(author.number, by: leaves, to: digest)
        for item in receipts.items { try downlinks.send(item.encoded(), to: author.territory) }
        try judge.reportToOthers()
    }

    /// Applies entries of the centre. They get their addresses here.
    private func applyOwn(_ entries: [OwnEntry], at index: LogIndex) throws -> [OwnOutcome] {
        var outcomes: [OwnOutcome] = []
        for own in entries {
            guard let author = authors[.centre] else {
                throw StorageError.damaged(file: connection.file, what: "the centre's author row is missing")
            }
            let at = LogAddress(author: .centre, index: author.last + 1)
            let read: Entry
            switch own.read {
            case .success(let entry): read = entry
            case .failure(let fault):
                let reason = "the centre's own entry cannot be read: \(fault)"
                try skipUnreadable(reason)
                outcomes.append(.refused(code: "own", reason: reason))
                continue
            }
            let entry = preparer.prepare(read, own.bytes, at: at, leaderMilliseconds: leaderMilliseconds)
            try archive(entry)
            try countLeaves(entry)
            let outcome = try applyOwn(entry, author: author, index: index)
            // Another entry can have changed the state since the leader's dry run.
            if case .refused = outcome { try AuditLogRows(apply: self).markRefused(at: at) }
            outcomes.append(outcome)
            let digest = LogChain.digest(after: author.digest, own.bytes)
            let leaf = LogLeaf(author: at.author.number, index: at.index, digest: digest)
            try advance(.centre, by: [leaf.hash], to: digest)
        }
        try judge.judgeNoted(isIdle: entries.isEmpty)
        try judge.reportToOthers()
        return outcomes
    }

    /// Stores the next free leaf number of the centre, with which the next leader continues.
    private func countLeaves(_ entry: PreparedEntry) throws {
        let blocks: [SealedBlock] =
            switch entry.body {
            case .document(let document): document.entry.blocks
            case .access(let access): [access.block, access.terms].compactMap(\.self)
            case .control: []
            }
        guard let greatest = blocks.map(\.leaf).max() else { return }
        let next = Int64(clamping: greatest) + 1
        if next > (try counters.value(CentreCounters.leaf)) { counters.set(CentreCounters.leaf, next) }
    }

    private func applyOwn(_ entry: PreparedEntry, author: CentreAuthor, index: LogIndex) throws -> OwnOutcome {
        switch entry.body {
        case .document(let document):
            try indexing.prefetch([entry])
            let receipt = try take(document, of: entry, author: author)
            let number = document.entry.number
            counters.set(CentreCounters.own(document.entry.kind, number.year), Int64(number.serial))
            return .document(at: entry.at, provisional: number, confirmed: receipt.confirmed)
        case .access(let access):
            try AuditLogRows(apply: self).insert(access, at: entry)
            return try SubjectActs(apply: self).take(access, at: entry.at, index: index)
        case .control(let control):
            try AuditLogRows(apply: self).insert(control, at: entry)
            let outcome = try takeOwn(control, at: entry.at, index: index)
            switch control {
            case .seated, .reseated, .territory: try fingerprints.scheduleAll()
            default: break
            }
            return outcome
        }
    }

    private func archive(_ entry: PreparedEntry) throws {
        let insert = try statements[.insertArchive]
        try insert.run(entry.at.packed, entry.bytes)
        if entry.isSuspect {
            let mark = try statements[.insertSuspect]
            try mark.run(entry.at.packed)
        }
        // Stamps of the centre never decrease, even if the leader's clock did: the next one follows this one.
        if !entry.isSuspect || entry.at.author == .centre { stamp = max(stamp, entry.stamp) }
    }

    /// - Parameter leaves: hashes of the leaves of the new entries.
    private func advance(_ number: AuthorNumber, by leaves: [Digest], to digest: Digest) throws {
        guard var author = authors[number] else { return }
        try tree.append(leaves)
        author.last += EntryIndex(leaves.count)
        author.digest = digest
        authors[number] = author
        changedAuthors.insert(number)
        indexing.upTo[number] = author.last
        try tree.insertChain(after: author)
        let update = try statements[.updateAuthor]
        try update.run(Int64(author.last), digest.bytes, Int64(number.number))
    }

    /// Notes that the role `Centre` needs the new state of an author.
    func changed(_ author: AuthorNumber) {
        changedAuthors.insert(author)
    }

    func seated(_ author: CentreAuthor) {
        authors[author.number] = author
        changedAuthors.insert(author.number)
        if !preparer.names.shared.isEmpty { preparer.names.territories[author.number] = author.territory }
    }

    private func finish(_ applied: LogIndex) throws {
        try counters.save()
        try RecordTermIndex(apply: self).save()
        try handed.save(connection)
        handed = SubmissionCounts()
        let update = try connection.statement("UPDATE applied SET idx = ?, stamp = ?, leader = ? WHERE id = 1")
        try update.run(Int64(applied.number), Int64(bitPattern: stamp.bits), Int64(bitPattern: latestMilliseconds))
    }
}

/// Author with the state that applying needs.
struct CentreAuthor {
    var number: AuthorNumber
    var territory: String
    var last: EntryIndex
    var digest: Digest
    /// Salt of the node's last start.
    var salt: UInt64?
    /// Author that replaced this one.
    var successor: AuthorNumber?
    /// Reason for which the centre accepts no more batches. Nil while it accepts them.
    var closed: String?

    var frontier: Frontier { Frontier(author: number.number, index: last, digest: digest) }

    var registered: Registry.Author { Registry.Author(territory: territory, successor: successor, closed: closed) }

    static func all(_ connection: Connection) throws -> [AuthorNumber: CentreAuthor] {
        var authors: [AuthorNumber: CentreAuthor] = [:]
        let rows = try connection.statement(
            """
            SELECT number, territory, last, digest,
                (SELECT salt FROM salt WHERE at BETWEEN number << 40 AND number << 40 | 1099511627775
                    ORDER BY at DESC LIMIT 1),
                successor, closed
            FROM author
            """)
        while try rows.next() {
            guard let digest = Digest(rows.bytes(3)) else {
                throw StorageError.damaged(file: connection.file, what: "the digest of author \(rows.integer(0))")
            }
            let number = AuthorNumber(UInt32(rows.integer(0)))
            authors[number] = CentreAuthor(
                number: number, territory: rows.text(1), last: EntryIndex(rows.integer(2)), digest: digest,
                salt: rows.optionalInteger(4).map { UInt64(bitPattern: $0) },
                successor: rows.optionalInteger(5).map { AuthorNumber(UInt32($0)) },
                closed: rows.isNull(6) ? nil : rows.text(6))
        }
        return authors
    }
}

extension Digest {
    /// Digest for an author that the centre does not know.
    fileprivate static let zero =
        Digest(Array(repeating: 0, count: 32)) ?? LogChain.genesis(cluster: [], author: 0).digest
}
