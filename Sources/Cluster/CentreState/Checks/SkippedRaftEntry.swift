package import Consensus
package import Records
package import Storage
import Wire

/// Raft entry that no voter can apply, and that a recovery replaces with an audit log entry.
package struct SkippedRaftEntry: Codable, Hashable, Sendable {
    package var index: UInt64
    /// Content of the entry, without personal data.
    package var what: String
    package var reason: String

    /// Returns nil for an error that names no entry.
    package init?(_ error: StorageError) {
        guard case .cannotApply(let index, let what, let reason) = error else { return nil }
        (self.index, self.what, self.reason) = (index, what, reason)
    }

    /// Returns the payload that replaces this entry: the line of the journal, and the acts that must stay.
    ///
    /// Reads of personal data stay, because their answers were shown at the commit. A leader's start stays, because
    /// later blocks are sealed under its salt. No other act of the entry was acknowledged.
    fileprivate func replacing(_ payload: [UInt8], officer: String, stamp: Stamp) throws(WireError) -> [UInt8] {
        let proposal = try Proposal(decoding: payload)
        var kept: [[UInt8]] = []
        if case .own(let entries) = proposal.payload {
            kept = entries.filter { bytes in
                let entry = OwnEntry(bytes)
                if case .success(let read) = entry.read, case .control(.started) = read.body { return true }
                return entry.isAuditedRead
            }
            // The same acts would fail again.
            if kept.count == entries.count { kept = [] }
        }
        let line = ControlEntry.member(
            action: MemberAction.entryLeftOut, number: index, name: String(what.prefix(1_000)),
            address: String(reason.prefix(1_000)), officer: officer)
        kept.append(try EntryCodec.encodeVerified(Entry(stamp: stamp, seen: 0, body: .control(line))))
        return Proposal(leaderMilliseconds: proposal.leaderMilliseconds, payload: .own(kept)).encoded()
    }
}

extension StoppedCentreFiles {
    /// Returns the end of the log from the entry that is left out, with this entry replaced. The log itself changes, so
    /// that a member that joins later and reads the log from its beginning leaves the entry out, too.
    ///
    /// - Parameter term: term of the recovery. An index and a term must never name two different entries.
    package func entries(
        leavingOut left: SkippedRaftEntry, officer: String, stamp: Stamp, term: Term
    ) throws(StorageError) -> [RaftEntry] {
        var entries = try log.entries(from: LogIndex(left.index), through: try stored().last)
        guard let first = entries.first, first.index.number == left.index, let payload = first.payload.proposedBytes,
            let replacement = try? left.replacing(payload, officer: officer, stamp: stamp)
        else { throw .failed(file: file.path, code: 0, message: "entry \(left.index) is no proposal in the Raft log") }
        if case .membership(let membership, _) = first.payload {
            entries[0].payload = .membership(membership, proposal: replacement)
        } else {
            entries[0].payload = .proposal(replacement)
        }
        return entries.map { RaftEntry(index: $0.index, term: term, payload: $0.payload) }
    }
}
