import CentreState
import Contract
package import Logging
package import NodeBase
package import Records
package import Roles
import Storage
import Synchronization

/// Logs of territories that the centre refuses, by link or by bundle. National results name them as gaps. The list
/// includes replaced and closed nodes that are known to have undelivered entries, and territories that have lost some.
///
/// Refused entries never reach the Raft log, so this is no replicated state. Each member keeps the list in a file, and
/// followers copy the leader's. A refusal therefore outlasts a restart or failover while its territory is offline.
package final class RefusedLogs: Sendable {
    private struct Row: PlainAnswer {
        var author: UInt64
        /// First entry that the centre lacks because of the refusal.
        var first: UInt64
        var reason: String
        /// Time of the last refusal in Unix milliseconds.
        var at: UInt64
        /// True if the row is about the undelivered entries of a replaced or closed node.
        @OptionalMember var isReplaced: Bool = false
        /// True if an operator has given up these entries. Such a row stays, so that no later call opens a gap.
        @OptionalMember var isGivenUp: Bool = false
        /// Territory that has lost entries to damage. Such a row has author 0, and mirrors the store.
        @OptionalMember var lostIn: String?

        /// A refusal ends when its entry arrives, its seat closes, or its node reports an empty backlog.
        func applies(to seat: CentreSeat, _ contact: CentreContact?) -> Bool {
            author == seat.author.number && !isReplaced && seat.isInUse && seat.frontier < first
                && contact?.completeMilliseconds ?? 0 <= at
        }
    }

    /// Request of a follower for the leader's list.
    package static let question = Array("refused-logs\n".utf8)
    private static let reasonScalars = 500

    /// At most one row for each seat, and one for each territory.
    private let rows: Mutex<[Row]>
    /// Rows in the file. The lock also orders the writes.
    private let saved: Mutex<[Row]>
    private let path: String
    private let logger: Logger

    package init(path: String, logger: Logger) {
        (self.path, self.logger) = (path, logger)
        var stored: [Row] = []
        do {
            if let bytes = try SmallFile.read(path, limit: 4 << 20) { stored = try Row.list(JSONReader.read(bytes)) }
        } catch {
            logger.error("\(path) is unreadable, so refused logs are unknown until they are sent again: \(error)")
        }
        rows = Mutex(stored)
        saved = Mutex(stored)
    }

    package var bytes: [UInt8] { JSONValue.values(rows.withLock { $0 }).bytes() }

    /// Returns why the centre refuses a seat's log; nil if it does not.
    package func reason(for seat: CentreSeat, _ contact: CentreContact?) -> String? {
        rows.withLock { $0.first { $0.applies(to: seat, contact) }?.reason }
    }

    package func note(_ author: AuthorNumber, first: EntryIndex, reason: String, at now: UInt64) {
        let reason = String(String.UnicodeScalarView(reason.unicodeScalars.prefix(Self.reasonScalars)))
        let row = Row(author: UInt64(author.number), first: first, reason: reason, at: now)
        let isNew = rows.withLock { rows in
            guard !rows.contains(where: { $0.author == row.author && $0.isReplaced }) else { return false }
            defer { rows = rows.filter { $0.author != row.author } + [row] }
            return !rows.contains { $0.author == row.author && $0.first == first }
        }
        if isNew { save() }
    }

    /// Returns true if a replaced or closed node has entries that the centre lacks and no operator has given up.
    package func hasUndeliveredEntries(_ seat: CentreSeat) -> Bool {
        rows.withLock { $0.contains { $0.author == seat.author.number && $0.isReplaced && !$0.isGivenUp } }
    }

    /// Returns true if the centre lacks undelivered entries of the seat or lost entries of its territory, or if it
    /// awaits the seat's entries after a recovery.
    package func lacksEntries(of seat: CentreSeat) -> Bool {
        if seat.isAwaited || hasUndeliveredEntries(seat) { return true }
        return rows.withLock { $0.contains { $0.lostIn == seat.territory } }
    }

    /// - Parameter territories: result of `CentreStore.territoriesWithLostEntries`.
    package func setLosses(in territories: [String]) {
        let losses = territories.map { Row(author: 0, first: 0, reason: "", at: 0, lostIn: $0) }
        rows.withLock { rows in rows = rows.filter { $0.lostIn == nil } + losses }
        save()
    }

    package func noteUndelivered(_ author: AuthorNumber, first: EntryIndex) {
        put(Row(author: UInt64(author.number), first: first, reason: "", at: 0, isReplaced: true))
    }

    package func giveUp(_ author: AuthorNumber) {
        put(Row(author: UInt64(author.number), first: 0, reason: "", at: 0, isReplaced: true, isGivenUp: true))
    }

    /// Ends the gap of a replaced node once its first missing entry or a later one has arrived.
    ///
    /// - Parameter delivered: result of `CentreStore.lastDelivered`.
    package func endUndelivered(_ author: AuthorNumber, delivered: EntryIndex?) {
        rows.withLock { rows in
            rows.removeAll { row in
                row.author == author.number && row.isReplaced && !row.isGivenUp && row.first <= (delivered ?? .max)
            }
        }
        save()
    }

    private func put(_ row: Row) {
        rows.withLock { rows in
            guard !rows.contains(where: { $0 == row || $0.author == row.author && $0.isGivenUp }) else { return }
            rows = rows.filter { $0.author != row.author } + [row]
        }
        save()
    }

    /// Adopts the leader's list. A response that is no list changes nothing.
    package func replace(with bytes: [UInt8]) {
        guard let list = try? Row.list(JSONReader.read(bytes)) else { return }
        rows.withLock { $0 = list }
    }

    /// Forgets the refusals that have ended, and saves the others.
    package func prune(_ seats: [CentreSeat], _ contacts: [AuthorNumber: CentreContact]) {
        rows.withLock { rows in
            rows.removeAll { row in
                !row.isReplaced
                    && seats.contains { row.author == $0.author.number && !row.applies(to: $0, contacts[$0.author]) }
            }
        }
        save()
    }

    private func save() {
        saved.withLock { saved in
            let current = rows.withLock { $0 }
            guard current != saved else { return }
            do {
                try SmallFile.replace(path, with: JSONValue.values(current).bytes())
                saved = current
            } catch {
                logger.warning("the list of refused logs was not saved: \(error)")
            }
        }
    }
}

extension CentreActs {
    /// Returns the codes of the territories with refused or lost entries, as the leader knows them. Call this before
    /// reading a result.
    package func refusedTerritories() throws(NodeError) -> [String] {
        if let read = FollowerReads.current { return read.confirmed.refused }
        let contacts = node.published.contacts
        let seats = try NodeError.translated(node.store.seats())
        let logs = node.refusedLogs
        let lacking = seats.filter {
            logs.reason(for: $0, contacts[$0.author]) != nil || logs.lacksEntries(of: $0)
        }
        return Set(lacking.map(\.territory)).sorted()
    }
}
