package import Law
package import Records
package import Roles
package import Storage
package import StoreBase
import Synchronization
package import Vault
import Wire

/// Completes the index after a start: reads, opens and indexes the entries after the last indexed one.
package struct TerritoryIndexing: Sendable {
    private let store: TerritoryStore
    /// Authors of this territory, current and former.
    private let own: Set<AuthorNumber>
    private let index: NodeIndex
    private let opener: any BlockDecryptor
    private let blind: BlindIndexKey
    private let catalogue: Catalogue

    /// Number of entries read at a time. The limit bounds the memory.
    private static let group = 2_000

    package init(
        store: TerritoryStore, index: NodeIndex, opener: any BlockDecryptor, blind: BlindIndexKey, catalogue: Catalogue
    ) {
        self.store = store
        own = Set(store.formers.map(\.author) + [store.seat.author])
        self.index = index
        self.opener = opener
        self.blind = blind
        self.catalogue = catalogue
    }

    /// Opens the shard's index at a start. Deletes the index first if it contains entries that the log lacks, because
    /// it then belongs to another copy of the store. Also deletes it if the node has restored former logs, whose blocks
    /// it may now be able to open.
    package static func open(
        path: String, owner: FileOwner, for store: TerritoryStore, limits: IndexLimits = IndexLimits()
    ) throws(StorageError) -> NodeIndex {
        if store.recovered.mustRebuildIndex { try NodeIndex.remove(path: path) }
        let index = try NodeIndex(path: path, owner: owner, limits: limits)
        if store.growingLogs.contains(where: { index.indexedUpTo($0.author) > $0.index }) { try index.clear() }
        // With terms of another version, lookups would miss entries.
        if index.hasRowsOfEarlierRelease { try index.clear() }
        let file = store.file
        index.makeStoreDurable = { () throws(StorageError) in try makeDurable(file) }
        return index
    }

    /// Syncs everything that was committed so far. Turns that only receive are not synced by themselves.
    private static func makeDurable(_ file: DatabaseFile) throws(StorageError) {
        try file.transaction { connection in
            // SQLite syncs only a transaction that has changed a page.
            try connection.execute("UPDATE state SET stamp = stamp + 1")
            try connection.execute("UPDATE state SET stamp = stamp - 1")
        }
    }

    /// Completes the index at a start if that takes less than a second. Otherwise only notes how many rows are missing,
    /// and the caller runs `complete` beside the node.
    package func begin() throws(StorageError) {
        let missing = try missingRows()
        if missing <= index.limits.rowsAtStart { try complete() } else { index.lacks = missing }
    }

    /// Entries that are not in the index, at most. The number of those of other authors is unknown, but each came at a
    /// position of the downlink, and has a salt.
    private func missingRows() throws(StorageError) -> EntryIndex {
        let state = store.recovered
        var missing = hasDownlink ? 0 : EntryIndex(state.downlink)
        if missing > 0, !state.awaitsDownlink {
            let salts: Int64? = try store.file.read { try $0.row("SELECT count(*) FROM salts") { $0.integer(0) } }
            missing = min(missing, EntryIndex(salts ?? 0))
        }
        for (author, last) in [(store.seat.author, state.last)] + state.formers.map({ ($0.author, $0.local) }) {
            missing += last - min(last, index.indexedUpTo(author))
        }
        return missing
    }

    /// True if the index has everything that came over the downlink. While former logs return, entries also arrive
    /// beside the downlink.
    private var hasDownlink: Bool {
        let state = store.recovered
        return state.downlink > 0 && !state.awaitsDownlink && index.downlink == state.downlink
    }

    /// Returns the number of entries that were decoded. After an orderly stop it is 0, however long the logs are.
    ///
    /// - Parameters:
    ///   - note: receives the number of rows that the index still lacks, if they are many.
    ///   - goesOn: called several times a second. An error that it throws ends the work, and the next call continues.
    @discardableResult
    package func complete(
        _ note: @escaping IndexingReport.Note = { _ in }, goesOn: () throws(StorageError) -> Void = {}
    ) throws(StorageError) -> Int {
        var report = IndexingReport(of: try missingRows(), in: index, note)
        var count = 0
        for end in store.growingLogs { count += try complete(upTo: end, &report, goesOn) }
        count += try completeForeign(&report, goesOn)
        try retryUnread(isStart: true)
        report.end()
        return count
    }

    /// Indexes the entries of one log after its last indexed one.
    private func complete(
        upTo end: LogAddress, _ report: inout IndexingReport, _ goesOn: () throws(StorageError) -> Void
    ) throws(StorageError) -> Int {
        let (author, last) = (end.author, end.index)
        var count = 0
        var next = index.indexedUpTo(author) + 1
        while next <= last {
            try goesOn()
            let entries = try store.readLog(
                of: author, from: next, maximumBytes: 4 << 20, maximumEntries: min(Self.group, Int(last - next) + 1))
            guard !entries.isEmpty else {
                throw .damaged(file: "store.sqlite", what: "the log ends before entry \(next)")
            }
            let placed = entries.enumerated().map { offset, bytes in
                (LogAddress(author: author, index: next + UInt64(offset)), bytes)
            }
            let read = try read(placed)
            var known = try index.knownSoFar(read.compactMap(\.identity))
            try index.insert(try appended(read, after: &known))
            next += UInt64(entries.count)
            count += entries.count
            try report.add(EntryIndex(entries.count))
        }
        return count
    }

    /// Indexes entries of other authors. They arrive in the order of the downlink: the history of a transferred record
    /// can come after newer entries of the same author. The last indexed entry of an author therefore does not prove
    /// that earlier ones are indexed, so each entry is looked up, unless the index has the whole downlink.
    private func completeForeign(
        _ report: inout IndexingReport, _ goesOn: () throws(StorageError) -> Void
    ) throws(StorageError) -> Int {
        if hasDownlink { return 0 }
        let state = store.recovered
        // Copies were indexed just before. The logs of earlier seats are complete, and were indexed in their order.
        let whole = state.formers.filter {
            $0.kind != .continued || !state.awaitsDownlink && index.indexedUpTo($0.author) >= $0.local
        }
        var count = 0
        var after: LogAddress?
        while true {
            try goesOn()
            let entries = try store.foreignEntries(after: after, limit: Self.group)
            guard let last = entries.last else {
                try index.cover(downlink: state.downlink)
                return count
            }
            if let log = whole.first(where: { $0.author == entries[0].at.author && entries[0].at.index <= $0.local }) {
                after = LogAddress(author: log.author, index: log.local)
                continue
            }
            count += entries.count
            let read = try read(entries).filter { $0.identity != nil }
            var known = try index.knownSoFar(read.compactMap(\.identity))
            if state.awaitsDownlink {
                // The index can still name a copy that was set aside. Corrections would then not find the record.
                for identity in try store.aside.displaced(among: known) { known[identity] = nil }
            }
            var missing = read.filter { one in
                one.at.index > index.indexedUpTo(one.at.author) || one.identity.map { known[$0] == nil } ?? false
            }[...]
            // Entries are inserted author by author, because each call stores the last indexed entry of an author.
            while let author = missing.first?.at.author {
                let ofAuthor = missing.prefix { $0.at.author == author }
                try index.insert(try appended(Array(ofAuthor), after: &known))
                missing = missing.dropFirst(ofAuthor.count)
            }
            after = last.at
            try report.add(EntryIndex(entries.count))
        }
    }

    // MARK: Entries that arrive early

    /// Continues after the entries of other authors that a turn has indexed. The downlink and the logs of other nodes
    /// reach a node in any order. So an amendment can precede the opening of its record, and a copied document its key
    /// or its edition.
    package func follow(_ entries: [AppendedEntry]) throws(StorageError) {
        var indexed = entries
        if store.hasUnlinked {
            let openings = entries.filter { $0.indexed?.document.opening == $0.at }.map(\.at)
            let read = try read(store.amendments(of: openings))
            var known = try index.knownSoFar(read.compactMap(\.identity))
            let waiting = try appended(read.filter { $0.identity.map { known[$0] == nil } ?? false }, after: &known)
            try index.insert(waiting, areLast: false)
            indexed += waiting
        }
        let copies = store.formers.filter { $0.kind != .continued }.map(\.author)
        let unread = indexed.filter { copies.contains($0.at.author) && isUnread($0) }.map(\.at)
        try withoutFailingIfFull { () throws(StorageError) in try store.noteUnread(unread) }
    }

    /// Writes a note beside a turn or a start. A full disk must undo neither.
    private func withoutFailingIfFull(_ write: () throws(StorageError) -> Void) throws(StorageError) {
        do throws(StorageError) { try write() } catch .full {}
    }

    private func isUnread(_ entry: AppendedEntry) -> Bool {
        guard case .document(let document) = entry.entry.body, let known = entry.indexed?.document, known.at == entry.at
        else { return false }
        return known.content == nil || catalogue.edition(on: document.edition).kind(document.kind) == nil
    }

    /// Indexes the copied documents again that could not be read when they arrived.
    ///
    /// - Parameter isStart: true at a start. Documents that the index's file has in readable form are then forgotten.
    package func retryUnread(isStart: Bool) throws(StorageError) {
        var last: LogAddress?
        while true {
            let rows = try store.unread(after: last, limit: Self.group)
            guard let end = rows.last else { return }
            let read = try read(rows)
            last = end.at
            var known = try index.knownSoFar(read.compactMap(\.identity))
            let before = known
            let entries = try appended(read, after: &known)
            try index.insert(entries, areLast: false)
            let done = entries.filter {
                !isUnread($0) && $0.indexed.map { before[$0.identity]?.content != nil } ?? true
            }
            if isStart {
                try withoutFailingIfFull { () throws(StorageError) in try store.forgetUnread(done.map(\.at)) }
            }
        }
    }

    /// Omits entries that do not decode. They are noted, so that searches name them and each start tries them again.
    private func read(_ rows: [(at: LogAddress, bytes: [UInt8])]) throws(StorageError) -> [ReadEntry] {
        var entries: [ReadEntry] = []
        var damaged: [LogAddress] = []
        for (at, bytes) in rows {
            guard let entry = try? EntryCodec.decode(bytes) else {
                damaged.append(at)
                continue
            }
            let identity: RecordID? = if case .document(let document) = entry.body { document.identity } else { nil }
            entries.append(ReadEntry(at: at, bytes: bytes, entry: entry, identity: identity))
        }
        try store.noteUnindexed(damaged)
        return entries
    }

    /// Stored entry after decoding.
    private struct ReadEntry {
        let at: LogAddress
        let bytes: [UInt8]
        let entry: Entry
        /// Identity of the document. Nil for other entries.
        let identity: RecordID?
    }

    /// - Parameter known: documents that the index contains already. The new ones are added, so that a document that
    ///   two copies registered keeps its first number, also if both entries are in one group.
    private func appended(
        _ entries: [ReadEntry], after known: inout [RecordID: KnownDocument]
    ) throws(StorageError) -> [AppendedEntry] {
        let sealings = try store.sealings(of: entries.map(\.at))
        return try zip(entries, sealings).map { (one, sealing) throws(StorageError) in
            var indexed: AppendedEntry.Indexed?
            if case .document(let document) = one.entry.body, let id = one.identity {
                let identity = document.indexKey(beside: known[id])
                if let later = known[identity]?.at, later != one.at, isOwn(one.at),
                    try store.file.read({ try DuplicateArrivalOrder(connection: $0).contains(later, after: one.at) })
                {
                    known[identity] = nil
                }
                let found = self.indexed(
                    document, of: identity, at: one.at, salt: sealing.salt ?? 0, opening: sealing.opening,
                    known: known[identity])
                known[identity] = found.document
                indexed = found
            }
            return AppendedEntry(at: one.at, entry: one.entry, bytes: one.bytes, indexed: indexed)
        }
    }

    /// - Parameter known: the same document, if the index contains it.
    private func indexed(
        _ document: DocumentEntry, of identity: RecordID, at: LogAddress, salt: UInt64, opening: LogAddress,
        known: KnownDocument?
    ) -> AppendedEntry.Indexed {
        let opened = opener.open(document, at: at, salt: salt)
        let tokens = Self.tokens(of: document, opened.flatMap(\.writes), blind: blind, catalogue: catalogue)
        if let known, keeps(known, against: document, at: at, opening: opening) {
            // The document arrived twice, for example through two territories. The index keeps the entry that it knows,
            // because a clerk may have received its number. The new entry can have other search terms.
            return AppendedEntry.Indexed(identity: identity, document: known, tokens: tokens)
        }
        return AppendedEntry.Indexed(
            identity: identity,
            document: KnownDocument(
                at: at, content: Self.content(of: opened, blind),
                record: document.record, opening: opening, number: document.number, kind: document.kind),
            tokens: tokens)
    }

    private func keeps(
        _ known: KnownDocument, against document: DocumentEntry, at: LogAddress, opening: LogAddress
    ) -> Bool {
        // Partners that were cut off from each other can both have registered a correction.
        guard document.act.opens else {
            return known.at.author == store.seat.author && isOwn(at) && at.author != known.at.author
        }
        return isOwn(at) ? opening != at && isOwn(known.at) : opening != at || isOwn(known.at)
    }

    /// True if this territory wrote the entry.
    private func isOwn(_ at: LogAddress) -> Bool { own.contains(at.author) }

    /// Adds content and search terms to a document that another node has written. `Roles` cannot open its blocks.
    ///
    /// - Parameter salt: random part of the nonces of its blocks.
    package static func withTerms(
        _ entry: AppendedEntry, salt: UInt64, opener: any BlockDecryptor, blind: BlindIndexKey, catalogue: Catalogue
    ) -> AppendedEntry {
        guard case .document(let document) = entry.entry.body, let known = entry.indexed?.document else { return entry }
        var entry = entry
        let opened = opener.open(document, at: entry.at, salt: salt)
        if known.at == entry.at { entry.indexed?.document.content = content(of: opened, blind) }
        entry.indexed?.tokens = tokens(of: document, opened.flatMap(\.writes), blind: blind, catalogue: catalogue)
        return entry
    }

    private static func content(of opened: [OpenedBlock], _ blind: BlindIndexKey) -> Token? {
        opened.first { $0.slot == 0 }?.content.map { blind.token("content", bytes: $0.bytes) }
    }

    /// Returns the search tokens of a document.
    package static func tokens(
        of document: DocumentEntry, _ opened: [Write], blind: BlindIndexKey, catalogue: Catalogue
    ) -> [Token] {
        let values = Values(
            (document.writes + opened).compactMap { write in
                write.value.map { FieldValue(field: write.field, value: $0) }
            })
        let edition = catalogue.edition(on: document.edition)
        guard let kind = edition.kind(document.kind) else { return [] }
        return blind.searchTokens(
            of: values, kind: kind, in: edition, document: document.document, opens: document.act.opens)
    }
}

extension TerritoryStore {
    /// Ends of the logs that grow beside the downlink, as of the start: the own log, and the copies.
    fileprivate var growingLogs: [LogAddress] {
        [LogAddress(author: seat.author, index: recovered.last)]
            + recovered.formers.filter { $0.kind != .continued }.map { LogAddress(author: $0.author, index: $0.local) }
    }
}
