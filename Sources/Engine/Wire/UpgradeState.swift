package import Consensus

/// State of a member's store in the upgrade to this program's release (design, "Upgrades").
///
/// A store is migrated at its applied index, and applies the rest of its log by the new rules. Only stores that were
/// migrated at the same index are identical. The leader's upgrade entry names the index that counts.
package enum UpgradeState: Hashable, Sendable {
    /// The store began with this release, or the upgrade entry has its index.
    case current
    /// The store was migrated at this index, and has not applied an upgrade entry yet.
    case pending(after: LogIndex)
    /// The upgrade entry has another index, so a Raft snapshot must replace the store.
    case behind
}

extension UpgradeState {
    /// Passes the state as two fields. Both are absent for a current store.
    mutating func code(_ coder: inout some FieldCoder, pending: Int, behind: Int) throws(WireError) {
        var (index, isBehind): (UInt64?, Bool) = (nil, self == .behind)
        if case .pending(let after) = self { index = after.number }
        try coder.value(pending, &index, "index")
        try coder.value(behind, &isBehind, "upgrade")
        try coder.check(index == nil || !isBehind, .outOfRange("upgrade"))
        self = isBehind ? .behind : index.map { .pending(after: LogIndex($0)) } ?? .current
    }
}
