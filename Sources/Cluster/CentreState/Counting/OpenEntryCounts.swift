import Accounts
import Consensus
import Law
import Storage
import Synchronization

/// Numbers of open register entries. They are counted once, and then follow the commits.
final class OpenEntryCounts: Sendable {
    /// Entries that no document has ended, by register and last day. Expiry writes no row, so a read omits past days.
    struct Tally {
        struct Group: Hashable {
            var type: String
            /// Nil for entries without a term.
            var until: Int64?
        }

        var counts: [Group: Int64] = [:]

        init() {}

        /// Counts the entries that are open on a day. Ended and expired entries are not read.
        init(openOn day: Day, _ connection: Connection) throws {
            let open = "FROM account WHERE type = ?1 AND is_ended = 0"
            let select = """
                SELECT NULL, count(*) \(open) AND until IS NULL
                UNION ALL SELECT until, count(*) \(open) AND until >= ?2 GROUP BY until
                """
            func type(after last: String) throws -> String? {
                try connection.row("SELECT type FROM account WHERE type > ? ORDER BY type LIMIT 1", last) { $0.text(0) }
            }
            var last = ""
            while let next = try type(after: last) {
                let rows: [(until: Int64?, count: Int64)] = try connection.rows(select, next, Int64(day.number)) {
                    ($0.optionalInteger(0), $0.integer(1))
                }
                for row in rows { counts[Group(type: next, until: row.until)] = row.count }
                last = next
            }
        }

        mutating func replace(_ former: [StoredAccount], by present: [StoredAccount]) {
            func group(_ entry: StoredAccount) -> Group {
                Group(type: entry.scope.type, until: entry.until.map { Int64($0.number) })
            }
            for entry in former where !entry.isEnded { counts[group(entry), default: 0] -= 1 }
            for entry in present where !entry.isEnded { counts[group(entry), default: 0] += 1 }
        }

        fileprivate mutating func add(_ other: Tally, times factor: Int64 = 1) {
            for (group, count) in other.counts { counts[group, default: 0] += factor * count }
        }

        func open(on day: Day) -> [String: UInt64] {
            var sums: [String: Int64] = [:]
            for (group, count) in counts where group.until ?? .max >= Int64(day.number) {
                sums[group.type, default: 0] += count
            }
            return sums.filter { $0.value > 0 }.mapValues { UInt64($0) }
        }
    }

    private struct State {
        var applied: UInt64 = 0
        /// Number of times that the table was replaced.
        var generation = 0
        /// Changes of this generation, up to `applied`.
        var changes = Tally()
        /// Entries before these changes. It lacks those that had expired by its day.
        var base: (tally: Tally, day: Day)?
    }

    private let state = Mutex(State())

    /// Discards all counts. Call it before the first commit.
    func reset(_ connection: Connection) throws { add(nil, applied: try CentreStore.applied(connection).number) }

    /// Takes counts from an earlier process. Call it before the first commit.
    func begin(with tally: Tally, on day: Day) { state.withLock { $0.base = (tally, day) } }

    /// Returns the counts at a position, if they are in memory. They lack entries that had expired by the day.
    func known(at applied: UInt64) -> (tally: Tally, day: Day)? {
        let known = state.withLock { $0 }
        guard var base = known.base, known.applied == applied else { return nil }
        base.tally.add(known.changes)
        return base
    }

    /// Takes a committed transaction.
    ///
    /// - Parameter changes: nil if any entry can have changed.
    func add(_ changes: Tally?, applied: UInt64?) {
        state.withLock { state in
            state.applied = applied ?? state.applied
            if let changes {
                state.changes.add(changes)
            } else {
                state = State(applied: state.applied, generation: state.generation + 1)
            }
        }
    }

    /// Returns counts that are at least as new as the connection's snapshot. Only the first read scans the entries, and
    /// one that overlaps a commit.
    func read(_ connection: Connection) throws -> [String: UInt64] {
        let (applied, day) = (try CentreStore.applied(connection).number, try CentreStore.day(connection))
        let known = state.withLock { $0 }
        // The day goes back when a leader's clock was far ahead.
        if var base = known.base, base.day <= day, known.applied >= applied {
            base.tally.add(known.changes)
            return base.tally.open(on: day)
        }
        let counted = try Tally(openOn: day, connection)
        if known.applied == applied {
            var base = counted
            base.add(known.changes, times: -1)
            state.withLock { if $0.generation == known.generation { $0.base = (base, day) } }
        }
        return counted.open(on: day)
    }
}
