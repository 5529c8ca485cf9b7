package import Records
package import Roles
package import Storage
import Uplink

/// Documents in the node's log and in its partner's that the centre has not acknowledged.
package struct UnsentRows {
    private let store: TerritoryStore
    /// Packed addresses of the unacknowledged entries of each log, ascending.
    private let ranges: [Range<Int64>]

    package init(_ store: TerritoryStore, _ state: TerritoryState) {
        self.store = store
        let copies = state.formers.filter { $0.kind == .partner }
            .map { ($0.author, max($0.frontier?.index ?? 0, $0.goal), $0.held) }
        ranges = ([(store.seat.author, state.frontier, state.last)] + copies).filter { $0.1 < $0.2 }
            .map { LogAddress(author: $0, index: $1 + 1).packed..<LogAddress(author: $0, index: $2 + 1).packed }
            .sorted { $0.lowerBound < $1.lowerBound }
    }

    package func contains(_ document: LogAddress) -> Bool { ranges.contains { $0.contains(document.packed) } }

    /// Subtracts the audit log entries, because their table is much smaller than the log.
    package func count() throws(StorageError) -> UInt64 {
        guard !ranges.isEmpty else { return 0 }
        return try store.file.read { connection in
            try ranges.reduce(0) { sum, range in
                let others = try connection.row(
                    "SELECT count(*) FROM journal WHERE at >= ? AND at < ?", range.lowerBound, range.upperBound
                ) { $0.integer(0) }
                return sum + UInt64(clamping: Int64(range.count) - (others ?? 0))
            }
        }
    }

    package func documents(after: Int64, limit: Int) throws(StorageError) -> [(at: LogAddress, bytes: [UInt8])] {
        try store.file.read { connection in
            var found: [(at: LogAddress, bytes: [UInt8])] = []
            for range in ranges {
                found += try connection.rows(
                    """
                    SELECT at, bytes FROM entries WHERE at > ? AND at < ?
                        AND NOT EXISTS(SELECT 1 FROM journal WHERE journal.at = entries.at) ORDER BY at LIMIT ?
                    """, max(after, range.lowerBound - 1), range.upperBound, Int64(limit - found.count)
                ) { (at: LogAddress(packed: $0.integer(0)), bytes: $0.bytes(1)) }
            }
            return found
        }
    }
}
