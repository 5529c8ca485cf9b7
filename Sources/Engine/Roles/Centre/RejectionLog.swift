package import Consensus
import Records
package import Wire

/// Rejection of a batch, with its own index in the Raft log.
package struct LoggedRejection: Hashable, Sendable {
    package var index: LogIndex
    package var rejection: BatchRejection

    package init(index: LogIndex, rejection: BatchRejection) { (self.index, self.rejection) = (index, rejection) }

    /// Returns nil for an entry with other content.
    package init?(_ entry: RaftEntry) {
        guard let rejection = BatchRejection(in: entry) else { return nil }
        self.init(index: entry.index, rejection: rejection)
    }
}

/// Rejections in this node's Raft log.
///
/// A rejection follows its batch in the log. A release without the bug could apply the batch, so the applier must look
/// ahead, and a follower must have the rejection before it learns that the batch is committed.
package struct RejectionLog: Sendable {
    package enum Verdict: Hashable, Sendable {
        case apply
        /// The entry has failed here, or its rejection is not committed yet.
        case wait
        case skip(LoggedRejection)
    }

    private var entries: [LoggedRejection]
    /// Index of the last rejection that is known to be committed; 0 if there is none.
    package private(set) var lastCommitted: LogIndex

    package init(_ entries: [LoggedRejection] = [], lastCommitted: LogIndex = 0) {
        (self.entries, self.lastCommitted) = (entries, lastCommitted)
    }

    /// - Parameter failed: index of the last batch that this process failed to apply.
    package func verdict(on index: LogIndex, failed: LogIndex? = nil) -> Verdict {
        guard let logged = entries.first(where: { $0.rejection.batch == index }) else {
            return index == failed ? .wait : .apply
        }
        return logged.index <= lastCommitted ? .skip(logged) : .wait
    }

    package mutating func note(_ write: LogWrite) {
        if let first = write.truncateFrom { entries.removeAll { $0.index >= first } }
        entries += write.entries.compactMap(LoggedRejection.init)
        if let base = write.compact?.mark.index { entries.removeAll { $0.index <= base } }
    }

    package mutating func commit(through index: LogIndex) {
        lastCommitted = max(lastCommitted, entries.last { $0.index <= index }?.index ?? 0)
    }

    /// Lowers the commit index of a leader's message, so that it covers no batch without its rejection.
    package func limitingCommit(of message: RaftMessage) -> RaftMessage {
        guard !entries.isEmpty else { return message }
        var message = message
        switch message.body {
        case .append(var append):
            append.commit = limited(min(append.commit, append.entries.last?.index ?? append.previous.index))
            message.body = .append(append)
        case .heartbeat(var heartbeat):
            heartbeat.commit = limited(heartbeat.commit)
            message.body = .heartbeat(heartbeat)
        default: break
        }
        return message
    }

    private func limited(_ commit: LogIndex) -> LogIndex {
        entries.filter { $0.index > commit }.reduce(commit) { min($0, $1.rejection.batch.previous) }
    }
}

extension BatchRejection {
    /// Reason that the sender of the batch receives.
    package var refusal: String {
        "the centre failed to apply entries \(first) to \(last) (\(reason)), and retries after its next upgrade"
    }
}
