package import Consensus
import Records
package import Roles
package import Storage
package import Wire

/// Past of the centre's group, as the journal tells it: removals, recoveries, and whether the group worked.
extension CentreStore {
    /// Returns the time of the act that removed a node of the centre, in Unix milliseconds. Nil if no act names it.
    package func removal(of replica: ReplicaID) throws(StorageError) -> UInt64? {
        try file.read { connection in
            let reading = CentreReading(store: self, connection: connection)
            var times: [UInt64] = []
            for action in ["member.remove", "member.replace"] {
                try journal.visit(action: action, connection) { at, _ in
                    let entry = try reading.entry(at)
                    guard case .control(.member(_, replica.number, _, _, _)) = entry.body else { return true }
                    times.append(entry.stamp.milliseconds)
                    return false
                }
            }
            return times.max()
        }
    }

    /// Recovery of the centre after a lost quorum.
    package struct StoredRecovery: Hashable, Sendable {
        package var generation: UInt32
        /// New number of the node from which the centre continued. All lower numbers are retired.
        package var number: UInt64
        /// Time of the recovery in Unix milliseconds.
        package var milliseconds: UInt64
    }

    /// Returns the last recovery, or nil if there was none.
    ///
    /// - Parameter log: Raft log, to find also a recovery that is not applied yet, as at the first start after it.
    package func lastRecovery(in log: RaftStore? = nil) throws(StorageError) -> StoredRecovery? {
        let (applied, stored) = try file.read { connection in
            let select = try connection.statement(
                """
                SELECT recovery.generation, recovery.number, journal.stamp FROM recovery JOIN journal USING(at)
                ORDER BY recovery.generation DESC LIMIT 1
                """)
            defer { select.reset() }
            let stored =
                try select.next()
                ? StoredRecovery(
                    generation: UInt32(clamping: select.integer(0)), number: UInt64(select.integer(1)),
                    milliseconds: Stamp(bits: UInt64(bitPattern: select.integer(2))).milliseconds) : nil
            return (try Self.applied(connection), stored)
        }
        let waiting = try log?.ownEntries(after: applied).compactMap { entry -> StoredRecovery? in
            guard case .control(.recovered(let recovery)) = entry.body else { return nil }
            return StoredRecovery(
                generation: recovery.generation, number: UInt64(recovery.number),
                milliseconds: entry.stamp.milliseconds)
        }
        return waiting?.last ?? stored
    }

    /// Adds the centre's own journal entries around the recovery to the evidence.
    package func complete(_ evidence: inout QuorumEvidence) throws(StorageError) {
        guard let recovery = evidence.recovery else { return }
        let margin = QuorumEvidence.clockDifference
        let (first, last) = (Self.stamp(recovery - min(recovery, margin)), Self.stamp(recovery + margin))
        (evidence.before, evidence.after, evidence.hasStartNearby) = try file.read { connection in
            (
                try Self.own(after: 0, through: last, "ORDER BY stamp DESC", connection),
                try Self.own(after: last, through: .max, "ORDER BY stamp", connection),
                try Self.own(after: first, through: last, "AND action = 'node.started'", connection) != nil
            )
        }
    }

    private static func stamp(_ milliseconds: UInt64) -> Int64 {
        Int64(clamping: Stamp(milliseconds: min(milliseconds, 1 << 47 - 1)).bits)
    }

    /// Returns the first own journal entry of the centre with a stamp in this range.
    ///
    /// - Parameter rest: further condition, or the order.
    private static func own(
        after first: Int64, through last: Int64, _ rest: String, _ connection: Connection
    ) throws -> QuorumEvidence.Entry? {
        // With `+at`, SQLite reads the index of times and not all entries of the centre.
        let select = try connection.statement(
            """
            SELECT stamp, action FROM journal WHERE stamp > ? AND stamp <= ? AND +at >= ? AND +at < ? \(rest) LIMIT 1
            """)
        defer { select.reset() }
        select.bind(
            first, last, LogAddress(author: .centre, index: 0).packed,
            LogAddress(author: AuthorNumber(AuthorNumber.centre.number + 1), index: 0).packed)
        guard try select.next() else { return nil }
        return QuorumEvidence.Entry(
            milliseconds: Stamp(bits: UInt64(bitPattern: select.integer(0))).milliseconds,
            isStart: select.text(1) == "node.started")
    }
}

extension StoppedCentreFiles {
    /// Returns every node of the centre that ever reported an address, removed nodes included.
    package func members() throws(StorageError) -> [CentreStore.StoredMember] {
        try file.read { try CentreStore.members($0) }
    }

    /// Returns the major version of the release that wrote the store, also if it is newer than this program.
    package func level() throws(StorageError) -> Level {
        try file.read { try CentreStore.level($0) }
    }
}
