import Storage
import Vault

/// Iterates over the audit log entries that have a term of every group, the latest first.
///
/// Each group skips to the position that the others have reached, so the cost follows the rarest group.
struct AuditCursor {
    typealias Position = (stamp: Int64, at: Int64)

    /// Token with its latest entry that the cursor has not passed; nil before the first lookup.
    private typealias Head = (token: Int64, position: Position?)

    private var groups: [[Head]]
    /// Latest position that the next result can have.
    private var bound: Position
    private let firstStamp: Int64
    private let seek: Statement

    /// Returns nil if the caller must scan the log, because there is no group or the index is incomplete.
    init?(
        _ groups: [[AuditTerm]], from firstStamp: Int64 = .min, before end: Position? = nil, _ key: BlindIndexKey,
        _ connection: Connection
    ) throws {
        guard !groups.isEmpty, try AuditIndex.isComplete(connection) else { return nil }
        self.groups = groups.map { terms in Set(terms.map { $0.token(key) }).map { ($0, nil) } }
        self.firstStamp = firstStamp
        bound = end.map { ($0.stamp, $0.at - 1) } ?? (.max, .max)
        seek = try connection.statement(
            """
            SELECT stamp, at FROM audit_term WHERE token = ? AND (stamp, at) <= (?, ?)
            ORDER BY stamp DESC, at DESC LIMIT 1
            """)
    }

    mutating func next() throws -> Position? {
        var (group, agreeing) = (0, 0)
        while agreeing < groups.count {
            let heads = try groups[group].compactMap(advanced)
            groups[group] = heads
            guard let latest = heads.compactMap(\.position).max(by: <) else { return nil }
            agreeing = latest == bound ? agreeing + 1 : 1
            bound = latest
            group = (group + 1) % groups.count
        }
        let found = bound
        bound.at -= 1
        return found
    }

    mutating func next(_ count: Int) throws -> [Position] {
        var positions: [Position] = []
        while positions.count < count, let position = try next() { positions.append(position) }
        return positions
    }

    /// Returns nil if the token has no further entry.
    private func advanced(_ head: Head) throws -> Head? {
        if let position = head.position, position <= bound { return head }
        seek.bind(head.token, bound.stamp, bound.at)
        defer { seek.reset() }
        guard try seek.next(), seek.integer(0) >= firstStamp else { return nil }
        return (head.token, (seek.integer(0), seek.integer(1)))
    }
}
