import Contract
import Law
import LegalServices
import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase
import Synchronization
import TerritoryShard
import Wire

/// Records and documents of a territory's shard. All of this works without a line to the centre.
extension TerritoryService {
    // MARK: Documents

    func submit(_ document: [UInt8], kind: String?, caller: Caller) async throws(NodeError) -> SubmissionOutcome {
        await settled()
        return try await take(document, kind: kind, caller: caller)
    }

    func openIntake(
        kind: String?, counting: IntakeCounting, caller: Caller
    ) async throws(NodeError) -> any Intake {
        // Wait for the start check before the stream begins. Otherwise the node would refuse the first lines and accept
        // later ones.
        if counting != .only { await settled() }
        return intake(kind: kind, caller: caller, counting: counting)
    }

    func amendment(of number: String, _ caller: Caller) async throws(NodeError) -> Amendment {
        await settled()
        let record = try found(number, caller)
        for document in record.documents { try mayBeOpened(document.at) }
        try await node.requireReplicated(record.documents.map(\.at))
        return Amendment(
            record: record.unrestricted, body: node.seat.territory, officer: caller.officer,
            today: Day(milliseconds: now()))
    }

    // MARK: Records

    func record(_ number: String, caller: Caller) async throws(NodeError) -> RecordAnswer {
        let record = try found(number, caller)
        let step = try lastStep(of: record)
        let shown = try await ownJournal.shown([record] + [step].compactMap(\.self), as: "record.show", caller)
        var answer = shown[0].answer(rendering, after: step == nil ? nil : shown.last)
        let unsent = UnsentRows(node.store, await node.standing.state)
        answer.unsent = record.documents.filter { unsent.contains($0.at) }.map(record.provisional(of:))
        answer.isReleased = try NodeError.translated(node.store.isReleased(record.documents[0].at))
        answer.references = try references(of: shown[0])
        answer.formerNumbers = try NodeError.translated(
            node.store.formerNumbers(of: record.documents.map(\.at)).filter { $0 != answer.number })
        answer.formerNumbers += try replacedNumbers(of: record).filter { !answer.formerNumbers.contains($0) }
        return answer
    }

    func descriptions(of numbers: [String], caller: Caller) async throws(NodeError) -> [RecordDescriptionAnswer] {
        var records: [(number: String, record: ReadRecord)] = []
        for number in numbers {
            let record = try SkippedRecords.skipping(number) { () throws(NodeError) in try found(number, caller) }
            if let record { records.append((number, record)) }
        }
        try await node.requireReplicated(records.flatMap(\.record.documents).map(\.at))
        return try await described(records) { shown throws(NodeError) in
            try await ownJournal.shown(shown, as: "record.list", caller)
        }
    }

    func history(_ number: String, caller: Caller) async throws(NodeError) -> [HistoryAnswer] {
        let record = try found(number, caller)
        return try await ownJournal.shown(record, as: "record.history", caller).history(rendering)
    }

    /// Throws if the record is older than a restore and the downlink is not complete yet. Such a record must not be
    /// opened or corrected.
    func mayBeOpened(_ at: LogAddress) throws(NodeError) {
        guard node.store.recovered.awaitsDownlink, at.author != node.seat.author else { return }
        throw NodeError(
            .readOnly, "This record is older than the node's restore, and the node still waits for data of the centre.",
            remedy: "Try again when `esep node status` shows the state `serving`.", words: .olderThanRestore)
    }

    private func address(of number: String) throws(NodeError) -> LogAddress? {
        try NodeError.translating { () throws(StorageError) -> LogAddress? in
            if let provisional = ProvisionalNumber(number) {
                if let own = try node.store.address(of: provisional) { return own }
                return try node.store.held(provisional: provisional)
            }
            if let confirmed = ConfirmedNumber(number) {
                if let own = try node.store.address(of: confirmed) { return own }
                return try node.store.held(confirmed: confirmed)
            }
            return nil
        }
    }

    func markingReleased(_ lines: [RecordListAnswer.Line]) throws(NodeError) -> [RecordListAnswer.Line] {
        var lines = lines
        for place in lines.indices {
            guard let entry = try address(of: lines[place].provisional) else { continue }
            lines[place].isReleased = try NodeError.translated(node.store.isReleased(entry))
        }
        return lines
    }

    func awaitCopies(ofRepeats numbers: [String]) async throws(NodeError) {
        let isShowable = try await node.replicatedEntryFilter()
        guard !isShowable(LogAddress(author: node.seat.author, index: 1 << 40 - 1)) else { return }
        let entries = try numbers.map { number throws(NodeError) in try address(of: number) }
        try await node.requireReplicated(entries.compactMap(\.self))
    }

    func record(numbered number: String) throws(NodeError) -> ReadRecord? {
        guard let address = try address(of: number) else { return nil }
        return try read(opening: address)
    }

    /// Returns the record with this number. A record that the caller may not see is answered like one that does not
    /// exist here, so the request continues to the centre.
    func found(_ number: String, _ caller: Caller) throws(NodeError) -> ReadRecord {
        guard let address = try address(of: number), caller.reach.includesShard(of: node.seat.territory) else {
            throw NodeError(
                .notFound, "\(node.seat.territory) has no record \(number).",
                remedy: "Give a number as `esep register` printed it, or ask the centre.", field: "number",
                words: .noRecord(number))
        }
        guard let record = try read(opening: address) else {
            throw NodeError(.damaged, "Record \(number) cannot be read.", remedy: "Run `esep node verify`.")
        }
        return record
    }

    /// Returns the record that contains an entry, which is usually its opening.
    func read(opening entry: LogAddress) throws(NodeError) -> ReadRecord? {
        try records(linkedTo: NodeError.translated(node.store.opening(of: entry))).containing(entry)
    }

    /// Returns the records whose entries the shard links to an opening. There are several if different cards have one
    /// id.
    func records(linkedTo opening: LogAddress) throws(NodeError) -> [ReadRecord] {
        let stored = try NodeError.translated(node.store.record(opening: opening))
        let memory = node.opener.memories?.memory(of: opening, documents: stored.count)
        let documents = try stored.map { one throws(NodeError) in try judged(one, memory) }.compactMap(\.self)
        guard documents.count(where: \.entry.act.opens) > 1 else {
            return try record(of: documents, stored).map { [$0] } ?? []
        }
        var numbers: [LogAddress: Serial] = [:]
        for one in stored {
            let held = try NodeError.translated(node.store.held(opening: one.at))
            numbers[one.at] = one.confirmed ?? held?.confirmed
        }
        let own = node.store.formers.map(\.author) + [node.seat.author]
        let parts = documents.separated(numbers: numbers, in: catalogue, isOwn: own.contains)
        return try parts.map { part throws(NodeError) in
            var one = try record(of: part, part.compactMap { document in stored.first { $0.at == document.at } })
            one?.sharesID = parts.count > 1
            return one
        }.compactMap(\.self)
    }

    private func record(of documents: [ReadDocument], _ stored: [StoredEntry]) throws(NodeError) -> ReadRecord? {
        guard let opening = stored.first?.at else { return nil }
        let own = AuthorName(place: node.seat.territory, seat: node.seat.seat)
        // Receipts bring the numbers of own records, so only records of other authors need this read.
        let held: TerritoryStore.KnownTransfer? =
            try opening.author == node.seat.author
            ? nil : NodeError.translated(node.store.held(opening: opening))
        var names: [AuthorNumber: AuthorName] = [.centre: .centre, node.seat.author: own]
        for former in node.formers {
            names[former.author] = AuthorName(place: node.seat.territory, seat: former.seat)
        }
        if let held { names[opening.author] = AuthorName(place: held.territory, seat: held.seat) }
        for document in documents where names[document.at.author] == nil {
            names[document.at.author] = AuthorName(place: "author \(document.at.author.number)", seat: 1)
        }
        let findings = stored.flatMap(\.findings).map { finding in
            catalogue.problem(finding.code, path: finding.field, on: Day(milliseconds: now()))
        }
        var record = ReadRecord(
            documents: documents, confirmed: stored.first?.confirmed ?? held?.confirmed, findings: findings,
            names: names, law: law.current)
        let isNumbered = record?.confirmed != nil
        record?.hasUnjudgedDocuments =
            !isNumbered || stored.contains { $0.at.author == node.seat.author && $0.confirmed == nil }
        return record
    }

    /// Returns a document of a record, with the mark of damage. Throws if the entry cannot be decoded.
    private func judged(_ stored: StoredEntry, _ memory: RecordMemory?) throws(NodeError) -> ReadDocument? {
        guard var read = document(stored, memory: memory) else {
            // Without this entry, the record would show values that it has replaced.
            _ = try decode(stored.bytes, at: stored.at)
            return nil
        }
        let unopened = read.entry.unopened(besides: read.opened)
        guard !unopened.isEmpty else { return read }
        read.isUnread =
            try NodeError.translated(node.blocks.damage(among: unopened, of: read.entry, at: read.at)) != nil
        if read.isUnread { noteUnread(stored.at) }
        return read
    }

    func document(_ stored: StoredEntry, memory: RecordMemory? = nil) -> ReadDocument? {
        let salt = stored.nonceSalt ?? 0
        func open() -> RecordMemory.Opened? {
            guard let entry = try? EntryCodec.decode(stored.bytes), case .document(let document) = entry.body else {
                return nil
            }
            return (entry.stamp, document, node.opener.open(document, at: stored.at, salt: salt))
        }
        let read = memory == nil ? open() : memory?.document(at: stored.at, bytes: stored.bytes, salt: salt, open: open)
        return read.map {
            ReadDocument(
                at: stored.at, stamp: $0.stamp, isSuspect: false, entry: $0.entry, opened: $0.blocks, memory: memory)
        }
    }

    // MARK: Discrepancies

    func discrepancies(_ filter: DiscrepancyFilter, caller: Caller) async throws(NodeError) -> DiscrepancyListAnswer {
        let own = node.seat.territory
        guard (filter.territory ?? own) == own, caller.reach.includesShard(of: own) else {
            return DiscrepancyListAnswer(discrepancies: [], next: nil)
        }
        let (found, end) = try disputed(filter)
        let records = try await ownJournal.shown(found.map(\.record), as: "discrepancy.list", caller)
        let rendering = rendering
        let each = zip(found, records).map { ($0.opening.packed, $1.discrepancies(rendering)) }
        // Records with one id share a position of the cursor.
        let all = Dictionary(each, uniquingKeysWith: +).sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
        return DiscrepancyListAnswer(all, filter, end: end.map { DiscrepancyCursor(record: $0.packed) })
    }

    /// Returns enough records with discrepancies for one page, and the address at which the search continues.
    private func disputed(
        _ filter: DiscrepancyFilter
    ) throws(NodeError) -> (found: [(opening: LogAddress, record: ReadRecord)], end: LogAddress?) {
        var found: [(opening: LogAddress, record: ReadRecord)] = []
        var after = LogAddress(packed: filter.start)
        var count = -(filter.after?.shown ?? 0)
        var left = filter.after == nil ? Int.max : filter.scanned
        while left > 0 {
            let editions = law.current.enacted.count
            let page = try NodeError.translated(
                node.store.discrepancyCandidates(after: after, limit: min(left, 500), editions: editions))
            if page.openings.isEmpty { return (found, nil) }
            left -= page.openings.count
            for opening in page.openings {
                after = opening
                let linked = try skippingDamage(in: opening) { () throws(NodeError) in try records(linkedTo: opening) }
                guard let linked else { continue }
                if linked.count == 1, linked[0].isUndisputed {
                    node.store.dismiss(opening, of: page)
                    continue
                }
                for record in linked where (filter.kind ?? record.kind.code) == record.kind.code {
                    let fields = record.shownDiscrepancies.count
                    if fields > 0 { found.append((opening, record)) }
                    count += fields
                }
                if count >= filter.limit { return (found, after) }
            }
        }
        return (found, after)
    }

    func discrepancy(number: String, field: String, caller: Caller) async throws(NodeError) -> DiscrepancyAnswer {
        let record = try found(number, caller)
        return try await ownJournal.shown(record, as: "discrepancy.show", caller)
            .discrepancy(path: field, rendering)
    }
}

extension [ReadRecord] {
    /// Returns the record with this entry, or else the first one: the index can name an entry that was quarantined.
    func containing(_ entry: LogAddress) -> ReadRecord? {
        first { $0.documents.contains { $0.at == entry } } ?? first
    }
}
