import CentreState
import Law
import NodeBase
import Records
import Storage
import Synchronization

/// Cache of the outbox's past, so that a request reads only the audit entries and cards added since the last one.
///
/// It holds ids and addresses, and no personal data. Logs only grow while a node runs, so nothing invalidates it.
package final class OutboxHistory: Sendable {
    private struct Entries {
        var noted: Outbox.Noted = [:]
        /// Last entry that was read from the centre's log.
        var last: EntryIndex = 0
        /// Entries whose ids could not be decrypted. Their keys can still arrive.
        var unread: Set<LogAddress> = []
        /// Entries with the addressees of undelivered notices, by matter.
        var addressees: [UInt32: [LogAddress]] = [:]
    }

    private struct Cards {
        /// Last anchor that was read from each log.
        var last: [AuthorNumber: Int64] = [:]
        var unconfirmed: Set<Int64> = []
    }

    private let entries = Mutex(Entries())
    private let cardsByKind = Mutex<[String: Cards]>([:])

    /// Entries that are decrypted at once.
    private static let pageEntries = 500

    package init() {}

    /// Returns the ids in the audit log. Taken and released ids are omitted once no message depends on them.
    func noted(in store: CentreStore) throws(StorageError) -> Outbox.Noted {
        try entries.withLock { state throws(StorageError) in
            for at in state.unread { Self.add(try store.journal.row(at: at), to: &state) }
            var rows: [CentreAuditLog.Row]
            repeat {
                rows = try store.outbox.entries(after: state.last, limit: Self.pageEntries)
                for row in rows { Self.add(row, to: &state) }
                Outbox.dropSettled(from: &state.noted)
            } while rows.count == Self.pageEntries
            return state.noted
        }
    }

    /// Returns the entries that keep the addressees of a matter, as of the last call of `noted`.
    func addressees(of matter: UInt32) -> [LogAddress] { entries.withLock { $0.addressees[matter] ?? [] } }

    private static func add(_ row: CentreAuditLog.Row, to state: inout Entries) {
        state.last = max(state.last, row.at.index)
        let matter = UInt32(clamping: row.position)
        if row.action == KeptAddressees.keeping, !row.isDestroyed {
            state.addressees[matter, default: []].append(row.at)
        }
        if row.action == KeptAddressees.dropping { state.addressees[matter] = nil }
        if Outbox.note(row, in: &state.noted) { state.unread.remove(row.at) } else { state.unread.insert(row.at) }
    }

    /// Returns the unconfirmed cards of a kind that count from a day on, ordered by anchor.
    func cards(
        of kind: String, since day: Day, confirmed: Set<String>, in store: CentreStore
    ) throws(StorageError) -> [(id: String, anchor: Int64)] {
        try cardsByKind.withLock { kinds throws(StorageError) in
            var state = kinds[kind] ?? Cards()
            for anchor in try store.outbox.anchors(of: kind, after: state.last) {
                state.last[LogAddress(packed: anchor).author] = anchor
                state.unconfirmed.insert(anchor)
            }
            var cards: [(id: String, anchor: Int64)] = []
            // A correction can cancel, restore or redate a card, so only a confirmation removes it for good.
            for (anchor, number) in try store.outbox.records(state.unconfirmed.sorted(), of: kind, since: day) {
                let id = ConfirmedNumber(number).text.replacing("/", with: "-")
                if confirmed.contains(id) { state.unconfirmed.remove(anchor) } else { cards.append((id, anchor)) }
            }
            kinds[kind] = state
            return cards
        }
    }
}
