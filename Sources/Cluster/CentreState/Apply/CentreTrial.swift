import Consensus
import Records
package import Roles
package import Storage
import Wire

extension CentreStore {
    /// Result of acts that were applied and undone.
    package enum Trial: Sendable {
        /// Outcomes of the acts that need a trial. An act that the law refuses can be applied: its entry records the
        /// attempt.
        case applied([OwnOutcome])
        case failed(reason: String)
    }

    /// Returns the reason why the acts cannot be applied; nil if they can.
    package func failure(of acts: [OwnAct], wallMilliseconds: UInt64) throws(StorageError) -> String? {
        guard case .failed(let reason) = try trial(of: acts, wallMilliseconds: wallMilliseconds) else { return nil }
        return reason
    }

    /// Applies acts of the centre in a transaction that is undone. An act that fails after its commit would stop every
    /// voter, so the leader calls this before it proposes the acts.
    ///
    /// - Throws: a failure of this node, such as a full disk or an incomplete index.
    package func trial(of acts: [OwnAct], wallMilliseconds: UInt64) throws(StorageError) -> Trial {
        let bodies = acts.compactMap(\.triedBody)
        if bodies.isEmpty { return .applied([]) }
        var outcomes: [OwnOutcome] = []
        do throws(StorageError) {
            try undoing { work in
                var stamp = work.stamp
                let entries = bodies.map { body in
                    stamp = stamp.next(now: wallMilliseconds)
                    return OwnEntry(EntryCodec.encode(Entry(stamp: stamp, seen: 0, body: body)))
                }
                let mark = LogPosition(index: try Self.applied(work.connection).next, term: 0)
                let batch = PreparedBatch(leaderMilliseconds: wallMilliseconds, content: .own(entries))
                let applied = try work.perform([.proposal(mark, batch)])
                if case .own(let own)? = applied.entries.first?.result { outcomes = own }
            }
        } catch .cannotApply(_, _, let reason) {
            return .failed(reason: reason)
        } catch .outdated {
            // `OwnActBatcher` refuses an entry that the voters cannot decode, and names the field.
            let reason = "a value is too long or malformed"
            return .applied(bodies.map { _ in .refused(code: OwnOutcome.unreadable, reason: reason) })
        }
        return .applied(outcomes)
    }

    /// Applies the entries of the next transaction to a store that is opened read-only, so its files stay unchanged.
    /// A store of an older release is migrated first, as at a start.
    ///
    /// - Throws: `StorageError.cannotApply` if one of the entries would stop the node.
    package func applyNextEntries(of log: RaftStore) throws(StorageError) {
        let stored = log.stored(applied: try applied())
        // Such an entry would end this process, too.
        if let fatal = try fatalEntry(in: log), fatal.isRepeated {
            throw .cannotApply(
                entry: fatal.index, what: fatal.what, reason: "the node has ended \(fatal.ends) times while applying it"
            )
        }
        if !isMigrated { try migrate() }
        var rejections = try file.read {
            try RejectedBatches(connection: $0).rejections(in: log, applied: stored.applied)
        }
        rejections.commit(through: stored.last)
        var preparer = try preparer()
        var next = stored.applied.next
        var bytes = 0
        while next <= stored.last, bytes <= CentreTurnLimits.appliedBytes {
            let entries = try log.entries(from: next, through: stored.last, costLimit: CentreTurnLimits.appliedBytes)
            guard let last = entries.last else { return }
            for entry in entries {
                bytes += entry.cost
                guard let payload = entry.payload.proposedBytes else { continue }
                let batch = preparer.prepare(payload: payload)
                _ = try apply([Application.proposal(entry.mark, batch).following(rejections.verdict(on: entry.index))])
                // A transaction ends here, because later entries need the keys of the new seat.
                if batch.isSeating { return }
            }
            next = last.index.next
        }
    }
}

extension OwnAct {
    /// True for decisions and all other acts that change the state of the centre, except cards. Cards pass through the
    /// same code as those of territories, and most access entries change the journal alone.
    package var needsTrial: Bool { triedBody != nil }

    fileprivate var triedBody: Entry.Body? {
        switch self {
        case .control(let control): .control(control)
        case .access(let access): access.isAct ? .access(access) : nil
        case .look, .document: nil
        }
    }
}

extension StorageError {
    /// Names the entry in an error that every voter gets for it. Returns other errors unchanged: after a failure of the
    /// disk or the system, the entry can be applied again.
    static func naming(_ batch: PreparedBatch, at index: LogIndex, in error: any Error) -> any Error {
        let reason: String
        switch error as? StorageError {
        case nil: reason = "\(error)"
        case .failed(_, _, let message, nil)?, .failed(_, _, let message, .unknown?)?: reason = message
        default: return error
        }
        return StorageError.cannotApply(entry: index.number, what: batch.summary, reason: reason)
    }
}

extension PreparedBatch {
    /// Description without personal data.
    fileprivate var summary: String {
        typealias Line = StoppedCentreFiles.Line.Content
        switch content {
        case .own(let entries):
            let acts = entries.filter { !$0.isAuditedRead }
            return Line.own((acts.isEmpty ? entries : acts).map { Line.words($0.bytes) }).summary
        case .batch(let author, let first, _, _, _, let entries):
            return Line.batch(author: author, first: first, last: first + EntryIndex(entries.count) - 1).summary
        case .skipped, .rejection: return "the rejection of a batch"
        case .told: return Line.nothing.summary
        case .rejected(_, let reason), .unreadable(_, let reason): return reason
        }
    }
}
