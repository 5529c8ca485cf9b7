import Contract
import Law
package import NodeBase
package import Records
import Roles
import Storage
import StoreBase
import TerritoryShard
import Wire

/// Audit log of a territory's node: the access and control entries in its log. Records are shown only after their
/// access entries are durable.
package struct TerritoryAuditLog: Sendable {
    let node: TerritoryNode
    let drafters: DrafterPool

    package init(node: TerritoryNode, drafters: DrafterPool) {
        self.node = node
        self.drafters = drafters
    }

    package func lines(_ filter: AuditLogFilter) throws(NodeError) -> [AuditLogEntry] {
        if filter.iin != nil {
            throw NodeError(
                .wrongRole, "A territory's audit log names records, not subjects.",
                remedy: "Ask the centre for the audit log about a person.", field: "iin")
        }
        if let lines = try indexedLines(filter) { return lines }
        return try scannedLines(filter)
    }

    /// Returns nil while the index is incomplete.
    private func indexedLines(_ filter: AuditLogFilter) throws(NodeError) -> [AuditLogEntry]? {
        let found = try NodeError.translating { () throws(StorageError) in
            try AuditLogSearch(
                node.store, officer: filter.officer, action: filter.action, from: filter.from, to: filter.to)
        }
        guard var search = found else { return nil }
        if let last = filter.before?.numbers.last, try !NodeError.translated(search.skip(through: last)) {
            throw .staleCursor
        }
        var scan = AuditLogScan(filter)
        while !scan.hasLines, let line = try NodeError.translated(search.next()) { try add(line, to: &scan) }
        let lines = Array(scan.lines.reversed())
        guard let days = lines.comparedDays else { return lines }
        let counts = try NodeError.translated(search.lookCounts(of: Set(lines.map(\.person)), on: days))
        return lines.marked(where: counts.areUnusual)
    }

    private func scannedLines(_ filter: AuditLogFilter) throws(NodeError) -> [AuditLogEntry] {
        var scan = AuditLogScan(filter)
        var reader = AuditLogReader(node.store)
        var awaited = filter.before?.numbers.last
        while !scan.isComplete, let line = try NodeError.translating({ () throws(StorageError) in try reader.next() }) {
            if awaited == nil {
                try add(line, to: &scan)
            } else if let entry = line.entry {
                // Reads on earlier pages also count when days are flagged as unusual.
                _ = scan.take(entry, in: node.seat.territory)
            }
            if awaited == line.at.packed { awaited = nil }
        }
        guard awaited == nil else { throw .staleCursor }
        return scan.lines.reversed().marked(where: scan.looks.areUnusual)
    }

    private func add(_ read: AuditLogReader.Line, to scan: inout AuditLogScan) throws(NodeError) {
        let (address, salt) = (read.at, read.salt)
        let seat = node.formers.first { $0.author == address.author }?.seat ?? node.seat.seat
        let cursor = ListCursor([Int64(clamping: read.entry?.stamp.bits ?? 0), address.packed])
        guard let entry = read.entry else {
            // Entries that cannot be read are always listed, because one of them may be the wanted entry.
            var line = AuditLogEntry(
                author: node.seat.territory, index: address.index,
                atMilliseconds: scan.lastMilliseconds ?? SystemClock.wallMilliseconds,
                officer: "", action: AuditLogEntry.unreadable, subjects: [], basis: "",
                purpose: "run `esep node verify`, or install the release that wrote it", position: 0)
            (line.seat, line.cursor) = (seat, cursor)
            return scan.add(line)
        }
        guard scan.take(entry, in: node.seat.territory) else { return }
        var notes: [Write] = []
        if case .access(let access) = entry.body {
            notes = node.opener.open(access, at: address, salt: salt) ?? []
            if let block = access.block, node.opener.unopened(in: access, at: address, salt: salt).contains(block) {
                let damage = try NodeError.translated(node.blocks.damage(among: [block], of: nil, at: address))
                notes += damage == nil ? AccessNote.destroyedNotes : AccessNote.unreadNotes
            }
        }
        guard var line = AuditLogEntry(entry, at: address, author: node.seat.territory, notes: notes) else { return }
        (line.seat, line.cursor) = (seat, cursor)
        scan.add(line)
    }

    // MARK: Writing

    package func shown(
        _ record: ReadRecord, as action: String, _ caller: Caller
    ) async throws(NodeError) -> ReadRecord {
        try await shown([record], as: action, caller)[0]
    }

    /// Returns records that may be shown. They are complete once their audit log entries are durable. If the node
    /// cannot write these entries (full disk, fenced node), the records contain only values that are not encrypted.
    package func shown(
        _ records: [ReadRecord], as action: String, _ caller: Caller
    ) async throws(NodeError) -> [ReadRecord] {
        try await node.requireReplicated(records.flatMap(\.documents).map(\.at))
        do throws(NodeError) {
            for start in stride(from: 0, to: records.count, by: Self.recordsOfEntry) {
                let those = records[start..<min(start + Self.recordsOfEntry, records.count)]
                let numbers = those.map { $0.provisional(of: $0.documents[0]) }.joined(separator: " ")
                let notes = AccessNote.writes(of: action, by: caller, terms: numbers)
                try await write(action, notes, at: 0, caller)
            }
            return records
        } catch {
            guard error.code == .readOnly else { throw error }
            return records.map(\.inClear)
        }
    }

    /// Number of records that one audit log entry names. Their numbers fit into its block with much room to spare.
    private static let recordsOfEntry = 500

    /// Writes an audit log entry for an operator's action that concerns no person.
    package func write(
        _ action: String, _ what: String, at position: UInt64, _ caller: Caller
    ) async throws(NodeError) {
        try await write(
            action, AccessNote.writes(basis: caller.basis, purpose: what, terms: ""), at: position, caller)
    }

    package func write(
        _ action: String, _ notes: [Write], at position: UInt64, _ caller: Caller
    ) async throws(NodeError) {
        try caller.requireJournalable()
        let block = try NodeError.translated(
            drafters.using { drafter throws(StorageError) in try drafter.seal(notes) })
        let entry = AccessEntry(
            officer: caller.officer, action: action, subjects: [], position: position, block: block)
        await node.settled.reached()
        let (ticket, reply) = node.recordings.open()
        node.give(.access(Ticket(ticket), entry))
        _ = try await reply.value().get()
    }
}

extension AuditLogEntry {
    /// Action shown for an entry that this program cannot read.
    static let unreadable = "entry.unreadable"

    /// Returns nil for a document, because the audit log consists of access and control entries.
    init?(_ entry: Entry, at address: LogAddress, author: String, notes: [Write]) {
        switch entry.body {
        case .document: return nil
        case .access(let access):
            self.init(
                author: author, index: address.index, atMilliseconds: entry.stamp.milliseconds,
                officer: access.officer, action: access.action, subjects: access.subjects,
                basis: AccessNote.text(AccessNote.basis, in: notes),
                purpose: AccessNote.text(AccessNote.purpose, in: notes), position: access.position)
            records = AccessNote.records(of: access.action, in: notes)
        case .control(let control):
            self.init(
                author: author, index: address.index, atMilliseconds: entry.stamp.milliseconds,
                officer: control.journalOfficer, action: control.journalAction, subjects: [], basis: control.basis,
                purpose: control.purpose, position: 0)
        }
    }
}

extension ControlEntry {
    fileprivate var basis: String {
        switch self {
        case .decision(let decision): decision.act.basis
        case .territory(let act): act.act.basis
        case .transferred(let transfer): transfer.act.basis
        default: ""
        }
    }

    fileprivate var purpose: String {
        switch self {
        case .started(_, let software): software
        case .tokenIssued(_, let role, let territory, _, _): "\(role) \(territory)"
        case .seated(_, let name, _, let territory, _, _): "\(name) at \(territory)"
        case .reseated(_, let name, let territory, let former, _, _, _):
            "\(name) at \(territory), in place of author \(former.number)"
        case .member(MemberAction.certified, _, let name, let key, _): "\(name) by the key \(key)"
        case .member(let action, let seat, let name, _, _) where action.hasPrefix(Pairing.action):
            "partner \(name), seat \(seat)"
        case .member(_, let number, let name, let address, _): "\(name), number \(number), at \(address)"
        case .decision(let decision): "act \(decision.act.number) of \(decision.act.date.text)"
        case .recovered(let recovery):
            "generation \(recovery.generation): \(recovery.name), number \(recovery.number), kept to \(recovery.kept)"
        case .territory(let act):
            act.successor.isEmpty ? "\(act.territory), act \(act.act.number)" : "\(act.territory) to \(act.successor)"
        case .transferred(let transfer): "a record to \(transfer.to), act \(transfer.act.number)"
        case .bundleEpoch(let epoch): "epoch \(epoch.number), open from \(epoch.openFrom)"
        case .levelRaised(let raise): "level \(raise.level), by \(raise.software)"
        }
    }
}
