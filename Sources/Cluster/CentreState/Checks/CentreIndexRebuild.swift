import Accounts
import Law
import Records
import Storage
import StoreBase
import Synchronization
import Vault

/// Indexes the archived entries that the index lacks, because the process was killed before the index was written, or
/// because the index was deleted.
///
/// The entries follow in the order in which they were applied. So the newest row of an id is the same as at a voter
/// that ran on. Each written part of the index notes how far it reaches, and an interrupted rebuild continues there.
struct CentreIndexRebuild {
    let store: CentreStore
    var note: IndexingReport.Note = { _ in }
    /// Called between two parts. An error that it throws ends the work, and the next call continues it.
    var goesOn: () throws(StorageError) -> Void = {}

    /// Last entries and numbers in the store, which a complete index contains.
    private struct Reach {
        let authors: [AuthorNumber: CentreAuthor]
        let subjects: EntryIndex
        let derived: EntryIndex
        let rules: PersonLinkingState
        /// Records of the steps of derivations that the index lacks; nil if they are not known.
        let steps: [[Int64]]?

        var last: [AuthorNumber: EntryIndex] {
            authors.mapValues(\.last).merging([.subjects: subjects, .derived: derived]) { $1 }
        }
    }

    /// Entries of one author that the index lacks.
    private struct MissingLog {
        let author: AuthorNumber
        var next: EntryIndex
        let last: EntryIndex
        /// Last entry of the next batch, and its place in the order of applying. Nil until it is read.
        var batch: (end: EntryIndex, place: Int64)?
    }

    /// Entries of consecutive batches.
    private struct Part {
        var entries: [LogAddress] = []
        var upTo: [AuthorNumber: EntryIndex] = [:]
    }

    private struct Rows {
        var documents: [NodeIndex.Document] = []
        var terms: [NodeIndex.Term] = []
    }

    /// Entries in one part. The limit bounds the memory.
    private static let partEntries: EntryIndex = 2000
    /// Number of threads that read a part. The file has one more connection, which is left to queries.
    private static let readers = 3

    /// Completes the index at a start if that takes less than a second. Otherwise only notes how many rows are missing.
    ///
    /// - Parameter isReadOnly: true for a command that only reads, which needs the whole index.
    func begin(isReadOnly: Bool) throws(StorageError) {
        let reach = try reach()
        // A restored store can be older than its index.
        if store.index.isAhead(of: reach.last) { try store.index.clear() }
        if reach.rules == .present { try RepeatedSoundBackfill(store: store).run() }
        let missing = missingRows(reach)
        if isReadOnly || missing <= store.index.limits.rowsAtStart { return try run() }
        store.index.lacks = missing
    }

    func run() throws(StorageError) {
        let reach = try reach()
        var report = IndexingReport(of: missingRows(reach), in: store.index, note)
        // An index that is made now gets the present keys with the entries.
        let hasKeys = isEmpty(reach)
        try indexEntries(of: reach.authors, &report)
        if store.index.indexedUpTo(.derived) < reach.derived {
            if !hasKeys { try indexDerivedRecords(of: reach.steps, &report) }
            try store.index.insert([], upTo: [LogAddress(author: .derived, index: reach.derived)], endsLot: true)
        }
        try indexSubjects(by: reach.rules, &report)
        report.end()
    }

    private func reach() throws(StorageError) -> Reach {
        try store.file.read { connection in
            var counters = CentreCounters(connection: connection)
            return Reach(
                authors: try CentreAuthor.all(connection),
                subjects: EntryIndex(try counters.value(CentreCounters.subject)),
                derived: EntryIndex(try counters.value(CentreCounters.derived)),
                rules: try PersonLinkingState(readingFrom: connection),
                steps: try DerivedSteps(connection: connection).anchors(after: store.index.indexedUpTo(.derived)))
        }
    }

    private func isEmpty(_ reach: Reach) -> Bool {
        reach.authors.keys.allSatisfy { store.index.indexedUpTo($0) == 0 }
    }

    private func missingRows(_ reach: Reach) -> EntryIndex {
        var missing: EntryIndex = 0
        let hasDerived = isEmpty(reach) || store.index.indexedUpTo(.derived) >= reach.derived
        for author in reach.authors.values {
            missing += author.last - min(author.last, store.index.indexedUpTo(author.number))
            // The number of records that were derived again is unknown. There are at most as many as entries.
            if !hasDerived, reach.steps == nil { missing += author.last }
        }
        if !hasDerived { missing += EntryIndex(reach.steps?.joined().count ?? 0) }
        if reach.rules == .former { return missing }
        return missing + reach.subjects - min(reach.subjects, indexedSubjects(by: reach.rules))
    }

    /// Returns the last subject that the index has. While these are derived, this is unknown, because
    /// subjects keep their numbers from before.
    private func indexedSubjects(by rules: PersonLinkingState) -> EntryIndex {
        rules == .deriving ? 0 : store.index.indexedUpTo(.subjects)
    }

    /// Indexes the keys of records that were derived again. The process was killed before the index had written them.
    ///
    /// - Parameter steps: nil for all records.
    private func indexDerivedRecords(of steps: [[Int64]]?, _ report: inout IndexingReport) throws(StorageError) {
        for anchors in steps ?? [] {
            try goesOn()
            let terms = try store.file.read { connection in
                try anchors.flatMap { try self.terms(ofDerived: $0, connection) }
            }
            try store.index.insert([], terms: terms, upTo: [])
            try report.add(EntryIndex(anchors.count))
        }
        var last: Int64? = steps == nil ? 0 : nil
        while let after = last {
            try goesOn()
            let (terms, next) = try store.file.read { try self.terms(ofRecordsAfter: after, $0) }
            try store.index.insert([], terms: terms, upTo: [])
            try report.add(Self.partEntries)
            last = next
        }
    }

    /// Includes the terms of the record's subjects, because a derivation can give a subject new keys.
    private func terms(ofDerived anchor: Int64, _ connection: Connection) throws -> [NodeIndex.Term] {
        try Array(IndexReading(store: store, connection: connection).terms(of: anchor))
            + DerivedSteps(connection: connection).subjectTerms(of: anchor, in: store)
    }

    private func terms(
        ofRecordsAfter last: Int64, _ connection: Connection
    ) throws -> (terms: [NodeIndex.Term], next: Int64?) {
        // Other voters do not have the new keys of the records that still wait.
        let select = try connection.statement(
            """
            SELECT at FROM record
            WHERE at > ?1 AND at < IFNULL((SELECT MIN(record) FROM due WHERE day = ?2 AND code = ?3), at + 1)
            ORDER BY at LIMIT ?4
            """)
        select.bind(last, Int64(DeferredWork.day.number), DeferredWork.records.rawValue, Int64(Self.partEntries))
        var terms: [NodeIndex.Term] = []
        var next: Int64?
        while try select.next() {
            next = select.integer(0)
            terms += try self.terms(ofDerived: select.integer(0), connection)
        }
        return (terms, next)
    }

    private func indexEntries(
        of authors: [AuthorNumber: CentreAuthor], _ report: inout IndexingReport
    ) throws(StorageError) {
        var missing = authors.values.sorted { $0.number < $1.number }
            .map { MissingLog(author: $0.number, next: store.index.indexedUpTo($0.number) + 1, last: $0.last) }
            .filter { $0.next <= $0.last }
        if missing.isEmpty { return }
        try store.index.insert([], terms: try keptTerms(), upTo: [])
        while !missing.isEmpty {
            try goesOn()
            let part = try store.file.read { connection in try nextPart(of: &missing, connection) }
            let rows = try Self.rows(of: part.entries, in: store)
            let upTo = part.upTo.map { LogAddress(author: $0.key, index: $0.value) }
            try store.index.insert(rows.documents, terms: rows.terms, upTo: upTo)
            try report.add(EntryIndex(part.entries.count))
        }
    }

    /// Returns the rows of entries, in their order. Several threads read them, because most of the time goes into
    /// decrypting.
    private static func rows(of entries: [LogAddress], in store: CentreStore) throws(StorageError) -> Rows {
        let length = max(1, (entries.count + readers - 1) / readers)
        let slices = stride(from: 0, to: entries.count, by: length).map { start in
            entries[start..<min(start + length, entries.count)]
        }
        let found = try slices.concurrentMap { slice throws(StorageError) in
            try store.file.read { try rows(of: slice, in: store, $0) }
        }
        var all = Rows()
        for rows in found {
            all.documents += rows.documents
            all.terms += rows.terms
        }
        return all
    }

    private static func rows(
        of entries: ArraySlice<LogAddress>, in store: CentreStore, _ connection: Connection
    ) throws -> Rows {
        let work = IndexReading(store: store, connection: connection)
        var rows = Rows()
        for at in entries {
            guard case .document(let entry) = try work.reading.entry(at).body else { continue }
            let found = try work.indexed(entry, at: at)
            rows.documents += found.documents
            rows.terms += found.terms
        }
        return rows
    }

    /// Indexes the subjects that the index lacks.
    private func indexSubjects(by rules: PersonLinkingState, _ report: inout IndexingReport) throws(StorageError) {
        guard rules != .former else { return }
        let table = (rules == .deriving ? TableSet.next : .present).name("subject")
        var last = Int64(indexedSubjects(by: rules))
        while true {
            try goesOn()
            let (terms, next) = try store.file.read { try self.terms(ofSubjectsIn: table, after: last, $0) }
            guard let next else { return }
            last = next
            let marks = [AuthorNumber.subjects, .repeatedSounds].map { LogAddress(author: $0, index: EntryIndex(last)) }
            try store.index.insert([], terms: terms, upTo: rules == .deriving ? [] : marks)
            try report.add(Self.partEntries)
        }
    }

    private func terms(
        ofSubjectsIn table: String, after last: Int64, _ connection: Connection
    ) throws -> (terms: [NodeIndex.Term], next: Int64?) {
        let select = try connection.statement(
            """
            SELECT number, core, matter, facts FROM \(table) LEFT JOIN said ON said.subject = number
            WHERE number > ? ORDER BY number LIMIT ?
            """)
        select.bind(last, Int64(Self.partEntries))
        var terms: [NodeIndex.Term] = []
        var next: Int64?
        while try select.next() {
            next = select.integer(0)
            guard let core = Token(select.bytes(1)) else {
                throw StorageError.damaged(file: connection.file, what: "subject \(select.integer(0))")
            }
            // The fingerprints of the subject are deleted.
            if core == Token(high: 0, low: 0) { continue }
            let said = select.isNull(3) ? nil : try StatedIdentity(bytes: select.bytes(3), hash: store.blind.short)
            let stated = StatedSubject(core: core, said: said, store.blind, isFound: select.isNull(2))
            terms += stated.keys.map { NodeIndex.Term(token: $0, value: UInt64(select.integer(0))) }
        }
        return (terms, next)
    }

    /// Returns the terms of destroyed data, which can no longer be derived.
    private func keptTerms() throws(StorageError) -> [NodeIndex.Term] {
        try store.file.read { connection in
            let select = try connection.statement("SELECT high, low, value FROM kept_term")
            var terms: [NodeIndex.Term] = []
            while try select.next() {
                let token = Token(
                    high: UInt64(bitPattern: select.integer(0)), low: UInt64(bitPattern: select.integer(1)))
                terms.append(NodeIndex.Term(token: token, value: UInt64(select.integer(2))))
            }
            return terms
        }
    }

    private func nextPart(of missing: inout [MissingLog], _ connection: Connection) throws -> Part {
        var part = Part()
        while part.entries.count < Self.partEntries, !missing.isEmpty {
            for place in missing.indices where missing[place].batch == nil {
                missing[place].batch = try batch(of: missing[place], connection)
            }
            let first = missing.indices.min { missing[$0].batch?.place ?? 0 < missing[$1].batch?.place ?? 0 } ?? 0
            let log = missing[first]
            let end = min(log.batch?.end ?? log.last, log.next + Self.partEntries - 1)
            part.entries += (log.next...end).map { LogAddress(author: log.author, index: $0) }
            part.upTo[log.author] = end
            missing[first].next = end + 1
            if end == log.batch?.end { missing[first].batch = nil }
            if end == log.last { missing.remove(at: first) }
        }
        return part
    }

    /// Returns the end of the batch that contains the next entry. The leaves of the tree over all logs give the order
    /// of applying. Entries from before the tree come first, author by author.
    private func batch(
        of log: MissingLog, _ connection: Connection
    ) throws -> (end: EntryIndex, place: Int64) {
        let select = try connection.statement(
            "SELECT at, leaf FROM chain WHERE at BETWEEN ? AND ? ORDER BY at LIMIT 1")
        select.bind(
            LogAddress(author: log.author, index: log.next).packed,
            LogAddress(author: log.author, index: log.last).packed)
        defer { select.reset() }
        guard try select.next() else { return (log.last, .max) }
        return (LogAddress(packed: select.integer(0)).index, select.optionalInteger(1) ?? -1)
    }
}

/// Reads back from the store what the index must contain for one entry.
struct IndexReading {
    let store: CentreStore
    let connection: Connection
    /// Preparer of a transaction, in which an edition can be newer than in the store; nil outside one.
    var preparer: CentrePreparer?
    var reading: CentreReading { CentreReading(store: store, connection: connection) }

    /// Returns the documents and terms that the index received when this entry was applied.
    func indexed(
        _ entry: DocumentEntry, at: LogAddress
    ) throws -> (documents: [NodeIndex.Document], terms: [NodeIndex.Term]) {
        let anchor = try anchor(of: entry, at: at)
        guard let record = try reading.record(anchor) else {
            throw StorageError.damaged(file: connection.file, what: "record \(anchor) is missing")
        }
        // An entry that was moved and applied before is no part of the record.
        guard record.documents.contains(where: { $0.at == at }) else { return ([], []) }
        let places = try places(of: anchor)
        func order(_ document: CentreDocument) -> (Int64, Int64) {
            (document.at.packed == anchor ? -1 : places[document.at.packed] ?? 0, document.at.packed)
        }
        let firstOpening = record.documents.filter { $0.entry.act.opens }.min { order($0) < order($1) }
        let names = preparer?.names ?? store.names.withLock { $0 }
        let document = IndexedDocument(
            at: at, entry: entry, content: try content(of: entry, at: at, in: record), record: record.id,
            anchor: LogAddress(packed: anchor), isFirstOpening: firstOpening?.at == at,
            identity: names.id(
                RecordID(sender: entry.sender, document: entry.document), in: names.territories[at.author] ?? "", at: at
            ))
        // A stored amendment can lack its place. The terms then come from the current record.
        return (document.rows, try terms(of: record, upTo: places[at.packed] ?? .max, places))
    }

    private func anchor(of entry: DocumentEntry, at: LogAddress) throws -> Int64 {
        let select = try connection.statement(
            "SELECT record FROM provisional WHERE author = ? AND kind = ? AND year = ? AND serial = ?")
        select.bind(Int64(at.author.number), entry.kind, Int64(entry.number.year), Int64(entry.number.serial))
        defer { select.reset() }
        guard try select.next() else {
            throw StorageError.damaged(
                file: connection.file, what: "entry \(at.index) of author \(at.author.number) has no record")
        }
        return select.integer(0)
    }

    private func content(
        of entry: DocumentEntry, at: LogAddress, in record: CentreReading.Record
    ) throws -> Token? {
        // The blocks of the record are open already, unless an act has closed some of them.
        let document = record.closure == nil ? record.documents.first { $0.at == at } : nil
        let opened = try document?.opened ?? store.opening.open(entry, at: at, salt: reading.salt(of: at))
        let content = opened.first { $0.slot == 0 }?.content
        return content.map { store.blind.token("content", bytes: $0.bytes) }
    }

    /// Returns the terms that the index received for all entries of a record.
    func terms(of anchor: Int64) throws -> Set<NodeIndex.Term> {
        guard let record = try reading.record(anchor) else { return [] }
        let places = try places(of: anchor)
        var terms: Set<NodeIndex.Term> = []
        for place in Set(record.documents.map { places[$0.at.packed] ?? .max }) {
            terms.formUnion(try self.terms(of: record, upTo: place, places))
        }
        return terms
    }

    private func terms(
        of record: CentreReading.Record, upTo own: Int64, _ places: [Int64: Int64]
    ) throws -> [NodeIndex.Term] {
        var record = record
        record.documents.removeAll { places[$0.at.packed] ?? 0 > own }
        let preparer = preparer ?? store.preparer(salts: AuthorSalts())
        guard let described = preparer.describe(record.documents, accounted: record.day) else { return [] }
        // Subjects are indexed once, not with each card.
        return described.keys.map { NodeIndex.Term(token: $0, value: UInt64(record.anchor)) }
    }

    /// Returns the place of each entry in its record's order of arrival. The opening has place 0.
    func places(of anchor: Int64) throws -> [Int64: Int64] {
        let select = try connection.statement("SELECT at, place FROM amendment WHERE record = ? AND place > 0")
        select.bind(anchor)
        var places = [anchor: Int64(0)]
        while try select.next() { places[select.integer(0)] = select.integer(1) }
        return places
    }

    /// Returns the subjects of a record by slot, as they were after one of its entries. Slots that later entries have
    /// added are among them.
    func subjects(of anchor: Int64, after place: Int64) throws -> [UInt16: UInt64] {
        var subjects = try reading.subjects(of: anchor).mapValues(\.number)
        // The latest change comes first, so that the last value written is the subject right after `place`.
        let before = try connection.statement(
            "SELECT slot, subject FROM former WHERE record = ? AND place > ? ORDER BY place DESC")
        before.bind(anchor, place)
        while try before.next() { subjects[UInt16(before.integer(0))] = UInt64(before.integer(1)) }
        return subjects
    }
}
