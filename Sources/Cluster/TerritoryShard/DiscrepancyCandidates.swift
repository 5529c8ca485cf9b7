package import Records
package import Storage
import Synchronization

/// Amended records that a list of discrepancies must open. Lists skip the others until their entries change.
///
/// The set is kept in memory, because only a reader with the keys and the law can merge a record.
struct DiscrepancyCandidates {
    /// Greatest size of the set. With more records, lists open all amended records again.
    private static let maxRecords = 200_000

    /// Packed address up to which `records` is complete.
    fileprivate var frontier: Int64 = 0
    /// Version of each candidate's last change, by the packed address of its opening.
    fileprivate var records: [Int64: Int] = [:]
    fileprivate var version = 0
    fileprivate var versionAtReset = 0
    fileprivate var editions = 0

    mutating func insert(_ openings: [Int64]) {
        version += 1
        for opening in openings { records[opening] = version }
        if records.count > Self.maxRecords { reset() }
    }

    mutating func reset() {
        version += 1
        (frontier, records, versionAtReset) = (0, [:], version)
    }
}

extension TerritoryStore {
    /// Next records that may have discrepancies, in ascending order.
    package struct CandidatePage {
        package let openings: [LogAddress]
        fileprivate let version: Int
    }

    /// - Parameter editions: number of enacted editions. A change makes all amended records candidates.
    package func discrepancyCandidates(
        after address: LogAddress, limit: Int, editions: Int
    ) throws(StorageError) -> CandidatePage {
        let known = disputable.withLock { candidates in
            if candidates.editions != editions { candidates.reset() }
            candidates.editions = editions
            return candidates
        }
        let listed = known.records.keys.filter { $0 > address.packed && $0 <= known.frontier }.sorted().prefix(limit)
        let start = max(address.packed, known.frontier)
        let new = try amendedRecords(after: LogAddress(packed: start), limit: limit - listed.count)
        let version = disputable.withLock { candidates in
            // The frontier must not pass records that a cursor has skipped, or that were read before a reset.
            if let last = new.last, start == candidates.frontier, known.version >= candidates.versionAtReset {
                candidates.frontier = last.packed
                candidates.insert(new.map(\.packed))
            }
            return candidates.editions == editions ? candidates.version : -1
        }
        return CandidatePage(openings: listed.map { LogAddress(packed: $0) } + new, version: version)
    }

    /// Removes a record that cannot have a discrepancy, unless its entries have changed since the page was read.
    package func dismiss(_ opening: LogAddress, of page: CandidatePage) {
        disputable.withLock { candidates in
            if candidates.records[opening.packed] ?? .max <= page.version { candidates.records[opening.packed] = nil }
        }
    }
}
