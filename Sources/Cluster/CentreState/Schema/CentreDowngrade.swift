import Consensus
import Records
package import Storage
package import Wire

/// Return of a centre's store to a program of an earlier level.
package enum CentreDowngrade {
    /// Leaves the store as a program of the level expects it. Throws without a change if the group works above it.
    ///
    /// - Parameter log: folder of the Raft log.
    package static func run(path: String, log: String, owner: FileOwner, to level: Level) throws(StorageError) {
        let file = try DatabaseFile(
            path: path, schema: CentreSchema.schema, owner: owner, durability: .durable,
            pageSize: CentreSchema.pageBytes
        ) { connection in
            _ = try CentreStore.level(connection, highest: level)
            try checkLog(log, owner, connection, level)
        }
        if level < .fifth { try file.transaction { try $0.execute(undoingFifthLevel) } }
        try file.closeWhole()
    }

    /// Undoes the steps of `CentreSchema` that release 4 does not know: it refuses a version above 31. Their tables are
    /// empty below level 5, and this program repeats the steps at its next start.
    private static let undoingFifthLevel = "DROP TABLE document_name; PRAGMA user_version=31"

    /// Throws if the Raft log raises the level. After a power loss the store can lack entries that the log holds. An
    /// older program would skip those that it cannot read.
    private static func checkLog(
        _ log: String, _ owner: FileOwner, _ connection: Connection, _ level: Level
    ) throws {
        // A node that joined and never started has no log.
        guard try !RaftSegment.numbers(in: log).isEmpty else { return }
        let applied = try CentreStore.applied(connection)
        let files = try RaftStore(folder: log, owner: owner, applied: applied, use: .readOnly)
        if let damage = files.damage { throw StorageError.damagedLog(folder: log, what: "\(damage)") }
        for case .levelRaised(let raise) in try files.controls(after: applied) where raise.level > level.number {
            throw StorageError.heldBack(at: level.number, group: raise.level)
        }
    }
}
