import Records
import Storage
import StoreBase
import Uplink
import Wire

/// Decisions that the centre has lost and must get back. The node reports them until the centre has decided them again.
/// Meanwhile, lost editions and limits of access stay in force here (`NationLaw.keep(lost:)`).
///
/// They are rows of `decisions` under author 0.
enum LostActs {
    /// Address after the last one of author 0.
    static let end: Int64 = 1 << 40
    private static let author = AuthorNumber(0)

    /// A decision with the index that it had in the centre's log.
    struct Row {
        var index: EntryIndex
        var bytes: [UInt8]
        var stamp: Stamp
        var decision: Decision

        var isPersonal: Bool { if case .personal = decision.matter { true } else { false } }

        /// An earlier decision with the same act can have switched the same rule.
        func repeats(_ lost: Row) -> Bool {
            decision.repeats(lost.decision) && (stamp >= lost.stamp || !decision.matter.isStrictSetting)
        }

        func overrides(_ lost: Row) -> Bool {
            stamp > lost.stamp
                && (decision.matter.overrides(lost.decision.matter) || decision.replacesCredential(of: lost.decision))
        }
    }

    /// Values of the column `refused`.
    private enum Mark: String {
        case lost
        /// From another directory. Only the whole downlink shows whether the centre lacks the decision.
        case adopted
    }

    // MARK: Keeping

    /// Keeps the decisions after an entry of the centre's log. Call this before the received decisions are deleted.
    static func keep(after last: LogAddress, _ connection: Connection) throws {
        // Acts about personal data name their matters by numbers that hold for one loss only.
        let earlier = try rows(in: 0..<end, connection).filter { !$0.isPersonal }
        let received = try rows(in: end..<Int64.max, connection)
        let open = earlier.filter { row in !received.contains { $0.repeats(row) } }
        try replace(by: received.filter { $0.index > last.index }, after: open, .lost, connection)
    }

    static func kept(_ connection: Connection) throws -> [Row] { try rows(in: 0..<end, connection) }

    /// Returns the decisions of a directory that another node adopts, the lost ones first.
    static func adoptable(_ connection: Connection) throws -> [Row] { try rows(in: 0..<Int64.max, connection) }

    /// Keeps the decisions of an adopted directory. Calling it twice changes nothing.
    static func adopt(_ others: [Row], _ connection: Connection) throws {
        let own = try rows(in: 0..<end, connection)
        let known = Set(try rows(in: 0..<Int64.max, connection).map(\.decision.signature))
        let new = others.filter { !known.contains($0.decision.signature) }
        guard !new.isEmpty else { return }
        try replace(by: own + new, after: [], own.isEmpty ? .adopted : .lost, connection)
    }

    /// - Parameter earlier: decisions of an earlier loss. Other entries have had their indexes since.
    private static func replace(by rows: [Row], after earlier: [Row], _ mark: Mark, _ connection: Connection) throws {
        try connection.statement("DELETE FROM decisions WHERE at < ?").run(end)
        var taken: Set<EntryIndex> = []
        func insert(_ row: Row, from first: EntryIndex) throws {
            var index = first
            while !taken.insert(index).inserted { index += 1 }
            let insert = try connection.statement("INSERT INTO decisions(at, bytes, refused) VALUES(?, ?, ?)")
            try insert.run(LogAddress(author: author, index: index).packed, row.bytes, mark.rawValue)
        }
        for row in rows { try insert(row, from: row.index) }
        for row in earlier { try insert(row, from: 1) }
    }

    /// Forgets the decisions that the centre has, and returns the others in the order in which the centre made them.
    ///
    /// - Parameters:
    ///   - hasDownlink: false while a new seat has not received its whole downlink.
    ///   - isNeeded: returns true if stored cards can need a decision that a later one overrides.
    static func settle(
        hasDownlink: Bool, _ connection: Connection, isNeeded: (Decision) -> Bool
    ) throws -> [Decision] {
        if hasDownlink {
            let update = try connection.statement("UPDATE decisions SET refused = ? WHERE at < ? AND refused = ?")
            try update.run(Mark.lost.rawValue, end, Mark.adopted.rawValue)
        }
        let (lost, received) = (try rows(in: 0..<end, connection), try rows(in: end..<Int64.max, connection))
        let signatures = Set(received.map(\.decision.signature))
        let unknown = lost.filter { !signatures.contains($0.decision.signature) }
        // A later act names its matter by the act that began it, so these acts are forgotten together.
        let papers = Set(received.compactMap(PersonalPaper.init))
        let areActsBack = unknown.compactMap(PersonalPaper.init).allSatisfy(papers.contains)
        let open = unknown.filter { row in
            if row.isPersonal { return !areActsBack }
            if received.contains(where: { $0.repeats(row) }) { return false }
            let isOverridden = received.contains { other in
                other.overrides(row) && !lost.contains { other.decision.repeats($0.decision) }
            }
            return !isOverridden || isNeeded(row.decision)
        }
        let kept = Set(open.map(\.index))
        for row in lost where !kept.contains(row.index) {
            let delete = try connection.statement("DELETE FROM decisions WHERE at = ?")
            try delete.run(LogAddress(author: author, index: row.index).packed)
        }
        return open.map(\.decision)
    }

    /// The members by which an act about personal data is recognised after the centre has decided it again.
    private struct PersonalPaper: Hashable {
        var paper: Decision.Act
        var action: String
        var parts: [PersonalAct.Part]

        init?(_ row: Row) {
            guard case .personal(let act) = row.decision.matter else { return nil }
            (paper, action, parts) = (row.decision.act, act.verb.action, act.parts)
        }
    }

    // MARK: Reporting

    /// Returns true if the node reports lost decisions although the centre has not asked.
    static func areReported(hasDownlink: Bool, _ connection: Connection) throws -> Bool {
        try connection.holds(
            "SELECT 1 FROM decisions WHERE at < ? AND (? OR refused = ?)", end, hasDownlink, Mark.lost.rawValue)
    }

    /// Returns the decisions as items of a report, divided into messages, in the order in which the centre made them.
    static func messages(_ connection: Connection) throws -> [[[UInt8]]] {
        var messages: [[[UInt8]]] = []
        var size = UplinkLimits.numberReportBytes
        for row in try rows(in: 0..<end, connection) {
            let at = LogAddress(author: .centre, index: row.index)
            let item = DownlinkItem.entry(ForeignEntry(at: at, bytes: row.bytes, nonceSalt: 0, granted: [])).encoded()
            if size + item.count > UplinkLimits.numberReportBytes || messages.last?.count == UplinkLimits.downlinkItems
            {
                messages.append([])
                size = 0
            }
            messages[messages.count - 1].append(item)
            size += item.count
        }
        return messages
    }

    /// Returns the decisions at these addresses.
    private static func rows(in addresses: Range<Int64>, _ connection: Connection) throws -> [Row] {
        try connection.rows(
            "SELECT at, bytes FROM decisions WHERE at >= ? AND at < ? ORDER BY at", addresses.lowerBound,
            addresses.upperBound
        ) { select in
            let bytes = select.bytes(1)
            let entry = try EntryCodec.decode(bytes)
            guard case .control(.decision(let decision)) = entry.body else { return nil }
            let index = LogAddress(packed: select.integer(0)).index
            return Row(index: index, bytes: bytes, stamp: entry.stamp, decision: decision)
        }
    }
}
