import Consensus
import Roles

/// Rule that decides which committed entries join the applier's open transaction.
///
/// A long transaction writes a page once for many cards. But results leave only after its commit, so it ends as soon as
/// a caller waits for one.
struct TransactionSpan {
    /// Content of an entry, as far as the rule depends on it.
    enum Content {
        /// Entries of a territory. Its connection has enough other batches in flight.
        case batch
        /// Entries of the centre for whose results no caller waits, such as audited reads.
        case unawaited
        /// Administrative operations of the centre, or a change of the group.
        case awaited
        /// Assignment of a seat to a node. Its keys must be stored before any entry encrypted with them is prepared.
        case seating
    }

    /// Demands of other threads on the open transaction.
    struct Demands {
        /// Least index for which a read waits.
        var awaitedIndex: LogIndex?
        /// True if a thread waits for the store's connection, or the node stops.
        var isStoreAwaited = false
        /// True if the write-ahead log must restart, which it can only after short transactions.
        var isRestartDue = false
    }

    static let longest = Duration.seconds(1)

    /// Last entry of the transaction; nil before the first one.
    private(set) var last: LogIndex?
    private(set) var hasBatch = false
    private var bytes = 0
    /// Last entry that may still join, once the transaction has an awaited one. Operations that were committed together
    /// share the transaction, and later ones cannot prolong it.
    private var limit: LogIndex?

    /// True if a caller waits for the commit, so that no entry is worth waiting for.
    var isAwaited: Bool { limit != nil }

    /// Returns true if the transaction may take a further entry.
    func continues(after age: Duration, _ demands: Demands) -> Bool {
        guard let last else { return true }
        if let end = [limit, demands.awaitedIndex].compactMap(\.self).min(), end <= last { return false }
        return age < Self.longest && !demands.isStoreAwaited && !(hasBatch && demands.isRestartDue)
    }

    /// Returns true if the transaction has room for an entry. The first one always fits.
    func fits(bytes more: Int) -> Bool { last == nil || bytes + more <= CentreTurnLimits.appliedBytes }

    /// Adds an entry. Returns false, and changes nothing, if the entry belongs to the next transaction.
    ///
    /// - Parameter committed: last entry that waits for the applier now.
    mutating func add(_ content: Content, at index: LogIndex, bytes more: Int, committed: LogIndex) -> Bool {
        switch content {
        case .batch where isAwaited: return false
        case .batch: hasBatch = true
        case .unawaited: break
        case .awaited: limit = limit ?? committed
        case .seating: limit = index
        }
        (last, bytes) = (index, bytes + more)
        return true
    }
}
