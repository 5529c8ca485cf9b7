import Contract
import Law
import LegalServices
import NodeBase
import Records
import Replication
import Roles
import Storage
import StoreBase
import TerritoryShard
import Vault

/// Lists of the records in a territory's shard, by page.
extension TerritoryService {
    func records(_ filter: RecordFilter) async throws(NodeError) -> RecordListAnswer {
        guard filter.reach.includesShard(of: node.seat.territory) else {
            return RecordListAnswer(records: [], next: nil)
        }
        // No address is negative.
        if let text = filter.after, text.contains("-") { throw .wrongCursor(text) }
        let candidates = try NodeError.translated(indexed(filter))
        if candidates != nil { noteUnindexed() }
        if let territory = filter.territory, territory != node.seat.territory {
            let page = try held(filter, from: territory, among: candidates)
            return RecordListAnswer(records: try markingReleased(page.records), next: page.next)
        }
        // Logs of this node, from the oldest seat to the present one, and those of the territory's other nodes.
        let formers = node.store.formers
        let own = formers.filter { $0.kind == .continued }.map(\.author) + [node.seat.author]
        let nodes = [own, formers.filter { $0.kind != .continued }.map(\.author)].filter { !$0.isEmpty }
        var cursor = RecordCursor(filter.after, count: nodes.count)
        let pages = try nodes.enumerated().map { place, logs throws(NodeError) -> RecordPage in
            guard !cursor.hasEnded(place) else { return RecordPage(lines: []) }
            let after = cursor.address(place).flatMap { nodes.count == 1 || logs.contains($0.author) ? $0 : nil }
            if let candidates {
                return try page(of: candidates.filter { logs.contains($0.author) }, after: after, filter)
            }
            if filter.kind != nil || !filter.plaintextTerms.isEmpty { return try page(in: logs, after: after, filter) }
            return try filter.isNewestFirst
                ? newest(filter, of: logs, after: after) : oldest(filter, of: logs, after: after)
        }
        let lines = cursor.merge(pages, limit: filter.limit, isNewestFirst: filter.isNewestFirst)
        return try await list(lines, next: cursor.text)
    }

    private func list(_ lines: [RecordPage.Line], next: String?) async throws(NodeError) -> RecordListAnswer {
        let isShowable = try await node.replicatedEntryFilter()
        return RecordListAnswer(
            records: try markingReleased(lines.filter { isShowable($0.at) }.map(\.shown)), next: next)
    }

    func unsent(_ call: ServiceCall) async throws(NodeError) -> RecordListAnswer {
        if !call.caller.reach.includesShard(of: node.seat.territory) { try call.caller.requireNation() }
        let (after, limit) = (try call.after(), try call.limit())
        let unsent = UnsentRows(node.store, await node.standing.state)
        let rows = try NodeError.translated(unsent.documents(after: after, limit: limit + 1))
        var lines: [RecordPage.Line] = []
        for (at, bytes) in rows.prefix(limit) {
            let entry = try skippingDamage(in: at) { () throws(NodeError) in try decode(bytes, at: at) }
            guard let entry, case .document(let document) = entry.body else { continue }
            var shown = RecordListAnswer.Line(
                number: nil, provisional: provisional(kind: document.kind, number: document.number, by: at.author),
                kind: document.kind, territory: node.seat.territory, state: .registered,
                first: FirstDocument(document, opened: [], at: entry.stamp, catalogue))
            (shown.act, shown.caseNumber) = (document.act.word, nil)
            lines.append(RecordPage.Line(at: at, stamp: entry.stamp, shown: shown))
        }
        return try await list(lines, next: rows.count > limit ? String(rows[limit - 1].at.packed) : nil)
    }

    /// Commits the audit log entry of a search that has found these records by encrypted data.
    func auditSearch(finding lines: [RecordListAnswer.Line], _ caller: Caller) async throws(NodeError) {
        let numbers = lines.map(\.provisional).joined(separator: " ")
        let notes = AccessNote.writes(of: "record.list", by: caller, terms: numbers)
        try await ownJournal.write("record.list", notes, at: 0, caller)
    }

    /// Returns the entries of the candidates in the index, in the order of the list; nil if the search needs a scan.
    /// Any entry of a record can be the one that the list shows, because two nodes can register the same document.
    private func indexed(_ filter: RecordFilter) throws(StorageError) -> [LogAddress]? {
        guard let terms = filter.terms(in: catalogue) ?? filter.first.document.map({ [.documentID($0)] }),
            let found = try node.index.allValues(of: terms.map { files.blind.token($0.domain, $0.text) })
        else { return nil }
        var entries: Set<LogAddress> = []
        for packed in found {
            let opening = try node.store.opening(of: LogAddress(packed: packed))
            entries.formUnion(try node.store.record(opening: opening).map(\.at))
        }
        return filter.isNewestFirst ? entries.sorted(by: >) : entries.sorted()
    }

    private func page(
        of candidates: [LogAddress], after: LogAddress?, _ filter: RecordFilter
    ) throws(NodeError) -> RecordPage {
        var lines: [RecordPage.Line] = []
        for at in candidates where filter.lists(at, after: after) {
            guard let stored = try NodeError.translated(node.store.entry(at)),
                let line = try line(stored.bytes, at: at, isAmended: true, filter)
            else { continue }
            guard lines.count < filter.limit else { return RecordPage(lines: lines, next: lines.last?.at) }
            lines.append(line)
        }
        return RecordPage(lines: lines)
    }

    private func page(
        in logs: [AuthorNumber], after: LogAddress?, _ filter: RecordFilter
    ) throws(NodeError) -> RecordPage {
        var lines: [RecordPage.Line] = []
        var left = filter.scanned
        var last = after
        var unread = (filter.isNewestFirst ? logs.sorted(by: >) : logs.sorted())[...]
        while let log = unread.first {
            let start = last
            let candidates = try NodeError.translated(
                node.store.candidates(
                    with: filter.plaintextTerms, kind: filter.kind, in: log, after: start,
                    isNewestFirst: filter.isNewestFirst, limit: max(1, filter.entriesAtOnce)))
            if candidates.isEmpty { unread.removeFirst() }
            for at in candidates {
                let isAmended = try amended(after: LogAddress(packed: at.packed - 1), among: 1).contains(at)
                if let stored = try NodeError.translated(node.store.entry(at)),
                    let line = try line(stored.bytes, at: at, isAmended: isAmended, filter)
                {
                    lines.append(line)
                }
                last = at
                left -= 1
                if lines.count >= filter.limit || left <= 0 { return RecordPage(lines: lines, next: at) }
            }
        }
        return RecordPage(lines: lines)
    }

    private func oldest(_ filter: RecordFilter, of logs: [AuthorNumber], after: LogAddress?) throws(NodeError)
        -> RecordPage
    {
        let begin = LogAddress(author: logs[0], index: 0).packed
        var at = LogAddress(packed: max(begin, after?.packed ?? 0))
        var lines: [RecordPage.Line] = []
        var left = filter.scanned
        while lines.count < filter.limit, left > 0 {
            let from = at
            let entries = try NodeError.translated(
                node.store.readLog(
                    of: from.author, from: from.index + 1, maximumBytes: 1 << 20,
                    maximumEntries: filter.entriesAtOnce))
            if entries.isEmpty {
                guard let following = logs.first(where: { $0 > from.author }) else {
                    return RecordPage(lines: lines, next: nil)
                }
                at = LogAddress(author: following, index: 0)
                continue
            }
            left -= entries.count
            let amended = try amended(after: from, among: entries.count)
            for bytes in entries {
                guard lines.count < filter.limit else {
                    return RecordPage(lines: lines, next: at)
                }
                at.index += 1
                if let line = try line(bytes, at: at, isAmended: amended.contains(at), filter) { lines.append(line) }
            }
        }
        return RecordPage(lines: lines, next: at)
    }

    private func newest(_ filter: RecordFilter, of logs: [AuthorNumber], after: LogAddress?) throws(NodeError)
        -> RecordPage
    {
        var at = after ?? .end(of: logs[logs.count - 1])
        var lines: [RecordPage.Line] = []
        var left = filter.scanned
        while left > 0 {
            let end = at
            let entries = try NodeError.translated(node.store.newestDocuments(before: end, limit: filter.entriesAtOnce))
            guard let oldest = entries.last?.at else {
                guard let former = logs.last(where: { $0 < end.author }) else {
                    return RecordPage(lines: lines, next: nil)
                }
                at = .end(of: former)
                continue
            }
            left -= entries.count
            let amended = try amended(
                after: LogAddress(author: oldest.author, index: oldest.index - 1), among: entries.count)
            for entry in entries {
                at = entry.at
                if let line = try line(entry.bytes, at: at, isAmended: amended.contains(at), filter) {
                    lines.append(line)
                }
                if lines.count == filter.limit { return RecordPage(lines: lines, next: at) }
            }
        }
        return RecordPage(lines: lines, next: at)
    }

    /// Returns records that another territory opened and that this one holds, too.
    private func held(
        _ filter: RecordFilter, from territory: String, among candidates: [LogAddress]?
    ) throws(NodeError) -> RecordListAnswer {
        let after = filter.after.flatMap { Int64($0) }
        let rows = try NodeError.translating { () throws(StorageError) -> [TerritoryStore.KnownTransfer] in
            guard let candidates else {
                let start = try node.store.seek(
                    filter.plaintextTerms, after: after ?? (filter.isNewestFirst ? .max : 0),
                    isNewestFirst: filter.isNewestFirst)
                guard let start else { return [] }
                return try node.store.held(
                    from: territory, after: start.after, limit: filter.limit, isNewestFirst: filter.isNewestFirst)
            }
            return try candidates.filter { filter.lists($0, after: after.map { LogAddress(packed: $0) }) }
                .map { at throws(StorageError) in try node.store.held(opening: at) }.compactMap(\.self)
        }
        var lines: [RecordListAnswer.Line] = []
        for row in rows where row.territory == territory {
            let record = try skippingDamage(in: row.opening) { () throws(NodeError) in try read(opening: row.opening) }
            guard let record, filter.kind == nil || filter.kind == record.kind.code,
                try filter.admitsPlate(of: { record })
            else { continue }
            let documents = record.listed(catalogue)
            guard filter.first.admits(documents) else { continue }
            lines.append(
                RecordListAnswer.Line(
                    number: ConfirmedNumber(row.confirmed).text, provisional: row.provisional, kind: record.kind.code,
                    territory: row.territory, state: record.merged.isCancelled ? .cancelled : .accounted,
                    first: FirstDocument(documents)))
            if lines.count == filter.limit { return RecordListAnswer(records: lines, next: String(row.opening.packed)) }
        }
        let isComplete = candidates != nil || rows.count < filter.limit
        return RecordListAnswer(
            records: lines, next: isComplete ? nil : rows.last.map { String($0.opening.packed) })
    }

    /// Returns the openings of those records that were corrected or cancelled, among some entries of a log.
    private func amended(after address: LogAddress, among count: Int) throws(NodeError) -> Set<LogAddress> {
        Set(
            try NodeError.translated(node.store.amendedRecords(after: address, limit: count)))
    }

    private func line(
        _ bytes: [UInt8], at: LogAddress, isAmended: Bool, _ filter: RecordFilter
    ) throws(NodeError) -> RecordPage.Line? {
        try skippingDamage(in: at) { () throws(NodeError) in
            try line(of: decode(bytes, at: at), at: at, isAmended: isAmended, filter)
        }
    }

    private func line(
        of entry: Entry, at: LogAddress, isAmended: Bool, _ filter: RecordFilter
    ) throws(NodeError) -> RecordPage.Line? {
        guard case .document(let document) = entry.body, document.act.opens,
            filter.kind == nil || filter.kind == document.kind
        else { return nil }
        let isLinked = try NodeError.translated(node.store.opening(of: at)) != at
        let isAmended = isAmended || isLinked
        guard isAmended || filter.mayMatch(registered: entry.stamp, senders: [document.sender]) else { return nil }
        var documents = try [firstDocument(document, at: at, entry.stamp)]
        if isAmended { documents += try amendments(of: at) }
        if law.current.personal.hasDestroyed(in: document.record), let record = try read(opening: at) {
            documents = record.listed(catalogue)
        }
        guard filter.first.admits(documents),
            try filter.admitsPlate(of: { () throws(NodeError) in try read(opening: at) })
        else { return nil }
        if isLinked, try isSecondOpening(at) { return nil }
        let stored = try NodeError.translated(node.store.entry(at))
        var state: ShownState = stored?.confirmed == nil ? .registered : .accounted
        if isAmended, try read(opening: at)?.merged.isCancelled ?? false { state = .cancelled }
        let shown = RecordListAnswer.Line(
            number: stored?.confirmed.map { ConfirmedNumber($0).text },
            provisional: provisional(kind: document.kind, number: document.number, by: at.author),
            kind: document.kind, territory: node.seat.territory, state: state,
            first: FirstDocument(documents))
        return RecordPage.Line(at: at, stamp: entry.stamp, shown: shown)
    }

    /// True if two nodes of the territory have registered the document, and the list has the other entry.
    private func isSecondOpening(_ at: LogAddress) throws(NodeError) -> Bool {
        let formers = node.store.formers
        guard formers.contains(where: { $0.kind != .continued }) else { return false }
        let first = try read(opening: at)?.documents.first?.at ?? at
        return first != at && (first.author == node.seat.author || formers.contains { $0.author == first.author })
    }

    private func amendments(of opening: LogAddress) throws(NodeError) -> [FirstDocument] {
        let stored = try NodeError.translated(node.store.record(opening: node.store.opening(of: opening)))
        var documents: [FirstDocument] = []
        for one in stored.dropFirst() {
            let entry = try decode(one.bytes, at: one.at)
            guard case .document(let document) = entry.body else { continue }
            if document.act.opens {
                // The linked entries can belong to several records, which only their content separates.
                return try Array(read(opening: opening)?.inClear.listed(catalogue).dropFirst() ?? [])
            }
            documents.append(try firstDocument(document, at: one.at, entry.stamp))
        }
        return documents
    }

    private func firstDocument(
        _ document: DocumentEntry, at address: LogAddress, _ stamp: Stamp
    ) throws(NodeError) -> FirstDocument {
        let numbers = try node.opener.numbers(in: document, at: address) { () throws(NodeError) in
            try NodeError.translated(node.store.salt(of: address)) ?? 0
        }
        return FirstDocument(document, opened: numbers, at: stamp, catalogue)
    }
}

extension RecordFilter {
    /// True if an entry follows the end of the previous page.
    fileprivate func lists(_ entry: LogAddress, after end: LogAddress?) -> Bool {
        end.map { isNewestFirst ? entry < $0 : entry > $0 } ?? true
    }
}

extension LogAddress {
    /// Address after the last entry that a log can have.
    fileprivate static func end(of author: AuthorNumber) -> LogAddress {
        LogAddress(author: author, index: 1 << 40 - 1)
    }
}
