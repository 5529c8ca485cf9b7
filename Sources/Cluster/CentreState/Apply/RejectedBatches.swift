import Consensus
import Records
package import Roles
package import Storage
package import Wire

/// Table of the batches that were skipped because they failed at apply.
struct RejectedBatches {
    let connection: Connection

    func insert(_ logged: LoggedRejection) throws {
        let one = logged.rejection
        try connection.statement("INSERT INTO rejected_batch VALUES(?, ?, ?, ?, ?, ?)").run(
            Int64(one.batch.number), Int64(logged.index.number), Int64(one.author.number), Int64(one.first),
            Int64(one.last), one.reason)
    }

    /// Throws if this node applied the batch before the rejection arrived. Its rows then differ from the group's.
    func checkSkipped(_ rejection: BatchRejection) throws {
        guard try select("batch = \(rejection.batch.number)").isEmpty else { return }
        throw StorageError.damaged(
            file: connection.file,
            what: "this node has applied entry \(rejection.batch) of the Raft log, which the other voters rejected")
    }

    /// Returns the rejections in a Raft log. Only the entries after `applied` are read from the log itself.
    func rejections(in log: RaftStore, applied: LogIndex) throws -> RejectionLog {
        let stored = log.stored(applied: applied)
        var found = try select("batch > \(stored.base.mark.index.number) AND rejection <= \(applied.number)")
        var next = max(applied, stored.base.mark.index).next
        while next <= stored.last {
            let entries = try log.entries(from: next, through: stored.last, costLimit: 4 << 20)
            guard let last = entries.last else { break }
            found += entries.compactMap(LoggedRejection.init)
            next = last.index.next
        }
        let newest = try select("batch = (SELECT MAX(batch) FROM rejected_batch)")
        return RejectionLog(found, lastCommitted: newest.first?.index ?? 0)
    }

    fileprivate func select(_ condition: String) throws -> [LoggedRejection] {
        try connection.rows("SELECT * FROM rejected_batch WHERE \(condition) ORDER BY batch") { row in
            let rejection = BatchRejection(
                batch: LogIndex(UInt64(row.integer(0))), author: AuthorNumber(UInt32(row.integer(2))),
                first: EntryIndex(row.integer(3)), last: EntryIndex(row.integer(4)), reason: row.text(5))
            return LoggedRejection(index: LogIndex(UInt64(row.integer(1))), rejection: rejection)
        }
    }
}

extension CentreStore {
    /// Returns the seats in use whose last rejected batch is still missing.
    package func rejectedLogs() throws(StorageError) -> [(seat: CentreSeat, rejection: BatchRejection)] {
        try file.read { connection in
            let newest = try RejectedBatches(connection: connection)
                .select("batch IN (SELECT MAX(batch) FROM rejected_batch GROUP BY author)")
            return try newest.map(\.rejection).compactMap { rejection in
                guard let seat = try CentreSeats(connection: connection).seat(of: rejection.author), seat.isInUse,
                    seat.frontier < rejection.last
                else { return nil }
                return (seat, rejection)
            }
        }
    }
}

extension CentreStore.Application {
    /// Returns the application that a verdict leaves of this one.
    package func following(_ verdict: RejectionLog.Verdict) -> Self {
        guard case .skip(let logged) = verdict, case .proposal(let mark, var batch) = self else { return self }
        batch.content = .skipped(logged)
        return .proposal(mark, batch)
    }

    /// Returns nil unless this is a territory's batch and has caused the error. A disk error has no such cause.
    package func rejection(for error: StorageError) -> BatchRejection? {
        guard case .cannotApply(mark.index.number, _, let reason) = error, case .proposal(_, let batch) = self,
            case .batch(let author, let first, _, _, _, let entries) = batch.content
        else { return nil }
        return BatchRejection(
            batch: mark.index, author: author, first: first, last: first + EntryIndex(entries.count) - 1, reason: reason
        )
    }
}

extension BatchRejection {
    /// Error with which a node stops if the batch cannot be rejected.
    package var error: StorageError {
        let content = StoppedCentreFiles.Line.Content.batch(author: author, first: first, last: last)
        return .cannotApply(entry: batch.number, what: content.summary, reason: reason)
    }
}
