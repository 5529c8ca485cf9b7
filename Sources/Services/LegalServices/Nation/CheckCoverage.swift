import Admin
import CentreState
import Contract
import Law
import NodeBase
import Records
import Roles
import Storage
import StoreBase
import Synchronization

/// Data that the wanted checks of one node keep in memory, beside the store's watch list.
package final class WantedMemory: Sendable {
    let descriptions = NoticeDescriptions()
    fileprivate let coverage = Mutex<CheckCoverage?>(nil)

    package init() {}
}

/// Facts of the store that say what a check could not see. Audit log entries change none of them.
struct CheckCoverage: Sendable {
    var seats: [CentreSeat]
    var openLoads: [String]
    var isDeriving: Bool
    var hasUnreadRecords: Bool
    fileprivate var revision: UInt64
    fileprivate var expiry: ContinuousClock.Instant
}

extension PersonOperations {
    /// Reads the coverage from the store, and keeps it for the following checks.
    @discardableResult func readCoverage() throws(NodeError) -> CheckCoverage {
        let revision = store.revision
        let coverage = try inOneSnapshot { () throws(NodeError) in
            CheckCoverage(
                seats: try NodeError.translated(store.seats()), openLoads: store.lawInForce.current.senders.openLoads,
                isDeriving: try derivedPercent() == nil ? false : NodeError.translated(store.isDerivingSearches()),
                hasUnreadRecords: try unreadRecords() != nil, revision: revision, expiry: .now + .seconds(1))
        }
        memory.coverage.withLock { $0 = coverage }
        return coverage
    }

    /// Returns the coverage without a query, if the store has applied only audit log entries since it was read. The
    /// expiry covers what a node changes in its store without the log.
    func coverage() throws(NodeError) -> CheckCoverage {
        if let known = memory.coverage.withLock({ $0 }), known.revision == store.revision, .now < known.expiry {
            return known
        }
        return try readCoverage()
    }
}
