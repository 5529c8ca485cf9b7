import Accounts
package import CentreState
import Consensus
package import Contract
import Law
package import NodeBase
import Records
package import Replication
import Roles
import Storage

/// Audit log queries at the centre. They cover the entries of the centre and of all territories.
package struct AuditLogQueries {
    let store: CentreStore
    let node: CentreNode
    let acts: CentreActs

    package init(store: CentreStore, node: CentreNode, acts: CentreActs) {
        self.store = store
        self.node = node
        self.acts = acts
    }

    package func journal(_ filter: AuditLogFilter, caller: Caller) async throws(NodeError) -> [JournalAnswer] {
        let part = try CentreAuditLog.Part(filter, caller)
        // Waits until this node has applied all committed entries. Otherwise the journal could lack the most recent
        // queries.
        let position = await node.readable(.journal)
        if let number = filter.iin { try await noteSearch(for: number, at: position?.number ?? 0, caller) }
        return try NodeError.translating { () throws(StorageError) in
            let blocked = caller.decidesAboutBlockedData ? [] : try store.personalData.blockedSubjects()
            var lines: [AuditLogEntry]
            var isAboutBlocked = false
            if let number = filter.iin {
                let found = try store.subjects.find(.iin(number)) + store.subjects.find(.bin(number))
                lines = try journal(about: found, filter, part)
                isAboutBlocked = found.flatMap(\.members).contains(where: blocked.contains)
            } else {
                lines = try rows(filter, part).map(AuditLogEntry.init)
            }
            // A number such as KZ-39/2026/WN-1/000001-P tells that the person is wanted.
            for (place, line) in lines.enumerated()
            where isAboutBlocked || line.subjects.contains(where: { blocked.contains(SubjectNumber($0)) }) {
                lines[place].records = []
            }
            let unusual = try unusualLooks(in: lines)
            return lines.marked { unusual[$1]?.contains($0) ?? false }
        }.map(\.answer)
    }

    /// Returns the officers of the lines who looked unusually often, by day.
    private func unusualLooks(in lines: [AuditLogEntry]) throws(StorageError) -> [Day: Set<AuditedOfficer>] {
        var unusual: [Day: Set<AuditedOfficer>] = [:]
        for (day, looks) in Dictionary(grouping: lines.filter(\.isLook), by: \.day) {
            unusual[day] = try store.journal.unusualReaders(on: day, among: Set(looks.map(\.person)))
        }
        return unusual
    }

    /// Writes to the journal that the caller searches it for a person. The answer reveals the interest in this person.
    private func noteSearch(for number: String, at position: UInt64, _ caller: Caller) async throws(NodeError) {
        let found = try NodeError.translating { () throws(StorageError) in
            try store.subjects.find(.iin(number)) + store.subjects.find(.bin(number))
        }
        // The centre may know no such person. The terms then say whom the caller searched for.
        try await acts.journal("journal.show", found.flatMap(\.members), at: position, terms: "iin \(number)", caller)
    }

    /// - Parameter subjects: subjects of whom the entries must name one; nil for all entries.
    private func rows(
        _ filter: AuditLogFilter, _ part: CentreAuditLog.Part, about subjects: [SubjectNumber]? = nil,
        where isWanted: (CentreAuditLog.Row) -> Bool = { _ in true }
    ) throws(StorageError) -> [CentreAuditLog.Row] {
        let marks = filter.action == CentreAuditLog.namingActs ? PersonMarks(inActAbout: []) : nil
        return try store.journal.rows(
            officer: filter.officer, action: filter.action, subjects: subjects, in: part, limit: filter.limit
        ) { row in
            if let marks, ![row.act?.number, row.act?.basis].contains(where: { marks.isAnybodyNamed(in: $0 ?? "") }) {
                return false
            }
            return filter.admits(row) && isWanted(row)
        }
    }

    /// Returns the journal lines about persons. The centre's lines name subjects. A territory knows no subjects: its
    /// lines name records, in sealed blocks.
    ///
    /// - Parameter isWanted: condition that applies before the filter's limit.
    func journal(
        about found: [StoredSubject], _ filter: AuditLogFilter, _ part: CentreAuditLog.Part,
        where isWanted: (CentreAuditLog.Row) -> Bool = { _ in true }
    ) throws(StorageError) -> [AuditLogEntry] {
        let named = try rows(filter, part, about: found.flatMap(\.members), where: isWanted)
        let known = try store.journal.knownAtTerritories(found.flatMap(\.records).map(\.anchor))
        let looks = try store.journal.looks(
            of: known.numbers, at: known.territories, officer: filter.officer, action: filter.action, in: part,
            limit: filter.limit
        ) { row in
            AccessNote.records(of: row.action, in: row.opened).contains { known.numbers.contains($0) }
                && filter.admits(row) && isWanted(row)
        }
        return (named + looks).sorted { ($0.stamp, $0.at) < ($1.stamp, $1.at) }.suffix(filter.limit)
            .map(AuditLogEntry.init)
    }
}

extension CentreAuditLog.Part {
    /// - Throws: If the caller may see no journal.
    fileprivate init(_ filter: AuditLogFilter, _ caller: Caller) throws(NodeError) {
        if caller.reach == .found { try caller.requireNation() }
        // An officer without a territory belongs to the centre.
        let territory = caller.reach.holder.map { $0.isEmpty ? AuthorName.centre.place : $0 }
        self.init(
            from: filter.from?.firstMillisecond ?? 0, to: filter.to?.adding(days: 1).firstMillisecond ?? .max,
            territory: territory)
        // A timestamp has 16 bits below its milliseconds.
        if let stamp = filter.before?.numbers.first { to = min(to, UInt64(clamping: stamp >> 16) + 1) }
    }
}

extension CentreAuditLog.Row {
    fileprivate var sortKey: [Int64] { [Int64(clamping: stamp.bits), at.packed] }
}

extension AuditLogFilter {
    fileprivate func admits(_ row: CentreAuditLog.Row) -> Bool {
        before.map { row.sortKey.lexicographicallyPrecedes($0.numbers) } ?? true && admits(basisOf: AuditLogEntry(row))
    }
}

extension AuditLogEntry {
    init(_ row: CentreAuditLog.Row) {
        let notes = row.isDestroyed ? AccessNote.destroyedNotes : row.isUnread ? AccessNote.unreadNotes : row.opened
        self.init(
            author: row.author?.territory ?? "author \(row.at.author.number)", index: row.at.index,
            atMilliseconds: row.stamp.milliseconds, officer: row.officer, action: row.action,
            subjects: row.subjects,
            basis: row.act?.basis ?? AccessNote.text(AccessNote.basis, in: notes),
            purpose: row.act.map { "act \($0.number) of \($0.date.text)" }
                ?? row.leftOut ?? AccessNote.text(AccessNote.purpose, in: notes), position: row.position)
        cursor = ListCursor(row.sortKey)
        seat = row.author?.seat ?? 1
        records = AccessNote.records(of: row.action, in: row.opened)
        ground = AccessNote.text(AccessNote.ground, in: row.opened)
    }
}
