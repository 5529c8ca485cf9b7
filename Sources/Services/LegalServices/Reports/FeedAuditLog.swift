import Admin
import NodeBase
import Synchronization

/// Audit log entries for feeds and exports. Their rows can identify a person, so an entry must cover each page.
///
/// A feed has hundreds of pages. Its first page always gets an entry, which covers the later pages for an hour. A
/// client that skips the first page, or switches to another node, gets an entry for the first page that it reads there.
final class FeedAuditLog: Sendable {
    /// Time for which a line covers further pages, in milliseconds.
    private static let span: UInt64 = 3_600_000
    /// Largest number of lines that are remembered.
    private static let most = 256
    /// Pauses before the next attempts, which outlast an election.
    private static let pauses: [Duration] = [.milliseconds(200), .milliseconds(800), .seconds(2), .seconds(3)]

    private let journal: any SignInAuditLog
    private let action: String
    /// Times of the lines that this node has written.
    private let written = Mutex<[Caller: UInt64]>([:])

    init(_ journal: any SignInAuditLog, action: String = "feed.read") {
        self.action = action
        self.journal = journal
    }

    /// Returns after the journal has a line with the caller and the database. An export has no database.
    func note(_ database: String?, isFirstPage: Bool, _ caller: Caller, at now: UInt64) async throws(NodeError) {
        var line = caller
        if !caller.basis.isReason, !caller.purpose.isReason { line.basis = AccessNote.noBasis }
        if let database {
            line.purpose = "database \(database)" + (caller.purpose.isReason ? ": " + caller.purpose : "")
        }
        try line.requireJournalable()
        if !isFirstPage, let last = written.withLock({ $0[line] }), (last..<last + Self.span).contains(now) { return }
        try await write(line)
        written.withLock { written in
            if written.count >= Self.most { written = [:] }
            written[line] = now
        }
    }

    private func write(_ line: Caller) async throws(NodeError) {
        for pause in Self.pauses {
            do {
                return try await journal.write(action, line)
            } catch {
                guard error.code == .noLeader, (try? await Task.sleep(for: pause)) != nil else { throw error }
            }
        }
        try await journal.write(action, line)
    }
}
